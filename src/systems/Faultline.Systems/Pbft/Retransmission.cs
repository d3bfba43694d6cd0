namespace Faultline.Systems.Pbft;

/// <summary>
/// Replicas regularly report their progress, and are sent the messages that they lack, since networks lose messages (section 5.2 of the
/// TOCS paper).
/// </summary>
internal sealed class Retransmission(ReplicaState state, ViewChanges viewChanges, Checkpoints checkpoints, LongMessages messages)
{
    /// <summary>The maximum number of sequence numbers for which a replica is sent missing messages at once.</summary>
    private const int MaxSlots = 32;

    /// <summary>The maximum number of bytes sent to a replica at once: a real host queues at most 8 MiB for a slow receiver.</summary>
    private const long MaxBytes = 4 * Batches.MaxBytes;

    /// <summary>The interval between reports while something is missing.</summary>
    private static readonly TimeSpan Soon = TimeSpan.FromMilliseconds(100);

    /// <summary>The interval between reports while nothing seems to be missing.</summary>
    private static readonly TimeSpan Later = TimeSpan.FromMilliseconds(500);

    /// <summary>The minimum interval between replies to the same replica, so that it cannot keep the others busy.</summary>
    private static readonly TimeSpan MinPause = TimeSpan.FromMilliseconds(20);

    /// <summary>The time without messages after which a replica is considered gone.</summary>
    private static readonly TimeSpan Recently = 6 * Later;

    private readonly (long At, Status? Status)[] _heard = new (long, Status?)[state.Members.Count];
    private readonly long[] _answered = [.. Enumerable.Repeat(long.MinValue, state.Members.Count)];
    private long _said = long.MinValue;
    private int _awaited;
    private (long Executed, long View) _seen;

    /// <summary>Since when the replica has waited without executing a batch, and what it had executed then.</summary>
    private (long Since, long Executed) _stall;

    /// <summary>Whether the replica has made no progress since its last report.</summary>
    public bool IsStuck => _seen == (state.Executed, state.View);

    /// <summary>
    /// Whether the replica has executed less than before its restart, or less than its view began with. It has missed the votes for these
    /// batches, and a primary that lags behind delays all others.
    /// </summary>
    private bool IsCatchingUp => !state.IsRejoining && state.Executed < Math.Max(state.ReadsFrom, state.Beginning?.Last ?? 0);

    /// <summary>Whether a quorum takes part in this replica's view, according to recent messages.</summary>
    public bool HearsQuorum(NodeContext context) => (state.MayVote ? 1 : 0) + RecentInView(context).Count() >= state.Settings.Quorum;

    /// <summary>Sends the replica's progress when it is due.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="isWaiting">Whether requests are waiting to be executed.</param>
    public void OnTick(NodeContext context, bool isWaiting)
    {
        var now = context.Clock.GetTimestamp();
        var expectsProgress = isWaiting || state.IsChanging;
        if (!expectsProgress || _stall.Executed != state.Executed) _stall = (now, state.Executed);
        var pause = Pause(expectsProgress, context.Clock.GetElapsedTime(_stall.Since));
        if (_said != long.MinValue && now - _said < pause.Ticks) return;
        _seen = (state.Executed, state.View);
        SendStatus(context);
    }

    /// <summary>After a restart: executes the batches that the others have sent again, and asks for more.</summary>
    public void OnProgress(NodeContext context)
    {
        if (IsCatchingUp && state.Executed - _seen.Executed >= MaxSlots) OnTick(context, isWaiting: true);
    }

    /// <summary>Sends the replica's progress.</summary>
    public void SendStatus(NodeContext context)
    {
        _said = context.Clock.GetTimestamp();
        context.Broadcast(state.Members.Nodes, state.Sign(
            new Status(state.Self, state.View, state.IsChanging, state.Stable.Sequence, state.Executed, [])));
        AskForBatches(context);
    }

