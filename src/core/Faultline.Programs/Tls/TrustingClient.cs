using System.Net;
using System.Text;
using Org.BouncyCastle.Tls;
using static Org.BouncyCastle.Tls.CipherSuite;

namespace Faultline.Programs.Tls;

/// <summary>A client of TLS 1.2 and 1.3 that accepts any certificate. It reaches only the hosts of its run.</summary>
internal sealed class TrustingClient(string server, byte[] seed)
    : DefaultTlsClient(new SeededCrypto(seed)), TlsAuthentication
{
    public override TlsAuthentication GetAuthentication() => this;

    public void NotifyServerCertificate(TlsServerCertificate serverCertificate)
    {
    }

    public TlsCredentials? GetClientCredentials(CertificateRequest certificateRequest) => null;

    protected override IList<ProtocolName> GetProtocolNames() => [ProtocolName.Http_1_1];

    protected override IList<ServerName>? GetSniServerNames() =>
        IPAddress.TryParse(server, out _) ? null : [new(NameType.host_name, Encoding.ASCII.GetBytes(server))];

    protected override int[] GetSupportedCipherSuites() =>
    [
        .. base.GetSupportedCipherSuites().Union(
            [TLS_AES_256_GCM_SHA384, TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384, TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384]),
    ];
}
