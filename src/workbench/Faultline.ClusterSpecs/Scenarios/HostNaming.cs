using System.Text.RegularExpressions;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Scenarios;

/// <summary>The names that a file gives its hosts, and the roles by which its faults can name them.</summary>
/// <param name="names">The own name of each host that has one.</param>
/// <param name="nodes">The number of nodes.</param>
public sealed partial class HostNaming(IReadOnlyDictionary<NodeId, string> names, int nodes)
{
    private static readonly string[] HostEntries = ["nodes", "side", "other", "node", "peer", "cuts"];

    /// <summary>Gets the naming of a system whose hosts have only numbers.</summary>
    public static HostNaming None { get; } = new(new Dictionary<NodeId, string>(), 0);

    /// <summary>Gets the name of a host: its own, or one such as <c>n1</c>.</summary>
    /// <param name="host">The host.</param>
    /// <returns>The name.</returns>
    public string NameOf(NodeId host) => names.GetValueOrDefault(host) ?? host.ToString();

    /// <summary>Finds a host by either of its names.</summary>
    /// <param name="name">The name.</param>
    /// <returns>The host; null if it is no name.</returns>
    public NodeId? Find(string name) => NodeId.TryParse(name, out var id) ? id
        : names.Where(host => host.Value == name).Select(static host => (NodeId?)host.Key).FirstOrDefault();

    /// <summary>Calls the hosts in a text of Faultline by their own names.</summary>
    /// <param name="text">The text, with names such as <c>n1</c>.</param>
    /// <returns>The changed text.</returns>
    public string Rename(string text) =>
        names.Count == 0
            ? text
            : Usual().Replace(text, found => Find(found.Value) is { } id ? NameOf(id) : found.Value);

    /// <summary>Replaces the names and roles in the entry of a fault by numbers, and by the entry <c>aim</c>.</summary>
    internal void Resolve(YamlMap fault)
    {
        if (nodes == 0) return;
        var role = (fault.Find("nodes") ?? fault.Find("side")) is YamlSequenceNode { Children: [var first, ..] }
            && first is YamlScalarNode { Value: "leader" or "printer" } word && Find(word.Value) is null
                ? word.Value
                : null;
        Replace(fault, role);
        if (fault.Find("when") is YamlMappingNode moment) Replace(fault.Within(moment), role: null);
        if (role is not null) fault.Node.Children[new YamlScalarNode("aim")] = role == "leader" ? role : "event";
    }

    /// <summary>The new values are copies, because an alias can share the old ones with another fault.</summary>
    private void Replace(YamlMap map, string? role)
    {
        foreach (var entry in HostEntries)
            if (map.Find(entry) is { } value && Numbered(value).ToList() is [var only])
                map.Node.Children[new YamlScalarNode(entry)] = only;

        // A fault with a role is written for n1, which swaps its place with the node that has the role.
        IEnumerable<YamlNode> Numbered(YamlNode node) => node switch
        {
            YamlSequenceNode list => [new YamlSequenceNode(list.Children.SelectMany(Numbered))],
            YamlMappingNode pair =>
                [new YamlMappingNode(pair.Select(one => KeyValuePair.Create(one.Key, Numbered(one.Value).First())))],
            _ when bool.TryParse($"{node}", out _) => [node],
            _ when Find($"{node}") is { } host => role is null || host.IsClient
                ? [new YamlScalarNode($"{host}")]
                : throw map.Error(node, $"{node} may be the {role}: write `others` for all other nodes"),
            _ when role is null && Find($"{node}-1") is not null =>
                Enumerable.Range(1, nodes).Select(number => Find($"{node}-{number}")).OfType<NodeId>()
                    .Select(static replica => new YamlScalarNode($"{replica}")),
            _ when $"{node}".Split('|', '>') is [var from, var to] => [new YamlScalarNode(
                $"{Only(from, node)}{$"{node}"[from.Length]}{Only(to, node)}")],
            _ when $"{node}" == role => [new YamlScalarNode("n1")],
            _ when $"{node}" == "others" && role is not null =>
                Enumerable.Range(2, nodes - 1).Select(static number => new YamlScalarNode($"{NodeId.Node(number)}")),
            _ => throw map.Error(node, $"there is no host \"{node}\": write "
                + string.Concat(names.OrderBy(static one => one.Key).Select(static one => one.Value + ", "))
                + "n1 or c1 and so on; or `leader` or `printer` as the first of `nodes` or `side`, and `others`"),
        };

        NodeId Only(string name, YamlNode cut) => Find(name.Trim())
            ?? throw map.Error(cut, $"there is no host \"{name}\": write a cut such as n1|n2 or n1>n2");
    }

    /// <summary>A name such as n1, but not within a value such as c1-7 or an address such as http://n1:80.</summary>
    [GeneratedRegex(@"(?<![\w/.""-])[nc][0-9]+(?![\w""-]|:[0-9])")]
    private static partial Regex Usual();
}
