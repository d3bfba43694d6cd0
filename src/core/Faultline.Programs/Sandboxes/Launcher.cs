using System.Runtime.InteropServices;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Sandboxes;

/// <summary>A process that never runs: the tracer makes it execute the system calls that set up a sandbox and start programs.</summary>
/// <remarks>Because it is traced, the kernel ends it with the tracer.</remarks>
internal sealed class Launcher
{
    /// <summary>The size of the memory in which the tracer writes what calls refer to, such as the arguments of programs.</summary>
    private const int AreaSize = 2 << 20;

    /// <summary>Where a process that becomes another program has that memory, behind a page for its calls.</summary>
    private const ulong FixedArea = 0xfff_0000_0000, CodeSize = 0x10000;

    /// <summary>So many calls fit into that memory, each with the longest path.</summary>
    private const int MaxQueued = 256;

    private readonly ulong _area;

    /// <summary>Where it has the code of a <see cref="CallBatch"/>.</summary>
    private readonly ulong _batchCode;

    private readonly List<QueuedCall> _queued = [];

    /// <summary>Where the next thing for the next call goes.</summary>
    private ulong _free;

    /// <summary>Starts the process.</summary>
    /// <exception cref="ProgramException">This machine does not allow it.</exception>
    public Launcher()
    {
        Process = StartTraced();
        _free = _area = (ulong)Process.Inject(
            SystemCall.mmap, 0, AreaSize, Mapping.ReadWrite, Mapping.PrivateAnonymous, -1, 0);
        _batchCode = (ulong)Must(
            SystemCall.mmap, 0, (long)CodeSize, Mapping.ReadExecute, Mapping.PrivateAnonymous, -1, 0);
        Process.WriteCode(_batchCode, CallBatch.Code);

        // Whoever started this process may have left files open, and signals ignored: .NET does so with SIGPIPE.
        Call(SystemCall.close_range, 3, uint.MaxValue, 0);
        var ignored = SignalMasks.Read(Process).Ignored;
        for (var signal = 1; signal <= SIGRTMAX; signal++)
        {
            if ((ignored & Signals.Bit(signal)) != 0) SetAction(signal, SIG_DFL);
        }

        Process.Blocked = 0;
        Call(SystemCall.umask, 0);
        ProcessLimits.SetUsual(Process);
    }

    private Launcher(Tracee process, ulong area, ulong batchCode) =>
        (Process, _area, _free, _batchCode) = (process, area, area, batchCode);

    public Tracee Process { get; }

    /// <summary>Throws an exception for the result of a call that has failed.</summary>
    public static void Check(long result, string what)
    {
        if (result < 0) throw new ProgramException($"{what} ({Marshal.GetPInvokeErrorMessage((int)-result)})");
    }

    /// <summary>Executes a system call.</summary>
    /// <returns>The result; a negative error number for a failure.</returns>
    public long Call(SystemCall call, params ReadOnlySpan<long> arguments)
    {
        Flush();
        return Process.Inject(call, arguments);
    }

    /// <summary>Notes a call that has to succeed. It is made before the next one that is not queued.</summary>
    public void Queue(SystemCall call, params long[] arguments) => Add(new(call, arguments, MayFail: false));

    /// <summary>The same for a call that may fail.</summary>
    public void QueueOptional(SystemCall call, params long[] arguments) => Add(new(call, arguments, MayFail: true));

    /// <summary>Makes the queued calls.</summary>
    /// <exception cref="ProgramException">One of them has failed.</exception>
    public void Flush()
    {
        var calls = _queued.ToList();
        _queued.Clear();
        var results = CallBatch.IsSupported && calls.Count > 0
            ? CallAtOnce(calls)
            : calls.ConvertAll(call => Process.Inject(call.Name, call.Arguments));
        _free = _area;
        foreach (var (call, result) in calls.Zip(results))
        {
            if (result >= 0 || call.MayFail) continue;
            var file = call.Name == SystemCall.openat ? $" for {Process.ReadText((ulong)call.Arguments[1])}" : "";
            Check(result, $"{call.Name} fails{file}");
        }
    }

    /// <summary>Writes what the next call refers to.</summary>
    /// <returns>Its address.</returns>
    public long Put<T>(params ReadOnlySpan<T> values)
        where T : unmanaged
    {
        var place = (_free + 7) & ~7UL;
        _free = place + (ulong)MemoryMarshal.AsBytes(values).Length;
        return _free <= _area + AreaSize && Process.Write(place, MemoryMarshal.AsBytes(values))
            ? (long)place
            : throw new ProgramException(
                "the arguments and environment variables of a program, or the names of all hosts, are too long");
    }

