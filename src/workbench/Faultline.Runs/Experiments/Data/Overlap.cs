using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Generating;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>Holds one request at a call, runs another until it ends or blocks, and releases the first.</summary>
/// <remarks>
/// The last two moves of the script overlap, and any earlier ones come before them. The data is compared with the
/// serial orders, from which a request that is refused or fails may be missing.
/// </remarks>
/// <param name="run">The experiment. Without a call, both requests are sent at the same moment.</param>
/// <param name="pause">The time for which the first is held before the second begins.</param>
internal sealed class Overlap(ScriptedRun run, TimeSpan pause)
{
    private readonly OperationStudy _study = run.Study;
    private readonly DataStory _story = new(run);
    private readonly Move[] _lead = [.. run.Moves.SkipLast(2)];
    private readonly Move _first = run.Moves[Math.Max(0, run.Moves.Count - 2)], _second = run.Moves[^1];
    private bool _hasSecondEnded;

    private Session Session => run.Session;

    private bool AreEqual => _first with { IsOnReplica = false } == _second with { IsOnReplica = false };

    /// <inheritdoc cref="FailedOverlap.Slack"/>
    public static TimeSpan SlackIn(Session session) => TimeSpan.FromMilliseconds(session.IsLive ? 700 : 50);

    /// <param name="advice">The likely fix; null to choose one by the difference.</param>
    public ScriptEvidence Perform(string? advice = null)
    {
        var trial = new DataTrial(_study, run.Branch, run.Moves);
        foreach (var move in _lead) trial.SendAndSettle(move);
        if (trial.RequestOf(_first) is not { } firstRequest || trial.RequestOf(_second) is not { } secondRequest)
            return ScriptEvidence.NoEffect;
        using var actor = new HeldActor(run, _story);
        if (SendBoth(actor, firstRequest, secondRequest) is not var (firstReply, secondReply))
            return ScriptEvidence.NoEffect;

        var hasRepeatedCall = HasRepeatedCall(_study.CallsSince(Session, actor.Start));
        var first = RivalOf(_first, trial.Take(_first, firstReply));
        var second = RivalOf(_second, trial.Take(_second, secondReply));
        trial.Settle(_second.Step == _first.Step ? TimeSpan.Zero : run.Rehearsal.Branches.Idle.Horizon);
        var hasError = FailedOverlap.IsServerError(firstReply) || FailedOverlap.IsServerError(secondReply);
        var log = hasError ? Aftermath.LogOf(run, actor.Start) : null;

        (Move Move, Rival Rival)[] sent = [(_first, first), (_second, second)];
        var writes = sent.Where(static one => !one.Rival.Step.IsRead).Select(static one => one.Move).ToArray();
        var acknowledged = sent.Where(static one => one.Rival.IsAcknowledged).Select(static one => one.Move).ToList();
        var orders = OrdersOf(writes);
        var complete = orders.Where(order => Contains(order, acknowledged)).ToList();
        var allowed = RunsOf(complete);

        // An acknowledged request can give up only in its job.
        var mayGiveUp = acknowledged.Count < writes.Length || _study.Durable.Exists(_study.IsInBackground);
        var shorter = orders.Where(order => mayGiveUp && order.Length < writes.Length);
        var hasFailure = firstReply.IsFailure || secondReply.IsFailure || pause > TimeSpan.Zero;
        var comparison = new DataComparison(trial, hasFailure)
        {
            Hasty = complete.Select(order => _study.RunHastily([.. _lead, .. order])),
            Halfway = new(_study.Varied.LookBetweenWrites),
        };
        var verdict = comparison.Await(allowed, ifGivenUp: RunsOf(shorter));
        var race = new RacedWrite(_story.Facts, first, second, verdict)
        {
            AreEqual = AreEqual,
            AreOfTwoUsers = _second.IsOfOtherUser,
            HasLead = _lead.Length > 0,
            Pause = pause,
            SerialRefusal = acknowledged.Count == 2 ? RefusalIn(allowed) : null,
            HasRepeatedCall = hasRepeatedCall,
            ConstantColumns =
                DataColumns.OfConstants(_study.Never.Data, [_study.Once.Data, _study.Twice.Data, verdict.Nearest.Data]),
            Advice = advice,
        };

        var aftermath = new Aftermath(run, trial, _story);
        var isOfJob = _study.JobCalls.Exists(call => call.Point == run.Script.Call);
        var data = comparison.Blindness is { } gap
            ? ScriptEvidence.Missing(gap)
            : aftermath.WithNextDay(race, comparison, verdict);
        return data.Then(() => RecordFailure(race, actor, log)).Then(() => isOfJob
            ? aftermath.RunLaterJob(race.Describe(), verdict.Nearest.Moves, actor.Start)
            : ScriptEvidence.AsUsual);
    }

