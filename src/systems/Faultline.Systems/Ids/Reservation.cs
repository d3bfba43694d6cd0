using System.Buffers.Binary;
using Faultline.Clocks;

namespace Faultline.Systems.Ids;

/// <summary>Stores on disk which times or numbers the node has used, and reserves more before they are needed.</summary>
/// <param name="forgets">The planted bug: after each restart, the node starts from scratch.</param>
internal sealed class Reservation(bool forgets)
{
    /// <summary>The amount to reserve at once, in milliseconds or numbers. A restart wastes the rest.</summary>
    private const long Ahead = 1000;

    private static readonly StorageFile File = new("reserved");
    private static readonly TimerKind Retry = new("reserve again");
    private static readonly TimeSpan RetryAfter = TimeSpan.FromMilliseconds(100);

    private bool _isBusy;
    private long _saved;

    /// <summary>The file on a new node's disk. A disk without it has been replaced.</summary>
    public static InitialFile Format => new(File, Encode(0));

    /// <summary>The times or numbers that may be used; null until the disk was read.</summary>
    public TimeBound? Bound { get; private set; }

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants() => Invariant.Holds(
        forgets || Bound is null || Bound.Limit.ToUnixTimeMilliseconds() <= _saved,
        $"nothing is used before its reservation is on the disk: {Bound?.Limit.ToUnixTimeMilliseconds()} of {_saved}");

    public static bool Owns(TimerKey timer) => timer.Kind == Retry;

    public static void Load(NodeContext context) => context.Read(File, 0);

    /// <summary>Reserves more, unless a write is in progress.</summary>
    /// <param name="context">Records the node's effects.</param>
    /// <param name="now">The node's current time or number.</param>
    public void Extend(NodeContext context, long now)
    {
        if (_isBusy || Bound is null) return;
        var limit = Math.Max(now, Bound.Limit.ToUnixTimeMilliseconds()) + Ahead;
        if (forgets)
        {
            Bound.Limit = DateTimeOffset.FromUnixTimeMilliseconds(limit);
            return;
        }

        _isBusy = true;
        context.Replace(File, Encode(limit), limit);
    }

    /// <summary>Handles a storage completion.</summary>
    /// <returns>True if the node can continue.</returns>
    public bool OnStorage(NodeContext context, in StorageCompletion completion)
    {
        if (completion.Status is StorageStatus.Failed or StorageStatus.Full)
        {
            context.SetTimer(Retry, RetryAfter);
            return false;
        }

        if (completion.Request == StorageRequest.Replace)
        {
            Invariant.Holds(_isBusy, $"one reservation is written at a time: {completion.Token} ends, and none was begun");
            Invariant.Holds(completion.Token > _saved, $"a reservation only grows: {completion.Token} after {_saved}");
            _isBusy = false;
            _saved = completion.Token;
            Bound!.Limit = DateTimeOffset.FromUnixTimeMilliseconds(completion.Token);
            return true;
        }

        if (Decode(completion.Bytes.Span) is not { } saved)
        {
            context.Emit(new NodeEvent(NodeEventKind.Damaged, Text: "which ids it has given out; it gives out no more"));
            return false;
        }

        Invariant.Holds(Bound is null, $"no id is given out before the disk is read: those up to {Bound?.Limit} may be");
        _saved = saved;
        Bound = new TimeBound(forgets ? null : DateTimeOffset.FromUnixTimeMilliseconds(saved));
        return true;
    }

    /// <summary>Retries a failed disk operation.</summary>
    public void OnTimer(NodeContext context)
    {
        _isBusy = false;
        if (Bound is null) Load(context);
        else Extend(context, 0);
    }

    private static byte[] Encode(long value)
    {
        var bytes = new byte[2 * sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, value);
        BinaryPrimitives.WriteInt64LittleEndian(bytes.AsSpan(sizeof(long)), ~value);
        return bytes;
    }

    private static long? Decode(ReadOnlySpan<byte> bytes) =>
        bytes.Length == 2 * sizeof(long) && BinaryPrimitives.ReadInt64LittleEndian(bytes) is >= 0 and var value
            && BinaryPrimitives.ReadInt64LittleEndian(bytes[sizeof(long)..]) == ~value ? value : null;
}
