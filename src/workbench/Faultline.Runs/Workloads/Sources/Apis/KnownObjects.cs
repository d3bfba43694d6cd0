using System.Text.Json;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads.Sources.Apis;

/// <summary>An object that a request has created or listed.</summary>
/// <param name="Noun">Its kind, such as <c>order</c>.</param>
/// <param name="Collection">The path at which it was created or listed, or its type in GraphQL.</param>
/// <param name="Fields">Its values by their <see cref="Nouns.Plain"/> names.</param>
internal sealed record KnownObject(string Noun, string Collection, IReadOnlyDictionary<string, ApiValue> Fields)
{
    /// <summary>Gets the step from whose response it is; empty for a row of a database.</summary>
    public string Source { get; init; } = "";

    /// <summary>Gets the words of its kind, such as <c>product</c> and <c>variant</c>.</summary>
    public string[] Kind { get; } = Nouns.WordsOf(Collection.Split('/')[^1]);

    public ApiValue? Id => Fields.GetValueOrDefault("id");

    /// <summary>Gets the values by which a parameter may refer to it, with the most likely first.</summary>
    public IEnumerable<ApiValue> IdentitiesFor(string parameter, bool isNumber) =>
        IdentityNames.For(parameter, Noun, isNumber)
            .Select(name => Fields.GetValueOrDefault(name)).OfType<ApiValue>()
            .Where(value => !isNumber || value.Seen.All(char.IsAsciiDigit)).DistinctBy(static value => value.Seen);
}

/// <summary>The objects that later requests can refer to. Those that the workload has created come first.</summary>
internal sealed class KnownObjects
{
    private const int MaxListed = 3, MaxFields = 400, MaxTyped = 60;

    private readonly List<KnownObject> _created = [], _listed = [];

    /// <summary>Gets the words that responses have had, for fields whose values no document lists.</summary>
    public SeenWords Words { get; } = new();

    /// <summary>Gets the rows that a failed request has looked for, as the database has them.</summary>
    public List<KnownObject> Rows { get; } = [];

    public IReadOnlyList<KnownObject> Created => _created;

    public IEnumerable<KnownObject> All => _created.Concat(_listed);

    /// <summary>Describes what a write has created, from its response, its location and its own values.</summary>
    public static KnownObject ObjectOf(SentStep sent, ApiPath path)
    {
        var (name, reply) = (sent.Step.Name, sent.Reply);
        var fields = FieldsOf(name, JsonText.Leaves(reply.Body), "$");
        if (Routes.SegmentsOf(reply["Location"] ?? "") is [.., var last] segments)
            fields.TryAdd(
                "id", new(Expressions.Of($"{name}{Expressions.Response}location.{segments.Length}"), last, true));
        foreach (var (key, value) in FormBody.ValuesIn(sent.Request!.Http.Body))
            if (SampleValues.IsOwn(value) || Nouns.IsId(key))
                fields.TryAdd(Nouns.Plain(key), ApiValue.Of(value));

        var noun = Nouns.OfRoute(sent.Step.Operation);
        if (path.Last is not var (parameter, own)) return new(noun, path.Seen, fields) { Source = name };
        fields[Nouns.Plain(parameter)] = own;
        return new(noun, path.Seen[..path.Seen.LastIndexOf('/')], fields) { Source = name };
    }

    /// <summary>Gets the objects of a GraphQL response that have a type and an id, with outer ones first.</summary>
    public static List<KnownObject> TypedIn(SentStep sent)
    {
        var found = new List<KnownObject>();
        var due = new Queue<(JsonElement Value, string Path)>();
        if (JsonText.Parse(sent.Reply.Body) is { } root) due.Enqueue((root, "$"));
        while (found.Count < MaxTyped && due.TryDequeue(out var next))
        {
            var (value, path) = next;
            foreach (var (index, item) in value.Items().Take(MaxListed).Index())
                due.Enqueue((item, $"{path}[{index}]"));
            var scalars = new List<JsonLeaf>();
            foreach (var member in value.Members())
            {
                var place = JsonText.PathOf(path, member.Name);
                if (member.Value.IsScalar())
                    scalars.Add(new(place, member.Name, member.Value.Text(), member.Value.ValueKind));
                else due.Enqueue((member.Value, place));
            }

            var fields = FieldsOf(sent.Step.Name, scalars, path);
            if (value.Member("__typename")?.Text() is { } type && fields.ContainsKey("id"))
                found.Add(new(Nouns.Of(type), type, fields) { Source = sent.Step.Name });
        }

        return found;
    }

