using Faultline.Programs.Disks;
using Faultline.Programs.Files;
using Faultline.Programs.Ipc;
using Faultline.Programs.Resources;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sandboxes.Containers;
using Faultline.Programs.Sandboxes.Emulation;
using Faultline.Programs.Sandboxes.Tables;
using Faultline.Programs.Sockets;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Transport;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Machines;

/// <summary>A simulated computer on which programs run.</summary>
internal sealed class ProgramHost : IDisposable
{
    /// <summary>The variable with the Unix time at which the run begins.</summary>
    private const string StartVariable = "FAULTLINE_START";

    private readonly Func<Sandbox> _createSandbox;
    private string _names;

    /// <summary>Adds a host to a simulation.</summary>
    /// <param name="machine">The simulation.</param>
    /// <param name="id">The same host in the simulated world, whose faults strike it.</param>
    /// <param name="program">What will run on it.</param>
    /// <param name="names">The names of other hosts, as lines of <c>/etc/hosts</c>.</param>
    /// <param name="hasDiskFaults">Whether a fault can strike its disk.</param>
    /// <exception cref="ProgramException">There is no such program, or this machine allows no sandbox.</exception>
    public ProgramHost(Machine machine, NodeId id, ProgramOptions program, string names, bool hasDiskFaults)
    {
        (Machine, Host, Program) = (machine, machine.World.Hosts[id], program);
        if (program is { Image: null } and ({ Mounts.Count: > 0 } or { User: not null }))
            throw new ProgramException($"{Name} has mounts or a user, but no image: give it one");
        Container = program.Image is null ? null : new Container(machine, program);
        (Stack, _names) = (NetworkStack.Of(machine.World, id), names);
        Clock = new HostClock(machine, Host);
        var place = Container is null ? Place : null;
        var view = Container is not null ? FileView.Plain
            : FileView.Of(program, place, machine.Results) with { Private = machine.Private };
        var table = Container ?? FileTable.Of(view, place);
        string[] folders =
            Container is null ? [.. program.LikelyFolders.Select(AsRecorded), view.Paths.RealHome ?? ""] : [];
        (Paths, Live) = (view.Paths, machine.Live?.Add(this));
        (ProcessLimit, DiskLimit, table.HasGroup) = (new(this), new(this), Limits.HasGroup && Live is null);
        if (Live is null && Limits.Memory + Limits.Swap is { } bytes) OomKiller = new OomKiller(this, bytes);

        // Reads with an offset are too frequent to stop at, unless a fault can let them fail.
        CallRule[] stops = HostDisk.MayFailReads(machine.World.Plan, id)
            ? [new(SystemCall.pread64), new(SystemCall.preadv)]
            : [];
        if (OomKiller is not null) stops = [.. stops, .. OomKiller.Stops];
        _createSandbox = () => machine.HasNamespaces
            ? new KernelSandbox(Name, _names, DiskLimit.Room, view, table, folders, place, Live?.Sandbox)
            {
                MoreStops = stops,
            }
            : new EmulatedSandbox(Name, _names, view, table) { MoreStops = stops };
        Sandbox = _createSandbox();
        WriteOwnFiles();
        Disk = hasDiskFaults && Live is null ? new HostDisk(machine, this) : null;
        var (fewest, most) = (program.Processors.Min, program.Processors.Max);
        Processors = fewest + (int)machine.World.Random($"processors {id}").Below(most - fewest + 1);
        Stack.LoopsBackAtOnce = true;
        Stack.Tap = machine.Conversations.Tap;
        Udp = new UdpPorts(this);
        Stack.Datagrams += (_, datagram) => Udp.Deliver(datagram);
        Stack.Refusals = Udp.DeliverRefusal;
        machine.Network.Gateway?.Attach(this);
        machine.Hosts.Add(this);
        DateJumps = new DateJumps(this);
    }

    public Machine Machine { get; }

    /// <summary>Gets its real network and disk; null if they are simulated.</summary>
    public Live.LiveHost? Live { get; }

    /// <summary>Gets the number of processors that its programs believe to have.</summary>
    public int Processors { get; }

    /// <summary>Gets a bit for each of them.</summary>
    public ulong AllProcessors => ulong.MaxValue >> (ProcessorCount.Limit - Processors);

    /// <summary>Gets the host in the simulated world.</summary>
    public Host Host { get; }

    public ProgramOptions Program { get; }

    /// <summary>Gets its image and volumes; null if it has the files of this machine.</summary>
    public Container? Container { get; }

    /// <summary>Gets the folder in which its programs start, as they see it.</summary>
    public string Folder => Paths.Seen(AsRecorded(Program.Folder));

    /// <summary>Gets where its programs see their own files.</summary>
    public FixedPaths Paths { get; }

    /// <inheritdoc cref="Machine.Place"/>
    public RecordedPlace? Place => Machine.Place;

    /// <summary>Gets the network code of its kernel.</summary>
    public NetworkStack Stack { get; }

    public UdpPorts Udp { get; }

    /// <inheritdoc cref="NetworkStack.Address"/>
    public uint Address => Stack.Address;

