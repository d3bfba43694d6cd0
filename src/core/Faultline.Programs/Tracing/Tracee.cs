using System.Globalization;
using System.Runtime.InteropServices;
using Faultline.Programs.Processors;

namespace Faultline.Programs.Tracing;

/// <summary>A traced thread as the real kernel has it: its registers, its memory, and how it goes on.</summary>
/// <remarks>
/// Linux obeys only the thread that began to trace. So every method runs there, and only while the traced thread is stopped.
/// </remarks>
/// <param name="id">The thread's number, as the tracer sees it.</param>
internal sealed unsafe class Tracee(int id)
{
    /// <summary>The registers, as last read.</summary>
    public Registers Registers;

    private const int Options = PTRACE_O_EXITKILL | PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK
        | PTRACE_O_TRACECLONE | PTRACE_O_TRACEEXEC | PTRACE_O_TRACESECCOMP;

    private const int PageSize = 4096;

    /// <summary>The room for the registers of floating point numbers and vectors, on all processors.</summary>
    private const int VectorsSize = 528;

    private bool _isInterrupted;

    /// <summary>The registers that the kernel has, if no order has been given since they were read.</summary>
    private Registers? _read;

    /// <summary>Whether the tracer has skipped the one signal that it cannot hold back.</summary>
    private bool _hasMissedStop;

    /// <summary>Gets the thread's number. It changes where a thread other than the first one starts a new program.</summary>
    public int Id { get; set => (field, _read) = (value, null); } = id;

    /// <summary>Gets the thread that the last finished call has created.</summary>
    public int Created { get; private set; }

    /// <summary>Gets or sets whether its readings of the cycle counter fail (<c>PR_SET_TSC</c>).</summary>
    public bool HasTrap { get; set; }

    /// <summary>Gets or sets whether it has got an order since this was cleared, and so may have run.</summary>
    public bool HasOrders { get; set; }

    /// <summary>Gets or sets the signals that it does not want now.</summary>
    public ulong Blocked
    {
        get
        {
            var mask = 0UL;
            Order(PTRACE_GETSIGMASK, (void*)sizeof(ulong), &mask);
            return mask;
        }

        set => Order(PTRACE_SETSIGMASK, (void*)sizeof(ulong), &value);
    }

    /// <summary>Waits until any thread that this thread traces stops or ends.</summary>
    /// <returns>Its number; 0 if a signal woke the tracer, and -1 if nothing is traced any more.</returns>
    public static int WaitAny(out WaitStatus status) => Wait(-1, out status);

    /// <summary>Waits until the thread stops or ends.</summary>
    /// <returns>Its number; 0 if a signal woke the tracer, and -1 if there is no such thread.</returns>
    public int Wait(out WaitStatus status) => Wait(Id, out status);

    /// <summary>Waits until the thread stops or ends, whatever else happens.</summary>
    public WaitStatus WaitOut()
    {
        while (true)
        {
            var thread = Wait(out var status);
            if (thread < 0) throw new ProgramException($"thread {Id} of a traced program has disappeared");
            if (thread > 0) return status;
        }
    }

    /// <summary>Ends the process of the thread, unless its number is no longer that of a thread which this one traces.</summary>
    /// <returns>Whether there is an end to wait for.</returns>
    public bool Kill()
    {
        var found = Libc.Wait(Id, out var status, __WALL | __WNOTHREAD | WNOHANG);
        if (found < 0 || (found > 0 && new WaitStatus(status).HasEnded)) return false;
        _ = Libc.Kill(Id, SIGKILL);
        return true;
    }

    /// <summary>Begins to trace the thread.</summary>
    /// <exception cref="ProgramException">The kernel does not allow it.</exception>
    public void Seize()
    {
        if (Libc.Seize(PTRACE_SEIZE, Id, null, (void*)Options) >= 0) return;
        var remedy = Permissions.RemedyForTracing(Marshal.GetLastPInvokeError());
        throw new ProgramException($"this machine allows no tracing of programs: {remedy}");
    }

    /// <summary>Stops the thread as soon as possible, wherever it is.</summary>
    public void Interrupt()
    {
        _isInterrupted = true;
        _ = Libc.Trace(PTRACE_INTERRUPT, Id, null, null);
    }

    /// <summary>Takes the thread back from the call at which it has stopped, if an interruption may have come too late.</summary>
    /// <returns>Whether it will make its call again.</returns>
    /// <remarks>The kernel keeps such an interruption like a signal, which would break off the call.</remarks>
    public bool TryClearInterruption()
    {
        if (!_isInterrupted) return false;
        _isInterrupted = false;
        PrepareRepeat(Registers.Call, Registers.Arguments);
        return true;
    }

