namespace Faultline.Workbench.Judging.Data;

/// <summary>Recognizes a counter from which a service reserves numbers in blocks. A fault wastes some.</summary>
/// <remarks>It advances with each start of the service. Unlike a stock, it does not change with each request.</remarks>
/// <param name="Judge">The judge of the experiment.</param>
/// <param name="Never">The reference without a request.</param>
/// <param name="Once">That with one.</param>
/// <param name="Twice">That with two.</param>
/// <param name="Restarted">That with two, and a restart before each; null if a request fails there.</param>
internal sealed record ReservedBlocks(
    DataJudge Judge, SerialRun Never, SerialRun Once, SerialRun Twice, Lazy<Observation?> Restarted)
{
    /// <summary>Gets the counters that are ahead, if nothing else differs; otherwise none.</summary>
    public List<Column> FindIn(IReadOnlyList<DataChange> changes)
    {
        if (!changes.All(IsAheadAndIdle)) return [];

        // A second request without any effect was taken for a repetition. A restart must not change that.
        if (Judge.Judge(Twice.Data, [Once]).LooksRight || Restarted.Value is not { } restarted) return [];

        var ofRestarts = Judge.Judge(restarted, [Twice]).Visible;
        var counters = ofRestarts.Select(static change => change.Column).OfType<Column>().Distinct().ToList();
        var isExplained = ofRestarts.All(IsAheadAndIdle) && changes.All(change => counters.Contains(change.Column!));
        return isExplained ? counters : [];
    }

    /// <summary>Gets whether a number is too high, in a column that one of two requests leaves as it is.</summary>
    private bool IsAheadAndIdle(DataChange change)
    {
        if (change.Column is not { } column) return false;
        if (!(DataColumns.NumberIn(change.Actual) > DataColumns.NumberIn(change.Expected))) return false;
        var once = new DataColumns(Once.Data.Records);
        return once.Agrees(new DataColumns(Never.Data.Records), column)
            || once.Agrees(new DataColumns(Twice.Data.Records), column);
    }
}
