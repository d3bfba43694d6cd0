using System.Net;
using System.Net.Security;
using System.Reflection;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Faultline.Testing.Driving;
using Faultline.Testing.Interposition;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;

namespace Faultline.Testing.Web;

/// <summary>The certificates of simulated hosts, and the authority that has signed them. Clients in the simulation trust it.</summary>
/// <remarks>It is the same in all processes, and so is the file with the authorities that OpenSSL trusts.</remarks>
internal static class SimulatedCertificates
{
    /// <summary>The variable that names the file of the certificates that are trusted.</summary>
    public const string TrustVariable = "SSL_CERT_FILE";

    private const BindingFlags Inside = BindingFlags.Instance | BindingFlags.NonPublic | BindingFlags.Public;
    private const ulong Seed = 0xCE27_1F1C_A7E5;

    /// <summary>Whether a client accepts a certificate: as others do, or since the authority of the simulation has signed it.</summary>
    public static readonly RemoteCertificateValidationCallback IsTrusted = static (_, certificate, _, errors) =>
        errors == SslPolicyErrors.None
        || (errors == SslPolicyErrors.RemoteCertificateChainErrors && certificate is X509Certificate2 one
            && one.IssuerName.RawData.AsSpan().SequenceEqual(Authority!.Value.SubjectName.RawData));

    private static readonly DateTimeOffset End = new(9999, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly Lazy<X509Certificate2> Authority = new(static () => ProcessRandomness.Apart(Seed, CreateAuthority));

    /// <summary>The path of the authority's certificate. Another build of the simulator may have another authority.</summary>
    public static string TrustFile { get; } = Path.Combine(
        Path.GetTempPath(), $"faultline-{Environment.UserName}-{Environment.Version}-{Build}-authority.pem");

    private static string Build => typeof(SimulatedCertificates).Module.ModuleVersionId.ToString("N")[..8];

    private static (string Names, X509Certificate2 Certificate)? _last;

    /// <summary>Gives a server the certificate, wherever the application sets none.</summary>
    public static void AddTo(KestrelServerOptions kestrel, Simulation simulation)
    {
        kestrel.ConfigureHttpsDefaults(https => Choose(https, kestrel, simulation));

        // Kestrel forgets these defaults when the application sets its own, and looks for a developer's certificate then.
        typeof(KestrelServerOptions).GetProperty("DevelopmentCertificate", Inside)?.SetValue(kestrel, Of(simulation));
        typeof(KestrelServerOptions).GetProperty("IsDevelopmentCertificateLoaded", Inside)?.SetValue(kestrel, true);
    }

    /// <summary>A certificate for all hosts of a simulation.</summary>
    public static X509Certificate2 Of(Simulation simulation)
    {
        var names = string.Join(' ', [.. simulation.Names.All, .. simulation.Hosts.Select(static one => one.Address)]);
        if (_last is not { } last || last.Names != names)
            _last = last = (names, ProcessRandomness.Apart(Seed + 1, () => Create(simulation)));
        return last.Certificate;
    }

    /// <summary>
    /// Chooses at each handshake, because names and addresses change. Kestrel prefers a selector to the application's
    /// certificates and their chains, so these are put first here.
    /// </summary>
    private static void Choose(HttpsConnectionAdapterOptions https, KestrelServerOptions kestrel, Simulation simulation)
    {
        var selector = https.ServerCertificateSelector = (_, _) => Own().Certificate ?? Of(simulation);
        https.OnAuthenticate = (_, tls) =>
        {
            if (https.ServerCertificateSelector != selector || Own() is not ({ } own, { Count: > 0 } chain)) return;
            tls.ServerCertificateSelectionCallback = null;
            tls.ServerCertificateContext = SslStreamCertificateContext.Create(own, chain, offline: true);
        };

        (X509Certificate2? Certificate, X509Certificate2Collection? Chain) Own() => https.ServerCertificate is { } own
            ? (own, https.ServerCertificateChain)
            : (Setting<X509Certificate2>("DefaultCertificate"),
                Setting<X509Certificate2Collection>("DefaultCertificateChain"));

        T? Setting<T>(string name) => kestrel.ConfigurationLoader is { } loader
            ? (T?)loader.GetType().GetProperty(name, Inside)?.GetValue(loader)
            : default;
    }

    private static X509Certificate2 CreateAuthority()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=Authority of the simulation", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        var authority = request.CreateSelfSigned(DateTimeOffset.UnixEpoch, End);

        // The file is the simulator's, and not the host's whose code asks for it.
        Border.Cross(() => Store(authority));
        return authority;
    }

    private static void Store(X509Certificate2 authority)
    {
        if (Environment.GetEnvironmentVariable(TrustVariable) == TrustFile && !File.Exists(TrustFile))
        {
            var file = Path.GetTempFileName();
            File.WriteAllText(file, authority.ExportCertificatePem());
            File.Move(file, TrustFile, overwrite: true);
        }
    }

    private static X509Certificate2 Create(Simulation simulation)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=Hosts of the simulation", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName("localhost");
        names.AddIpAddress(IPAddress.Loopback);
        foreach (var name in simulation.Names.All) names.AddDnsName(name);
        foreach (var host in simulation.Hosts) names.AddIpAddress(host.Address);

        request.CertificateExtensions.Add(names.Build());
        using var signed = request.Create(Authority.Value, DateTimeOffset.UnixEpoch, End, [1]);
        return signed.CopyWithPrivateKey(key);
    }
}
