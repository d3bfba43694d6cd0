using Faultline.Workbench.Workloads.Databases;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.References;

/// <summary>A run whose databases log their rows, so that it can serve as one branch after another.</summary>
/// <param name="branch">The run, in the state before a write.</param>
/// <param name="logs">Its logs; null for one that could not be opened.</param>
/// <param name="effects">Knows the files that may change.</param>
internal sealed class SweptRun(Branch branch, List<RowLog?> logs, SideEffects effects) : IDisposable
{
    private readonly int _crashes = branch.Session.Crashes.Count;
    private bool _isUsedUp;
    private int _lent;

    public bool Serves(Branch lent) => lent.Run == branch.Run;

    /// <summary>Lets it serve no further branch, and ends it after the last one.</summary>
    public void Retire()
    {
        _isUsedUp = true;
        if (_lent == 0) Dispose();
    }

    /// <summary>Gets its first branch.</summary>
    public Branch Begin()
    {
        branch.Session.TakeChangedFiles();
        return Lend(outer: []);
    }

    /// <summary>Puts the rows back. If a branch is still open, it gets its rows again when the new one ends.</summary>
    /// <returns>The branch; null if more than rows has changed. The run is retired then.</returns>
    public Branch? Reuse()
    {
        var outer = IsOnlyChangedInRows() ? logs.ConvertAll(static log => log?.Undo()) : null;
        if (outer is not null && !outer.Contains(null)) return Lend(outer);
        Retire();
        return null;
    }

    /// <summary>Gets how the rows differ from those at its start; null if that is unknown.</summary>
    public List<RowChange>? Read()
    {
        var changes = logs.ConvertAll(static log => log?.Read());
        return changes.Contains(null) ? null : [.. changes.SelectMany(static some => some!)];
    }

    public void Dispose() => branch.Dispose();

    private static bool Redo(RowLog log, List<RowChange> changes) => log.Undo() is not null && log.Apply(changes);

    private Branch Lend(List<List<RowChange>?> outer)
    {
        _lent++;
        return branch.Lend(() =>
        {
            var isNested = --_lent > 0;
            if (isNested) _isUsedUp |= !logs.Zip(outer).All(static pair => Redo(pair.First!, pair.Second!));
            else if (_isUsedUp) Dispose();
        });
    }

    private bool IsOnlyChangedInRows() => !_isUsedUp && !branch.Session.HasEnded
        && branch.Session.Crashes.Count == _crashes && effects.AreRoutine(branch.Session.TakeChangedFiles());
}
