using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Faultline.Programs;
using Faultline.Workbench.Readers;

namespace Faultline.Workbench.Compose;

/// <summary>Gives each container its address. It has the same one on all its networks.</summary>
internal static class ComposeAddresses
{
    /// <summary>
    /// Gets the fixed address of each service, else a free one of its subnet, else the usual one of its host.
    /// </summary>
    /// <param name="file">The file.</param>
    /// <param name="nodes">The service of each container, n1 first.</param>
    public static IPAddress[] Of(ComposeFile file, IReadOnlyList<ComposeService> nodes)
    {
        var clients = file.Settings.Find("clients") is null ? 0 : Specs.ClusterSpec.MaxHosts;
        var taken =
            Enumerable.Range(1, clients).Select(static number => ProgramCluster.AddressOf(NodeId.Client(number)))
            .ToHashSet();
        foreach (var service in nodes.Where(service => service.Address is not null && !taken.Add(service.Address)))
            throw service.Map.ErrorAt(
                "networks", $"another host has the address {service.Address}: give {service.Name} its own");
        return [.. nodes.Select((service, place) => service.Address
            ?? From(FirstIn(file, service) ?? ProgramCluster.AddressOf(NodeId.Node(place + 1)), skip: 0)
                .First(taken.Add))];
    }

    /// <summary>The first two addresses of a subnet are its own and its gateway's.</summary>
    private static IPAddress? FirstIn(ComposeFile file, ComposeService service) => service.Networks
        .Select(static network => network.Name).DefaultIfEmpty("default")
        .SelectMany(name => file.Map.Part("networks").Part(name).Part("ipam").Maps("config"))
        .Select(static config => IPNetwork.TryParse(config.Word("ip_range") ?? config.Word("subnet"), out var subnet)
            && subnet.BaseAddress.AddressFamily == AddressFamily.InterNetwork
                ? From(subnet.BaseAddress, skip: 2).First()
                : null)
        .FirstOrDefault(static address => address is not null && ComposeService.IsOfHost(address));

    private static IEnumerable<IPAddress> From(IPAddress first, uint skip)
    {
        for (var next = unchecked(BinaryPrimitives.ReadUInt32BigEndian(first.GetAddressBytes()) + skip); ; next++)
            yield return new IPAddress(BinaryPrimitives.ReverseEndianness(next));
    }
}
