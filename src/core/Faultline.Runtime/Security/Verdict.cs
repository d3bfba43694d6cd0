using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace Faultline.Runtime.Security;

/// <summary>Judges the certificate that the other end of one connection shows.</summary>
/// <param name="trust">The accepted authorities.</param>
/// <param name="expected">The required identity; null for any.</param>
internal sealed class Verdict(Trust trust, Identity? expected)
{
    private string? _objection;

    /// <summary>The identity, if the certificate is valid.</summary>
    public Identity? Peer { get; private set; }

    /// <summary>
    /// Whether the certificate shown is valid. The framework's own verdict does not count, since it does not know our authorities.
    /// </summary>
    public bool Accepts(X509Certificate? shown)
    {
        _objection = Judge(shown as X509Certificate2);
        return _objection is null;
    }

    /// <summary>The identity in a certificate that is shown outside of a handshake.</summary>
    /// <exception cref="AuthenticationException">The certificate is not valid; the message gives the reason.</exception>
    public Identity Identify(X509Certificate2? shown) =>
        Judge(shown) is { } objection ? throw new AuthenticationException(objection) : Peer!.Value;

    /// <summary>Throws the reason why the certificate was refused, if it was.</summary>
    public void ThrowObjection()
    {
        if (_objection is not null) throw new AuthenticationException(_objection);
    }

    /// <summary>Complains of the time, with the clock's reading: often that is what is wrong.</summary>
    private string? ObjectionToTime(X509Certificate2 certificate)
    {
        var now = trust.Clock.GetUtcNow();
        foreach (var one in trust.Authorities.Where(authority => authority.Subject == certificate.Issuer).Prepend(certificate))
        {
            if (new DateTimeOffset(one.NotBefore) is var since && now < since)
                return $"the certificate of \"{one.Subject}\" begins on {since:u}, and this machine's clock says {now:u}: set the clock";
            if (Trust.EndOf(one) is var end && now > end)
                return $"the certificate of \"{one.Subject}\" expired on {end:u}, and this machine's clock says {now:u}";
        }

        return null;
    }

    private string? Judge(X509Certificate2? certificate)
    {
        if (certificate is null) return "the peer sent no certificate";
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.AddRange(trust.Authorities);
        chain.ChainPolicy.VerificationTime = trust.Clock.GetUtcNow().LocalDateTime;
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.DisableCertificateDownloads = true;
        if (!chain.Build(certificate))
        {
            if (ObjectionToTime(certificate) is { } wrongTime) return wrongTime;
            var faults = chain.ChainStatus.Select(static status => status.StatusInformation.Trim().TrimEnd('.'));
            return $"the certificate of \"{certificate.Subject}\" is not valid: {string.Join("; ", faults)}";
        }

        if (Names.IdentityOf(certificate) is not { } identity)
            return $"the certificate of \"{certificate.Subject}\" does not name a node, client or user";
        if (expected is { } wanted && wanted != identity) return $"the certificate belongs to {identity}, not to {wanted}";
        Peer = identity;
        return null;
    }
}
