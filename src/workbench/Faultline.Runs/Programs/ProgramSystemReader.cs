using System.Globalization;
using System.Text.RegularExpressions;
using Faultline.Programs;
using Faultline.Workbench.Checks;
using Faultline.Workbench.Scenarios;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Programs;

/// <summary>Reads the programs of a system from its file.</summary>
internal static partial class ProgramSystemReader
{
    /// <summary>What such a file is, for messages.</summary>
    public const string Form = "a system of programs: it must be one mapping, with `nodes` and `clients`";

    /// <summary>The entries that only such files have, or that mean something else there.</summary>
    public static readonly string[] Entries = ["nodes", "clients", "check", "model", "initial", "options", "install"];

    /// <summary>The value of <c>check</c> with which only the exit codes of programs count.</summary>
    private const string NoCheck = "none";

    private const int MaxPrograms = 99;
    private const int MaxPort = 65_535;

    /// <summary>Whether a scenario names programs, and no system that is built in.</summary>
    public static bool HasPrograms(YamlMap file) =>
        file.Find("system") is null && Array.Exists(["nodes", "clients"], name => file.Find(name) is YamlMappingNode or YamlSequenceNode);

    /// <summary>Reads the programs and what is checked.</summary>
    /// <param name="file">The file.</param>
    /// <param name="name">The name of the system, if it is not the path of its file.</param>
    /// <param name="values">The values of the options; null for the defaults.</param>
    public static ProgramSystem Read(YamlMap file, string? name = null, SystemOptions? values = null)
    {
        if (!HasPrograms(file))
            throw new BadInputException($"{file.Path} names no programs: it needs the entries nodes and clients, each with a command");
        var options = ReadOptions(file);
        var texts = (values ?? new SystemOptions(options)).Values;
        var (nodes, clients) = (Programs(file, "nodes", NodeId.Node, texts), Programs(file, "clients", NodeId.Client, texts));
        var names = nodes.Concat(clients).Select(static program => program.HostName).OfType<string>();
        if (names.GroupBy(static name => name).FirstOrDefault(static group => group.Count() > 1) is { } twice)
            throw file.Error(file.Find("nodes")!, $"two hosts have the name {twice.Key}: give each its own");
        return new ProgramSystem(file, name ?? file.Path)
        {
            Choices = options,
            Nodes = nodes,
            Clients = clients,
            Guarantees = Guarantees(file, texts),
            Model = file.Text("model") is { } model ? Model(file, model) : null,
            Initial = file.Text("initial"),
        };
    }

    private static string Model(YamlMap file, string name)
    {
        string[] known = [.. CheckedModel.All.Select(static model => model.Name)];
        return known.Contains(name)
            ? name
            : throw file.Error(file.Find("model")!, $"model cannot be \"{name}\": write one of {string.Join(", ", known)}");
    }

    /// <summary>Reads the options, whose values can be put into commands.</summary>
    private static List<SystemOption> ReadOptions(YamlMap file)
    {
        var options = new List<SystemOption>();
        if (file.Map("options") is not { } entries) return options;
        foreach (var (key, value) in entries.Node.Children)
        {
            if (value is not YamlMappingNode mapping || !OptionName().IsMatch(key.ToString()))
                throw file.Error(key, $"{key} must be a name such as fast-reads, with `default`, `summary` and perhaps `values`");
            var option = file.Within(mapping);
            option.AllowOnly("default", "summary", "values");
            string[] values = [.. option.List("values").Select(static one => one.ToString())];
            options.Add(new SystemOption(key.ToString(), option.Needed("default"), option.Needed("summary"), Allowed: values)
            {
                IsText = values.Length == 0,
            });
        }

        return options;
    }

