using Faultline.Systems.Journals;
using Faultline.Systems.KeyValue;
using Faultline.Systems.Sessions;

namespace Faultline.Systems.Checkpointing;

/// <summary>The server: it answers from memory and regularly sends checkpoints to the archive.</summary>
/// <remarks>
/// A failure loses everything since the last checkpoint, even if it was acknowledged. After a restart, the server answers no clients until
/// the archive has sent the newest valid checkpoint.
/// </remarks>
/// <param name="cluster">The run's nodes, clients and options.</param>
internal sealed class CheckpointServer(Cluster cluster) : Node
{
    /// <summary>The number of commands waiting for a checkpoint from which the whole state is sent instead, if that is smaller.</summary>
    private const int MaxCommands = 10_000;

    /// <summary>
    /// The maximum size of the commands in one message, in bytes of memory: on the wire, characters may take half as much again.
    /// </summary>
    private const long MaxBytes = 2 * MessageBounds.Longest / 3;

    private static readonly TimeSpan AskAgainAfter = TimeSpan.FromMilliseconds(100);
    private static readonly TimerKind AskAgain = new("restore retry");
    private static readonly TimerKind Due = new("checkpoint due");

    private readonly KvMachine _machine = new(DurableStore.SessionCapacity);
    private readonly Queue<SessionCommand> _commands = new();
    private readonly NodeId _archive = cluster.Nodes[1];
    private readonly int _longest = SnapshotOffer.ChunkIn(cluster.Options);
    private readonly OutgoingState _whole = new(cluster.Nodes[1], SnapshotOffer.ChunkIn(cluster.Options));
    private readonly IncomingState _restored = new();
    private long _bytesOfCommands;
    private long _nonce;
    private long _life;
    private long _applied;
    private long _stored;
    private bool _needsWhole;
    private bool _hasMore;
    private bool _isReady;
    private long _sentAt;
    private TimeSpan _cost = TimeSpan.FromMilliseconds(10);

    /// <summary>
    /// The maximum size of the state, in bytes of memory. Above it, only commands that make it smaller are accepted: a checkpoint is one
    /// file, in which characters may take half as much again.
    /// </summary>
    public long MaxState { get; init; } = 2 * SnapshotNeed.LargestState / 3;

    /// <summary>The time until the next checkpoint: fixed, or computed from the duration of the last one.</summary>
    private TimeSpan Interval => cluster.Options["interval"] == KvCheckpoint.Auto
        ? CheckpointInterval.Daly(_cost, TimeSpan.FromSeconds(Math.Max(1, cluster.Options.Number("mtbf"))))
        : cluster.Options.Milliseconds("interval");

    public override void CheckInvariants()
    {
        Invariant.Holds(
            _needsWhole || _commands.Count == _applied - _stored,
            $"the next checkpoint has every command since the last one: {_commands.Count} of {_applied - _stored}");
        Invariant.Holds(
            _commands.Count > 0 || _bytesOfCommands == 0, $"the size of the commands is their sum: {_bytesOfCommands} bytes without any");
    }

    public override void OnStart(NodeContext context)
    {
        _nonce = context.Random.Below(long.MaxValue);
        Ask(context);
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (timer.Kind == AskAgain) Ask(context);
        else if (SnapshotOffer.Owns(timer)) _whole.OnTimer(context);
        else Store(context);
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        switch (message)
        {
            case RestoredState restored when !_isReady && restored.Nonce == _nonce && _machine.TryLoad(restored.State):
                Begin(context, restored.Life, restored.Applied);
                break;
            case StatePart part when !_isReady && part.Nonce == _nonce:
                context.SetTimer(AskAgain, AskAgainAfter);
                if (_restored.Take(context, from, part) is { } state && _machine.TryLoad(BytesInParts.Of(state)))
                    Begin(context, part.Life, part.Applied);
                break;
            case StatePartRequest request:
                _whole.Give(context, request);
                break;
            case CheckpointStored stored when stored.Life == _life && _isReady:
                if (stored.NewestLife > _life) _life = stored.NewestLife + 1;
                OnStored(context, stored.Applied);
                break;
            case ClientMessage request when _isReady:
                Execute(context, from, request);
                break;
        }
    }

