using Faultline.Systems.Journals;
using Faultline.Systems.KeyValue;
using Faultline.Systems.Sessions;

namespace Faultline.Systems.AsyncBackup;

/// <summary>A primary or a backup.</summary>
/// <remarks>
/// The primary answers a write when it is durable on its own disk, and only then ships it. A backup that hears nothing for its timeout
/// becomes the primary in a higher epoch; a primary that hears of a higher epoch becomes a backup, and takes over the other's state. A
/// large state is sent in parts, while the primary serves its clients. No node checks whether the old primary still serves, or whether its
/// acknowledged writes ever arrived: that is the flaw.
/// </remarks>
internal sealed class BackupServer(Cluster cluster, NodeId self) : Node, IHasFacts
{
    /// <summary>Commands may still be on their way: only a longer lag means that some are missing.</summary>
    private const int MaxShippedAhead = 64;

    private static readonly TimerKind Alive = new("primary heartbeat");
    private static readonly TimerKind FailOver = new("fail-over");
    private static readonly TimerKind Unheard = new("backup time-out");
    private static readonly TimerKind Installed = new("state installed");

    /// <summary>
    /// The time for which the primary waits for its backup. After that it continues alone, as semi-synchronous databases do.
    /// </summary>
    private static readonly TimeSpan MaxWaitForBackup = TimeSpan.FromSeconds(1);

    private readonly TimeSpan _heartbeat = cluster.Options.Milliseconds("heartbeat");
    private readonly TimeSpan _patience = new(cluster.Options.Milliseconds("fail-over").Ticks * self.Number);
    private readonly DurableStore _store = new(new KvMachine(DurableStore.SessionCapacity));
    private readonly bool _waitsForBackup = cluster.Options["acknowledge"] == "backup";
    private readonly int _longest = SnapshotOffer.ChunkIn(cluster.Options);
    private readonly SnapshotOffer _offer = new();
    private readonly MissingState _missing = new();
    private readonly Queue<(long Number, NodeId Client, ClientMessage Answer)> _unanswered = new();
    private NodeId _primary = NodeId.Node(1);
    private long _epoch;
    private long _received;
    private long _epochBefore;
    private bool _isAlone;

    private bool IsPrimary => _primary == self;

    /// <summary>The first node to take over if this one does not respond.</summary>
    private NodeId Heir => cluster.Nodes.First(node => node != self);

    public override void CheckInvariants()
    {
        _store.CheckInvariants();
        Invariant.Holds(_epoch >= _epochBefore, $"an epoch never falls: {_epoch} after {_epochBefore}");
        _epochBefore = _epoch;
        Invariant.Holds(
            IsPrimary || _unanswered.Count == 0, $"only a primary owes answers: {_unanswered.Count} wait at a backup of {_primary}");
    }

    public IEnumerable<(string Name, string Value)> Facts(LocalClock clock) =>
    [
        ("Last known leader", _primary.ToString()), ("Epoch", Figures.Count(_epoch)),
        .. KvMachine.FactsOf(_store.Machine),
    ];

    public override void OnStart(NodeContext context) => _store.Load(context);

    public override void OnStorage(NodeContext context, in StorageCompletion completion)
    {
        var wasReady = _store.IsReady;
        _store.OnStorage(context, completion, (command, number, answer) =>
        {
            if (!IsPrimary)
            {
                if (_waitsForBackup && !_primary.IsNone) context.Send(_primary, new CommandStored(_epoch, number));
                return;
            }

            if (answer is not null && _waitsForBackup && !_isAlone) Hold(context, (number, command.Client, answer));
            else if (answer is not null) context.Send(command.Client, answer);
            context.Broadcast(cluster.Nodes, new ShippedCommand(_epoch, number, command));
        });
        if (wasReady || !_store.IsReady) return;

        // After a restart a node waits as a backup: another may have taken over.
        _primary = default;
        context.SetTimer(FailOver, _patience);
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (_store.OnTimer(context, timer)) return;
        if (SnapshotOffer.Owns(timer))
        {
            _offer.Continue(context);
            return;
        }

        if (timer.Kind == Installed)
        {
            if (!IsPrimary) context.SetTimer(FailOver, _patience);
            return;
        }

        if (timer.Kind == Unheard)
        {
            // From now on it does not wait, until the backup is there again.
            _isAlone = true;
            Answer(context, long.MaxValue);
            return;
        }

        if (timer.Kind == FailOver)
        {
            _epoch++;
            _primary = self;
            _missing.End();
            context.Emit(new NodeEvent(NodeEventKind.BecameLeader, _epoch, Text: $"epoch {_epoch}"));
        }

        if (!IsPrimary) return;
        context.Broadcast(cluster.Nodes, new PrimaryAlive(_epoch, _store.Applied));
        context.SetTimer(Alive, _heartbeat);
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (!_store.IsReady) return;
        switch (message)
        {
            case SessionRequest stranger when !_store.Machine.Understands(stranger.Operation):
                break;
            case OpenSession or SessionRequest when IsPrimary:
                _store.Serve(context, from, message);
                break;
            case OpenSession open:
                context.Send(from, new Redirect(open.Nonce, _primary));
                break;
            case SessionRequest request:
                context.Send(from, new Redirect(request.Sequence, _primary));
                break;
            case PrimaryAlive alive when Follows(context, from, alive.Epoch, alive.Applied):
                if (!_missing.IsNeeded && alive.Applied > _received + MaxShippedAhead) _missing.Need(alive.Applied);
                if (_missing.IsNeeded) _missing.Ask(context, from);
                break;
            case ShippedCommand shipped when Follows(context, from, shipped.Epoch, shipped.Number - 1):
                OnShipped(context, from, shipped);
                break;
            case CommandStored stored when IsPrimary && stored.Epoch == _epoch && from == Heir:
                _isAlone = false;
                Answer(context, stored.Number);
                break;
            case StateRequest when IsPrimary && _store.Machine.Bytes <= _longest:
                context.Send(from, new StateTransfer(_epoch, _store.Applied, _store.Machine.Save()));
                break;
            case StateRequest when IsPrimary:
                SendPart(context, from, new StatePartRequest(0, 0));
                break;
            case StatePartRequest request when IsPrimary:
                SendPart(context, from, request);
                break;
            case StateTransfer transfer when Follows(context, from, transfer.Epoch, transfer.Applied):
                if (_missing.Accepts(transfer.Applied)) Install(context, from, transfer.Applied, [transfer.State]);
                break;
            case StatePart part when Follows(context, from, part.Epoch, part.Applied):
                if (_missing.Take(context, from, part) is { } state) Install(context, from, part.Applied, state);
                break;
        }
    }

