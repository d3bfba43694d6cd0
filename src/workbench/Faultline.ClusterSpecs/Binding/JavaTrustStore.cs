using System.Net;
using System.Text;
using Org.BouncyCastle.Pkcs;
using Org.BouncyCastle.Security;

namespace Faultline.Workbench.Binding;

/// <summary>Adds a certificate to Java's file <c>cacerts</c>.</summary>
/// <remarks>It writes the format JKS itself, because the library stores the real time in each entry.</remarks>
internal static class JavaTrustStore
{
    private const string Password = "changeit";
    private const int Magic = unchecked((int)0xfeedfeed), Version = 2, TrustedCertificate = 2;

    /// <param name="store">A store in JKS or PKCS #12; empty for none.</param>
    /// <param name="certificate">The certificate in DER.</param>
    /// <returns>The new store, or the old one if that cannot be read.</returns>
    public static byte[] Add(byte[] store, byte[] certificate)
    {
        try
        {
            var entries = Read(store).OrderBy(static entry => entry.Alias, StringComparer.Ordinal);
            return Write([.. entries, ("faultline", certificate)]);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // The library reports other content with exceptions of many types.
            return store;
        }
    }

    private static IEnumerable<(string Alias, byte[] Certificate)> Read(byte[] store)
    {
        if (store.Length == 0) return [];
        using var content = new MemoryStream(store);
        if (store.AsSpan().StartsWith(Number(Magic)))
        {
            var old = new JksStore();
            old.LoadUnchecked(content);
            return old.Aliases.Select(alias => (alias, old.GetCertificate(alias).GetEncoded()));
        }

        var hasPassword = Org.BouncyCastle.Asn1.Pkcs.Pfx.GetInstance(store).MacData is not null;
        var modern = new Pkcs12StoreBuilder().Build();
        modern.Load(content, hasPassword ? Password.ToCharArray() : null);
        return modern.Aliases.Select(alias => (alias, modern.GetCertificate(alias).Certificate.GetEncoded()));
    }

    private static byte[] Write(List<(string Alias, byte[] Certificate)> entries)
    {
        var date = new byte[sizeof(long)];
        List<byte> store = [.. Number(Magic), .. Number(Version), .. Number(entries.Count)];
        foreach (var (alias, certificate) in entries)
        {
            store.AddRange([.. Number(TrustedCertificate), .. Text(alias), .. date]);
            store.AddRange([.. Text("X.509"), .. Number(certificate.Length), .. certificate]);
        }

        // The format prescribes these words in its checksum.
        byte[] summed = [.. Encoding.BigEndianUnicode.GetBytes(Password), .. "Mighty Aphrodite"u8, .. store];
        return [.. store, .. DigestUtilities.CalculateDigest("SHA-1", summed)];
    }

    private static byte[] Number(int value) => BitConverter.GetBytes(IPAddress.HostToNetworkOrder(value));

    private static byte[] Text(string text) =>
        [.. Number(Encoding.UTF8.GetByteCount(text))[2..], .. Encoding.UTF8.GetBytes(text)];
}
