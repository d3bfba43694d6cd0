using System.Buffers;
using System.Diagnostics.CodeAnalysis;

namespace Faultline.Systems.Journals;

/// <summary>Writes a snapshot in the background, one part after another, while the node continues to serve its clients.</summary>
/// <remarks>
/// The parts go into the journal, among the records that come meanwhile, so that one sync serves both; the next part is
/// made when the one before is durable, and the disk was left to clients for as long. Until the last one is, the
/// journal's earlier file holds everything. Nothing of it stays in memory. If clients write much, the snapshot
/// takes its turn with twice as many bytes as they, so that it ends, and the file is at most half as long again.
/// </remarks>
/// <typeparam name="TRecord">The journal's records.</typeparam>
/// <param name="journal">The journal, in two files that take turns.</param>
/// <param name="partOf">Creates the record of a part from the snapshot's index, the offset of the part and its bytes.</param>
/// <param name="maxPartBytes">The maximum length of a part, in bytes.</param>
internal sealed class SnapshotWriter<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.All)] TRecord>(
    Journal<TRecord> journal, Func<long, long, ReadOnlyMemory<byte>, TRecord> partOf, int maxPartBytes = int.MaxValue)
    where TRecord : class
{
    /// <summary>Clients wait for the sync of a part: a larger one would take too long, unless they write as much themselves.</summary>
    public const int MaxPartBytes = 1 << 18;

    /// <summary>The maximum length of a part while clients write much.</summary>
    private const int MaxHurriedPartBytes = 1 << 22;

    /// <summary>A smaller part takes a disk no longer than any record.</summary>
    private const int MinBytesToRest = 1 << 16;

    private static readonly TimeSpan MaxRest = TimeSpan.FromMilliseconds(200);

    private readonly TimerKind _nextPart = new("next part of a snapshot");
    private readonly ArrayBufferWriter<byte> _part = new();
    private IEnumerator<ReadOnlyMemory<byte>>? _state;
    private ReadOnlyMemory<byte> _rest;
    private Func<long, TRecord>? _endOf;
    private long _index;
    private long _length;
    private long _position;
    private bool _isComplete;
    private long? _writtenAt;
    private long _restsUntil;
    private long _recordedBefore;

    /// <summary>Whether one is being written.</summary>
    public bool IsUnderWay => _state is not null;

    /// <summary>Whether a timer is its own: then it is time to <see cref="Continue"/>.</summary>
    public bool Owns(TimerKey timer) => timer.Kind == _nextPart;

    /// <summary>Begins to write a state; an earlier one that is not complete is given up.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="index">The last log index that the state includes.</param>
    /// <param name="state">The current state, in parts.</param>
    /// <param name="records">The records that are needed besides the snapshot, except for those that are not durable yet.</param>
    /// <param name="endOf">Makes the record that ends a snapshot of a length in bytes.</param>
    public void Begin(
        NodeContext context, long index, IEnumerable<ReadOnlyMemory<byte>> state, IEnumerable<TRecord> records, Func<long, TRecord> endOf)
    {
        Begin(index, state, endOf);
        journal.Turn(context, records);
    }

    /// <summary>Begins to write a state behind which the journal has turned already.</summary>
    /// <param name="index">The last log index that the state includes.</param>
    /// <param name="state">The state in parts, as it was when the journal turned.</param>
    /// <param name="endOf">Makes the record that ends a snapshot of a length in bytes.</param>
    public void Begin(long index, IEnumerable<ReadOnlyMemory<byte>> state, Func<long, TRecord> endOf)
    {
        Stop();
        (_index, _state, _endOf, _recordedBefore) = (index, state.GetEnumerator(), endOf, journal.BytesRecorded);
    }

    /// <summary>Abandons the current snapshot, because the whole journal is being rewritten.</summary>
    public void Stop()
    {
        _state?.Dispose();
        (_state, _rest, _length, _position, _isComplete, _writtenAt) = (null, default, 0, 0, false, null);
        _part.ResetWrittenCount();
    }

    /// <summary>Writes the next part, where the one before is durable.</summary>
    /// <returns>The snapshot, when all of it is durable; else null.</returns>
    public WrittenSnapshot? Continue(NodeContext context)
    {
        if (_state is null || journal.Durable < _position) return null;
        if (_isComplete)
        {
            var written = new WrittenSnapshot(_index, _length);
            Stop();
            return written;
        }

        var behind = (2 * (journal.BytesRecorded - _recordedBefore)) - _length;
        if (behind <= MaxPartBytes && Rests(context)) return null;
        var most = Math.Min(maxPartBytes, (int)Math.Clamp(behind, MaxPartBytes, MaxHurriedPartBytes));
        while (_part.WrittenCount < most)
        {
            if (_rest.IsEmpty && !_state.MoveNext())
            {
                WritePart(context);
                WriteEnd(context);
                return null;
            }

            if (_rest.IsEmpty) _rest = _state.Current;
            var count = Math.Min(_rest.Length, most - _part.WrittenCount);
            _part.Write(_rest.Span[..count]);
            _rest = _rest[count..];
        }

        WritePart(context);
        return null;
    }

    /// <summary>Whether the disk is left to clients, which begins when a part is durable and lasts for as long as that took.</summary>
    private bool Rests(NodeContext context)
    {
        var now = context.Clock.GetTimestamp();
        if (_writtenAt is { } writtenAt)
        {
            _writtenAt = null;
            var rest = new TimeSpan(Math.Min(now - writtenAt, MaxRest.Ticks));
            _restsUntil = now + rest.Ticks;
            context.SetTimer(_nextPart, rest);
        }

        return now < _restsUntil;
    }

    private void WritePart(NodeContext context)
    {
        _position = journal.AppendPart(context, partOf(_index, _length, _part.WrittenMemory));
        if (_part.WrittenCount >= MinBytesToRest) _writtenAt = context.Clock.GetTimestamp();
        _length += _part.WrittenCount;
        _part.ResetWrittenCount();
    }

    private void WriteEnd(NodeContext context)
    {
        journal.Append(context, _endOf!(_length));
        (_isComplete, _position) = (true, journal.StandAlone(context));
    }
}

/// <summary>The newest snapshot that a journal has.</summary>
/// <param name="Index">The last log index that it includes; zero if there is none.</param>
/// <param name="Length">Its length, in bytes.</param>
internal readonly record struct WrittenSnapshot(long Index, long Length);
