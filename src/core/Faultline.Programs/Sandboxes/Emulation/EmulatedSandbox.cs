using System.Text;
using Faultline.Programs.Calls;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sockets;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes.Emulation;

/// <summary>
/// A sandbox for where the kernel allows neither namespaces nor mounts nor fixed addresses, as in a container without rights. The tracer
/// changes the arguments and results of the calls that would show the real machine.
/// </summary>
/// <remarks>This takes no virtual time. It keeps ordinary programs apart, but it is no wall against hostile ones.</remarks>
internal sealed class EmulatedSandbox : Sandbox
{
    /// <summary>Where <c>uname</c> has the name of the host, and the room for it.</summary>
    private const int NameSize = 65;

    private static readonly byte[] Filter = CallFilter.Create(static row =>
        row.Emulated != Emulated.Unchanged && (row.Emulated != Emulated.Identity || Identity.IsNeeded));

    private readonly byte[] _hostName;
    private readonly Launcher _launcher = new();
    private readonly ProcessNumbers _numbers = new();
    private readonly Segments _segments = new();
    private readonly CopiedFiles _files;
    private readonly PathCalls _paths;
    private readonly Dictionary<ProgramProcess, (AddressSpace Addresses, Identity Identity)> _processes = [];

    /// <summary>Creates the sandbox.</summary>
    /// <param name="hostName">The name of its machine.</param>
    /// <param name="names">The names of other hosts, as lines of <c>/etc/hosts</c>.</param>
    /// <param name="view">Which files its programs see.</param>
    /// <exception cref="ProgramException">This machine does not allow it.</exception>
    public EmulatedSandbox(string hostName, string names, FileView view)
    {
        _hostName = Encoding.UTF8.GetBytes(hostName.PadRight(NameSize, '\0'));
        _launcher.Call(SystemCall.prctl, PR_SET_CHILD_SUBREAPER, 1);
        _launcher.IgnoreChildren();
        _numbers.Add(_launcher.Process);
        _files = new CopiedFiles(_numbers, view);
        _paths = new PathCalls(_files);
        WriteNames(names);
        _files.Write(ResolverFile, NameServer.Settings);
    }

    public override SandboxFiles Files => _files;

    public override Launcher Keeper => _launcher;

    public override Tracee Start(string path, ProgramOptions program)
    {
        var thread = _launcher.Start(path, program, StopsAtReads ? CallFilter.WithReads(Filter) : Filter);
        _numbers.Add(thread);
        return thread;
    }

    public override void WriteNames(string names) => _files.Write(NamesFile, OwnNames + names);

    public override IEnumerable<string> ChangedPaths() => _files.OwnPaths().Except([NamesFile, ResolverFile]);

    public override void Dispose()
    {
        _numbers.KillAll();
        _segments.Dispose();
        _files.Dispose();
    }

    public override int NumberFor(int real) => _numbers.Own(real);

    public override (int User, int Group)? PretendedIdentity(ProgramProcess process) =>
        (_processes[process].Identity.User, _processes[process].Identity.Group);

    public override void OnCreated(ProgramThread creator, ProgramThread created, int flags)
    {
        _numbers.Add(creator, created.Tracee, flags);
        var (addresses, identity) = _processes[creator.Process];
        _processes.TryAdd(created.Process, ((flags & CLONE_VM) != 0 ? addresses : addresses.Copy(), identity.Copy()));
    }

    public override void OnProgram(ProgramThread thread)
    {
        ProgramMover.Move(thread.Tracee, _paths.LastProgram);
        var identity = _processes.TryGetValue(thread.Process, out var before) ? before.Identity : new Identity();
        _processes[thread.Process] = (new AddressSpace(), identity);
    }

    public override void OnSignal(Tracee thread) =>
        thread.ChangeSignal(signal => signal.HasSender ? signal with { Sender = _numbers.Own(signal.Sender) } : signal);

    public override void BeforeTurn(ProgramThread thread)
    {
        _numbers.FinishCreation(thread);
        if (thread.State == RunState.Ready) return;
        var mayNotReturn = thread.State == RunState.MayEndOthers || thread.Call == SystemCall.execve;
        TryFinish(new KernelCall(thread) { MayNotReturn = mayNotReturn });
    }

    public override bool TryFinishAlone(ProgramThread thread)
    {
        if (CallFilter.Selects(thread.Tracee.Registers)) return false;
        TryFinish(new KernelCall(thread));
        return true;
    }

    public override bool FinishCall(ProgramThread thread) => TryFinish(new KernelCall(thread)) ?? base.FinishCall(thread);

    /// <returns>Whether the thread is at the end of the call; null if the call needs no change.</returns>
    private bool? TryFinish(KernelCall call)
    {
        var (addresses, identity) = _processes[call.Thread.Process];
        var result = SystemCallTable.Of(call.Name).Emulated switch
        {
            Emulated.Paths => _paths.Answer(call, identity),
            Emulated.Numbers => _numbers.Answer(call),
            Emulated.Addresses => addresses.Answer(call),
            Emulated.Identity => identity.Answer(call),
            Emulated.Segments when call.Name == SystemCall.shmget => _segments.Shmget(call),
            Emulated.Segments when call.Name == SystemCall.shmat => _segments.Shmat(call, addresses),
            Emulated.Segments => _segments.Shmctl(call, identity),
            Emulated.HostName => Uname(call),
            _ when ReadsSignals(call) => _numbers.ReadSignals(call),
            _ => null,
        };
        return result is { } value ? call.Return(value) : null;
    }

    private static bool ReadsSignals(KernelCall call) => call.Name is SystemCall.read or SystemCall.readv
        && call.Thread.Process.Files[call.Int(0)] is SignalFile { Readiness: not Readiness.Nothing };

    private long Uname(KernelCall call)
    {
        var names = call.Arguments[0];
        var result = call.Run();
        if (result == 0) call.Tracee.Write(names + NameSize, _hostName.AsSpan(0, NameSize));
        return result;
    }
}
