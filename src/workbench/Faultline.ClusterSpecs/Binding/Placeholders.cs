using System.Text.RegularExpressions;
using Faultline.Programs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Binding;

/// <summary>What words in braces, such as <c>{name}</c>, stand for in the commands of a host.</summary>
/// <param name="values">The values by their names, in the order in which messages list them.</param>
/// <param name="used">Takes the name of each value that is put into a text; null for nobody.</param>
internal sealed partial class Placeholders(OrderedDictionary<string, string> values, ISet<string>? used = null)
{
    /// <summary>Stands for an opening brace.</summary>
    private const string Brace = "brace";

    /// <summary>Gets the same with more values, which come first.</summary>
    public Placeholders With(params IEnumerable<(string Name, string Value)> more)
    {
        var all = new OrderedDictionary<string, string>();
        foreach (var (name, value) in more) all[name] = value;
        foreach (var (name, value) in values) all.TryAdd(name, value);
        return new Placeholders(all, used);
    }

    /// <summary>Gets the same values, which note their names when they are used.</summary>
    public Placeholders Noting(ISet<string> names) => new(values, names);

    /// <summary>Puts the values into a text.</summary>
    /// <exception cref="FormatException">It has an unknown or a misspelled placeholder.</exception>
    public string Fill(string text) => Word().Replace(text, found => ValueOf(found.Value[1..^1]) ?? found.Value);

    /// <summary>Puts the values into a text of a file.</summary>
    public string Fill(Template text) => text.IsLiteral ? text.Text : text.Position.At(() => Fill(text.Text));

    /// <summary>Puts the values into a command, and gives its words to a program.</summary>
    public ProgramOptions Fill(CommandSpec command, ProgramOptions start) =>
        command is { IsLine: true, Words: [var line] }
            ? line.Position.At(() => ShellLine.Read(line.Text, this, start))
            : start with { Name = Fill(command.Words[0]), Arguments = [.. command.Words.Skip(1).Select(Fill)] };

    /// <summary>Finds the placeholders of a text.</summary>
    /// <exception cref="FormatException">It has an unknown or a misspelled one.</exception>
    public IEnumerable<(int Index, int Length, string Value)> Find(string text)
    {
        foreach (Match found in Word().Matches(text))
            if (ValueOf(found.Value[1..^1]) is { } value)
                yield return (found.Index, found.Length, value);
    }

    /// <returns>Null for a word that is meant for the program, such as <c>{Message}</c>.</returns>
    private string? ValueOf(string name)
    {
        used?.Add(name);
        if (values.TryGetValue(name, out var value)) return value;
        if (name == Brace) return "{";
        var parts = name.ToLowerInvariant().Split([.. "_0123456789"], StringSplitOptions.RemoveEmptyEntries);
        var isMeant = name.All(static letter => char.IsAsciiLetterLower(letter) || letter == '-')
            || Array.TrueForAll(parts, part => values.ContainsKey(part) || part == "node");
        string[] known = [.. values.Keys.Select(static one => $"{{{one}}}")];
        return !isMeant ? null : throw new FormatException(
            $"there is no {{{name}}}: write {string.Join(", ", known[..^1])} or {known[^1]}; "
            + $"a program gets these very letters from {{{Brace}}}{name}}}");
    }

    /// <summary>A word in braces, but not <c>{{.Name}}</c>, <c>${name}</c> or <c>%{name}</c>.</summary>
    [GeneratedRegex(@"(?<![{$%])\{[a-zA-Z][\w-]*\}(?!\})")]
    private static partial Regex Word();
}
