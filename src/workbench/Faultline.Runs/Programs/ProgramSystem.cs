using Faultline.Model.Operations;
using Faultline.Programs;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Programs;

/// <summary>A system of unmodified programs: a file names the programs of its nodes and of its clients.</summary>
/// <remarks>
/// To all commands it is a system like others, whose name is the path of its file. Only <see cref="Runner"/> knows that its nodes are
/// processes (<see cref="ProgramRun"/>).
/// </remarks>
internal sealed class ProgramSystem : SystemDefinition
{
    /// <summary>The settings in a scenario file that runs of programs have.</summary>
    public static readonly string[] Settings = ["seed", "for", "faults", "latency"];

    /// <summary>The option of <see cref="InstalledSystems">installed systems</see> that names the program.</summary>
    public const string ProgramOption = "program";

    private readonly YamlMap _file;
    private readonly Lazy<ulong> _digest;

    public ProgramSystem(YamlMap file, string name) => (_file, Name, _digest) = (file, name, new Lazy<ulong>(ComputeDigest));

    /// <summary>The path of its file, or the name of an <see cref="InstalledSystems">installed system</see>.</summary>
    public override string Name { get; }

    public override string Summary => _file.Text("summary") ?? "programs of this machine";

    public override string Source => "programs";

    public override int DefaultNodes => Nodes.Count;

    public override int LeastNodes => Nodes.Count;

    public override int MostNodes => Nodes.Count;

    public override TimeSpan DefaultDuration => TimeSpan.FromMinutes(1);

    public override MessageCodec Codec { get; } = MessageCodec.Combine();

    /// <summary>The path of its file.</summary>
    public string Path => _file.Path;

    /// <summary>The command that installs its programs; null if the file names none.</summary>
    public string? Install => _file.Text("install");

    public override IReadOnlyList<SystemOption> Options => [.. Declared.Select(static declared => declared.Option)];

    /// <summary>The options that the file declares.</summary>
    public required IReadOnlyList<DeclaredOption> Declared { get; init; }

    /// <summary>The times without faults.</summary>
    public required FaultFreeTimes Times { get; init; }

    /// <summary>The default settings of its runs, where its file sets none.</summary>
    public RunSettings Defaults => new()
    {
        System = Name,
        Nodes = Nodes.Count,
        Clients = Clients.Count,
        Rate = DefaultRate,
        Duration = DefaultDuration,
    };

    /// <summary>The program of each node.</summary>
    public required IReadOnlyList<ProgramOptions> Nodes { get; init; }

    /// <summary>The program of each client.</summary>
    public required IReadOnlyList<ProgramOptions> Clients { get; init; }

    /// <summary>The data model of the clients' operations; null to detect it.</summary>
    public string? Model { get; init; }

    /// <summary>The initial value of registers; null if it is unknown.</summary>
    public string? Initial { get; init; }

    /// <summary>
    /// Identifies the file and the files that its commands name. When a user has changed them, a run is no longer the same.
    /// </summary>
    public ulong Digest => _digest.Value;

    /// <summary>Reads the file of a system.</summary>
    /// <param name="path">The file.</param>
    /// <param name="name">The name of the system; null for the path.</param>
    /// <returns>The system.</returns>
    /// <exception cref="BadInputException">The file is invalid; the message names the line and column.</exception>
    public static ProgramSystem Read(string path, string? name = null) =>
        ProgramSystemReader.Read(YamlMap.Parse(path, InputFile.ReadText(path), ProgramSystemReader.Form), name);

    /// <summary>Gets the system with the clients of a run, and with the values of its options in the commands.</summary>
    /// <exception cref="BadInputException">The value of an option is invalid.</exception>
    public ProgramSystem With(RunSettings run) => ProgramSystemReader.Read(_file, Name, run);

    /// <summary>Returns why programs cannot run with settings; null if they can.</summary>
    public string? Validate(RunSettings settings, FaultPlan? plan)
    {
        if (MachineCheck.Result.Obstacle is { } obstacle) return obstacle;
        if (plan?.Faults.FirstOrDefault(static fault => !ProgramRun.IsPossible(fault.Kind)) is { } fault) return Impossible(fault.Kind);
        if (settings.Clients is < 1 or > ProgramSystemReader.MaxPrograms)
            return $"{settings.Clients} clients are not possible: a run of programs has 1 to {ProgramSystemReader.MaxPrograms}";
        var taken = Defaults with
        {
            Clients = settings.Clients,
            Seed = settings.Seed,
            Duration = settings.Duration,
            Faults = settings.Faults,
            Profile = settings.Profile,
            Swarm = settings.Swarm,
            Latency = settings.Latency,
            Check = settings.Check,
            Options = settings.Options,
        };
        var other = RunSettingTable.All.FirstOrDefault(setting => !setting.Write(settings).SequenceEqual(setting.Write(taken)));
        return other is null
            ? With(settings).MissingProgram(settings)
            : $"{Name} has programs, for which --{other.Option} has no meaning: leave it out";
    }