    private static string[] Guarantees(YamlMap file, IReadOnlyDictionary<string, string> options)
    {
        if (file.Text("check") is not { } written) return ["linearizable"];
        var text = Placeholder().Replace(written, found => options.GetValueOrDefault(found.Value[1..^1], found.Value));
        if (text == NoCheck) return [];
        var names = text.Split(',', StringSplitOptions.TrimEntries);
        var known = GuaranteeRegistry.OfHistories.Select(static one => one.Name).ToList();
        return names.FirstOrDefault(name => !known.Contains(name)) is { } unknown
            ? throw file.Error(file.Find("check")!, $"check cannot be \"{unknown}\": write {NoCheck}, or one of {string.Join(", ", known)}")
            : names;
    }

    /// <summary>Reads the programs of all nodes, or of all clients: one kind, or a list of several.</summary>
    private static List<ProgramOptions> Programs(
        YamlMap file, string entry, Func<int, NodeId> nameOf, IReadOnlyDictionary<string, string> options)
    {
        var programs = new List<ProgramOptions>();
        var kinds = file.Find(entry) switch
        {
            YamlMappingNode one => [one],
            YamlSequenceNode list => list.Children,
            null => throw new BadInputException($"{file.Path} needs an entry {entry}, with the command that starts one of them"),
            { } other => throw file.Error(other, $"{entry} must have a command: write `{entry}:`, and below it `command: ./program`"),
        };
        foreach (var kind in kinds)
        {
            var map = kind is YamlMappingNode mapping
                ? file.Within(mapping)
                : throw file.Error(kind, $"each of {entry} must be a mapping with a command");
            map.AllowOnly(entry == "nodes"
                ? ["name", "count", "command", "environment", "ready"]
                : ["name", "count", "command", "environment"]);
            var count = map.Value("count", 1, TryCount, $"a number from 1 to {MaxPrograms}");
            for (var i = 1; i <= count; i++)
            {
                programs.Add(ReadProgram(map, nameOf(programs.Count + 1), count == 1 ? "" : $"{i}", options));
            }
        }

        if (programs.Count > MaxPrograms)
            throw file.Error(file.Find(entry)!, $"{programs.Count} {entry} are too many: {MaxPrograms} are possible");
        return programs;
    }

    private static ProgramOptions ReadProgram(YamlMap map, NodeId host, string suffix, IReadOnlyDictionary<string, string> options)
    {
        map.Needed("command");
        var name = map.Text("name") is { } own ? CheckName(map, own) + suffix : null;
        var command = map.Find("command")!;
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
        var environment = ProgramOptions.ShellVariables.ToDictionary();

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
            ReadyPort = port,
            ReadyText = text,
        };
    }

    /// <summary>Names such as n1 are taken.</summary>
    private static string CheckName(YamlMap map, string name) => HostName().IsMatch(name) && !UsualName().IsMatch(name)
        ? name
        : throw map.Error(map.Find("name")!, $"name cannot be \"{name}\": write letters and digits, but no name such as n1 or c1");

    /// <summary>Reads when a node is ready.</summary>
    private static (int? Port, string? Text) Ready(YamlMap map)
    {
        if (map.Text("ready") is not { } ready) return (null, null);
        var words = ready.Split(' ', 2, StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return words switch
        {
            ["port", var number] when int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var port)
                && port is > 0 and <= MaxPort => (port, null),
            ["output", var text] => (null, text),
            _ => throw map.Error(
                map.Find("ready")!, $"ready cannot be \"{ready}\": write `port 8080`, or `output` and a text that the program prints"),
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

    private static bool TryCount(string text, out int count) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out count) && count is >= 1 and <= MaxPrograms;

    [GeneratedRegex("^[a-zA-Z][a-zA-Z0-9-]{0,50}$")]
    private static partial Regex HostName();

    [GeneratedRegex("^[nc][0-9]*$")]
    private static partial Regex UsualName();

    [GeneratedRegex("^(?!name$|number$|address$)[a-z][a-z-]*$")]
    private static partial Regex OptionName();

    /// <summary>A word in braces, but not <c>{{.Name}}</c>, <c>${name}</c> or <c>%{name}</c>, which mean something to programs.</summary>
    [GeneratedRegex(@"(?<![{$%])\{[a-z][a-z-]*\}(?!\})")]
    private static partial Regex Placeholder();
}
