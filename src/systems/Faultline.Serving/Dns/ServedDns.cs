using System.Globalization;
using System.Net;
using System.Text;
using Faultline.Internet.Dns;
using Faultline.Internet.Dns.Zones;
using Faultline.Runtime;

namespace Faultline.Serving.Dns;

/// <summary>
/// The Domain Name System on loopback addresses: each node has its own address, and all have the same port. No node ever asks any other
/// server.
/// </summary>
internal sealed class ServedDns : ServedSystem
{
    private static readonly UTF8Encoding Strict = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    public override string Name => "dns";

    public override int DefaultPort => 15_353;

    public override RunningSystem Start(ServeRequest request)
    {
        Zone[] zones = [.. request.Files.Select(Read)];
        if (zones.GroupBy(static zone => zone.Origin).FirstOrDefault(static same => same.Count() > 1) is { } twice)
            throw new SetupException($"two files have the zone {twice.Key}: leave one out");
        var system = zones.Length == 0 ? new DnsSystem() : new DnsSystem(zones);
        var cluster = CreateCluster(system, NodesOf(system, request), 1, request.Options);
        var world = new DnsWorld(cluster);
        if (zones.Length > 0 && !world.Attacker.IsNone)
            throw new SetupException("the attacker knows only the generated zones: leave out the zone files, or the option attack");
        using var sockets = new OpenSockets<DnsSockets>();
        var addresses = new List<ServedAddress>();
        var port = request.Port;

        DnsSockets Open(NodeId node)
        {
            var own = new IPAddress(DnsWorld.AddressOf(node));
            return new DnsSockets(node, own, node == world.Resolvers[0] ? [request.Address, own] : [own], port);
        }

        // With any free port, the users' address says which one all others take.
        foreach (var node in cluster.Nodes.OrderBy(node => node != world.Resolvers[0]))
        {
            sockets.Add(node, Open(node));
            port = sockets[node].Port;
            var shown = node == world.Resolvers[0] ? request.Address : new IPAddress(DnsWorld.AddressOf(node));
            addresses.Add(new ServedAddress(RoleOf(world, node), new IPEndPoint(shown, port)) { Node = node });
        }

        var name = zones.Length == 0 ? "www.example.test" : $"{zones[0].Origin} SOA";
        var example = string.Create(CultureInfo.InvariantCulture, $"dig @{request.Address} -p {port} {name}");
        return sockets.Start(system, cluster, addresses, example, Restarts.Plain(Open));
    }

    private static Zone Read(string path)
    {
        var (text, encoding) = SetupException.Guard(path, () =>
        {
            InputLimits.CheckSize(new FileInfo(path).Length, InputLimits.ZoneBytes);
            try
            {
                return (File.ReadAllText(path, Strict), Encoding.UTF8);
            }
            catch (DecoderFallbackException)
            {
                // Texts are served as the bytes that the file has, whatever they mean.
                return (File.ReadAllText(path, Encoding.Latin1), Encoding.Latin1);
            }
        });
        try
        {
            return ZoneFile.Parse(text, encoding: encoding);
        }
        catch (FormatException error)
        {
            throw new SetupException($"{path}: {error.Message}", error);
        }
    }

    private static string RoleOf(DnsWorld world, NodeId node) =>
        node == world.Root ? "root"
        : node == world.TopLevel ? "top-level domain test."
        : node == world.Primary ? "primary"
        : world.Secondaries.Contains(node) ? "secondary"
        : node == world.Attacker ? "attacker"
        : "resolver";
}
