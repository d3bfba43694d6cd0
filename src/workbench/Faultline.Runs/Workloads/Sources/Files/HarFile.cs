using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Faultline.Programs.Http;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sources.Recording;

namespace Faultline.Workbench.Workloads.Sources.Files;

/// <summary>Reads the HTTP archive that a browser exports.</summary>
internal static partial class HarFile
{
    /// <summary>Gets its requests; null if the text is no such archive.</summary>
    /// <exception cref="BadInputException">It has the name or the beginning of one, but is invalid.</exception>
    public static RequestList? Parse(string text, string path)
    {
        const string remedy = "export the HAR file again";
        var isMeant = Beginning.IsMatch(text) || path.EndsWith(".har", StringComparison.OrdinalIgnoreCase);
        var root = isMeant ? JsonFile.Parse(text, path, remedy) : JsonText.Parse(text);
        if (root?.Member("log")?.Member("entries") is { ValueKind: JsonValueKind.Array } entries)
            return Read(entries);
        return isMeant ? throw new BadInputException($"{path} has no list `log.entries`: {remedy}") : null;
    }

    private static RequestList Read(JsonElement entries)
    {
        var recorded = new List<RecordedRequest>();
        var skipped = new List<string>();
        foreach (var (index, entry) in entries.Items().Index())
        {
            var place = FormattableString.Invariant($"entry {index + 1}");
            var request = Read(entry, place);
            if (request is not null && LacksBody(request.Exchange, entry.Member("request")))
                skipped.Add($"{place} lacks the body of its request, so export the HAR file with its content");
            else if (request is not null) recorded.Add(request);
            else if (TextOf(entry.Member("request"), "url").StartsWith("ws", StringComparison.Ordinal))
                skipped.Add($"{place} is a WebSocket, whose messages cannot be sent");
            else if (!InBrowser.IsMatch(TextOf(entry.Member("request"), "url")))
                skipped.Add($"{place} is no HTTP request");
        }

        var requests = new Recorder("har").Read(recorded);
        return requests with { Skipped = [.. skipped, .. requests.Skipped] };
    }

    private static RecordedRequest? Read(JsonElement entry, string place)
    {
        var request = entry.Member("request");
        var response = entry.Member("response");
        var method = TextOf(request, "method").ToUpperInvariant();
        if (HttpRequest.UrlOf(TextOf(request, "url")) is not { } url || method is "" || !method.All(char.IsAsciiLetter))
            return null;

        var content = response?.Member("content");
        var status = NumberIn(TextOf(response, "status"));
        var reply = new Reply(status, BodyOf(content)) { Head = HeadOf(response, content) };
        var sent = request?.Member("postData");
        var head = HeadOf(request, sent) + CookieLineOf(request);
        var boundary = Boundary.Match(head).Groups[1].Value;
        var body = boundary is not "" && TextOf(sent, "text") is "" ? PartsOf(sent, boundary) : BodyOf(sent);
        var exchange = new SeenExchange(method, url.PathAndQuery, head, body, reply);
        return new RecordedRequest($"{url.Scheme}://{url.Authority}", exchange, TimeSpan.Zero) { Place = place };
    }

    /// <summary>Playwright can put a body into a file of its own, and other tools leave a long one out.</summary>
    private static bool LacksBody(SeenExchange exchange, JsonElement? request)
    {
        if (exchange.Body is not "" || exchange.Method is "GET" or "HEAD") return false;
        var length = new Reply(0, "") { Head = exchange.Head }["Content-Length"] ?? "";
        return NumberIn(length) > 0 || TextOf(request?.Member("postData"), "_file") is not "";
    }

    /// <summary>Some tools write 200 as 200.0.</summary>
    /// <returns>0 if the text is no whole number.</returns>
    private static int NumberIn(string text) =>
        int.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : 0;

    private static string TextOf(JsonElement? parent, string name) =>
        parent?.Member(name) is { ValueKind: not JsonValueKind.Null } value ? value.Text() : "";

    private static IEnumerable<(string Name, string Value)> PairsOf(JsonElement? parent, string name) =>
        (parent?.Member(name)?.Items() ?? []).Select(static pair => (TextOf(pair, "name"), TextOf(pair, "value")));

    private static string HeadOf(JsonElement? message, JsonElement? content)
    {
        var headers = PairsOf(message, "headers").Where(static header => header.Name is [not ':', ..]).ToList();
        var hasType = headers.Exists(static one => one.Name.Equals("Content-Type", StringComparison.OrdinalIgnoreCase));
        if (!hasType && TextOf(content, "mimeType") is [_, ..] type) headers.Add(("Content-Type", type));
        return string.Concat(headers.SelectMany(
            static header => header.Value.Split('\n'), static (header, value) => $"{header.Name}: {value}\n"));
    }

    /// <summary>Some tools list the cookies of a request only apart from its headers.</summary>
    private static string CookieLineOf(JsonElement? request)
    {
        var headers = PairsOf(request, "headers").Select(static header => header.Name);
        if (headers.Contains("Cookie", StringComparer.OrdinalIgnoreCase)) return "";
        var cookies = string.Join("; ", PairsOf(request, "cookies").Select(static one => $"{one.Name}={one.Value}"));
        return cookies is "" ? "" : $"Cookie: {cookies.ReplaceLineEndings("")}\n";
    }

    /// <summary>Some browsers list the parts of an upload, and leave out its text.</summary>
    private static string PartsOf(JsonElement? content, string boundary)
    {
        var body = new StringBuilder();
        foreach (var part in content?.Member("params")?.Items() ?? [])
        {
            var file = TextOf(part, "fileName") is [_, ..] name ? $"; filename=\"{name}\"" : "";
            var type = TextOf(part, "contentType") is [_, ..] own ? $"\r\nContent-Type: {own}" : "";
            var head = $"Content-Disposition: form-data; name=\"{TextOf(part, "name")}\"{file}{type}";
            body.AppendJoin("\r\n", $"--{boundary}", head, "", TextOf(part, "value"), "");
        }

        return $"{body}--{boundary}--";
    }

    private static string BodyOf(JsonElement? content)
    {
        var text = TextOf(content, "text");
        if (TextOf(content, "encoding") == "base64" && System.Buffers.Text.Base64.IsValid(text))
            return Encoding.UTF8.GetString(Convert.FromBase64String(text));
        return text is "" ? FormBody.UrlEncoded(PairsOf(content, "params")) : text;
    }

    [GeneratedRegex("""^\s*\{\s*"log"\s*:""")]
    private static partial Regex Beginning { get; }

    [GeneratedRegex("""(?im)^content-type: multipart/.*boundary="?([^";\s]+)""")]
    private static partial Regex Boundary { get; }

    /// <summary>A URL that reaches no server.</summary>
    [GeneratedRegex("^(data|blob|about|[a-z]+-extension):")]
    private static partial Regex InBrowser { get; }
}
