using System.Text;
using Faultline.Programs.Calls;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes.Numbers;
using Faultline.Programs.Sandboxes.Tables;
using Faultline.Programs.Sockets;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes.Emulation;

/// <summary>
/// A sandbox for where the kernel allows neither namespaces nor mounts nor fixed addresses, as in a container without rights. The tracer
/// changes the arguments and results of the calls that would show the real machine.
/// </summary>
/// <remarks>This takes no virtual time. It keeps ordinary programs apart, but it is no wall against hostile ones.</remarks>
internal sealed partial class EmulatedSandbox : Sandbox
{
    /// <summary>Where <c>uname</c> has the name of the host, and the room for it.</summary>
    private const int NameSize = 65;

    private static readonly byte[] OwnFilter =
        CallFilter.Create(static row => row.Emulated != Emulated.Unchanged || TableCalls.Stops(row));

    private readonly byte[] _hostName;
    private readonly ProcessNumbers _numbers;
    private readonly Segments _segments = new();
    private readonly CopiedFiles _files;
    private readonly PathCalls _paths;
    private readonly Dictionary<ProgramProcess, AddressSpace> _addresses = [];
    private Launcher _launcher;

    /// <summary>Creates the sandbox.</summary>
    /// <param name="hostName">The name of its machine.</param>
    /// <param name="names">The names of other hosts, as lines of <c>/etc/hosts</c>.</param>
    /// <param name="view">Which files its programs see.</param>
    /// <param name="table">What they see of these files, or the container that it shows instead.</param>
    /// <exception cref="ProgramException">This machine does not allow it.</exception>
    public EmulatedSandbox(string hostName, string names, FileView view, FileTable table) : base(table)
    {
        _hostName = Encoding.UTF8.GetBytes(hostName.PadRight(NameSize, '\0'));
        _launcher = CreateLauncher();
        _numbers = new ProcessNumbers(_launcher.Process);
        _files = new CopiedFiles(_numbers, view, Container);
        if (table.HasGroup) _files.AddGroup();
        _paths = new PathCalls(_files);
        if (Container is not null)
        {
            foreach (var (path, text) in FilesOfHost(hostName, names)) _files.Write(path, text);
            _files.AddMounts();
            return;
        }

        WriteNames(names);
        _files.Write(ResolverFile, NameServer.Settings);
        foreach (var (path, text) in AccountFiles()) _files.Write(path, text);
        view.Paths.AddLinks(this);
    }

    public override SandboxFiles Files => _files;

    public override Launcher Keeper => _launcher;

    public override NumberTable Numbers => _numbers;

    public override string TemporaryFolder => _files.Root;

    protected override byte[] UsualFilter => OwnFilter;

    public override Tracee Start(string path, ProgramOptions program)
    {
        (path, program) = _paths.Starts.PrepareFirst(path, program);
        var thread = _launcher.Start(path, program, Filter);
        _numbers.Add(thread.Id);
        return thread;
    }

    public override void MakeFolders(string path) => _files.MakeFolders(path);

    public override void WriteFile(string path, string text) => _files.Write(path, text);

    public override IEnumerable<string> ChangedPaths() => _files.OwnPaths()
        .Except([NamesFile, ResolverFile, .. Container is null ? AccountFiles().Select(static one => one.Path) : []]);

    public override void ClearMemory()
    {
        _segments.Dispose();
        DeviceFolder.Clear(_files.Root + DeviceFolder.Top);
    }

    public override void Dispose()
    {
        _numbers.KillAll();
        _segments.Dispose();
        _files.Dispose();
    }

    public override string ProgramLink(Tracee thread) =>
        _files.Programs.TryGetValue(thread.Id, out var program) ? program.Real : base.ProgramLink(thread);

    public override void OnCreated(ProgramThread creator, ProgramThread created, int flags)
    {
        base.OnCreated(creator, created, flags);
        var addresses = _addresses[creator.Process];
        _addresses.TryAdd(created.Process, (flags & CLONE_VM) != 0 ? addresses : addresses.Copy());
        if (_files.Programs.TryGetValue(creator.Tracee.Id, out var program))
            _files.Programs[created.Tracee.Id] = program;
        else _files.Programs.Remove(created.Tracee.Id);
    }

    public override void OnProgram(ProgramThread thread)
    {
        _paths.Starts.Finish(thread.Tracee);
        _addresses[thread.Process] = new AddressSpace();
    }

    protected override int KernelsNumber(Tracee thread) => thread.Id;

    protected override bool? TryFinish(KernelCall call)
    {
        if (TableCalls.Answer(call, Table) is { } answer) return call.Return(answer);
        var (addresses, identity) = (_addresses[call.Thread.Process], call.Thread.Process.Identity);
        var result = SystemCallTable.Of(call.Name).Emulated switch
        {
            Emulated.Paths => _paths.Answer(call),
            Emulated.Addresses => addresses.Answer(call),
            Emulated.Segments when call.Name == SystemCall.shmget => _segments.Shmget(call),
            Emulated.Segments when call.Name == SystemCall.shmat => _segments.Shmat(call, addresses),
            Emulated.Segments => _segments.Shmctl(call, identity),
            Emulated.HostName => Uname(call),
            _ => _numbers.Answer(call),
        };
        return DescriptorLinks.Correct(call, result) is { } value ? call.Return(value) : null;
    }

    private static Launcher CreateLauncher()
    {
        var launcher = new Launcher();
        launcher.Call(SystemCall.prctl, PR_SET_CHILD_SUBREAPER, 1);
        launcher.IgnoreChildren();
        return launcher;
    }

    private long Uname(KernelCall call)
    {
        var names = call.Arguments[0];
        var result = call.Run();
        if (result == 0) call.Tracee.Write(names + NameSize, _hostName.AsSpan(0, NameSize));
        return result;
    }
}
