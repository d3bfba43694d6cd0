namespace Faultline.Workbench.Judging.Data;

/// <summary>Recognizes a job that has taken two requests in one batch. It needs no race to do so.</summary>
/// <param name="Judge">The judge of the experiment.</param>
/// <param name="Never">The data without any request.</param>
/// <param name="Hasty">
/// The serial orders in which each request follows the response to the one before, without waiting for its job.
/// </param>
internal sealed record BatchedWork(DataJudge Judge, Observation Never, IEnumerable<SerialRun> Hasty)
{
    /// <summary>Gets why wrong data is only a batch; null if it is not.</summary>
    /// <param name="data">The data.</param>
    /// <param name="verdict">How it differs from the orders in which each job has finished.</param>
    public string? Explain(Observation data, DataVerdict verdict)
    {
        var fewer = verdict.Visible.Where(static change => change.Surplus < 0);
        if (!fewer.Any(change => KeepsTotal(change, data, verdict.Nearest.Data))) return null;
        return Judge.Judge(data, Hasty).LooksRight
            ? "a job takes both requests in one batch, as it does if one follows right after the other"
            : null;
    }

    /// <summary>
    /// Jobs can also race with each other in a hasty order. But what they lose is missing from each total.
    /// </summary>
    private bool KeepsTotal(DataChange fewer, Observation data, Observation usual)
    {
        var (own, expected, old) = (RecordsOf(data), RecordsOf(usual), RecordsOf(Never));
        if (own.Count <= old.Count) return false;
        if (fewer.View.Kind == ViewKind.Outside) return true;

        var (batched, single) = (new DataColumns(own), new DataColumns(expected));
        var before = new DataColumns(old);
        return batched.All.Any(column =>
            batched.TotalOf(column) == single.TotalOf(column) && batched.SumOf(column) != (before.SumOf(column) ?? 0));

        List<DataRecord> RecordsOf(Observation some) =>
            [.. some.Records.Where(record => (record.View, record.Path) == (fewer.View, fewer.Path))];
    }
}
