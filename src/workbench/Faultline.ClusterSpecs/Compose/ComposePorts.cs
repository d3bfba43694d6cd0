using System.Net;
using Faultline.Workbench.Readers;
using Faultline.Workbench.Scenarios;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Compose;

/// <summary>A port of a service that the user's machine reaches.</summary>
/// <param name="Address">The address of that machine; null for all.</param>
/// <param name="Published">Its port on that machine; null if the engine chooses one.</param>
/// <param name="Target">The service's own port.</param>
/// <param name="Protocol">Such as <c>tcp</c>.</param>
internal sealed record ComposePort(IPAddress? Address, int? Published, int Target, string Protocol);

/// <summary>Reads the key <c>ports</c>.</summary>
internal static class ComposePorts
{
    /// <summary>Gets each port of a service once, with its entry.</summary>
    public static IEnumerable<(ComposePort Port, YamlNode Entry)> Read(YamlMap service) => service.Items("ports")
        .SelectMany(item => Read(service, item).Select(port => (Port: port, item))).DistinctBy(static one => one.Port);

    /// <summary>Refuses a port that is published twice: the engine could not start the second container.</summary>
    public static void Validate(IEnumerable<ComposeService> services)
    {
        var taken = new Dictionary<(int, string), List<(IPAddress? Address, string Service)>>();
        foreach (var service in services)
        {
            foreach (var ((address, published, _, protocol), entry) in service.Ports)
            {
                if (published is not { } port) continue;
                var users = taken.TryGetValue((port, protocol), out var known) ? known : taken[(port, protocol)] = [];
                if (users.Find(user => Overlap(user.Address, address)).Service is { } other)
                {
                    throw service.Map.Error(
                        entry, $"{other} publishes port {port} already: give {service.Name} another port");
                }

                users.Add((address, service.Name));
            }
        }
    }

    private static bool Overlap(IPAddress? one, IPAddress? other) => one is null || other is null
        || (one.AddressFamily == other.AddressFamily && (one.Equals(other) || IsAny(one) || IsAny(other)));

    private static bool IsAny(IPAddress address) => address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any);

    private static IEnumerable<ComposePort> Read(YamlMap service, YamlNode item)
    {
        var (host, published, target, protocol) = item is YamlMappingNode mapping && service.Within(mapping) is var full
            ? (full.Word("host_ip") ?? "", full.Word("published") ?? "", full.Needed("target"), full.Word("protocol"))
            : Parts(service.TextOf(item));
        var (outer, inner) = (published.Length == 0 ? (First: 0, Count: 1) : Range(published), Range(target));
        IPAddress? address = null;
        if (outer.Count == 0 || inner.Count == 0 || (host.Length > 0 && !IPAddress.TryParse(host, out address))
            || (outer.First > 0 && inner.Count > 1 && outer.Count != inner.Count))
            throw service.Error(item, "write a port as 80, 8080:80, 127.0.0.1:8080:80 or 5000-5009:5000-5009/udp");

        // For one port, the engine takes any free one of a range.
        var isFixed = outer.First > 0 && outer.Count == inner.Count;
        return Enumerable.Range(0, inner.Count).Select(i => new ComposePort(
            address, isFixed ? outer.First + i : null, inner.First + i, protocol?.ToLowerInvariant() ?? "tcp"));
    }

    private static (string Host, string Published, string Target, string? Protocol) Parts(string text)
    {
        var halves = text.Split('/', 2);
        string[] parts = ["", .. halves[0].Split(':')];
        return (string.Join(':', parts[1..].SkipLast(2)), parts[^2], parts[^1], halves.ElementAtOrDefault(1));
    }

    /// <returns>No ports if the text is invalid.</returns>
    private static (int First, int Count) Range(string text) => text.Split('-') is { Length: <= 2 } ends
        && Parsers.Whole(0, ushort.MaxValue)(ends[0], out var first)
        && Parsers.Whole(first, ushort.MaxValue)(ends[^1], out var last)
            ? (first, last - first + 1)
            : default;
}
