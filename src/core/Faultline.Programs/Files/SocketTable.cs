using System.Globalization;
using System.Runtime.InteropServices;
using Faultline.Programs.Machines;
using Faultline.Programs.Sockets;
using Faultline.Simulation.Transport;
using static System.FormattableString;

namespace Faultline.Programs.Files;

/// <summary>
/// The sockets and routes of a host as <c>/proc/net</c> lists them. Scripts ask <c>ss</c> or <c>netstat</c> whether a
/// server listens yet, and the kernel knows no simulated socket.
/// </summary>
internal static class SocketTable
{
    private const string Folder = "/proc/net/";

    /// <summary>The real list has none where there is no route.</summary>
    private const string RouteHeading =
        "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT";

    /// <summary>Gets whether a file is one of these lists.</summary>
    public static bool Has(string path) => path.StartsWith(Folder, StringComparison.Ordinal)
        && path[Folder.Length..] is "tcp" or "tcp6" or "udp" or "udp6" or "unix" or "route" or "if_inet6";

    /// <summary>Gets the content of a list, with the heading of the real one.</summary>
    public static string Text(ProgramProcess reader, string path, string real)
    {
        var (name, ethernet) = (path[Folder.Length..], NetworkInterface.Ethernet(reader.Host));
        if (name == "if_inet6") return "00000000000000000000000000000001 01 80 10 80       lo\n";
        var (family, kind) = (name[^1] == '6' ? AF_INET6 : AF_INET, name[0] == 't' ? SOCK_STREAM : SOCK_DGRAM);
        var lines = name switch
        {
            "route" =>
                [RouteLine(ethernet.Network, NetworkInterface.Prefix), RouteLine(Routes.Groups, Routes.GroupPrefix)],
            "unix" => SocketsOf(reader).OfType<UnixSocket>().Select(UnixLine),
            _ => SocketsOf(reader).Where(one => one.Family == family && one.Kind == kind)
                .Where(static one =>
                    one is { IsListening: true } or { Peer: not null } or DatagramSocket { Own.Port: > 0 })
                .Select(InternetLine),
        };
        return string.Join('\n', [name == "route" ? RouteHeading : real.Split('\n')[0], .. lines, ""]);
    }

    private static IEnumerable<SimulatedSocket> SocketsOf(ProgramProcess reader) => ProcessFamily.Of(reader.Host)
        .SelectMany(static process => Enumerable.Range(0, process.Files.Count).Select(i => process.Files[i]))
        .OfType<SimulatedSocket>().Distinct();

    private static string InternetLine(SimulatedSocket socket, int index)
    {
        var state = (socket as InternetStream)?.Tcp.State
            ?? (socket.Peer is null ? TcpState.Close : TcpState.Established);
        var ends = $"{Text(socket.Own)} {Text(socket.Peer ?? new SocketAddress(socket.Family))}";
        var queues = Invariant($"{socket.Unsent:X8}:{socket.Available:X8}");
        var (number, rest) = (socket.Number, socket.IsStream ? "1 0 100 0 0 10 0" : "2 0 0");
        return Invariant($"{index,4}: {ends} {(int)state:X2} {queues} 00:00000000 00000000 0 0 {number} {rest}");
    }

    private static string UnixLine(UnixSocket socket)
    {
        var (flags, state) = (socket.IsListening ? 0x10000 : 0, socket.Peer is null ? 1 : 3);
        var name = socket.Own.Path is { } path ? " " + path.Replace('\0', '@') : "";
        return Invariant($"{0:X16}: 00000002 00000000 {flags:X8} {socket.Kind:X4} {state:X2} {socket.Number,5}{name}");
    }

    private static string RouteLine(Endpoint network, int prefix)
    {
        var mask = Words(KernelBytes.Four(Endpoint.OfV4(uint.MaxValue << (32 - prefix), 0)));
        return $"eth0\t{Words(KernelBytes.Four(network))}\t00000000\t0001\t0\t0\t0\t{mask}\t0\t0\t0";
    }

    private static string Text(SocketAddress address)
    {
        var bytes = address.Family == AF_INET ? KernelBytes.Four(address.Endpoint) : KernelBytes.Six(address.Endpoint);
        return Invariant($"{Words(bytes)}:{address.Port:X4}");
    }

    private static string Words(byte[] bytes) => string.Concat(
        MemoryMarshal.Cast<byte, uint>(bytes).ToArray()
            .Select(static word => word.ToString("X8", CultureInfo.InvariantCulture)));
}