    /// <summary>
    /// Gets the objects to which a name may refer, with those first whose kind has most of its words.
    /// </summary>
    /// <param name="name">A name such as <c>productVariantId</c>.</param>
    /// <param name="context">The name of the operation, whose words decide between equally good kinds.</param>
    public IEnumerable<KnownObject> Like(string name, string context = "")
    {
        var words = Nouns.WordsOf(name).Where(static word => !Nouns.IsId(word)).ToList();
        var near = Nouns.WordsOf(context);
        return Named(Nouns.Of(name)).OrderByDescending(known => known.Kind.Count(words.Contains))
            .ThenBy(known => known.Kind.Count(word => !words.Contains(word) && !near.Contains(word)));
    }

    /// <summary>Gets the objects whose ids a step takes from responses, in the order of its text.</summary>
    public IEnumerable<KnownObject> NamedBy(Step step)
    {
        var text = step.Url + step.Body;
        return All.Where(
            known => known.Id is { Text: ['{', '{', ..] } id && text.Contains(id.Text, StringComparison.Ordinal))
            .OrderBy(known => text.IndexOf(known.Id!.Text, StringComparison.Ordinal));
    }

    public IEnumerable<KnownObject> Named(string noun) => All.Where(known => known.Noun == noun && noun.Length > 0);

    public IEnumerable<KnownObject> In(string collection) => All.Where(known => known.Collection == collection);

    public void AddCreated(KnownObject created) => _created.Add(created);

    /// <summary>Adds the objects of a GraphQL write that were not known.</summary>
    /// <returns>Whether the outermost one is among them.</returns>
    public bool AddCreated(List<KnownObject> typed)
    {
        var isNew = typed is [var first, ..] && !IsKnown(first);
        _created.AddRange(Unknown(typed));
        return isNew;
    }

    /// <summary>Forgets the objects of the steps that are no longer in the workload.</summary>
    public void Forget(IEnumerable<Step> dropped)
    {
        var names = dropped.Select(static step => step.Name).ToHashSet();
        _created.RemoveAll(known => names.Contains(known.Source));
    }

    /// <summary>Adds the first objects of a listing, or the one object of a response.</summary>
    /// <returns>Whether there are any.</returns>
    public bool AddListed(SentStep sent, string collection)
    {
        if (!sent.HasWorked || JsonText.Parse(sent.Reply.Body) is not { } root) return false;
        if (sent.Step.Procedure is not null)
        {
            var unknown = Unknown(TypedIn(sent));
            _listed.AddRange(unknown);
            return unknown.Count > 0;
        }

        var inner = root.Members()
            .Where(member => member.Value.ValueKind == JsonValueKind.Array && root.Member("id") is null);
        var list = root.ValueKind == JsonValueKind.Array
            ? "$"
            : inner.Select(static member => JsonText.PathOf("$", member.Name)).FirstOrDefault();
        var leaves = JsonText.Leaves(sent.Reply.Body).Take(MaxListed * MaxFields).ToList();
        var paths = list is null ? ["$"] : Enumerable.Range(0, MaxListed).Select(index => $"{list}[{index}]");
        var (noun, name) = (Nouns.OfRoute(sent.Step.Operation), sent.Step.Name);
        var found =
            paths.Select(path => new KnownObject(noun, collection, FieldsOf(name, leaves, path)) { Source = name })
            .Where(static known => known.IdentitiesFor("id", isNumber: false).Any()).ToList();
        _listed.AddRange(found);
        return found.Count > 0;
    }

    private bool IsKnown(KnownObject typed) => In(typed.Collection).Any(known => known.Id?.Seen == typed.Id?.Seen);

    private List<KnownObject> Unknown(List<KnownObject> typed) =>
        [.. typed.Where(one => !IsKnown(one)).DistinctBy(static one => (one.Collection, one.Id?.Seen))];

    /// <summary>A nested field counts by its whole path, and by its own name if no outer one has that.</summary>
    private static Dictionary<string, ApiValue> FieldsOf(string step, IEnumerable<JsonLeaf> leaves, string path)
    {
        var fields = new Dictionary<string, ApiValue>();
        var own = leaves.Where(leaf => leaf.Path.StartsWith(path, StringComparison.Ordinal)).Take(MaxFields)
            .Where(static leaf =>
                leaf is { Kind: JsonValueKind.String or JsonValueKind.Number, Value.Length: > 0 and < 200 });
        foreach (var leaf in own.OrderBy(static leaf => leaf.Path.AsSpan().Count('.')))
        {
            var isOwnText = SampleValues.Text.Match(leaf.Value).Length == leaf.Value.Length;
            var text = isOwnText ? leaf.Value : Expressions.OfBody(step, leaf.Path);
            var value = new ApiValue(text, leaf.Value, leaf.Kind == JsonValueKind.String);
            fields.TryAdd(leaf.Path == path ? "id" : Nouns.Plain(leaf.Path[path.Length..]), value);
            fields.TryAdd(Nouns.Plain(leaf.Key), value);
        }

        return fields;
    }
}
