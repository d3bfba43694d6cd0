using System.Globalization;
using System.Text.RegularExpressions;
using Faultline.Programs;
using Faultline.Workbench.Scenarios;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Readers;

/// <summary>The forms in which compose files write their values.</summary>
internal static partial class ComposeYaml
{
    /// <summary>Gets the value of an entry; null if it is missing or null.</summary>
    public static YamlNode? Given(this YamlMap map, string name) =>
        map.Find(name) is { } node && !IsNull(node) ? node : null;

    /// <summary>Gets the text of an entry; null if it is missing, null or empty.</summary>
    public static string? Word(this YamlMap map, string name) =>
        map.Given(name) is not null && map.Text(name) is [_, ..] text ? text : null;

    /// <summary>Gets an entry that is a mapping; an empty one if it is missing or null.</summary>
    public static YamlMap Part(this YamlMap map, string name) =>
        map.Given(name) is null ? map.Within([]) : map.Map(name)!;

    /// <summary>Gets whether an entry is true.</summary>
    public static bool Is(this YamlMap map, string name, bool usual = false) =>
        map.Word(name)?.ToUpperInvariant() switch
        {
            null => usual,
            "TRUE" or "YES" or "ON" or "Y" => true,
            "FALSE" or "NO" or "OFF" or "N" => false,
            _ => throw map.Refusal(name, "true or false"),
        };

    /// <summary>Gets the items of an entry that is a list or a single value.</summary>
    public static IReadOnlyList<YamlNode> Items(this YamlMap map, string name) =>
        map.Given(name) switch { null => [], YamlScalarNode one => [one], _ => map.List(name) };

    /// <summary>Gets the text of an item.</summary>
    public static string TextOf(this YamlMap map, YamlNode item) => item is YamlScalarNode { Value: { } text }
        ? text
        : throw map.Error(item, "this must be a single value: put it in quotes");

    /// <summary>Gets an entry that is a mapping, or the mappings among its items.</summary>
    public static IEnumerable<YamlMap> Maps(this YamlMap map, string name) => map.Given(name) is YamlMappingNode one
        ? [map.Within(one)]
        : map.Items(name).OfType<YamlMappingNode>().Select(map.Within);

    /// <summary>Gets the keys of a mapping, each after a prefix, without some known ones and extensions.</summary>
    public static IEnumerable<string> OtherKeys(this YamlMap map, string prefix, params string[] known) =>
        map.Node.Children.Keys.Select(map.TextOf).Except(known).Where(static key => key is not ['x', '-', ..])
            .Select(key => prefix + key);

    /// <summary>Gets the names and settings of an entry that is a mapping, or a list of names.</summary>
    public static IEnumerable<(string Name, YamlMap Settings)> Named(this YamlMap map, string name) =>
        map.Given(name) is YamlMappingNode all
            ? all.Children.Select(pair => (map.TextOf(pair.Key), map.Within(
                IsNull(pair.Value) ? new YamlMappingNode() : pair.Value,
                $"{pair.Key} must be a mapping of names to values")))
            : map.Items(name).Select(item => (map.TextOf(item), map.Within([])));

    /// <summary>Gets the pairs of an entry that is a mapping, or a list of <c>NAME=value</c>.</summary>
    public static IEnumerable<(string Name, string? Value)> Pairs(this YamlMap map, string name) =>
        map.Given(name) is YamlMappingNode all
            ? all.Children.Select(pair => (map.TextOf(pair.Key), IsNull(pair.Value) ? null : Typed(map, pair.Value)))
            : map.Items(name).Select(item => map.TextOf(item).Split('=', 2))
                .Select(static parts => (parts[0], parts.ElementAtOrDefault(1)));

    /// <summary>Gets an entry that gives names addresses: a mapping, or a list of <c>NAME=ADDRESS</c>.</summary>
    public static IEnumerable<(string Name, string Address)> Hosts(this YamlMap map, string name) =>
        (map.Given(name) is YamlMappingNode all
            ? all.Children.Keys.Select(map.TextOf).SelectMany(
                host => map.Within(all).Items(host).Select(address => (host, map.TextOf(address))))
            : map.Items(name).Select(item => map.TextOf(item).Split(['=', ':'], 2) is [var host, var address]
                ? (host, address)
                : throw map.Error(item, "write a host as NAME=ADDRESS")))
        .Select(static ((string Name, string Address) one) => (one.Name, one.Address.Trim('[', ']'))).Distinct();

