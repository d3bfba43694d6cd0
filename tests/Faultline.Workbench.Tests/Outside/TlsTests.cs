using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Faultline.Exploring.Copies;
using Faultline.Programs.Tls;
using Faultline.Workbench.Binding;
using Org.BouncyCastle.Security;

namespace Faultline.Workbench.Tests.Outside;

public sealed class TlsTests
{
    [Fact]
    public void A_connection_that_is_copied_at_each_step_has_the_same_bytes()
    {
        var copied = Talk(static ends =>
            (TlsSession[])GraphCopy.Of(ends, static part => TlsSession.IsConstant(part) ? part : null).Copy);

        Assert.Equal(Talk(static ends => ends), copied);
    }

    [Fact]
    public void No_damaged_hello_opens_a_connection_or_throws()
    {
        foreach (var hello in Wire.Mutations(TlsSession.Connect("a.test", [1]).TakeOutput(), 300))
        {
            var server = TlsSession.Accept("a.test", [2]);

            Assert.Empty(server.Decrypt(hello));
            Assert.False(server.IsOpen);
        }
    }

    [Theory]
    [InlineData(0x13, 0x01)]
    [InlineData(0xC0, 0x2B)]
    [InlineData(0xCC, 0xA9)]
    public void No_damaged_connection_or_wrong_secret_gives_data_or_throws(byte suiteHigh, byte suiteLow)
    {
        byte[] hello = [22, 3, 3, 0, 41, 2, 0, 0, 37, 3, 3, .. new byte[32], 0, suiteHigh, suiteLow];
        byte[] response = [.. hello, 20, 3, 3, 0, 1, 1, 23, 3, 3, 0, 30, .. new byte[30], 23, 3, 3, 0, 2, 0, 0];
        foreach (var (index, damaged) in Wire.Mutations(response, 300).Index())
        {
            var log = new KeyLog();
            var tls = new LoggedTls(hello);
            log.Watch(tls.ClientRandom, tls.AddSecret);
            tls.Add(isOfClient: false, damaged);
            foreach (var label in new[] { "CLIENT_RANDOM", "SERVER_TRAFFIC_SECRET_0" })
                log.Add($"{label} {new string('0', 64)} {new string('a', 2 + (2 * (index % 70)))}");

            Assert.True(tls.HasSecret);
            Assert.Null(tls.Read());
        }
    }

    [Fact]
    public void A_trust_store_of_Java_keeps_its_certificates()
    {
        using var own = X509CertificateLoader.LoadCertificate(Authority.Issue("own.test"));
        var old = new JksStore();
        old.SetCertificateEntry("own", new(own.RawData));
        using var saved = new MemoryStream();
        old.Save(saved, "changeit");
        var extended = new JksStore();

        extended.Load(new MemoryStream(JavaTrustStore.Add(saved.ToArray(), Authority.Certificate)), "changeit");

        Assert.Equal(["faultline", "own"], extended.Aliases.Order());
    }

    [Fact]
    public void The_period_of_a_certificate_is_found_in_each_format()
    {
        using var key = ECDsa.Create();
        var from = new DateTimeOffset(2031, 5, 6, 7, 8, 9, TimeSpan.Zero);
        using var certificate = new CertificateRequest("CN=a", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(from, from.AddYears(30));
        var pem = certificate.ExportCertificatePem();
        string[] texts =
        [
            pem, pem.ReplaceLineEndings(@"\n"), pem.ReplaceLineEndings("\r\n    "),
            $"cert: {Convert.ToBase64String(Encoding.UTF8.GetBytes(pem))}",
        ];
        byte[][] forms =
        [
            .. texts.Select(Encoding.UTF8.GetBytes), certificate.RawData, JavaTrustStore.Add([], certificate.RawData),
            certificate.Export(X509ContentType.Pkcs12, "pw"),
        ];

        Assert.All(forms, form => Assert.Equal([(from, from.AddYears(30))], CertificatePeriods.In(form, ["", "pw"])));
        Assert.All(
            Wire.Mutations(forms[0], 2000), static form => Assert.True(CertificatePeriods.In(form, []).Count < 2));
    }

    private static List<byte> Talk(Func<TlsSession[], TlsSession[]> copy)
    {
        TlsSession[] ends = [TlsSession.Connect("a.test", [1]), TlsSession.Accept("a.test", [2])];
        List<byte> wire = [], received = [];
        for (byte step = 0; step < 6; step++)
        {
            ends = copy(ends);
            var sender = ends[step % 2];
            if (sender.IsOpen) sender.Encrypt([step]);
            var bytes = sender.TakeOutput();
            wire.AddRange(bytes);
            received.AddRange(ends[1 - (step % 2)].Decrypt(bytes));
        }

        Assert.Equal([2, 3, 4, 5], received);
        return wire;
    }
}
