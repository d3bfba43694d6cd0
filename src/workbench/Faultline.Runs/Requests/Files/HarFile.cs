using System.Globalization;
using System.Text;
using System.Text.Json;
using Faultline.Programs.Http;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Requests.Recording;

namespace Faultline.Workbench.Requests.Files;

/// <summary>Reads the HTTP archive that a browser exports.</summary>
internal static class HarFile
{
    /// <summary>Gets its requests; null if the text is no such archive.</summary>
    public static List<RecordedRequest>? Parse(string text) => JsonText.Find(text, "$.log.entries")?.Items()
        .Select(Read).OfType<RecordedRequest>().ToList();

    private static RecordedRequest? Read(JsonElement entry)
    {
        var request = entry.Member("request");
        var response = entry.Member("response");
        var method = TextOf(request, "method").ToUpperInvariant();
        if (HttpRequest.UrlOf(TextOf(request, "url")) is not { } url || method is "" || !method.All(char.IsAsciiLetter))
            return null;

        _ = int.TryParse(TextOf(response, "status"), CultureInfo.InvariantCulture, out var status);
        var content = response?.Member("content");
        var reply = new Reply(status, BodyOf(content)) { Head = HeadOf(response, content) };
        var sent = request?.Member("postData");
        var exchange = new SeenExchange(method, url.PathAndQuery, HeadOf(request, sent), BodyOf(sent), reply);
        return new RecordedRequest($"{url.Scheme}://{url.Authority}", exchange, TimeSpan.Zero);
    }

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

    private static string BodyOf(JsonElement? content)
    {
        var text = TextOf(content, "text");
        if (TextOf(content, "encoding") == "base64" && System.Buffers.Text.Base64.IsValid(text))
            return Encoding.UTF8.GetString(Convert.FromBase64String(text));
        return text is "" ? FormBody.UrlEncoded(PairsOf(content, "params")) : text;
    }
}
