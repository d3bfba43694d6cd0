using System.Text.Json.Nodes;
using Faultline.Programs.Outside;
using Microsoft.OpenApi;

namespace Faultline.Workbench.Readers;

/// <summary>Writes a JSON value that has the shape of a schema.</summary>
internal sealed class SchemaExample
{
    /// <summary>Schemas refer to each other in circles. Deep objects get only their required properties.</summary>
    private const int FullDepth = 3, MaxDepth = 12, MaxSteps = 20_000;

    private int _steps;

    /// <exception cref="FormatException">A reference leads nowhere.</exception>
    public static string Of(JsonNode? example, IOpenApiSchema? schema) =>
        example is null ? new SchemaExample().ValueOf(schema, name: "", depth: 0) : TextOf(example);

    /// <exception cref="FormatException">The part is a reference that leads nowhere.</exception>
    public static void RequireResolved(object? part)
    {
        if (part is IOpenApiReferenceHolder { UnresolvedReference: true }
            or OpenApiSchemaReference { Reference.IsExternal: true })
            throw new FormatException("a $ref of this operation leads to nothing in this file");
    }

    private static string TextOf(JsonNode value) => value.IsJsonNullSentinel() ? "null" : value.ToJsonString();

    private string ValueOf(IOpenApiSchema? schema, string name, int depth)
    {
        var parts = PartsOf(schema, depth).ToList();
        if (parts.Count == 0) return depth == 0 ? "{}" : "null";
        var typed = parts.Find(static part => part.Type is not null) ?? parts[0];
        var type = typed.Type & ~JsonSchemaType.Null;
        if (name == "id" && type is JsonSchemaType.Integer) return StubRoute.Id;
        if (name == "id" && type is JsonSchemaType.String && typed.Format is null) return YamlJson.Quote(StubRoute.Id);
        if (parts.Select(GivenValue).FirstOrDefault(static value => value is not null) is { } given)
            return TextOf(given);
        if (typed.Const is { } constant)
            return type is null or JsonSchemaType.String ? YamlJson.Quote(constant) : constant;
        return type switch
        {
            JsonSchemaType.Integer or JsonSchemaType.Number => typed.Minimum ?? "1",
            JsonSchemaType.Boolean => "true",
            JsonSchemaType.Array when depth >= FullDepth && !(typed.MinItems > 0) => "[]",
            JsonSchemaType.Array => $"[{ValueOf(typed.Items, "", depth + 1)}]",
            JsonSchemaType.Object or null => ObjectOf(parts, depth),
            _ => YamlJson.Quote(TextIn(typed.Format)),
        };
    }

    /// <summary>Gets a schema, all that it includes, and its first alternative.</summary>
    private IEnumerable<IOpenApiSchema> PartsOf(IOpenApiSchema? schema, int depth)
    {
        RequireResolved(schema);
        if (schema is null || depth > MaxDepth || ++_steps > MaxSteps) return [];
        var alternatives = (schema.OneOf ?? []).Concat(schema.AnyOf ?? []);
        var first = alternatives.Where(static alternative => alternative.Type != JsonSchemaType.Null).Take(1);
        return (schema.AllOf ?? []).Concat(first).SelectMany(part => PartsOf(part, depth + 1)).Prepend(schema);
    }

    private string ObjectOf(List<IOpenApiSchema> parts, int depth)
    {
        bool IsWanted(string name) => depth < FullDepth || parts.Exists(part => part.Required?.Contains(name) == true);
        var members = parts.SelectMany(static part => part.Properties?.ToList() ?? [])
            .Where(property => IsWanted(property.Key) && !property.Value.WriteOnly)
            .DistinctBy(static property => property.Key)
            .Select(property => (property.Key, ValueOf(property.Value, property.Key, depth + 1)));
        return YamlJson.ObjectOf(members);
    }

#pragma warning disable CS0618 // Before OpenAPI 3.1, a schema has `example` and no `examples`.
    private static JsonNode? GivenValue(IOpenApiSchema schema) =>
        schema.Example ?? schema.Examples?.FirstOrDefault() ?? schema.Default ?? schema.Enum?.FirstOrDefault();
#pragma warning restore CS0618

    private static string TextIn(string? format) => format switch
    {
        "date" => "2026-01-01",
        "date-time" => "2026-01-01T00:00:00Z",
        "uuid" => "00000000-0000-4000-8000-000000000000",
        "email" => "user@example.com",
        "uri" or "url" => "https://example.com/",
        _ => "text",
    };
}
