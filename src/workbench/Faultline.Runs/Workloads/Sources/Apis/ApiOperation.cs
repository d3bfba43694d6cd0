using System.Text.Json.Nodes;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sources.GraphQl;
using Microsoft.OpenApi;

namespace Faultline.Workbench.Workloads.Sources.Apis;

/// <summary>An operation of an API, with its route such as <c>/orders/{id}</c>.</summary>
internal sealed record ApiOperation(string Method, string Route, IReadOnlyList<IOpenApiParameter> Parameters)
{
    /// <summary>Gets its name at a route that has many operations; null if the route is its own.</summary>
    public string? Procedure { get; init; }

    /// <summary>Gets its route with its procedure, such as <c>/graphql#addNote</c>.</summary>
    public string Address => Procedure is null ? Route : $"{Route}#{Procedure}";

    public string Name => $"{Method} {Address}";

    /// <summary>Gets how its arguments become a request of GraphQL; null if they are the body.</summary>
    public GraphQlCall? Call { get; init; }

    public bool IsRead => Method is "GET" or "QUERY" || Call?.IsQuery == true;

    /// <summary>Gets whether a script is its source, so that it may have any other parameters and fields.</summary>
    public bool IsGuessed { get; init; }

    public int Depth => Route.AsSpan().Count('{');

    /// <summary>Gets the name of the type that it is about, such as <c>OrderLine</c>; null if none is known.</summary>
    public string? Subject { get; init; }

    /// <summary>Gets the kind of object that it is about, such as <c>order</c>.</summary>
    public string Noun => Subject is null ? Nouns.OfRoute(Address) : Nouns.Of(Subject);

    /// <summary>Gets the argument that names the object on which it acts; null for none.</summary>
    public string? OwnId { get; init; }

    /// <summary>Gets whether its path or its arguments name an existing object.</summary>
    public bool HasObject => Depth > 0 || OwnId is not null;

    /// <summary>Gets the type of its body; null if it has none.</summary>
    public string? MediaType { get; init; }

    public IOpenApiSchema? Schema { get; init; }

    /// <summary>Gets an example of the whole body; null for none.</summary>
    public JsonNode? Example { get; init; }

    /// <summary>Gets the fields of its body, with those of an argument such as <c>input</c> in its place.</summary>
    public IEnumerable<(string Name, ApiSchema Schema, bool IsRequired)> Fields()
    {
        var body = new ApiSchema(Schema);
        foreach (var (name, schema) in body.Properties)
        {
            var inner = schema.Type == JsonSchemaType.Array ? schema.Items : schema;
            if (Call is null || !inner.Properties.Any()) yield return (name, schema, body.Requires(name));
            else if (!IsRead || body.Requires(name))
                foreach (var (field, own) in inner.Properties)
                    yield return (field, own, inner.Requires(field));
        }
    }
}
