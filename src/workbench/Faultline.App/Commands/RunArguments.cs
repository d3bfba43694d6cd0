using System.CommandLine;
using Faultline.Checking.Verdicts;
using Faultline.Workbench;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Compose;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Files;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Specs;

namespace Faultline.App.Commands;

/// <summary>The command-line options for a run.</summary>
internal sealed class RunArguments
{
    private readonly Argument<string> _what = new("system")
    {
        Description = "A system ("
            + string.Join(", ", SystemRegistry.Names) + "), or a compose, cluster or scenario file (*.yaml)",
    };

    private readonly Option<string[]> _files = new("--file", "-f")
    {
        Description = "Compose file; repeat it to merge several, as Compose does",
        HelpName = "FILE",
    };

    private readonly (RunSetting Setting, Option Option)[] _settings =
    [
        .. RunSettingTable.All.Where(static setting => setting.Option is not null).Select(static setting => (setting, OptionOf(setting))),
    ];

    private readonly Option<string?> _seeds = CommandOption.Create<string?>(
        "--seeds", "A..B", "Run a range of seeds in parallel and stop at the first failure");

    private readonly Option<bool> _keepGoing = CommandOption.Switch("--keep-going", "With --seeds: continue after a failure");

    private readonly Option<int?> _threads = CommandOption.Create<int?>(
        "--threads", "N", "With --seeds: number of seeds that run at once (default: one per core)");

    private readonly Option<bool> _vary = CommandOption.Switch(
        "--vary", "With --seeds: also vary the load and the system's options per seed, where you have not set them");

    private readonly Option<string?> _out = CommandOption.Create<string?>(
        "--out", "DIR",
        "Directory for report.html, run.json, history.jsonl and trace.bin (default: faultline-out/SYSTEM-SEED)");

    private readonly Option<string?> _program = CommandOption.Create<string?>(
        "--program", "PATH",
        "Program of a system such as etcd: another version, or OLD,NEW for a rolling upgrade (default: the installed one)");

    private readonly Option<bool> _shrink = CommandOption.Switch(
        "--shrink", "After a failure, find the smallest run that still fails, and write it to the subdirectory shrunk");

    private readonly Option<bool> _verbose = VerboseOption.Create();
    private readonly Option<bool> _json = JsonOutput.Option();

    /// <summary>Adds the arguments and options to a command.</summary>
    /// <param name="command">The command.</param>
    /// <param name="except">Names of options that have no meaning there.</param>
    public void AddTo(Command command, params IReadOnlyList<string> except)
    {
        command.Add(_what);
        foreach (var option in (Option[])
        [
            _settings[0].Option, _seeds, _keepGoing, _vary, _threads, .. _settings[1..].Select(static one => one.Option), _program,
            _out, _shrink, _verbose, _json,
        ])
            if (!except.Contains(option.Name))
                command.Add(option);
    }

    /// <summary>Adds those that have a meaning if probes choose the faults and end each run.</summary>
    public void AddForTest(Command command)
    {
        string[] wanted = ["--seed", "--nodes", "--latency", "--disk-model", "--date", "--set", "--profile"];
        _what.Description = "A compose project, a cluster file, or an installed system such as etcd";
        _out.Description =
            "Directory for the report, and for the run of each experiment (default: faultline-out/NAME-test)";
        command.Add(_what);
        AddComposeFiles(command);
        foreach (var option in _settings.Select(static one => one.Option).Where(one => wanted.Contains(one.Name))
            .Concat([_program, _out, _verbose, _json]))
            command.Add(option);
    }

    /// <summary>Lets the system be left out.</summary>
    /// <param name="meaning">The meaning of a missing system, as an additional sentence of the help.</param>
    public void MakeSystemOptional(string meaning = "")
    {
        _what.Arity = ArgumentArity.ZeroOrOne;
        _what.Description = $"{_what.Description} {meaning}".TrimEnd();
    }

    /// <summary>Lets compose files be named or found as <c>docker compose</c> does.</summary>
    public void AddComposeFiles(Command command)
    {
        command.Add(_files);
        MakeSystemOptional(
            SystemRegistry.Own is [var own, ..] ? $"Default: {own.Name}." : "(default: the compose project here)");
    }

    /// <summary>Whether a system or a scenario is named.</summary>
    public bool IsSystemNamed(ParseResult parsed) => parsed.GetValue(_what) is not null;

