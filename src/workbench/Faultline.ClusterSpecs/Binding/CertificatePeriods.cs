using System.Buffers.Text;
using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.RegularExpressions;

namespace Faultline.Workbench.Binding;

/// <summary>Finds when the certificates in some bytes are valid: in PEM, Base64, DER, JKS or PKCS #12.</summary>
internal static partial class CertificatePeriods
{
    /// <summary>A file with more is a bundle of public authorities, and says nothing about the project.</summary>
    private const int MaxOwn = 20;

    /// <param name="content">The bytes of a file or a variable.</param>
    /// <param name="passwords">The passwords to try for PKCS #12.</param>
    public static List<(DateTimeOffset From, DateTimeOffset To)> In(byte[] content, IEnumerable<string> passwords)
    {
        var periods = Decoded(content).Concat(Decrypted(content, passwords)).SelectMany(InDer).ToList();
        return periods.Count > MaxOwn ? [] : periods;
    }

    /// <summary>Gets the bytes themselves, and what they have in Base64.</summary>
    private static IEnumerable<byte[]> Decoded(byte[] content)
    {
        var text = Encoding.Latin1.GetString(content).Replace(@"\n", "\n", StringComparison.Ordinal);
        return Encoded.Matches(text).Where(static part => Base64.IsValid(part.ValueSpan))
            .SelectMany(static part => Decoded(Convert.FromBase64String(part.Value))).Prepend(content);
    }

    private static IEnumerable<byte[]> Decrypted(byte[] content, IEnumerable<string> passwords)
    {
        var isPkcs12 = content is [0x30, 0x82, _, _, 2, 1, 3, ..];
        foreach (var password in isPkcs12 ? passwords : [])
        {
            try
            {
                using var certificate = X509CertificateLoader.LoadPkcs12(content, password);
                return [certificate.RawData];
            }
            catch (CryptographicException)
            {
                // It has another password.
            }
        }

        return [];
    }

    private static List<(DateTimeOffset, DateTimeOffset)> InDer(byte[] content)
    {
        var periods = new List<(DateTimeOffset, DateTimeOffset)>();
        foreach (Match found in Validity.Matches(Encoding.Latin1.GetString(content)))
        {
            try
            {
                var times = new AsnReader(content.AsMemory(found.Index), AsnEncodingRules.DER).ReadSequence();
                periods.Add((ReadTime(times), ReadTime(times)));
            }
            catch (AsnContentException)
            {
                // A damaged certificate is valid on no date.
            }
        }

        return periods;
    }

    private static DateTimeOffset ReadTime(AsnReader times) =>
        times.PeekTag() == Asn1Tag.UtcTime ? times.ReadUtcTime() : times.ReadGeneralizedTime();

    /// <summary>Gets the body of a PEM block, or a whole block that is in Base64 again.</summary>
    [GeneratedRegex(@"(?<=BEGIN CERTIFICATE-----)[A-Za-z0-9+/=\s]+|LS0tLS1CRUdJT[A-Za-z0-9+/=]+")]
    private static partial Regex Encoded { get; }

    /// <summary>Gets a sequence of two times (RFC 5280, section 4.1.2.5).</summary>
    [GeneratedRegex(@"\x30[\x1e\x20\x22](\x17\x0d[0-9]{12}Z|\x18\x0f[0-9]{14}Z){2}")]
    private static partial Regex Validity { get; }
}
