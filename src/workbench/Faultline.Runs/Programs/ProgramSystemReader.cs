using System.Globalization;
using System.Text.RegularExpressions;
using Faultline.Programs;
using Faultline.Workbench.Checks;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Programs;

/// <summary>Reads the programs of a system from its file.</summary>
internal static partial class ProgramSystemReader
{
    /// <summary>What such a file is, for messages.</summary>
    public const string Form = "a system of programs: it must be one mapping, with `nodes` and `clients`";

    /// <summary>The entries that only such files have, or that mean something else there.</summary>
    public static readonly string[] Entries =
        ["nodes", "clients", "check", "model", "initial", "options", "install", "variables", "calm", "quiet"];

    /// <summary>The maximum number of nodes, and of clients.</summary>
    public const int MaxPrograms = 99;

    /// <summary>The value of <c>check</c> with which only the exit codes of programs count.</summary>
    private const string NoCheck = "none";

    private const int MaxPort = 65_535;

    /// <summary>The variables of programs whose runs must repeat in any shell.</summary>
    private static readonly Dictionary<string, string> FixedVariables = new()
    {
        ["PATH"] = "/usr/local/bin:/usr/bin:/bin:/usr/local/sbin:/usr/sbin",
        ["HOME"] = "/tmp",
    };

    /// <summary>Whether a scenario names programs, and no system that is built in.</summary>
    public static bool HasPrograms(YamlMap file) =>
        file.Find("system") is null && Array.Exists(["nodes", "clients"], name => file.Find(name) is YamlMappingNode or YamlSequenceNode);

    /// <summary>Reads the programs and what is checked.</summary>
    /// <param name="file">The file.</param>
    /// <param name="name">The name of the system, if it is not the path of its file.</param>
    /// <param name="run">The run whose options and clients the programs get; null for those of the file.</param>
    public static ProgramSystem Read(YamlMap file, string? name = null, RunSettings? run = null)
    {
        if (!HasPrograms(file))
            throw new BadInputException($"{file.Path} names no programs: it needs the entries nodes and clients, each with a command");
        var options = DeclaredOption.ReadAll(file);
        var times = new FaultFreeTimes(Time(file, "calm"), Time(file, "quiet"));
        OrderedDictionary<string, string> texts = new()
        {
            ["until"] = (run is null ? 0 : times.EndIn(run).TotalSeconds).ToString("0.###", CultureInfo.InvariantCulture),
        };
        foreach (var option in options) texts.Add(option.Option.Name, run is null ? option.Option.Default : option.ValueIn(run));
        _ = Guarantees(file, texts);
        var variables = Variables(file);
        ProgramOptions[] nodes =
            [.. Hosts(file, "nodes").Select((host, place) => ReadProgram(host, NodeId.Node(place + 1), texts, variables))];
        var clients = new List<ProgramOptions>();
        foreach (var (place, host) in Hosts(file, "clients", run?.Clients).Index())
        {
            var node = place % nodes.Length;
            texts["node"] = nodes[node].HostName ?? NodeId.Node(node + 1).ToString();
            clients.Add(ReadProgram(host, NodeId.Client(place + 1), texts, variables));
        }

        var names = nodes.Concat(clients).Select(static program => program.HostName).OfType<string>();
        if (names.GroupBy(static name => name).FirstOrDefault(static group => group.Count() > 1) is { } twice)
            throw file.ErrorAt("nodes", $"two hosts have the name {twice.Key}: give each its own");
        return new ProgramSystem(file, name ?? file.Path)
        {
            Declared = options,
            Times = times,
            Nodes = nodes,
            Clients = clients,
            Model = file.Text("model") is { } model ? Model(file, model) : null,
            Initial = file.Text("initial"),
        };
    }

    private static string Model(YamlMap file, string name)
    {
        string[] known = [.. CheckedModel.All.Select(static model => model.Name)];
        return known.Contains(name) ? name : throw file.Refusal("model", $"one of {string.Join(", ", known)}");
    }

    private static IReadOnlyDictionary<string, string> Variables(YamlMap file) => file.Text("variables") switch
    {
        null or "shell" => ProgramOptions.ShellVariables,
        "fixed" => FixedVariables,
        _ => throw file.Refusal("variables", "shell or fixed"),
    };

    private static TimeSpan Time(YamlMap file, string entry) => file.Value(entry, FaultFreeTimes.Usual, TryTime, Duration.Form);

    /// <summary>Reads the names of the guarantees that are checked on what the clients have done.</summary>
    public static string[] Guarantees(YamlMap file, IReadOnlyDictionary<string, string> options)
    {
        if (file.Text("check") is not { } written) return ["linearizable"];
        var text = Placeholder().Replace(written, found => options.GetValueOrDefault(found.Value[1..^1], found.Value));
        if (text == NoCheck) return [];
        var names = text.Split(',', StringSplitOptions.TrimEntries);
        var known = GuaranteeRegistry.OfHistories.Select(static one => one.Name).ToList();
        return names.FirstOrDefault(name => !known.Contains(name)) is { } unknown
            ? throw file.ErrorAt("check", $"check cannot be \"{unknown}\": write {NoCheck}, or one of {string.Join(", ", known)}")
            : names;
    }

