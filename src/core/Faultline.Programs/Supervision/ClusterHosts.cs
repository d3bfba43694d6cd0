using System.Net;
using Faultline.Programs.Sockets;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Supervision;

/// <summary>Creates the hosts of a cluster, with their addresses and the names by which they know each other.</summary>
internal static class ClusterHosts
{
    /// <summary>The address of the user's machine if no client runs there.</summary>
    private static readonly IPAddress Gateway = IPAddress.Parse("10.1.0.254");

    /// <summary>Gives each host its sandbox and its program, which does not start yet.</summary>
    public static (Supervisor[] Nodes, Supervisor[] Clients) Add(ProgramHosts hosts, ProgramCluster cluster)
    {
        var world = hosts.Machine.World;
        hosts.Machine.LimitSetting =
            cluster.Nodes.Count == 0 ? static key => $"--{key.Replace('_', '-')}" : static key => $"`{key}`";
        ProgramOptions[] commands = [.. new[] { cluster.Setup, cluster.Finally }.OfType<ProgramOptions>()];
        var all = world.Cluster.Nodes.Zip(cluster.Nodes)
            .Concat(world.Cluster.Clients.Zip(cluster.Clients.Select(client => client with { Commands = commands })))
            .Select(host => new Planned(host.First, host.Second, cluster.AddressIn(host.First),
                cluster.Containers.GetValueOrDefault(host.First, ContainerOptions.Plain))).ToArray();
        var names = string.Concat(all.Select(static host => $"{host.Address} " + (host.Policy.Name is [_, ..] name
            ? string.Join(' ', new[] { host.Program.HostName ?? name, name }.Union(host.Policy.Aliases))
            : $"{host.Id} {host.Program.HostName}") + "\n"));
        var usersMachine = Array.Find(all, static host => host.Policy.Network is null)?.Address ?? Gateway;
        var networks = hosts.Machine.Network.Containers = all.Any(static host => host.Policy.Network is not null)
            ? new ContainerNetworks(world.Random("names"), usersMachine)
            : null;
        cluster.Watch?.Packets?.Begin(hosts.Machine.Epoch, all.Select(static host =>
            (host.Address, host.Policy.Name is [_, ..] name ? name : host.Program.HostName ?? $"{host.Id}")));
        var added = Array.ConvertAll(all, host =>
        {
            NetworkStack.Of(world, host.Id).Assign(Endpoint.Of(host.Address, 0).V4);
            var owner = Array.Find(all, other => other.Id == host.Policy.Network?.SharedWith) ?? host;
            var supervisor = hosts.Add(host.Id, host.Program, NamesOfContainer(owner, usersMachine) ?? names);
            supervisor.Policy = host.Policy;
            networks?.Add(supervisor.Host, host.Policy.Network, () => supervisor.HasName);
            return supervisor;
        });
        hosts.Machine.Outside.ServeEngine = new Engine.EngineApi(hosts.Machine, added).Serve;
        return (added[..cluster.Nodes.Count], added[cluster.Nodes.Count..]);
    }

    /// <summary>Gets the lines of a container's <c>/etc/hosts</c>. It finds other hosts through DNS.</summary>
    private static string? NamesOfContainer(Planned host, IPAddress usersMachine) => host.Policy.Network is not { } own
        ? null
        : string.Concat(own.ExtraHosts.Append((Name: host.Program.HostName ?? $"{host.Id}", host.Address))
            .Select(line => $"{line.Address ?? usersMachine} {line.Name}\n"));

    private sealed record Planned(NodeId Id, ProgramOptions Program, IPAddress Address, ContainerOptions Policy);
}
