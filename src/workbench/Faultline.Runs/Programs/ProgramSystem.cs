using System.Globalization;
using System.Runtime.CompilerServices;
using Faultline.Programs;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Files;
using Faultline.Workbench.Images;
using Faultline.Workbench.Readers;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Programs;

/// <summary>A system of unmodified programs: a file names the programs of its nodes and of its clients.</summary>
/// <remarks>
/// It has no nodes and no workload to create: the <see cref="Engines.ProgramEngine"/> runs it. Its settings refer to
/// it, so a command reads the file and resolves the images once.
/// </remarks>
internal sealed class ProgramSystem : SystemDefinition
{
    private readonly ClusterBinder _cluster;
    private readonly Lazy<ulong> _digest;
    private readonly Lazy<Scenario> _scenario;
    private readonly ConditionalWeakTable<RunSettings, BoundCluster> _ofRuns = [];

    /// <summary>Reads the file of a system, and resolves its images.</summary>
    /// <param name="documents">The file, and those that override it.</param>
    /// <param name="name">The name of the system.</param>
    /// <param name="images">Where its images come from; null for a new store.</param>
    /// <param name="origin">The bundle that has the file; null for none.</param>
    /// <param name="profiles">More profiles of a compose project, joined by commas; null for none.</param>
    /// <param name="probes">What its runs probe, if they are experiments.</param>
    /// <exception cref="BadInputException">The file is invalid; the message names the line and column.</exception>
    public ProgramSystem(
        IReadOnlyList<YamlMap> documents, string name, ImageStore? images = null, RunOrigin? origin = null,
        string? profiles = null, ProbeChoice? probes = null)
    {
        var (spec, settings) = ClusterReader.Read(
            documents, origin?.Variables ?? ProgramOptions.ShellVariables, origin?.Place, profiles, probes);
        Profiles = spec.Section is null ? null : profiles;
        _ = ClientGuarantee.Of(spec, new SystemOptions([.. spec.Options.Select(static one => one.Option)]));
        var isInstalled =
            InstalledSystems.Names.Contains(name) || System.IO.Path.GetDirectoryName(spec.Folder) == ToolFiles.Systems;
        (Name, _cluster) = (name, new ClusterBinder(spec, images ?? new(), origin, isInstalled));
        FullName = FileList.Join(documents.Select(static one => System.IO.Path.GetFullPath(one.Path)).Distinct());
        Workloads = [.. spec.Workloads.Select(workload => new SearchedWorkload(workload, Declared))];
        _digest = new(() => ProgramFiles.DigestOf(Usual));
        _scenario = new(() =>
            Scenario.Of(settings, ClusterReader.OfScenario, Defaults, Usual.Naming, [.. _cluster.Notes]));
    }

    /// <summary>The path of its file, or the name of an <see cref="InstalledSystems">installed system</see>.</summary>
    public override string Name { get; }

    public override string Summary => Spec.Summary;

    public override string Source => "Linux programs, unmodified";

    public override int DefaultNodes => Usual.Programs.Nodes.Count;

    public override int LeastNodes => NodeCounts.Min();

    public override int MostNodes => NodeCounts.Max();

    public override TimeSpan DefaultDuration => ClusterSpec.UsualDuration;

    public override MessageCodec Codec { get; } = MessageCodec.Combine();

    public override IReadOnlyList<SystemOption> Options => [.. Declared.Select(static declared => declared.Option)];

    /// <summary>The profiles with which its compose project was read; null for none.</summary>
    public string? Profiles { get; }

    /// <summary>What its file says.</summary>
    public ClusterSpec Spec => _cluster.Spec;

    /// <inheritdoc cref="ClusterBinder.Usual"/>
    public BoundCluster Usual => _cluster.Usual;

    /// <summary>The run that its file describes.</summary>
    public Scenario Scenario => _scenario.Value;

    /// <summary>The path of its file.</summary>
    public string Path => Spec.Path;

    /// <summary>The full paths of its file and of those that override it, as one name.</summary>
    public string FullName { get; }

    /// <inheritdoc cref="ClusterBinder.Options"/>
    public IReadOnlyList<DeclaredOption> Declared => _cluster.Options;

    /// <summary>What a search varies.</summary>
    public IReadOnlyList<SearchedWorkload> Workloads { get; }

