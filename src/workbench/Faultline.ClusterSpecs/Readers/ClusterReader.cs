using Faultline.Programs;
using Faultline.Workbench.Compose;
using Faultline.Workbench.Files;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Specs;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Readers;

/// <summary>Reads a cluster file or a compose file. It starts no program, and looks for no image.</summary>
internal static class ClusterReader
{
    /// <summary>The keys of both formats that any scenario has. The reader leaves them to its caller.</summary>
    public static readonly string[] OfScenario =
        ["expect", "slo", "seed", "for", "faults", "latency", "disk", "diskModel", "date", "schedule"];

    /// <summary>The keys of a cluster file.</summary>
    public static readonly string[] Keys =
    [
        "summary", "nodes", "clients", "setup", "finally", "check", "model", "initial", "options", "install", "stubs",
        "variables", "calm", "quiet", "recovery", "mayLose", "allow", "undecided", "accept", "search", "requests",
        .. OfScenario,
    ];

    /// <summary>The time for nodes with health checks to start. Each check can take half a minute.</summary>
    public static readonly TimeSpan SlowStart = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan UsualRecovery = TimeSpan.FromSeconds(30);

    /// <summary>Whether a scenario names programs, and no system that is built in.</summary>
    public static bool HasPrograms(IReadOnlyList<YamlMap> documents) => documents.Any(ComposeFile.IsOne)
        || (documents[0] is var file && file.Find("system") is null
            && Array.Exists(["nodes", "clients"], name => file.Find(name) is YamlMappingNode or YamlSequenceNode));

    /// <summary>Parses a file, or the <see cref="FileList">files</see> of a compose project.</summary>
    /// <returns>One document. Only a compose project has more.</returns>
    /// <exception cref="BadInputException">They cannot be read, or have another form.</exception>
    public static IReadOnlyList<YamlMap> Open(string name, string form)
    {
        if (FileList.Split(name) is not [_, _, ..] paths) return Parse(name, InputFile.ReadText(name), form);
        var documents = paths
            .SelectMany(static path => YamlMap.ParseDocuments(path, InputFile.ReadText(path), ComposeFile.Form))
            .ToList();
        return documents.Any(ComposeFile.IsOne) ? documents : throw new BadInputException(
            $"only compose files can be merged, and none of {string.Join(", ", paths)} has `services`: name one file");
    }

    /// <summary>Parses the text of one file.</summary>
    /// <inheritdoc cref="Open"/>
    public static IReadOnlyList<YamlMap> Parse(string path, string text, string form) =>
        YamlMap.ParseDocuments(path, text, form) is var documents
        && (documents.Count == 1 || documents.Any(ComposeFile.IsOne))
            ? documents
            : throw new BadInputException($"{path} is not {form}");

    /// <summary>Reads a file.</summary>
    /// <param name="documents">Its documents, and those of the files that override it.</param>
    /// <param name="shell">The variables that a compose file can use.</param>
    /// <param name="place">Where it was recorded; null for here.</param>
    /// <param name="profiles">More profiles of a compose project, joined by commas; null for none.</param>
    /// <param name="probes">What experiments probe; null for other runs.</param>
    /// <returns>The cluster, and the mapping with the keys <see cref="OfScenario"/>.</returns>
    /// <exception cref="BadInputException">The file is invalid; the message names the line and column.</exception>
    public static (ClusterSpec Spec, YamlMap Settings) Read(
        IReadOnlyList<YamlMap> documents, IReadOnlyDictionary<string, string> shell, RecordedPlace? place = null,
        string? profiles = null, ProbeChoice? probes = null)
    {
        Mask.Values.AddSecretsIn(shell);
        var (spec, settings) = ReadFormat(documents, shell, place, profiles, probes);
        return (probes is null ? spec : ProbeReader.Apply(spec, settings, probes), settings);
    }

    /// <summary>Gets whether <c>docker compose</c> reads these files in the present directory by itself.</summary>
    public static bool IsProjectHere(string files) => ComposePaths.Find(".") == files;

    private static (ClusterSpec Spec, YamlMap Settings) ReadFormat(
        IReadOnlyList<YamlMap> documents, IReadOnlyDictionary<string, string> shell, RecordedPlace? place,
        string? profiles, ProbeChoice? probes)
    {
        var file = documents[0];
        if (!HasPrograms(documents))
            throw new BadInputException(
                $"{file.Path} names no programs: it needs the keys `nodes` and `clients`, each with a command");
        if (documents.Any(ComposeFile.IsOne))
        {
            var compose = new ComposeFile(documents, shell, place, profiles, probes?.Service);
            return (Complete(ComposeHosts.Read(compose, probes?.Command), compose.Settings, place), compose.Settings);
        }

        ClusterSecrets.AddVariables(file, shell);
        file.AllowOnly(Keys);
        var nodes = HostReader.ReadNodes(file);

        // A start that may take longer than the run must postpone all faults, and the end.
        var isSlow = nodes.Any(static node => node.Health is not null);
        var clients = probes is not null && file.FirstOf("clients", "setup", "finally") is null
            ? []
            : HostReader.ReadClients(file);
        return (Complete(new ClusterSpec(file.Path, "programs of this machine", nodes, clients)
        {
            Start = isSlow ? FaultStart.AfterSetUp : FaultStart.DrawnAfterSetUp,
            HasAnySize = file.Find("search") is null && file.Part("options").Find("nodes") is null
                && Mention(file, "{nodes}") is not null,
            StartLimit = isSlow ? SlowStart : TimeSpan.Zero,
        }, file, place), file);
    }

