using System.Runtime.InteropServices;
using Faultline.Programs.Machines;
using Faultline.Programs.Sockets;
using Faultline.Simulation.Transport;
using static Faultline.Programs.Sockets.KernelBytes;

namespace Faultline.Programs.Calls;

/// <summary>The <c>ioctl</c> of sockets: about their buffers, and about interfaces (<c>netdevice(7)</c>).</summary>
internal static class SocketControlCalls
{
    /// <summary>The size of <c>ifreq</c>: a name, and one value.</summary>
    private const int RequestSize = 40;

    /// <returns>The result; null for a request that is not known.</returns>
    public static long? Ioctl(ProgramThread thread, SimulatedSocket socket)
    {
        (_, int request, ulong address) = thread.Arguments;
        switch (request)
        {
            case (int)FIONREAD:
                return socket.IsListening ? -EINVAL : Give(socket.Available);
            case SIOCOUTQ:
                return socket is InternetStream { IsListening: true } ? -EINVAL : Give(socket.Unsent);
            case SIOCOUTQNSD when socket is InternetStream { Tcp.Connection: var connection }:
                var inFlight = connection?.Outbound is { } outbound ? outbound.Highest - outbound.Acknowledged : 0;
                return socket.IsListening ? -EINVAL : Give((int)Math.Max(0, socket.Unsent - inFlight));
            case SIOCATMARK when socket.IsStream:
                return Give(socket is InternetStream { Urgent.Distance: 0 } ? 1 : 0);
            case SIOCGIFCONF:
                return List(thread, address);
            case SIOCSIFFLAGS or SIOCSIFADDR or SIOCSIFNETMASK or SIOCSIFMTU:
                if (thread.Tracee.Read(address, new byte[RequestSize]) < RequestSize) return -EFAULT;
                thread.Differs("a change of an interface", "fails with EPERM");
                return -EPERM;
            case SIOCETHTOOL:
                thread.Differs(nameof(SIOCETHTOOL), "fails with EOPNOTSUPP");
                return -EOPNOTSUPP;
            default:
                return Describe(request, NetworkInterface.Loopback) is null ? null : Ask(thread, request, address);
        }

        long Give(int number) => thread.Tracee.TryWrite(address, number) ? 0 : -EFAULT;
    }

    private static long Ask(ProgramThread thread, int request, ulong address)
    {
        var given = new byte[RequestSize];
        if (thread.Tracee.Read(address, given) < RequestSize) return -EFAULT;
        var (name, index) = (ReadName(given.AsSpan(0, IFNAMSIZ - 1)), ReadInt(given.AsSpan(IFNAMSIZ)));
        var found = NetworkInterface.Find(
            thread.Machine.Network.HostOf(thread.Process),
            one => request == SIOCGIFNAME ? one.Index == index : one.Name == name);
        if (found is not { } wanted) return -ENODEV;
        byte[] answer = [.. Field(wanted.Name, IFNAMSIZ), .. Describe(request, wanted)!];
        return thread.Tracee.Write(address, answer) ? 0 : -EFAULT;
    }

    /// <summary>Gets the value of an <c>ifreq</c>; null for a request that has none.</summary>
    private static byte[]? Describe(int request, NetworkInterface one) => request switch
    {
        SIOCGIFNAME or SIOCGIFINDEX => Bytes(one.Index),
        SIOCGIFFLAGS => Bytes((ushort)one.Flags),
        SIOCGIFADDR or SIOCGIFDSTADDR => AddressOf(one.Address),
        SIOCGIFBRDADDR => AddressOf(one.IsLoopback ? default : one.Broadcast),
        SIOCGIFNETMASK => AddressOf(NetworkInterface.Mask),
        SIOCGIFMETRIC => Bytes(0),
        SIOCGIFMTU => Bytes(one.Mtu),
        SIOCGIFHWADDR => [.. Bytes(one.HardwareKind), .. one.HardwareAddress],
        SIOCGIFTXQLEN => Bytes(NetworkInterface.QueueLength),
        SIOCGIFMAP => new byte[RequestSize - IFNAMSIZ],
        _ => null,
    };

    /// <summary>Fills an <c>ifconf</c>. Without a buffer, it tells the size of one.</summary>
    private static long List(ProgramThread thread, ulong address)
    {
        if (!thread.Tracee.TryRead(address, out Listing list)) return -EFAULT;
        byte[] bytes =
        [
            .. NetworkInterface.All(thread.Machine.Network.HostOf(thread.Process))
                .Take(list.Buffer == 0 ? int.MaxValue : list.Room / RequestSize)
                .SelectMany(EntryOf),
        ];
        var isWritten = list.Buffer == 0 || thread.Tracee.Write(list.Buffer, bytes);
        return isWritten && thread.Tracee.TryWrite(address, bytes.Length) ? 0 : -EFAULT;
    }

    private static byte[] EntryOf(NetworkInterface one) =>
        [.. Field(one.Name, IFNAMSIZ), .. AddressOf(one.Address), .. Bytes(0L)];

    private static byte[] AddressOf(Endpoint address) => new SocketAddress(AF_INET, address).ToBytes();

    /// <summary>The kernel's <c>ifconf</c>.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Listing(int Room, ulong Buffer);
}
