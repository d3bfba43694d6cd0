using System.Text;

namespace Faultline.Programs.Http;

/// <summary>A request of HTTP/1.1 that the simulator sends itself.</summary>
/// <param name="Method">Its method.</param>
/// <param name="Url">Its URL. A user in it logs in with basic authentication.</param>
internal sealed record HttpRequest(string Method, Uri Url)
{
    /// <summary>Gets its header fields. They replace the usual ones of the same names.</summary>
    public IReadOnlyList<(string Name, string Value)> Headers { get; init; } = [];

    public string Body { get; init; } = "";

    /// <summary>Gets the path and the query, as the first line has them.</summary>
    public string Target => Url.PathAndQuery is ['/', ..] path ? path : '/' + Url.PathAndQuery;

    /// <summary>Gets the user of its URL as the value of <c>Authorization</c>; null for none.</summary>
    public string? Login => Url.UserInfo is ""
        ? null
        : "Basic " + Convert.ToBase64String(Encoding.UTF8.GetBytes(Uri.UnescapeDataString(Url.UserInfo)));

    /// <summary>Gets all header fields that are sent.</summary>
    public IEnumerable<(string Name, string Value)> Fields => Usual()
        .Where(usual => !Headers.Any(own => own.Name.Equals(usual.Name, StringComparison.OrdinalIgnoreCase)))
        .Concat(Headers);

    /// <summary>Reads a URL, and leaves its path as it is written.</summary>
    /// <returns>The URL; null if the text is none.</returns>
    public static Uri? UrlOf(string text) => Uri.TryCreate(
        text.Split('#')[0], new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true }, out var url)
        && url.Scheme is "http" or "https" ? url : null;

    /// <summary>Adds a header field, unless it has one of that name or the value is null.</summary>
    public HttpRequest WithDefault(string name, string? value) =>
        value is null || Headers.Any(own => own.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
            ? this
            : this with { Headers = [(name, value), .. Headers] };

    public byte[] ToBytes() => Encoding.UTF8.GetBytes($"{Method} {Target} HTTP/1.1\r\n"
        + string.Concat(Fields.Select(static field => $"{field.Name}: {field.Value}\r\n")) + $"\r\n{Body}");

    private IEnumerable<(string Name, string Value)> Usual()
    {
        yield return ("Host", Url.Authority);
        if (Login is { } login) yield return ("Authorization", login);
        yield return ("User-Agent", "faultline");
        yield return ("Accept", "*/*");
        yield return ("Connection", "close");
        if (Body is not "" || Method is "POST" or "PUT" or "PATCH")
            yield return ("Content-Length", FormattableString.Invariant($"{Encoding.UTF8.GetByteCount(Body)}"));
    }
}
