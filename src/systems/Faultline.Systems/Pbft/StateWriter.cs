using Faultline.Systems.Journals;

namespace Faultline.Systems.Pbft;

/// <summary>Writes the state of some stable checkpoints to the journal, in parts.</summary>
/// <remarks>
/// Between two saved states the journal contains the batches, which are executed again after a restart. So most checkpoints need no disk
/// writes, and no client waits for a large state. When the checkpoint is reached, the journal switches to its other file. The checkpoint
/// may become stable many batches later, and all of these are then in that file.
/// </remarks>
internal sealed class StateWriter(ReplicaState state)
{
    private readonly SnapshotWriter<JournalRecord> _writer = new(state.Journal, StatePartRecord.Create);

    /// <summary>The checkpoint at which the journal last switched files.</summary>
    private long _turnedAt;

    /// <summary>Whether a timer belongs to this class. When it fires, call <see cref="Continue"/>.</summary>
    public bool Owns(TimerKey timer) => _writer.Owns(timer);

    /// <summary>After a checkpoint is reached: if its state is worth saving, switches the journal to its other file.</summary>
    public void OnReached(NodeContext context)
    {
        var isAwaited = _turnedAt > state.Stable.Sequence;
        if (isAwaited || _writer.IsUnderWay || !state.Need.IsWorthIt) return;
        _turnedAt = state.Executed;
        state.Journal.Turn(context, state.Records(behind: _turnedAt));
    }

    /// <summary>After a checkpoint became stable: starts to save its state, if the journal switched files at this checkpoint.</summary>
    public void OnStable(NodeContext context)
    {
        if (state.Stable.Sequence == _turnedAt)
        {
            Invariant.Holds(!_writer.IsUnderWay, $"one state is saved at a time: that of {_turnedAt} begins during another");
            var stable = state.Stable;
            state.Need.Begin(state.Store.Bytes);
            _writer.Begin(stable.Sequence, state.StableImage.Save(), length => new StateEndRecord(stable, length));
        }

        Continue(context);
    }

    /// <summary>Writes the next part of the state, if it is due.</summary>
    public void Continue(NodeContext context)
    {
        if (_writer.Continue(context) is { } written) state.Need.End(written);
    }

    /// <summary>
    /// Writes all records that the replica needs to a new journal, in one step. It lags behind, so no client waits for it.
    /// </summary>
    public void Rewrite(NodeContext context)
    {
        _writer.Stop();
        _turnedAt = 0;
        var (records, length) = (new List<JournalRecord>(), 0L);
        foreach (var part in state.Stable.Sequence == 0 ? [] : state.StableImage.Save())
        {
            records.Add(new StatePartRecord(state.Stable.Sequence, length, part.ToArray()));
            length += part.Length;
        }

        if (length > 0) records.Add(new StateEndRecord(state.Stable, length));
        state.Need.Begin(state.Store.Bytes);
        state.Need.End(new WrittenSnapshot(state.Stable.Sequence, length));
        state.Journal.Rewrite(context, [.. records, .. state.Records(behind: state.Stable.Sequence)]);
    }
}