    /// <summary>Lets the thread run until the next event.</summary>
    /// <param name="signal">A signal for it; 0 for none.</param>
    /// <param name="isStep">Whether it also stops after one instruction.</param>
    /// <param name="toResult">Whether it also stops at the end of its present call.</param>
    public void Resume(int signal = 0, bool isStep = false, bool toResult = false) =>
        Order(isStep ? PTRACE_SINGLESTEP : toResult ? PTRACE_SYSCALL : PTRACE_CONT, null, (void*)signal);

    /// <summary>Executes one instruction. <see cref="Registers"/> must be those of the thread, and are so afterwards.</summary>
    /// <returns>How it ended.</returns>
    public WaitStatus RunInstruction() => Processor.Own.RunInstruction(this);

    /// <summary>Reads the registers into <see cref="Registers"/>.</summary>
    public void ReadRegisters()
    {
        Processor.Own.ReadRegisters(this);
        _read = Registers;
    }

    /// <summary>Reads the registers of floating point numbers and vectors.</summary>
    /// <param name="set">Which of them, as the kernel names that.</param>
    /// <param name="room">The most bytes that they can have.</param>
    public byte[] ReadVectors(int set = NT_PRFPREG, int room = VectorsSize)
    {
        var vectors = new byte[room];
        fixed (byte* start = vectors)
        {
            var block = new Block((ulong)start, (ulong)room);
            Order(PTRACE_GETREGSET, (void*)set, &block);
            return vectors[..(int)block.Length];
        }
    }

    /// <summary>Writes what <see cref="ReadVectors"/> has read.</summary>
    public void WriteVectors(int set, byte[] vectors)
    {
        fixed (byte* start = vectors)
        {
            var block = new Block((ulong)start, (ulong)vectors.Length);
            Order(PTRACE_SETREGSET, (void*)set, &block);
        }
    }

    /// <summary>Writes <see cref="Registers"/> to the thread.</summary>
    public void WriteRegisters() => Processor.Own.WriteRegisters(this);

    /// <summary>Writes them unless the thread has just these, which saves an order at most calls.</summary>
    public void WriteChangedRegisters()
    {
        if (_read is not { } read || !((ReadOnlySpan<ulong>)read).SequenceEqual(Registers)) WriteRegisters();
    }

    /// <summary>Answers the system call at which the thread is, instead of the kernel.</summary>
    public void Skip(long result)
    {
        (Registers.Result, Registers.Call) = (result, SystemCall.None);
        Processor.Own.WriteAnswer(this);
    }

    /// <summary>Lets the thread make a system call again, at whose beginning or end it is.</summary>
    public void PrepareRepeat(SystemCall call, in CallArguments arguments)
    {
        Registers.Next -= (ulong)Processor.Own.CallInstruction.Length;
        Registers.Prepare(call, arguments);
        WriteRegisters();
    }

    /// <summary>
    /// Takes the thread from the end of a call to its stop at the beginning of one. It gets no signal on the way.
    /// </summary>
    public void ReturnToCall(SystemCall call, in CallArguments arguments)
    {
        var blocked = HoldSignals();
        PrepareRepeat(call, arguments);
        WaitStatus status;
        do
        {
            Resume();
            status = WaitOut();
            if (status.HasEnded) throw new ProgramException($"thread {Id} of a traced program has disappeared");
            _hasMissedStop |= status is { Event: TraceEvent.None, Signal: SIGSTOP };
        }
        while (status.Event != PTRACE_EVENT_SECCOMP);
        ReadRegisters();
        ReleaseSignals(blocked);
    }

    /// <summary>Gets the number of the thread or process that this one has created.</summary>
    public int ReadMessage()
    {
        long message;
        Order(PTRACE_GETEVENTMSG, null, &message);
        return (int)message;
    }

    /// <summary>Changes what comes with the signal that has stopped the thread.</summary>
    public void ChangeSignal(Func<SignalInformation, SignalInformation> change)
    {
        SignalInformation information;
        Order(PTRACE_GETSIGINFO, null, &information);
        information = change(information);
        Order(PTRACE_SETSIGINFO, null, &information);
    }

    /// <summary>Lets the kernel run the system call at whose beginning the thread is, with the present <see cref="Registers"/>.</summary>
    /// <returns>Whether the thread is at the end of the call, with its registers read.</returns>
    public bool FinishCall()
    {
        WaitStatus status;
        do
        {
            Order(PTRACE_SYSCALL);
            status = WaitOut();
            if (status.HasEnded) return false;
            _hasMissedStop |= status is { Event: TraceEvent.None, Signal: SIGSTOP };
            if (status.Event is PTRACE_EVENT_FORK or PTRACE_EVENT_VFORK or PTRACE_EVENT_CLONE) Created = ReadMessage();
        }
        while (!status.IsAtCall);
        ReadRegisters();
        return true;
    }

