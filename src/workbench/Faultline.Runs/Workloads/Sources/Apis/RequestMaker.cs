using System.Text.Json.Nodes;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Entering;
using Microsoft.OpenApi;

namespace Faultline.Workbench.Workloads.Sources.Apis;

/// <summary>Makes up the query, the headers and the body of one request for an operation.</summary>
internal sealed class RequestMaker(
    ApiOperation operation, ApiPath path, Attempt attempt, KnownObjects objects, SampleValues values)
{
    private const int MaxDepth = 6, MaxFields = 300;

    private readonly FieldValues _scalars = new(operation, path, attempt, objects, values);
    private bool _isInArgument;

    /// <summary>Gets the account whose values a login or a sign-up has.</summary>
    public Account? Account { get; init; }

    /// <summary>Gets the tokens of the session, for the fields that take one.</summary>
    public SessionTokens Tokens { get; init; } = new();

    /// <summary>Gets each field so far with its value, or with null if it was left out.</summary>
    public List<(string Name, string? Value)> Fields { get; } = [];

    /// <summary>Completes a step that has only the path.</summary>
    public Step Complete(Step step)
    {
        var query = ParametersIn(ParameterLocation.Query);
        query.AddRange(ParametersIn(ParameterLocation.QueryString));
        if (operation is { IsGuessed: true, Method: "GET" })
            query.AddRange(MembersOf(new ApiSchema(null), 0).Select(static one => (one.Name, one.Value.Text)));
        step = step.WithDefaults(ParametersIn(ParameterLocation.Header));
        var cookies = ParametersIn(ParameterLocation.Cookie).ConvertAll(static one => $"{one.Name}={one.Value}");
        if (cookies.Count > 0) step = step.WithDefaults([("Cookie", string.Join("; ", cookies))]);
        if (query.Count > 0) step = step with { Url = $"{step.Url}?{FormBody.UrlEncoded(query)}" };
        var lacksBody = (operation.Method != "DELETE" || operation.IsGuessed) && attempt.Demanded.Count > 0;
        if (operation.Method == "GET" || (operation.MediaType is null && !lacksBody)) return step;

        var (type, body) = BodyOf(operation.MediaType ?? "application/json", new ApiSchema(operation.Schema));
        return step with { Headers = [.. step.Headers, ("Content-Type", type)], Body = body };
    }

    private static ApiValue ObjectOf(IEnumerable<Member> members) => ApiValue.OfJson(
        $"{{ {string.Join(", ", members.Select(static one => $"{ApiValue.Of(one.Name).Json}: {one.Value.Json}"))} }}");

    private static bool IsFile(ApiSchema schema) => schema.Format == "binary";

    private List<(string Name, string Value)> ParametersIn(ParameterLocation location)
    {
        var found = new List<(string, string)>();
        foreach (var parameter in operation.Parameters.Where(parameter => parameter.In == location))
        {
            var name = parameter.Name!;
            if (name.ToLowerInvariant() is "authorization" or "content-type" or "accept" or "host") continue;
            if (location == ParameterLocation.Cookie && HeaderNames.IsCredential(name)) continue;
            var isWanted = parameter.Required || attempt.Demands(name) || FieldNames.IsRequestKey(name);
            if (isWanted || attempt.Fixed.GetValueOrDefault(name) is not null) found.AddRange(PairsOf(parameter));
            else Fields.Add((name, null));
        }

        return found;
    }

    private IEnumerable<(string, string)> PairsOf(IOpenApiParameter parameter)
    {
        var name = parameter.Name!;
        var schema = new ApiSchema(parameter.Schema ?? parameter.Content?.Values.FirstOrDefault()?.Schema);
        if (parameter.Example is JsonValue example && !FieldNames.IsRequestKey(name)) return [(name, $"{example}")];
        var isJson =
            parameter.Content?.Keys.Any(static type => type.Contains("json", StringComparison.Ordinal)) == true;
        if (schema.Type == JsonSchemaType.Object && !isJson && parameter.In != ParameterLocation.Header)
        {
            var isDeep = parameter.Style == ParameterStyle.DeepObject;
            return MembersOf(schema, 1).Select(one => (isDeep ? $"{name}[{one.Name}]" : one.Name, one.Value.Text));
        }

        var single = schema.Type == JsonSchemaType.Array && !isJson ? schema.Items : schema;
        return [(name, ValueOf(name, single, 1, isRequired: true)!.Text)];
    }

    private (string Type, string Body) BodyOf(string type, ApiSchema schema)
    {
        if (operation.Call is { } call)
        {
            var arguments = MembersOf(schema, 0);
            var document = ApiValue.Of(call.DocumentFor(arguments.ConvertAll(static one => one.Name)));
            var variables = arguments.Count == 0 ? "" : $", \"variables\": {ObjectOf(arguments).Json}";
            return (type, $"{{ \"query\": {document.Json}{variables} }}");
        }

        if (type == FormBody.UrlEncodedType)
            return (type, FormBody.UrlEncoded(MembersOf(schema, 0).Select(static one => (one.Name, one.Value.Text))));
        if (type.StartsWith("multipart/", StringComparison.Ordinal)
            || schema.Properties.Any(static one => IsFile(one.Schema)))
        {
            var parts = MembersOf(schema, 0).Select(static one => (one.Name, one.Value.Text, IsFile(one.Schema)));
            return (FormBody.MultipartType, FormBody.Multipart(parts));
        }

        var example = operation.Example ?? schema.Examples.FirstOrDefault();
        var isVague = !schema.Properties.Any() && attempt.Style == BodyStyle.Usual;
        if (example is not null && Account is null && (attempt.Style == BodyStyle.Examples || isVague))
            return (type, ApiValue.Of(example).Text);
        if (!type.Contains("json", StringComparison.Ordinal)) return (type, values.Next());
        var body =
            operation.Schema is null ? ObjectOf(MembersOf(schema, 0)) : ValueOf(operation.Noun, schema, 0, true)!;
        return (type, body.Json);
    }

    private List<Member> MembersOf(ApiSchema schema, int depth)
    {
        var members = new List<Member>();
        var properties = schema.Properties.Take(MaxFields).ToList();
        var requiresNothing = !properties.Exists(property => schema.Requires(property.Name));
        var mayLackFields = depth == 0 && (operation.IsGuessed || attempt.Style == BodyStyle.Least);
        var isOpen = properties.Count == 0 && (operation.Call is null || operation.IsGuessed);
        if (isOpen || (mayLackFields && operation.Call is null))
        {
            var demanded = attempt.Demanded.Select(static name => (Name: name, new ApiSchema(null)));
            properties = [.. properties.UnionBy(demanded, static property => property.Name)];
        }

        foreach (var (name, own) in properties.TakeWhile(_ => depth < MaxDepth && Fields.Count < MaxFields))
        {
            if (own.IsReadOnly && !attempt.Demands(name)) continue;
            var isRequired = schema.Requires(name) || attempt.Demands(name) || GivenFor(name, own) is not null
                || (depth == 0 && name == operation.OwnId);
            var isWanted = isRequired || (depth < 3 && Wants(name, own, requiresNothing && properties.Count <= 5));
            if (attempt.Fixed.TryGetValue(name, out var chosen) && chosen is null) isWanted = schema.Requires(name);
            if (isWanted && ValueOf(name, own, depth + 1, isRequired) is { } value) members.Add(new(name, value, own));
            else Fields.Add((name, null));
        }

        return members;
    }

    /// <summary>Gets the value that the caller, the account or the session has for a field; null for none.</summary>
    private ApiValue? GivenFor(string name, ApiSchema schema)
    {
        if (attempt.Fixed.GetValueOrDefault(name) is { } chosen) return chosen;
        var text = schema.Type == JsonSchemaType.String ? Account?.ValueOf(name) ?? Tokens.For(name) : null;
        return text is null ? null : ApiValue.Of(text);
    }

    /// <summary>Many generators of documents mark nothing as required, so a small object gets all its fields.</summary>
    private bool Wants(string name, ApiSchema schema, bool isSmall) => attempt.Style switch
    {
        _ when _scalars.NamesObject(name) => false,
        BodyStyle.Usual when operation.IsRead && operation.Call is not null => false,
        BodyStyle.Usual when OperationNames.IsQuery(operation.Name) => false,
        _ when name == "id" && operation.Call is not null => false,
        BodyStyle.All => true,
        _ when IsFile(schema) || FieldNames.IsRequestKey(name) || FieldNames.IsVersion(name) => true,
        BodyStyle.Least => FieldNames.IsMainText(name),
        _ when name == "id" => false,
        _ when schema.Type == JsonSchemaType.Boolean => FieldNames.IsEnabling(name),
        _ when FieldNames.IsAmount(name) => true,
        _ when operation.Call is not null && Nouns.IsId(name) => isSmall && objects.Like(name).Any(),
        _ when Nouns.WordsOf(name) is [_, _, _, ..] => isSmall && !SampleValues.IsFreeText(name),
        _ when SampleValues.IsFreeText(name) || schema.Choices.Any() => true,
        BodyStyle.Examples => schema.Examples.Any() || isSmall,
        _ => isSmall || (Nouns.Of(name) != "user" && (Nouns.IsId(name) || Nouns.WordsOf(name).Length == 1)
            && objects.Created.Any(created => created.Noun == Nouns.Of(name))),
    };

    /// <returns>The value; null to leave an optional field out.</returns>
    private ApiValue? ValueOf(string name, ApiSchema schema, int depth, bool isRequired)
    {
        if (depth > 0 && GivenFor(name, schema) is { } given) return given;
        var example = schema.Examples.FirstOrDefault(
            static one => one is JsonArray { Count: > 0 } or JsonObject { Count: > 0 });
        var wantsExample = attempt.Style == BodyStyle.Examples
            || (depth > 0 && (attempt.BlamesOf(name) == 1 || attempt.Demands(name)));
        if (example is not null && wantsExample && Account is null) return ApiValue.Of(example);
        if (schema.Type is JsonSchemaType.Object or JsonSchemaType.Array)
        {
            if (depth > 0) Fields.Add((name, ""));
            if (!isRequired && attempt.BlamesOf(name) > 0) return null;
            return schema.Type == JsonSchemaType.Object ? ObjectOf(schema, depth) : ListOf(name, schema, depth);
        }

        List<ApiValue?> candidates = [.. _scalars.For(name, schema, depth).DistinctBy(static value => value.Json)];
        if (!isRequired) candidates.Insert(Math.Min(schema.IsNumber ? 2 : 1, candidates.Count), null);
        var chosen = candidates[attempt.BlamesOf(name) % candidates.Count];
        if (chosen is not null) Fields.Add((name, chosen.Seen));
        return chosen;
    }

    /// <summary>An argument of GraphQL such as <c>input</c> is what the body is elsewhere.</summary>
    private ApiValue ObjectOf(ApiSchema schema, int depth)
    {
        if (operation.Call is null || depth != 1 || _isInArgument) return ObjectOf(MembersOf(schema, depth));
        _isInArgument = true;
        var argument = ObjectOf(MembersOf(schema, 0));
        _isInArgument = false;
        return argument;
    }

    /// <summary>Two objects can show that only one of them was stored.</summary>
    private ApiValue ListOf(string name, ApiSchema schema, int depth)
    {
        var wantsTwo = schema.Items.Type == JsonSchemaType.Object && attempt is { Style: BodyStyle.Usual, Variant: 0 };
        var usual = wantsTwo && operation.Call is null ? 2 : 1;
        var kinds = schema.Format == ApiSchema.TupleFormat
            ? schema.Properties.Select(static item => item.Schema)
            : Enumerable.Repeat(schema.Items, Math.Clamp(schema.First(static part => part.MinItems) ?? 0, usual, 8));
        var isArgument = operation.Call is not null && depth == 1 && schema.Items.Type != JsonSchemaType.Array
            && (!_isInArgument || schema.Items.Type != JsonSchemaType.Object);
        var items = kinds.TakeWhile(_ => depth < MaxDepth && Fields.Count < MaxFields)
            .Select(item => ValueOf(name, item, isArgument ? depth : depth + 1, isRequired: true)!.Json);
        return ApiValue.OfJson($"[{string.Join(", ", items)}]");
    }

    private sealed record Member(string Name, ApiValue Value, ApiSchema Schema);
}
