using System.Buffers.Binary;
using System.Net;
using System.Text;
using Faultline.Programs.Machines;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>Answers the questions of DNS (RFC 1035) with the names in a host's <c>/etc/hosts</c>.</summary>
/// <remarks>It has the address of Docker's, and like that one takes no port away from programs.</remarks>
internal static class NameServer
{
    /// <summary>The content of <c>/etc/resolv.conf</c>.</summary>
    public const string Settings = "nameserver 127.0.0.11\n";

    private const int HeaderSize = 12, LongestLabel = 63;
    private const byte IsResponse = 0x80, WantsRecursion = 1, HasRecursion = 0x80, Compressed = 0xc0;
    private const byte NoError = 0, ServerFailure = 2, NoSuchName = 3;
    private const byte AddressType = 1, PointerType = 12, InternetClass = 1;

    public static Endpoint Address => Endpoint.OfV4(0x7f00000b, 53);

    /// <summary>Gets the response to a query; null if it is none.</summary>
    public static byte[]? Answer(ProgramHost host, ReadOnlySpan<byte> query)
    {
        var (labels, end) = (new List<string>(), HeaderSize);
        for (; end < query.Length && query[end] > 0; end += 1 + query[end])
        {
            if (query[end] > LongestLabel || end + query[end] >= query.Length) return null;
            labels.Add(Encoding.Latin1.GetString(query.Slice(end + 1, query[end])));
        }

        // Behind the name come its type and class.
        if (end + 5 > query.Length || (query[2] & IsResponse) != 0) return null;
        var type = BinaryPrimitives.ReadUInt16BigEndian(query[(end + 1)..]);
        var (code, data) = Find(host, string.Join('.', labels), type);

        // A time to live of 0 keeps caches from hiding an outage.
        byte[] record = data is null
            ? []
            : [Compressed, HeaderSize, 0, (byte)type, 0, InternetClass, 0, 0, 0, 0, 0, (byte)data.Length, .. data];
        return
        [
            .. query[..2], (byte)(IsResponse | (query[2] & WantsRecursion)), (byte)(HasRecursion | code),
            0, 1, 0, (byte)(data is null ? 0 : 1), 0, 0, 0, 0, .. query[HeaderSize..(end + 5)], .. record,
        ];
    }

    private static (byte Code, byte[]? Data) Find(ProgramHost host, string name, int type)
    {
        foreach (var outage in host.Stack.DnsOutages) outage.Add(EffectUnit.LookupsFailed, 1);
        if (host.Stack.DnsOutages.Count > 0) return (ServerFailure, null);
        foreach (var line in ReadNames(host).Split('\n'))
        {
            var words = line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
            if (words.Length < 2 || !IPAddress.TryParse(words[0], out var ip)) continue;
            if (ip.GetAddressBytes() is not [var a, var b, var c, var d] bytes) continue;
            if (words.Skip(1).Contains(name, StringComparer.OrdinalIgnoreCase))
                return (NoError, type == AddressType ? bytes : null);
            if (name.Equals($"{new IPAddress([d, c, b, a])}.in-addr.arpa", StringComparison.OrdinalIgnoreCase))
                return (NoError, type == PointerType ? Encode(words[1]) : null);
        }

        return (NoSuchName, null);
    }

    private static byte[] Encode(string name) =>
        Encoding.Latin1.GetBytes(string.Concat(name.Split('.').Select(static part => (char)part.Length + part)) + '\0');

    private static string ReadNames(ProgramHost host)
    {
        using var file = host.Sandbox.Files.Open("/etc/hosts", O_RDONLY);
        if (file is null) return "";
        var bytes = new byte[RandomAccess.GetLength(file)];
        return Encoding.UTF8.GetString(bytes, 0, RandomAccess.Read(file, bytes, 0));
    }
}
