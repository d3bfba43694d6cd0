using System.Text.RegularExpressions;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Specs;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Readers;

/// <summary>Reads the options of a file, and the values that a search gives them.</summary>
internal static partial class OptionReader
{
    /// <summary>The keys of an item of <c>search</c>.</summary>
    public static readonly string[] OfWorkload =
        ["weight", "nodes", "clients", "for", "faults", "firstStart", "options"];

    private const int MaxWeight = 100;

    /// <summary>Reads the key <c>options</c>.</summary>
    /// <param name="file">The file.</param>
    /// <param name="builtIn">The object of its built-in clients, which take a script; null if it has none.</param>
    public static DeclaredOption[] ReadOptions(YamlMap file, ClientObject? builtIn)
    {
        DeclaredOption[] own =
            [.. file.Map("options")?.Node.Children.Select(entry => ReadOption(file, entry.Key, entry.Value)) ?? []];
        if (builtIn is null) return own;
        if (Array.Exists(own, static option => option.Option.Name is "script" or "value"))
            throw file.ErrorAt(
                "options", "the built-in client has the names script and value: give this option another");
        var summary = $"The operations of the clients, such as \"5s c1 {builtIn.Change}, 7s c1 read\"";
        return [.. own, DeclaredOption.OfScript("script", summary, [builtIn.Change, "read"])];
    }

    /// <summary>Reads the key <c>search</c> of a file with some options and a number of nodes.</summary>
    public static WorkloadSpec[] ReadWorkloads(YamlMap file, IReadOnlyList<DeclaredOption> declared, int nodes) =>
    [
        .. (file.Find("search") is YamlMappingNode one ? [one] : file.List("search")).Select(item => ReadWorkload(
            file.Within(item, "each of search must be a mapping with `options`, `nodes` or `faults`"),
            declared, nodes)),
    ];

    private static DeclaredOption ReadOption(YamlMap file, YamlNode name, YamlNode entry)
    {
        if (!Name().IsMatch(name.ToString()))
            throw file.Error(
                name, $"{name} must be a name such as fast-reads, with `default`, `summary` and perhaps `values`");
        var map = file.Within(entry, $"an option is declared here: write `{name}: {{default: VALUE, summary: TEXT}}`");
        map.AllowOnly("default", "summary", "values", "type");
        string[] values = [.. map.List("values").Select(static one => one.ToString())];
        var type = Enum.Parse<OptionType>(ignoreCase: true, value: map.Value(
            "type", "text", Parsers.OneOf("text", "number", "file", "list", "script"),
            "text, number, file, list or script"));
        var hasItems = type is OptionType.Script or OptionType.List;
        if (hasItems && values.Length == 0)
        {
            var items = type == OptionType.List ? "the items to choose from" : "the operations that clients know";
            throw map.Error(name, $"{name} needs {items}, such as `values: [read, write]`");
        }

        var option = new SystemOption($"{name}", map.Needed("default"), map.Needed("summary"), hasItems ? [] : values)
        {
            IsText = (hasItems || values.Length == 0) && type != OptionType.Number,
        };
        var declared = new DeclaredOption(option, type, values);
        return declared.Validate(option.Default) is { } objection ? throw map.ErrorAt("default", objection) : declared;
    }

    private static WorkloadSpec ReadWorkload(YamlMap item, IReadOnlyList<DeclaredOption> declared, int nodes)
    {
        const int most = ClusterSpec.MaxHosts;
        item.AllowOnly(OfWorkload);
        var (options, values) = (item.Part("options"), new OrderedDictionary<DeclaredOption, IReadOnlyList<string>>());
        options.AllowOnly([.. declared.Where(static one => !one.IsScript).Select(static one => one.Option.Name)]);
        foreach (var option in declared.Where(one => options.Find(one.Option.Name) is not null))
        {
            values[option] = ValuesOf(options, option.Option.Name);
            if (values[option].Select(option.Validate).OfType<string>().FirstOrDefault() is { } objection)
                throw options.ErrorAt(option.Option.Name, objection);
        }

        return new WorkloadSpec(
            item.Value("weight", 1, Parsers.Whole(1, MaxWeight), $"a number from 1 to {MaxWeight}"),
            Parsed("nodes", Parsers.Whole(1, most), $"numbers from 1 to {most}") ?? [nodes],
            Parsed<TimeSpan>("for", IsLong, "times from 1s on, such as 10s") ?? [],
            item.Find("faults") is null ? null : ReadFaults(item), values)
        {
            Clients = Parsed("clients", Parsers.Whole(1, most), $"numbers from 1 to {most}") ?? [],
            StrikesFirstStart = item.Is("firstStart", usual: false),
        };

        T[]? Parsed<T>(string key, TryParse<T> parse, string form) => item.Find(key) is null ? null :
        [
            .. ValuesOf(item, key).Select(text => parse(text, out var value)
                ? value
                : throw item.ErrorAt(key, $"{key} cannot have \"{text}\": write {form}")),
        ];

        static bool IsLong(string text, out TimeSpan time) =>
            Duration.TryParse(text, out time) && time.TotalSeconds >= 1;
    }

    private static string ReadFaults(YamlMap item)
    {
        var faults = string.Join(',', ValuesOf(item, "faults"));
        try
        {
            _ = FaultKinds.OfProfile(faults);
            return faults;
        }
        catch (ArgumentException error)
        {
            throw item.ErrorAt("faults", error.Message);
        }
    }

    private static IReadOnlyList<string> ValuesOf(YamlMap map, string name) =>
        map.Words(name) is [_, ..] words ? words : throw map.ErrorAt(name, $"{name} is empty: list its values");

    [GeneratedRegex("^(?!(name|number|address|node|until)$)[a-z][a-z-]*$")]
    private static partial Regex Name();
}
