using Faultline.Programs.Probing;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.References;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>
/// Goes on with a write that a fault has met: it waits for its data, and sends it again if it has failed.
/// </summary>
/// <param name="run">The experiment.</param>
/// <param name="trial">Its requests so far.</param>
/// <param name="story">Its story so far.</param>
/// <param name="fault">What has happened, such as <c>`COMMIT` from app to db is lost</c>.</param>
internal sealed class DisturbedWrite(ScriptedRun run, DataTrial trial, DataStory story, string fault)
{
    /// <summary>Clients reconnect, and requests that have timed out are still at work, for about so long.</summary>
    private static readonly TimeSpan AfterFault = TimeSpan.FromSeconds(8);

    private readonly OperationStudy _study = run.Study;

    /// <summary>
    /// Gets whether the fault has met a job, which a lease or a broker may start again minutes later.
    /// </summary>
    public bool IsOfJob { get; init; }

    /// <summary>Gets whether it has met a call to a cache.</summary>
    public bool IsOfCache { get; init; }

    /// <summary>Gets whether that call has taken effect.</summary>
    public bool HasArrived { get; init; }

    /// <inheritdoc cref="AcknowledgedWrite.IsOnlySlow"/>
    public bool IsOnlySlow { get; init; }

    /// <inheritdoc cref="AcknowledgedWrite.Advice"/>
    public string? Advice { get; init; }

    /// <summary>Gets whether the call of the experiment was made, and has had no effect.</summary>
    public bool IsLost { get; init; }

    private bool IsHalfRepeated => _study.Sent.Request!.Http.Headers.Any(KeyedRequest.IsKey)
        && KeyedRequest.IsHalfRepeated(_study.Judge, _study.Never, _study.Once, _study.Twice);

    /// <param name="reply">The reply to the request.</param>
    public ScriptEvidence Record(Reply reply)
    {
        story.Tell(1, reply);
        if (IsOfJob && _study.MayRepeatJob(run.Call.Caller)) trial.Session.Wait(RecoveryWatch.UsualPatience);
        trial.Settle(AfterFault);

        var comparison = new DataComparison(trial, hasFailure: true) { Halfway = new(LookHalfway) };
        var events = $"after {fault}, `{_study.Step.Operation}` gets {Page.OutcomeOf(reply)}";
        var aftermath = new Aftermath(run, trial, story);
        if (_study.Success.Fits(reply))
        {
            var acknowledged = AwaitData(comparison, events);
            return Conclude(acknowledged, acknowledged.Verdict).Then(() => IsOfJob
                ? aftermath.RunLaterJob(acknowledged.Events, [_study.Move], trial.Start)
                : ScriptEvidence.AsUsual);
        }

        var retried = RetryAndAwaitData(comparison, events);
        return Conclude(retried, retried.Verdict).Then(() => aftermath.OpenListedObjects(events));

        ScriptEvidence Conclude(ScriptEvidence evidence, DataVerdict verdict) => comparison.Blindness is { } gap
            ? ScriptEvidence.Missing(gap).Then(() => aftermath.FindUnreadable(events))
            : aftermath.WithNextDay(evidence, comparison, verdict);
    }

    /// <summary>Gets by how often each write of the job has taken effect more than usual.</summary>
    private List<int> CountExtraWrites()
    {
        var calls = _study.CallsSince(trial.Session, trial.Start);
        var lost = IsLost ? calls.Find(call => call.Point == run.Script.Call) : null;
        var made = calls.Where(call => _study.Rehearsal.IsWork(call) && !IsUndone(call));
        var counts = made.CountBy(static call => call.Name).ToDictionary();
        var usual = _study.Sent.Calls.Where(_study.Matters).CountBy(static call => call.Name);
        return [.. usual.Select(write => counts.GetValueOrDefault(write.Key) - write.Value)];

        bool IsUndone(MadeCall call) => call == lost || (lost?.Transaction is { } open && call.Transaction == open);
    }

    private Observation? LookHalfway()
    {
        var later = _study.Durable.SkipWhile(call => call.Point != run.Call).Skip(1);
        var next = HasArrived ? later.FirstOrDefault()?.Point : run.Call;
        return next is null ? null : _study.Varied.LookBefore(next);
    }

    private AcknowledgedWrite AwaitData(DataComparison comparison, string events)
    {
        if (IsOfJob) events = $"`{_study.Step.Operation}` gets {Page.OutcomeOf(_study.Sent.Reply)}, and then {fault}";
        var verdict = comparison.Await([_study.Once], ifGivenUp: IsOnlySlow ? [] : [_study.Never]);
        var extraWrites = IsOfJob && !verdict.LooksRight ? CountExtraWrites() : [];
        var data = new Lazy<Observation>(() => trial.Look());
        return new AcknowledgedWrite(story.Facts, events, verdict)
        {
            EqualsNever = new(() => comparison.Compare(data.Value, [_study.Never]).LooksRight),
            EqualsTwice = new(() => comparison.Compare(data.Value, [_study.Twice]).LooksRight),
            IsOfJob = IsOfJob,
            IsOfWorker = IsOfJob && run.Spec.Targets[^1] != _study.Sent.Request!.Node,
            IsOfCache = IsOfCache,
            IsOnlySlow = IsOnlySlow,
            HasRepeatedWrite = extraWrites.Exists(static extra => extra > 0),
            LacksWrite = extraWrites.Exists(static extra => extra < 0),
            Advice = Advice,
            OwnColumns = DataColumns.OfAddedRecords(_study.Never.Data, _study.Once.Data, _study.Twice.Data),
        };
    }

    private RetriedWrite RetryAndAwaitData(DataComparison comparison, string events)
    {
        var before = trial.Look();
        var (retry, verdict) = Retry(comparison);
        var isWrong = verdict is { LooksRight: false, Excuse: null };
        if (comparison.Blindness is null && !_study.Success.Fits(retry) && (isWrong || IsBlocked()))
        {
            // A lock of the first request may have been in the way.
            if (verdict.LooksRight) trial.Session.Wait(RecoveryWatch.UsualPatience);
            (retry, verdict) = Retry(comparison);
        }

        var isBlocked = comparison.Blindness is null && IsBlocked();
        return new RetriedWrite(story.Facts, events, retry, verdict)
        {
            BeforeRetry = new(() => comparison.Compare(before, [_study.Never, _study.Once])),
            Passing = _study.PassingColumns,
            IsBlocked = isBlocked,
            IsHalfRepeated = IsHalfRepeated,
        };

        bool IsBlocked() => retry.Status is 409 or 423 && verdict is { LooksRight: true, Nearest.Moves: [] }
            && !comparison.Compare(trial.Look(), [_study.Once]).LooksRight;
    }

    private (Reply, DataVerdict) Retry(DataComparison comparison)
    {
        var start = trial.Session.Now;
        var reply = trial.Retry(_study.Move);
        story.Tell(2, "the same request again");
        story.Tell(_study.CallsSince(trial.Session, start), request: 2);
        story.Tell(2, reply);
        trial.Settle(TimeSpan.Zero);

        var (never, once, twice) = (_study.Never, _study.Once, _study.Twice);
        SerialRun[] allowed = _study.Success.Fits(reply) ? [twice, once] : [once, never, twice];
        if (IsHalfRepeated) allowed = [.. allowed.Except([twice])];
        return (reply, comparison.Await(allowed, ifGivenUp: [once, never]));
    }
}
