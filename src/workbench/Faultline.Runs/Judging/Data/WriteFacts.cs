using Faultline.Programs.Probing;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Judging.Oracles;

namespace Faultline.Workbench.Judging.Data;

/// <summary>What a finding about data says about its write and its experiment.</summary>
/// <param name="Operation">The write, such as <c>POST /orders/{id}/pay</c>.</param>
/// <param name="Key">Its method and route, which all its requests share.</param>
/// <param name="Host">The service whose call was held or broken, or else the one that serves the write.</param>
internal sealed record WriteFacts(string Operation, string Key, NodeId Host)
{
    /// <inheritdoc cref="FindingStory.Rivals"/>
    public IReadOnlyList<string> Rivals { get; init; } = [];

    /// <summary>Gets the operations with which it overlaps.</summary>
    public IReadOnlyList<string> Partners { get; init; } = [];

    /// <inheritdoc cref="FindingStory.Lines"/>
    public IReadOnlyList<StoryLine> Lines { get; init; } = [];

    /// <summary>Gets the views that reads give, each with the name of its step.</summary>
    public IReadOnlyList<(DataView View, string Step)> Reads { get; init; } = [];

    /// <summary>Gets the number of databases, caches and brokers in which the write makes something durable.</summary>
    public int Stores { get; init; } = 1;

    /// <summary>Gets whether one of those is a SQL database.</summary>
    public bool UsesSql { get; init; }

    public bool UsesSqlite { get; init; }

    /// <summary>Gets whether it changes files, apart from those of SQLite.</summary>
    public bool UsesFiles { get; init; }

    /// <summary>Gets the name of the <see cref="Host"/>.</summary>
    public string Service { get; init; } = "";

    public CallOrder Order { get; init; } = CallOrder.Unknown;

    /// <summary>Gets the result for data that gives no finding; null if it gives one.</summary>
    /// <param name="verdict">The comparison.</param>
    /// <param name="events">What has happened, as the beginning of a sentence.</param>
    public static ScriptResult? Excuse(DataVerdict verdict, string events) => verdict switch
    {
        { HasNoDifference: true } => ScriptResult.Passed,
        { LooksRight: true, SetAside: [var (change, reason), ..] } => Note(change, events, reason),
        { LooksRight: true } => Note(verdict, events, "no read shows it"),
        { Excuse: { } excuse } => Note(verdict, events, excuse),
        _ => null,
    };

    public static ScriptResult Note(DataVerdict verdict, string events, string excuse) =>
        Note(verdict.InRows.Concat(verdict.Visible).First(), events, excuse);

    /// <summary>Gets the visible change that says most: a wrong value, rather than the length of a list.</summary>
    /// <remarks>Texts of a page have no names, so two that were paired may have nothing in common.</remarks>
    public static DataChange Clearest(DataVerdict verdict) => verdict.Visible.MinBy(static change => (
        change.View.IsOnTheSide, change.View.Kind != ViewKind.Outside, change.Field is null or "",
        change.ShowsOnlyMask, change is { View.Kind: ViewKind.Page, Surplus: 0 }))!;

    /// <summary>Creates the finding.</summary>
    /// <param name="verdict">The comparison.</param>
    /// <param name="bug">How the data has become wrong.</param>
    /// <param name="sentence">What has happened.</param>
    /// <param name="advice">The likely fix.</param>
    /// <param name="isAcknowledged">Whether all requests were acknowledged.</param>
    public ScriptResult Accuse(DataVerdict verdict, DataBug bug, string sentence, string advice, bool isAcknowledged)
    {
        var rows = verdict.InRows.Where(static change => !change.View.IsOnTheSide).ToList();
        var cause = verdict.Visible.Where(static change => change.View.IsOfCallee).Concat(rows).FirstOrDefault();
        var shown = verdict.Visible.Where(static change => change.View.Kind == ViewKind.Read)
            .MinBy(static change => change.Field is null or "");
        var finding = new Finding(Finding.OfData, Symptom.WrongData, sentence)
        {
            Allowance = null,
            Host = Host,
            Evidence = rows.Count == 0 ? null : string.Join("; ", rows.Take(2)),
            Story = new FindingStory($"{bug} {cause?.Subject ?? Key}", advice)
            {
                Symptom = new DataSymptom(bug, Key, verdict.LooksRight ? null : Clearest(verdict).Subject),
                Operations = [Operation, .. Partners],
                Rivals = Rivals,
                Harm = HarmOf(bug, verdict, rows),
                IsOfAcknowledged = isAcknowledged,
                Subjects = SubjectsOf(verdict, rows),
                Lines = Lines,
                Read = Reads.FirstOrDefault(read => read.View == shown?.View).Step,
                Field = shown?.Field,
            },
        };
        return new ScriptResult { Finding = finding };
    }

    /// <summary>Creates a finding that responses show, and no data.</summary>
    /// <param name="bug">What is wrong.</param>
    /// <param name="sentence">What has happened.</param>
    /// <param name="advice">The likely fix; empty for none.</param>
    /// <param name="log">The line of a log that says most about it; null for none.</param>
    public ScriptResult AccuseService(DataBug bug, string sentence, string advice, string? log)
    {
        var finding = new Finding(Service, bug == DataBug.Stuck ? Symptom.Stalled : Symptom.BadResponse, sentence)
        {
            Allowance = null,
            Host = Host,
            Log = log,
            Story = new FindingStory($"{bug} {Key}", advice)
            {
                Symptom = new DataSymptom(bug, Key, Place: null),
                Operations = [Operation, .. Partners],
                Rivals = Rivals,
                Harm = bug switch { DataBug.Error => Harm.Error, DataBug.Unreadable => Harm.Work, _ => Harm.Stuck },
                Subjects = [[Operation], [Key]],
                Lines = Lines,
            },
        };
        return new ScriptResult { Finding = finding };
    }

    /// <summary>The numbers of a page have no names, so its rows decide.</summary>
    private static Harm HarmOf(DataBug bug, DataVerdict verdict, List<DataChange> rows)
    {
        if (bug == DataBug.Blocked) return Harm.Stuck;
        var named = verdict.Visible.Where(change => change.View.Kind != ViewKind.Page || rows.Count == 0).Concat(rows);
        return !verdict.LooksRight && named.All(IsCounter) ? Harm.Counter : Harm.Work;

        static bool IsCounter(DataChange change) => change.IsOfNumber && CounterNames.Includes(change.Field!);
    }

    private static ScriptResult Note(DataChange change, string events, string excuse) =>
        ScriptResult.Noting(change.View.Name, $"{events}. Then {change}. This is no finding: {excuse}");

    /// <inheritdoc cref="FindingStory.Subjects"/>
    private List<IReadOnlyList<string>> SubjectsOf(DataVerdict verdict, List<DataChange> rows)
    {
        List<IReadOnlyList<string>> subjects =
        [
            [Operation], [Key], [.. rows.Select(static change => change.View.Name)],
            [.. rows.Select(static change => change.Subject)], [.. verdict.Visible.Select(NameOf)],
        ];
        return subjects.FindAll(static names => names.Count > 0);

        static string NameOf(DataChange change) =>
            change.View.Kind == ViewKind.Outside ? change.Subject : change.Field ?? "";
    }
}
