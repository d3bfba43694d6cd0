namespace Faultline.Systems.Pbft;

/// <summary>Leaving a view, and beginning the next (section 4.4 of the paper).</summary>
internal sealed class ViewChanges(
    ReplicaState state, Outbox outbox, Ordering ordering, Requests requests, Checkpoints checkpoints, Rejections rejections)
{
    /// <summary>
    /// The number of durable records for which a request waits: the primary's proposal, the accepted proposal and the prepared batch.
    /// </summary>
    private const int DurableRecords = 3;

    /// <summary>The interval at which a complaint is repeated, because messages can be lost.</summary>
    private static readonly TimeSpan ComplainAgain = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// The number of minimum timeouts after which a replica leaves alone, because it may be able to continue only in a new view.
    /// </summary>
    private const int LonelyTimeouts = 4;

    private readonly ViewChange?[] _latest = new ViewChange?[state.Members.Count];
    private readonly (long View, long At)[] _complaints = new (long, long)[state.Members.Count];
    private int _fruitless;
    private long _complainsSince;
    private long _waitsSince = -1;
    private (long View, long UpTo) _adopted;

    /// <summary>
    /// The current timeout for a request or a new view. It doubles with each view without progress, and includes the time for disks.
    /// </summary>
    public TimeSpan Timeout
    {
        get
        {
            var (timeout, longest) = (state.Settings.ViewTimeout, state.Settings.LongestViewTimeout);
            for (var i = 1; i < _fruitless && timeout < longest; i++) timeout += timeout;
            timeout += DiskTime;
            return timeout < longest ? timeout : longest;
        }
    }

    /// <summary>
    /// The time by which disks may delay a request, assuming that they are all like this replica's own. The primary is not to blame for it.
    /// </summary>
    /// <remarks>Only its own disk counts: reports of others, or the speed of a primary, could be manipulated by a faulty replica.</remarks>
    public TimeSpan DiskTime => new(DurableRecords * outbox.Wait.Ticks);

    /// <summary>The time at which the current view began here, by the replica's own clock.</summary>
    public long BeganAt { get; private set; }

    /// <summary>This replica's newest view change, to be sent again to replicas that have missed it.</summary>
    public ViewChange? Own => _latest[state.Place];

    /// <summary>After progress in a view: resets the timeout to its minimum.</summary>
    public void OnProgress() => _fruitless = 0;

    /// <summary>Restores the view changes from the journal.</summary>
    public void Recover(NodeContext context)
    {
        BeganAt = context.Clock.GetTimestamp();
        if (state.Leaving is { } leaving) _latest[state.Place] = leaving;
        ordering.BeginView(behind: 0);
        ReportLeader(context);
    }

    /// <summary>
    /// Handles a suspicion against the primary: the replica leaves as soon as f + 1 replicas complain, or when it has complained alone for
    /// long.
    /// </summary>
    /// <remarks>
    /// A replica that has left a view must not vote in it again. If it leaves alone, it is excluded until the others leave as well, and has
    /// to fetch one state after another. A short delay of its disk or processor must not cause that. At least one of f + 1 replicas is
    /// correct, and all correct replicas receive their complaints.
    /// </remarks>
    public void Complain(NodeContext context, string reason)
    {
        Invariant.Holds(state.MayVote && !state.IsPrimary, $"only a voting backup suspects the primary: view {state.View}, {reason}");
        var (view, at) = _complaints[state.Place];
        var isRepeated = view > state.View && context.Clock.GetElapsedTime(at) < Timeout;
        if (isRepeated && context.Clock.GetElapsedTime(at) < ComplainAgain) return;
        if (!isRepeated) _complainsSince = context.Clock.GetTimestamp();
        var message = state.Sign(new Complaint(state.Self, state.View + 1, []));
        context.Broadcast(state.Members.Nodes, message);
        var patience = (LonelyTimeouts * state.Settings.ViewTimeout) + DiskTime;
        if (context.Clock.GetElapsedTime(_complainsSince) > patience) Leave(context, state.View + 1, reason);
        else Count(context, message, reason);
    }

    /// <summary>Handles the complaint of another replica.</summary>
    public void OnComplaint(NodeContext context, Complaint message)
    {
        if (message.Author != state.Self) Count(context, message, "f + 1 replicas suspect its primary");
    }

    /// <summary>Leaves for a later view.</summary>
    public void Leave(NodeContext context, long view, string reason)
    {
        if (state.IsRejoining || view <= state.View) return;
        if (state.IsPrimary) context.Emit(new NodeEvent(NodeEventKind.SteppedDown, state.View, Text: $"view {state.View}"));
        context.Emit(new NodeEvent(NodeEventKind.Note, view, Text: $"leaves view {state.View} for view {view}: {reason}"));
        var forgets = state.Settings.Mistake == Mistake.ForgetsPrepared;
        var prepared = new List<PreparedCertificate>();
        foreach (var slot in state.Log.Slots())
            if (slot.Prepared is { } certificate && !(forgets && certificate.View < state.View))
                prepared.Add(certificate);
        var message = state.Sign(new ViewChange(state.Self, view, state.Stable, [.. prepared], []));
        state.Leave(message);
        _fruitless++;
        _waitsSince = -1;
        outbox.Send(context, new ViewChangeRecord(message), message);
    }

    /// <summary>Handles the view change of a replica.</summary>
    public void OnViewChange(NodeContext context, ViewChange message)
    {
        if (message.View < state.View || (message.View == state.View && !state.IsChanging)) return;
        ref var latest = ref _latest[state.Members.PlaceOf(message.Author)];
        if (latest?.View >= message.View && !ReferenceEquals(latest, message)) return;
        if (!NewViewPlan.AreProved(state.Members, message))
        {
            rejections.Count(context, message, "a view change without proof");
            return;
        }

        latest = message;
        checkpoints.OnCertificate(context, message.Stable);
        Join(context);
        if (!state.IsChanging) return;

        // The paper starts the timer when a quorum has left for this very view. Later views count too: a replica that has moved on does not
        // repeat its earlier messages, and after a restart no other replica remembers them.
        var quorum = state.Settings.Quorum;
        if (_waitsSince < 0 && _latest.Count(change => change?.View >= state.View) >= quorum) _waitsSince = context.Clock.GetTimestamp();
        if (state.Primary == state.Self && _latest.Count(change => change?.View == state.View) >= quorum) Begin(context);
    }

    /// <summary>Handles the new-view message of a later view's primary.</summary>
    public void OnNewView(NodeContext context, NewView message)
    {
        if (message.View < state.View || (message.View == state.View && !state.IsChanging)) return;
        var trusts = state.Settings.Mistake == Mistake.SkipsNewViewCheck;
        if (NewViewPlan.Validate(state.Members, message, state.Settings.Quorum, trusts) is { } objection)
        {
            rejections.Count(context, message, objection);
            return;
        }

        Enter(context, message);
    }

    /// <summary>Moves on to the next view if the new one does not begin in time.</summary>
    public void OnTick(NodeContext context)
    {
        if (state.IsChanging && _waitsSince >= 0 && context.Clock.GetElapsedTime(_waitsSince) > Timeout)
            Leave(context, state.View + 1, "it did not begin in time");
    }

    /// <summary>
    /// Adopts the proposals of the new view that are between the watermarks; the others follow when the watermarks have moved.
    /// </summary>
    /// <returns>Whether there may be new proposals, so that batches may be missing.</returns>
    public bool Adopt(NodeContext context)
    {
        if (state.Beginning is not { } beginning || !state.MayVote || _adopted == (state.View, state.Log.High)) return false;
        if (state.Settings.Mistake == Mistake.AdoptsOnce && _adopted.View == state.View) return false;
        Invariant.Holds(beginning.View == state.View, $"a view adopts only its own proposals: those of {beginning.View} in {state.View}");
        _adopted = (state.View, state.Log.High);
        var forgets = state.Settings.Mistake == Mistake.ForgetsNewView && state.IsPrimary;
        foreach (var proposal in forgets ? [] : beginning.Proposals)
        {
            if (!state.Log.IsInWindow(proposal.Sequence)) continue;
            var slot = state.Log.At(proposal.Sequence);
            if (slot.Proposal is null) ordering.Accept(context, slot, proposal, BatchOf(slot, proposal));
        }

        ordering.BeginView(forgets ? 0 : beginning.Last);
        return true;
    }

    /// <summary>
    /// Section 4.5.2: if f + 1 others have left for later views, at least one of them is correct, so this replica leaves without waiting
    /// for its timeout.
    /// </summary>
    private void Join(NodeContext context)
    {
        ViewChange[] later = [.. _latest.OfType<ViewChange>().Where(change => change.Author != state.Self && change.View > state.View)];
        if (later.Length >= state.Members.Weak) Leave(context, later.Min(static change => change.View), $"{later.Length} others have left");
    }

    private void Count(NodeContext context, Complaint message, string reason)
    {
        _complaints[state.Members.PlaceOf(message.Author)] = (message.View, context.Clock.GetTimestamp());
        if (!state.MayVote) return;
        var count = 0;
        for (var place = 0; place < _complaints.Length; place++)
        {
            var (view, at) = _complaints[place];
            if (_latest[place]?.View > state.View || (view > state.View && context.Clock.GetElapsedTime(at) < Timeout)) count++;
        }

        if (count >= state.Members.Weak) Leave(context, state.View + 1, reason);
    }

    private void Begin(NodeContext context)
    {
        // The primary's own view change must be included. It is only in the list once it is durable.
        if (_latest[state.Place]?.View != state.View) return;
        var changes = new List<ViewChange>();
        foreach (var change in _latest)
            if (change?.View == state.View && (changes.Count < state.Members.Quorum || change.Author == state.Self))
                changes.Add(change);
        Invariant.Holds(changes.Count >= state.Settings.Quorum, $"a view begins with a quorum of view changes: {changes.Count}");
        var plan = NewViewPlan.Create(state.Members, changes);
        var proposals = new Proposal[plan.Proposals.Count];
        for (var i = 0; i < proposals.Length; i++)
        {
            var (sequence, digest) = plan.Proposals[i];
            proposals[i] = new Proposal(
                sequence, digest, state.Signer.Sign(StatementKind.PrePrepare, state.View, sequence, digest));
        }

        Enter(context, state.Sign(new NewView(state.Self, state.View, [.. changes], proposals, [])));
    }

    private void Enter(NodeContext context, NewView message)
    {
        // The replica may have restarted as the primary of a view that the others have left meanwhile.
        if (state.IsPrimary) context.Emit(new NodeEvent(NodeEventKind.SteppedDown, state.View, Text: $"view {state.View}"));
        Invariant.Holds(message.View > state.View || state.IsChanging, $"a view begins once: {message.View} during {state.View}");
        state.Enter(message.View, message);
        BeganAt = context.Clock.GetTimestamp();
        _waitsSince = -1;
        if (message.Author == state.Self) outbox.Send(context, new NewViewRecord(message), message);
        else state.Journal.Append(context, new NewViewRecord(message));
        ReportLeader(context);
        checkpoints.OnCertificate(context, NewViewPlan.Create(state.Members, message.ViewChanges).Stable);
        requests.BeginView(context);
    }

    private Request[]? BatchOf(Slot slot, Proposal proposal) =>
        proposal.Digest == Batches.DigestOf(state.Members, Batches.Null) ? Batches.Null : slot.BatchOf(proposal.Digest);

    private void ReportLeader(NodeContext context)
    {
        if (state.IsPrimary && state.MayVote)
            context.Emit(new NodeEvent(NodeEventKind.BecameLeader, state.View, Text: $"view {state.View}"));
    }
}
