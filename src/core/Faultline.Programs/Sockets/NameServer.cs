using System.Buffers.Binary;
using System.Net;
using System.Text;
using Faultline.Programs.Machines;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>Answers DNS queries (RFC 1035) with the names of containers, or else of <c>/etc/hosts</c>.</summary>
/// <remarks>It has the address of Docker's, and like that one takes no port away from programs.</remarks>
internal static class NameServer
{
    /// <summary>The content of <c>/etc/resolv.conf</c>.</summary>
    public const string Settings = "nameserver 127.0.0.11\n";

    private const int HeaderSize = 12, LongestLabel = 63, MaxFailedLookups = 20;

    /// <summary>So many addresses fit into the 512 bytes of a datagram, with the longest name.</summary>
    private const int MaxRecords = 15;

    /// <summary>The seconds for which Docker lets a resolver cache its answers.</summary>
    private const int DockersTimeToLive = 600;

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
        var name = string.Join('.', labels);
        var (code, all) = Find(host, name, type);
        if (type == AddressType) CountLookup(host, name, isFound: code == NoError);

        // Without an engine, a time to live of 0 keeps caches from hiding an outage.
        var life = new byte[sizeof(int)];
        if (host.Machine.Network.Containers is not null) BinaryPrimitives.WriteInt32BigEndian(life, DockersTimeToLive);
        var records = all.SelectMany(IEnumerable<byte> (data) =>
            [Compressed, HeaderSize, 0, (byte)type, 0, InternetClass, .. life, 0, (byte)data.Length, .. data]);
        return
        [
            .. query[..2], (byte)(IsResponse | (query[2] & WantsRecursion)), (byte)(HasRecursion | code),
            0, 1, 0, (byte)all.Length, 0, 0, 0, 0, .. query[HeaderSize..(end + 5)], .. records,
        ];
    }

    /// <summary>Gets the addresses of a name as the C library does: from <c>/etc/hosts</c>, or else from DNS.</summary>
    public static Endpoint[] Resolve(ProgramHost host, string name)
    {
        Endpoint[] found = [.. AddressesOf(name, InHostsFile(host))];
        if (name == "localhost") return [.. found, NetworkInterface.SixLoopback];
        if (found is []) found = [.. AddressesOf(name, Known(host) ?? [])];
        CountLookup(host, name, isFound: found is not []);
        return found;
    }

    private static void CountLookup(ProgramHost host, string name, bool isFound)
    {
        if (isFound)
        {
            host.FailedLookups.Remove(name);
            return;
        }

        host.Stack.Attempts++;
        host.Machine.Outside.AddUnknownName(host.Host.Id, name);
        if (host.FailedLookups.Count < MaxFailedLookups) host.FailedLookups.Add(name);
    }

    /// <summary>Gets the names that the server has for a host; null during an outage.</summary>
    private static (uint Address, IEnumerable<string> Names)[]? Known(ProgramHost host)
    {
        foreach (var outage in host.Stack.DnsOutages) outage.Add(EffectUnit.LookupsFailed, 1);
        return host.Stack.DnsOutages.Count > 0
            ? null
            : host.Machine.Network.Containers?.NamesFor(host) ?? [.. InHostsFile(host)];
    }

    private static IEnumerable<Endpoint> AddressesOf(
        string name, IEnumerable<(uint Address, IEnumerable<string> Names)> known)
    {
        var all = known.SelectMany(static host => host.Names, static (host, own) => (host.Address, Name: own)).ToList();
        var found = all.FindAll(entry => entry.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
        var wildcards = all.Where(entry => Outside.Stub.Covers(entry.Name, name));
        if (found.Count == 0) found.AddRange(wildcards.OrderBy(static entry => entry.Name.Length).TakeLast(1));
        return found.Select(static entry => Endpoint.OfV4(entry.Address, 0)).Distinct().Take(MaxRecords);
    }

    private static (byte Code, byte[][] Records) Find(ProgramHost host, string name, int type)
    {
        if (Known(host) is not { } known) return (ServerFailure, []);
        byte[][] addresses = [.. AddressesOf(name, known).Select(static address => KernelBytes.Four(address))];
        if (addresses is [_, ..]) return (NoError, type == AddressType ? addresses : []);

        // The name of a pointer has the lowest byte first, and so has this constructor.
        var owner = known
            .Where(one => name.Equals($"{new IPAddress(one.Address)}.in-addr.arpa", StringComparison.OrdinalIgnoreCase))
            .SelectMany(static one => one.Names).FirstOrDefault();
        return owner is null ? (NoSuchName, []) : (NoError, type == PointerType ? [Encode(owner)] : []);
    }

    private static IEnumerable<(uint Address, IEnumerable<string> Names)> InHostsFile(ProgramHost host)
    {
        foreach (var line in ReadNames(host).Split('\n'))
        {
            if (line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries) is [var first, _, ..] words
                && IPAddress.TryParse(first, out var ip) && Endpoint.Of(ip, 0) is { IsV4: true } address)
                yield return (address.V4, words[1..]);
        }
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
