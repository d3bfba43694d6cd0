using System.Text.RegularExpressions;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Compose;

/// <summary>Reads files such as <c>.env</c>, with a line <c>NAME=value</c> for each variable.</summary>
internal static partial class EnvFile
{
    /// <summary>Adds the variables of a file to those of earlier ones.</summary>
    /// <param name="path">The file, for messages.</param>
    /// <param name="text">Its content.</param>
    /// <param name="outer">The variables that values can use. They win over those of files.</param>
    /// <param name="variables">Takes the variables.</param>
    /// <returns>Its entries. The <see cref="Mask"/> has their secrets.</returns>
    /// <exception cref="BadInputException">It is invalid.</exception>
    public static List<EnvEntry> Read(
        string path, string text, IReadOnlyDictionary<string, string> outer, IDictionary<string, string> variables)
    {
        var values = new Interpolation(name =>
            outer.TryGetValue(name, out var value) || variables.TryGetValue(name, out value) ? value : null);
        text = text.ReplaceLineEndings("\n");
        var (size, entries) = (0L, new List<EnvEntry>());
        for (var place = Gap.Match(text).Length; place < text.Length; place += Gap.Match(text, place).Length)
        {
            try
            {
                var entry = Entry.Match(text, place);
                if (!entry.Success) throw new FormatException("write NAME=value, and close each quote");
                var name = entry.Groups["name"].Value;
                if ((ValueOf(entry, values) ?? outer.GetValueOrDefault(name)) is { } value)
                    size += (variables[name] = Add(entries, new(name, value, entry.Value))).Length;
                if (size > InputLimits.WrittenBytes)
                    throw new FormatException(
                        $"variables expand the file past {Figures.Bytes(InputLimits.WrittenBytes)}");
                place += entry.Length;
            }
            catch (FormatException error)
            {
                var line = text.AsSpan(0, place).Count('\n') + 1;
                throw new BadInputException($"{path}, line {line}: {error.Message}", error);
            }
        }

        return entries;
    }

    /// <summary>Adds the variables of a file in the format <c>raw</c>, whose values are taken as written.</summary>
    /// <inheritdoc cref="Read"/>
    public static List<EnvEntry> ReadRaw(
        string path, string text, IReadOnlyDictionary<string, string> outer, IDictionary<string, string> variables)
    {
        var entries = new List<EnvEntry>();
        foreach (var (number, line) in text.Split('\n').Select(static line => line.TrimStart().TrimEnd('\r')).Index())
        {
            if (line is "" or ['#', ..]) continue;
            var parts = line.Split('=', 2);
            if (parts[0].Length == 0 || parts[0].AsSpan().ContainsAny(" \t"))
                throw new BadInputException($"{path}, line {number + 1}: write NAME=value, with no space in NAME");
            if ((parts.ElementAtOrDefault(1) ?? outer.GetValueOrDefault(line)) is { } value)
                variables[parts[0]] = Add(entries, new(parts[0], value, line));
        }

        return entries;
    }

    private static string Add(List<EnvEntry> entries, EnvEntry entry)
    {
        Mask.Values.AddSecretsIn([new(entry.Name, entry.Value)]);
        Mask.Values.AddSetting(entry.Name, entry.Value);
        entries.Add(entry);
        return entry.Value;
    }

    /// <returns>Null for a name alone.</returns>
    private static string? ValueOf(Match entry, Interpolation values)
    {
        if (entry.Groups["single"] is { Success: true } single)
            return single.Value.Replace(@"\'", "'", StringComparison.Ordinal);
        if (entry.Groups["double"] is { Success: true } quoted)
            return values.Fill(Escape.Replace(quoted.Value, Unescape));
        return entry.Groups["plain"] is { Success: true } plain
            ? values.Fill(plain.Value.Split(" #")[0].TrimEnd())
            : null;
    }

    private static string Unescape(Match escape) => escape.Value[1] == '$' ? "$$" : Regex.Unescape(escape.Value);

    /// <summary>Empty lines and comments.</summary>
    [GeneratedRegex(@"\G(?>\s+|#.*)*")]
    private static partial Regex Gap { get; }

    [GeneratedRegex("""
        \G(?:export[ \t]+)?(?<name>(?>[\w.\[\]-]+))[ \t]*
        (?: [=:](?>[ \t]*) (?: '(?<single>(?>\\.|[^'])*)' | "(?<double>(?>\\.|[^"])*)" | (?<plain>(?!['"])[^\n]*) )
          | (?=\n|\z) )
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.Singleline)]
    private static partial Regex Entry { get; }

    [GeneratedRegex("""\\[abfnrtv$"\\]""")]
    private static partial Regex Escape { get; }
}
