using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sockets;

namespace Faultline.Programs.Files;

/// <summary>
/// The TCP sockets of a host as <c>/proc/net/tcp</c> lists them. Scripts ask <c>ss</c> or <c>netstat</c> whether a server listens yet, and
/// the kernel knows no simulated socket.
/// </summary>
internal static class SocketTable
{
    /// <summary>Gets the family of the sockets that a file lists; null for any other file.</summary>
    public static AddressFamily? FamilyOf(string path) => path switch
    {
        "/proc/net/tcp" or "/proc/self/net/tcp" => AF_INET,
        "/proc/net/tcp6" or "/proc/self/net/tcp6" => AF_INET6,
        _ => null,
    };

    /// <summary>Gets a line for each socket that listens or is connected.</summary>
    public static string Lines(ProgramProcess reader, AddressFamily family)
    {
        var (lines, listed) = (new StringBuilder(), new HashSet<InternetStream>());
        var threads = reader.Machine.Threads.Where(thread => thread.Process.Host == reader.Host)
            .Where(static thread => thread.State != RunState.Zombie);
        foreach (var thread in threads.DistinctBy(static thread => thread.Process))
        {
            for (var i = 0; i < thread.Process.Files.Count; i++)
            {
                if (thread.Process.Files[i] is not InternetStream socket || socket.Family != family) continue;
                if (!(socket.IsReachable || socket.IsConnected) || !listed.Add(socket)) continue;

                // By the number of the real socket behind it, readers find its process. All lines have the same length in each run.
                var link = SandboxFiles.PathOf(thread.Tracee, i) ?? "";
                var number = string.Concat(link.Where(char.IsAsciiDigit));
                var state = (int)socket.Tcp.State;
                lines.Append(CultureInfo.InvariantCulture, $"{listed.Count - 1,4}: {Text(socket.Own)} {Text(socket.Peer)} {state:X2} ");
                lines.Append(CultureInfo.InvariantCulture, $"00000000:00000000 00:00000000 00000000 0 0 {number,10} 1 0 100 0 0 10 0\n");
            }
        }

        return lines.ToString();
    }

    private static string Text(SocketAddress address)
    {
        var ip = BinaryPrimitives.ReverseEndianness(address.Ip).ToString("X8", CultureInfo.InvariantCulture);
        if (address.Family == AF_INET6)
            ip = (address.IsSixLoopback ? "01000000" : address.Ip == 0 ? "" : "FFFF0000" + ip).PadLeft(32, '0');
        return FormattableString.Invariant($"{ip}:{address.Port:X4}");
    }
}
