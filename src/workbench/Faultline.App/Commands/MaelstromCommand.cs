using System.CommandLine;
using System.Globalization;
using Faultline.App.Screens;
using Faultline.Maelstrom;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Networks;
using Faultline.Workbench;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Exercises;
using Faultline.Workbench.Files;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.Runs;

namespace Faultline.App.Commands;

/// <summary><c>faultline maelstrom test</c>: takes the words of Maelstrom's command, and runs its nodes in virtual time.</summary>
internal sealed class MaelstromCommand
{
    public const string Help = "Run nodes that speak Maelstrom's protocol, in virtual time.";

    public const string Name = "maelstrom";

    /// <summary>The exit code of the original for a command line or a program that cannot be used.</summary>
    public const int BadInput = 254;

    /// <summary>The exit code of the original for a check without a result.</summary>
    private const int Unknown = 2;

    private const int MaxNodes = 99;
    private const decimal DefaultInterval = 10;

    /// <summary>The faults that the original has. Others keep their usual rates, unless an interval is given.</summary>
    private static readonly string[] OriginalFaults = ["partition", "crash", "pause"];

    /// <summary>Options for what the original logs. Here the report has the messages, and each node has a log.</summary>
    private static readonly string[] WithoutEffect = ["--log-net-send", "--log-net-recv", "--log-stderr"];

    private readonly Option<string> _workload = new("--workload", "-w")
    {
        Description = "Workload to run: " + string.Join(", ", MaelstromSystem.Workloads),
        DefaultValueFactory = static _ => "lin-kv",
        HelpName = "NAME",
    };

    private readonly Option<string> _program = CommandOption.Required("--bin", "FILE", "Program to run as a node");

    private readonly Option<int?> _nodes =
        CommandOption.Create<int?>("--node-count", "N", "Number of nodes, n0, n1 and so on (default: n1 to n5)");

    private readonly Option<string[]> _names = new("--node", "--nodes")
    {
        Description = "Names of the nodes, joined by commas or one for each --node",
        HelpName = "NAMES",
    };

    private readonly Option<string?> _namesFile =
        CommandOption.Create<string?>("--nodes-file", "FILE", "File with the name of a node on each line");

    private readonly Option<string> _clients =
        CommandOption.Create("--concurrency", "N", "Number of clients, or of clients for each node, such as 2n", "1n");

    private readonly Option<decimal> _time =
        CommandOption.Create("--time-limit", "S", "Duration of the workload in seconds", 60m);

    private readonly Option<decimal> _rate = CommandOption.Create("--rate", "N", "Operations/s of all clients together", 5m);
    private readonly Option<decimal> _latency = CommandOption.Create("--latency", "MS", "Mean latency between nodes, in milliseconds", 0m);

    private readonly Option<string> _distribution =
        CommandOption.Create("--latency-dist", "NAME", "Latencies: constant, uniform or exponential", "constant");

    private readonly Option<string> _topology = CommandOption.Create(
        "--topology", "NAME", "Neighbours for broadcast: " + string.Join(", ", MaelstromSystem.Topologies), "grid");

    private readonly Option<string> _models =
        CommandOption.Create("--consistency-models", "NAMES", "Isolation that transactions must have", "strict-serializable");

    private readonly Option<int?> _keys =
        CommandOption.Create<int?>("--key-count", "N", "Number of keys at a time for kafka and transactions (default: 4 and 10)");

    private readonly Option<int> _length =
        CommandOption.Create("--max-txn-length", "N", "Maximum number of operations in a transaction", 4);

    private readonly Option<int> _writes = CommandOption.Create("--max-writes-per-key", "N", "Maximum number of writes of a key", 16);

    private readonly Option<string?> _nemesis = CommandOption.Create<string?>(
        "--nemesis", "KINDS", "Faults: partition, kill, pause, or any that `faultline list` shows (default: none)");

    private readonly Option<decimal?> _interval =
        CommandOption.Create<decimal?>("--nemesis-interval", "S", "Mean time between beginnings and ends of faults (default: 10)");

    private readonly Option<string?> _availability = CommandOption.Create<string?>(
        "--availability", "SHARE", "Share of operations that must succeed: total, or a number from 0 to 1");

    private readonly Option<int?> _tests =
        CommandOption.Create<int?>("--test-count", "N", "Number of runs, each with the next seed (default: 1)");

    private readonly Option<ulong> _seed = CommandOption.Create(
        "--seed", "N", "Random seed; the same seed reproduces the same run", 1ul);

    private readonly Option<string?> _seeds =
        CommandOption.Create<string?>("--seeds", "A..B", "Run a range of seeds, and stop at the first failure");

    private readonly Option<bool> _shrink = CommandOption.Switch("--shrink", "After a failure, find the smallest run that still fails");

    private readonly Option<bool> _realTime =
        CommandOption.Switch(
            "--real-time", "Run the nodes in real time, as on systems other than Linux: the run is not reproducible");

