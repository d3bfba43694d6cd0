using System.Text;
using Org.BouncyCastle.Tls;
using Org.BouncyCastle.Tls.Crypto;
using Org.BouncyCastle.Tls.Crypto.Impl.BC;
using static Org.BouncyCastle.Tls.CipherSuite;

namespace Faultline.Programs.Tls;

/// <summary>A server of TLS 1.2 and 1.3 with a certificate of the <see cref="Authority"/> for the asked name.</summary>
/// <param name="usualName">The name for clients that ask for none.</param>
/// <param name="seed">Decides all its random numbers.</param>
internal sealed class AnyNameServer(string usualName, byte[] seed) : AbstractTlsServer(new SeededCrypto(seed))
{
    public override TlsCredentials GetCredentials()
    {
        var asked = m_context.SecurityParameters.ClientServerNames?.FirstOrDefault();
        var name = asked is null ? usualName : Encoding.ASCII.GetString(asked.NameData);
        var own = Crypto.CreateCertificate(Authority.Issue(name));
        var chain = TlsUtilities.IsTlsV13(m_context)
            ? new Certificate([], [new CertificateEntry(own, extensions: null)])
            : new Certificate([own]);
        var algorithm = SignatureAndHashAlgorithm.GetInstance(HashAlgorithm.sha256, SignatureAlgorithm.ecdsa);
        return new BcDefaultTlsCredentialedSigner(
            new TlsCryptoParameters(m_context), (BcTlsCrypto)Crypto, Authority.ServerKey, chain, algorithm);
    }

    protected override int[] GetSupportedCipherSuites() =>
    [
        TLS_AES_128_GCM_SHA256, TLS_AES_256_GCM_SHA384,
        TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,
    ];
}
