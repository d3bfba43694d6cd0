using System.Buffers.Binary;
using System.Globalization;
using System.Net.Sockets;
using Faultline.Internet.Dns.Wire;

namespace Faultline.Internet.Dns.Zones;

/// <summary>Reads the data of an HTTPS or SVCB record, such as <c>1 . alpn=h2,h3 port=8443</c> (RFC 9460).</summary>
internal static class ServiceText
{
    private const int Mandatory = 0;
    private const int Alpn = 1;
    private const int NoDefaultAlpn = 2;
    private const int Port = 3;
    private const int Ipv4Hint = 4;
    private const int Ech = 5;
    private const int Ipv6Hint = 6;

    /// <summary>The names of parameters, by their numbers.</summary>
    private static readonly string[] Names = ["mandatory", "alpn", "no-default-alpn", "port", "ipv4hint", "ech", "ipv6hint", "dohpath"];

    /// <summary>Reads the parameters.</summary>
    /// <param name="words">The words after the target.</param>
    /// <param name="priority">The priority; 0 for an alias.</param>
    /// <param name="target">The name of the service; the root for the record's own name.</param>
    /// <param name="octetsOf">Reads a text.</param>
    public static byte[] Read(Queue<ZoneWord> words, ushort priority, DnsName target, Func<string, byte[]> octetsOf)
    {
        var parameters = new SortedDictionary<int, byte[]>();
        while (words.TryDequeue(out var word))
        {
            var equals = word.Text.IndexOf('=');
            var (name, value) = equals < 0 ? (word.Text, "") : (word.Text[..equals], word.Text[(equals + 1)..]);

            // A value in quotes is a word of its own.
            if (equals >= 0 && value.Length == 0 && words.TryPeek(out var next) && next.IsQuoted) value = words.Dequeue().Text;
            var key = KeyOf(name);
            var bytes = ValueOf(key, value, octetsOf);
            if (bytes.Length > ushort.MaxValue) throw new FormatException($"{name} is longer than {ushort.MaxValue} bytes");
            if (!parameters.TryAdd(key, bytes)) throw new FormatException($"{name} is there twice");
        }

        foreach (var pair in parameters.GetValueOrDefault(Mandatory, []).Chunk(sizeof(ushort)))
            if (BinaryPrimitives.ReadUInt16BigEndian(pair) is var key && (key == Mandatory || !parameters.ContainsKey(key)))
                throw new FormatException($"mandatory names {NameOf(key)}, which is not another parameter of the record");
        if (parameters.ContainsKey(NoDefaultAlpn) && !parameters.ContainsKey(Alpn)) throw new FormatException("no-default-alpn needs alpn");
        return
        [
            .. Short(priority), .. target.Bytes,
            .. parameters.SelectMany(static pair => (byte[])[.. Short(pair.Key), .. Short(pair.Value.Length), .. pair.Value]),
        ];
    }

    private static byte[] ValueOf(int key, string text, Func<string, byte[]> octetsOf)
    {
        if (text.Length == 0 != (key == NoDefaultAlpn) && key < Names.Length)
            throw new FormatException($"{NameOf(key)} {(key == NoDefaultAlpn ? "takes no value" : "needs a value")}");
        var items = text.Split(',');
        return key switch
        {
            Mandatory => [.. items.Select(KeyOf).Distinct().Order().SelectMany(Short)],
            Alpn => [.. Protocols(octetsOf(text)).SelectMany(static name => (byte[])[(byte)name.Length, .. name])],
            Port => ushort.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var port)
                ? Short(port)
                : throw new FormatException($"port cannot be \"{text}\""),
            Ipv4Hint => [.. items.SelectMany(static item => Address(item, AddressFamily.InterNetwork))],
            Ipv6Hint => [.. items.SelectMany(static item => Address(item, AddressFamily.InterNetworkV6))],
            Ech => Convert.FromBase64String(text),
            _ => octetsOf(text),
        };
    }

    /// <summary>Splits the names of protocols at commas. A backslash protects a comma, or another backslash.</summary>
    private static List<byte[]> Protocols(byte[] text)
    {
        var (names, name) = (new List<byte[]>(), new List<byte>());
        for (var at = 0; at <= text.Length; at++)
        {
            if (at == text.Length || text[at] == ',')
            {
                if (name.Count is 0 or > byte.MaxValue)
                    throw new FormatException("alpn needs names of 1 to 255 bytes with commas between them");
                names.Add([.. name]);
                name.Clear();
                continue;
            }

            if (text[at] == '\\' && at + 1 < text.Length) at++;
            name.Add(text[at]);
        }

        return names;
    }

    private static byte[] Address(string text, AddressFamily family) =>
        AddressText.TryParse(text, out var address) && address.AddressFamily == family
            ? address.GetAddressBytes()
            : throw new FormatException($"\"{text}\" is no IPv{(family == AddressFamily.InterNetwork ? 4 : 6)} address");

    private static int KeyOf(string name)
    {
        if (Array.IndexOf(Names, name) is >= 0 and var known) return known;
        return name.StartsWith("key", StringComparison.Ordinal) && name is not ['k', 'e', 'y', '0', _, ..]
            && ushort.TryParse(name.AsSpan(3), NumberStyles.None, CultureInfo.InvariantCulture, out var key)
            ? key
            : throw new FormatException($"\"{name}\" is no parameter: write others by number, such as key65000=value");
    }

    private static string NameOf(int key) => key < Names.Length ? Names[key] : FormattableString.Invariant($"key{key}");

    private static byte[] Short(int number) => [(byte)(number >> 8), (byte)(number & 0xFF)];
}
