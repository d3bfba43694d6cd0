using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>The way of a packet.</summary>
/// <param name="Source">The sender's address, without a port.</param>
/// <param name="Target">The receiver's address.</param>
/// <param name="Interface">Where it leaves.</param>
/// <param name="Peer">The host that takes it; null for a group, or if no host has the address.</param>
/// <param name="Error">Why there is no way; 0 if there is one.</param>
internal readonly record struct Route(
    Endpoint Source, Endpoint Target, NetworkInterface Interface, NodeId? Peer, int Error = 0);

/// <summary>
/// The addresses of a host, and where it sends packets: to itself, its network or a group. It has no router.
/// </summary>
internal static class Routes
{
    /// <summary>The bits that all IPv4 addresses of multicast have in common.</summary>
    public const int GroupPrefix = 4;

    /// <summary>Gets the first of these addresses.</summary>
    public static Endpoint Groups => Endpoint.OfV4(0xe000_0000, 0);

    public static bool IsLoopback(this Endpoint address) => NetworkInterface.Loopback.Reaches(address);

    public static bool IsMulticast(this Endpoint address) =>
        address.IsV4 ? (address.V4 ^ Groups.V4) >> (32 - GroupPrefix) == 0 : address.Address >> 120 == byte.MaxValue;

    public static bool IsBroadcast(this ProgramHost host, Endpoint address) => address.IsV4
        && (address.V4 == uint.MaxValue || address.V4 == NetworkInterface.Ethernet(host).Broadcast.V4
            || address.V4 == NetworkInterface.Loopback.Broadcast.V4);

    /// <summary>Gets whether an address means many receivers.</summary>
    public static bool IsGroup(this ProgramHost host, Endpoint address) =>
        address.IsMulticast() || host.IsBroadcast(address);

    /// <summary>Gets whether an address is one of the host's own, or means any of them.</summary>
    public static bool Has(this ProgramHost host, Endpoint address) =>
        address.IsAny || address.IsLoopback() || (address.IsV4 && address.V4 == host.Address);

    /// <summary>Finds the way to an address.</summary>
    /// <param name="host">The sender's host.</param>
    /// <param name="own">The address to which the sender is bound.</param>
    /// <param name="target">The address.</param>
    /// <param name="chosen">The interface that the program has chosen for a group; null for none.</param>
    public static Route RouteTo(this ProgramHost host, Endpoint own, Endpoint target, NetworkInterface? chosen = null)
    {
        var (loopback, ethernet) = (NetworkInterface.Loopback, NetworkInterface.Ethernet(host));
        var isBound = !own.IsAny && !host.IsGroup(own);
        if (target.IsAny)
        {
            var itself = isBound ? own : target.IsV4 ? loopback.Address : NetworkInterface.SixLoopback;
            target = itself with { Port = target.Port };
        }

        if (own.IsV4 && !target.IsV4) return Failure(EAFNOSUPPORT);
        if (isBound && (own.IsV4 != target.IsV4 || !host.Has(own))) return Failure(ENETUNREACH);
        if (!target.IsV4)
        {
            return target.IsLoopback()
                ? new(NetworkInterface.SixLoopback, target, loopback, host.Host.Id)
                : Failure(ENETUNREACH);
        }

        var isGroup = host.IsGroup(target);
        var way = loopback.Reaches(target) ? loopback
            : !isGroup || ethernet.Reaches(target) ? ethernet
            : chosen ?? (own.IsLoopback() ? loopback : ethernet);
        var source = isBound ? own with { Port = 0 } : way.Address;
        if (!isGroup && host.Has(target)) return new(source, target, loopback, host.Host.Id);
        if (source.IsLoopback() && !way.IsLoopback) return Failure(EINVAL);
        if (isGroup) return new(source, target, way, null);
        var peer = host.Machine.Network.Gateway is null ? host.Stack.FindHost(target.V4) : host.Host.Id;
        return peer is not null || ethernet.Reaches(target) ? new(source, target, way, peer) : Failure(ENETUNREACH);

        static Route Failure(int error) => default(Route) with { Error = error };
    }
}