    /// <summary>Reads all nodes, or all clients: one kind, or a list of several.</summary>
    /// <param name="file">The file.</param>
    /// <param name="entry">The entry that has them.</param>
    /// <param name="wanted">Their number; null for that of the file. The last ones are left out, or the last kind has more.</param>
    /// <returns>The entry of each host, and what follows its name.</returns>
    private static List<(YamlMap Map, string Suffix)> Hosts(YamlMap file, string entry, int? wanted = null)
    {
        var hosts = new List<(YamlMap, string)>();
        var kinds = file.Find(entry) switch
        {
            YamlMappingNode one => [one],
            YamlSequenceNode { Children.Count: > 0 } list => list.Children,
            null => throw new BadInputException($"{file.Path} needs an entry {entry}, with the command that starts one of them"),
            { } other => throw file.Error(other, $"{entry} must have a command: write `{entry}:`, and below it `command: ./program`"),
        };
        foreach (var kind in kinds)
        {
            var map = file.Within(kind, $"each of {entry} must be a mapping with a command");
            map.AllowOnly(entry == "nodes"
                ? ["name", "count", "command", "environment", "processors", "ready"]
                : ["name", "count", "command", "environment", "processors"]);
            var count = map.Value("count", 1, Parsers.Whole(1, MaxPrograms), $"a number from 1 to {MaxPrograms}");
            if (wanted is { } all && ReferenceEquals(kind, kinds[^1])) count = Math.Max(count, all - hosts.Count);
            for (var i = 1; i <= count; i++) hosts.Add((map, count == 1 ? "" : $"{i}"));
        }

        if (hosts.Count > MaxPrograms)
            throw file.ErrorAt(entry, $"{hosts.Count} {entry} are too many: {MaxPrograms} are possible");
        return hosts[..(wanted ?? hosts.Count)];
    }

    private static ProgramOptions ReadProgram(
        (YamlMap Map, string Suffix) entry, NodeId host, IReadOnlyDictionary<string, string> options,
        IReadOnlyDictionary<string, string> variables)
    {
        var (map, suffix) = entry;
        var command = map.Find("command") ?? throw map.ErrorAt("command", "the entry command is missing");
        var name = map.Text("name") is { } own ? CheckName(map, own) + suffix : null;
        var words = command is YamlSequenceNode list
            ? [.. list.Children.Select(static word => word.ToString())]
            : Split(map, command, map.Text("command")!);
        if (words.Count == 0) throw map.Error(command, "command is empty: write the program and its arguments");
        OrderedDictionary<string, string> texts = new()
        {
            ["name"] = name ?? host.ToString(),
            ["number"] = host.ToString()[1..],
            ["address"] = ProgramCluster.AddressOf(host).ToString(),
        };
        foreach (var (option, value) in options) texts.Add(option, value);
        var environment = variables.ToDictionary();

        // Whoever buffers the lines of a history mixes up their order.
        environment.TryAdd("PYTHONUNBUFFERED", "1");
        foreach (var (variable, value) in map.Texts("environment"))
            environment[variable] = Fill(map, map.Find("environment")!, value, texts);
        var (port, text) = Ready(map);
        return new ProgramOptions(Fill(map, command, words[0], texts))
        {
            Arguments = [.. words.Skip(1).Select(word => Fill(map, command, word, texts))],
            Environment = environment,
            Folder = Path.GetDirectoryName(Path.GetFullPath(map.Path))!,
            HostName = name,
            Processors = map.Value("processors", ProcessorCount.One, ProcessorCount.TryParse, ProcessorCount.Form),
            ReadyPort = port,
            ReadyText = text,
        };
    }

    /// <summary>Names such as n1 are taken.</summary>
    private static string CheckName(YamlMap map, string name) => HostName().IsMatch(name) && !UsualName().IsMatch(name)
        ? name
        : throw map.Refusal("name", "letters and digits, but no name such as n1 or c1");

    /// <summary>Reads when a node is ready.</summary>
    private static (int? Port, string? Text) Ready(YamlMap map)
    {
        if (map.Text("ready") is not { } ready) return (null, null);
        var words = ready.Split(' ', 2, StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return words switch
        {
            ["port", var number] when Parsers.Whole(1, MaxPort)(number, out var port) => (port, null),
            ["output", var text] => (null, text),
            _ => throw map.Refusal("ready", "`port 8080`, or `output` and a text that the program prints"),
        };
    }

    /// <summary>Puts the host's own name, number and address into a text, and the values of options.</summary>
    private static string Fill(YamlMap map, YamlNode place, string text, OrderedDictionary<string, string> texts) =>
        Placeholder().Replace(text, found => texts.TryGetValue(found.Value[1..^1], out var value)
            ? value
            : throw map.Error(place, $"there is no {found.Value}: write {Choice([.. texts.Keys.Select(static name => $"{{{name}}}")])}"));

    private static string Choice(string[] words) => $"{string.Join(", ", words[..^1])} or {words[^1]}";

    private static IReadOnlyList<string> Split(YamlMap map, YamlNode place, string command)
    {
        try
        {
            return CommandWords.Split(command);
        }
        catch (FormatException error)
        {
            throw map.Error(place, error.Message);
        }
    }

    private static bool TryTime(string text, out TimeSpan time) => Duration.TryParse(text, out time) && time >= TimeSpan.Zero;

    [GeneratedRegex("^[a-zA-Z][a-zA-Z0-9-]{0,50}$")]
    private static partial Regex HostName();

    [GeneratedRegex("^[nc][0-9]*$")]
    private static partial Regex UsualName();

    /// <summary>A word in braces, but not <c>{{.Name}}</c>, <c>${name}</c> or <c>%{name}</c>, which mean something to programs.</summary>
    [GeneratedRegex(@"(?<![{$%])\{[a-z][a-z-]*\}(?!\})")]
    private static partial Regex Placeholder();
}
