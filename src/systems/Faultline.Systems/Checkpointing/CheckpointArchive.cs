using Faultline.Systems.Journals;
using Faultline.Systems.KeyValue;
using Faultline.Systems.Sessions;
using MemoryPack;

namespace Faultline.Systems.Checkpointing;

/// <summary>The second machine: it keeps the newest checkpoints, each in its own file, which is replaced atomically.</summary>
/// <remarks>
/// Each file has a checksum. After a restart, the newest readable checkpoint is used: a damaged one costs only the commands since the one
/// before it. One file is written at a time; everything that arrives meanwhile is in the next one.
/// </remarks>
/// <param name="cluster">The run's nodes, clients and options.</param>
internal sealed class CheckpointArchive(Cluster cluster) : Node
{
    private const int MaxKept = 100;

    /// <summary>
    /// The number of ids to skip for sessions that were opened after the checkpoint. Sessions are numbered by the commands before them.
    /// Such sessions are lost, but their clients still use them, so a new session must not get the same number.
    /// </summary>
    private const long LostSessions = 1L << 32;

    private static readonly TimeSpan ReadAgainAfter = TimeSpan.FromMilliseconds(100);
    private static readonly TimerKind ReadAgain = new("checkpoint read retry");

    private readonly StorageFile[] _files = FilesOf(cluster);
    private readonly int _longest = SnapshotOffer.ChunkIn(cluster.Options);
    private readonly OutgoingState _restored = new(cluster.Nodes[0], SnapshotOffer.ChunkIn(cluster.Options));
    private readonly IncomingState _whole = new();
    private readonly KvMachine _copy = new(DurableStore.SessionCapacity);
    private int _unread;
    private int _newest;
    private Answer? _answer;
    private Answer? _next;
    private (long Life, long Applied) _writing;
    private (long Life, long Applied) _written = (-1, -1);
    private long _life = -1;
    private long _nonce = -1;
    private long _applied;
    private (long Life, long Applied) _before = (-1, 0);

    /// <summary>The answer to the server once the state is durable.</summary>
    private enum Answer
    {
        Stored,
        Restored,
    }

    /// <summary>Whether a checkpoint was read. A disk without any has been replaced, and its data is lost.</summary>
    private bool HasState => _unread == 0 && _life >= 0;

    /// <summary>The disk's content before the first start: an empty checkpoint.</summary>
    public static IReadOnlyList<InitialFile> Format(Cluster cluster) =>
        [new(FilesOf(cluster)[0], Content(new CheckpointRecord(0, 0, new KvMachine(DurableStore.SessionCapacity).Save())))];

    public override void CheckInvariants()
    {
        var now = (_life, _applied);
        Invariant.Holds(now.CompareTo(_before) >= 0, $"an archive never takes a checkpoint back: {now} after {_before}");
        Invariant.Holds(_written.CompareTo(now) <= 0, $"only what the archive has is on its disk: {_written}, and it has {now}");
        _before = now;
    }

    public override void OnStart(NodeContext context)
    {
        _unread = _files.Length;
        for (var file = 0; file < _files.Length; file++) context.Read(_files[file], file);
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (SnapshotOffer.Owns(timer)) _restored.OnTimer(context);
        else context.Read(_files[timer.Id], timer.Id);
    }

    public override void OnStorage(NodeContext context, in StorageCompletion completion)
    {
        if (completion.Request == StorageRequest.Read)
        {
            if (completion.Status == StorageStatus.Failed) context.SetTimer(ReadAgain, ReadAgainAfter, completion.Token);
            else OnRead(context, completion);
        }
        else
        {
            OnWritten(context, completion.Status == StorageStatus.Ok);
        }
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        switch (message)
        {
            case RestoreRequest restore when HasState:
                // A retry does not start another life. Write first, so that checkpoints of earlier lives are rejected even after a restart.
                if (restore.Nonce != _nonce)
                {
                    (_nonce, _life) = (restore.Nonce, _life + 1);
                    _copy.Skip(LostSessions);
                    _restored.End();
                }

                Write(context, Answer.Restored);
                break;
            case StatePartRequest request:
                _restored.Give(context, request);
                break;
            case StoreCheckpoint store when _unread > 0 || (store.Life == _life && store.To <= _applied):
                break;
            case StoreCheckpoint store when store.Life >= _life && TryTake(store):
                Write(context, Answer.Stored);
                break;
            case StoreCheckpoint store:
                // A checkpoint is missing here, or a delayed request has started another life while this one is still running.
                context.Send(from, new CheckpointStored(store.Life, -1, _life));
                break;
            case StatePart when _unread > 0:
                break;
            case StatePart part when part.Life < _life:
                context.Send(from, new CheckpointStored(part.Life, -1, _life));
                break;
            case StatePart part when part.Life == _life && part.Applied <= _applied:
                // The answer was lost.
                Write(context, Answer.Stored);
                break;
            case StatePart part:
                if (_whole.Take(context, from, part) is not { } state || !_copy.TryLoad(BytesInParts.Of(state))) break;
                (_life, _applied) = (part.Life, part.Applied);
                Write(context, Answer.Stored);
                break;
        }
    }