    private readonly Option<string?> _out =
        CommandOption.Create<string?>(
            "--out", "DIR", "Directory for the report (default: faultline-out/maelstrom-SEED)");

    private readonly Option<string[]> _slo = ObjectiveOptions.Slo();
    private readonly Option<bool> _requiresSlo = ObjectiveOptions.RequireSlo();
    private readonly Option<bool> _verbose = VerboseOption.Create();
    private readonly Option<bool> _json = JsonOutput.Option();
    private readonly Option<string>[] _ignored =
        [.. WithoutEffect.Select(static name => new Option<string>(name) { Arity = ArgumentArity.ZeroOrOne, Hidden = true })];

    private readonly Argument<string[]> _arguments = NodeProgram.Arguments();

    public static Command Create() =>
        new(Name, Help) { new MaelstromCommand().Test() };

    private Command Test()
    {
        var command = new Command("test", "Run a workload. Options and exit codes are those of `maelstrom test`.")
        {
            _workload, _program, _nodes, _names, _namesFile, _clients, _time, _rate, _latency, _distribution, _topology, _nemesis,
            _interval, _availability, _models, _keys, _length, _writes, _tests, _seed, _seeds, _shrink, _slo, _requiresSlo, _realTime,
            _out, _verbose, _json, _arguments,
        };
        foreach (var option in _ignored) command.Add(option);
        command.SetAction(async (parsed, cancellation) =>
        {
            foreach (var option in _ignored.Where(option => parsed.GetResult(option) is { Implicit: false }))
                Words.Note($"{option.Name} has no effect here");
            if (parsed.GetValue(_interval) is not null && parsed.GetValue(_nemesis) is null)
                Words.Note($"{_interval.Name} has no effect without {_nemesis.Name}");
            try
            {
                var code = await RunCommand.RunAsync(Read(parsed), cancellation).ConfigureAwait(false);
                return code switch
                {
                    ExitCode.Undecided => Unknown,
                    ExitCode.Exceeded => ExitCode.Broken,
                    _ => code,
                };
            }
            catch (BadInputException error)
            {
                Terminal.Error(Words.Text(error.Message));
                return BadInput;
            }
        });
        return command;
    }

    private RunRequest Read(ParseResult parsed)
    {
        var workload = OptionValues.OneOf(parsed, _workload, MaelstromSystem.Workloads);
        var names = NamesOf(parsed);
        var nodes = names?.Length ?? 5;
        var isInRealTime = parsed.GetValue(_realTime);
        if (isInRealTime && parsed.GetValue(_shrink))
            throw new BadInputException(
                "--real-time and --shrink cannot be combined: a run in real time is not reproducible");
        var clients = ClientsOf(parsed.GetValue(_clients)!, nodes);
        var latency = parsed.GetValue(_latency);
        if (latency is < 0 or > 3_600_000)
            throw new BadInputException($"--latency cannot be {latency}: write milliseconds, up to an hour");
        var words = NodeProgram.Read(parsed, _program, _arguments);
        var time = TimeSpan.FromSeconds((double)parsed.GetValue(_time));
        var settings = MaelstromSettings.Create(workload, words, nodes, clients, time, new Dictionary<string, string>
        {
            [MaelstromSystem.Topology] = OptionValues.OneOf(parsed, _topology, MaelstromSystem.Topologies),
            [MaelstromSystem.Isolation] = ModelsOf(parsed.GetValue(_models)!),
            [MaelstromSystem.Names] = names is null ? "" : string.Join(',', names),
            [MaelstromSystem.Available] = parsed.GetValue(_availability) is { } share ? PercentOf(share) : "",
            [MaelstromSystem.Keys] = Number(parsed.GetValue(_keys) ?? 0),
            [MaelstromSystem.TransactionLength] = Number(parsed.GetValue(_length)),
            [MaelstromSystem.WritesPerKey] = Number(parsed.GetValue(_writes)),
            [MaelstromSystem.Time] = isInRealTime ? MaelstromSystem.RealTime : MaelstromSystem.VirtualTime,
            [MaelstromSystem.ServiceLatency] = Number((int)latency),
            [MaelstromSystem.Timeout] = Number(TimeoutOf(workload, latency)),
            [MaelstromSystem.Reads] = MaelstromSystem.QueuedReads,
        }) with
        {
            Seed = parsed.GetValue(_seed),
            Rate = parsed.GetValue(_rate) is var rate and not 0 ? rate : RunSetup.MinRate,
            Faults = FaultsOf(parsed.GetValue(_nemesis)),
            Profile = ProfileOf(parsed.GetValue(_nemesis), parsed.GetValue(_interval), time),
            Latency = LatencyOf(latency, OptionValues.OneOf(parsed, _distribution, ["constant", "uniform", "exponential"])),
        };
        var seeds = parsed.GetValue(_seeds) is { } range ? CampaignSeeds.Parse(range)
            : parsed.GetValue(_tests) is { } count and > 1 ? CampaignSeeds.Parse($"{settings.Seed}..{settings.Seed + (ulong)count - 1}")
            : null;
        if (parsed.GetValue(_requiresSlo) && parsed.GetValue(_slo)!.Length == 0)
            throw new BadInputException("--require-slo needs an objective: add --slo 99.9%");
        return new RunRequest(
            settings, Plan: null, seeds, parsed.GetValue(_out), parsed.GetValue(_shrink), parsed.GetValue(_json), Scenario: null)
        {
            Objectives = parsed.GetValue(_slo)!.Length > 0 ? ObjectiveOptions.Read(parsed, _slo) : ObjectiveChoice.None,
            RequiresSlo = parsed.GetValue(_requiresSlo),
            Verbose = parsed.GetValue(_verbose),
        };
    }

