namespace Faultline.Workbench.Specs;

/// <summary>All that a file says about a cluster of programs, whichever format it has.</summary>
/// <param name="Path">The file.</param>
/// <param name="Summary">What the cluster is.</param>
/// <param name="Nodes">The kinds of nodes, n1 first.</param>
/// <param name="Clients">The kinds of clients, c1 first.</param>
internal sealed record ClusterSpec(
    string Path, string Summary, IReadOnlyList<HostSpec> Nodes, IReadOnlyList<HostSpec> Clients)
{
    /// <summary>The maximum number of nodes, and of clients.</summary>
    public const int MaxHosts = 99;

    /// <summary>The option that names the server's program, or several for a rolling upgrade.</summary>
    public const string ProgramOption = "program";

    /// <summary>The time without faults at the start and at the end, unless the file has its own.</summary>
    public static readonly TimeSpan UsualCalm = TimeSpan.FromSeconds(2);

    /// <summary>The duration of a run whose file sets none.</summary>
    public static readonly TimeSpan UsualDuration = TimeSpan.FromMinutes(1);

    /// <summary>The folder at which its paths begin.</summary>
    public string Folder { get; } = System.IO.Path.GetDirectoryName(System.IO.Path.GetFullPath(Path))!;

    /// <summary>The commands that run once, before and after the clients.</summary>
    public CommandSpec? Setup { get; init; }

    /// <inheritdoc cref="Setup"/>
    public CommandSpec? Finally { get; init; }

    /// <summary>The names of the guarantees, each perhaps several with commas.</summary>
    public IReadOnlyList<Template> Checks { get; init; } = [];

    /// <summary>The data model of the clients' operations; null to detect it.</summary>
    public Template? Model { get; init; }

    /// <summary>The initial value of registers; null if it is unknown.</summary>
    public string? Initial { get; init; }

    public IReadOnlyList<DeclaredOption> Options { get; init; } = [];

    /// <summary>What a search varies.</summary>
    public IReadOnlyList<WorkloadSpec> Workloads { get; init; } = [];

    /// <summary>The command that installs its programs; null if the file names none.</summary>
    public string? Install { get; init; }

    /// <summary>Whether programs without an image get the variables of the user's shell.</summary>
    public bool UsesShellVariables { get; init; }

    /// <summary>The time without faults at the start.</summary>
    public TimeSpan Calm { get; init; }

    /// <summary>The time without faults at the end.</summary>
    public TimeSpan Quiet { get; init; }

    /// <summary>The time after the last fault within which the clients must be served again.</summary>
    public TimeSpan Recovery { get; init; }

    /// <summary>Whether the file sets that time.</summary>
    public bool HasOwnRecovery { get; init; }

    /// <summary>The time in which the nodes must start, if that is more than the run has.</summary>
    public TimeSpan StartLimit { get; init; }

    public FaultStart Start { get; init; }

    /// <summary>Whether its programs learn the start of the quiet time as <c>{until}</c>.</summary>
    public bool UsesUntil { get; init; }

    /// <summary>The faults of a run for which nobody names any.</summary>
    public string UsualFaults { get; init; } = "all";

    /// <summary>Whether a search may take fewer than half of the nodes away for good.</summary>
    public bool MayLoseMinority { get; init; }

    public Allowances Allowed { get; init; } = new([]);

    /// <summary>The findings that only leave a run undecided, because the test itself may have caused them.</summary>
    public Allowances Undecided { get; init; } = new([]);

    /// <summary>Whether it runs with any number of nodes, which its commands get as <c>{nodes}</c>.</summary>
    public bool HasAnySize { get; init; }

    /// <summary>Whether the test templates in the images of its nodes run.</summary>
    public bool RunsTemplates { get; init; }

    /// <summary>Whether it begins after the dates of its images.</summary>
    public bool ChoosesDate { get; init; }

    /// <summary>Whether a program says when the set-up is complete; null if the images tell.</summary>
    public bool? AwaitsSetUp { get; init; } = false;

    /// <summary>The key under which the file has Faultline's keys, for advice; null if it has only those.</summary>
    public string? Section { get; init; }

    /// <summary>Gets the name of the compose project; null for a cluster file.</summary>
    public string? ProjectName { get; init; }

    /// <summary>The images that an engine builds, in that order.</summary>
    public IReadOnlyList<BuildSpec> Builds { get; init; } = [];

    /// <summary>The full paths of the other files that were read.</summary>
    public IReadOnlyList<string> Files { get; init; } = [];

    /// <summary>What a compose project takes from outside its files.</summary>
    public ProjectInputs Inputs { get; init; } = new([], [], []);

    /// <summary>Sentences about what a run does not take as it is written.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The keys that have no effect here, and with which an engine could give another verdict.</summary>
    public IReadOnlyList<string> IgnoredKeys { get; init; } = [];

    /// <summary>What the probes of its runs try; null if its runs are no experiments.</summary>
    public ProbeChoice? Probes { get; init; }

    /// <summary>Whether the built-in client's counter must be complete only in the final read.</summary>
    public bool MayCounterLag { get; init; }

    /// <summary>The files and URLs from which a test takes requests.</summary>
    public IReadOnlyList<string> Requests { get; init; } = [];

    /// <summary>The patterns of the experiments whose findings are known.</summary>
    public IReadOnlyList<Template> Accepted { get; init; } = [];

    /// <summary>Quotes a key with its value as the user would write it in this file.</summary>
    public string Quote(string key) => Section is null ? $"`{key}`" : $"`{Section}: {{{key}}}`";
}

/// <summary>One item of the key <c>search</c>. All guarantees hold with any combination of its values.</summary>
/// <param name="Weight">How often it is drawn, compared with the others.</param>
/// <param name="Nodes">The numbers of nodes.</param>
/// <param name="Durations">The durations; none for that of the file.</param>
/// <param name="Faults">The kinds of faults; null for those of the file.</param>
/// <param name="Values">The values of some options, in the order of their declaration.</param>
internal sealed record WorkloadSpec(
    int Weight, IReadOnlyList<int> Nodes, IReadOnlyList<TimeSpan> Durations, string? Faults,
    IReadOnlyDictionary<DeclaredOption, IReadOnlyList<string>> Values)
{
    /// <summary>The numbers of clients; none for that of the file.</summary>
    public IReadOnlyList<int> Clients { get; init; } = [];

    /// <summary>Whether faults may strike while the nodes start for the first time.</summary>
    public bool StrikesFirstStart { get; init; }
}

/// <summary>Says whether faults wait until the nodes are ready and set up.</summary>
internal enum FaultStart
{
    /// <summary>They are injected at their times.</summary>
    OnTime,

    /// <summary>Those that a seed draws wait, and those of a list are injected at their times.</summary>
    DrawnAfterSetUp,

    /// <summary>All wait.</summary>
    AfterSetUp,
}
