using System.Text.Json.Serialization;
using Faultline.Checking.Verdicts;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Files;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Oracles;
using Faultline.Workbench.Requests;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Experiments;

/// <summary>The result of <c>faultline test</c>, from which its screen, its page and its JSON are made.</summary>
public sealed record TestReport
{
    /// <summary>The file or files of the project.</summary>
    public required string System { get; init; }

    /// <summary>The seed of all its runs.</summary>
    public required ulong Seed { get; init; }

    /// <summary>The names of its services.</summary>
    public IReadOnlyList<string> Services { get; init; } = [];

    /// <summary>
    /// Broken with a finding. Otherwise undecided if it was stopped, has shown too little, or an experiment is.
    /// </summary>
    [JsonIgnore]
    public Verdict Verdict => (Findings.Count, Doubt) switch
    {
        ( > 0, _) => Verdict.Broken,
        (_, null) => Verdict.Held,
        _ => Verdict.Undecided,
    };

    /// <summary>The verdict as a word: <c>held</c>, <c>broken</c> or <c>undecided</c>.</summary>
    [JsonPropertyName("verdict")]
    public string VerdictName => RunSummary.NameOf(Verdict);

    /// <summary>The result in one sentence.</summary>
    public string Sentence => Findings.Count > 0
        ? $"{Figures.Count(Findings.Count, FindingNoun)} in {Failing} of {Done}{BaselineCounts}"
        : Doubt ?? DescribeHeld();

    /// <summary>The first line of the result, such as <c>HELD for 12 of 164 writes: …</c>.</summary>
    public string Headline => $"{VerdictName.ToUpperInvariant()}{HeldShare}: {Sentence}";

    /// <summary>How far the writes that are known to exist were checked.</summary>
    public WriteCoverage Writes { get; init; } = new([]);

    /// <summary>True if the user has stopped it; otherwise absent.</summary>
    public bool? Stopped => Tally.IsStopped ? true : null;

    /// <summary>Whether the data of a write, or the history of the clients, was checked.</summary>
    public required bool DataChecked { get; init; }

    /// <summary>The wall time in seconds.</summary>
    public double WallSeconds => Math.Round(Tally.WallTime.TotalSeconds, 3);

    /// <summary>The virtual time of all experiments in seconds, without their baseline.</summary>
    public double VirtualSeconds => Experiments.Sum(static one => one.VirtualSeconds);

    /// <summary>The findings, with wrong data first, and dependencies and missing restart policies last.</summary>
    /// <remarks>With a <see cref="Baseline"/>, these are only the new ones.</remarks>
    public required IReadOnlyList<TestFinding> Findings { get; init; }

    /// <summary>What has become of the findings of an earlier test; null if none was given.</summary>
    public BaselineResult? Baseline { get; init; }

    /// <summary>The experiments: those of recovery, of deployments, and of data.</summary>
    public required IReadOnlyList<ExperimentResult> Experiments { get; init; }

    /// <summary>The operations of the application that the workload has tried.</summary>
    public IReadOnlyList<ReachedOperation> Operations { get; init; } = [];

    /// <summary>How many of them have worked, in words; null without any.</summary>
    public string? Reach =>
        Operations.Count == 0 ? null : $"{Worked(writes: true, "write")} and {Worked(writes: false, "read")} worked";

    /// <summary>What each operation does while each service is slow or down.</summary>
    public IReadOnlyList<OperationAvailability> Availability { get; init; } = [];

    /// <summary>
    /// The fields whose exact values were not compared, each with the measurement that has shown why.
    /// </summary>
    public IReadOnlyList<MaskedField> Masked { get; init; } = [];

    /// <summary>What the probes have checked.</summary>
    public IReadOnlyList<string>? Checked => RunNote.TextsOf(Notes, NoteKind.Checked);

    /// <summary>What the verdict says nothing about.</summary>
    public IReadOnlyList<string>? NotChecked => RunNote.TextsOf(Notes, NoteKind.NotChecked);

    /// <summary>What else has happened, such as exits that a restart policy has cured.</summary>
    public IReadOnlyList<string>? Happened => RunNote.TextsOf(Notes, NoteKind.Happened);

