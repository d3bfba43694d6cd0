using System.Collections.Concurrent;
using System.Net;
using Faultline.Internet.Dns;
using Faultline.Internet.Phone;
using Faultline.Runtime;

namespace Faultline.Serving.Phone;

/// <summary>Switches on loopback addresses, for phones that speak SIP.</summary>
internal sealed class ServedPhone : ServedSystem
{
    public override string Name => "phone";

    public override int DefaultPort => 15_060;

    public override RunningSystem Start(ServeRequest request)
    {
        if (request.Files.Count > 0) throw new SetupException($"{request.Files[0]} cannot be used: phone serves no files");
        var phones = new PhoneAddresses(!IPAddress.IsLoopback(request.Address));
        var system = new PhoneSystem(phones);
        var cluster = CreateCluster(system, NodesOf(system, request), 0, request.Options);
        using var sockets = new OpenSockets<PhoneSockets>();
        var addresses = new List<ServedAddress>();
        var switches = new ConcurrentDictionary<NodeId, PhoneSockets>();
        PhoneSockets Open(NodeId node, IPEndPoint address) =>
            switches[node] = new PhoneSockets(node, address, phones, switches);

        foreach (var node in cluster.Nodes)
        {
            var own = sockets.Count == 0 ? request.Address : new IPAddress(DnsWorld.AddressOf(node));
            var opened = Open(node, new IPEndPoint(own, request.Port));
            sockets.Add(node, opened);
            phones.Add(node, opened.Address);
            addresses.Add(new($"switch of numbers {node.Number:000}xxxx", opened.Address) { Node = node });
        }

        var example = $"sipp -sn uac {addresses[0].Address} -i {request.Address} -r 10 -m 100";
        var restarts = Restarts.Plain(node => Open(node, switches[node].Address));
        return sockets.Start(system, cluster, addresses, example, restarts);
    }
}
