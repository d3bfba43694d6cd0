using Faultline.Programs.Sessions;
using Faultline.Workbench.Branching;

namespace Faultline.Workbench.Judging.States;

/// <summary>What some requests do, one after another and without faults.</summary>
/// <param name="Moves">The requests.</param>
/// <param name="Replies">Their replies.</param>
/// <param name="Data">The data when it has settled.</param>
internal sealed record SerialRun(IReadOnlyList<Move> Moves, IReadOnlyList<Reply> Replies, Observation Data);

/// <summary>How data differs from the nearest of the runs that it may equal.</summary>
/// <param name="Nearest">That run.</param>
/// <param name="Visible">What users see of the difference.</param>
/// <param name="InRows">The difference in the tables, with that in logs last.</param>
internal sealed record DataVerdict(
    SerialRun Nearest, IReadOnlyList<DataChange> Visible, IReadOnlyList<DataChange> InRows)
{
    public bool LooksRight => Visible.Count == 0;

    /// <summary>Gets why a visible difference is only a note; null if it is a finding.</summary>
    public string? Excuse { get; init; }
}

/// <summary>
/// The rule for data: what happens under a fault or a race equals something that happens without one.
/// </summary>
/// <param name="Masks">Hides what may differ.</param>
/// <param name="Places">The places of pages and the other views that the operation changes. No others count.</param>
internal sealed record DataJudge(DataMasks Masks, IReadOnlySet<(DataView View, string Path)> Places)
{
    /// <summary>Learns from the data after none, one and two requests.</summary>
    public static DataJudge Of(Observation never, Observation once, Observation twice, IEnumerable<string> sent)
    {
        var masks = new DataMasks(never, sent).WithGenerated(once, twice);
        var changes = DataChange.Between(masks.Apply(once), masks.Apply(never))
            .Concat(DataChange.Between(masks.Apply(twice), masks.Apply(once)))
            .Where(change => !never.Failed.Concat(once.Failed).Contains(change.View));
        return new DataJudge(masks, changes.Select(static change => PlaceOf(change.View, change.Path)).ToHashSet());
    }

    public IEnumerable<DataView> Views => Places.Select(static place => place.View).Distinct();

    /// <summary>Compares data with runs, and asks for no more of them than it needs.</summary>
    /// <param name="data">The data.</param>
    /// <param name="allowed">The runs that it may equal.</param>
    /// <param name="ifGivenUp">Those that the rest may equal, if the application has marked its work as failed.</param>
    public DataVerdict Judge(Observation data, IEnumerable<SerialRun> allowed, IEnumerable<SerialRun> ifGivenUp)
    {
        var records = RecordsOf(data);
        var verdicts = new List<DataVerdict>();
        foreach (var run in allowed)
        {
            verdicts.Add(Compare(records, data.HasRows, run));
            if (verdicts[^1] is { LooksRight: true, InRows: [] }) break;
        }

        var nearest = verdicts.MinBy(static verdict => (verdict.Visible.Count, verdict.InRows.Count))!;
        if (nearest.LooksRight) return nearest;
        var hasGivenUp = nearest.Visible.Concat(nearest.InRows).Any(IsUndoing)
            && ifGivenUp.Select(run => Compare(records, data.HasRows, run)).Any(HasOnlyTracesOfFailure);
        return hasGivenUp
            ? nearest with { Visible = [], InRows = [] }
            : nearest with
            {
                Excuse = verdicts.Select(verdict => ExcuseOf(verdict, data))
                .FirstOrDefault(static words => words is not null)
            };
    }

    private static (DataView, string) PlaceOf(DataView view, string path) =>
        (view, view.Kind == ViewKind.Page ? path : "");

    /// <summary>Gets whether a change is a mark of failure, or a request such as a refund.</summary>
    private static bool IsUndoing(DataChange change) => change.IsGivenUp
        || (change is { View.Kind: ViewKind.Outside, Surplus: > 0 } && OutsideEffects.IsCompensation(change.Path));

    private static bool IsMissedCleanUp(DataChange change) =>
        change is { View.Kind: ViewKind.Outside, Surplus: < 0 }
            && change.Path.StartsWith("DELETE", StringComparison.Ordinal);

    /// <summary>A saga leaves a cancelled order, and a charge with its refund.</summary>
    private static bool HasOnlyTracesOfFailure(DataVerdict verdict)
    {
        var undone = verdict.Visible.Where(IsUndoing).Select(static change => change.View).ToList();
        return verdict.Visible.All(change => undone.Contains(change.View)
            || (change.View.IsOfCallee && undone.Exists(static view => view.Kind == ViewKind.Outside)));
    }

    private static string? ExcuseOf(DataVerdict verdict, Observation data)
    {
        const string inLog = "only a log or a feed differs";
        if (verdict.Visible.All(static change => change.View.IsOnTheSide)) return inLog;
        if (!data.HasRows || !verdict.InRows.All(static change => change.View.IsOnTheSide)) return null;

        var hasOtherStore = verdict.Visible.Any(change => change.View.IsOfCallee
            || data.Calls.Any(read => read.View == change.View && !read.Call.IsSql && read.Call.Http is null));
        if (hasOtherStore) return null;
        if (verdict.InRows.Count > 0) return inLog;
        return verdict.Visible.All(static change => change.View.Kind == ViewKind.Page) ? "the rows are right" : null;
    }

    private List<DataRecord> RecordsOf(Observation data) =>
    [
        .. Masks.Apply(new([.. data.Records.Where(record => record.View.Kind is ViewKind.Table or ViewKind.Outside
            || Places.Contains(PlaceOf(record.View, record.Path)))])),
    ];

    private DataVerdict Compare(List<DataRecord> records, bool hasRows, SerialRun run)
    {
        var changes = DataChange.Between(records, RecordsOf(run.Data))
            .Where(static change => !IsMissedCleanUp(change))
            .OrderBy(static change => change.View.IsOnTheSide)
            .ToLookup(static change => change.View.Kind == ViewKind.Table);
        return new DataVerdict(run, [.. changes[false]], hasRows && run.Data.HasRows ? [.. changes[true]] : []);
    }
}
