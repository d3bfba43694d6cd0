using System.Buffers.Binary;
using System.Diagnostics;
using System.Globalization;
using System.Text;
using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Dns.Zones;
using Faultline.Model.Randomness;

namespace Faultline.Internet.Tests.Dns;

/// <summary>Zone files as other servers read them: RFC 1035, section 5, and BIND.</summary>
public sealed class ZoneFileTests
{
    private const string Head = "$ORIGIN example.org.\n@ 3600 SOA ns1 h 1 2 3 4 5\n@ NS ns1.example.net.\n";

    private static readonly DnsName Origin = DnsName.Parse("example.org.");

    [Theory]
    [InlineData("h A 192.168.1.10", "C0A8010A")]
    [InlineData("h AAAA 2001:db8::192.0.2.1", "20010DB80000000000000000C0000201")]
    [InlineData("h TXT \"caf\\195\\169\" caf\u00E9", "05636166C3A905636166C3A9")]
    [InlineData("h TXT v=DKIM1\\;k=rsa", "0D763D444B494D313B6B3D727361")]
    [InlineData("h TXT a\\ b \"a\\\"b\" \"\"", "036120620361226200")]
    [InlineData("h TXT a\"b\"c", "016101620163")]
    [InlineData("h TXT \"\\#\" 1", "01230131")]
    [InlineData("h TYPE1 \\# 4 0102 0304", "01020304")]
    [InlineData("h TYPE16 \\# 4 01020103", "01020103")]
    [InlineData("h SPF \"v=spf1 -all\"", "0B763D73706631202D616C6C")]
    [InlineData("h HINFO PC \"Unix V\"", "02504306556E69782056")]
    [InlineData("h DS 60485 5 1 ( 2BB183AF5F22588179A53B0A\n98631FAD1A292118 )", "EC4505012BB183AF5F22588179A53B0A98631FAD1A292118")]
    [InlineData("h SSHFP 4 3 abcd", "0403ABCD")]
    [InlineData("h TLSA 3 1 1 abcd", "030101ABCD")]
    [InlineData("h DNSKEY 256 3 5 AQID", "01000305010203")]
    [InlineData("h DNAME a.test.", "0161047465737400")]
    [InlineData("h NAPTR 100 50 \"s\" \"http+I2L\" \"\" _http._tcp.a.test.", "00640032017308687474702B49324C00055F68747470045F7463700161047465737400")]
    [InlineData("h URI 10 1 \"ftp://a/\"", "000A00016674703A2F2F612F")]
    [InlineData("h LOC 42 21 54 N 71 06 18 W -24m 30m", "0033161389172DD070BE15F000988D20")]
    [InlineData("h LOC 52 14 05.5 N 00 08 50 E 10", "001216138B3558BC8008165000989A68")]
    [InlineData("h HTTPS 0 a.test.", "00000161047465737400")]
    [InlineData(
        "h HTTPS 1 . port=8443 alpn=\"h2,h3\" ipv4hint=192.0.2.1 no-default-alpn key65000=a\\001 mandatory=port,alpn",
        "000100000000040001000300010006026832026833000200000003000220FB00040004C0000201FDE800026101")]
    [InlineData("h SVCB 16 a.test. alpn=f\\\\\\092oo\\\\,bar,h2", "001001610474657374000001000C08665C6F6F2C626172026832")]
    public void Data_of_each_type_is_read(string record, string expected)
    {
        var zone = ZoneFile.Parse(Head + record);

        Assert.Equal(expected, Convert.ToHexString(DataOf(Assert.Single(zone.Records, static found => found.Type != DnsType.Ns))));
    }

    [Theory]
    [InlineData("www 60 A 192.0.2.1\napi A 192.0.2.2", "api", 60)]
    [InlineData("$TTL 1h\nwww 60 A 192.0.2.1\napi A 192.0.2.2", "api", 3600)]
    [InlineData("www 60 A 192.0.2.1\n$TTL 1h30m\napi A 192.0.2.2", "api", 5400)]
    [InlineData("www 60 A 192.0.2.1\n 70 A 192.0.2.2", "www", 60)]
    [InlineData("www 60 A 192.0.2.1\nx 5 A 192.0.2.1\nwww 70 A 192.0.2.2", "www", 70)]
    public void A_record_without_a_time_to_live_has_the_last_stated_one(string records, string name, int expected) => Assert.All(
        ZoneFile.Parse(Head + records).Find(Origin.Child(name), DnsType.A), record => Assert.Equal(expected, record.Ttl));