    /// <summary>The keys of a compose file that have had no effect, and could change the verdict.</summary>
    public IReadOnlyList<string>? Ignored => RunNote.TextsOf(Notes, NoteKind.Ignored);

    /// <summary>The operations that have got 500 without any fault. They do not change the verdict.</summary>
    public IReadOnlyList<string>? ServerErrors => RunNote.TextsOf(Notes, NoteKind.ServerError);

    /// <summary>The same five lists.</summary>
    [JsonIgnore]
    public IReadOnlyList<RunNote> Notes =>
    [
        .. OtherNotes,
        .. WriteGaps.Select(static gap => new RunNote(NoteKind.NotChecked, $"the data of {gap.Explanation}")),
    ];

    /// <summary>The tables of the matrix.</summary>
    [JsonIgnore]
    public IEnumerable<MatrixTable> Matrix => MatrixTable.Of(this);

    /// <summary>The name of the compose project; null for a cluster file.</summary>
    internal string? ProjectName { get; init; }

    /// <summary>The directory of the project, and the path of its file.</summary>
    internal string Folder { get; init; } = ".";

    /// <inheritdoc cref="Folder"/>
    internal string FirstFile { get; init; } = "compose.yaml";

    /// <summary>The sites that a browser has walked through.</summary>
    internal IReadOnlyList<Workloads.Sources.Browsing.WalkedSite> Walks { get; init; } = [];

    internal string Title => ProjectName ?? System;

    internal IReadOnlyList<RunNote> AllNotes { get; init; } = [];

    /// <inheritdoc cref="Reporting.TestCoverage.GapOf"/>
    internal string? Gap { get; init; }

    /// <summary>The notes apart from the <see cref="WriteGaps"/>.</summary>
    internal IReadOnlyList<RunNote> OtherNotes => Count(ExperimentOutcome.NotRun) is > 0 and var left
        ? [.. AllNotes, new(NoteKind.NotChecked, $"{Figures.Count(left, "experiment")} that did not run")]
        : AllNotes;

    /// <summary>Whether writes are known, and the test was meant to check some of them.</summary>
    internal bool ShowsWrites { get; init; }

    internal IReadOnlyList<WriteGapGroup> WriteGaps => ShowsWrites ? Writes.Reasons : [];

    /// <summary>What follows the word HELD, such as <c> for 12 of 164 writes</c>; empty for other verdicts.</summary>
    internal string HeldShare => Verdict == Verdict.Held && ShowsWrites ? $" for {Writes.Share}" : "";

    /// <summary>Whether the history of the project's own clients was checked.</summary>
    internal bool HasHistory { get; init; }

    /// <summary>Whether an experiment of the group of recovery has run.</summary>
    internal bool HasRecovery { get; init; }

    internal CampaignTally Tally { get; init; } = new("");

    private string FindingNoun => Baseline is null ? "finding" : "new finding";

    private string BaselineCounts => Baseline is { Counts: [_, ..] counts } ? $" (baseline: {counts})" : "";

    private int Failing => Baseline is null
        ? Count(ExperimentOutcome.Broken)
        : Findings.SelectMany(static finding => finding.Experiments).Distinct().Count();

    private string Done =>
        Figures.Count(
            Experiments.Count - Count(ExperimentOutcome.NotRun) - Count(ExperimentOutcome.Covered), "experiment")
        + (Count(ExperimentOutcome.NotRun) is > 0 and var left ? $" ({Figures.Count(left)} more did not run)" : "");

    /// <summary>Why the test cannot hold, even without a finding; null if it can.</summary>
    private string? Doubt
    {
        get
        {
            if (Count(ExperimentOutcome.Undecided) is > 0 and var open) return $"{open} of {Done} decided nothing";
            if (Tally is { Runs: 0, IsStopped: false, Error: null }) return Gap;
            return Tally.Unfinished is { } reason ? $"{reason}; no {FindingNoun} in {Done}" : Gap;
        }
    }

