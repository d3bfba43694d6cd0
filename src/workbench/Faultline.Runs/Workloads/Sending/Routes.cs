using Faultline.Workbench.Binding;

namespace Faultline.Workbench.Workloads.Sending;

/// <summary>Finds the node of a URL: by a published port at <c>localhost</c>, or by one of its names.</summary>
internal static class Routes
{
    /// <summary>Gets the node to which a step goes; null if only an earlier response can tell.</summary>
    public static NodeId? NodeOf(BoundCluster cluster, Step step) =>
        Uri.TryCreate(OriginOf(step.Url), UriKind.Absolute, out var url) ? Find(cluster, url)?.Node : null;

    /// <summary>Gets the node and its port; null if the URL leads out of the run.</summary>
    public static (NodeId Node, int Port)? Find(BoundCluster cluster, Uri url)
    {
        var isLocal = url.IsLoopback || url.Host.EndsWith(".localhost", StringComparison.Ordinal);
        foreach (var (node, published, target) in Published(cluster))
            if (isLocal && published == url.Port)
                return (node, target);

        foreach (var node in cluster.Programs.Hosts.Nodes)
            if (NamesOf(cluster, node).Contains(url.Host))
                return (cluster.Programs.Containers[node].Network?.SharedWith ?? node, url.Port);

        return null;
    }

    /// <summary>Gets the host names of a node, in lower case.</summary>
    public static IEnumerable<string> NamesOf(BoundCluster cluster, NodeId node) => cluster.Programs.Containers[node]
        .Aliases.Concat([cluster.NameOf(node), $"{node}"]).Select(static name => name.ToLowerInvariant());

    public static IEnumerable<(NodeId Node, int Published, int Target)> Published(BoundCluster cluster) =>
        from node in cluster.Programs.Hosts.Nodes
        let network = cluster.Programs.Containers[node].Network
        from port in network?.Ports ?? []
        where port.Published > 0
        select (network.SharedWith ?? node, port.Published, port.Target);

    /// <summary>Lists the hosts that a URL can have.</summary>
    public static string Describe(BoundCluster cluster) => string.Join(", ", Published(cluster)
        .Select(static port => $"localhost:{port.Published}")
        .Concat(cluster.Programs.Hosts.Nodes.Select(cluster.NameOf)));

    /// <summary>Gets the host and the port by which a user reaches a port of a node.</summary>
    public static string AuthorityOf(BoundCluster cluster, NodeId node, int port) => Published(cluster)
        .Where(other => other.Node == node && other.Target == port).Select(static own => $"localhost:{own.Published}")
        .FirstOrDefault($"{cluster.NameOf(node)}:{port}");

    /// <summary>Gets the beginning of a URL, up to its path or its first expression.</summary>
    public static string OriginOf(string url)
    {
        var start = url.IndexOf("://", StringComparison.Ordinal);
        if (start < 0) return "";
        var end = url.IndexOfAny(['/', '?', '{'], start + "://".Length);
        return end < 0 ? url : url[..end];
    }

    /// <summary>Gets the parts of the path of an absolute or relative URL.</summary>
    public static string[] SegmentsOf(string url)
    {
        var address = url.Split('?', '#')[0];
        return address[OriginOf(address).Length..].Split('/', StringSplitOptions.RemoveEmptyEntries);
    }
}