    [Fact]
    public void Without_any_time_to_live_that_for_negative_answers_counts() => Assert.Equal(
        5, ZoneFile.Parse("$ORIGIN a.test.\n@ SOA ns1 h 1 2 3 4 5\nwww 60 A 192.0.2.1\napi A 192.0.2.2").Find(DnsName.Parse("api.a.test."), DnsType.A)[0].Ttl);

    [Theory]
    [InlineData("h A 192.168.001.010", "line 4: \"192.168.001.010\" is no IPv4 address: write four numbers without leading zeros")]
    [InlineData("h AAAA ::ffff:192.168.001.010", "is no IPv6 address")]
    [InlineData("h AAAA [2001:db8::1]:80", "is no IPv6 address")]
    [InlineData("x CNAME y\nx TXT z", "x.example.org. has a CNAME or DNAME record beside others")]
    [InlineData("x CNAME y\nx CNAME z", "x.example.org. has a CNAME or DNAME record beside others")]
    [InlineData("\"\" IN A 1.2.3.4", "line 4: a name is missing")]
    [InlineData("h \"\" A 1.2.3.4", "line 4: \"\" is no type of record")]
    [InlineData("h TXT \"\\300\"", "a backslash before a number that is not from 000 to 255")]
    [InlineData("h\\30 A 1.2.3.4", "a backslash before a number that is not from 000 to 255")]
    [InlineData("h RRSIG 1", "\"RRSIG\" is no type of record: write others by number, such as TYPE62")]
    [InlineData("h A,NS 1.2.3.4", "\"A,NS\" is no type of record")]
    [InlineData("h TYPE255 \\# 0", "\"TYPE255\" is no type of record")]
    [InlineData("h NS \\# 3 010203", "these bytes are no data of NS")]
    [InlineData("h TXT \\# 3 050102", "these bytes are no data of TXT")]
    [InlineData("h TXT \\# 0", "these bytes are no data of TXT")]
    [InlineData("h SRV \\# 6 000000000000", "these bytes are no data of SRV")]
    [InlineData("h DS 1 13 2 ABCD", "a digest of kind 2 has 32 bytes, and there are 2")]
    [InlineData("h A \\# 5 01020304", "needs 5 bytes as hexadecimal digits, and there are 4")]
    [InlineData("h 1h30 A 1.2.3.4", "\"1h30\" is no time")]
    [InlineData("@ DS 1 13 200 ABCD", "belongs to the zone above it")]
    [InlineData("h 60 60 A 1.2.3.4", "\"60\" is no type of record")]
    [InlineData("h HINFO one", "the line ends too soon")]
    [InlineData("$TTL 60 70", "\"70\" is too much for $TTL")]
    [InlineData("$GENERATE 1-9 h$ A 10.0.0.$", "named-compilezone")]
    [InlineData("h LOC 91 N 0 E 0m", "write a place such as 52 14 05 N 00 08 50 E 10m")]
    [InlineData("h HTTPS 1 . alpn", "alpn needs a value")]
    [InlineData("h HTTPS 1 . mandatory=port", "mandatory names port, which is not another parameter")]
    public void What_no_server_reads_is_refused(string records, string expected) => Assert.Contains(
        expected, Assert.Throws<FormatException>(() => ZoneFile.Parse(Head + records)).Message, StringComparison.Ordinal);

    [Fact]
    public void A_parameter_that_is_longer_than_any_record_is_refused() =>
        What_no_server_reads_is_refused($"h HTTPS 1 . key9={new string('x', 65_536)}", "key9 is longer than 65535 bytes");

    [Fact]
    public void A_file_must_name_its_zone() => Assert.Contains(
        "begin the file with $ORIGIN", Assert.Throws<FormatException>(static () => ZoneFile.Parse("@ 60 SOA ns1 h 1 2 3 4 5")).Message,
        StringComparison.Ordinal);

    [Fact]
    public void Drawn_files_mean_what_was_written()
    {
        for (var seed = 0UL; seed < 2_000; seed++)
        {
            var written = new WrittenZone(seed);
            Assert.Equal($"{seed}\n{written.Meaning}", $"{seed}\n{Read(written.Text)}");
        }
    }

    [Fact, Slow]
    public void Damaged_files_are_read_or_refused()
    {
        for (var seed = 0UL; seed < 20_000; seed++)
        {
            try
            {
                Read(Damaged(seed));
            }
            catch (FormatException)
            {
                // Anything else would end the server.
            }
        }
    }

