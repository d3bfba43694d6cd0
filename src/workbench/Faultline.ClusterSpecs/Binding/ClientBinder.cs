using System.Text.Json.Nodes;
using Faultline.Programs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Binding;

/// <summary>Describes a built-in client to <c>systems/client.py</c>, which performs its requests.</summary>
internal static class ClientBinder
{
    /// <summary>The placeholder that the client fills in itself, for each request.</summary>
    private const string Value = "{value}";

    public static string Describe(ClientSpec client, Placeholders values)
    {
        var (name, change) = (client.Object.Change, Describe(client.Change, values));
        if (name is "write" or "add" && !change.ToJsonString().Contains(Value, StringComparison.Ordinal))
            throw client.Change.Position.Error($"`{name}` must send the number of its operation: put {Value} into it");
        return new JsonObject
        {
            ["model"] = client.Object.Model,
            ["step"] = name,
            ["change"] = change,
            ["read"] = Describe(client.Read, values),
            ["timeout"] = client.Timeout.TotalSeconds,
            ["pause"] = client.Pause.TotalSeconds,
            ["client"] = values.Fill("c{number}"),
            ["script"] = values.Fill("{script}"),
        }.ToJsonString();
    }

    /// <summary>Describes a client that reads once at each target, and then exits.</summary>
    public static string Describe(ClientSpec client, IEnumerable<ReadTarget> targets) => new JsonObject
    {
        ["model"] = client.Object.Model,
        ["timeout"] = client.Timeout.TotalSeconds,
        ["targets"] = new JsonArray([.. targets.Select(static target =>
            new JsonObject { ["read"] = JsonNode.Parse(target.Request), ["optional"] = target.IsOptional })]),
    }.ToJsonString();

    public static JsonObject Describe(RequestSpec request, Placeholders values)
    {
        values = values.With(("value", Value));
        var json = new JsonObject { ["answer"] = request.Answer };
        if (request.Http is var (method, url, body, headers))
        {
            (json["method"], json["url"], json["body"]) = (method, values.Fill(url), values.Fill(body));
            json["headers"] = new JsonObject(
                headers.Select(header => KeyValuePair.Create(header.Name, (JsonNode?)values.Fill(header.Value!))));
            return json;
        }

        var command = values.Fill(request.Command!, new ProgramOptions(""));
        json["command"] =
            new JsonArray([.. command.Arguments.Prepend(command.Name).Select(static one => (JsonNode)one)]);
        return json;
    }
}