    /// <summary>Makes the thread execute a system call of the tracer's. It must not be inside a call.</summary>
    /// <returns>The result; a negative error number for a failure.</returns>
    /// <exception cref="ProgramException">The thread ended.</exception>
    public long Inject(SystemCall call, params ReadOnlySpan<long> arguments)
    {
        ReadRegisters();
        var saved = Registers;

        // Mostly the thread stands behind such an instruction already.
        var instruction = Processor.Own.CallInstruction;
        Span<byte> code = stackalloc byte[instruction.Length];
        var before = saved.Next - (ulong)code.Length;
        var hasInstruction = Read(before, code) == code.Length && code.SequenceEqual(instruction);
        if (hasInstruction)
        {
            Registers.Next = before;
        }
        else
        {
            Read(saved.Next, code);
            WriteCode(saved.Next, instruction);
        }

        Registers.Prepare(call, CallArguments.Of(arguments));
        WriteRegisters();

        // A pending signal would be lost on the way. But a new process or program would keep the mask.
        ulong? blocked = call is SystemCall.clone or SystemCall.execve ? null : HoldSignals();
        if (!FinishCall() || !FinishCall()) throw new ProgramException("a program ended while it was being set up");
        if (blocked is { } mask) ReleaseSignals(mask);
        var result = Registers.Result;

        // A new program has its own code and registers.
        if (call == SystemCall.execve && result == 0) return result;
        if (!hasInstruction) WriteCode(saved.Next, code);
        Registers = saved;
        Registers.Call = SystemCall.None;
        WriteRegisters();
        return result;
    }

    /// <summary>Makes the thread execute a system call of the tracer's, and then once more the one at whose beginning it is.</summary>
    public void InjectBeforeCall(SystemCall call, params ReadOnlySpan<long> arguments)
    {
        var saved = Registers;
        (Registers.Call, Registers.Arguments) = (call, CallArguments.Of(arguments));
        WriteRegisters();
        if (!FinishCall()) return;
        Registers = saved;
        PrepareRepeat(saved.Call, saved.Arguments);
    }

    /// <summary>Reads memory.</summary>
    /// <returns>The number of bytes that could be read.</returns>
    public int Read(ulong address, Span<byte> content) => (int)Math.Max(0, Gather([new Block(address, (ulong)content.Length)], content));

    /// <summary>Reads a value; zeros where there is no memory.</summary>
    public T Read<T>(ulong address)
        where T : unmanaged
    {
        var value = default(T);
        if (address != 0) Read(address, MemoryMarshal.AsBytes(new Span<T>(ref value)));
        return value;
    }

    /// <summary>Reads a value.</summary>
    /// <returns>Whether there is such memory.</returns>
    public bool TryRead<T>(ulong address, out T value)
        where T : unmanaged
    {
        value = default;
        return address != 0 && Read(address, MemoryMarshal.AsBytes(new Span<T>(ref value))) == sizeof(T);
    }

    /// <summary>Reads text that ends with a zero byte.</summary>
    /// <param name="address">The first byte.</param>
    /// <param name="limit">The maximum number of bytes.</param>
    public string ReadText(ulong address, int limit = PageSize)
    {
        // The next page may not exist.
        Span<byte> bytes = stackalloc byte[limit];
        var length = 0;
        while (length < limit)
        {
            var part = bytes.Slice(length, Math.Min(limit - length, PageSize - (int)((address + (ulong)length) % PageSize)));
            var read = Read(address + (ulong)length, part);
            if (part[..read].IndexOf((byte)0) is var end and >= 0) return PathText.Of(bytes[..(length + end)]);
            if (read < part.Length) break;
            length += read;
        }

        return PathText.Of(bytes[..length]);
    }

    /// <summary>Writes memory that the program itself may write.</summary>
    /// <returns>Whether all was written.</returns>
    public bool Write(ulong address, ReadOnlySpan<byte> content) => Scatter([new Block(address, (ulong)content.Length)], content);

    /// <summary>Writes a value, unless the address is zero.</summary>
    public void Write<T>(ulong address, T value)
        where T : unmanaged => TryWrite(address, value);

    /// <summary>Writes a value.</summary>
    /// <returns>Whether there is such memory.</returns>
    public bool TryWrite<T>(ulong address, T value)
        where T : unmanaged => address != 0 && Write(address, MemoryMarshal.AsBytes(new ReadOnlySpan<T>(ref value)));

    /// <summary>Reads bytes from several blocks of memory.</summary>
    /// <returns>The number of bytes; -1 if there is no such memory.</returns>
    public long Gather(ReadOnlySpan<Block> blocks, Span<byte> content)
    {
        fixed (byte* bytes = content)
        fixed (Block* remote = blocks)
        {
            var local = new Block((ulong)bytes, (ulong)content.Length);
            return content.IsEmpty ? 0 : Libc.Read(Id, &local, 1, remote, (ulong)blocks.Length, 0);
        }
    }

