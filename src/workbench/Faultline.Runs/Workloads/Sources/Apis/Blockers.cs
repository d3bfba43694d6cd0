namespace Faultline.Workbench.Workloads.Sources.Apis;

/// <summary>Finds the kept step after which other writes fail alike, such as one that closes the shop.</summary>
/// <remarks>A step is to blame only if a write that has failed gets further without it.</remarks>
internal sealed class Blockers(Api api)
{
    /// <summary>Each trial costs a restore.</summary>
    private const int MaxTrials = 6;

    private const int MaxSuspects = 3, LeastAlike = 3;

    private readonly HashSet<(ApiOperation Failed, ApiOperation Suspect)> _trials = [];
    private readonly HashSet<ApiOperation> _removed = [];

    /// <summary>Takes one harmful step out of the state. It can still be tested in its place.</summary>
    /// <param name="history">The tries so far, in order.</param>
    /// <returns>Whether there was one.</returns>
    public bool RemoveOne(List<Creation> history)
    {
        foreach (var (failed, index) in AlikeFailures(history).Concat(FailedRepeat(history)))
            foreach (var suspect in SuspectsAmong(history[..index]))
                if (Blocks(suspect, failed))
                    return true;

        return false;
    }

    private static bool IsSwitch(Creation creation) => creation is { HasMadeObject: false, Operation.HasObject: false };

    /// <summary>Gets the first of each group of writes with one error, and its place in the history.</summary>
    private IEnumerable<(Creation, int)> AlikeFailures(List<Creation> history)
    {
        var worked = history.Where(static one => one.Kept.Count > 0).Select(static one => one.Operation).ToHashSet();
        var firstTries = history.Index().DistinctBy(static one => one.Item.Operation).ToList();
        var failures = firstTries.Where(one => !worked.Contains(one.Item.Operation))
            .Where(static one => one.Item.Attempt.Error is not null);
        foreach (var alike in failures.GroupBy(static one => one.Item.Attempt.Error))
        {
            var (index, first) = alike.First();
            var isMost = 2 * alike.Count() > firstTries.Count(one => one.Index >= index);
            var isCommon = isMost && (api.IsSmall || alike.Count() >= LeastAlike);
            if (isCommon || first.Attempt.IsClosed) yield return (first, index);
        }
    }

    /// <summary>The last steps have no later write that could fail, so one that has worked is repeated.</summary>
    private IEnumerable<(Creation, int)> FailedRepeat(List<Creation> history)
    {
        var kept = history.FindAll(IsInState);
        var last = kept.FindLastIndex(static creation => creation.Kept.Count > 1);
        if (last < 0) last = kept.Count > 1 ? 0 : -1;
        if (last < 0 || !kept[(last + 1)..].Exists(IsSwitch)) yield break;

        var repeat = kept[last].Attempt.Copy();
        var works = api.Search(kept[last].Operation, repeat, tries: 1).Any();
        api.Explorer.Undo();
        if (!works) yield return (kept[last] with { Attempt = repeat }, history.Count);
    }

    private bool IsInState(Creation creation) => creation.Kept.Count > 0 && !_removed.Contains(creation.Operation);

    /// <summary>Gets the last step before a failure, and those that have changed no single object.</summary>
    private IEnumerable<Creation> SuspectsAmong(List<Creation> earlier)
    {
        var latestFirst = earlier.Where(IsInState).Reverse().ToList();
        return latestFirst.Take(1).Union(latestFirst.Where(IsSwitch)).Take(MaxSuspects);
    }

    private bool Blocks(Creation suspect, Creation failed)
    {
        if (suspect.Operation == failed.Operation || _trials.Count == MaxTrials) return false;
        if (!_trials.Add((failed.Operation, suspect.Operation)) || !api.Explorer.DropIf(suspect.Kept, GetsFurther))
            return false;
        api.Objects.Forget(suspect.Kept);
        return _removed.Add(suspect.Operation);

        bool GetsFurther()
        {
            var attempt = new Attempt();
            if (api.Search(failed.Operation, attempt).Any()) return true;
            return failed.Attempt.IsClosed && attempt.Failure?.Reply.Status is 400 or 422;
        }
    }
}