    private string DescribeHeld()
    {
        var (accepted, idle) = (Count(ExperimentOutcome.Accepted), Count(ExperimentOutcome.NotExercised));
        var exceptions = new List<string>();
        if (accepted > 0) exceptions.Add($"{accepted} that the file accepts");
        if (idle > 0) exceptions.Add($"{idle} that {(idle == 1 ? "was" : "were")} not exercised");
        var apart = exceptions.Count > 0 ? $", apart from {string.Join(" and ", exceptions)}" : "";
        var hasKnown = Baseline is { Known.Count: > 0 };
        var outcome = HasRecovery && !hasKnown ? "recovers" : $"no {FindingNoun}";
        var result = $"{outcome} in {Done}{apart}{BaselineCounts}";
        if (!HasHistory || hasKnown) return $"{result}; {Writes.Describe()}";
        return $"{result}, and keeps its data{(Writes.Tested > 0 ? $"; {Writes.Describe()}" : "")}";
    }

    private string Worked(bool writes, string noun)
    {
        var some = Operations.Where(operation => operation.Writes == writes).ToList();
        var worked = some.Count(static operation => operation.Worked);
        return $"{Figures.Count(worked)} of {Figures.Count(some.Count, noun)}";
    }

    private int Count(ExperimentOutcome outcome) => Experiments.Count(one => one.Outcome == outcome);
}

/// <summary>One victim that does not work again, for one cause.</summary>
/// <param name="Victim">The victim, as the first experiment shows it.</param>
/// <param name="Fault">The fault of that experiment in words.</param>
/// <param name="Experiments">The names of all experiments that show it.</param>
public sealed record TestFinding(Victim Victim, string Fault, IReadOnlyList<string> Experiments)
{
    /// <summary>The finding in one sentence, without a full stop.</summary>
    public string Sentence => Victim.IsSentence
        ? Victim.Symptom
        : $"after {Fault}, {(Repeater is null ? "" : $"{Repeater} sends it again, and ")}{Victim}";

    /// <summary>A hash of its first key. With a baseline, a known finding keeps its ID.</summary>
    public string Id { get => field ?? IdOf(Keys is [var first, ..] ? first : Sentence); init; }

    /// <summary>Its causes, without line numbers and values. A later finding with one of them is the same.</summary>
    public IReadOnlyList<string> Keys { get; init; } = [];

    /// <summary>The lines of code of its decisive calls, or of its error. Uncertain ones are left out.</summary>
    public IReadOnlyList<FindingLine> Lines { get; init; } = [];

    /// <summary>Why some or all of those are missing; null if none is.</summary>
    public string? MissingLines { get; init; }

    /// <summary>Its lines in words. For a finding about requests, it also says why any are missing.</summary>
    internal IEnumerable<(string Label, string Text)> LineFacts => Lines.Select(static line => (line.Label, $"{line}"))
        .Concat(MissingLines is not null && Story.Count > 0 ? [("no line", MissingLines)] : []);

    /// <summary>Whether the baseline has it too.</summary>
    internal bool IsKnown { get; init; }

    /// <summary>Whether it needs no fault, only requests that overlap.</summary>
    internal bool IsRace { get; init; }

    /// <summary>The service that has made the broken call again; null for none.</summary>
    internal string? Repeater { get; init; }

    /// <summary>The requests and their calls in order, for a finding about their data; otherwise none.</summary>
    public IReadOnlyList<StoryLine> Story { get; init; } = [];

    /// <summary>The operations that spoil the same data, besides those that its sentence names.</summary>
    internal IReadOnlyList<string> OtherOperations { get; init; } = [];

    /// <summary>What probably fixes it.</summary>
    public string Remedy { get; init; } = "";

    /// <summary>Its evidence, its log line, further operations and its remedy, as far as it has them.</summary>
    [JsonIgnore]
    public IEnumerable<(string Label, string Text)> Facts => new (string Label, string Text)[]
    {
        ("evidence", Victim.Evidence ?? ""), ("log", Victim.Log ?? ""),
        ("also in", string.Join(", ", OtherOperations)), ("likely fix", Remedy),
    }.Where(static fact => fact.Text.Length > 0);

    /// <summary>The shell commands that inject the fault under Docker; none if it has no such commands.</summary>
    public IReadOnlyList<string> Reproduce { get; init; } = [];

    internal static string IdOf(string key) => FormattableString.Invariant($"{StableHash.Of(key):x16}");

    /// <summary>Gets the line that has made a call of its story; null if that is not known.</summary>
    internal FindingLine? LineOf(StoryLine step) =>
        step.Course is null ? null : Lines.FirstOrDefault(line => line.Course == step.Course);
}
