using Faultline.Programs.Sessions;
using Faultline.Workbench.Branching;
using Faultline.Workbench.Experiments.Scripted;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.States;
using Faultline.Workbench.Requests;
using Faultline.Workbench.Requests.Generating;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>Holds one request at a call, runs another until it ends or blocks, and releases the first.</summary>
/// <remarks>
/// The last two moves of the script overlap, and any earlier ones come before them. Statuses and data must equal those
/// of a serial order. A request that is refused or fails may be missing from that order.
/// </remarks>
/// <param name="run">The experiment. Without a call, both requests are sent at the same moment.</param>
/// <param name="pause">The time for which the first is held before the second begins.</param>
internal sealed class Overlap(ScriptedRun run, TimeSpan pause)
{
    private readonly OperationStudy _study = run.Study;
    private readonly DataFindings _findings = new(run);
    private readonly Move[] _lead = [.. run.Moves.SkipLast(2)];
    private readonly Move _first = run.Moves[Math.Max(0, run.Moves.Count - 2)], _second = run.Moves[^1];

    private Session Session => run.Session;

    private bool AreEqual => _first with { IsOnReplica = false } == _second with { IsOnReplica = false };

    /// <param name="advice">The likely fix; null to choose one by the difference.</param>
    public ScriptResult Perform(string? advice = null)
    {
        var trial = new DataTrial(_study, run.Branch, run.Moves);
        foreach (var move in _lead) trial.SendAndSettle(move);
        if (trial.RequestOf(_first) is not { } first || trial.RequestOf(_second) is not { } second)
            return ScriptResult.NoEffect;
        if (SendBoth(first, second) is not var (firstReply, secondReply)) return ScriptResult.NoEffect;

        (Move Move, Reply Reply)[] sent =
            [(_first, trial.Take(_first, firstReply)), (_second, trial.Take(_second, secondReply))];
        trial.Settle(_second.Step == _first.Step ? TimeSpan.Zero : run.Rehearsal.Branches.Idle.Horizon);
        var writes = Array.FindAll(sent, one => !StepOf(one.Move).IsRead);
        var acknowledged = writes.Where(one => IsAcknowledged(one.Move, one.Reply)).Select(static one => one.Move)
            .ToList();
        var orders = OrdersOf([.. writes.Select(static one => one.Move)]);
        var allowed = RunsOf(orders.Where(order => Contains(order, acknowledged)));
        var verdict = trial.Await(allowed, ifGivenUp: RunsOf(orders.Where(order => order.Length < writes.Length)));
        if (trial.Blindness is { } gap) return new ScriptResult { Gap = gap };

        var events = Describe(firstReply, secondReply);
        var refusal = acknowledged.Count == 2 ? RefusalIn(allowed) : null;
        var contrast = refusal is null ? "" : $". One after the other, the second {refusal}";
        if (verdict.LooksRight && refusal is not null && IsExclusive(verdict, firstReply, secondReply))
            return _findings.Accuse(
                verdict, "race", events + contrast, advice ?? Advise(verdict, refusal), isAcknowledged: true);
        if (DataFindings.Excuse(verdict, events) is { } excused) return excused;
        if (Array.Exists(writes, static one => one.Reply.IsFailure))
            return DataFindings.Note(
                verdict, events, "a request has failed, and the experiments with faults check its retry");

        var sentence = $"{events}, and then {DataFindings.Clearest(verdict)}{contrast}";
        return _findings.Accuse(
            verdict, "race", sentence, advice ?? Advise(verdict, refusal), acknowledged.Count == writes.Length);
    }

    private static Move[][] OrdersOf(Move[] writes) => writes is [var first, var second]
        ? [[second, first], [first, second], [second], [first], []]
        : [writes, []];

    private static bool Contains(Move[] order, List<Move> moves) =>
        order.Length >= moves.Count && moves.TrueForAll(order.Contains);

    private Step StepOf(Move move) => run.Rehearsal.StepOf(move.Step);

    private IEnumerable<SerialRun> RunsOf(IEnumerable<Move[]> orders) =>
        orders.Select(order => _study.Run([.. _lead, .. order]));

    private bool IsAcknowledged(Move move, Reply reply) => move.Step == _study.Move.Step
        ? DisturbedWrite.Acknowledges(reply, _study.Sent.Reply)
        : Page.Acknowledges(reply) && (!reply.IsHtml || reply.IsRedirected) && !Site.IsDenial(reply);

    /// <summary>Says what the second request gets in each serial order, if that is never a success.</summary>
    private string? RefusalIn(IEnumerable<SerialRun> orders)
    {
        if (orders.Any(order => IsAcknowledged(order.Moves[^1], order.Replies[^1]))) return null;
        return orders.First().Replies[^1] switch
        {
            { IsSuccess: false } reply => $"gets {reply.Outcome}",
            { IsRedirected: true, IsHtml: false } => "is redirected",
            _ => "is refused",
        };
    }