    /// <param name="parsed">The arguments.</param>
    /// <param name="probes">The probes of the runs; null for none.</param>
    public RunRequest Read(ParseResult parsed, ProbeChoice? probes = null)
    {
        var what = NameOf(parsed);
        var profiles = ProfilesOf(parsed);
        var scenario = probes is not null ? ProjectTest.Read(what, probes, profiles)
            : !Scenario.IsFile(what) ? null
            : profiles is null ? Scenario.Read(what)
            : Scenario.Read(what, profiles);
        var written = scenario?.Settings ?? RunSetup.DefaultsOf(what);
        if (profiles is not null) written = written with { ComposeProfiles = profiles };
        var faults = OptionValues.Faults(parsed, written);
        var settings = Changed(parsed, faults?.In(written) ?? written);
        var plan = faults is null ? scenario?.Plan : faults.Plan;
        if (plan is not null) settings = RunSetup.WithFixedMembers(settings);
        if (plan is not null && settings.Swarm)
        {
            throw new BadInputException(
                "--swarm needs kinds of fault to choose from, not a list of faults: use --faults with kinds or a profile");
        }

        CampaignSeeds? seeds = null;
        if (parsed.GetValue(_seeds) is { } range)
        {
            if (parsed.GetValue<string?>("--seed") is not null)
                throw new BadInputException("--seed and --seeds cannot be combined: use one of them");
            if (plan is not null && parsed.GetValue(_vary))
                throw new BadInputException("--vary can change the hosts that a list of faults names: leave it out");
            seeds = CampaignSeeds.Parse(range);
            if (parsed.GetValue(_threads) is { } threads)
                seeds = seeds with { Threads = OptionValues.InRange(threads, 1, 1_000, "--threads") };
            seeds = seeds with { KeepGoing = parsed.GetValue(_keepGoing), Vary = parsed.GetValue(_vary) };
        }

        return RequestOf(parsed, settings, scenario) with
        {
            Plan = plan,
            Seeds = seeds,
            Shrink = parsed.GetValue(_shrink),
            CanKeepGoing = true,
        };
    }

    /// <summary>Reads what <see cref="AddForTest"/> has added.</summary>
    /// <param name="parsed">The arguments.</param>
    /// <param name="read">Reads the system with a name, and with profiles or null.</param>
    public RunRequest Read(ParseResult parsed, Func<string, string?, Scenario> read)
    {
        var profiles = ProfilesOf(parsed);
        var scenario = read(NameOf(parsed), profiles);
        return RequestOf(parsed, Changed(parsed, scenario.Settings with { ComposeProfiles = profiles }), scenario);
    }

    private static string? ProfilesOf(ParseResult parsed) =>
        parsed.GetValue<string[]>("--profile") is [_, ..] names ? string.Join(',', names) : null;

    private RunRequest RequestOf(ParseResult parsed, RunSettings settings, Scenario? scenario)
    {
        if (parsed.GetValue(_out) is { } folder && string.IsNullOrWhiteSpace(folder))
            throw new BadInputException("--out is empty: give the directory to write to");
        foreach (var note in scenario?.Notes ?? []) Screens.Words.Note(note);
        return new RunRequest(
            settings, null, null, parsed.GetValue(_out), Shrink: false, parsed.GetValue(_json), scenario)
        {
            Verbose = parsed.GetValue(_verbose),
        };
    }

    private static Option OptionOf(RunSetting setting)
    {
        var name = "--" + setting.Option;
        Option option = setting switch
        {
            { ValueName: null } => new Option<bool>(name),
            { Option: "set" or "profile" } => new Option<string[]>(name) { DefaultValueFactory = static _ => [] },
            _ => new Option<string?>(name),
        };
        option.Description = setting.ValueName is null ? setting.Description : $"{setting.Description} (default: {setting.Default})";
        option.HelpName = setting.ValueName;
        return option;
    }

    private string NameOf(ParseResult parsed)
    {
        var (named, files) = (parsed.GetValue(_what), parsed.GetResult(_files) is null ? [] : parsed.GetValue(_files)!);
        if (files is [_, ..])
        {
            string[] all = named is null ? files : [named, .. files];
            return Array.Find(all, static file => !Scenario.IsFile(file)) is { } other
                ? throw new BadInputException($"-f cannot merge \"{other}\": name files that end with .yaml or .yml")
                : FileList.Join(all);
        }

        if (named is null && SystemRegistry.Own is [var own, ..]) return own.Name;
        var folder = named ?? ".";
        if (!Directory.Exists(folder) || !folder.AsSpan().ContainsAny("./")) return folder;
        return ComposePaths.Find(folder) ?? throw new BadInputException(
            $"there is no compose file in {Path.GetFullPath(folder)} or above it: name a file, or a system such as "
            + "kv-paxos (see `faultline list`)");
    }

