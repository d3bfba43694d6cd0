using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace Faultline.Runtime.Security;

/// <summary>An identity with its certificate, and the trusted authorities.</summary>
/// <remarks>
/// Credentials from a <see cref="KeyFolder"/> follow the changes of its files: new connections use renewed certificates and additional
/// authorities. Unusable files are ignored, and <see cref="Trouble"/> gives the reason.
/// </remarks>
public sealed class Credentials : IDisposable
{
    private readonly Lock _gate = new();
    private readonly KeyFolder? _folder;
    private volatile Proof _proof;
    private string? _seen;

    /// <summary>Creates credentials that do not change.</summary>
    /// <param name="identity">The identity.</param>
    /// <param name="certificate">The certificate with its key.</param>
    /// <param name="authority">The authority's certificate.</param>
    public Credentials(Identity identity, X509Certificate2 certificate, X509Certificate2 authority)
        : this(new Proof(identity, certificate, new Trust([authority], TimeProvider.System)))
    {
    }

    internal Credentials(KeyFolder folder, string seen, Proof proof)
        : this(proof) => (_folder, _seen) = (folder, seen);

    private Credentials(Proof proof) => _proof = proof;

    /// <summary>The identity.</summary>
    public Identity Identity => _proof.Identity;

    /// <summary>The id of the cluster. It stays the same when certificates are renewed or the authority is replaced.</summary>
    public string Cluster => _proof.Trust.Cluster;

    /// <summary>The certificate that expires first.</summary>
    public CertificateExpiry Expiry => Current().Expiry;

    /// <summary>Why changed files are not used; null if they are.</summary>
    public string? Trouble { get; private set; }

    /// <summary>Gets the identity in a certificate.</summary>
    /// <param name="shown">The certificate; null if none was presented.</param>
    /// <returns>The identity with its access rights.</returns>
    /// <exception cref="AuthenticationException">The certificate is not valid here; the message gives the reason.</exception>
    public Identity Identify(X509Certificate2? shown) => new Verdict(Current().Trust, null).Identify(shown);

    /// <summary>
    /// Creates the TLS options of one server connection with the same rules. Use <see cref="Identify"/> to get the client's identity.
    /// </summary>
    /// <returns>The options, for one connection.</returns>
    public SslServerAuthenticationOptions ForConnection()
    {
        var proof = Current();
        return OptionsOf(proof, new Verdict(proof.Trust, null));
    }

    /// <summary>Authenticates an accepted connection.</summary>
    /// <param name="stream">The connection, which the result owns.</param>
    /// <param name="cancellation">Cancels the handshake.</param>
    /// <returns>The encrypted stream and the identity of the peer.</returns>
    /// <exception cref="AuthenticationException">The peer is not known here; the message gives the reason.</exception>
    public async Task<(Stream Stream, Identity Peer)> AcceptAsync(Stream stream, CancellationToken cancellation)
    {
        var secure = new SslStream(stream);
        var proof = Current();
        var verdict = new Verdict(proof.Trust, null);
        try
        {
            await secure.AuthenticateAsServerAsync(OptionsOf(proof, verdict), cancellation).ConfigureAwait(false);
            return (secure, verdict.Peer!.Value);
        }
        catch
        {
            await secure.DisposeAsync().ConfigureAwait(false);
            verdict.ThrowObjection();
            throw;
        }
    }

    /// <summary>Authenticates an outgoing connection.</summary>
    /// <param name="stream">The connection, which the result owns.</param>
    /// <param name="peer">The expected identity of the peer.</param>
    /// <param name="cancellation">Cancels the handshake.</param>
    /// <returns>The encrypted stream.</returns>
    /// <exception cref="AuthenticationException">The peer has another identity; the message names it.</exception>
    public async Task<Stream> ConnectAsync(Stream stream, Identity peer, CancellationToken cancellation)
    {
        var secure = new SslStream(stream);
        var proof = Current();
        var verdict = new Verdict(proof.Trust, peer);
        try
        {
            await secure.AuthenticateAsClientAsync(
                new SslClientAuthenticationOptions
                {
                    EnabledSslProtocols = SslProtocols.Tls13,
                    TargetHost = peer.Name,
                    ClientCertificateContext = proof.Own,
                    RemoteCertificateValidationCallback = (_, shown, _, _) => verdict.Accepts(shown),
                    CertificateRevocationCheckMode = X509RevocationMode.NoCheck,
                },
                cancellation).ConfigureAwait(false);
            return secure;
        }
        catch
        {
            await secure.DisposeAsync().ConfigureAwait(false);
            verdict.ThrowObjection();
            throw;
        }
    }

    /// <inheritdoc />
    public void Dispose() => _proof.Certificate.Dispose();

    private static SslServerAuthenticationOptions OptionsOf(Proof proof, Verdict verdict) => new()
    {
        EnabledSslProtocols = SslProtocols.Tls13,
        ServerCertificateContext = proof.Own,
        ClientCertificateRequired = true,
        RemoteCertificateValidationCallback = (_, shown, _, _) => verdict.Accepts(shown),
        CertificateRevocationCheckMode = X509RevocationMode.NoCheck,
    };

    private Proof Current()
    {
        if (_folder is null) return _proof;
        lock (_gate)
        {
            // Renewed files are read once, whether they can be used or not.
            var seen = _folder.LookAt(Identity);
            if (seen == _seen) return _proof;
            _seen = seen;
            try
            {
                var renewed = _folder.Read(Identity);
                if (renewed.Trust.Cluster != Cluster) throw new SetupException($"{_folder.Path} has the keys of another cluster now");
                _proof = renewed;
                Trouble = null;
            }
            catch (SetupException error)
            {
                Trouble = error.Message;
            }

            return _proof;
        }
    }

    /// <summary>A certificate and the certificates trusted with it at one time. The garbage collector frees them when no handshake uses
    /// them.</summary>
    internal sealed record Proof(Identity Identity, X509Certificate2 Certificate, Trust Trust)
    {
        public SslStreamCertificateContext Own { get; } = SslStreamCertificateContext.Create(Certificate, [], offline: true);

        public CertificateExpiry Expiry { get; } = Trust.ExpiryOf(Identity, Certificate);
    }
}
