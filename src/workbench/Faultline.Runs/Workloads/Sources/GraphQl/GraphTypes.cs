using System.Text.Json;
using Faultline.Workbench.Conventions;
using GraphQLParser;
using GraphQLParser.AST;
using GraphQLParser.Exceptions;

namespace Faultline.Workbench.Workloads.Sources.GraphQl;

internal enum GraphKind
{
    Scalar,
    Enum,
    Input,
    Object,

    /// <summary>A union or an interface.</summary>
    Abstract,
}

/// <summary>A field, an argument or a variable.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Type">Its type as it is written, such as <c>[Order!]!</c>.</param>
/// <param name="HasDefault">Whether it has a default value.</param>
internal sealed record GraphField(string Name, string Type, bool HasDefault = false)
{
    public IReadOnlyList<GraphField> Arguments { get; init; } = [];

    public string TypeName => Type.Trim('[', ']', '!');

    public bool IsRequired => Type.EndsWith('!') && !HasDefault;
}

internal sealed record GraphType(string Name, GraphKind Kind)
{
    public List<GraphField> Fields { get; } = [];

    /// <summary>Gets the values of an enum, or the types of a union or an interface.</summary>
    public List<string> Members { get; } = [];

    public bool HasId => Fields.Exists(static own => own.Name == "id");
}

/// <summary>The types of a GraphQL schema, from introspection or from files.</summary>
internal sealed class GraphTypes
{
    /// <summary>Marks a string that is an <c>ID</c>.</summary>
    public const string IdFormat = "graphql-id";

    private const string TypeReference = "kind name ofType { kind name ofType { kind name ofType { kind name "
        + "ofType { kind name ofType { kind name } } } } }";

    private const string Input = $"name defaultValue type {{ {TypeReference} }}";

    public const string Introspection = "{ __schema { queryType { name } mutationType { name } types { kind name "
        + $"fields {{ name args {{ {Input} }} type {{ {TypeReference} }} }} inputFields {{ {Input} }} "
        + "enumValues { name } possibleTypes { name } } } }";

    private readonly Dictionary<string, GraphType> _types = [];
    private string _query = "Query", _mutation = "Mutation";

    public GraphType Query => this[_query];

    public GraphType Mutation => this[_mutation];

    public bool HasOperations => Query.Fields.Count + Mutation.Fields.Count > 0;

    /// <summary>Gets a type. An unknown one is a scalar.</summary>
    public GraphType this[string name] => _types.GetValueOrDefault(name) ?? new(name, GraphKind.Scalar);

    /// <summary>Reads the response to <see cref="Introspection"/>; null if the text is none.</summary>
    public static GraphTypes? OfIntrospection(string text)
    {
        var root = JsonText.Parse(text);
        if ((root?.Member("data") ?? root)?.Member("__schema") is not { } schema) return null;
        var types = new GraphTypes
        {
            _query = NameOf(schema.Member("queryType")),
            _mutation = NameOf(schema.Member("mutationType")),
        };
        foreach (var type in ItemsOf(schema, "types"))
        {
            var own = types.Add(NameOf(type), type.Member("kind")?.Text() switch
            {
                "ENUM" => GraphKind.Enum,
                "INPUT_OBJECT" => GraphKind.Input,
                "OBJECT" => GraphKind.Object,
                "UNION" or "INTERFACE" => GraphKind.Abstract,
                _ => GraphKind.Scalar,
            });
            own.Fields.AddRange(ItemsOf(type, "fields").Concat(ItemsOf(type, "inputFields")).Select(FieldOf));
            own.Members.AddRange(
                ItemsOf(type, "enumValues").Concat(ItemsOf(type, "possibleTypes")).Select(one => NameOf(one)));
        }

        return types.HasOperations ? types : null;
    }

    /// <summary>Parses a schema or operations.</summary>
    /// <exception cref="FormatException">The text is invalid; the message names the line.</exception>
    public static GraphQLDocument Parse(string text)
    {
        try
        {
            return Parser.Parse(text.TrimStart('\uFEFF'), new ParserOptions { Ignore = IgnoreOptions.Comments });
        }
        catch (GraphQLParserException error)
        {
            throw new FormatException($"line {error.Location.Line} is no valid GraphQL", error);
        }
    }

