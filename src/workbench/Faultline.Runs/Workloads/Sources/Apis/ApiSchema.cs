using System.Globalization;
using System.Text.Json.Nodes;
using Microsoft.OpenApi;

namespace Faultline.Workbench.Workloads.Sources.Apis;

/// <summary>A schema together with all its <c>allOf</c>, and with the first of its alternatives.</summary>
internal sealed class ApiSchema
{
    /// <summary>Marks a list whose properties are its items.</summary>
    public const string TupleFormat = "tuple";

    private const int MaxParts = 24;

    private readonly List<IOpenApiSchema> _parts = [];

    public ApiSchema(IOpenApiSchema? schema) => Add(schema);

    public JsonSchemaType Type
    {
        get
        {
            JsonSchemaType[] preferred =
            [
                JsonSchemaType.Object, JsonSchemaType.Array, JsonSchemaType.Integer, JsonSchemaType.Number,
                JsonSchemaType.Boolean,
            ];
            var types = First(static part => part.Type == JsonSchemaType.Null ? null : part.Type)
                ?? (Properties.Any() ? JsonSchemaType.Object : JsonSchemaType.String);
            return preferred.FirstOrDefault(type => types.HasFlag(type), JsonSchemaType.String);
        }
    }

    public bool IsNumber => Type is JsonSchemaType.Integer or JsonSchemaType.Number;

    public string? Format => First(static part => part.Format);

    public bool IsReadOnly => _parts.Exists(static part => part.ReadOnly);

    public ApiSchema Items => new(First(static part => part.Items));

    public IEnumerable<(string Name, ApiSchema Schema)> Properties => _parts
        .SelectMany(static part => part.Properties?.AsEnumerable() ?? []).DistinctBy(static pair => pair.Key)
        .Select(static pair => (pair.Key, new ApiSchema(pair.Value)));

    /// <summary>Gets the only values that it allows; none if it allows any.</summary>
    public IEnumerable<JsonNode> Choices => Present(First(static part => part.Enum is [_, ..] ? part.Enum : null)
        ?? [JsonValue.Create(First(static part => part.Const))!]);

#pragma warning disable CS0618 // Documents before version 3.1 have only the obsolete keyword.
    public IEnumerable<JsonNode> Examples => Present(_parts.SelectMany(
        static part => (IEnumerable<JsonNode?>)[part.Example, .. part.Examples ?? [], part.Default]));
#pragma warning restore CS0618

    public bool Requires(string property) => _parts.Exists(part => part.Required?.Contains(property) == true);

    /// <summary>Gets the first value that one of its parts has for a keyword.</summary>
    public T? First<T>(Func<IOpenApiSchema, T?> keyword) =>
        _parts.Select(keyword).FirstOrDefault(static value => value is not null);

    /// <summary>Gets the nearest number that it allows.</summary>
    public double Clamp(double wanted)
    {
        var step = Type == JsonSchemaType.Integer ? 1 : 0.5;
        var least = Bound(static part => part.ExclusiveMinimum) + step ?? Bound(static part => part.Minimum);
        var most = Bound(static part => part.ExclusiveMaximum) - step ?? Bound(static part => part.Maximum);
        var value = Math.Max(wanted, least ?? wanted);
        if ((double?)First(static part => part.MultipleOf) is > 0 and var unit)
            value = Math.Ceiling(value / unit) * unit;
        return Math.Min(value, most ?? value);

        double? Bound(Func<IOpenApiSchema, string?> keyword) =>
            double.TryParse(First(keyword), CultureInfo.InvariantCulture, out var bound) ? bound : null;
    }

    private static IEnumerable<JsonNode> Present(IEnumerable<JsonNode?> values) =>
        values.OfType<JsonNode>().Where(static value => !value.IsJsonNullSentinel());

    /// <summary>The library follows a reference only when it is used, and throws if that leads in a circle.</summary>
    private static bool IsLoop(IOpenApiSchema schema)
    {
        try
        {
            _ = schema.AllOf;
            return false;
        }
        catch (InvalidOperationException)
        {
            return true;
        }
    }

    private void Add(IOpenApiSchema? schema)
    {
        if (schema is null || _parts.Count == MaxParts || IsLoop(schema)) return;
        _parts.Add(schema);
        foreach (var part in schema.AllOf ?? []) Add(part);
        Add((schema.OneOf ?? []).Concat(schema.AnyOf ?? []).FirstOrDefault(
            static one => one?.Type != JsonSchemaType.Null));
    }
}