    /// <summary>The numbers of nodes with which it runs.</summary>
    public IEnumerable<int> NodeCounts => Spec.HasAnySize
        ? Enumerable.Range(1, ClusterSpec.MaxHosts)
        : Spec.Workloads.SelectMany(static workload => workload.Nodes).Append(DefaultNodes).Distinct().Order();

    /// <summary>The bundle that has its file; null for none.</summary>
    public RunOrigin? Origin => _cluster.Origin;

    /// <summary>Whether its runs repeat one that was recorded without namespaces. Set it before the first.</summary>
    public bool RepeatsEmulation { get; set; }

    /// <summary>Whether the kernel keeps the sandboxes of its runs. A user can insist on that.</summary>
    public bool HasNamespaces => MachineCheck.Result.RemedyForNamespaces is null
        && (!RepeatsEmulation || Environment.GetEnvironmentVariable("FAULTLINE_SANDBOX") == RunMachine.Namespaces);

    /// <inheritdoc cref="ClusterBinder.Variables"/>
    public IReadOnlyDictionary<string, string> Variables => _cluster.Variables;

    /// <summary>The times without faults.</summary>
    public FaultFreeTimes Times => new(Spec.Calm, Spec.Quiet);

    /// <summary>The default settings of its runs, where its file sets none.</summary>
    public RunSettings Defaults => new()
    {
        System = Name,
        Programs = this,
        Nodes = DefaultNodes,
        Clients = Usual.Programs.Clients.Count,
        Rate = DefaultRate,
        Duration = DefaultDuration,
        Faults = _cluster.UsualFaults,
        Date = _cluster.Date,
        Probes = Spec.Probes,
    };

    /// <summary>The faults that its runs have if neither a user's file nor the command line names any.</summary>
    public string UnaskedFaults =>
        InstalledSystems.Names.Contains(Name) ? Scenario.Settings.Faults : _cluster.UsualFaults;

    /// <inheritdoc cref="ProgramFiles.DigestOf"/>
    public ulong Digest => _digest.Value;

    /// <summary>Reads the file or the files at a path, which is also the default of the system's name.</summary>
    public static ProgramSystem Read(
        string path, string? name = null, ImageStore? images = null, RunOrigin? origin = null, string? profiles = null,
        ProbeChoice? probes = null)
    {
        const string form = "a system of programs: it must be one mapping, with `nodes` and `clients`";
        return new(ClusterReader.Open(ToolFiles.Find(path), form), name ?? path, images, origin, profiles, probes);
    }

    /// <summary>Gets the programs of a run, with the values of its options in their commands.</summary>
    /// <exception cref="BadInputException">The value of an option is invalid.</exception>
    public BoundCluster With(RunSettings run) => _ofRuns.GetValue(run, Bind);

    public override IReadOnlyList<Promise> Promises(Cluster cluster) => ClientGuarantee.Of(Spec, cluster.Options);

    public override Node CreateNode(Cluster cluster, NodeId self) => throw HasNoInside(Name);

    public override Node CreateClient(Cluster cluster, NodeId self) => throw HasNoInside(Name);

    public override Workload CreateWorkload(Cluster cluster) => throw HasNoInside(Name);

    /// <summary>Says that nobody can enter a run of programs.</summary>
    public static BadInputException HasNoInside(string system) =>
        new($"{system} has programs, whose inner state nobody knows: use `run`, `search`, `compare`, `replay`, `shrink` or `step`");

    private BoundCluster Bind(RunSettings run)
    {
        // The options of a bundle name its copies of files.
        if (Origin?.Place is { } place)
        {
            run = run.Options.Aggregate(run, (changed, option) =>
                changed.WithOption(option.Key, string.Join(',', option.Value.Split(',').Select(place.Find))));
        }

        var options = Declared.ToDictionary(static option => option.Option.Name, option => option.ValueIn(run));
        var test = Declared.FirstOrDefault(option => option.IsOfNodes && option.WrittenIn(run) != ClientScript.Random);
        var end = run.Probes is null ? Times.EndIn(run) : ProbedCluster.Limit;
        var until = end.TotalSeconds.ToString("0.###", CultureInfo.InvariantCulture);
        var cluster = _cluster.Bind(options, until, run.Nodes, run.Clients, test?.StepsIn(run));
        if (run.Recovery is { } recovery) cluster = cluster.WithRecovery(recovery);
        return run.Replicas is { } replicas ? cluster.WithReplicas(replicas) : cluster;
    }
}