    private RunSettings Changed(ParseResult parsed, RunSettings settings)
    {
        foreach (var (setting, option) in _settings.Where(static one => one.Setting.Form is not null))
        {
            if (parsed.GetResult(option) is null || parsed.GetValue((Option<string?>)option) is not { } text) continue;
            settings = setting.Read(settings, text)
                ?? throw new BadInputException($"{option.Name} cannot be \"{text}\": write {setting.Form}");
        }

        bool IsOn(string name) =>
            parsed.GetValue((Option<bool>)Array.Find(_settings, one => one.Option.Name == name).Option);
        return settings with
        {
            Swarm = settings.Swarm || IsOn("--swarm"),
            FailFast = settings.FailFast || IsOn("--fail-fast"),
            Options = Options(parsed, settings),
        };
    }

    private SortedDictionary<string, string> Options(ParseResult parsed, RunSettings settings)
    {
        var options = new SortedDictionary<string, string>(settings.Options.ToDictionary(), StringComparer.Ordinal);
        foreach (var (name, value) in parsed.GetValue<string[]>("--set")!.Select(OptionValues.Setting)) options[name] = value;
        if (parsed.GetValue(_program) is { } program) options["program"] = OptionValues.Program(program);
        return options;
    }
}

/// <summary>A run as the user asked for it.</summary>
/// <param name="Settings">The settings.</param>
/// <param name="Plan">The faults, where a scenario lists them.</param>
/// <param name="Seeds">The seeds, if there are several.</param>
/// <param name="Out">The folder; null for the usual one.</param>
/// <param name="Shrink">Whether a broken run is made small.</param>
/// <param name="Json">Whether one JSON object is printed.</param>
/// <param name="Scenario">The scenario file, if one was named.</param>
internal sealed record RunRequest(
    RunSettings Settings, Simulation.Faults.FaultPlan? Plan, CampaignSeeds? Seeds, string? Out, bool Shrink, bool Json, Scenario? Scenario)
{
    /// <summary>Whether the exit code says whether the verdict was the expected one, instead of the verdict itself.</summary>
    public bool RequiresExpected { get; init; }

    /// <summary>Whether the details are printed too.</summary>
    public bool Verbose { get; init; }

    /// <summary>Whether the command has the option <c>--keep-going</c>.</summary>
    public bool CanKeepGoing { get; init; }

    /// <summary>The file for the result as JUnit XML; null for none.</summary>
    public string? JUnit { get; init; }

    /// <summary>The objectives that are measured.</summary>
    public ObjectiveChoice Objectives { get; init; } = ObjectiveChoice.None;

    /// <summary>Whether the exit code says that an objective was missed.</summary>
    public bool RequiresSlo { get; init; }

    /// <summary>What is asked about the system calls of programs.</summary>
    public CallRequest Calls { get; init; }

    /// <summary>Gets the exit code of the command.</summary>
    /// <param name="verdict">The verdict on the guarantees.</param>
    /// <param name="isMet">Whether all objectives were met; null if there was nothing to measure.</param>
    public int ExitCodeOf(Verdict verdict, bool? isMet)
    {
        var code = !RequiresExpected ? ExitCode.Of(verdict) : Scenario!.Expects(verdict) ? ExitCode.Held : ExitCode.Broken;
        return RequiresSlo ? ExitCode.With(code, isMet) : code;
    }

    /// <summary>Gets the exit code of a campaign. A broken guarantee comes before a stop.</summary>
    public int ExitCodeOf(CampaignTally tally, bool? isMet = null) =>
        tally is { IsStopped: true, Verdict: not Verdict.Broken } ? ExitCode.Stopped : ExitCodeOf(tally.Verdict, isMet);

    /// <summary>Gets the folder for the result of a run.</summary>
    public RunFolder Folder(CompletedRun run) =>
        ResultFolder.Of(Out, FolderName(run.Report.Settings.Seed), run.Report.IsReal ? null : run.Report.TraceHash);

    /// <summary>Waits until no other run uses the folder of the result, whose usual name has an ending.</summary>
    public Task<IDisposable?> ReserveAsync(string ending, CancellationToken cancellation) =>
        ResultFolder.ReserveAsync(ResultFolder.PathOf(Out, FolderName(ending)), cancellation);

    /// <summary>Gets the name of the usual folder for the run of a seed.</summary>
    public string FolderName(ulong seed) => FolderName($"{seed}");

    /// <summary>Gets the name of the system, or that of its file, with an ending.</summary>
    public string FolderName(string ending) => (Scenario.IsFile(Settings.System)
        ? Path.GetFileNameWithoutExtension(FileList.Split(Settings.System)[0])
        : Settings.System) + $"-{ending}";
}
