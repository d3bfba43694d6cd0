using System.Globalization;

namespace Faultline.Programs.Http;

/// <summary>The cookies of one user (RFC 6265).</summary>
/// <remarks>It has no clock: a cookie stays until its server replaces it, or sends it again as expired.</remarks>
internal sealed class CookieJar
{
    private const int MaxCookies = 300;

    private static readonly string[] DateFormats = ["d MMM yyyy H:mm:ss", "d MMM yy H:mm:ss"];

    private readonly List<Cookie> _cookies = [];

    public IEnumerable<string> Names => _cookies.Select(static cookie => cookie.Name);

    /// <summary>Stores and removes the cookies that a response sets.</summary>
    /// <param name="url">The URL of its request.</param>
    /// <param name="response">The response.</param>
    /// <param name="service">The service that the URL names. It gets its cookies under all its names.</param>
    public void Take(Uri url, HttpMessage response, NodeId? service = null)
    {
        var now = DateOf(response["Date"]) ?? ProgramDate.Usual;
        foreach (var (name, value) in response.Fields)
        {
            if (name.Equals("Set-Cookie", StringComparison.OrdinalIgnoreCase)) Set(url, service, value, now);
        }
    }

    /// <summary>Gets the value of the header <c>Cookie</c> for a URL; null if it has no cookies.</summary>
    public string? HeaderFor(Uri url, NodeId? service = null)
    {
        var pairs = _cookies.Where(cookie => cookie.IsFor(url, service))
            .OrderByDescending(static cookie => cookie.Path.Length)
            .Select(static cookie => $"{cookie.Name}={cookie.Value}").ToList();
        return pairs.Count == 0 ? null : string.Join("; ", pairs);
    }

    private void Set(Uri url, NodeId? service, string text, DateTimeOffset now)
    {
        var parts = text.Split(';').Select(static part => part.Split('=', 2, StringSplitOptions.TrimEntries)).ToList();
        if (parts[0] is not [{ Length: > 0 } name, var value] || text.Any(char.IsControl)) return;
        var attributes = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        foreach (var part in parts.Skip(1)) attributes[part[0]] = part.ElementAtOrDefault(1) ?? "";

        var domain = attributes.GetValueOrDefault("Domain", "").TrimStart('.').ToLowerInvariant();
        if (domain is not "" && !IsIn(url.Host, domain)) return;
        var path = attributes.GetValueOrDefault("Path", "");
        if (!path.StartsWith('/')) path = PathOf(url)[..Math.Max(1, PathOf(url).LastIndexOf('/'))];
        var cookie = new Cookie(name, value, domain is "" ? url.Host : domain, path)
        {
            HasSubdomains = domain is not "",
            IsSecure = attributes.ContainsKey("Secure"),
            Service = service,
        };

        _cookies.RemoveAll(
            old => old.Name == name && old.Path == path && (old.Domain == cookie.Domain || old.IsOf(service)));
        if (!IsExpired(attributes, now)) _cookies.Add(cookie);
        if (_cookies.Count > MaxCookies) _cookies.RemoveAt(0);
    }

    private static bool IsExpired(Dictionary<string, string> attributes, DateTimeOffset now) =>
        long.TryParse(attributes.GetValueOrDefault("Max-Age"), CultureInfo.InvariantCulture, out var seconds)
            ? seconds <= 0
            : DateOf(attributes.GetValueOrDefault("Expires")) <= now;

    private static DateTimeOffset? DateOf(string? text)
    {
        var words = (text ?? "").Split([' ', '-', ','], StringSplitOptions.RemoveEmptyEntries).Skip(1).Take(4);
        var isDate = DateTimeOffset.TryParseExact(
            string.Join(' ', words), DateFormats, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal,
            out var date);
        return isDate ? date : null;
    }

    private static string PathOf(Uri url) => url.AbsolutePath is "" ? "/" : url.AbsolutePath;

    private static bool IsIn(string host, string domain) => $".{host}".EndsWith($".{domain}", StringComparison.Ordinal);

    private sealed record Cookie(string Name, string Value, string Domain, string Path)
    {
        public bool HasSubdomains { get; init; }

        public bool IsSecure { get; init; }

        public NodeId? Service { get; init; }

        public bool IsOf(NodeId? service) => service is not null && service == Service;

        public bool IsFor(Uri url, NodeId? service)
        {
            var isSafe = url.Scheme == Uri.UriSchemeHttps || url.IsLoopback || IsIn(url.Host, "localhost");
            var hasHost = HasSubdomains ? IsIn(url.Host, Domain) : url.Host == Domain;
            var hasPath = PathOf(url) == Path
                || PathOf(url).StartsWith(Path.TrimEnd('/') + '/', StringComparison.Ordinal);
            return hasPath && (IsOf(service) || (hasHost && (isSafe || !IsSecure)));
        }
    }
}