    private void Ask(NodeContext context)
    {
        context.Send(_archive, new RestoreRequest(_nonce));
        context.SetTimer(AskAgain, AskAgainAfter);
    }

    private void Begin(NodeContext context, long life, long applied)
    {
        Invariant.Holds(_applied == 0, $"a server applies nothing before it is restored: it has {_applied} commands");
        (_life, _applied, _stored, _isReady) = (life, applied, applied, true);
        context.CancelTimer(AskAgain);
        context.Emit(new NodeEvent(NodeEventKind.Recovered, _applied));
        context.SetTimer(Due, Interval);
    }

    private void Execute(NodeContext context, NodeId client, ClientMessage message)
    {
        switch (message)
        {
            case OpenSession open:
                Apply(context, new SessionCommand(client, 0, open.Nonce, null));
                break;
            case SessionRequest stranger when !_machine.Understands(stranger.Operation):
                break;
            case SessionRequest { Operation.IsRead: true } request:
                context.Send(client, _machine.Read(request.Sequence, request.Operation));
                break;
            case SessionRequest request when _machine.Bytes + SessionCommand.BytesOf(request.Operation) > MaxState
                && !SessionCommand.TakesNoRoom(request.Operation):
                context.Send(client, new Busy(request.Sequence, Shortage.Memory));
                break;
            case SessionRequest request:
                Apply(context, new SessionCommand(client, request.Session, request.Sequence, request.Operation));
                break;
        }
    }

    private void Apply(NodeContext context, SessionCommand command)
    {
        _applied++;
        if (!_needsWhole)
        {
            _commands.Enqueue(command);
            _bytesOfCommands += command.Bytes;
        }

        if (_machine.Apply(command) is { } answer) context.Send(command.Client, answer);
        if (_commands.Count > MaxCommands && _bytesOfCommands > _machine.Bytes) NeedWhole();
    }

    private void Store(NodeContext context)
    {
        Invariant.Holds(_isReady, $"only a restored state becomes a checkpoint: the server still waits for {_archive}");
        if (_whole.IsUnderWay) _whole.Remind(context);
        else if (_needsWhole && _machine.Bytes > _longest) StoreInParts(context);
        else StoreAtOnce(context);
        context.SetTimer(Due, Interval);
    }

    private void StoreAtOnce(NodeContext context)
    {
        _sentAt = context.Clock.GetTimestamp();
        SessionCommand[] commands = [.. _commands.ForOneMessage(static command => command.Bytes, MaxBytes)];
        _hasMore = commands.Length < _commands.Count;
        context.Send(_archive, _needsWhole
            ? new StoreCheckpoint(_life, 0, _applied, _machine.Save(), [])
            : new StoreCheckpoint(_life, _stored, _stored + commands.Length, null, commands));

        // If the whole state arrives, later checkpoints need only the commands since then.
        if (_needsWhole) (_needsWhole, _stored) = (false, _applied);
    }

    private void StoreInParts(NodeContext context)
    {
        _sentAt = context.Clock.GetTimestamp();
        Invariant.Holds(_commands.Count == 0, $"no command of a whole state is sent again: {_commands.Count} would be");
        (_needsWhole, _hasMore, _stored) = (false, true, _applied);
        _whole.Begin(context, 0, _life, _applied, _machine.SaveInParts());
    }

    private void OnStored(NodeContext context, long applied)
    {
        // An answer to an earlier checkpoint says nothing about the state that is on its way.
        if (_whole.IsUnderWay && applied >= 0 && applied < _stored) return;
        _whole.End();
        _cost = context.Clock.GetElapsedTime(_sentAt);
        if (applied < _stored) NeedWhole();
        for (; _stored < applied && _commands.Count > 0; _stored++) _bytesOfCommands -= _commands.Dequeue().Bytes;
        Invariant.Holds(_stored <= _applied, $"only applied commands count as stored: {_stored} of {_applied}");
        if (_hasMore) Store(context);
    }

    private void NeedWhole()
    {
        _commands.Clear();
        (_needsWhole, _bytesOfCommands) = (true, 0);
    }
}