    private static Move[][] OrdersOf(Move[] writes) => writes is [var first, var second]
        ? [[second, first], [first, second], [second], [first], []]
        : [writes, []];

    private static bool Contains(Move[] order, List<Move> moves) =>
        order.Length >= moves.Count && moves.TrueForAll(order.Contains);

    private Step StepOf(Move move) => run.Rehearsal.StepOf(move.Step);

    /// <summary>Gets whether two requests have made a write more often than two of the operation do.</summary>
    private bool HasRepeatedCall(IEnumerable<MadeCall> calls)
    {
        var usual = _study.Sent.Calls.Where(_study.Matters).CountBy(static call => call.Name);
        return usual.Any(write => calls.Count(call => call.Name == write.Key) > 2 * write.Value);
    }

    private IEnumerable<SerialRun> RunsOf(IEnumerable<Move[]> orders) =>
        orders.Select(order => _study.Run([.. _lead, .. order]));

    private bool IsAcknowledged(Move move, Reply reply) => move.Step == _study.Move.Step
        ? _study.Success.Fits(reply)
        : Page.Acknowledges(reply) && (!reply.IsHtml || reply.IsRedirected) && !Site.IsDenial(reply);

    private Rival RivalOf(Move move, Reply reply) =>
        new(StepOf(move), reply, IsAcknowledged: !StepOf(move).IsRead && IsAcknowledged(move, reply));

    /// <summary>Gets what the second request gets in a serial order, if that is never a success.</summary>
    private Reply? RefusalIn(IEnumerable<SerialRun> orders) =>
        orders.Any(order => IsAcknowledged(order.Moves[^1], order.Replies[^1])) ? null : orders.First().Replies[^1];

    private (Reply, Reply)? SendBoth(HeldActor actor, NodeRequest first, NodeRequest second)
    {
        var held = run.Branch.Begin(first with { Timeout = first.Timeout + pause });
        _story.Tell(1, first);
        if (!actor.Catch())
        {
            actor.Dispose();
            Session.Await(held);
            return null;
        }

        var isOfJob = held.Reply is not null;
        if (pause > TimeSpan.Zero) LongPause.Freeze(run, pause, _study.PatienceWithPartner(Session));
        var other = actor.Meet(second, awaitsItsJob: isOfJob);
        _hasSecondEnded = other.Reply is not null;
        actor.Release();
        var replies = (First: Session.Await(held), Second: Session.Await(other));

        _story.Tell(actor.TakeCalls(), request: _hasSecondEnded ? 1 : null);
        _story.Tell(1, replies.First);
        if (!_hasSecondEnded) _story.Tell(2, replies.Second);
        return replies;
    }

    /// <summary>A stall is a fault, after which a request may fail.</summary>
    private ScriptEvidence RecordFailure(RacedWrite race, HeldActor actor, string? log)
    {
        var isOfFirst = FailedOverlap.IsServerError(race.First.Reply);
        if (pause > TimeSpan.Zero || !(isOfFirst || FailedOverlap.IsServerError(race.Second.Reply)))
            return ScriptEvidence.AsUsual;

        var (call, locks) = (run.Script.Call, race.Write.Order);
        Move[][] orders = AreEqual ? [[_first, _second]] : [[_first, _second], [_second, _first]];
        return new FailedOverlap(
            race.Write, race.Describe(), (isOfFirst ? race.First : race.Second).Reply,
            new(() => [.. RunsOf(orders).Select(static order => order.Replies)]))
        {
            FailedDuringHold = !isOfFirst && _hasSecondEnded,
            Slack = SlackIn(Session),
            FailsWhenOnlyHeld = new(() => isOfFirst && call is not null && FailedOverlap.IsServerError(
                new HeldReferences(_study).SendSlowly([.. _lead, _first], call, actor.Duration))),
            WaitedBetweenLocks = call is not null && !_hasSecondEnded && call == locks.SecondLock?.Point,
            HasDeletion = race.First.Step.IsDeletion || race.Second.Step.IsDeletion,
            Log = log,
        };
    }
}
