using System.Text.RegularExpressions;
using Faultline.Programs.Http;
using Faultline.Programs.Outside;
using Faultline.Workbench.Scenarios;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Readers;

/// <summary>Reads the fixed responses of a stub.</summary>
internal static partial class ResponseReader
{
    private static readonly string[] Keys = ["status", "headers", "body", "json"];

    public static List<StubRoute> Read(YamlMap responses) =>
        [.. responses.Node.Children.Select(entry => RouteOf(responses, entry.Key, entry.Value))];

    private static StubRoute RouteOf(YamlMap responses, YamlNode key, YamlNode value)
    {
        var request = Request.Match(responses.TextOf(key));
        if (!request.Success)
        {
            throw responses.Error(
                key, $"a request cannot be \"{key}\": write a method and a path without a query, as in `GET /items/*`");
        }

        var response = responses.Within(value, "write a response as a mapping, such as {status: 201, json: {id: 1}}");
        return new StubRoute(request.Groups["method"].Value, request.Groups["path"].Value, ResponseOf(response))
        {
            Containing = request.Groups["text"].Value,
        };
    }

    private static HttpResponse ResponseOf(YamlMap map)
    {
        map.AllowOnly(Keys);
        var status = map.Value("status", 200, Parsers.Whole(200, 599), "a number from 200 to 599");
        var response = new HttpResponse(status, map.Text("body") ?? "") { Headers = [.. HeadersOf(map)] };
        if (map.Find("json") is not { } json) return response;
        if (map.Find("body") is not null) throw map.ErrorAt("body", "a response has `json` or `body`: remove one");
        return response.WithDefault("Content-Type", "application/json") with { Body = YamlJson.Of(map, json) };
    }

    private static IEnumerable<(string, string)> HeadersOf(YamlMap map)
    {
        foreach (var (name, value) in map.Texts("headers"))
        {
            if (!HeaderName.IsMatch(name) || value.Any(char.IsControl))
                throw map.ErrorAt("headers", $"\"{name}\" is no valid header: write a name and one line of text");
            if (name.ToUpperInvariant() is "CONTENT-LENGTH" or "TRANSFER-ENCODING")
                throw map.ErrorAt("headers", $"a stub sets {name} itself: remove it");
            yield return (name, value);
        }
    }

    [GeneratedRegex(@"\A(?<method>[A-Z]+|\*) +(?<path>[/*][!-~-[?]]*)( +(?<text>.+))?\z")]
    private static partial Regex Request { get; }

    [GeneratedRegex(@"\A[A-Za-z0-9_.-]+\z")]
    private static partial Regex HeaderName { get; }
}