    /// <summary>
    /// The same files, read by BIND. To compare many: <c>FAULTLINE_SEEDS=100000 dotnet test --project tests/Faultline.Internet.Tests
    /// --filter-method "*Bind_reads*"</c>.
    /// </summary>
    [Fact, Slow]
    public void Bind_reads_the_same_files_in_the_same_way()
    {
        var program = Programs.Find("named-compilezone", "bind9-utils");
        var seeds = ulong.Parse(Environment.GetEnvironmentVariable("FAULTLINE_SEEDS") ?? "30", CultureInfo.InvariantCulture);
        var differences = new List<string>();
        for (var seed = 0UL; seed < seeds && differences.Count < 10; seed++)
        {
            var written = new WrittenZone(seed);
            Compare(written.Text, written.Meaning, ReadByBind(program, written.Text));

            // BIND takes some files that are refused here, such as names beyond ASCII. What both take must mean the same.
            var damaged = Damaged(seed);
            if (ReadByBind(program, damaged) is not { } expected) continue;
            try
            {
                Compare(damaged, Read(damaged), expected);
            }
            catch (FormatException)
            {
                // Refused with a reason.
            }
        }

        Assert.True(differences.Count == 0, string.Join("\n\n", differences));

        void Compare(string text, string ours, string? theirs)
        {
            if (ours != theirs) differences.Add($"{text}\n--- here\n{ours}\n--- BIND\n{theirs}");
        }
    }

    private static string Read(string text)
    {
        var zone = ZoneFile.Parse(text, encoding: Encoding.Latin1);
        return WrittenZone.MeaningOf(zone.Records.Prepend(zone.Start).Select(static record => (record.Name, (int)record.Type, record.Ttl, DataOf(record))));
    }

    private static byte[] DataOf(DnsRecord record)
    {
        var buffer = new byte[record.Data.MaxLength];
        var writer = new DnsWriter(buffer, []);
        record.Data.Write(ref writer);
        return buffer[..writer.Length];
    }

    /// <summary>A drawn file with a few other characters.</summary>
    private static string Damaged(ulong seed)
    {
        var random = new Prng(StableHash.Mix(seed, 1));
        var text = new StringBuilder(new WrittenZone(seed).Text);
        for (var changes = 1 + random.Below(3); changes > 0; changes--)
        {
            var at = random.Below(text.Length);
            var letter = "()\"\\;@$.# \t\n0129aAnS\u00E9"[random.Below(21)];
            switch (random.Below(3))
            {
                case 0:
                    text[at] = letter;
                    break;
                case 1:
                    text.Insert(at, letter);
                    break;
                default:
                    text.Remove(at, Math.Min(1 + random.Below(6), text.Length - at));
                    break;
            }
        }

        return text.ToString();
    }

    /// <summary>The meaning of a file to BIND, which writes it in its own binary format; null if it refuses the file.</summary>
    private static string? ReadByBind(string program, string text)
    {
        var folder = Directory.CreateTempSubdirectory("faultline-zone-").FullName;
        try
        {
            File.WriteAllText(Path.Combine(folder, "zone"), text, Encoding.Latin1);
            string[] checks = ["-i", "none", .. "knmMrSTW".SelectMany(static letter => (string[])[$"-{letter}", "ignore"])];
            using var process = Process.Start(new ProcessStartInfo(program, [.. checks, "-F", "raw", "-o", "raw", "example.org", "zone"])
            {
                WorkingDirectory = folder,
                RedirectStandardOutput = true,
            })!;
            process.StandardOutput.ReadToEnd();
            process.WaitForExit();
            return process.ExitCode == 0 ? WrittenZone.MeaningOf(ReadRaw(File.ReadAllBytes(Path.Combine(folder, "raw")))) : null;
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>Reads BIND's binary format: after the header, each set with its length, class, type, time to live, count, name and data.</summary>
    private static IEnumerable<(DnsName Name, int Type, int Ttl, byte[] Data)> ReadRaw(byte[] raw)
    {
        const int header = 24;
        for (var at = header; at < raw.Length;)
        {
            var (type, ttl, count) = (Short(at + 6), Long(at + 10), Long(at + 14));
            var name = DnsName.FromBytes(Piece(at + 18));
            for (at += 20 + Short(at + 18); count > 0; count--)
            {
                yield return (name, type, ttl, Piece(at));
                at += 2 + Short(at);
            }
        }

        int Short(int place) => BinaryPrimitives.ReadUInt16BigEndian(raw.AsSpan(place));
        int Long(int place) => BinaryPrimitives.ReadInt32BigEndian(raw.AsSpan(place));
        byte[] Piece(int place) => raw[(place + 2)..(place + 2 + Short(place))];
    }
}