    /// <summary>Writes a type as a document has it.</summary>
    public static string TextOf(GraphQLType type) => type switch
    {
        GraphQLNonNullType required => $"{TextOf(required.Type)}!",
        GraphQLListType list => $"[{TextOf(list.Type)}]",
        _ => ((GraphQLNamedType)type).Name.StringValue,
    };

    /// <summary>Adds the types of one file of a schema.</summary>
    /// <exception cref="FormatException">The text is invalid; the message names the line.</exception>
    public void Read(string text)
    {
        foreach (var definition in Parse(text).Definitions)
        {
            var roots = (definition as GraphQLSchemaDefinition)?.OperationTypes ?? [];
            foreach (var root in roots.Where(static root => root.Type is not null))
            {
                if (root.Operation == OperationType.Query) _query = root.Type!.Name.StringValue;
                if (root.Operation == OperationType.Mutation) _mutation = root.Type!.Name.StringValue;
            }

            if (definition is INamedNode named and (GraphQLTypeDefinition or GraphQLTypeExtension))
                Read(named.Name.StringValue, definition);
        }
    }

    private static IEnumerable<JsonElement> ItemsOf(JsonElement parent, string name) =>
        parent.Member(name)?.Items() ?? [];

    private static string NameOf(JsonElement? part) =>
        string.Concat((part?.Member("name")?.Text() ?? "")
            .Where(static letter => char.IsAsciiLetterOrDigit(letter) || letter == '_'));

    private static string TextOf(JsonElement? type) => type?.Member("kind")?.Text() switch
    {
        "NON_NULL" => $"{TextOf(type?.Member("ofType"))}!",
        "LIST" => $"[{TextOf(type?.Member("ofType"))}]",
        _ => NameOf(type),
    };

    private static GraphField FieldOf(JsonElement part) =>
        new(NameOf(part), TextOf(part.Member("type")), part.Member("defaultValue")?.ValueKind == JsonValueKind.String)
        {
            Arguments = [.. ItemsOf(part, "args").Select(FieldOf)],
        };

    private static GraphField FieldOf(GraphQLInputValueDefinition input) =>
        new(input.Name.StringValue, TextOf(input.Type), input.DefaultValue is not null);

    private static GraphField FieldOf(GraphQLFieldDefinition output) =>
        new(output.Name.StringValue, TextOf(output.Type))
        {
            Arguments = [.. (output.Arguments?.Items ?? []).Select(FieldOf)],
        };

    private GraphType Add(string name, GraphKind kind) =>
        _types.GetValueOrDefault(name) ?? (_types[name] = new(name, kind));

    private void Read(string name, ASTNode definition)
    {
        switch (definition)
        {
            case GraphQLObjectTypeDefinition type:
                AddOutputs(GraphKind.Object, type.Fields);
                foreach (var implemented in type.Interfaces?.Items ?? [])
                    Add(implemented.Name.StringValue, GraphKind.Abstract).Members.Add(name);
                break;
            case GraphQLObjectTypeExtension extension:
                AddOutputs(GraphKind.Object, extension.Fields);
                break;
            case GraphQLInterfaceTypeDefinition type:
                AddOutputs(GraphKind.Abstract, type.Fields);
                break;
            case GraphQLInputObjectTypeDefinition type:
                Add(name, GraphKind.Input).Fields.AddRange((type.Fields?.Items ?? []).Select(FieldOf));
                break;
            case GraphQLInputObjectTypeExtension extension:
                Add(name, GraphKind.Input).Fields.AddRange((extension.Fields?.Items ?? []).Select(FieldOf));
                break;
            case GraphQLUnionTypeDefinition type:
                Add(name, GraphKind.Abstract).Members.AddRange((type.Types?.Items ?? []).Select(TextOf));
                break;
            case GraphQLEnumTypeDefinition type:
                Add(name, GraphKind.Enum).Members.AddRange(
                    (type.Values?.Items ?? []).Select(static value => value.Name.StringValue));
                break;
        }

        void AddOutputs(GraphKind kind, GraphQLFieldsDefinition? fields) =>
            Add(name, kind).Fields.AddRange((fields?.Items ?? []).Select(FieldOf));
    }
}
