using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>Holds a job at a call, runs a partner until it ends or blocks, and releases the job.</summary>
/// <remarks>The serial orders are "the partner after the job" and "the partner before the job's first call".</remarks>
/// <param name="run">The experiment.</param>
/// <param name="stage">Its call in words.</param>
internal sealed class JobOverlap(ScriptedRun run, string stage)
{
    private readonly OperationStudy _study = run.Study;
    private readonly Move _partner = run.Moves[^1];
    private readonly DataStory _story = new(run);
    private readonly DataTrial _trial = new(run.Study, run.Branch, run.Moves);
    private readonly Lazy<SerialRun?> _before =
        new(() => new HeldReferences(run.Study).RunBeforeJob(run.Moves[^1], run.Study.JobCalls[0].Point));

    private Step Partner => run.Rehearsal.StepOf(_partner.Step);

    private bool IsBeforeJob => run.Call == _study.JobCalls[0].Point;

    /// <summary>If the partner comes before the job, the experiment itself is that order.</summary>
    private IEnumerable<SerialRun> Orders
    {
        get
        {
            yield return _study.Run(run.Moves);
            if (!IsBeforeJob && _before.Value is { } before) yield return before;
        }
    }

    public ScriptEvidence Perform()
    {
        if (_study.JobCalls.Count == 0 || _trial.RequestOf(_study.Move) is not { } first)
            return ScriptEvidence.NoEffect;
        using var job = new HeldActor(run, _story, new JobStages(_study).Hold(run.Session, run.Call));
        _story.Tell(1, first);
        var accepted = _trial.Send(_study.Move);
        if (!_study.Success.Fits(accepted) || !job.Catch() || _trial.RequestOf(_partner) is not { } request)
            return ScriptEvidence.NoEffect;

        var fetch = job.Meet(request, awaitsItsJob: !run.Call.IsLocal);
        var hasEnded = fetch.Reply is not null;
        var afterPartner = hasEnded && Page.Acknowledges(fetch.Reply!) ? _trial.Look(mayLogIn: false) : null;
        job.TakeCalls();
        job.Release();
        var reply = _trial.Take(_partner, run.Session.Await(fetch));
        var log = reply.IsFailure ? Aftermath.LogOf(run, job.Start) : null;
        _trial.Settle(run.Rehearsal.Branches.Idle.Horizon);
        _story.Tell(job.TakeCalls(), request: hasEnded ? 1 : null);
        if (!hasEnded) _story.Tell(2, reply);

        var events = $"`{Partner.Operation}` gets {Page.OutcomeOf(reply)} while the job of "
            + $"`{_study.Step.Operation}` is at {stage}";
        var failure = new FailedOverlap(_story.Facts, events, reply, new(() => [.. Orders.Select(RepliesOf)]))
        {
            FailedDuringHold = hasEnded,
            Slack = Overlap.SlackIn(run.Session),
            HasDeletion = Partner.IsDeletion,
            Log = log,
        };
        return CompareData(events, reply, afterPartner).Then(() => failure)
            .Then(() => new Aftermath(run, _trial, _story).RunLaterJob(events, run.Moves, job.Start));

        static IReadOnlyList<Reply> RepliesOf(SerialRun order) => order.Replies;
    }

    /// <param name="events">What has happened.</param>
    /// <param name="reply">What the partner has got.</param>
    /// <param name="afterPartner">The data right after that; null if the partner has waited for the job.</param>
    private ScriptEvidence CompareData(string events, Reply reply, Observation? afterPartner)
    {
        if (!Page.Acknowledges(reply)) return ScriptEvidence.AsUsual;
        if (IsBeforeJob && !Partner.IsDeletion) return CompareWithRequest(events, reply, afterPartner);
        var allowed = Orders.Where(static order => Page.Acknowledges(order.Replies[^1]));
        if (!allowed.Any() || afterPartner is { Failed: [_, ..] }) return ScriptEvidence.AsUsual;

        var comparison = new DataComparison(_trial, hasFailure: false);
        var verdict = comparison.Await(allowed, ifGivenUp: []);
        if (comparison.Blindness is { } gap) return ScriptEvidence.Missing(gap);
        return new InterruptedJob(_story.Facts, events, verdict)
        {
            BeforeRequest = new(() => Compare(new HeldReferences(_study).LookAtJob(run.Call))),
            AfterRequest = verdict.LooksRight ? null : Compare(afterPartner),
            IsAtEnd = run.Call == _study.Durable[^1].Point,
            IsDeletion = Partner.IsDeletion,
            Masked = comparison.Masked,
        };

        DataVerdict? Compare(Observation? data) => data is null ? null : comparison.Compare(data, [verdict.Nearest]);
    }

    private ScriptEvidence CompareWithRequest(string events, Reply reply, Observation? afterPartner)
    {
        if (afterPartner is null) return ScriptEvidence.AsUsual;
        var verdict = _study.Judge.Judge(_trial.Look(), [new SerialRun(run.Moves, [reply], afterPartner)]);
        return new IgnoredCancellation(_story.Facts, events, verdict, _study.Once.Data);
    }
}
