using Faultline.Programs.Probing;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Branching;
using Faultline.Workbench.Experiments.Scripted;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.States;
using Faultline.Workbench.Requests;
using Faultline.Workbench.Requests.Generating;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>Judges a write that a fault has met.</summary>
/// <remarks>
/// An acknowledged request must look like "once". A failed one is sent again, as users do, and must then look like
/// "once" or "twice".
/// </remarks>
/// <param name="run">The experiment.</param>
/// <param name="trial">Its requests so far.</param>
/// <param name="findings">Its story so far.</param>
/// <param name="fault">What has happened, such as <c>`COMMIT` from app to db is lost</c>.</param>
internal sealed class DisturbedWrite(ScriptedRun run, DataTrial trial, DataFindings findings, string fault)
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

    private SerialRun Never => _study.Run([]);

    private SerialRun Once => _study.Run([_study.Move]);

    private SerialRun Twice => _study.Run([_study.Move, _study.Move]);

    /// <summary>Gets whether a reply is a success, and for a form whether it leads to the usual page.</summary>
    public static bool Acknowledges(Reply reply, Reply usual) => Page.Acknowledges(reply) && !Site.IsDenial(reply)
        && reply.Status / 100 == usual.Status / 100 && reply.IsRedirected == usual.IsRedirected
        && (reply["Location"] is null || Step.RouteOf(reply["Location"]!) == Step.RouteOf(usual["Location"] ?? "")
            || reply.Status == 201);

    public ScriptResult Judge(Reply reply)
    {
        findings.Tell(1, $"gets {reply.Outcome}");
        if (IsOfJob && _study.MayRepeatJob(run.Call.Caller)) trial.Session.Wait(Recovery.UsualPatience);
        trial.Settle(AfterFault);
        var events = $"after {fault}, `{_study.Step.Operation}` gets {reply.Outcome}";
        return Acknowledges(reply, _study.Sent.Reply) ? JudgeAcknowledged(events) : JudgeFailed(events);
    }

    private ScriptResult JudgeAcknowledged(string events)
    {
        if (IsOfJob) events = $"`{_study.Step.Operation}` gets {_study.Sent.Reply.Outcome}, and then {fault}";
        var verdict = trial.Await([Once], ifGivenUp: [Never]);
        if (trial.Blindness is { } gap) return new ScriptResult { Gap = gap };
        if (DataFindings.Excuse(verdict, events) is { } excused) return excused;

        var isOutside = verdict.Visible.All(
            static change => change.View.Kind == ViewKind.Outside && !OutsideEffects.IsPayment(change.Path));
        var isDoubled = verdict.Visible.Any(static change => change.Surplus > 0) && !trial.Glance([Never]).LooksRight;
        if (isOutside && isDoubled)
            return DataFindings.Note(verdict, events, "such a message may be delivered more than once");
        var isMain = verdict.Visible.Any(
            static change => change.View.IsDirect || OutsideEffects.IsPayment(change.Subject));
        var isOfWorker = IsOfJob && run.Spec.Targets[^1] != _study.Sent.Request!.Node;
        if (!isMain && !isDoubled && !isOfWorker && !trial.Glance([Never, Twice]).LooksRight)
            return DataFindings.Note(verdict, events, "the written object itself is right");

        var sentence = $"{events}. Six minutes later, {DataFindings.Clearest(verdict)}";
        return findings.Accuse(verdict, "fault", sentence, AdviseAcknowledged(isDoubled), isAcknowledged: true);
    }

    private string AdviseAcknowledged(bool isDoubled) => (IsOfJob, isDoubled) switch
    {
        (true, true) => "make the job idempotent: record the id of its message in the same transaction as its effect",
        (true, false) =>
            "mark a job as done only after its work, take up unfinished jobs again, and make them idempotent",
        _ when IsOfCache => StaleRead.Advice,
        (false, true) => "make the call idempotent with a unique key, or do not let the client library send it again",
        _ => "report the failure of this call, or make it safe to repeat and retry it until it succeeds",
    };

    private ScriptResult JudgeFailed(string events)
    {
        var before = trial.Glance([Never, Once]);
        var (retry, verdict) = Retry();
        if (trial.Blindness is null && !Acknowledges(retry, _study.Sent.Reply)
            && (!verdict.LooksRight || IsBlocked(retry, verdict)))
        {
            // A lock of the first request may have been in the way.
            if (verdict.LooksRight) trial.Session.Wait(Recovery.UsualPatience);
            (retry, verdict) = Retry();
        }

        if (trial.Blindness is { } gap) return new ScriptResult { Gap = gap };
        if (IsBlocked(retry, verdict))
        {
            return findings.Accuse(
                verdict, "blocked",
                $"{events} and has no visible effect. Six minutes later, it is still refused with {retry.Outcome}",
                "let the lock or the idempotency key of a failed request expire, or write it in the same transaction",
                isAcknowledged: false);
        }

        if (verdict.LooksRight && !before.LooksRight
            && before.Visible.All(static change => change.Path != DataRecord.StatusPath))
            return DataFindings.Note(before, events, "it is right after a retry");
        events += $". Sent again, it gets {retry.Outcome}";
        return DataFindings.Excuse(verdict, events)
            ?? findings.Accuse(
                verdict, "fault", $"{events}, and {DataFindings.Clearest(verdict)}", AdviseFailed(verdict),
                isAcknowledged: false);
    }

    private bool IsBlocked(Reply retry, DataVerdict verdict) =>
        retry.Status is 409 or 423 && verdict is { LooksRight: true, Nearest.Moves: [] }
            && !trial.Glance([Once]).LooksRight;

    private (Reply, DataVerdict) Retry()
    {
        var start = trial.Session.Now;
        var reply = trial.Retry(_study.Move);
        findings.Tell(2, "the same request again");
        findings.Tell(trial.Session.Calls.Since(start), static _ => 2);
        findings.Tell(2, $"gets {reply.Outcome}");
        trial.Settle(TimeSpan.Zero);
        SerialRun[] allowed = Acknowledges(reply, _study.Sent.Reply) ? [Twice, Once] : [Once, Never, Twice];
        return (reply, trial.Await(allowed, ifGivenUp: [Once, Never]));
    }

    private string AdviseFailed(DataVerdict verdict)
    {
        if (verdict.Visible.Any(static change => change.View.IsOfCallee))
            return "store the intent before the call, give the call an idempotency key that a retry repeats, "
                + "and let a job finish what was begun";
        var stores = _study.Durable.Where(static call => call.Http is null)
            .DistinctBy(static call => call.Point.Callee);
        return stores.Count() > 1
            ? "write to one store in one transaction, and let a job carry the change to the others (an outbox)"
            : "make all writes of the request in one transaction";
    }
}