    private string[]? NamesOf(ParseResult parsed)
    {
        var names = parsed.GetValue(_namesFile) is { } file
            ? [.. InputFile.ReadText(file).Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)]
            : Split(string.Join(',', parsed.GetValue(_names) ?? []));
        if (parsed.GetValue(_nodes) is not { } count) return names.Length == 0 ? null : names;
        if (names.Length > 0)
            throw new BadInputException($"{_nodes.Name} and names of nodes cannot be combined: the names give the number");
        return [.. Enumerable.Range(0, OptionValues.InRange(count, 1, MaxNodes, _nodes.Name)).Select(static number => $"n{number}")];
    }

    private static string[] Split(string list) => list.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private static string Number(int number) => number.ToString(CultureInfo.InvariantCulture);

    private static int ClientsOf(string text, int nodes)
    {
        var isForEach = text.EndsWith('n');
        return int.TryParse(text.TrimEnd('n'), NumberStyles.None, CultureInfo.InvariantCulture, out var count) && count > 0
            && count * (isForEach ? nodes : 1) is var clients && clients <= RunSetup.MaxClients
            ? clients
            : throw new BadInputException(
                $"--concurrency cannot be \"{text}\": write a number of clients such as 10, or 2n for two at each node");
    }

    /// <summary>The milliseconds that the original's clients wait for an answer.</summary>
    private static int TimeoutOf(string workload, decimal latency) =>
        workload == "lin-kv" ? Math.Max(1_000, (int)(10 * latency)) : 5_000;

    private static string FaultsOf(string? kinds) => kinds is null ? "none"
        : string.Join(',', kinds.Split(',', StringSplitOptions.TrimEntries).Select(static kind => kind == "kill" ? "crash" : kind));

    /// <summary>The original begins and ends its faults in turn, each after the interval.</summary>
    private static FaultProfile? ProfileOf(string? kinds, decimal? interval, TimeSpan time)
    {
        if (interval is < 0.01m or > 3_600)
            throw new BadInputException($"--nemesis-interval cannot be {interval}: write seconds, up to an hour");
        if (KindsOf(kinds) is not [_, ..] all) return null;
        var mean = TimeSpan.FromSeconds((double)(interval ?? DefaultInterval));

        // With the usual interval, most short runs would have no fault.
        var pause = TimeSpan.FromSeconds(Math.Min(mean.TotalSeconds, Math.Max(0.01, time.TotalSeconds / 5)));
        var rate = new FaultRate { Pause = pause, Shortest = pause / 2, Longest = mean * 1.5 };
        return new FaultProfile
        {
            Calm = TimeSpan.FromSeconds(1),
            Kinds = all.ToDictionary(
                static kind => kind.Name, kind => interval is not null || OriginalFaults.Contains(kind.Name) ? rate : null),
        };
    }

    private static IReadOnlyList<FaultKind> KindsOf(string? kinds)
    {
        try
        {
            return FaultKinds.OfProfile(FaultsOf(kinds));
        }
        catch (ArgumentException error)
        {
            throw new BadInputException(error.Message, error);
        }
    }

    private static string ModelsOf(string models) =>
        Split(models) is { Length: > 0 } names && Array.TrueForAll(names, MaelstromSystem.IsolationNames.Contains)
            ? string.Join(',', names)
            : throw new BadInputException(
                $"--consistency-models cannot be \"{models}\": write one or more of {string.Join(", ", MaelstromSystem.IsolationNames)}");

    private static LatencyDistribution LatencyOf(decimal milliseconds, string distribution)
    {
        var mean = MaelstromSettings.MeanLatencyOf(milliseconds);
        return distribution switch
        {
            "uniform" => LatencyDistribution.Uniform(new LatencyRange(TimeSpan.Zero, 2 * mean)),
            "exponential" when mean > TimeSpan.Zero => LatencyDistribution.Exponential(mean),
            _ => LatencyDistribution.Constant(mean),
        };
    }

    private static string PercentOf(string share) => share == "total" ? "100"
        : decimal.TryParse(share, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var part) && part is >= 0 and <= 1
            ? (part * 100).ToString("0.######", CultureInfo.InvariantCulture)
            : throw new BadInputException($"--availability cannot be \"{share}\": write total, or a number from 0 to 1");
}
