using Faultline.Model.Operations;
using Faultline.Systems.Journals;
using Faultline.Systems.Paxos;
using Faultline.Systems.Sessions;

namespace Faultline.Systems.MultiPaxos;

/// <summary>Applies chosen values in the order of the slots, takes snapshots, and fetches missing slots from other nodes.</summary>
internal sealed class Learner(
    ReplicaSettings settings, Members members, Journal<JournalRecord> journal, ReplicaLog log, Acceptor acceptor, IStateMachine machine)
{
    /// <summary>The most slots in one message that helps another to catch up.</summary>
    private const int MaxEntries = 64;

    private static readonly TimeSpan AskAgainAfter = TimeSpan.FromMilliseconds(200);

    /// <summary>With a smaller chunk size, snapshots of a few kilobytes have several parts too, as simulated runs want them.</summary>
    private readonly SnapshotWriter<JournalRecord> _writer = new(
        journal, SnapshotPartRecord.Create,
        settings.SnapshotChunk < SnapshotWriter<JournalRecord>.MaxPartBytes ? settings.SnapshotChunk : int.MaxValue);

    private readonly SnapshotNeed _need = new(() => journal.BytesRecorded);
    private readonly SnapshotOffer _offer = new();
    private IncomingSnapshot? _incoming;
    private long _askedAt = long.MinValue;

    /// <summary>Whether clients are sent the results: only a leader does that, so that they get one answer.</summary>
    public bool AnswersClients { get; set; }

    /// <summary>The memory used by outgoing and incoming snapshots, in bytes.</summary>
    public long Bytes => _offer.Bytes + (_incoming?.Received ?? 0);

    /// <summary>Whether a snapshot could soon be too large for a file and for the nodes that fetch it.</summary>
    public bool IsNearlyTooLarge => _need.IsNearlyTooLarge(machine.Bytes, settings.LargestState);

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants() => Invariant.Holds(
        log.CompactedIndex <= _need.Saved.Index && _need.Saved.Index <= log.CommitIndex,
        $"only slots in a snapshot are forgotten: {log.CompactedIndex} of {_need.Saved.Index} in it, and {log.CommitIndex} chosen");

    /// <summary>Takes back the snapshot that the journal has, if any.</summary>
    public void Recover(NodeContext context, IReadOnlyList<JournalRecord> records)
    {
        if (Snapshot.NewestOf(records) is not { } snapshot) return;
        var isLoaded = TryLoad(context, snapshot, isOwn: true);
        Invariant.Holds(isLoaded, $"a node can read its own snapshots: not that of slot {snapshot.Index}");
        _need.Recover(new WrittenSnapshot(snapshot.Index, snapshot.Length), machine.Bytes);
        log.Install(snapshot.Index);
    }

    /// <summary>Applies the journal's values, up to the slot up to which it records them as chosen.</summary>
    public void RecoverUpTo(NodeContext context, long commitIndex)
    {
        while (log.CommitIndex < commitIndex && log.Find(log.CommitIndex + 1) is not null) Commit(context);
    }

    /// <summary>The slot after the commit index is chosen with the value in the log: applies it.</summary>
    public void Commit(NodeContext context)
    {
        var entry = log.Commit();
        _need.Add(entry.Bytes);
        Apply(context, entry.Accepted);
        entry.Pack();
        if (_need.IsPressing(context.MemoryBudget) || log.CommitIndex - _need.Saved.Index >= settings.SnapshotEvery)
            TakeSnapshot(context);
    }

    /// <summary>
    /// Memory is short, or will be: a snapshot takes the place of the slots that it holds, where that is worth it.
    /// </summary>
    /// <param name="context">The node's context.</param>
    /// <param name="isShort">Whether it is short already, so that a snapshot for others is given up if there is a newer one.</param>
    public void GiveMemoryBack(NodeContext context, bool isShort)
    {
        if (isShort && _offer.Index < _need.Saved.Index) _offer.GiveUp();
        Compact(settings.FlowWindow / 8);
        if (log.CommitIndex - _need.Saved.Index > settings.FlowWindow || _need.FreesMemory(context.MemoryBudget)) TakeSnapshot(context);
    }

    /// <summary>
    /// Handles a leader's commit index. A value accepted in that leader's own ballot is the chosen one; any other has to be requested.
    /// </summary>
    public void LearnUpTo(NodeContext context, NodeId leader, Ballot ballot, long commitIndex)
    {
        Invariant.Holds(!AnswersClients, $"a leader learns from votes alone: not from the commit index of {leader}");
        var takesAny = settings.Mistake == Mistake.OtherBallots;
        while (log.CommitIndex < commitIndex && log.Find(log.CommitIndex + 1) is { } entry && (entry.Accepted.Ballot == ballot || takesAny))
            Commit(context);
        if (log.CommitIndex < commitIndex) AskFor(context, leader);
    }

    /// <summary>Asks another for the slots that are missing, unless an answer may still come.</summary>
    public void AskFor(NodeContext context, NodeId from)
    {
        var now = context.Clock.GetTimestamp();
        if (_askedAt != long.MinValue && context.Clock.GetElapsedTime(_askedAt) < AskAgainAfter) return;
        _askedAt = now;
        if (_incoming?.Index <= log.CommitIndex) _incoming = null;
        if (_incoming is { } incoming) AskForChunk(context, from, incoming);
        else context.Send(from, new CatchUpRequest(log.CommitIndex + 1));
    }

    /// <summary>Sends a node the slots that it lacks, or the snapshot that has replaced them.</summary>
    public void OnCatchUpRequest(NodeContext context, NodeId from, CatchUpRequest request)
    {
        if (request.FromSlot <= log.CompactedIndex)
        {
            SendChunk(context, from, 0);
            return;
        }

        // A node that has fetched a snapshot needs the slots after it, even if there are newer snapshots by then.
        if (request.FromSlot <= _need.Saved.Index - settings.FlowWindow) _offer.Keep(context);
        AcceptedEntry[] chosen = [.. log.ChosenFrom(request.FromSlot).Take(MaxEntries)];
        if (chosen.Length > 0) context.Send(from, new CatchUpEntries(chosen, log.CommitIndex));
    }

    /// <summary>Chosen slots have come.</summary>
    public void OnCatchUpEntries(NodeContext context, NodeId from, CatchUpEntries message)
    {
        Invariant.Holds(!AnswersClients, $"a leader learns from votes alone: not from the log of {from}");
        var known = log.CommitIndex;
        foreach (var entry in message.Chosen)
        {
            if (entry.Slot <= log.CommitIndex) continue;
            if (entry.Slot != log.CommitIndex + 1) break;
            if (log.Find(entry.Slot) is not { } accepted || accepted.Accepted.Ballot < entry.Ballot)
                log.Accept(entry, journal.Append(context, new AcceptanceRecord(entry, log.CommitIndex)));
            Commit(context);
        }

        // A duplicate brings nothing new. If it were followed by a request as well, each would be answered, duplicated and followed again.
        if (log.CommitIndex > known) ContinueCatchUp(context, from, message.CommitIndex);
    }

    /// <summary>
    /// Sends the requested part of a snapshot, or the first part of a newer one if the requested snapshot no longer exists.
    /// </summary>
    public void OnSnapshotRequest(NodeContext context, NodeId from, long index, long offset) =>
        SendChunk(context, from, index == _offer.Index ? offset : 0);

    /// <summary>A part of a snapshot has come.</summary>
    public void OnSnapshotChunk(NodeContext context, NodeId from, LongSnapshotChunk chunk)
    {
        if (chunk.Index <= log.CommitIndex && settings.Mistake != Mistake.OldSnapshot) return;
        if (_incoming?.Index != chunk.Index && chunk.Offset == 0) _incoming = new IncomingSnapshot(chunk.Index, chunk.Length);
        if (_incoming is not { } incoming || incoming.Index != chunk.Index || incoming.Received != chunk.Offset) return;
        incoming.Add(chunk.Bytes);
        _askedAt = context.Clock.GetTimestamp();
        if (!incoming.IsComplete)
        {
            AskForChunk(context, from, incoming);
            return;
        }

        _incoming = null;
        if (incoming.Digest != chunk.Digest) return;
        Install(context, new Snapshot(incoming.Index, incoming.Parts));
        ContinueCatchUp(context, from, long.MaxValue);
    }

    /// <summary>Writes everything that the replica must remember into a new journal.</summary>
    /// <returns>The journal's position at which that is durable.</returns>
    public long RewriteJournal(NodeContext context) => RewriteJournal(
        context, log.CommitIndex == 0 ? Snapshot.None : Snapshot.Create(log.CommitIndex, members.Record, SaveState()));

    /// <summary>Whether a timer says that it is time to <see cref="WriteSnapshot"/>.</summary>
    public bool OwnsWriting(TimerKey timer) => _writer.Owns(timer);

    /// <summary>Writes the next part of a snapshot, if one is in progress and a part is due.</summary>
    public void WriteSnapshot(NodeContext context)
    {
        if (_writer.Continue(context) is not { } written) return;
        Invariant.Holds(written.Index >= _need.Saved.Index, $"a snapshot replaces no newer one: {written.Index} after {_need.Saved.Index}");
        _need.End(written);
        Compact(settings.FlowWindow);
        context.Emit(new NodeEvent(NodeEventKind.SnapshotTaken, written.Index));
    }

    /// <summary>Continues sending the snapshot that others are fetching; the slots after it are kept until they have it.</summary>
    public void ContinueOffer(NodeContext context)
    {
        if (_offer.Continue(context)) Compact(settings.FlowWindow);
    }

    /// <summary>
    /// Discards the slots that the journal's snapshot covers, except those needed by nodes that are fetching an earlier snapshot, and the
    /// last few: a follower that is just behind should not need the whole snapshot.
    /// </summary>
    /// <param name="kept">The number of slots that are kept for such a follower.</param>
    private void Compact(int kept)
    {
        var last = Math.Min(_need.Saved.Index, log.CommitIndex - kept);
        if (_offer.Index > 0) last = Math.Min(last, _offer.Index);
        log.Compact(Math.Max(log.CompactedIndex, last));
    }

    private long RewriteJournal(NodeContext context, Snapshot snapshot)
    {
        _writer.Stop();
        _need.Begin(machine.Bytes);
        _need.End(new WrittenSnapshot(snapshot.Index, snapshot.Length));
        return journal.Rewrite(context, [.. snapshot.Records, .. acceptor.Records(snapshot.Index)]);
    }

    private IEnumerable<ReadOnlyMemory<byte>> SaveState() =>
        machine.SaveInParts(withSessions: settings.Mistake != Mistake.LostSessions);

    private void ContinueCatchUp(NodeContext context, NodeId from, long known)
    {
        _askedAt = long.MinValue;
        if (log.CommitIndex < known) AskFor(context, from);
    }

    private void Apply(NodeContext context, AcceptedEntry entry)
    {
        if (entry.Batch is [{ Operation: SetMembers change }])
        {
            ChangeMembers(context, entry.Slot, change.Members);
        }
        else
        {
            foreach (var command in entry.Batch)
            {
                var answer = machine.Apply(command);
                if (AnswersClients && answer is not null) context.Send(command.Client, answer);
            }
        }

        context.Emit(new NodeEvent(NodeEventKind.Decided, entry.Slot, SessionCommand.DigestOf(entry.Batch)));
    }

    private void ChangeMembers(NodeContext context, long slot, MemberList list)
    {
        if (!members.Learn(slot, list)) return;
        members.RecordedAt = journal.Append(context, members.Record);
        context.ShowMembers(list);
        context.Emit(new NodeEvent(NodeEventKind.MembersChanged, list.Version, (ulong)members.Voters.Count, list.ToString()));
    }

    private void TakeSnapshot(NodeContext context)
    {
        // A snapshot says who the members are at its slot. While this node learns again what it has lost, it knows later ones.
        if (_writer.IsUnderWay || log.CommitIndex < members.ChangedAt) return;
        _need.Begin(machine.Bytes);
        var (index, record) = (log.CommitIndex, members.Record);
        _writer.Begin(
            context, index, SaveState(), acceptor.Records(index),
            length => new SnapshotEndRecord(index, length, ReplicaImage.HeadOf(record, length)));
        WriteSnapshot(context);
    }

    private void Install(NodeContext context, Snapshot snapshot)
    {
        Invariant.Holds(!AnswersClients, $"a leader learns from votes alone: not from a snapshot of slot {snapshot.Index}");
        if (!TryLoad(context, snapshot)) return;
        log.Install(snapshot.Index);
        _offer.GiveUp();
        members.RecordedAt = RewriteJournal(context, snapshot);
        context.Emit(new NodeEvent(NodeEventKind.SnapshotInstalled, snapshot.Index));
    }

    private bool TryLoad(NodeContext context, Snapshot snapshot, bool isOwn = false)
    {
        if (ReplicaImage.TryRead(snapshot.Bytes) is not { } image) return false;
        var (changedAt, list) = image.Members;
        Invariant.Holds(
            isOwn || Math.Max(changedAt, members.ChangedAt) > 0 || !members.IsVoter(context.Self)
                || list.Members.SequenceEqual(members.List.Members),
            $"a snapshot has the members of its cluster: {list.Members.Count} instead of {members.Voters.Count}");
        if (!machine.TryLoad(image.State)) return false;
        if (members.Learn(changedAt, list)) context.ShowMembers(list);
        return true;
    }

    private static void AskForChunk(NodeContext context, NodeId from, IncomingSnapshot incoming) => context.Send(
        from, incoming.Received <= int.MaxValue
            ? new SnapshotRequest(incoming.Index, (int)incoming.Received)
            : new LongSnapshotRequest(incoming.Index, incoming.Received));

    private void SendChunk(NodeContext context, NodeId to, long offset)
    {
        // A snapshot says who the members are at its slot: while this node learns again what it has lost, it knows later ones.
        if (!_offer.IsThere && log.CommitIndex > 0 && log.CommitIndex >= members.ChangedAt)
        {
            var record = members.Record;
            _offer.Begin(context, log.CommitIndex, SaveState(), length => ReplicaImage.HeadOf(record, length));
        }

        _offer.Keep(context);
        if (_offer.Read(offset, settings.SnapshotChunk) is not { } bytes) return;
        context.Send(
            to, _offer.Length <= int.MaxValue
                ? new SnapshotChunk(_offer.Index, (int)offset, (int)_offer.Length, _offer.Digest, bytes)
                : new LongSnapshotChunk(_offer.Index, offset, _offer.Length, _offer.Digest, bytes));
    }
}