    /// <summary>Writes a text for the next call.</summary>
    /// <returns>Its address; 0 for null.</returns>
    public long Text(string? text) => text is null ? 0 : Put<byte>(PathText.BytesOf(text + "\0"));

    /// <summary>Executes a system call that has to succeed.</summary>
    /// <returns>The result.</returns>
    /// <exception cref="ProgramException">It has failed.</exception>
    public long Must(SystemCall call, params ReadOnlySpan<long> arguments)
    {
        var result = Call(call, arguments);
        if (result < 0) Check(result, $"{call} fails");
        return result;
    }

    /// <summary>Creates another process like this one, or with other flags of <c>clone</c> a thread.</summary>
    public Launcher Fork(int flags = SIGCHLD)
    {
        // Without an address for its stack, a clone is a fork.
        var result = Call(SystemCall.clone, flags);
        RealLimits.AfterClone(result);
        Check(result, "no further process can be created");
        var child = new Tracee(Process.Created);
        child.WaitOut();
        return new Launcher(child, _area, _batchCode);
    }

    /// <summary>Lets the process become a program that does not run either, and has no memory but its calls'.</summary>
    /// <param name="path">The program's file.</param>
    /// <returns>The launcher that takes the place of this one, until <see cref="Leave"/>.</returns>
    /// <exception cref="ProgramException">The kernel cannot start it.</exception>
    public Launcher Empty(string path)
    {
        Must(SystemCall.execve, Text(path), Put(Text(path), 0), 0);
        var regions = MemoryRegion.Of(Process).Where(static region => !region.IsKernels).ToList();
        const int flags = Mapping.PrivateFixedAnonymous;
        Must(SystemCall.mmap, (long)(FixedArea - CodeSize), (long)CodeSize, Mapping.ReadExecute, flags, -1, 0);
        var instruction = Processors.Processor.Own.CallInstruction;
        Process.WriteCode(FixedArea - CodeSize, [.. instruction, .. CallBatch.Code]);
        Process.Registers.Next = FixedArea - CodeSize + (ulong)instruction.Length;
        Process.WriteRegisters();
        Must(SystemCall.mmap, (long)FixedArea, AreaSize, Mapping.ReadWrite, flags, -1, 0);
        var emptied = new Launcher(Process, FixedArea, FixedArea - CodeSize + (ulong)instruction.Length);
        foreach (var (address, length) in regions.Select(static region => region.Memory))
            emptied.Queue(SystemCall.munmap, (long)address, (long)length);
        return emptied;
    }

    /// <summary>Takes the memory for calls out of a process that <see cref="Empty"/> has made.</summary>
    public void Leave() => Must(SystemCall.munmap, (long)(FixedArea - CodeSize), (long)CodeSize + AreaSize);

    /// <summary>Ends the process.</summary>
    public void Exit(int code)
    {
        Process.ReadRegisters();
        Process.PrepareRepeat(SystemCall.exit_group, CallArguments.Of([code]));
        do Process.Resume();
        while (!Process.WaitOut().HasEnded);
    }

    /// <summary>Lets the process, and all that it starts, stop at the system calls that a filter selects.</summary>
    public void AddFilter(byte[] filter, bool isForAllThreads = false)
    {
        Call(SystemCall.prctl, PR_SET_NO_NEW_PRIVS, 1);
        var code = Put(filter.Length / CallFilter.InstructionSize, Put<byte>(filter));
        var flags = isForAllThreads ? SECCOMP_FILTER_FLAG_TSYNC : 0;
        var result = Call(SystemCall.seccomp, SECCOMP_SET_MODE_FILTER, flags, code);
        Check(result, "system calls cannot be filtered (seccomp)");
    }

    /// <summary>Gets a descriptor of this process for a file that the launcher has open.</summary>
    /// <exception cref="ProgramException">The kernel does not allow it.</exception>
    public SafeFileHandle Share(long descriptor)
    {
        using var process = OwnCalls.Open(SystemCall.pidfd_open, Process.Id);
        return OwnCalls.Open(SystemCall.pidfd_getfd, process.Number, descriptor);
    }

    /// <summary>Gets a socket of the launcher's network namespace for this process. It never waits.</summary>
    /// <exception cref="ProgramException">The kernel does not allow it.</exception>
    public SafeFileHandle CreateSocket(AddressFamily family, int kind, int protocol = 0)
    {
        var own = Must(SystemCall.socket, (int)family, kind | SOCK_NONBLOCK, protocol);
        var socket = Share(own);
        Call(SystemCall.close, own);
        return socket;
    }