    /// <summary>Adds the keys that both formats have to the hosts of a file.</summary>
    private static ClusterSpec Complete(ClusterSpec spec, YamlMap file, RecordedPlace? place)
    {
        spec = StubReader.AddTo(spec, file, place);
        var objects = spec.Clients.Select(static client => client.Programs[0].Client?.Object);
        var builtIn = ClientReader.OnlyOne(file, objects.OfType<ClientObject>());
        var (options, nodes) = (OptionReader.ReadOptions(file, builtIn), spec.Nodes.Sum(static node => node.Count));
        var (setup, last) = (file.ReadCommand("setup"), file.ReadCommand("finally"));
        var quiet = Time(file, "quiet", ClusterSpec.UsualCalm);
        var workloads = OptionReader.ReadWorkloads(file, options, nodes);
        var start = StartOf(file, (setup ?? last) is null && builtIn is null ? spec.Start : FaultStart.AfterSetUp);
        if (spec.Clients.Count == 0 && Array.Exists(workloads, static one => one.Clients.Count > 0))
            throw file.ErrorAt("search", "this file has no clients, so their number cannot vary: remove `clients`");
        if (start == FaultStart.AfterSetUp && Array.Exists(workloads, static one => one.StrikesFirstStart))
        {
            throw file.ErrorAt("search", "all faults of this file wait until its nodes are ready and set up, so none "
                + "can be injected during their first start: remove `firstStart`");
        }

        return spec with
        {
            Summary = file.Text("summary") ?? spec.Summary,
            Setup = setup,
            Finally = last,
            Checks = file.Find("check") is not null ? ReadChecks(file)
                : spec.Clients.Count > 0 ? [new(builtIn?.Check ?? "linearizable", file.PositionOf("clients"))]
                : [],
            Model = (file.Text("model") ?? builtIn?.Model) is { } model ? new(model, file.PositionOf("model")) : null,
            Initial = file.Text("initial") ?? builtIn?.Initial,
            Options = options,
            Workloads = workloads,
            Install = file.Text("install"),
            UsesShellVariables = file.Value("variables", "shell", Parsers.OneOf("shell", "fixed"), "shell or fixed")
                == "shell",
            Calm = Time(file, "calm", ClusterSpec.UsualCalm),
            Quiet = quiet,
            Recovery = Time(file, "recovery", quiet > UsualRecovery ? quiet : UsualRecovery),
            HasOwnRecovery = file.Find("recovery") is not null,
            Start = start,
            StartLimit = start == FaultStart.AfterSetUp ? StartLimitOf(spec, file) : spec.StartLimit,
            UsesUntil = Mention(file, "{until}") is not null,
            MayLoseMinority = file.Value("mayLose", "none", Parsers.OneOf("none", "minority"), "minority or none")
                == "minority",
            Allowed = new Allowances(file.Choices("allow", Allowances.All)),
            Accepted = file.Templates("accept"),
            Requests = [.. file.Words("requests")],
            Undecided = new Allowances(file.Choices("undecided", Allowances.Findings)),
        };
    }

    /// <summary>A file that names <c>calm</c> or <c>{until}</c> relies on times from the start of the run.</summary>
    private static FaultStart StartOf(YamlMap file, FaultStart usual)
    {
        var until = Mention(file, "{until}");
        if (until is not null && (file.Find("setup") ?? file.Find("finally")) is not null)
            throw file.Error(until, "{until} is not known before the set-up: move the last operations to `finally`");
        return until is not null || (file.Find("calm") is not null && usual != FaultStart.AfterSetUp)
            ? FaultStart.OnTime
            : usual;
    }

    /// <summary>A run that is shorter than its file says, as in a search, still needs as long to start.</summary>
    private static TimeSpan StartLimitOf(ClusterSpec spec, YamlMap file)
    {
        if (spec.StartLimit > TimeSpan.Zero) return spec.StartLimit;
        return Duration.TryParse(file.Text("for") ?? "", out var duration) ? duration : ClusterSpec.UsualDuration;
    }

    private static YamlScalarNode? Mention(YamlMap file, string placeholder) => file.Node.AllNodes
        .OfType<YamlScalarNode>()
        .FirstOrDefault(text => text.Value?.Contains(placeholder, StringComparison.Ordinal) == true);

    private static Template[] ReadChecks(YamlMap file) => file.Templates("check") is [_, ..] names
        ? names
        : throw file.ErrorAt("check", "check is empty: write none, or a guarantee such as linearizable");

    private static TimeSpan Time(YamlMap file, string key, TimeSpan usual) => file.Value(
        key, usual, static (string text, out TimeSpan time) => Duration.TryParse(text, out time) && time.Ticks >= 0,
        Duration.Form);
}
