using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using Faultline.Systems.Sessions;
using MemoryPack;

namespace Faultline.Systems.Journals;

/// <summary>
/// A write-ahead log of records, with group commit, and messages that wait until the records on which they depend are durable.
/// </summary>
/// <remarks>See <see cref="FrameFile"/> for its guarantees, and <see cref="FrameScan"/> for what it can detect after a failure.</remarks>
/// <typeparam name="TRecord">The records, a family for <c>MemoryPack</c>.</typeparam>
/// <param name="file">The file that holds it.</param>
/// <param name="second">A second file that takes turns with it (<see cref="Turn"/>); null for none.</param>
/// <param name="readLong">Reads records without copying their bytes; returns null for other records.</param>
public sealed class Journal<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.All)] TRecord>(
    StorageFile file, StorageFile? second = null, Func<ReadOnlyMemory<byte>, TRecord?>? readLong = null)
    where TRecord : class
{
    private readonly FrameFile _frames = new(file, second);
    private readonly ArrayBufferWriter<byte> _payload = new(512);
    private readonly Queue<(long Position, NodeId To, Message Message, NodeEvent? Said)> _outbox = new();

    /// <summary>The position of the newest record; positions count appended records, and rewritings, and never go back.</summary>
    public long Appended => _frames.Appended;

    /// <summary>The position up to which everything is durable.</summary>
    public long Durable => _frames.Durable;

    /// <summary>Whether the disk is full or failing at the moment. Appended records become durable when that is over.</summary>
    public Shortage Shortage => _frames.Trouble switch
    {
        StorageStatus.Ok => Shortage.None,
        StorageStatus.Full => Shortage.DiskFull,
        _ => Shortage.DiskFailing,
    };

    /// <summary>The number of bytes waiting in memory for the disk.</summary>
    public long BytesWaiting => _frames.BytesWaiting;

    /// <summary>
    /// The total length of the records that were read back or appended, in bytes, without the parts of snapshots: what they add to a state
    /// is no longer.
    /// </summary>
    public long BytesRecorded { get; private set; }

    /// <summary>Asks for the file; pass the completion to <see cref="Recover"/>.</summary>
    public void Load(NodeContext context) => _frames.Load(context);

    /// <summary>Reads the records back. New ones are appended after them, unless the journal is damaged and must be rewritten.</summary>
    /// <returns>The records; null if the file could not be read and is asked for again.</returns>
    public Recovered<TRecord>? Recover(NodeContext context, in StorageCompletion completion)
    {
        if (_frames.Recover(context, completion) is not { } content) return null;
        BytesRecorded = content.Payloads.Sum(payload => readLong?.Invoke(payload) is null ? (long)payload.Length : 0);
        return Read(content, readLong);
    }

    /// <summary>Reads the records of files that no node uses at the moment.</summary>
    internal static Recovered<TRecord> Read(FrameContent content, Func<ReadOnlyMemory<byte>, TRecord?>? readLong = null) =>
        new([.. content.Payloads.Select(payload => readLong?.Invoke(payload) ?? Read(payload.Span))], content.Damage);

    /// <summary>Appends a record, and makes it durable as soon as possible.</summary>
    /// <returns>Its position.</returns>
    public long Append(NodeContext context, TRecord record)
    {
        var position = AppendPart(context, record);
        BytesRecorded += _payload.WrittenCount;
        return position;
    }

    /// <summary>Appends a part of a snapshot, and makes it durable as soon as possible.</summary>
    /// <returns>Its position.</returns>
    public long AppendPart(NodeContext context, TRecord record)
    {
        _payload.ResetWrittenCount();
        PackedBytes.Write(record, _payload);
        return _frames.Append(context, _payload.WrittenSpan);
    }

    /// <summary>Replaces the whole journal, atomically.</summary>
    /// <returns>The position at which the new one is durable.</returns>
    public long Rewrite(NodeContext context, IEnumerable<TRecord> records) => _frames.Replace(context, Payloads(records));

    /// <summary>Continues in the other file, where a snapshot will follow in parts (<see cref="FrameFile.Turn"/>).</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="records">The records that are needed besides the snapshot.</param>
    public void Turn(NodeContext context, IEnumerable<TRecord> records) => _frames.Turn(context, Payloads(records));

    /// <summary>The snapshot is complete: the earlier file is given up when this is durable.</summary>
    /// <returns>The position at which it is.</returns>
    public long StandAlone(NodeContext context) => _frames.StandAlone(context);

    /// <summary>Sends a message once the record at a position, and all before it, are durable.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="position">The record's position.</param>
    /// <param name="to">The receiver.</param>
    /// <param name="message">The message.</param>
    /// <param name="said">The commitment that the node makes by sending it, for observers; null for none.</param>
    public void SendWhenDurable(
        NodeContext context, long position, NodeId to, Message message, NodeEvent? said = null)
    {
        Invariant.Holds(
            position <= Appended, $"a message waits only for what will be durable: {position}, but the last record is {Appended}");
        if (position <= Durable) Send(context, position, to, message, said);
        else _outbox.Enqueue((position, to, message, said));
    }

    /// <summary>Handles the end of a sync or a rewriting, and sends the messages that waited for it.</summary>
    public void OnStorage(NodeContext context, in StorageCompletion completion)
    {
        _frames.OnStorage(context, completion);
        while (_outbox.TryPeek(out var waiting) && waiting.Position <= Durable)
        {
            _outbox.Dequeue();
            Send(context, waiting.Position, waiting.To, waiting.Message, waiting.Said);
        }
    }

    /// <summary>The pause after a failure is over.</summary>
    public void OnTimer(NodeContext context) => _frames.OnTimer(context);

    private static ReadOnlyMemory<byte>[] Payloads(IEnumerable<TRecord> records) =>
        [.. records.Select(static record => (ReadOnlyMemory<byte>)MemoryPackSerializer.Serialize(record))];

    /// <summary>A record that is whole and cannot be read is of a kind that came later: a record that changes gets a new tag.</summary>
    private static TRecord Read(ReadOnlySpan<byte> payload)
    {
        try
        {
            return MemoryPackSerializer.Deserialize<TRecord>(payload)!;
        }
        catch (MemoryPackSerializationException error)
        {
            throw new InvalidDataException(
                "the journal was written by a later release: start this node with that release or a newer one", error);
        }
    }

    private void Send(NodeContext context, long position, NodeId to, Message message, NodeEvent? said)
    {
        Invariant.Holds(position <= Durable, $"a vote is durable before it is sent: it needs record {position}, and {Durable} are");
        context.Send(to, message);
        if (said is { } nodeEvent) context.Emit(nodeEvent);
    }
}

/// <summary>The recovered content of a journal.</summary>
/// <typeparam name="TRecord">The records.</typeparam>
/// <param name="Records">The records that can be read, in their order.</param>
/// <param name="Damage">The damage, if durable data may be missing; otherwise null.</param>
public sealed record Recovered<TRecord>(IReadOnlyList<TRecord> Records, string? Damage);