    /// <summary>Opens a pipe to put behind a simulated file: programs must learn that they cannot seek in it.</summary>
    /// <returns>The descriptor of one end. The other one is closed.</returns>
    public long OpenPipe(bool writes)
    {
        var place = Put(0, 0);
        Check(Call(SystemCall.pipe2, place, 0), "no further pipe can be created");
        var (reader, writer) = Process.Read<(int, int)>((ulong)place);

        // A program that has become another user can still open /dev/stdout.
        Call(SystemCall.fchmod, reader, 0b110_110_110);
        Call(SystemCall.close, writes ? reader : writer);
        return writes ? writer : reader;
    }

    /// <summary>Sets what happens when a signal comes. Programs inherit it.</summary>
    public void SetAction(int signal, long action) =>
        Call(SystemCall.rt_sigaction, signal, Put(action, 0, 0, 0), 0, sizeof(long));

    /// <summary>Lets nobody ask for the exit codes of its children, among which are the processes whose parents have ended.</summary>
    public void IgnoreChildren() => SetAction(SIGCHLD, SIG_IGN);

    /// <summary>Starts a program, which stops before its first instruction.</summary>
    /// <param name="path">The program's file.</param>
    /// <param name="program">Its arguments, variables, folder and memory.</param>
    /// <param name="filter">Selects the system calls at which it stops.</param>
    /// <returns>Its thread.</returns>
    /// <exception cref="ProgramException">The kernel cannot start it.</exception>
    public Tracee Start(string path, ProgramOptions program, byte[] filter)
    {
        var child = Fork();
        try
        {
            child.Become(path, program, filter);
            return child.Process;
        }
        catch (ProgramException)
        {
            _ = Libc.Kill(child.Process.Id, SIGKILL);
            throw;
        }
    }

    /// <summary>Starts a process that stops after its first system call, traced by this thread.</summary>
    private static Tracee StartTraced()
    {
        // The shell waits until it is traced, and then begins anew: from there on the tracer sees all that it does.
        var process = Shell.StartStopped("exec /bin/sh");
        var shell = new Tracee(process);
        shell.Seize();
        _ = Libc.Kill(process, SIGCONT);
        while (shell.WaitOut() is var status && status.Event != PTRACE_EVENT_EXEC)
        {
            if (status.HasEnded) throw new ProgramException("/bin/sh ended while it was being traced");
            shell.Resume();
        }

        shell.FinishCall();
        return shell;
    }

    private void Add(QueuedCall call)
    {
        _queued.Add(call);
        if (_queued.Count == MaxQueued) Flush();
    }

    private List<long> CallAtOnce(List<QueuedCall> calls)
    {
        var table = CallBatch.TableOf(calls);
        var place = (ulong)Put<long>(table);
        CallBatch.Run(Process, _batchCode, place);
        Process.Read(place, MemoryMarshal.AsBytes(table.AsSpan()));
        return [.. calls.Select((_, i) => table[i * CallBatch.Words])];
    }

    private void Become(string path, ProgramOptions program, byte[] filter)
    {
        Call(SystemCall.setsid);
        Call(SystemCall.umask, 0b000_010_010);
        if (program.IsPidOne) Call(SystemCall.prctl, PR_SET_CHILD_SUBREAPER, 1);

        // Its parent may hold descriptors for other programs.
        Call(SystemCall.close_range, 3, uint.MaxValue, 0);
        for (var descriptor = 0; descriptor < 3; descriptor++)
        {
            var pipe = OpenPipe(writes: descriptor > 0);
            Call(SystemCall.dup3, pipe, descriptor, 0);
            Call(SystemCall.close, pipe);
        }

        SetAction(SIGCHLD, SIG_DFL);
        Check(Call(SystemCall.chdir, Text(program.Folder)), $"the directory {program.Folder} cannot be opened");
        if (program.Memory > 0)
            Call(SystemCall.setrlimit, RLIMIT_DATA, Put((long)program.Memory << 20, (long)program.Memory << 20));
        AddFilter(filter);
        var arguments = Put<long>([Text(program.Name), .. program.Arguments.Select(Text), 0]);
        var variables = Put<long>([.. program.Variables().Select(Text), 0]);
        var result = Call(SystemCall.execve, Text(path), arguments, variables);
        if (result < 0) throw new ProgramException($"{path} cannot be started: {Marshal.GetPInvokeErrorMessage((int)-result)}");
    }
}
