using Faultline.Programs.Sessions;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>Overlaps an operation with itself, with the deletion of its object, and with writers of its rows.</summary>
/// <remarks>
/// Each operation has only a few partners, so the cost grows with the operations and not with their pairs.
/// </remarks>
internal sealed class Race() : DataKind("race")
{
    private const int MaxHolds = 4, MaxHoldsOfPartner = 2;

    public override DataCheckKind Check => DataCheckKind.Race;

    public override bool NeedsOnlyStatuses => true;

    /// <summary>Gets the move that sends a step to another replica than the operation, if there is one.</summary>
    public static Move Elsewhere(OperationStudy study, Step step) =>
        new(step.Name, IsOnReplica: study.Rehearsal.Cluster.ReplicasOf(study.Sent.Request!.Node).Count > 1);

    /// <summary>Gets the calls between which a second request can do harm.</summary>
    public static List<MadeCall> HoldsOf(OperationStudy study)
    {
        var calls = study.Sent.Calls.Where(call => !study.Sent.IsRelay(call)).ToList();
        var first = calls.FindIndex(study.Matters);
        if (first < 0) return [];

        // One call cannot race with itself, but the reads of SQLite and of files show as no calls.
        if (!calls[first].IsLocal && calls.Count(call => !study.Rehearsal.Branches.Idle.Has(call)) == 1) return [];

        // If all requests share one connection, they overlap only when both wait for their reads.
        var read = calls.Take(first).Where(call => call is { IsSql: false, IsLocal: false })
            .Where(call => call.Connection == calls[first].Connection).TakeLast(1);
        return [.. read.Prepend(calls[first]).Union(study.Durable.Intersect(calls)).Take(MaxHolds)];
    }

    public override IEnumerable<Experiment> List(ProjectOutline project, DataSubject subject, OperationStudy study)
    {
        var (step, holds) = (subject.Step, HoldsOf(study));
        var same = Elsewhere(study, step);
        var pairs = new List<(string Name, Move[] Moves)>();
        if (!subject.IsRepetition || study.Limit == 1) pairs.Add(("same", [study.Move, same]));
        if (study.Limit is > 1 and var limit) pairs.Add(("last", [.. Enumerable.Repeat(study.Move, limit), same]));
        if (!subject.IsRepetition && study.Obstacle is null && Move.Vary(step, study.Rehearsal.Requests) is not null)
            pairs.Add(("other-values", [study.Move, same with { IsVaried = true }]));
        else if (study.Obstacle is null && ForOtherObject(study) is { } otherObject)
            pairs.Add(("other-object", [study.Move, otherObject]));
        if (!subject.IsRepetition && ForOtherUser(study) is { } otherUser)
            pairs.Add(("other-user", [study.Move, otherUser]));
        pairs.AddRange(VariantsOf(study).Select(
            variant => (variant.Variant!.Value.Word(), new[] { study.Move, Elsewhere(study, variant) })));
        pairs.AddRange(project.Forecast.PartnersOf(study).Select(
            other => (Slug(other.Key), new[] { study.Move, Elsewhere(study, other) })));

        foreach (var (name, moves) in pairs)
        {
            var script = new ExperimentScript(study.Rehearsal.Text) { Moves = moves };
            var partner = study.Rehearsal.StepOf(moves[^1].Step).Operation;
            var isSame = moves[^1] == same;
            foreach (var (index, call) in holds.Index())
            {
                var description = $"`{partner}` comes while `{step.Operation}` is at {WordsOf(call.Point)}";
                var slug = SlugOf(call.Point);
                var cover = isSame || index < MaxHoldsOfPartner ? null : $"{subject.Prefix}{Name}.same.{slug}";
                var experiment = Create(subject, $"{name}.{slug}", description, script with { Call = call.Point });
                var canWait = index >= MaxHoldsOfPartner || partner != step.Operation;
                yield return experiment with { CoveredBy = cover, CanWait = canWait };
            }

            if (LockHolds.Find(project, study, moves[^1]) is { } locking && !holds.Contains(locking))
            {
                var description = $"`{partner}` comes while `{step.Operation}` is at {WordsOf(locking.Point)}";
                yield return Create(
                    subject, $"{name}.{SlugOf(locking.Point)}", description, script with { Call = locking.Point });
            }

            // Memory has no calls at which to hold a request, and a held commit stops a server with one thread.
            var hasRemoteWrite = study.HasKnownWrite && study.Durable.Exists(static call => !call.IsLocal);
            if (!hasRemoteWrite || (isSame && !holds.Exists(static call => call.IsSql)))
                yield return Create(
                    subject, name, $"`{partner}` and `{step.Operation}` come at the same moment", script);
        }
    }

    protected override ScriptEvidence Perform(ScriptedRun run, OperationStudy study) =>
        new Overlap(run, TimeSpan.Zero).Perform();

    /// <summary>Gets the operation for another object: as the team's requests have it, or for a sibling.</summary>
    private static Move? ForOtherObject(OperationStudy study)
    {
        var (step, own) = (study.Step, study.Sent.Request!.Http);
        var requests = study.Rehearsal.Requests;
        var others = requests.Steps.Where(other => other.Key == step.Key && other.Name != step.Name);
        if (!step.IsGenerated && others.FirstOrDefault(IsOtherRequest) is { } given) return Elsewhere(study, given);
        return Siblings.Of(step, requests) is null ? null : Elsewhere(study, step) with { IsForSibling = true };

        bool IsOtherRequest(Step other) => !other.IsGenerated
            && study.Prepare(other) is { Http: var http } && (http.Target, http.Body) != (own.Target, own.Body);
    }

    /// <summary>
    /// Gets the same request of the second account, if that can reach its object. It can show more than two requests of
    /// one user only if one user cannot have the effect twice, as with a vote.
    /// </summary>
    private static Move? ForOtherUser(OperationStudy study)
    {
        var (step, requests) = (study.Step, study.Rehearsal.Requests);
        if (study.Obstacle is not null || step.IsDeletion || OtherUsers.Of(step, requests) is null) return null;
        if (step.Method is not ("POST" or "PUT") || !step.Objects.Any() || HoldsOf(study).Count == 0) return null;
        if (step.IsGenerated && Move.Vary(step, requests) is not null) return null;
        if (!study.Judge.Judge(study.Twice.Data, [study.Once]).LooksRight) return null;

        var move = Elsewhere(study, step) with { IsOfOtherUser = true };
        return study.Success.Fits(study.Run([move]).Replies[0]) ? move : null;
    }

    /// <summary>Gets the requests of the operation that were made up to race with this one.</summary>
    private static IEnumerable<Step> VariantsOf(OperationStudy study) => study.Rehearsal.Requests.Steps
        .Where(other => study is { Obstacle: null, Step.Variant: null } && other.Key == study.Step.Key)
        .Where(other => other.Variant is StepVariant.OtherFields or StepVariant.Swapped)
        .Where(other => other.IsGenerated == study.Step.IsGenerated)
        .DistinctBy(static other => other.Variant);
}
