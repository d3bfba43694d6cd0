using System.Collections.Concurrent;
using System.Text;
using Org.BouncyCastle.Asn1.Sec;
using Org.BouncyCastle.Asn1.X509;
using Org.BouncyCastle.Crypto;
using Org.BouncyCastle.Crypto.Generators;
using Org.BouncyCastle.Crypto.Operators;
using Org.BouncyCastle.Crypto.Parameters;
using Org.BouncyCastle.Math;
using Org.BouncyCastle.Security;
using Org.BouncyCastle.X509;
using Org.BouncyCastle.X509.Extension;

namespace Faultline.Programs.Tls;

/// <summary>The certificate authority of stubs. Its certificates have the same bytes in every run.</summary>
/// <remarks>Anybody can compute its key, so only the hosts of a run may ever trust it.</remarks>
internal static class Authority
{
    private const string Name = "CN=Faultline simulation only";

    private static readonly AsymmetricCipherKeyPair OwnKeys = KeysOf("authority"), ServerKeys = KeysOf("server");
    private static readonly ConcurrentDictionary<string, byte[]> Issued = new();

    /// <summary>Gets its own certificate in DER.</summary>
    public static byte[] Certificate { get; } = CreateOwn();

    /// <summary>Gets the private key of all certificates that it issues.</summary>
    public static AsymmetricKeyParameter ServerKey => ServerKeys.Private;

    /// <summary>Gets the certificate of a host name in DER.</summary>
    public static byte[] Issue(string host) => Issued.GetOrAdd(host, static host =>
    {
        var fields = new X509V3CertificateGenerator();
        var names = new GeneralNames(new GeneralName(GeneralName.DnsName, host));
        var purpose = new ExtendedKeyUsage(KeyPurposeID.id_kp_serverAuth);
        fields.SetSubjectDN(new X509Name("CN=Faultline stub"));
        fields.AddExtension(X509Extensions.SubjectAlternativeName, false, names);
        fields.AddExtension(X509Extensions.KeyUsage, true, new KeyUsage(KeyUsage.DigitalSignature));
        fields.AddExtension(X509Extensions.ExtendedKeyUsage, false, purpose);
        return Sign(fields, ServerKeys.Public, RandomOf($"certificate {host}"));
    });

    private static byte[] CreateOwn()
    {
        var fields = new X509V3CertificateGenerator();
        fields.SetSubjectDN(new X509Name(Name));
        fields.AddExtension(X509Extensions.BasicConstraints, true, new BasicConstraints(cA: true));
        fields.AddExtension(X509Extensions.KeyUsage, true, new KeyUsage(KeyUsage.KeyCertSign | KeyUsage.CrlSign));
        return Sign(fields, OwnKeys.Public, RandomOf(Name));
    }

    /// <summary>Since version 3.13, Python requires the identifiers of both keys.</summary>
    private static byte[] Sign(X509V3CertificateGenerator fields, AsymmetricKeyParameter key, SecureRandom random)
    {
        var subject = X509ExtensionUtilities.CreateSubjectKeyIdentifier(key);
        var issuer = X509ExtensionUtilities.CreateAuthorityKeyIdentifier(OwnKeys.Public);
        fields.AddExtension(X509Extensions.SubjectKeyIdentifier, false, subject);
        fields.AddExtension(X509Extensions.AuthorityKeyIdentifier, false, issuer);
        fields.SetSerialNumber(new BigInteger(sizeInBits: 96, random));
        fields.SetIssuerDN(new X509Name(Name));
        fields.SetNotBefore(DateTime.UnixEpoch.AddDays(1));
        fields.SetNotAfter(DateTime.UnixEpoch.AddYears(250));
        fields.SetPublicKey(key);
        return fields.Generate(new Asn1SignatureFactory("SHA256withECDSA", OwnKeys.Private, random)).GetEncoded();
    }

    private static AsymmetricCipherKeyPair KeysOf(string owner)
    {
        var generator = new ECKeyPairGenerator();
        generator.Init(new ECKeyGenerationParameters(SecObjectIdentifiers.SecP256r1, RandomOf(owner)));
        return generator.GenerateKeyPair();
    }

    private static SecureRandom RandomOf(string seed) => new SeededCrypto(Encoding.UTF8.GetBytes(seed)).SecureRandom;
}