    /// <summary>Sends a part of the state that a backup fetches, or the first part of a newer one.</summary>
    private void SendPart(NodeContext context, NodeId to, StatePartRequest request)
    {
        if (!_offer.IsThere || _offer.Index < Math.Min(request.Applied, _store.Applied))
            _offer.Begin(context, _store.Applied, _store.Machine.SaveInParts());
        _offer.Keep(context);
        var offset = _offer.Index == request.Applied ? request.Offset : 0;
        if (_offer.Read(offset, _longest) is { } bytes)
            context.Send(to, new StatePart(_epoch, _offer.Index, offset, (int)_offer.Length, _offer.Digest, bytes));
    }

    private void Install(NodeContext context, NodeId from, long applied, IReadOnlyList<ReadOnlyMemory<byte>> state)
    {
        if (!_store.TryInstall(context, applied, state)) return;
        Invariant.Holds(_store.Appended == applied, $"the primary's state replaces all of a backup's: {_store.Appended} after {applied}");
        _received = applied;

        // To load a large state takes longer than a primary may be silent, which has not been silent for that.
        context.CancelTimer(FailOver);
        context.SetTimer(Installed, TimeSpan.Zero);
        foreach (var shipped in _missing.End()) OnShipped(context, from, shipped);
    }

    /// <summary>Keeps an answer until the backup has the command too.</summary>
    private void Hold(NodeContext context, (long Number, NodeId Client, ClientMessage Answer) answer)
    {
        if (_unanswered.Count == 0) context.SetTimer(Unheard, MaxWaitForBackup);
        _unanswered.Enqueue(answer);
    }

    private void Answer(NodeContext context, long upTo)
    {
        while (_unanswered.TryPeek(out var next) && next.Number <= upTo) context.Send(next.Client, _unanswered.Dequeue().Answer);
        if (_unanswered.Count > 0) context.SetTimer(Unheard, MaxWaitForBackup);
        else context.CancelTimer(Unheard);
    }

    private void OnShipped(NodeContext context, NodeId from, ShippedCommand shipped)
    {
        if (shipped.Number <= _received && !_missing.IsNeeded) return;
        if (shipped.Number != _received + 1 && !_missing.IsNeeded)
        {
            _missing.Need(shipped.Number - 1);
            _missing.Ask(context, from);
        }

        if (_missing.IsNeeded)
        {
            _missing.Keep(shipped);
            return;
        }

        Invariant.Holds(_received == _store.Appended, $"a backup has all that it has received: {_store.Appended} of {_received} commands");
        _received = shipped.Number;
        _store.Append(context, shipped.Command);
    }

    /// <summary>Whether the sender is the primary to follow: its epoch is the highest, and of equals it is the first node.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="from">The sender.</param>
    /// <param name="epoch">The sender's epoch.</param>
    /// <param name="applied">The minimum number of commands that the sender had applied.</param>
    private bool Follows(NodeContext context, NodeId from, long epoch, long applied)
    {
        if (epoch < _epoch || (epoch == _epoch && !_primary.IsNone && from > _primary)) return false;
        if (_primary != from || epoch != _epoch)
        {
            if (IsPrimary) context.Emit(new NodeEvent(NodeEventKind.SteppedDown, _epoch, Text: $"epoch {_epoch}"));
            _unanswered.Clear();
            _offer.GiveUp();
            (_primary, _epoch) = (from, epoch);
            _missing.Need(applied);
            context.CancelTimer(Alive);
        }

        context.SetTimer(FailOver, _patience);
        return true;
    }
}
