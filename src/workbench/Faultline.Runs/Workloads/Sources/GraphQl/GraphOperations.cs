using System.Text.Json.Nodes;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sources.Apis;
using Faultline.Workbench.Workloads.Sources.OpenApi;
using Microsoft.OpenApi;

namespace Faultline.Workbench.Workloads.Sources.GraphQl;

/// <summary>
/// Turns the queries and mutations of a GraphQL endpoint into operations, with a schema for their arguments.
/// </summary>
/// <param name="types">The types of the endpoint, as far as they are known.</param>
/// <param name="route">Its path.</param>
internal sealed class GraphOperations(GraphTypes types, string route)
{
    private readonly Selections _selections = new(types);
    private readonly Dictionary<string, OpenApiSchema> _inputs = [];

    /// <summary>The inputs whose fields are still missing. A long chain of types must not fill the stack.</summary>
    private readonly Queue<(OpenApiSchema Schema, IReadOnlyList<GraphField> Fields)> _due = [];

    /// <summary>Gets all that the schema has.</summary>
    public ApiDocument All()
    {
        var document = new ApiDocument();
        var all = OperationsOf(types.Mutation, [], isQuery: false).Concat(OperationsOf(types.Query, [], isQuery: true));
        document.Operations.AddRange(all.DistinctBy(static one => one.Name).Take(ApiDocument.MaxOperations + 1));
        if (document.Operations.Count <= ApiDocument.MaxOperations) return document;
        document.Operations.RemoveAt(ApiDocument.MaxOperations);
        document.Skipped.Add($"the limit is {Figures.Count(ApiDocument.MaxOperations)} operations");
        return document;
    }

    /// <summary>Makes the operation for a call with some arguments.</summary>
    public ApiOperation Of(
        string procedure, GraphQlCall call, IReadOnlyList<GraphField> arguments, string? subject = null)
    {
        var operation = new ApiOperation("POST", route, [])
        {
            Procedure = procedure,
            Call = call,
            Subject = subject ?? string.Join('-', OperationNames.SubjectOf(procedure)),
            MediaType = "application/json",
            Schema = SchemaOf(arguments),
        };
        return OperationNames.IsCreation(procedure) ? operation : operation with { OwnId = OwnIdOf(operation) };
    }

    /// <summary>Gets <c>id</c> of <c>updateOrder</c>, or <c>orderId</c> of a mutation that returns an order.</summary>
    private static string? OwnIdOf(ApiOperation operation)
    {
        var mayCreate = Nouns.WordsOf(operation.Procedure!) is ["add", ..];
        var ids = operation.Fields().Where(input => Nouns.IsId(input.Name) && (input.IsRequired || !mayCreate))
            .Select(static input => input.Name).ToList();
        return ids.Find(static name => Nouns.Plain(name) == "id") ?? ids.Find(name => Nouns.Of(name) == operation.Noun);
    }

    private static OpenApiSchema ScalarOf(string name) => name.ToLowerInvariant() switch
    {
        "id" => new() { Type = JsonSchemaType.String, Format = GraphTypes.IdFormat },
        "string" => new() { Type = JsonSchemaType.String },
        "boolean" => new() { Type = JsonSchemaType.Boolean },
        "int" => new() { Type = JsonSchemaType.Integer },
        "float" => new() { Type = JsonSchemaType.Number },
        _ when ScalarNames.IsNumber(name) => new() { Type = JsonSchemaType.Integer },
        _ when ScalarNames.IsObject(name) => new() { Type = JsonSchemaType.Object },
        _ => new() { Format = ScalarNames.FormatOf(name) },
    };

    private IEnumerable<ApiOperation> OperationsOf(GraphType parent, string[] namespaces, bool isQuery)
    {
        foreach (var root in parent.Fields.Where(static root => root.Name is [not '_', ..]))
        {
            var type = types[root.TypeName];
            string[] path = [.. namespaces, root.Name];
            var isNamespace = namespaces.Length == 0 && root.Arguments.Count == 0 && type.Kind == GraphKind.Object
                && ScalarNames.IsNamespace(type.Name) && type != parent;
            var call = new SchemaCall(namespaces, root, _selections, isQuery);
            var operations = isNamespace
                ? OperationsOf(type, path, isQuery)
                : [Of(string.Join('.', path), call, root.Arguments, EntityIn(type, depth: 0))];
            foreach (var operation in operations) yield return operation;
        }
    }

    /// <summary>
    /// Gets the type with an id that a result has, also inside a union, a payload or a page; null for none.
    /// </summary>
    private string? EntityIn(GraphType type, int depth)
    {
        const int maxDepth = 3, maxInner = 8;
        if (type.HasId) return type.Name;
        if (depth == maxDepth || type.Kind is GraphKind.Scalar or GraphKind.Enum) return null;
        var inner = type.Members.Concat(type.Fields.Select(static own => own.TypeName))
            .Where(name => !ApiErrors.IsErrorType(name) && name != types.Query.Name);
        return inner.Take(maxInner).Select(name => EntityIn(types[name], depth + 1))
            .FirstOrDefault(static name => name is not null);
    }

    private OpenApiSchema SchemaOf(IReadOnlyList<GraphField> arguments)
    {
        var root = new OpenApiSchema { Type = JsonSchemaType.Object };
        _due.Enqueue((root, arguments));
        while (_due.TryDequeue(out var next))
        {
            var fields = next.Fields.DistinctBy(static input => input.Name).ToList();
            next.Schema.Properties =
                fields.ToDictionary(static one => one.Name, IOpenApiSchema (one) => SchemaOf(one.Type));
            next.Schema.Required = fields.Where(static one => one.IsRequired).Select(static one => one.Name)
                .ToHashSet();
        }

        return root;
    }

    private OpenApiSchema SchemaOf(string written)
    {
        var name = written.TrimEnd('!');
        if (name is ['[', .. var item, ']']) return new() { Type = JsonSchemaType.Array, Items = SchemaOf(item) };
        if (_inputs.TryGetValue(name, out var known)) return known;

        var type = types[name];
        var schema = _inputs[name] = type.Kind switch
        {
            GraphKind.Input => new() { Type = JsonSchemaType.Object },
            GraphKind.Enum => new() { Enum = [.. type.Members.Select(static value => (JsonNode)value)] },
            _ => ScalarOf(name),
        };
        if (type.Kind == GraphKind.Input) _due.Enqueue((schema, type.Fields));
        return schema;
    }
}
