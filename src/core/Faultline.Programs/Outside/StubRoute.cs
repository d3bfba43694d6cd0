using System.IO.Enumeration;
using System.Text.RegularExpressions;
using Faultline.Programs.Http;

namespace Faultline.Programs.Outside;

/// <summary>The response of a stub to some requests.</summary>
/// <param name="Method">Their method, or <c>*</c>.</param>
/// <param name="Path">Their path, in which <c>*</c> is any text, and <c>{name}</c> any text without a slash.</param>
/// <param name="Response">The response.</param>
internal sealed partial record StubRoute(string Method, string Path, HttpResponse Response)
{
    /// <summary>The placeholder for the number of a request, in the body and the headers of a response.</summary>
    public const string Id = "{id}";

    private readonly string _pattern = Parameter.Replace(Path, "?*");

    /// <summary>Gets a text that the request has in its query, headers or body; empty for any request.</summary>
    public string Containing { get; init; } = "";

    public bool Matches(HttpMessage request)
    {
        if (Method != "*" && Method != request.Method && (Method, request.Method) != ("GET", "HEAD")) return false;
        var path = request.Target.Split('?')[0];
        var hasDepth = Path.Contains('*', StringComparison.Ordinal) || path.Count('/') == Path.Count('/');
        if (!hasDepth || !FileSystemName.MatchesSimpleExpression(_pattern, path, ignoreCase: false)) return false;
        return request.Fields.Select(static field => field.Value).Append(request.Target).Append(request.Body)
            .Any(part => part.Contains(Containing, StringComparison.Ordinal));
    }

    public HttpResponse ResponseTo(int number)
    {
        string Fill(string text) => text.Replace(Id, $"{number}", StringComparison.Ordinal);
        return Response with
        {
            Body = Fill(Response.Body),
            Headers = [.. Response.Headers.Select(header => (header.Name, Fill(header.Value)))],
        };
    }

    [GeneratedRegex(@"\{[^{}/]*\}")]
    private static partial Regex Parameter { get; }
}
