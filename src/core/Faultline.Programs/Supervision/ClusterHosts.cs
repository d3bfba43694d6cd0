using Faultline.Simulation.Transport;

namespace Faultline.Programs.Supervision;

/// <summary>Creates the hosts of a cluster, with their addresses and the names by which they know each other.</summary>
internal static class ClusterHosts
{
    /// <summary>Gives each host its sandbox and its program, which does not start yet.</summary>
    public static (Supervisor[] Nodes, Supervisor[] Clients) Add(ProgramHosts hosts, ProgramCluster cluster)
    {
        var world = hosts.Machine.World;
        ProgramOptions[] commands = [.. new[] { cluster.Setup, cluster.Finally }.OfType<ProgramOptions>()];
        var all = world.Cluster.Nodes.Zip(cluster.Nodes)
            .Concat(world.Cluster.Clients.Zip(cluster.Clients.Select(client => client with { Commands = commands })))
            .Select(host => (Id: host.First, Program: host.Second, Address: cluster.AddressIn(host.First),
                Policy: cluster.Containers.GetValueOrDefault(host.First, ContainerOptions.Plain))).ToArray();
        var names = string.Concat(all.Select(static host => $"{host.Address} " + (host.Policy.Name is [_, ..] name
            ? string.Join(' ', new[] { host.Program.HostName ?? name, name }.Union(host.Policy.Aliases))
            : $"{host.Id} {host.Program.HostName}") + "\n"));
        cluster.Watch?.Packets?.Begin(hosts.Machine.Epoch, all.Select(static host =>
            (host.Address, host.Policy.Name is [_, ..] name ? name : host.Program.HostName ?? $"{host.Id}")));
        var added = Array.ConvertAll(all, host =>
        {
            NetworkStack.Of(world, host.Id).Assign(Endpoint.Of(host.Address, 0).V4);
            var supervisor = hosts.Add(host.Id, host.Program, names);
            supervisor.Policy = host.Policy;
            return supervisor;
        });
        return (added[..cluster.Nodes.Count], added[cluster.Nodes.Count..]);
    }
}