    /// <summary>Two equal requests that both get the same success, and leave the data of one, harm nobody.</summary>
    private bool IsExclusive(DataVerdict verdict, Reply first, Reply second)
    {
        if (StepOf(_first).IsDeletion || StepOf(_second).IsDeletion
            || verdict.Nearest.Replies[^1] is { Status: 404 or 429 } or { IsFailure: true } or { IsRedirected: true })
            return false;
        if (!AreEqual) return true;
        return verdict.InRows.Any(static change => !change.View.IsOnTheSide)
            || !IdsIn(first).SequenceEqual(IdsIn(second));

        static IEnumerable<string> IdsIn(Reply reply) =>
            JsonText.Leaves(reply.Body).Where(static leaf => leaf.Path == "$.id").Select(static leaf => leaf.Value);
    }

    private (Reply, Reply)? SendBoth(NodeRequest first, NodeRequest second)
    {
        var start = Session.Now;
        var hold = run.Script.Call is { } call ? Session.Hold(call) : null;
        var held = run.Branch.Begin(first with { Timeout = first.Timeout + pause });
        if (hold is not null && !Session.WaitFor(() => hold.HasCaught, _study.Sent.Reply.Duration + (2 * _study.Quiet)))
            return null;

        var before = Session.Calls.Since(start);
        var isOfJob = held.Reply is not null;
        var patience = (2 * _study.Sent.Reply.Duration) + TimeSpan.FromSeconds(Session.IsLive ? 1.5 : 0.2);
        if (pause > TimeSpan.Zero) LongPause.Freeze(run, pause, patience);
        var other = run.Branch.Begin(second);
        if (hold is not null) Session.WaitFor(() => other.Reply is not null && !isOfJob, patience);
        var between = Session.Calls.Since(start).Skip(before.Count).ToList();
        var hasOtherEnded = other.Reply is not null;
        if (hold is not null) Session.Release(hold);
        var replies = (First: Session.Await(held), Second: Session.Await(other));

        var after = Session.Calls.Since(start).Skip(before.Count + between.Count).ToList();
        var ownConnection = (before.LastOrDefault() ?? after.FirstOrDefault())?.Connection;
        _findings.Tell(1, first);
        _findings.Tell(before, static _ => 1, "held");
        _findings.Tell(2, second);
        _findings.Tell(between, static _ => 2);
        if (hasOtherEnded) _findings.Tell(2, $"gets {replies.Second.Outcome}");
        if (hold is not null) _findings.Tell(1, "the held call arrives");
        _findings.Tell(after, later => hasOtherEnded || later.Connection == ownConnection ? 1 : 2);
        _findings.Tell(1, $"gets {replies.First.Outcome}");
        if (!hasOtherEnded) _findings.Tell(2, $"gets {replies.Second.Outcome}");
        return replies;
    }

    private string Describe(Reply first, Reply second)
    {
        var requests = StepOf(_first).Key == StepOf(_second).Key
            ? $"two `{StepOf(_first).Operation}`{(AreEqual ? "" : " with different values")}"
            : $"`{StepOf(_first).Operation}` and `{StepOf(_second).Operation}`";
        var statuses =
            first.Status == second.Status ? $"both get {first.Outcome}" : $"get {first.Outcome} and {second.Outcome}";
        var timing =
            pause > TimeSpan.Zero ? $", of which the first stalls for {pause.TotalMinutes} minutes," : " at once";
        return $"{requests}{timing} {statuses}";
    }

    private string Advise(DataVerdict verdict, string? refusal)
    {
        if (verdict.Visible.Any(static change => change.View.IsOfCallee))
            return "claim the work with one conditional write before the call, and give the call an idempotency key";
        if (StepOf(_first).IsDeletion)
        {
            return AreEqual
                ? "go on only if the deletion has really removed something"
                : "lock the parent of both objects before the check";
        }

        if (StepOf(_second).IsDeletion)
            return "lock the object, or add a foreign key, so that it cannot be deleted in between";
        if (!_study.Durable.Exists(static call => call.IsSql))
            return "make the read and the write one atomic step: a conditional write, a script, "
                + "or a lock that all replicas share";
        var hasExtraRow = verdict.InRows is [var row, ..]
            ? row.Surplus > 0
            : verdict.Visible.Any(static change => change.Surplus > 0);
        return refusal is not null && hasExtraRow && _lead.Length == 0
            ? "add a unique constraint, or lock the parent row before the check"
            : "lock the row when reading it (SELECT … FOR UPDATE), or put the check and the change into one UPDATE";
    }
}
