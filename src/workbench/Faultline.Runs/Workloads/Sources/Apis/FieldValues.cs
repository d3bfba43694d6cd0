using System.Globalization;
using System.Text.Json.Nodes;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sources.GraphQl;
using Microsoft.OpenApi;

namespace Faultline.Workbench.Workloads.Sources.Apis;

/// <summary>Lists the values to try for each scalar field of one request, with the most likely first.</summary>
internal sealed class FieldValues(
    ApiOperation operation, ApiPath path, Attempt attempt, KnownObjects objects, SampleValues values)
{
    /// <summary>
    /// All amounts are equal, so that one order takes a whole stock, and a second one must be refused.
    /// </summary>
    private const int UsualNumber = 10;

    private const int MaxLength = 1_000;

    /// <summary>Of so many choices, as of languages or currencies, an installation supports only a few.</summary>
    private const int ManyChoices = 30;

    private readonly Dictionary<string, int> _references = [];
    private readonly string _noun = operation.Noun;

    /// <summary>Gets whether a field has the name in the path. If that changes, no read finds the object.</summary>
    public bool NamesObject(string name) => operation.Method is "PUT" or "PATCH" && path.Last is var (_, value)
        && path.Owner?.Fields.GetValueOrDefault(Nouns.Plain(name))?.Seen == value.Seen
        && SampleValues.IsOwn(value.Seen);

    /// <summary>An active webhook or automation would react to each later request, and perhaps to itself.</summary>
    private bool IsEnabling(string name) => FieldNames.IsEnabling(name) && !OperationNames.IsReactive(_noun);

    public IEnumerable<ApiValue> For(string name, ApiSchema schema, int depth)
    {
        if (depth == 1 && name == operation.OwnId && path.Owner?.Id is { } id) return [Typed(id, schema)];
        var choices = schema.Choices.Select(ApiValue.Of).OrderBy(static value => value.Text is "").ToList();
        if (choices.Count > ManyChoices)
            return choices.OrderBy(choice => !objects.Words.For(name).Contains(choice.Text));
        if (choices.Count > 0) return choices.Skip(attempt.Variant % choices.Count).Concat(choices);
        if (schema.Type == JsonSchemaType.Boolean)
        {
            var isSet = IsEnabling(name);
            return [ApiValue.OfJson(isSet ? "true" : "false"), ApiValue.OfJson(isSet ? "false" : "true")];
        }

        var stays = FieldNames.IsVersion(name) || name == "id" || NamesObject(name);
        var present = stays
            && (depth == 1 || operation.Call is null) ? path.Owner?.Fields.GetValueOrDefault(Nouns.Plain(name)) : null;
        var references = Rotate(name, [.. ReferencesFor(name, schema)]);
        var examples = schema.Examples.OfType<JsonValue>().Select(ApiValue.Of).Take(1).ToList();
        var invented = Invent(name, schema);
        var isOwnName = depth == 1 && !Nouns.IsId(name) && !Nouns.IsAction(operation.Route)
            && (Nouns.Of(name) == _noun || FieldNames.IsNewValue(name));
        IEnumerable<ApiValue> first = attempt.Style switch
        {
            _ when present is not null => [present],
            _ when attempt.UsesRows && InRows(name) is { } stored => [Typed(stored, schema)],
            _ when attempt.Formats.ContainsKey(name) => invented,
            _ when Nouns.IsId(name) && references.Count > 0 => references,
            BodyStyle.Examples when examples.Count > 0 => examples,
            BodyStyle.Least => invented,
            _ => isOwnName || references.Count == 0 ? invented : references,
        };
        var isWord = !schema.IsNumber && !SampleValues.IsFreeText(name) && !Nouns.IsId(name);
        var seen = objects.Words.For(name).Take(isWord ? 2 : 0).Select(ApiValue.Of).ToList();
        if (FieldNames.IsState(name) && seen.Count > 0 && examples.Count == 0) first = seen;
        return
        [
            .. first.Take(1), .. attempt.Hints.Take(1).Select(ApiValue.Of), .. examples, .. references.Take(1),
            .. MissedFor(name), .. seen, .. invented, .. references.Take(2),
        ];
    }

    private static ApiValue Typed(ApiValue value, ApiSchema schema) =>
        schema.First(static part => part.Type) is null ? value : value with { IsString = !schema.IsNumber };

    /// <summary>A field refers to a row by the name of its table, or has the name of a column.</summary>
    private ApiValue? InRows(string name)
    {
        var words = Nouns.WordsOf(name);
        var named = objects.Rows.Where(row => words.Contains(row.Noun))
            .SelectMany(row => row.IdentitiesFor(name, isNumber: false));
        return named.Concat(ValuesOf(objects.Rows, name)).FirstOrDefault();
    }

    /// <summary>In <c>/models/update</c>, a field names an object that <c>/models/create</c> has made.</summary>
    private List<ApiValue> SubjectsFor(string name)
    {
        var isKey = FieldNames.IsSubject(name) || operation.IsRead || OperationNames.IsDeletion(operation.Name);
        if (!isKey || operation.Depth > 0 || !Nouns.IsAction(operation.Route)) return [];
        var folder = path.Seen[..(path.Seen.LastIndexOf('/') + 1)];
        var near = objects.Created.Where(known => known.Collection.StartsWith(folder, StringComparison.Ordinal));
        return [.. ValuesOf(near.OrderBy(known => known.Noun != _noun), name)];
    }

    /// <summary>After "model fl100007 not found", that field gets the same field of a model.</summary>
    private IEnumerable<ApiValue> MissedFor(string name) =>
        ValuesOf(attempt.Missed.SelectMany(objects.Named), name).Take(1);

    private static IEnumerable<ApiValue> ValuesOf(IEnumerable<KnownObject> owners, string name) => owners
        .Select(owner => owner.Fields.GetValueOrDefault(Nouns.Plain(name))).OfType<ApiValue>()
        .DistinctBy(static value => value.Seen).Take(4);

    /// <summary>Two references in one request, such as the accounts of a transfer, get different objects.</summary>
    private List<ApiValue> Rotate(string name, List<ApiValue> references)
    {
        if (references.Count == 0) return references;
        var kind = references[0].Text;
        var isSecondParty = path.Owner is not null && FieldNames.IsParty(name);
        var earlier = _references[kind] = _references.GetValueOrDefault(kind, isSecondParty ? 0 : -1) + 1;
        return [.. references.Skip((attempt.Variant + earlier) % references.Count), .. references];
    }

    private IEnumerable<ApiValue> ReferencesFor(string name, ApiSchema schema)
    {
        if (SubjectsFor(name) is [_, ..] subjects) return subjects;
        if (FieldNames.IsRequestKey(name) || FieldNames.IsNeverReference(name)) return [];
        if (Nouns.WordsOf(name) is [.., var kind, var label] && FieldNames.IsArticleCode(label))
        {
            var codes = ValuesOf(objects.Like(kind, operation.Address), label).ToList();
            if (codes.Count > 0 && kind != _noun) return codes;
        }

        var owners = objects.Like(name, operation.Address).ToList();
        var plain = Nouns.Plain(name);
        if (owners.Count == 0 && FieldNames.IsArticleCode(name))
            owners = [.. objects.All.Where(known => known.Noun != _noun && known.Fields.ContainsKey(plain))];
        var isOfUnknownType = operation.Call is not null && Nouns.IsId(name) && !FieldNames.IsParty(name);
        if (owners.Count == 0 && !isOfUnknownType && (FieldNames.IsParty(name) || (Nouns.IsId(name) && plain != "id")))
        {
            var described = Nouns.WordsOf(schema.First(static part => part.Description) ?? "")
                .SelectMany(objects.Named);
            owners = [.. described.Concat(objects.All).Where(known => known.Noun != _noun).Take(3)];
        }

        var key = schema.Format is "uuid" or GraphTypes.IdFormat ? "id" : name;
        return owners.Take(4).SelectMany(owner => owner.IdentitiesFor(key, schema.IsNumber).Take(1))
            .Select(value => Typed(value, schema)).DistinctBy(static value => value.Seen);
    }

    private List<ApiValue> Invent(string name, ApiSchema schema)
    {
        var isUntyped = schema.First(static part => part.Type) is null;
        if (isUntyped && FieldNames.IsPageSize(name)) return [ApiValue.OfJson("100"), ApiValue.OfJson("10")];
        if (schema.IsNumber || (isUntyped && FieldNames.IsAmount(name)))
        {
            var unique = double.Parse(values.Next().AsSpan(3), CultureInfo.InvariantCulture) + 100;
            var isSmall = attempt.Style is BodyStyle.Examples or BodyStyle.Least || Nouns.IsId(name);
            double[] numbers = [name == "id" ? unique : isSmall ? 1 : UsualNumber, 1, unique];
            return [.. numbers.Select(number => ApiValue.OfJson($"{schema.Clamp(number):0.###}"))];
        }

        if (schema.Format == GraphTypes.IdFormat) return [ApiValue.Of("1")];
        var text = values.Typical(name, attempt.Formats.GetValueOrDefault(name) ?? schema.Format) ?? values.Next();
        text = text.PadRight(Math.Clamp(schema.First(static part => part.MinLength) ?? 0, 0, MaxLength), 'x');
        text = text[^Math.Clamp(schema.First(static part => part.MaxLength) ?? MaxLength, 0, text.Length)..];
        if (schema.First(static part => part.Pattern) is { Length: < 200 } pattern
            && !SampleValues.Matches(pattern, text))
            text = values.Matching(pattern);
        if (FieldNames.IsFormat(name)) text = "json";
        if (FieldNames.IsPublicKey(name, schema.First(static part => part.Description))) text = values.PublicKey();
        if (!isUntyped) return [ApiValue.Of(text)];
        return [ApiValue.Of(text), ApiValue.OfJson("1"), ApiValue.Of($"https://example.com/{text}")];
    }
}
