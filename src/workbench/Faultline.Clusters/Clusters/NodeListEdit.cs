using Faultline.Workbench.Scenarios;
using YamlDotNet.Core;
using YamlDotNet.Core.Tokens;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Clusters;

/// <summary>Changes the entry <c>nodes</c> in the text of a cluster's file, and leaves everything else as a person wrote it.</summary>
/// <remarks>
/// Each changed node is one small edit of the text. The result counts only if it parses to the same file with the new nodes, and still has
/// every comment. The line of a removed node is deleted; if it has a comment, it becomes a comment itself.
/// </remarks>
internal static class NodeListEdit
{
    private const string Entry = "nodes";

    /// <summary>Replaces the nodes.</summary>
    /// <param name="text">The text of the file, which is valid.</param>
    /// <param name="nodes">The names and addresses of the new nodes.</param>
    /// <returns>The new text; null if the list cannot be edited safely.</returns>
    public static string? Apply(string text, IReadOnlyDictionary<string, string> nodes)
    {
        try
        {
            var edited = text;
            foreach (var (name, address) in nodes) edited = Set(edited, name, address);
            foreach (var name in NamesIn(text))
                if (!nodes.ContainsKey(name))
                    edited = Remove(edited, name);
            return IsOnlyChange(text, edited, nodes) ? edited : null;
        }
        catch (Exception error) when (error is YamlException or BadInputException)
        {
            return null;
        }
    }

    private static string Set(string text, string name, string address)
    {
        var list = ListIn(text);
        if (Find(list, name) is not { } place)
        {
            var (lastName, lastAddress) = list.Children[^1];
            return Add(text, list, $"{Quoted(name, lastName)}: {Quoted(address, lastAddress)}");
        }

        var value = list.Children[place].Value;
        if (value.ToString() == address) return text;
        var start = (int)value.Start.Index;
        return text.Remove(start, EndOf(text, value) - start).Insert(start, Quoted(address, value));
    }

    /// <summary>Adds an entry behind the last one: on a line of its own if the last one ends its line.</summary>
    private static string Add(string text, YamlMappingNode list, string entry)
    {
        var (name, address) = list.Children[^1];
        var (end, start) = (EndOf(text, address), (int)name.Start.Index);
        var before = text[LineStart(text, start)..start];
        var (lineEnd, newLine) = (LineEnd(text, end), text.Contains("\r\n", StringComparison.Ordinal) ? "\r\n" : "\n");
        if (list.Style != YamlDotNet.Core.Events.MappingStyle.Flow)
            return text.Insert(lineEnd, newLine + before[..^before.TrimStart().Length] + entry);

        var hasComma = HasComma(text, end, out var rest);
        if (!EndsLine(text, rest)) return text.Insert(end, ", " + entry);
        var indent = new string([.. before.Select(static letter => letter == '\t' ? letter : ' ')]);
        text = text.Insert(lineEnd, newLine + indent + entry + (hasComma ? "," : ""));
        return hasComma ? text : text.Insert(end, ",");
    }

    private static string Remove(string text, string name)
    {
        var list = ListIn(text);
        var place = Find(list, name)!.Value;
        var (start, end) = ((int)list.Children[place].Key.Start.Index, EndOf(text, list.Children[place].Value));
        var (lineStart, lineEnd) = (LineStart(text, start), LineEnd(text, end));
        var isFlow = list.Style == YamlDotNet.Core.Events.MappingStyle.Flow;
        var rest = end;
        var hasComma = isFlow && HasComma(text, end, out rest);
        if (text[lineStart..start].Trim() is "" or "?" && EndsLine(text, rest))
        {
            if (text[rest..lineEnd].Trim().Length > 0) return text.Insert(start, "# ");
            var next = text.IndexOf('\n', lineEnd);
            return text.Remove(lineStart, (next < 0 ? text.Length : next + 1) - lineStart);
        }

        if (hasComma) return text.Remove(start, rest - start);
        var previous = place > 0 ? EndOf(text, list.Children[place - 1].Value) : start;
        return text[previous..start].Contains('\n', StringComparison.Ordinal)
            ? text.Remove(start, end - start)
            : text.Remove(previous, end - previous);
    }

    private static bool IsOnlyChange(string before, string after, IReadOnlyDictionary<string, string> nodes)
    {
        var (old, changed) = (RootOf(before), RootOf(after));
        var list = ListIn(after).Children;
        return list.Count == nodes.Count
            && list.All(entry => nodes.GetValueOrDefault(entry.Key.ToString()) == entry.Value.ToString())
            && old.Children.Count == changed.Children.Count
            && old.Children.All(entry => entry.Key.ToString() == Entry || entry.Value.Equals(changed.Children[entry.Key]))
            && CommentsIn(after) is var comments
            && CommentsIn(before).All(comment => comments.Any(kept => kept.EndsWith(comment, StringComparison.Ordinal)));
    }

    private static YamlMappingNode RootOf(string text) => YamlMap.Parse("the edited file", text, "a mapping").Node;

    private static YamlMappingNode ListIn(string text) => (YamlMappingNode)RootOf(text).Children[Entry];

    private static IEnumerable<string> NamesIn(string text) => [.. ListIn(text).Children.Select(static entry => entry.Key.ToString())];

    private static int? Find(YamlMappingNode list, string name)
    {
        for (var place = 0; place < list.Children.Count; place++)
            if (list.Children[place].Key.ToString() == name)
                return place;
        return null;
    }

    private static List<string> CommentsIn(string text)
    {
        var comments = new List<string>();
        var scanner = new Scanner(new StringReader(text), skipComments: false);
        while (scanner.MoveNext())
            if (scanner.Current is Comment comment)
                comments.Add(comment.Value);
        return comments;
    }

    /// <summary>Writes a text in the same quotes as another. A bracket at its beginning would begin a list.</summary>
    private static string Quoted(string text, YamlNode like) => like is YamlScalarNode { Style: ScalarStyle.SingleQuoted } ? $"'{text}'"
        : like is YamlScalarNode { Style: ScalarStyle.DoubleQuoted } || text.StartsWith('[') ? $"\"{text}\""
        : text;

    /// <summary>The end of a value without the line break that ends some forms of it.</summary>
    private static int EndOf(string text, YamlNode value) => text.AsSpan(0, (int)value.End.Index).TrimEnd().Length;

    private static int LineStart(string text, int place) => place == 0 ? 0 : text.LastIndexOf('\n', place - 1) + 1;

    private static int LineEnd(string text, int place)
    {
        var end = text.IndexOf('\n', place);
        if (end < 0) return text.Length;
        return end > place && text[end - 1] == '\r' ? end - 1 : end;
    }

    /// <summary>Whether a comma follows on the same line.</summary>
    /// <param name="text">The text.</param>
    /// <param name="place">Where to look from.</param>
    /// <param name="rest">The place behind the comma and the spaces around it.</param>
    private static bool HasComma(string text, int place, out int rest)
    {
        rest = Skip(text, place);
        if (rest == text.Length || text[rest] != ',') return false;
        rest = Skip(text, rest + 1);
        return true;
    }

    /// <summary>Whether the line has nothing more but a comment.</summary>
    private static bool EndsLine(string text, int place) =>
        Skip(text, place) is var rest && (rest == text.Length || text[rest] is '\r' or '\n' or '#');

    private static int Skip(string text, int place)
    {
        while (place < text.Length && text[place] is ' ' or '\t') place++;
        return place;
    }
}
