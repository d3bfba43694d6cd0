using System.Collections.Immutable;
using System.Text.Json.Nodes;

namespace Faultline.Maelstrom.Services;

/// <summary>What a key-value store has at one time: JSON values by JSON keys.</summary>
/// <param name="Values">The values; each with the key and value as text that is equal for equal JSON.</param>
internal readonly record struct StoreContent(ImmutableSortedDictionary<string, string> Values)
{
    public static StoreContent Empty { get; } = new(ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal));

    /// <summary>Executes a request.</summary>
    /// <param name="request">The body of the request.</param>
    /// <param name="mayCreate">Whether the store knows <c>create_if_not_exists</c>.</param>
    /// <returns>The answer, and the content afterwards; no answer if this is no request to a store.</returns>
    public (JsonObject? Answer, StoreContent After) Execute(JsonObject request, bool mayCreate = true)
    {
        var type = Json.Plain(request["type"]);
        if (type is not ("read" or "write" or "cas")) return (null, this);
        var key = Get(request, "key");
        var found = Values.GetValueOrDefault(key);
        switch (type)
        {
            case "read":
                return (found is null
                    ? Missing(key)
                    : new JsonObject { ["type"] = "read_ok", ["value"] = Json.Node(found) }, this);
            case "write":
                return (new JsonObject { ["type"] = "write_ok" }, new StoreContent(Values.SetItem(key, Get(request, "value"))));
            default:
                var creates = request["create_if_not_exists"] is JsonValue option && option.TryGetValue<bool>(out var yes) && yes;

                // Programs that create a key have no old value, and many leave the field out.
                var (from, to) = (request.ContainsKey("from") ? Get(request, "from") : "null", Get(request, "to"));
                if (found is null && !(creates && mayCreate)) return (Missing(key), this);
                return found is null || found == from
                    ? (new JsonObject { ["type"] = "cas_ok" }, new StoreContent(Values.SetItem(key, to)))
                    : (Error(ErrorCode.PreconditionFailed, $"expected {from}, but had {found}"), this);
        }
    }

    /// <summary>Creates the body of an error.</summary>
    public static JsonObject Error(int code, string text) => new() { ["type"] = "error", ["code"] = code, ["text"] = text };

    private static JsonObject Missing(string key) => Error(ErrorCode.KeyDoesNotExist, $"there is no key {key}");

    private static string Get(JsonObject request, string field) => request.TryGetPropertyValue(field, out var value)
        ? Canonical(value)?.ToJsonString(Json.Options) ?? "null"
        : throw new FormatException($"a request to a store needs the field \"{field}\"");

    /// <summary>Sorts the fields of objects, whose order means nothing.</summary>
    private static JsonNode? Canonical(JsonNode? value) => value switch
    {
        JsonObject fields => new JsonObject(fields.OrderBy(static field => field.Key, StringComparer.Ordinal)
            .Select(static field => KeyValuePair.Create(field.Key, Canonical(field.Value)))),
        JsonArray items => new JsonArray([.. items.Select(Canonical)]),
        _ => value?.DeepClone(),
    };
}