    public Sandbox Sandbox
    {
        get;
        private set
        {
            field = value;
            OomKiller?.Begin(value);
        }
    }

    public HostLimits Limits => Program.Limits;

    /// <summary>Gets what applies its stated memory limit; null if nothing does.</summary>
    public OomKiller? OomKiller { get; }

    public ProcessLimit ProcessLimit { get; }

    public DiskLimit DiskLimit { get; }

    /// <summary>Gets or sets what adds a line of Faultline to its log.</summary>
    public Action<string>? Say { get; set; }

    public HostClock Clock { get; }

    public string Name => Program.HostName ?? Host.Id.ToString();

    /// <summary>Gets the random bytes of <c>/proc/sys/kernel/random/boot_id</c>.</summary>
    public byte[] BootId => field ??= Machine.RandomBytes(16);

    public RealFiles RealFiles { get; } = new();

    public HostIpc Ipc { get; private set; } = new();

    /// <summary>Gets its built-in programs that have not ended.</summary>
    public List<BuiltIn.BuiltInProcess> BuiltIn { get; } = [];

    /// <summary>
    /// Gets its processes that have not ended, in the order of their creation, the built-in ones last.
    /// </summary>
    public IEnumerable<ProgramProcess> Processes =>
        ProcessFamily.Of(this).Concat(BuiltIn.Select(static one => one.Process));

    /// <summary>Gets or sets the work of its programs so far, as <see cref="ProgramWork"/> counts it.</summary>
    public long Work { get; set; }

    public DateJumps DateJumps { get; }

    /// <summary>Gets or sets its thread that runs or ran last, or whose call is being answered.</summary>
    public ProgramThread? Running { get; set; }

    /// <summary>Gets or sets what is told of each <c>write</c> and <c>writev</c>, with its memory.</summary>
    public Action<ProgramThread, Block[]>? Writes { get; set; }

    /// <summary>Gets or sets what is called when any of its processes has ended.</summary>
    public Action<ProgramProcess>? ProcessEnded { get; set; }

    /// <summary>
    /// Gets or sets what is called when a process begins to listen at a TCP port of its choice that other hosts can
    /// reach, and when that socket is closed.
    /// </summary>
    public Action<int, ProgramProcess, bool>? PortChanged { get; set; }

    /// <summary>Gets the first names that it has looked up in vain, and has not found since.</summary>
    public SortedSet<string> FailedLookups { get; } = new(StringComparer.Ordinal);

    /// <summary>
    /// Gets the TCP ports that its kernel has chosen for a <c>bind</c>. Programs find a free port so, close it, and
    /// then ask for it by its number.
    /// </summary>
    public HashSet<int> OfferedPorts { get; } = [];

    /// <summary>Gets or sets whether a program has created, renamed, removed or written a file.</summary>
    public bool HasChangedFiles { get; set; }

    /// <summary>Gets or sets the files and folders that were changed lately; null while nobody asks.</summary>
    public SortedSet<string>? RecentFiles { get; set; }

    /// <summary>Gets its files as faults see them; null if none is planned for its disk.</summary>
    public HostDisk? Disk { get; }

    /// <summary>Gets or sets the last fault of the disk that has refused a call since the program started; null for none.</summary>
    public FaultEffect? DiskError { get; set; }

    /// <summary>Gets whether a fault keeps its threads from running.</summary>
    public bool IsPaused => Host.PausedUntil > Machine.Now / Machine.Tick;

    /// <summary>Gets the path that a copy in the <see cref="Place"/> stands for.</summary>
    public string AsRecorded(string path) => Place?.AsSeen(path) ?? path;

    /// <summary>Gets whether faults of its disk strike an open file.</summary>
    /// <param name="real">Its path, as the kernel names it to the tracer.</param>
    public bool IsOnDisk(string real) =>
        Sandbox.Files.IsOnDisk(real) && Container?.IsOnDisk(Sandbox.Files.PathOf(real)) != false;

    /// <summary>Gives a program that is about to start its paths and the variables of its host.</summary>
    /// <returns>The program, its file as it sees it, and who it believes to be.</returns>
    /// <exception cref="ProgramException">There is no such program or user.</exception>
    public (ProgramOptions Program, string File, Identity Identity) Prepare(ProgramOptions program)
    {
        var variables = program.Environment.ToDictionary();
        var start = Live is null ? Machine.Epoch / Machine.Second : Machine.Epoch / (decimal)Machine.Second;
        variables[StartVariable] = FormattableString.Invariant($"{start}");
        if (program.Busy is { } busy) variables[BusyPeriods.Variable] = busy.InSeconds;
        program = program with { Environment = variables };
        if (Container is not { Image: var image, Program: var main })
        {
            var file = AsRecorded(program.FindFile());
            variables.TryAdd("HOME", FixedPaths.Home);
            variables.TryAdd("USER", Identity.UsualName);
            variables.TryAdd("LOGNAME", Identity.UsualName);
            variables["PWD"] = Paths.Seen(AsRecorded(program.Folder));
            program = Paths.Apply(Place?.AsSeen(program) ?? program, path => Path.Exists(Place?.Find(path) ?? path));
            var isAbove = program.Name.StartsWith("../", StringComparison.Ordinal);
            return (program, isAbove ? Path.Combine(program.Folder, program.Name) : Paths.Seen(file), Identity.Usual);
        }

        var (identity, home) =
            Accounts.Find(program.User ?? main.User ?? image.User ?? "0", image, Sandbox.Files.RealPath);
        variables.TryAdd("HOME", home);
        variables.TryAdd("HOSTNAME", Name);
        program = program with { Image = image };
        if (Sandbox.Files.StateAt(program.Folder) is null) Sandbox.MakeFolders(program.Folder);
        return (program, ProgramFile.Find(program, Sandbox.Files.RealPath), identity);
    }

