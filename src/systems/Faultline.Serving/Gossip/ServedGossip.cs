using System.Net;
using System.Net.Sockets;
using Faultline.Internet.Gossip;
using Faultline.Model.Operations;
using Faultline.Runtime;

namespace Faultline.Serving.Gossip;

/// <summary>Members on loopback addresses of their own. Serf and other programs with memberlist can join them.</summary>
internal sealed class ServedGossip : ServedSystem
{
    /// <summary>Each has two threads and two sockets.</summary>
    private const int MaxNodes = 250;

    private const int Tries = 20;

    public override string Name => "gossip";

    public override int DefaultPort => 17_946;

    public override RunningSystem Start(ServeRequest request)
    {
        var system = new GossipSystem();
        var count = request.Nodes ?? system.DefaultNodes;
        if (count < system.LeastNodes || count > MaxNodes)
            throw new SetupException($"{count} nodes are not possible: gossip is served with {system.LeastNodes} to {MaxNodes}");
        if (request.Files.Count > 0) throw new SetupException($"gossip serves no files: leave out {request.Files[0]}");
        if (!request.Address.Equals(IPAddress.Loopback))
            throw new SetupException("every node of gossip has a loopback address of its own: leave out --listen");
        var cluster = CreateCluster(system, count, 0, request.Options);
        for (var tries = 1; ; tries++)
        {
            try
            {
                return Start(system, cluster, new ServedNames(count, request.Port > 0 ? request.Port : FreePort()));
            }
            catch (SetupException) when (request.Port == 0 && tries < Tries)
            {
                // The port is free on one address, and not on all.
            }
        }
    }

    private static RunningSystem Start(GossipSystem system, Cluster cluster, ServedNames names)
    {
        using var sockets = new OpenSockets<GossipSockets>();
        var settings = new GossipSettings(cluster.Options);
        var isTable = settings.Protocol == GossipSettings.Kademlia;
        var watch = new MembershipWatch(cluster.Nodes.Count, knowsAll: settings.Protocol == GossipSettings.Swim);
        foreach (var node in cluster.Nodes) sockets.Add(node, new GossipSockets(node, names, watch.Report));
        ServedAddress[] addresses =
        [
            .. cluster.Nodes.Take(settings.Seeds).Select(node =>
                new ServedAddress($"{node} (seed)", GossipSockets.AddressOf(names, node)) { Node = node }),
        ];
        var restarts = new Restarts(
            node => new GossipSockets(node, names, watch.Report), watch, watch.News, watch.OnKilled,
            isTable ? ReadAboutValue : ReadAnnouncement,
            isTable
                ? "Type `put KEY VALUE` to store a value, and `get KEY` to find it."
                : "Type `say hello` to announce something to all.");
        return sockets.Start(system, cluster, addresses, $"serf agent -bind 127.0.0.1 -join {addresses[0].Address}", restarts);
    }

    private static Announce? ReadAnnouncement(string command) =>
        command.StartsWith("say ", StringComparison.Ordinal) ? new Announce(command["say ".Length..].Trim()) : null;

    private static KvOperation? ReadAboutValue(string command) => command.Split(' ', 3, StringSplitOptions.RemoveEmptyEntries) switch
    {
        ["put", var key, var value] => new KvPut(key, value),
        ["get", var key] => new KvGet(key),
        _ => null,
    };

    private static int FreePort()
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return ((IPEndPoint)socket.LocalEndPoint!).Port;
    }
}