    /// <summary>Gets the kinds of faults from which a plan is drawn: all that can strike programs, unless the user names others.</summary>
    public static IReadOnlyList<FaultKind> KindsOf(RunSettings settings)
    {
        var kinds = settings.Profile?.Rated() ?? FaultKinds.OfProfile(settings.Faults);
        string[] named = settings.Profile is { } profile
            ? [.. profile.Kinds.Keys]
            : settings.Faults.Split(',', StringSplitOptions.TrimEntries);
        if (kinds.FirstOrDefault(kind => !ProgramRun.IsPossible(kind.Name) && named.Contains(kind.Name)) is { } other)
            throw new BadInputException(Impossible(other.Name));
        FaultKind[] possible = [.. kinds.Where(static kind => ProgramRun.IsPossible(kind.Name))];
        return settings.Swarm ? Swarm.Of(possible, settings.Seed) : possible;
    }

    public override IReadOnlyList<Promise> Promises(Cluster cluster) =>
        [.. ProgramSystemReader.Guarantees(_file, cluster.Options.Values).Select(name => ClientGuarantee.Create(name, Model, Initial))];

    public override Node CreateNode(Cluster cluster, NodeId self) => new NoNode();

    public override Node CreateClient(Cluster cluster, NodeId self) => new NoNode();

    public override Workload CreateWorkload(Cluster cluster) => new NoWorkload();

    /// <summary>Says that nobody can enter a run of programs.</summary>
    public static BadInputException HasNoInside(string system) =>
        new($"{system} has programs, whose inner state nobody knows: use `run`, `search`, `compare`, `replay`, `shrink` or `step`");

    /// <summary>Gets the names of a host for messages: the one in reports, and its own.</summary>
    public string Describe(NodeId host)
    {
        var program = host.IsClient ? Clients[-host.Number - 1] : Nodes[host.Number - 1];
        return program.HostName is { } name ? $"{host} ({name})" : host.ToString();
    }

    /// <summary>Gets the programs of all hosts, and the one of <see cref="ProgramOption"/>, which a script may start.</summary>
    public IEnumerable<ProgramOptions> Started(RunSettings settings) => Nodes.Concat(Clients).Concat(
        Declared.Where(static one => one.Option.Name == ProgramOption).Select(one => Nodes[0] with { Name = one.WrittenIn(settings) }));

    /// <summary>Says which program is missing, and how to install it; null if all are there.</summary>
    private string? MissingProgram(RunSettings settings)
    {
        if (Install is null) return null;
        if (Missing(Started(settings).Except(Clients)) is not { } missing)
            return Missing(Clients) is { } ofClients ? $"the clients of {Name} cannot start: {ofClients}" : null;
        return settings.Options.ContainsKey(ProgramOption)
            ? $"--{ProgramOption}: {missing}"
            : $"{Name} is not installed: run `{Install}`, or give the path of your own build with --{ProgramOption}";
    }

    private static string? Missing(IEnumerable<ProgramOptions> programs)
    {
        try
        {
            foreach (var program in programs) program.FindFile();
            return null;
        }
        catch (ProgramException error)
        {
            return error.Message;
        }
    }

    private ulong ComputeDigest()
    {
        var words = Nodes.Concat(Clients).SelectMany(static program => program.Arguments.Prepend(program.Name)
            .Select(word => System.IO.Path.Combine(program.Folder, word)));
        return words.Prepend(System.IO.Path.GetFullPath(Path)).Distinct().Where(File.Exists)
            .Aggregate(StableHash.Start, static (hash, path) => StableHash.Mix(hash, StableHash.Of(File.ReadAllBytes(path))));
    }

    private static string Impossible(string kind) =>
        $"{kind} cannot strike programs: there are "
            + string.Join(", ", FaultKinds.All.Select(static kind => kind.Name).Where(ProgramRun.IsPossible));

    /// <summary>Programs have processes in place of nodes.</summary>
    private sealed class NoNode : Node
    {
        public override void OnStart(NodeContext context)
        {
        }
    }

    /// <summary>The clients decide what they do.</summary>
    private sealed class NoWorkload : Workload
    {
        public override Operation NextOperation(int client, Prng random) => throw new NotSupportedException();
    }
}