    /// <summary>Handles a replica's progress report, and sends it the messages that it lacks.</summary>
    public void OnStatus(NodeContext context, Status status)
    {
        ref var answered = ref _answered[state.Members.PlaceOf(status.Author)];
        var now = context.Clock.GetTimestamp();
        if (status.Author != state.Self) _heard[state.Members.PlaceOf(status.Author)] = (now, status);
        if (status.Author == state.Self || (answered != long.MinValue && now - answered < MinPause.Ticks)) return;
        answered = now;
        if (status.Stable < state.Stable.Sequence)
            context.Send(status.Author, state.Sign(new CheckpointProof(state.Self, state.Stable, [])));
        if (state.IsRejoining) return;

        // Without stable checkpoints the watermarks do not move, and nobody can propose any more.
        foreach (var vote in checkpoints.OwnVotes)
            if (vote.Sequence > status.Stable)
                context.Send(status.Author, vote);
        if (state.IsChanging)
        {
            // The replica's own view change is only available here once it is durable.
            if (status.View <= state.View && viewChanges.Own is { } own && own.View == state.View)
                messages.Send(context, status.Author, own);
            return;
        }

        if (status.View > state.View) return;
        if (status.View < state.View || status.IsChanging)
        {
            if (state is { Beginning: { } beginning, IsBeginningTold: true }) messages.Send(context, status.Author, beginning);
            return;
        }

        SendVotes(context, status);
    }

    public void OnFetchBatch(NodeContext context, FetchBatch message)
    {
        if (state.Log.Find(message.Sequence)?.BatchOf(message.Digest) is { } batch)
            context.Send(message.Author, state.Sign(new BatchBody(state.Self, message.Sequence, batch, [])));
    }

    /// <summary>Requests missing batches that a new view refers to by digest.</summary>
    public void AskForBatches(NodeContext context)
    {
        _awaited = 0;
        if (state.IsChanging) return;
        for (var sequence = state.Executed + 1; sequence <= state.Log.High && _awaited < MaxSlots; sequence++)
        {
            if (state.Log.Find(sequence) is not { Proposal: { } proposal, Batch: null }) continue;
            context.Broadcast(state.Members.Nodes, state.Sign(new FetchBatch(state.Self, sequence, proposal.Digest, [])));
            _awaited++;
        }
    }

    /// <summary>Handles a batch that was missing: after the last one requested, asks for the next ones.</summary>
    public void OnBatch(NodeContext context)
    {
        if (--_awaited == 0) AskForBatches(context);
    }

    /// <summary>Gets the time from the last report to the next.</summary>
    private TimeSpan Pause(bool expectsProgress, TimeSpan stalledFor)
    {
        if (IsStuck) return expectsProgress ? Soon : Later;
        if (IsCatchingUp) return MinPause;

        // A message can be lost just after some progress. By the next regular report, the view may have timed out.
        return stalledFor >= Soon ? Soon : Later;
    }

    /// <summary>The recent reports of the other replicas that take part in this view.</summary>
    private IEnumerable<Status> RecentInView(NodeContext context)
    {
        foreach (var (at, status) in _heard)
            if (status is { IsChanging: false } && status.View == state.View && context.Clock.GetElapsedTime(at) < Recently)
                yield return status;
    }

    private void SendVotes(NodeContext context, Status status)
    {
        Invariant.Holds(state.MayVote, $"a replica that has left its view or lost its votes repeats none: view {state.View}");

        // If a new view has proposed batches again, replicas that executed them in an earlier view need each other's votes as well: without
        // these, they would send no commits to a replica that lags behind.
        var needed = Math.Min(status.Executed, state.Executed);
        foreach (var other in RecentInView(context))
            if (other.Executed < state.Beginning?.Last) needed = Math.Min(needed, other.Executed);
        var known = Math.Max(needed, state.Log.Low);
        var last = Math.Min(known + MaxSlots, state.Log.High);
        var bytes = 0L;
        for (var sequence = known + 1; sequence <= last && bytes < MaxBytes; sequence++)
        {
            if (state.Log.Find(sequence) is not { } slot) continue;
            if (sequence > status.Executed && slot is { Proposal: { } proposal, Batch: { } batch } && (slot.IsTold || !state.IsPrimary))
            {
                bytes += slot.Bytes;
                context.Send(status.Author, new PrePrepare(state.Primary, state.View, sequence, batch, proposal.Signature));
            }

            if (slot.Prepares[state.Place] is { } prepare && prepare.View == state.View) context.Send(status.Author, prepare);
            if (slot.Commits[state.Place] is { } commit && commit.View == state.View) context.Send(status.Author, commit);
        }
    }
}
