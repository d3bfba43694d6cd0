using Faultline.Systems.Journals;

namespace Faultline.Systems.AsyncBackup;

/// <summary>The state that a backup lacks, and the commands that arrive before it has the state.</summary>
internal sealed class MissingState
{
    /// <summary>The maximum size of the commands that wait for the state. Beyond it, a newer state is needed.</summary>
    private const long MaxBytesWaiting = 256 << 20;

    private static readonly TimeSpan AskAgainAfter = TimeSpan.FromMilliseconds(200);

    private readonly SortedDictionary<long, ShippedCommand> _waiting = [];
    private IncomingSnapshot? _incoming;
    private long _least;
    private long _bytesWaiting;
    private long _heardAt;

    /// <summary>Whether the backup lacks a state.</summary>
    public bool IsNeeded { get; private set; }

    /// <summary>Requests a state that contains at least the given number of commands. Later commands are kept until it is there.</summary>
    public void Need(long applied)
    {
        End();
        (IsNeeded, _least) = (true, applied);
    }

    /// <summary>Asks the primary for the state, or for the part that is due, unless that may still arrive.</summary>
    public void Ask(NodeContext context, NodeId primary)
    {
        if (_incoming is not { } incoming) context.Send(primary, new StateRequest());
        else if (context.Clock.GetElapsedTime(_heardAt) > AskAgainAfter)
            context.Send(primary, new StatePartRequest(incoming.Index, (int)incoming.Received));
    }

    /// <summary>Keeps a command until the state is there.</summary>
    public void Keep(ShippedCommand shipped)
    {
        Invariant.Holds(IsNeeded, $"commands wait only for a missing state: {shipped.Number} would never be applied");
        if (!_waiting.TryAdd(shipped.Number, shipped)) return;
        _bytesWaiting += shipped.Command.Bytes;
        if (_bytesWaiting > MaxBytesWaiting) Need(shipped.Number);
    }

    /// <summary>Whether a state with the given number of commands is what the backup needs.</summary>
    public bool Accepts(long applied) => IsNeeded && applied >= _least;

    /// <summary>Takes a part of a state, and asks for the next one.</summary>
    /// <returns>The parts, when all of them have arrived; else null.</returns>
    public IReadOnlyList<ReadOnlyMemory<byte>>? Take(NodeContext context, NodeId primary, StatePart part)
    {
        if (!Accepts(part.Applied))
        {
            // The primary still has an older state at hand, which another backup has fetched.
            if (IsNeeded) context.Send(primary, new StatePartRequest(_least, 0));
            return null;
        }

        if (_incoming?.Index != part.Applied && part.Offset == 0) _incoming = new IncomingSnapshot(part.Applied, part.Length);
        if (_incoming is not { } incoming || incoming.Index != part.Applied || incoming.Received != part.Offset) return null;
        incoming.Add(part.Bytes);
        _heardAt = context.Clock.GetTimestamp();
        if (!incoming.IsComplete)
        {
            context.Send(primary, new StatePartRequest(part.Applied, (int)incoming.Received));
            return null;
        }

        _incoming = null;
        return incoming.Digest == part.Digest ? incoming.Parts : null;
    }

    /// <summary>The state is there, or no longer needed.</summary>
    /// <returns>The commands that have arrived since, in order.</returns>
    public IReadOnlyList<ShippedCommand> End()
    {
        ShippedCommand[] waiting = [.. _waiting.Values];
        _waiting.Clear();
        (IsNeeded, _incoming, _bytesWaiting) = (false, null, 0);
        return waiting;
    }
}