    /// <summary>Gets the words of a command; null if it is missing. No shell reads a text.</summary>
    public static IReadOnlyList<string>? Command(this YamlMap map, string name)
    {
        if (map.Given(name) is not YamlScalarNode { Value: { } text })
            return map.Given(name) is null ? null : [.. map.List(name).Select(map.TextOf)];
        try
        {
            return CommandWords.Split(Part().Replace(text, static part => part.Value[0] switch
            {
                '\'' => part.Value,
                '`' or '$' => CommandWords.Join([part.Value]),
                '"' or '\\' => Control().Replace(part.Value, static one => Regex.Unescape(one.Value) switch
                {
                    "\\" => one.Value,
                    var letter => $"\\{letter}",
                }),

                // Compose ends a command at the first operator of a shell.
                _ => "",
            }));
        }
        catch (FormatException error)
        {
            throw map.ErrorAt(name, error.Message);
        }
    }

    /// <summary>Gets a time such as <c>1m30s</c>; null if it is missing or zero.</summary>
    public static TimeSpan? Time(this YamlMap map, string name)
    {
        if (map.Word(name) is not { } text || text == "0") return null;
        var parts = TimeParts().Match(text);
        if (!parts.Success) throw map.Refusal(name, "a time such as 500ms, 5s or 1m30s");
        var ticks = parts.Groups[1].Captures.Zip(parts.Groups[2].Captures).Sum(static part =>
            decimal.Parse(part.First.Value, CultureInfo.InvariantCulture) * part.Second.Value switch
            {
                "h" => TimeSpan.TicksPerHour,
                "m" => TimeSpan.TicksPerMinute,
                "s" => TimeSpan.TicksPerSecond,
                "ms" => TimeSpan.TicksPerMillisecond,
                _ => TimeSpan.TicksPerMicrosecond,
            });
        return ticks == 0 ? null
            : ticks is >= TimeSpan.TicksPerMillisecond and <= 365 * TimeSpan.TicksPerDay ? new TimeSpan((long)ticks)
            : throw map.Refusal(name, "a time from a millisecond to a year");
    }

    /// <summary>Gets whether a value is null, or left out.</summary>
    public static bool IsNull(YamlNode node) =>
        node is YamlScalarNode { Style: ScalarStyle.Plain, Value: null or "" or "~" or "null" or "Null" or "NULL" };

    /// <summary>Compose reads a number or a truth value as such, and writes it anew: 1.50 becomes 1.5.</summary>
    private static string Typed(YamlMap map, YamlNode node)
    {
        var (text, culture) = (map.TextOf(node), CultureInfo.InvariantCulture);
        if (node is not YamlScalarNode { Style: ScalarStyle.Plain, Tag.IsEmpty: true }) return text;
        if (text is "True" or "TRUE" or "False" or "FALSE") return text[0] == 'T' ? "true" : "false";
        var digits = text is ['_', ..] ? text : text.Replace("_", "", StringComparison.Ordinal);
        if (OtherBase().Match(digits) is { Success: true } number)
            return Convert.ToInt64(number.Groups[1].Value, digits[1] == 'x' ? 16 : 8).ToString(culture);
        if (Int128.TryParse(digits, culture, out var whole) && whole >= long.MinValue && whole <= ulong.MaxValue)
            return whole.ToString(culture);
        if (!Fraction().IsMatch(digits) || double.Parse(digits, culture) is var value && !double.IsFinite(value))
            return text;
        return Math.Abs(value) is >= 1e6 and < 1e15
            ? value.ToString("0.##############e+00", culture)
            : value.ToString("R", culture).Replace('E', 'e');
    }

    [GeneratedRegex("""
        '[^']*' | "(?>\\.|[^"])*" | \\. | `[^`]*` | \$\([^)]*\) | (?:(?<!\S)\d+(?=>)|[;&|<>]).*
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.Singleline)]
    private static partial Regex Part();

    [GeneratedRegex(@"\\[nt\\]")]
    private static partial Regex Control();

    [GeneratedRegex(@"^(?:([0-9]{1,9}(?:\.[0-9]{1,9})?)(us|ms|s|m|h))+\z")]
    private static partial Regex TimeParts();

    [GeneratedRegex(@"^0(?:x(?<1>[0-9a-fA-F]{1,15})|o?(?<1>[0-7]{1,20}))\z")]
    private static partial Regex OtherBase();

    [GeneratedRegex(@"^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?\z")]
    private static partial Regex Fraction();
}
