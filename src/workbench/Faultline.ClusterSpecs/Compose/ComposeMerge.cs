using Faultline.Workbench.Readers;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Compose;

/// <summary>Lays one definition over another, by the rules of the Compose specification.</summary>
/// <remarks>
/// Mappings are merged, lists are appended, and other values are replaced. Entries of a list that must be unique,
/// such as mounts at one path, are left to the reader of that list.
/// </remarks>
/// <param name="nodes">The values of the project.</param>
internal sealed class ComposeMerge(ComposeNodes nodes)
{
    private const string Reset = "!reset", Override = "!override";

    /// <summary>Merges two values, and changes neither.</summary>
    /// <param name="first">The earlier one, which has no tags any more.</param>
    /// <param name="later">The one that wins. Its tags stay, because they apply to earlier files too.</param>
    /// <param name="path">The keys that lead to them.</param>
    public YamlNode Merge(YamlNode first, YamlNode later, params string[] path)
    {
        if (IsTagged(later) || path is ["services", _, "command" or "entrypoint"]
            or ["services", _, "healthcheck", "test"] or ["networks", _, "ipam", "config"]
            || (path is [.. var above, _] && HasPairs(above)))
            return later;
        if (ComposeYaml.IsNull(later)) return first;
        switch (InFull(first, path), InFull(later, path))
        {
            case (YamlMappingNode one, YamlMappingNode other):
                var merged = nodes.Like(other, new YamlMappingNode(one.Children), scope: one);
                foreach (var (name, value) in other.Children)
                    merged.Children[name] =
                        one.Children.TryGetValue(name, out var old) ? Merge(old, value, [.. path, $"{name}"]) : value;
                return merged;
            case (YamlSequenceNode one, YamlSequenceNode other):
                return nodes.Like(other, new YamlSequenceNode(one.Children.Concat(other.Children)));
            default:
                return later;
        }
    }

    /// <summary>Gets a value without what <c>!reset</c> marks, and without the tag <c>!override</c>.</summary>
    public YamlNode WithoutTags(YamlNode node) => !node.AllNodes.Any(IsTagged) ? node : nodes.Like<YamlNode>(
        node, node switch
        {
            YamlMappingNode mapping => new YamlMappingNode(mapping.Children.Where(static one => one.Value.Tag != Reset)
                .Select(one => KeyValuePair.Create(one.Key, WithoutTags(one.Value)))),
            YamlSequenceNode list =>
                new YamlSequenceNode(list.Children.Where(static one => one.Tag != Reset).Select(WithoutTags)),
            _ => new YamlScalarNode(((YamlScalarNode)node).Value) { Style = ((YamlScalarNode)node).Style },
        });

    private static bool IsTagged(YamlNode node) => node.Tag == Reset || node.Tag == Override;

    /// <summary>Whether a key has a mapping, or a list of <c>NAME=value</c>. A name alone replaces a value.</summary>
    private static bool HasPairs(string[] path) => path is ["networks" or "volumes", _, "labels"]
        or ["services", _, "environment" or "labels" or "annotations" or "sysctls"]
        or ["services", _, "deploy", "labels"]
        or ["services", _, "build", "args" or "labels" or "additional_contexts" or "ssh"];

    /// <summary>Gets the one form in which a key with several forms is merged.</summary>
    private YamlNode InFull(YamlNode node, string[] path) => (node, path) switch
    {
        _ when ComposeYaml.IsNull(node) => node,
        (YamlScalarNode, ["services", _, "build"]) => Mapping(node, [("context", node)]),
        (YamlScalarNode, ["services", _, "env_file" or "label_file" or "tmpfs" or "dns" or "dns_search"]) =>
            nodes.Like(node, new YamlSequenceNode(node)),
        (YamlSequenceNode list, _) when HasPairs(path) => Mapping(
            node,
            from item in list
            let parts = $"{item}".Split('=', 2)
            select (parts[0], (YamlNode)nodes.Text(item, parts.ElementAtOrDefault(1)))),
        (YamlSequenceNode list, ["services", _, "networks"]) =>
            Mapping(node, list.Select(item => ($"{item}", (YamlNode)nodes.Text(item, null)))),
        (YamlSequenceNode list, ["services", _, "depends_on"]) => Mapping(
            node,
            from item in list
            select ($"{item}", (YamlNode)Mapping(
                item, [("condition", nodes.Text(item, "service_started")), ("required", nodes.Text(item, "true"))]))),
        (YamlMappingNode hosts, ["services", _, "extra_hosts"] or ["services", _, "build", "extra_hosts"]) =>
            nodes.Like(node, new YamlSequenceNode(
                from host in hosts.Children
                from address in (host.Value as YamlSequenceNode)?.Children ?? [host.Value]
                select nodes.Text(address, $"{host.Key}={address}"))),
        _ => node,
    };

    private YamlMappingNode Mapping(YamlNode original, IEnumerable<(string Name, YamlNode Value)> entries)
    {
        var mapping = nodes.Like(original, new YamlMappingNode());
        foreach (var (name, value) in entries) mapping.Children[nodes.Text(value, name)] = value;
        return mapping;
    }
}
