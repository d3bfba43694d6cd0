using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using Faultline.Internet.Dns;
using Faultline.Internet.Mail;
using Faultline.Runtime;
using Faultline.Runtime.Hosting;

namespace Faultline.Serving.Mail;

/// <summary>
/// Mail servers on loopback addresses. The first one accepts mail for every domain without a server of its own. Nothing leaves this
/// machine, except to servers that a file names.
/// </summary>
internal sealed class ServedMail : ServedSystem
{
    /// <summary>Numbers of nodes that stand for servers of others.</summary>
    private const int FirstOfOthers = 1000;

    public override string Name => "mail";

    public override int DefaultPort => 2525;

    public override RunningSystem Start(ServeRequest request)
    {
        var transports = request.Files.SelectMany(TransportFile.Read).ToArray();
        if (transports.GroupBy(static transport => transport.Key).FirstOrDefault(static same => same.Count() > 1) is { } twice)
            throw new SetupException($"two files have a server for {twice.Key}: leave one out");
        var nodes = transports.Select(static (transport, place) => (transport.Key, NodeId.Node(FirstOfOthers + place))).ToDictionary();
        var system = new MailSystem(nodes);

        // Tests send the same mail again and again, and expect each one to arrive.
        var options = new Dictionary<string, string>(request.Options);
        options.TryAdd("drop-doubles", "off");
        var cluster = CreateCluster(system, NodesOf(system, request), 1, options);
        var world = new MailWorld(cluster, nodes);
        var servers = new Dictionary<NodeId, IPEndPoint>();
        foreach (var (domain, server) in transports) servers.Add(nodes[domain], server);
        var loops = new ConcurrentDictionary<NodeId, NodeLoop>();
        using var sockets = new OpenSockets<MailSockets>();
        foreach (var node in cluster.Nodes) sockets.Add(node, new MailSockets(node, world.Settings, servers, loops));
        var addresses = Listen(world, request, sockets, servers);
        var port = addresses[0].Address.Port.ToString(CultureInfo.InvariantCulture);
        var example = $"swaks --server {request.Address} --port {port} --from a@x.test --to b@y.test";
        return sockets.Start(system, cluster, addresses, example, Restarts.Plain(Reopen));

        MailSockets Reopen(NodeId node)
        {
            var opened = new MailSockets(node, world.Settings, servers, loops);
            try
            {
                opened.ListenAs(sockets[node]);
                return opened;
            }
            catch (SetupException)
            {
                opened.Dispose();
                throw;
            }
        }
    }

    private static List<ServedAddress> Listen(
        MailWorld world, ServeRequest request, OpenSockets<MailSockets> sockets, Dictionary<NodeId, IPEndPoint> servers)
    {
        var first = sockets[world.Servers[0]];
        var mail = first.ListenForMail(new IPEndPoint(request.Address, request.Port));

        // Any password will do, so mailboxes are for this machine alone.
        var readers = first.ListenForReaders(new IPEndPoint(IPAddress.Loopback, request.Port == 0 ? 0 : request.Port + 1));
        List<ServedAddress> addresses =
        [
            new("mail (SMTP)", mail) { Node = world.Servers[0] },
            new("mailboxes (POP3)", readers) { Node = world.Servers[0] },
        ];
        foreach (var node in world.Servers.Concat(world.Relays))
        {
            var own = sockets[node].ListenForMail(new IPEndPoint(new IPAddress(DnsWorld.AddressOf(node)), mail.Port));
            servers.Add(node, own);
            addresses.Add(new ServedAddress(world.DomainOf(node) ?? "relay", own) { Node = node });
        }

        return addresses;
    }
}
