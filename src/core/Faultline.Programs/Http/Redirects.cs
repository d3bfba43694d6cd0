namespace Faultline.Programs.Http;

/// <summary>Follows redirects as a browser does (RFC 9110, section 15.4).</summary>
internal static class Redirects
{
    public const int MovedPermanently = 301, Found = 302, SeeOther = 303;

    private static readonly string[] OfOneServer = ["Authorization", "Proxy-Authorization", "Cookie", "Host"];

    /// <summary>Gets the request that follows a response; null if that is no redirect to an HTTP URL.</summary>
    public static HttpRequest? Next(HttpRequest request, HttpMessage response)
    {
        if (Repeat(request, response) is not { } next) return null;
        var becomesGet = (response.Status, request.Method)
            is (MovedPermanently or Found, "POST") or (SeeOther, not "HEAD");
        if (!becomesGet) return next;
        var headers = next.Headers
            .Where(static header => !header.Name.StartsWith("Content-", StringComparison.OrdinalIgnoreCase));
        return next with { Method = "GET", Body = "", Headers = [.. headers] };
    }

    /// <summary>Does the same, but keeps the method and the body.</summary>
    public static HttpRequest? Repeat(HttpRequest request, HttpMessage response)
    {
        if (response.Status is not (MovedPermanently or Found or SeeOther or 307 or 308)) return null;
        if (response["Location"] is not { } location || Resolve(request, location) is not { } url) return null;
        var next = request with { Url = url };
        if (IsSameServer(request.Url, url)) return next.WithDefault("Authorization", request.Login);
        var headers = request.Headers
            .Where(static header => !OfOneServer.Contains(header.Name, StringComparer.OrdinalIgnoreCase));
        return next with { Headers = [.. headers] };
    }

    private static Uri? Resolve(HttpRequest request, string location)
    {
        var own = $"{request.Url.Scheme}://{request.Url.Authority}{request.Target}";
        return Uri.TryCreate(own, UriKind.Absolute, out var start) && Uri.TryCreate(start, location, out var next)
            ? HttpRequest.UrlOf(next.AbsoluteUri)
            : null;
    }

    /// <summary>A change from HTTP to HTTPS stays with the server.</summary>
    private static bool IsSameServer(Uri from, Uri to) =>
        from.Host == to.Host && (from.Scheme == to.Scheme ? from.Port == to.Port : to.Scheme == Uri.UriSchemeHttps);
}