    /// <summary>Writes bytes to several blocks of memory.</summary>
    /// <returns>Whether all was written.</returns>
    public bool Scatter(ReadOnlySpan<Block> blocks, ReadOnlySpan<byte> content)
    {
        if (content.IsEmpty) return true;
        fixed (byte* bytes = content)
        fixed (Block* remote = blocks)
        {
            var local = new Block((ulong)bytes, (ulong)content.Length);
            return Libc.Write(Id, &local, 1, remote, (ulong)blocks.Length, 0) == content.Length;
        }
    }

    /// <summary>Writes memory that the program itself may only read or execute.</summary>
    public void WriteCode(ulong address, ReadOnlySpan<byte> code)
    {
        if (code.Length > PageSize && TryWriteAtOnce(address, code)) return;

        // The kernel takes whole words.
        var start = address & ~7UL;
        var words = new ulong[((int)(address - start) + code.Length + 7) / 8];
        Read(start, MemoryMarshal.AsBytes(words.AsSpan()));
        code.CopyTo(MemoryMarshal.AsBytes(words.AsSpan())[(int)(address - start)..]);
        for (var i = 0; i < words.Length; i++) Order(PTRACE_POKETEXT, (void*)(start + (8 * (ulong)i)), (void*)words[i]);
    }

    /// <summary>Gets a number from the kernel's description of the thread, as its own program sees it.</summary>
    /// <param name="field">The field, such as <c>NSpid:</c>.</param>
    public int ReadOwnNumber(string field)
    {
        var line = File.ReadLines(ProcessFile("status")).First(line => line.StartsWith(field, StringComparison.Ordinal));
        return int.Parse(line.Split('\t')[^1], CultureInfo.InvariantCulture);
    }

    /// <summary>Gets the kernel's letter for what the thread does: R if it runs, S if it waits, Z if it has ended.</summary>
    public char ReadState()
    {
        var text = File.ReadAllText(ProcessFile("stat"));
        return text[text.LastIndexOf(')') + 2];
    }

    /// <summary>Gets for how long the thread has had a real processor. It is in state R also without one.</summary>
    public TimeSpan ReadProcessorTime() => TimeSpan.FromTicks(
        long.Parse(File.ReadAllText(ProcessFile("schedstat")).Split(' ')[0], CultureInfo.InvariantCulture)
        / TimeSpan.NanosecondsPerTick);

    /// <summary>Gets the path of a file about the thread below <c>/proc</c>.</summary>
    public string ProcessFile(string name) => string.Create(CultureInfo.InvariantCulture, $"/proc/{Id}/{name}");

    /// <summary>Gets the kernel's link to a file that the thread has open.</summary>
    public string DescriptorLink(long descriptor) => ProcessFile(string.Create(CultureInfo.InvariantCulture, $"fd/{descriptor}"));

    /// <summary>Gives the kernel an order for the thread (<c>ptrace(2)</c>).</summary>
    public void Order(int order, void* address = null, void* data = null)
    {
        // From another thread the order would fail as if the program had been killed.
        Invariant.Holds(TracerThread.IsCurrent, $"only the tracer's thread gives orders: {order} for thread {Id}");
        (_read, HasOrders) = (null, true);
        if (Libc.Trace(order, Id, address, data) >= 0) return;
        var error = Marshal.GetLastSystemError();

        // It is being killed, which the next wait tells.
        if (error == ESRCH) return;
        throw new ProgramException($"a program cannot be traced: {Marshal.GetPInvokeErrorMessage(error)}");
    }

    /// <summary>A kernel can be set up to refuse this for code.</summary>
    private bool TryWriteAtOnce(ulong address, ReadOnlySpan<byte> code)
    {
        using var memory = Sandboxes.SandboxFiles.OpenLink(ProcessFile("mem"), O_WRONLY);
        fixed (byte* bytes = code)
            return memory is not null && code.Length == Libc.Call(
                SystemCall.pwrite64, memory.DangerousGetHandle(), (long)bytes, code.Length, (long)address);
    }

    /// <returns>What <see cref="Blocked"/> was.</returns>
    private ulong HoldSignals()
    {
        (var blocked, Blocked, _hasMissedStop) = (Blocked, ulong.MaxValue, false);
        return blocked;
    }

    private void ReleaseSignals(ulong blocked)
    {
        Blocked = blocked;
        if (_hasMissedStop) _ = Libc.Kill(Id, SIGSTOP);
    }

    private static int Wait(int thread, out WaitStatus status)
    {
        var found = Libc.Wait(thread, out var value, __WALL | __WNOTHREAD);
        status = new WaitStatus(value);
        return found < 0 && Marshal.GetLastPInvokeError() == EINTR ? 0 : found;
    }
}
