using Faultline.Workbench.Conventions;
using Microsoft.OpenApi;

namespace Faultline.Workbench.Workloads.Sources.Apis;

/// <summary>Knows which operation makes which kind of object, and which needs one.</summary>
internal static class OperationGraph
{
    /// <summary>A cyclic schema has no end.</summary>
    private const int MaxFields = 300;

    /// <summary>Gets the kinds of object that the path and the required fields of an operation name.</summary>
    public static List<string> NeedsOf(ApiOperation operation)
    {
        var needs = new List<string>();
        for (var end = operation.Route.IndexOf('{'); end > 0; end = operation.Route.IndexOf('{', end + 1))
            needs.Add(Nouns.OfRoute(operation.Route[..end]));
        if (operation.OwnId is not null) needs.Add(operation.Noun);

        var due = new Queue<ApiSchema>([new ApiSchema(operation.Schema)]);
        for (var visits = 0; visits < MaxFields && due.TryDequeue(out var schema); visits++)
        {
            if (schema.Type == JsonSchemaType.Array) due.Enqueue(schema.Items);
            foreach (var (name, own) in schema.Properties.Take(MaxFields).Where(input => schema.Requires(input.Name)))
            {
                if (Nouns.IsId(name)) needs.Add(Nouns.Of(name));
                else due.Enqueue(own);
            }
        }

        return [.. needs.Where(static noun => noun is not "").Distinct()];
    }

    /// <summary>
    /// Orders operations so that each comes after those that make what it needs, as far as cycles allow.
    /// </summary>
    public static List<ApiOperation> Order(IReadOnlyList<ApiOperation> operations)
    {
        var needs = operations.Distinct().ToDictionary(static operation => operation, NeedsOf);
        var makers = operations.Where(operation => !needs[operation].Contains(operation.Noun))
            .ToLookup(static operation => operation.Noun);
        var ordered = new List<ApiOperation>();
        var seen = new HashSet<ApiOperation>();
        var due =
            new Stack<(ApiOperation Operation, bool IsReady)>(operations.Reverse().Select(static one => (one, false)));
        while (due.TryPop(out var next))
        {
            if (next.IsReady) ordered.Add(next.Operation);
            if (next.IsReady || !seen.Add(next.Operation)) continue;
            due.Push((next.Operation, true));
            foreach (var maker in needs[next.Operation].SelectMany(noun => makers[noun].Take(2)).Reverse())
                due.Push((maker, false));
        }

        return ordered;
    }
}
