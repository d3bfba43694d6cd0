using Faultline.Systems.Journals;

namespace Faultline.Systems.Pbft;

/// <summary>A replica of the key-value store, which tolerates f replicas with arbitrary faults.</summary>
/// <remarks>
/// This class only dispatches events. The rules are in <see cref="Ordering"/> (pre-prepare, prepare, commit), <see cref="ViewChanges"/> and
/// <see cref="NewViewPlan"/>, <see cref="Checkpoints"/>, <see cref="StateTransfer"/>, <see cref="Requests"/>, <see cref="Suspicion"/>,
/// <see cref="Retransmission"/> and <see cref="Rejoining"/>.
/// </remarks>
internal sealed class Replica : Node, IHasFacts
{
    private static readonly TimerKind Tick = new("tick");
    private static readonly TimeSpan MaxTick = TimeSpan.FromMilliseconds(50);

    private readonly ReplicaState _state;
    private readonly Rejections _rejections = new();
    private readonly EvidenceBook _evidence;
    private readonly Outbox _outbox;
    private readonly LongMessages _long;
    private readonly Requests _requests;
    private readonly Ordering _ordering;
    private readonly StateWriter _writer;
    private readonly Checkpoints _checkpoints;
    private readonly Executor _executor;
    private readonly ViewChanges _viewChanges;
    private readonly StateTransfer _transfer;
    private readonly Retransmission _retransmission;
    private readonly Suspicion _suspicion;
    private readonly Rejoining _rejoining;
    private readonly TimeSpan _tick;
    private bool _isRecovered;
    private bool _isReady;
    private long _rejoinedAt;

    public Replica(Cluster cluster, NodeId self)
    {
        _state = new ReplicaState(cluster, self);
        _evidence = new EvidenceBook(_state);
        _outbox = new Outbox(_state);
        _long = new LongMessages(_state);
        _requests = new Requests(_state);
        _ordering = new Ordering(_state, _outbox, _requests, _evidence, _rejections);
        _writer = new StateWriter(_state);
        _checkpoints = new Checkpoints(_state, _writer, _evidence);
        _executor = new Executor(_state, _requests, _checkpoints);
        _viewChanges = new ViewChanges(_state, _outbox, _ordering, _requests, _checkpoints, _rejections);
        _transfer = new StateTransfer(_state, _requests, _checkpoints, _rejections);
        _retransmission = new Retransmission(_state, _viewChanges, _checkpoints, _long);
        _suspicion = new Suspicion(_state, _requests, _viewChanges);
        _rejoining = new Rejoining(_state, _rejections);
        var tick = _state.Settings.ViewTimeout / 10;
        _tick = tick < MaxTick ? tick : MaxTick;
    }

    public override long MemoryInUse =>
        _state.Store.Bytes + _state.Log.Bytes + _state.Journal.BytesWaiting + _transfer.Bytes + _long.Bytes;

    /// <summary>The evidence that the replica has found against others; used by tests.</summary>
    public IReadOnlyList<Evidence> Evidence => _evidence.Found;

    /// <summary>The messages that the replica has refused; used by tests.</summary>
    public Rejections Rejections => _rejections;

    /// <summary>The replica's state; used by tests.</summary>
    public ReplicaState State => _state;

    /// <inheritdoc />
    /// <remarks>Clients send requests to all replicas, so this one can serve if a quorum is able to order requests.</remarks>
    public override bool CanServe(NodeContext context) => _isReady && !_state.IsChanging && _retransmission.HearsQuorum(context);

    public override void CheckInvariants()
    {
        _state.CheckInvariants();
        _requests.CheckInvariants();
    }

    public IEnumerable<(string Name, string Value)> Facts(LocalClock clock) =>
    [
        ("View", Figures.Count(_state.View) + (_state.IsChanging ? ", which has not begun" : "")),
        ("Its leader", _state.Primary.ToString()),
        ("Log", $"{Figures.Count(_state.Executed)} entries executed"),
    ];

    public override void OnStart(NodeContext context) => _state.Journal.Load(context);

    public override void OnStorage(NodeContext context, in StorageCompletion completion)
    {
        if (completion.Request == StorageRequest.Read)
        {
            if (_state.Journal.Recover(context, completion) is not { } recovered) return;
            Recover(context, recovered);
        }
        else
        {
            _state.Journal.OnStorage(context, completion);
        }

        if (_isReady) _writer.Continue(context);

        // A damaged journal is written anew first: no message may depend on what is not durable.
        if (_isRecovered && !_isReady && _state.Journal.Durable == _state.Journal.Appended) Begin(context);
        if (_isReady) Proceed(context);
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (FrameFile.Owns(timer))
        {
            _state.Journal.OnTimer(context);
            return;
        }

        if (_writer.Owns(timer))
        {
            _writer.Continue(context);
            return;
        }

        if (Checkpoints.Owns(timer))
        {
            _checkpoints.Continue(context);
            Proceed(context);
            return;
        }

        context.SetTimer(Tick, _tick);
        if (_checkpoints.Ahead is { } ahead && (ahead.Sequence > _state.Log.High || _checkpoints.HasDiverged || IsLeftBehind))
            _transfer.Begin(context);
        _transfer.OnTick(context);
        if (_state.IsRejoining) _rejoining.OnTick(context);
        _outbox.OnTick(context);
        _viewChanges.OnTick(context);
        _suspicion.OnTick(context);
        _retransmission.OnTick(context, _requests.Waiting > 0 || _checkpoints.Ahead is not null || _state.IsRejoining);
        Proceed(context);
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (!_isReady || message is not PbftMessage said) return;
        if (IsAcceptable(context, said)) Handle(context, from, said);
        Proceed(context);
    }

