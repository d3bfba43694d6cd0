using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Specs;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Compose;

/// <summary>What the relative paths and the variables of a file mean. An included file has its own.</summary>
/// <param name="Folder">The directory at which paths begin.</param>
/// <param name="Variables">The variables.</param>
internal sealed record ComposeScope(string Folder, IReadOnlyDictionary<string, string> Variables);

/// <summary>Creates the values of a merged project. Each remembers its line and the scope of its file.</summary>
internal sealed class ComposeNodes
{
    /// <summary>Each merge copies values, so a project has more of them than its files.</summary>
    private const int MaxValues = 4 * InputLimits.FileValues;

    private readonly Dictionary<YamlNode, (Position Position, ComposeScope Scope)> _origins =
        new(ReferenceEqualityComparer.Instance);

    /// <summary>The texts that have variables, as their files have them.</summary>
    private readonly Dictionary<YamlNode, string> _written = new(ReferenceEqualityComparer.Instance);

    /// <summary>Gets a mapping whose errors name the file that has each value.</summary>
    public YamlMap MapOf(string path, YamlMappingNode node) =>
        new(path, node, one => _origins.TryGetValue(one, out var origin) ? origin.Position : null);

    public ComposeScope ScopeOf(YamlNode node) => _origins[node].Scope;

    /// <summary>Gives a new value the line of another one, and the scope of that or of a third.</summary>
    public T Like<T>(YamlNode original, T node, YamlNode? scope = null)
        where T : YamlNode => Add(node, _origins[original].Position, ScopeOf(scope ?? original));

    /// <summary>Creates a text at the line of another value.</summary>
    public YamlScalarNode Text(YamlNode original, string? text) => Like(original, new YamlScalarNode(text ?? "")
    {
        Style = text is null ? ScalarStyle.Plain : ScalarStyle.DoubleQuoted,
    });

    /// <summary>Gets a mapping with only one entry, in which <c>${NAME}</c> stands for each variable.</summary>
    public YamlMap WithNames(YamlMap map, string key)
    {
        return map.Within(new YamlMappingNode { { key, Show(map.Find(key)!) } });

        YamlNode Show(YamlNode node)
        {
            if (node is YamlSequenceNode list) return new YamlSequenceNode(list.Select(Show));
            if (!_written.TryGetValue(node, out var text)) return node;
            var names = new Interpolation(name => ScopeOf(node).Variables.GetValueOrDefault(name) switch
            {
                [_, ..] => $"${{{name}}}",
                var nothing => nothing,
            });
            return Text(node, names.Fill(text));
        }
    }

    /// <summary>Copies a document, with its variables filled in and its merge keys (<c>&lt;&lt;</c>) applied.</summary>
    public YamlMappingNode Adopt(YamlMap document, ComposeScope scope, Interpolation values)
    {
        return (YamlMappingNode)Copy(document.Node);

        YamlNode Copy(YamlNode node)
        {
            var position = document.PositionOf(node);
            YamlNode copy = node switch
            {
                YamlMappingNode mapping => new YamlMappingNode(Entries(mapping)
                    .DistinctBy(static pair => pair.Key)
                    .Select(pair => KeyValuePair.Create(Key(pair.Key), Copy(pair.Value)))),
                YamlSequenceNode list => new YamlSequenceNode(list.Children.Select(Copy)),
                YamlScalarNode { Value: { } text } when text.Contains('$', StringComparison.Ordinal) =>
                    new YamlScalarNode(position.At(() => values.Fill(text))) { Style = ScalarStyle.DoubleQuoted },
                _ => new YamlScalarNode(((YamlScalarNode)node).Value) { Style = ((YamlScalarNode)node).Style },
            };
            copy.Tag = node.Tag;
            if (node is YamlScalarNode { Value: { } written } && written != $"{copy}") _written[copy] = written;
            return Add(copy, position, scope);
        }

        YamlNode Key(YamlNode key) => Add(key, document.PositionOf(key), scope);

        // The first entry with a key counts.
        IEnumerable<KeyValuePair<YamlNode, YamlNode>> Entries(YamlMappingNode mapping) => mapping.Children
            .Where(static pair => pair.Key is not YamlScalarNode { Value: "<<" })
            .Concat((document.Within(mapping).Find("<<") is { } merged
                    ? (merged as YamlSequenceNode)?.Children ?? [merged]
                    : [])
                .SelectMany(other => Entries(document.Within(other, "<< needs a mapping, or a list of them").Node)));
    }

    private T Add<T>(T node, Position position, ComposeScope scope)
        where T : YamlNode
    {
        _origins[node] = (position, scope);
        return _origins.Count <= MaxValues ? node : throw position.Error(
            $"the project goes past the limit of {Figures.Count(MaxValues, "value")}: include and extend less");
    }
}
