using System.Net;
using System.Text;

namespace Faultline.Programs.Http;

/// <summary>A response of HTTP/1.1 that the simulator sends itself.</summary>
internal sealed record HttpResponse(int Status, string Body = "")
{
    public IReadOnlyList<(string Name, string Value)> Headers { get; init; } = [];

    /// <summary>Gets whether its body follows in chunks, and never ends.</summary>
    public bool IsStream { get; init; }

    public static HttpResponse Json(int status, string body) =>
        new HttpResponse(status, body).WithDefault("Content-Type", "application/json");

    /// <summary>Adds a header field, unless it has one of that name.</summary>
    public HttpResponse WithDefault(string name, string value) =>
        Headers.Any(own => own.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
            ? this
            : this with { Headers = [.. Headers, (name, value)] };

    /// <param name="method">The method of its request.</param>
    public byte[] ToBytes(string method)
    {
        var body = Status is HttpMessage.NoContent or HttpMessage.NotModified ? "" : Body;
        var framed = IsStream
            ? WithDefault("Transfer-Encoding", "chunked")
            : WithDefault("Content-Length", $"{Encoding.UTF8.GetByteCount(body)}");
        var fields = string.Concat(framed.Headers.Select(static field => $"{field.Name}: {field.Value}\r\n"));
        using var usual = new HttpResponseMessage((HttpStatusCode)Status);
        var head = $"HTTP/1.1 {Status} {usual.ReasonPhrase}\r\n{fields}\r\n";
        return Encoding.UTF8.GetBytes(method == "HEAD" ? head : head + body);
    }
}
