using System.Globalization;
using Faultline.Internet.Dns.Wire;

namespace Faultline.Internet.Dns.Zones;

/// <summary>
/// Zones for simulated users. An address contains the number of the change that created it, so that checks know how old an answer is.
/// </summary>
internal sealed class GeneratedZones(DnsWorld world)
{
    /// <summary>The first serial number, so close to the maximum that it wraps around in most runs.</summary>
    public const uint FirstSerial = uint.MaxValue - 10;

    /// <summary>Each seventh name but for the most popular ones is an alias of the one before it, which is in another zone.</summary>
    private const int AliasEvery = 7;

    /// <summary>The names of the zones.</summary>
    public IReadOnlyList<DnsName> Origins { get; } = [.. Enumerable.Range(0, world.Settings.Zones).Select(static zone =>
        DnsName.Parse(zone == 0 ? "example.test." : string.Create(CultureInfo.InvariantCulture, $"example{zone}.test.")))];

    private int Zones => Origins.Count;

    /// <summary>The name of a host, from 0; the lowest are the most popular.</summary>
    public DnsName NameOf(int host) => Origins[host % Zones]
        .Child(host < Zones ? "www" : string.Create(CultureInfo.InvariantCulture, $"w{host / Zones}"));

    /// <summary>The host to whose address a name resolves; -1 if there is no such name.</summary>
    public int HostOf(DnsName name)
    {
        for (var zone = 0; zone < Zones; zone++)
        {
            if (!name.Parent.Equals(Origins[zone])) continue;
            var label = name.ToString().Split('.')[0];
            var place = label == "www" ? 0
                : label[0] != 'w' || !int.TryParse(label.AsSpan(1), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                || number == 0 ? -1 : number;
            var host = (place * Zones) + zone;
            return place < 0 || host >= world.Settings.Names ? -1 : IsAlias(host) ? host - 1 : host;
        }

        return -1;
    }

    /// <summary>The address that a host has since a change of its zone; 0 for the one that it had at first.</summary>
    public static byte[] AddressAt(int change) => [10, (byte)(change >> 16), (byte)((change >> 8) & 0xFF), (byte)(change & 0xFF)];

    /// <summary>The change at which an address was given; -1 if it never was.</summary>
    public static int ChangeOf(ReadOnlySpan<byte> address) =>
        address is [10, var high, var middle, var low] ? (high << 16) | (middle << 8) | low : -1;

    /// <summary>The host that a change gives a new address: a popular one more often than others.</summary>
    public int HostOfChange(int zone, int change)
    {
        var random = new Prng(StableHash.Mix((ulong)zone, (ulong)change));
        var host = (random.Below(1 + random.Below(HostsOf(zone))) * Zones) + zone;
        return IsAlias(host) ? zone : host;
    }

    public Zone Create(int zone)
    {
        var (origin, ttl) = (Origins[zone], world.Settings.Ttl);
        return new Zone(origin,
        [
            world.StartOf(origin, world.Primary, FirstSerial),
            .. DnsWorld.ServersOf(origin, world.Authorities, world.Settings.ServerTtl),
            new DnsRecord(origin, DnsType.Mx, ttl, new MailData(10, origin.Child("www"))),
            new DnsRecord(origin.Child("any").Child("*"), DnsType.A, ttl, new RawData(AddressAt(0))),
            .. Enumerable.Range(0, HostsOf(zone)).Select(place => RecordOf((place * Zones) + zone, 0)),
        ]);
    }

    /// <summary>Makes the change of a zone with a number, from 1.</summary>
    public void Change(int zone, Zone records, int number)
    {
        var host = HostOfChange(zone, number);
        records.Change(records.Find(NameOf(host), DnsType.A), [RecordOf(host, number)]);
    }

    private bool IsAlias(int host) => host >= Zones && host % AliasEvery == AliasEvery - 1;

    private int HostsOf(int zone) => ((world.Settings.Names - zone - 1) / Zones) + 1;

    private DnsRecord RecordOf(int host, int change) => IsAlias(host)
        ? new DnsRecord(NameOf(host), DnsType.Cname, world.Settings.Ttl, new HostData(NameOf(host - 1)))
        : new DnsRecord(NameOf(host), DnsType.A, world.Settings.Ttl, new RawData(AddressAt(change)));
}
