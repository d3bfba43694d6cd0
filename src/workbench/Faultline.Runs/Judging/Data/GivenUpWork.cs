namespace Faultline.Workbench.Judging.Data;

/// <summary>Recognizes work that the application has given up and undone, as a saga does.</summary>
/// <remarks>
/// Such work leaves a mark that no run without a fault has, not even halfway: a new state, or a new kind of request,
/// such as a refund. Apart from its marks, the data is as if the work had never begun.
/// </remarks>
/// <param name="Judge">The judge of the experiment.</param>
/// <param name="Finished">References in which each request has finished.</param>
/// <param name="Halfway">What shows if the work stops early and nothing reacts; null if it cannot.</param>
internal sealed record GivenUpWork(DataJudge Judge, IReadOnlyList<SerialRun> Finished, Lazy<Observation?> Halfway)
{
    /// <summary>Gets why wrong data is only given-up work; null if it is not.</summary>
    /// <param name="data">The data.</param>
    /// <param name="without">References that lack the work.</param>
    public string? Explain(Observation data, IReadOnlyList<SerialRun> without)
    {
        foreach (var run in without)
        {
            var changes = Judge.Judge(data, [run]).Visible;
            var known = Finished.Concat(without).SelectMany(reference => Judge.RecordsOf(reference.Data)).ToList();
            if (FindMark(changes, known) is null) continue;

            if (Halfway.Value is { } halfway) known.AddRange(Judge.RecordsOf(halfway));
            if (FindMark(changes, known) is { } mark)
                return $"the application has given this work up and undone it, as {mark} shows";
        }

        return null;
    }

    /// <summary>Gets a mark, if each change belongs to one; else null.</summary>
    private static string? FindMark(IReadOnlyList<DataChange> changes, List<DataRecord> known)
    {
        var columns = new DataColumns(known);
        var requests = changes.Where(static change => change.View.Kind == ViewKind.Outside).ToList();
        var undoing = requests.FindAll(change => !known.Exists(record => IsAt(record, change)));
        var usual = requests.Except(undoing).ToList();
        if (usual.Exists(static change => change.Surplus < 0)) return null;
        if (usual.Sum(static change => change.Surplus) > undoing.Sum(static change => change.Surplus)) return null;

        var marks = undoing.ConvertAll(static change => $"`{change.Path}`");
        foreach (var view in changes.Except(requests).GroupBy(static change => change.View))
        {
            var state = view.SelectMany(static change => change.Extra).Select(record => NewStateIn(record, columns))
                .OfType<string>().FirstOrDefault();
            if (state is not null) marks.Add(state);
            else if (!view.Key.IsOfCallee || undoing.Count == 0) return null;
        }

        return marks.FirstOrDefault();
    }

    private static bool IsAt(DataRecord record, DataChange change) =>
        (record.View, record.Path) == (change.View, change.Path);

    /// <summary>A state is a word, or a value in a field that is otherwise empty. A new amount is only wrong.</summary>
    private static string? NewStateIn(DataRecord record, DataColumns known)
    {
        foreach (var field in record.Fields.Where(static field => field.Kind is FieldKind.Scalar or FieldKind.Text))
        {
            var values = known[Column.Of(record, field)];
            if (field.Value is "" or DataRecord.Null || values.ContainsKey(field.Value)) continue;
            var isOtherwiseEmpty = field.Kind == FieldKind.Scalar
                && values.Keys.All(static value => value == DataRecord.Null);
            if (isOtherwiseEmpty || !field.Value.Any(char.IsDigit)) return DataChange.Quote(field.Name, field.Value);
        }

        return null;
    }
}