    /// <summary>Applies a checkpoint if it continues the archive's state.</summary>
    /// <returns>False if something in between is missing.</returns>
    private bool TryTake(StoreCheckpoint store)
    {
        if (store.State is { } state)
        {
            if (!_copy.TryLoad(state)) return false;
        }
        else
        {
            // An answer may have been lost. The first commands are then already applied here.
            if (store.Life != _life || store.From > _applied) return false;
            foreach (var command in store.Commands.Skip((int)(_applied - store.From))) _copy.Apply(command);
        }

        (_life, _applied) = (store.Life, store.To);
        return true;
    }

    /// <summary>Writes the state, unless it is already durable, and then answers.</summary>
    private void Write(NodeContext context, Answer answer)
    {
        if (_answer is not null)
        {
            _next = answer;
            return;
        }

        if (_written == (_life, _applied))
        {
            SendAnswer(context, answer);
            return;
        }

        Invariant.Holds(_unread == 0, $"no checkpoint is replaced before the newest is known: {_unread} are unread");
        (_answer, _writing) = (answer, (_life, _applied));
        _newest = (_newest + 1) % _files.Length;
        context.Replace(_files[_newest], Content(new CheckpointRecord(_life, _applied, _copy.Save())), _newest);
    }

    private void OnWritten(NodeContext context, bool isDurable)
    {
        Invariant.Holds(_answer is not null, $"one checkpoint is written at a time: {_writing} ends, and none was begun");
        var (answer, next) = (_answer.Value, _next);
        (_answer, _next) = (null, null);
        if (isDurable)
        {
            Invariant.Holds(_writing.CompareTo(_written) > 0, $"each checkpoint is newer than the last: {_writing} after {_written}");
            _written = _writing;
            SendAnswer(context, answer);
            context.Emit(new NodeEvent(NodeEventKind.SnapshotTaken, _written.Applied));
        }

        // If this fails, no answer is needed: the server will send the next checkpoint anyway.
        if (next is { } waiting) Write(context, waiting);
    }

    /// <summary>Tells the server what is durable.</summary>
    private void SendAnswer(NodeContext context, Answer answer)
    {
        var server = cluster.Nodes[0];
        if (answer == Answer.Stored) context.Send(server, new CheckpointStored(_written.Life, _written.Applied, _life));
        else if (_written != (_life, _applied)) return;
        else if (_copy.Bytes <= _longest) context.Send(server, new RestoredState(_nonce, _life, _applied, _copy.Save()));
        else if (_restored.IsUnderWay) _restored.Remind(context);
        else _restored.Begin(context, _nonce, _life, _applied, _copy.SaveInParts());
    }

    private void OnRead(NodeContext context, in StorageCompletion completion)
    {
        Invariant.Holds(_unread > 0, $"checkpoints are read only at the start: {completion.File} is read later");
        _unread--;
        if (completion.Status == StorageStatus.Ok && Read(completion.Bytes) is { } record
            && (record.Life, record.Applied).CompareTo((_life, _applied)) > 0 && _copy.TryLoad(record.State))
            (_life, _applied, _newest) = (record.Life, record.Applied, (int)completion.Token);
        if (_unread > 0) return;
        context.Emit(_life >= 0
            ? new NodeEvent(NodeEventKind.Recovered, _applied)
            : new NodeEvent(NodeEventKind.Damaged, Text: "no checkpoint can be read; it waits for a new one"));
    }

    private static StorageFile[] FilesOf(Cluster cluster) => [.. Enumerable.Range(1, cluster.Options.Number("keep", 1, MaxKept))
        .Select(static number => new StorageFile($"checkpoint-{number}"))];

    private static byte[] Content(CheckpointRecord record) => FrameFile.Format(MemoryPackSerializer.Serialize(record));

    /// <summary>The checkpoint in a file; null if it is damaged.</summary>
    private static CheckpointRecord? Read(ReadOnlyMemory<byte> file)
    {
        var scan = FrameScan.From(file);
        return scan is { Damage: null, Payloads: [var payload] } ? MemoryPackSerializer.Deserialize<CheckpointRecord>(payload.Span) : null;
    }
}

/// <summary>A checkpoint on disk.</summary>
/// <param name="Life">The server's life that took it.</param>
/// <param name="Applied">The number of commands that it includes.</param>
/// <param name="State">The state.</param>
[MemoryPackable]
internal sealed partial record CheckpointRecord(long Life, long Applied, byte[] State);