    private bool IsAcceptable(NodeContext context, PbftMessage message)
    {
        if (!message.IsWellFormed(_state.Members)) _rejections.Count(context, message, "it is malformed");
        else if (!message.IsAuthentic(_state.Members)) _rejections.Count(context, message, "its author has not signed it");
        else return true;
        return false;
    }

    /// <summary>Whether the replica needs a state transfer to catch up.</summary>
    private bool IsLeftBehind => _retransmission.IsStuck || _state.IsRejoining;

    private void Handle(NodeContext context, NodeId from, PbftMessage message)
    {
        switch (message)
        {
            case Request request:
                _requests.OnRequest(context, request, isFromClient: from == request.Author);
                break;
            case PrePrepare prePrepare:
                _ordering.OnPrePrepare(context, prePrepare);
                break;
            case Prepare prepare:
                _ordering.OnPrepare(context, prepare);
                break;
            case Commit commit:
                _ordering.OnCommit(context, commit);
                break;
            case Checkpoint checkpoint:
                _checkpoints.OnCheckpoint(context, checkpoint);
                break;
            case ViewChange change:
                _viewChanges.OnViewChange(context, change);
                break;
            case Complaint complaint:
                _viewChanges.OnComplaint(context, complaint);
                break;
            case NewView newView:
                _viewChanges.OnNewView(context, newView);
                break;
            case Status status:
                _retransmission.OnStatus(context, status);
                break;
            case CheckpointProof proof:
                OnProof(context, proof);
                break;
            case FetchState fetch:
                _transfer.OnFetch(context, fetch);
                break;
            case StateChunk chunk:
                _transfer.OnChunk(context, chunk);
                break;
            case FetchBatch fetch:
                _retransmission.OnFetchBatch(context, fetch);
                break;
            case BatchBody body:
                if (_ordering.OnBatch(context, body)) _retransmission.OnBatch(context);
                break;
            case RejoinRequest request:
                _rejoining.OnRequest(context, request);
                break;
            case RejoinReply reply:
                _rejoining.OnReply(context, reply);
                break;
            case MessagePart part:
                if (_long.TryJoin(part, out var whole) && whole is not MessagePart && IsAcceptable(context, whole))
                    Handle(context, from, whole);
                break;
        }
    }

    private void OnProof(NodeContext context, CheckpointProof proof)
    {
        var trusts = _state.Settings.Mistake == Mistake.TrustsOneState;
        if (proof.Certificate.Sequence <= _state.Stable.Sequence) return;
        if (!trusts && !proof.Certificate.IsValid(_state.Members))
            _rejections.Count(context, proof, "a checkpoint without proof");
        else
            _checkpoints.OnCertificate(context, proof.Certificate);
    }

    private void Recover(NodeContext context, Recovered<JournalRecord> recovered)
    {
        _isRecovered = true;
        if (Recovery.Replay(_state, recovered) is not { } damage) return;
        context.Emit(new NodeEvent(NodeEventKind.Damaged, _state.Executed, Text: damage));
        (_state.IsRejoining, _state.ReadsFrom) = (true, 0);
        _writer.Rewrite(context);
    }

    private void Begin(NodeContext context)
    {
        _isReady = true;
        Recovery.VoteAgain(_state);
        _viewChanges.Recover(context);
        _ordering.Resume(context);
        context.SetTimer(Tick, context.Random.Between(TimeSpan.Zero, _tick));
        if (_state.IsRejoining) _rejoining.Ask(context);
        else context.Emit(new NodeEvent(NodeEventKind.Recovered, _state.Executed));
        _retransmission.SendStatus(context);
    }

    /// <summary>Takes all steps that have become possible: executes, proposes, and sends the messages that have become durable.</summary>
    private void Proceed(NodeContext context)
    {
        do
        {
            _executor.Run(context);
            if (_viewChanges.Adopt(context)) _retransmission.AskForBatches(context);
            _ordering.Propose(context);
        }
        while (SendDurableVotes(context));
        _retransmission.OnProgress(context);
        if (_rejoining.IsOver) EndRejoining(context);
        if (_rejoinedAt > 0 && _state.Journal.Durable >= _rejoinedAt) TakePartAgain(context);
    }

    /// <summary>Sends the votes that have become durable, and counts them for the replica itself.</summary>
    /// <returns>Whether there were any.</returns>
    private bool SendDurableVotes(NodeContext context)
    {
        var any = false;
        while (_outbox.TryTake(context, out var message))
        {
            any = true;
            _long.Broadcast(context, message);
            if (ReferenceEquals(message, _state.Beginning)) _state.IsBeginningTold = true;
            if (message is PrePrepare prePrepare) _ordering.OnTold(prePrepare);
            else Handle(context, _state.Self, message);
        }

        return any;
    }

    /// <summary>Ends the rejoining once the lost votes no longer count anywhere; when that is durable, the replica votes again.</summary>
    private void EndRejoining(NodeContext context)
    {
        Invariant.Holds(
            _state.Log.Low >= _state.ReadsFrom, $"a replica votes again only above its lost votes: {_state.Log.Low} of {_state.ReadsFrom}");
        _state.IsRejoining = false;
        _rejoinedAt = _state.Journal.Append(context, new RejoinedRecord());
    }

    private void TakePartAgain(NodeContext context)
    {
        _rejoinedAt = 0;
        context.Emit(new NodeEvent(NodeEventKind.Rejoined, _state.Executed));
        _retransmission.SendStatus(context);
    }
}
