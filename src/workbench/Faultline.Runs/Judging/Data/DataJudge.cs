using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Judging.Data;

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

    /// <summary>Gets what else users see, each with the reason why it is probably harmless.</summary>
    public IReadOnlyList<(DataChange Change, string Reason)> SetAside { get; init; } = [];

    public bool HasNoDifference => LooksRight && InRows.Count == 0 && SetAside.Count == 0;

    /// <summary>Gets why a visible difference is only a note; null if it is a finding.</summary>
    public string? Excuse { get; init; }
}

/// <summary>
/// The rule for data: what happens under a fault or a race equals something that happens without one.
/// </summary>
/// <param name="Masks">Hides what differs between references.</param>
/// <param name="Places">The places of pages and the other views that the operation changes. No others count.</param>
internal sealed record DataJudge(DataMasks Masks, IReadOnlySet<(DataView View, string Path)> Places)
{
    /// <summary>Gets whether a call or a request of the experiment has failed.</summary>
    public bool HasFailure { get; init; }

    public IEnumerable<DataView> Views => Places.Select(static place => place.View).Distinct();

    /// <summary>Learns from the data after none, one and two requests.</summary>
    /// <param name="never">The data without a request.</param>
    /// <param name="once">The data after one.</param>
    /// <param name="twice">The data after two.</param>
    /// <param name="looks">One state when it is read, and read again; null if it was read only once.</param>
    public static DataJudge Of(
        Observation never, Observation once, Observation twice, (Observation First, Observation Again)? looks)
    {
        var masks = new DataMasks(never).WithRepetition(never, once, twice);
        if (looks is var (firstLook, again)) masks = masks.With(firstLook, again, MaskReason.Reading);
        var (none, first, second) = (masks.Apply(never.Records), masks.Apply(once.Records), masks.Apply(twice.Records));
        var changes = DataChange.Between(first, none).Concat(DataChange.Between(second, first))
            .Where(change => !never.Failed.Concat(once.Failed).Contains(change.View));
        return new DataJudge(masks, changes.Select(static change => PlaceOf(change.View, change.Path)).ToHashSet());
    }

    /// <summary>Compares data with the runs that it may equal, and asks for no more of them than it needs.</summary>
    public DataVerdict Judge(Observation data, IEnumerable<SerialRun> allowed)
    {
        var records = RecordsOf(data);
        var verdicts = new List<DataVerdict>();
        foreach (var run in allowed)
        {
            verdicts.Add(Compare(records, data.HasRows, run));
            if (verdicts[^1].HasNoDifference) break;
        }

        Invariant.Holds(verdicts.Count > 0, $"data is compared with at least one reference");
        var nearest = verdicts.MinBy(
            static verdict => (verdict.Visible.Count, verdict.InRows.Count, verdict.SetAside.Count))!;
        if (nearest.LooksRight) return nearest;
        var excuses = verdicts.Select(verdict => ExcuseOf(verdict, data)).OfType<string>();
        return nearest with { Excuse = excuses.FirstOrDefault() };
    }

    /// <summary>Gets the masked records that count.</summary>
    public List<DataRecord> RecordsOf(Observation data) => Masks.Apply(data.Records.Where(
        record => record.View.Kind is ViewKind.Table or ViewKind.Outside
            || Places.Contains(PlaceOf(record.View, record.Path))));

    private static (DataView, string) PlaceOf(DataView view, string path) =>
        (view, view.Kind == ViewKind.Page ? path : "");

    private static bool HasOtherStore(DataView view, Observation data) => view.IsOfCallee
        || data.Calls.Any(read => read.View == view && !read.Call.IsSql && read.Call.Http is null);

    private string? ExcuseOf(DataVerdict verdict, Observation data)
    {
        if (verdict.Visible.All(static change => change.View.IsOnTheSide))
            return $"only `{verdict.Visible[0].View.Name}` differs, which looks like a log or a feed";

        // Pages and statistics mix data with logs and messages, so the rows decide. Any other read speaks for itself.
        var isOnlyInMixedViews = verdict.Visible.All(
            static change => change.View is { Kind: ViewKind.Page } or { IsStatistics: true } or { IsOnTheSide: true });
        if (!isOnlyInMixedViews || !data.HasRows) return null;
        if (verdict.Visible.Any(change => HasOtherStore(change.View, data))) return null;
        if (verdict.InRows.Count == 0) return "the rows are right";

        var inData = verdict.InRows.Where(static change => !change.View.IsOnTheSide).ToList();
        if (inData.Count == 0) return $"only the table `{verdict.InRows[0].View.Name}` differs, which looks like a log";
        return inData.TrueForAll(IsMissedTime) ? "in the rows, only the time of the last change differs" : null;
    }

    /// <summary>Gets whether a field that follows the clock has kept its old value.</summary>
    private bool IsMissedTime(DataChange change) =>
        change is { Column: { } column, ShowsOnlyMask: false, Actual: not DataRecord.Null }
        && Masks.FollowsClock(column);

    private DataVerdict Compare(List<DataRecord> records, bool hasRows, SerialRun run)
    {
        List<DataChange> visible = [], inRows = [];
        var setAside = new List<(DataChange, string)>();
        var changes = DataChange.Between(records, RecordsOf(run.Data));
        foreach (var change in changes.OrderBy(static change => change.View.IsOnTheSide))
        {
            var reason = WhyHarmless(change);
            if (change.View.Kind == ViewKind.Table)
            {
                if (hasRows && run.Data.HasRows && reason is null) inRows.Add(change);
            }
            else if (reason is null)
            {
                visible.Add(change);
            }
            else
            {
                setAside.Add((change, reason));
            }
        }

        return new DataVerdict(run, visible, inRows) { SetAside = setAside };
    }

    /// <summary>
    /// Says why one change is probably harmless, and quotes the name that says so; null if none does.
    /// </summary>
    private string? WhyHarmless(DataChange change)
    {
        if (change.View.Kind != ViewKind.Outside)
        {
            return change.Field is { } field && Bookkeeping.Includes(field, HasFailure)
                ? $"the name `{field}` looks like bookkeeping"
                : null;
        }

        if (OutsideEffects.IsLeftOver(change)) return "it only leaves something behind that nobody uses";
        if (change.View.RepeatedKey is { } key) return $"it repeats its `{key}`, which looks like an idempotency key";
        return OutsideNames.QuestionIn(change.Path) is { } word
            ? $"the word `{word}` suggests that this request changes nothing"
            : null;
    }
}
