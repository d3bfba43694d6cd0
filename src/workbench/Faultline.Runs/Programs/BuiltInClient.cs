using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Faultline.Programs;
using Faultline.Workbench.Scenarios;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Programs;

/// <summary>Clients that a file describes by their requests. <c>systems/client.py</c> performs them.</summary>
internal static partial class BuiltInClient
{
    /// <summary>The entries of such a client.</summary>
    public static readonly string[] Entries = ["write", "add", "increment", "read", "timeout", "pause"];

    /// <summary>The placeholder that the client fills itself, for each request.</summary>
    public static readonly (string, string) Value = ("value", "{value}");

    /// <summary>The entries of a request that is more than a line.</summary>
    public static readonly string[] OfRequest = ["request", "answer", "headers"];

    private static readonly ObjectKind[] Kinds =
    [
        new("write", "register", "linearizable", Initial: "0"),
        new("add", "set", "set-elements", Initial: null),
        new("increment", "counter", "counter-bounds", Initial: null),
    ];

    /// <summary>Gets the object that the built-in clients of a file use; null if it has none.</summary>
    public static ObjectKind? KindIn(YamlMap file)
    {
        IEnumerable<YamlNode?> clients = file.Find("clients") is YamlSequenceNode list
            ? [.. list]
            : [file.Find("clients")];
        return KindOf(file, [.. clients.OfType<YamlMappingNode>().Select(file.Within)]);
    }

    /// <summary>Reads the program of a client; null if it has a command of its own.</summary>
    public static ProgramOptions? Read(HostReader host)
    {
        var map = host.Map;
        if (Array.Find(Entries, entry => map.Find(entry) is not null) is not { } first) return null;
        if (map.Find("command") is not null)
            throw map.ErrorAt(
                first, $"`{first}` is for the built-in client, and this one has a command: remove one of them");
        if (KindOf(map, [map]) is not { } kind || map.Find("read") is null)
            throw map.ErrorAt(first, "the built-in client needs `read`, and one of `write`, `add` and `increment`");
        var description = new JsonObject
        {
            ["model"] = kind.Model,
            ["step"] = kind.Change,
            ["change"] = Request(host, kind.Change),
            ["read"] = Request(host, "read"),
            ["timeout"] = Seconds(map, "timeout", 2),
            ["pause"] = Seconds(map, "pause", 0.25),
            ["client"] = host.Fill(map.Node, "c{number}"),
            ["script"] = host.Fill(map.Node, "{script}"),
        };
        return host.Script("client.py", description.ToJsonString());
    }

    private static ObjectKind? KindOf(YamlMap file, YamlMap[] clients) =>
        Array.FindAll(Kinds, kind => Array.Exists(clients, client => client.Find(kind.Change) is not null)) switch
        {
            [] => null,
            [var kind] => kind,
            var several => throw file.ErrorAt(
                "clients", $"the clients use one object: choose `{several[0].Change}` or `{several[1].Change}`"),
        };

    private static double Seconds(YamlMap map, string entry, double usual) => map.Value(
        entry, TimeSpan.FromSeconds(usual),
        static (string text, out TimeSpan time) => Duration.TryParse(text, out time) && time > TimeSpan.Zero,
        Duration.Form).TotalSeconds;

    private static JsonObject Request(HostReader host, string entry)
    {
        var node = host.Map.Find(entry)!;
        var more = node is YamlMappingNode mapping ? host.Map.Within(mapping) : null;
        more?.AllowOnly(OfRequest);
        if (more is not null) node = more.Find("request") ?? throw more.Error(node, "the entry request is missing");
        var request = new JsonObject { ["answer"] = more is null ? null : Answer(more, entry) };
        if (node is YamlScalarNode { Value: { } text } && Http().Match(text) is { Success: true } http)
        {
            request["method"] = http.Groups["method"].Value;
            request["url"] = host.Fill(node, http.Groups["url"].Value);
            request["body"] = host.Fill(node, http.Groups["body"].Value.TrimEnd());
            request["headers"] = new JsonObject(more?.Texts("headers")
                .Select(header => KeyValuePair.Create(header.Key, (JsonNode?)host.Fill(node, header.Value))) ?? []);
        }
        else
        {
            var command = host.Command(node);
            request["command"] =
                new JsonArray([.. command.Arguments.Prepend(command.Name).Select(static word => (JsonNode)word)]);
        }

        return entry is "write" or "add" && !request.ToJsonString().Contains(Value.Item2, StringComparison.Ordinal)
            ? throw host.Map.Error(node, $"`{entry}` must send the number of its operation: put {Value.Item2} into it")
            : request;
    }

    private static string? Answer(YamlMap request, string entry) => request.Text("answer") switch
    {
        null => null,
        var answer when answer.StartsWith("match ", StringComparison.Ordinal)
            || (entry == "read" && answer.StartsWith("json ", StringComparison.Ordinal)) => answer,
        _ => throw request.Refusal(
            "answer", $"`match` and a regular expression{(entry == "read" ? ", or `json` and a path such as a.0.b" : "")}"),
    };

    [GeneratedRegex(@"^(?<method>[A-Z]+) +(?<url>https?://\S+)\s*(?<body>.*)$", RegexOptions.Singleline)]
    private static partial Regex Http();

    /// <summary>An object that the client can use.</summary>
    /// <param name="Change">The entry with the request that changes it.</param>
    /// <param name="Model">Its data model.</param>
    /// <param name="Check">The guarantee that is checked by default.</param>
    /// <param name="Initial">What the client reads before the first change; null if the model knows.</param>
    internal sealed record ObjectKind(string Change, string Model, string Check, string? Initial);
}
