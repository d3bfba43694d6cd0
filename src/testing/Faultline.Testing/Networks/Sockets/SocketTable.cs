using System.Net;
using Faultline.Simulation.Transport;
using Faultline.Testing.Driving;
using Faultline.Testing.Hosts;

namespace Faultline.Testing.Networks.Sockets;

/// <summary>The sockets of all simulated processes, by the numbers that the framework knows them by.</summary>
internal static class SocketTable
{
    /// <summary>No file of the machine has so high a number.</summary>
    private const int First = 1 << 30;

    private static readonly Dictionary<nint, MachineSocket> Sockets = [];
    private static readonly List<MachineSocket> Changed = [];
    private static Simulation? _simulation;
    private static int _last;

    /// <summary>Whether the framework has to be told of something.</summary>
    public static bool HasChanged => Changed.Count > 0;

    /// <summary>Forgets the sockets of an earlier simulation.</summary>
    public static void Begin(Simulation? simulation)
    {
        (_simulation, _last) = (simulation, First);
        Sockets.Clear();
        Changed.Clear();
    }

    /// <summary>The process whose code runs; the first client's for the test's own code.</summary>
    /// <returns>The process; null if the test has no client.</returns>
    public static HostProcess? Process() => _simulation is null ? null
        : _simulation.Turn ?? _simulation.Hosts.FirstOrDefault(static host => host.Id.IsClient)?.Process;

    /// <summary>Gives a socket a number.</summary>
    public static nint Add(MachineSocket socket)
    {
        Sockets.Add(++_last, socket);
        return _last;
    }

    /// <summary>The socket with a number; null if it is a file of the machine.</summary>
    public static MachineSocket? Find(nint number) => number > First ? Sockets.GetValueOrDefault(number) : null;

    /// <summary>Takes a socket's number from it.</summary>
    public static void Remove(nint number)
    {
        if (Sockets.Remove(number, out var socket)) Changed.Remove(socket);
    }

    /// <summary>The host with an address.</summary>
    /// <returns>The host; null if there is none, which makes the run fail.</returns>
    public static NodeId? Find(HostProcess process, IPEndPoint address)
    {
        if (IsOwn(address.Address)) return process.Host.Id;
        if (process.Network.Find(EndpointOf(address)) is { } host) return host;
        RealNetwork.Find($"a connection to {address}");
        return null;
    }

    /// <summary>An address as the kernel has it. All that mean the host itself are one.</summary>
    public static Endpoint EndpointOf(IPEndPoint address) =>
        Endpoint.Of(IsOwn(address.Address) ? IPAddress.Loopback : address.Address, address.Port);

    /// <summary>Remembers that something may have become possible on a socket.</summary>
    public static void Change(MachineSocket socket)
    {
        if (socket.Watch is not null && !Changed.Contains(socket)) Changed.Add(socket);
    }

    /// <summary>Takes the next socket that the framework is to be told of; null if there is none.</summary>
    public static MachineSocket? TakeChanged()
    {
        if (Changed.Count == 0) return null;
        var socket = Changed[0];
        Changed.RemoveAt(0);
        return socket;
    }

    private static bool IsOwn(IPAddress address) =>
        IPAddress.IsLoopback(address) || address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any);
}
