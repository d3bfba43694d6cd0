using Faultline.Programs;
using Faultline.Programs.Probing;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Programs;

/// <summary>Gives the programs of an experiment their probes.</summary>
internal static class ProbedCluster
{
    /// <summary>A virtual time that no experiment reaches. Its probes end it.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromHours(12);

    /// <exception cref="BadInputException">A URL leads to no node.</exception>
    public static ProgramCluster Of(
        BoundCluster cluster, ProgramCluster programs, ProbeChoice choice, IWorkload workload)
    {
        var hosts = programs.Hosts;
        return programs with
        {
            Limit = Limit,
            EndsAt = CrashKinds.None,
            Probes = new ProbeOptions(workload)
            {
                Urls = [.. (choice.Urls ?? []).Select(url => Resolve(cluster, url))],
                WithoutHttp = [.. hosts.Nodes.Where(node => !cluster.SpecOf(node).GetsRequests)],
                Disks = [.. hosts.Nodes.Where(node => !cluster.SpecOf(node).IsDependency)],
                OnlyAfter =
                    [.. hosts.Clients.Where(client => choice.OnlyAfter?.Contains(cluster.NameOf(client)) == true)],
                SparesCommands = choice.SparesCommands,
            },
        };
    }

    /// <summary>Finds the node of a URL: by a published port at <c>localhost</c>, or by one of its names.</summary>
    private static ProbedUrl Resolve(BoundCluster cluster, string text)
    {
        if (!Uri.TryCreate(text, UriKind.Absolute, out var url) || url.Scheme is not ("http" or "https"))
            throw new BadInputException($"--url cannot be \"{text}\": write one such as http://localhost:8080/health");

        var nodes =
            cluster.Programs.Hosts.Nodes.Select(id => (Id: id, Policy: cluster.Programs.Containers[id])).ToList();
        var published = nodes.SelectMany(static node => (node.Policy.Network?.Ports ?? [])
            .Select(port => (Node: node.Policy.Network!.SharedWith ?? node.Id, port.Published, port.Target))).ToList();
        if (url.IsLoopback && published.Find(port => port.Published == url.Port) is { Published: > 0 } found)
            return new(found.Node, found.Target, url);
        if (nodes.Find(node => node.Policy.Aliases.Append(cluster.NameOf(node.Id)).Append($"{node.Id}")
            .Contains(url.Host, StringComparer.OrdinalIgnoreCase)) is { Id.IsNone: false } named)
            return new(named.Policy.Network?.SharedWith ?? named.Id, url.Port, url);

        // The public name of a site leads to the user's machine too.
        if (url.Host.Contains('.', StringComparison.Ordinal) && url.HostNameType == UriHostNameType.Dns
            && published.Find(port => port.Published == url.Port) is { Published: > 0 } site)
            return new(site.Node, site.Target, url);
        var places = published.Select(static port => $"localhost:{port.Published}")
            .Concat(nodes.Select(node => cluster.NameOf(node.Id)));
        throw new BadInputException($"--url {text} leads to no service: use one of {string.Join(", ", places)}");
    }
}
