using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Workloads.Sources.Apis;

/// <summary>Moves an object to the state in which further writes work, as an order to its payment.</summary>
/// <remarks>Most states only end the life of an object, so one is kept only if a waiting write works in it.</remarks>
internal sealed class Transitions(Api api, ObjectMaker maker, List<ApiOperation> writes)
{
    /// <summary>Each state that opens nothing costs a restore.</summary>
    private const int MaxTrials = 10;

    private const int MaxStates = 4, MaxWaiting = 8;

    private int _trials;

    /// <summary>Gets whether all that a write does is to set the state of an object.</summary>
    public static bool IsOnlyTransition(ApiOperation write) => write.HasObject
        && FieldNames.IsState(write.Procedure ?? write.Route.TrimEnd('/').Split('/')[^1].Replace("}", " id"))
        && write.Fields().Any(static input => FieldNames.IsState(input.Name));

    /// <returns>Whether a transition was kept.</returns>
    public bool OpenOne()
    {
        var transitions = writes.Where(static write => IsOnlyTransition(write) || IsUpdateOfState(write));
        foreach (var transition in transitions.OrderBy(static write => !IsOnlyTransition(write)))
        {
            var noun = OperationGraph.NeedsOf(transition).LastOrDefault("");
            var waiting = maker.Waiting.Where(write => OperationGraph.NeedsOf(write).Contains(noun)).Take(MaxWaiting);
            if (Opens(transition, [.. waiting])) return true;
        }

        return false;
    }

    private static bool IsUpdateOfState(ApiOperation write) => write.HasObject
        && (write.Method is "PUT" or "PATCH" || OperationNames.IsUpdate(write.Procedure ?? ""))
        && write.Fields().Any(static input => FieldNames.IsState(input.Name) && input.Schema.Choices.Any());

    private bool Opens(ApiOperation transition, List<ApiOperation> waiting)
    {
        if (waiting.Count == 0 || _trials >= MaxTrials || api.Bind(transition) is not [var path, ..]) return false;

        // The object may say which states can follow.
        foreach (var read in path.Proofs.TakeLast(1)) api.Objects.Words.Take(api.Site.Check(read));
        var (field, schema, _) = transition.Fields().First(static input => FieldNames.IsState(input.Name));
        var states = schema.Choices.Select(ApiValue.Of).ToList();
        if (states.Count == 0) states.AddRange(api.Objects.Words.For(field).Select(ApiValue.Of));
        return states.Take(MaxStates).Any(state => _trials < MaxTrials && api.Explorer.KeepIf(() => OpensIn(state)));

        bool OpensIn(ApiValue state)
        {
            var attempt = new Attempt { Fixed = { [field] = state } };
            if (api.Search(transition, attempt, tries: 1).FirstOrDefault() is not { } found) return false;
            _trials++;
            api.Explorer.Keep(found.Step with { IsSetup = true });
            return waiting.Exists(maker.Retry);
        }
    }
}