    /// <summary>Prepares its files for a start. None of its programs runs.</summary>
    /// <param name="version">The first program.</param>
    /// <param name="isNew">Whether it is a new container, which keeps only the volumes.</param>
    public void BeginContainer(ProgramOptions version, bool isNew)
    {
        Sandbox.Table.Restart(hasDiskFaults: Disk is not null);
        if (Container is null) return;

        // An engine gives each start a new /dev, a new IPC namespace and a new /etc/hosts.
        Ipc = new HostIpc();
        if (!isNew)
        {
            Sandbox.ClearMemory();
            if (Container.MountAt(Sandbox.NamesFile) is null) WriteNames();
            return;
        }

        Disk?.Dispose();
        Container.Renew(version);
        Live?.RenewContainer();
        RenewSandbox();
    }

    /// <summary>Its programs may have changed or unlocked files for which other hosts wait.</summary>
    public void TellSharers()
    {
        if (Container is not { Mounts.Count: > 0 }) return;
        foreach (var other in Machine.Hosts)
        {
            if (other.Container is { } container && Container.SharesWith(container)) other.RealFiles.AfterTurn();
        }
    }

    /// <summary>Brings its kernel to the time of the programs, before a call uses the network.</summary>
    public void CatchUp() => Stack.CatchUp(Machine.Now / Machine.Tick);

    /// <summary>Writes the names that its programs can resolve now.</summary>
    /// <param name="names">The names of hosts, as lines of <c>/etc/hosts</c>; null if they have not changed.</param>
    public void WriteNames(string? names = null)
    {
        _names = names ?? _names;
        var own = LineStartOf(Address);
        var lines = _names.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Where(line => Stack.DnsOutages.Count == 0 || line.StartsWith(own, StringComparison.Ordinal));
        Sandbox.WriteNames(string.Concat(lines.Select(static line => line + '\n')));
    }

    /// <summary>Moves to the next free address. None of its programs runs.</summary>
    public void TakeNewAddress()
    {
        var (old, next) = (LineStartOf(Address), Address + 1);
        while (Stack.FindHost(next) is not null || (byte)next is byte.MinValue or byte.MaxValue) next++;
        Stack.Move(next);
        Live?.TakeAddress();
        WriteNames($"\n{_names}".Replace($"\n{old}", $"\n{LineStartOf(next)}", StringComparison.Ordinal));
    }

    /// <summary>A fault of its disk lets a request fail, such as "a write of `log`".</summary>
    public void NoteDiskError(FaultEffect fault, string request)
    {
        DiskError = fault;
        fault.Describe($"{Host.Id}: {request} failed {PowerFailure.At(Machine.Now / Machine.Tick)}");
    }

    /// <summary>A thread that could run has to wait for the end of a pause.</summary>
    public void CountDelay() => Host.PauseEffect?.Add(EffectUnit.StepsDelayed, 1);

    /// <summary>Forgets all that its programs have changed in files. None of them runs.</summary>
    public void ReplaceSandbox()
    {
        Container?.LoseDisk();
        RenewSandbox();
    }

    /// <summary>Gets a new sandbox. None of its programs runs.</summary>
    public void RenewSandbox()
    {
        Sandbox.Dispose();
        Sandbox = _createSandbox();
        WriteOwnFiles();
        WriteNames();
        Live?.Connect();
    }

    /// <summary>Gets a sandbox without programs and changes, because this is a copy.</summary>
    public void Renew(Relocation moves)
    {
        Sandbox = Sandbox.Renew(_createSandbox, moves);
        Machine.Hosts.Add(this);
    }

    public void Dispose()
    {
        ProcessFamily.Of(this).ForEach(CpuTime.Count);
        Disk?.Dispose();
        RealFiles.Dispose();
        Sandbox.Dispose();
        Live?.Dispose();
        Container?.Dispose();
    }

    private void WriteOwnFiles()
    {
        foreach (var (name, text) in Program.Files.Concat((Container?.Program ?? Program).TrustStores))
        {
            var path = Path.Combine(Folder, name);
            Sandbox.MakeFolders(Path.GetDirectoryName(path)!);
            Sandbox.WriteFile(path, text);
        }

        // A real disk must have them before its first power loss.
        if (Live is not null && Program.Files.Count > 0) Sandbox.Keeper.Sync(Folder);
    }

    private static string LineStartOf(uint address) => $"{Endpoint.OfV4(address, 0).ToIPEndPoint().Address} ";
}
