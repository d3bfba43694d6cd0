using System.Globalization;
using Faultline.App.Commands;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;
using Faultline.Programs;
using Faultline.Programs.Lines;
using Faultline.Workbench.Assertions;
using Faultline.Workbench.Comparisons;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Shrinking;
using Faultline.Workbench.Traces;

namespace Faultline.App.Screens;

/// <summary>Prints the result of a run: one screen, unless the user asks for all of it.</summary>
/// <param name="run">The run.</param>
/// <param name="folder">The folder with its report; null if none was written.</param>
/// <param name="isVerbose">Whether to print the details too.</param>
/// <param name="scenario">The scenario file, if one was named.</param>
internal sealed class RunScreen(CompletedRun run, RunFolder? folder, bool isVerbose, Scenario? scenario = null)
{
    private const int MaxClocks = 12;
    private const int MaxDiskSentences = 4;
    private const int MaxCalls = 6;

    private RunReport Report => run.Report;

    /// <summary>Whether it is a run from <c>prove</c>, or the replay of a shrunk one.</summary>
    private bool IsSmall =>
        Shrinker.IsMinimal(run) || (Report.ScriptedOperations is not null && folder is null);

    /// <summary>Whether a smaller run follows, whose operations are the better proof.</summary>
    public bool IsShrunkNext { get; init; }

    /// <summary>Prints what makes a run say less than it seems to: on standard error, also beside JSON.</summary>
    public static void Warn(CompletedRun run)
    {
        if (run.Warning is { } warning) Words.Note(warning);
        if (run.Report.MissingFaults is { } missing) Words.Note(missing);

        // A user who lists faults means each of them.
        if (!run.Setup.HasDrawnPlan && InertFaults.Sentence(run.Report.Faults) is { } inert)
            Words.Note(TimeWords.Rounded(inert));
    }

    /// <summary>Prints the result, its warnings, and what to do next with the run in a folder.</summary>
    public void ShowAll(string path)
    {
        Show();
        Warn(run);
        ShowNext(path);
    }

    /// <summary>Prints the verdict and the reasons for it.</summary>
    public void Show()
    {
        ShowVerdict();
        ShowRest();
    }

    /// <summary>Prints the verdict, which needs no explanation of the run.</summary>
    public void ShowVerdict()
    {
        Screen.Headline(Report.Verdict, Report.Verdict switch
        {
            Verdict.Held => "every guarantee held",
            Verdict.Broken => VerdictWords.Failure(Report.Promises),
            Verdict.Exceeded =>
                $"{VerdictWords.Failure(Report.Promises)}, but the faults exceeded what the system tolerates",
            _ => VerdictWords.Sentence(Report),
        });
        ShowFindings();
    }

    /// <summary>Prints what follows the verdict: the reasons for it, and the facts.</summary>
    public void ShowRest()
    {
        ShowReasons();
        ObjectiveScreen.Show(Report.Objectives);
        var facts = new PlainTable();
        AddFacts(facts);
        RunFacts.AddExpectation(facts, scenario, Report.Verdict);
        facts.Show();
    }

    /// <summary>Prints what ran, and what became of each guarantee.</summary>
    public void ShowFindings()
    {
        ShowSetup();
        Terminal.Line();
        ShowGuarantees();
        if (Report.NotCovered is { } notCovered) ShowReason(TimeWords.Rounded(notCovered));
        if (Report.Attack is { } attack) ShowReason($"attack: {attack}");
    }

    /// <summary>Prints the cause of a failure, and its evidence.</summary>
    public void ShowReasons()
    {
        if (!IsShrunkNext || isVerbose)
        {
            if (Report.Cause is { } cause) ShowReason(run.Setup.Naming.Rename(FailureCause.Sentence(cause)));
            ShowDecision();
            ShowDisks();
            ShowStack();
            foreach (var guarantee in Report.Promises) EvidenceScreen.Show(guarantee.Name, guarantee.Result);
        }

        if (!isVerbose) return;
        AssertionScreen.Show(Report.Assertions, isVerbose);
        ShowClocks();
        RunFacts.ShowFaultKinds(Report.FaultKinds, Words.Effect);
        if (run.Setup.HasDrawnPlan && InertFaults.Sentence(Report.Faults) is { } inert)
            ShowReason(TimeWords.Rounded(inert));
    }

    /// <summary>Adds what the clients got, the faults, and the files of the run.</summary>
    public void AddFacts(PlainTable facts)
    {
        var (levels, latency) = (Report.ServiceLevels, Report.ServiceLevels.Latency);
        RunFacts.AddClients(facts, new OperationCounts(levels.Ok, levels.Failed, levels.Unknown), Report.Verdict);
        if (levels.Ok > 0)
        {
            var (p50, p99) = (ComparisonWords.Milliseconds(latency.P50), ComparisonWords.Milliseconds(latency.P99));
            var during = Report.Faults.Count > 0 ? " (faults included)" : "";
            var longest = ComparisonWords.Milliseconds(latency.Max);
            facts.Add("latency", $"{SeparateMedians() ?? $"p50 {p50}, p99 {p99}"}, max {longest}{during}");
        }

        foreach (var (name, value) in Report.Statistics) facts.Add(name, value);
        if (Report.IsReal) facts.Add("transport", "TCP, encrypted and authenticated by mutual TLS");
        if (Report.Clocks.MaxBy(static clock => clock.Largest.Error.Duration()) is { } worst)
            facts.Add("clocks", $"largest error {ErrorOf(worst)}, on {worst.Node}");
        RunFacts.AddFaults(facts, Report.FaultKinds, isVerbose);
        RunFacts.AddNotes(facts, Report.Notes, Report.Verdict, isVerbose);
        if (Report.Assertions.Count > 0) facts.Add("assertions", AssertionWords.Results(Report.Assertions));
        var differences = ProgramDifferences.Describe(
            Report.Differences, isVerbose ? int.MaxValue : ProgramDifferences.OnScreen);
        if (differences.Count > 0) facts.Add("unlike Linux", string.Join("; ", differences));
        if (Report.StoppedAt is { } stopped)
            facts.Add("stopped", $"at {TimeWords.Of(stopped)}, at the first linearizability violation");
        if (isVerbose) AddDetails(facts);
        if (folder is null) return;
        facts.Add("report", Path.Combine(folder.Path, RunFiles.ReportName));
        if (run.Logs.Count > 0 && Report.Verdict != Verdict.Held)
            facts.Add("log", Path.Combine(folder.Path, RunLog.FileName));
        if (Report.Evidence.Count > 0) facts.Add("evidence", Path.Combine(folder.Path, RunFolder.EvidenceName));
    }

    /// <summary>Prints the one thing that is most worth doing with the run in a folder, or with a run file.</summary>
    public void ShowNext(string path)
    {
        var seed = $" --seed {Report.Settings.Seed.ToString(CultureInfo.InvariantCulture)}";
        if (Report.IsReal)
        {
            Screen.Next("open the report; a run in real time cannot be reproduced exactly");
        }
        else if (Report.Verdict is Verdict.Broken or Verdict.Exceeded && !IsSmall)
        {
            Screen.Next("shrink this run to the faults and operations that matter", Screen.Command("shrink", path));
        }
        else if (Report.Settings.System == "arena")
        {
            Screen.Next(
                "watch this game in the browser", Screen.Command("arena --replay", RunFileArgument.PathOf(path)));
        }
        else if (Report.Settings.Probes is not null)
        {
            Screen.Next("read what the programs have printed", Screen.Command("logs", path));
        }
        else if (Report.Verdict == Verdict.Held && Report.Command.Contains(seed, StringComparison.Ordinal))
        {
            Screen.Next("try more seeds", Report.Command.Replace(seed, " --seeds 1..20", StringComparison.Ordinal));
        }
        else
        {
            Screen.Next("step through this run, event by event", Screen.Command("step", path));
        }
    }

    private static string ErrorOf(ClockErrors clock) =>
        ComparisonWords.Milliseconds(clock.Largest.Error.TotalMilliseconds);

    private static void ShowReason(string text)
    {
        Terminal.Paragraph(text);
        Terminal.Line();
    }

    private void ShowSetup()
    {
        var settings = Report.Settings;
        var load = Report.ScriptedOperations is { } listed ? $", {Figures.Count(listed, "listed operation")}"
            : settings.HasPrograms || !isVerbose ? ""
            : $", {Figures.Rate(settings.Rate)}/s";
        var time = $"{Figures.Duration(settings.Duration)} {(Report.IsReal ? "in real time" : "simulated")}";
        var hosts = $"{Report.NodeWords}, {Figures.Count(settings.Clients, "client")}";
        var seed = settings.Seed.ToString(CultureInfo.InvariantCulture);
        Terminal.Paragraph($"{settings.System}: {hosts}{load}, {time}, seed {seed}", Terminal.Grey);
        if (isVerbose && Report.SystemSummary != scenario?.Summary)
            Terminal.Paragraph($"system: {Report.SystemSummary}", Terminal.Grey);
        if (scenario is { Summary.Length: > 0 }) Terminal.Paragraph($"scenario: {scenario.Summary}", Terminal.Grey);
        if (settings.NetworkWords != RunSetup.DefaultsOf(run.Setup.System).NetworkWords)
            Terminal.Paragraph($"network: {settings.NetworkWords}", Terminal.Grey);
        if (Report.Swarm is { } swarm)
            Terminal.Paragraph(
                $"faults: {settings.Faults}, enabled for this seed: {string.Join(", ", swarm)}", Terminal.Grey);
    }

    /// <summary>Says what each guarantee means if all held; otherwise those that held share a line.</summary>
    private void ShowGuarantees()
    {
        var table = new PlainTable { HasLabels = false };
        var isAllShown = isVerbose || Report.Verdict == Verdict.Held;

        // Users of Maelstrom compare the figures in the results, such as messages per operation.
        var showsResults = isVerbose || run.Setup.System is ILinePrograms;
        var held = new List<string>();
        foreach (var (name, statement, result) in Report.Promises)
        {
            var isHeld = result.Verdict == Verdict.Held;
            var words = isHeld && !showsResults ? Shown(name, statement) : result.Detail;
            if (isHeld && !isAllShown) held.Add(name);
            else table.Add(name, Screen.CellOf(result.Verdict), words);
        }

        table.Write();
        if (held.Count > 0) Terminal.Paragraph($"  Held: {string.Join(", ", held)}", Terminal.Grey);
        Terminal.Line();
    }

    /// <summary>A time limit that is longer than the run was not put to the test.</summary>
    private string Shown(string guarantee, string statement)
    {
        var limit = run.Setup.Promises.FirstOrDefault(one => one.Name == guarantee)?.Bound ?? TimeSpan.Zero;
        return limit <= Report.VirtualTime || limit < TimeSpan.FromHours(1)
            ? statement
            : $"every client got responses; this run is too short to test the limit of {Figures.Duration(limit)}";
    }

    /// <summary>If writes take minutes and reads no time, as in a block chain, one median describes neither.</summary>
    private string? SeparateMedians()
    {
        var slow = TimeSpan.FromMinutes(1).TotalMilliseconds;
        if (Report.ServiceLevels.Latency.P99 < slow) return null;
        var (reads, writes) = (MedianOf(areReads: true), MedianOf(areReads: false));
        return reads < 1_000 && writes >= slow
            ? $"p50 of reads {ComparisonWords.Milliseconds(reads)}, of writes {ComparisonWords.Milliseconds(writes)}"
            : null;
    }

    private double MedianOf(bool areReads)
    {
        var waits = Report.History.Entries
            .Where(entry => entry.Outcome == OperationOutcome.Ok && entry.Operation is KvGet == areReads)
            .Select(static entry => (entry.Completed.Time - entry.Invoked.Time).TotalMilliseconds).Order().ToList();
        return waits.Count > 0 ? waits[waits.Count / 2] : double.NaN;
    }

    private void ShowDecision()
    {
        if (Report.Decision is not { } decision) return;
        ShowReason(decision.Sentence(Report.Faults));
        var table = new PlainTable("from", "futures that fail", "");
        foreach (var moment in decision.Moments)
            table.Add(TimeWords.Of(moment.Time), $"{moment}", new string('#', 20 * moment.Failed / moment.Futures));
        table.Show();
    }

    private void ShowDisks()
    {
        if (DiskCause.Sentences(Report, isVerbose ? 100 : MaxDiskSentences) is not [_, ..] sentences) return;
        Terminal.Line("What the disks did:");
        foreach (var sentence in sentences) Terminal.Paragraph($"  {sentence}");
        if (DiskCause.ModelSentence(Report) is { } model) Terminal.Paragraph(model);
        Terminal.Line();
    }

    private void ShowStack()
    {
        if (Report.Stack.Count == 0) return;
        Terminal.Line("Its stack:");
        foreach (var call in Report.Stack.Take(isVerbose ? int.MaxValue : MaxCalls)) Terminal.Line($"  {call}");
        Screen.EndOfRows(Report.Stack.Count, isVerbose ? int.MaxValue : MaxCalls);
    }

    private void ShowClocks()
    {
        if (Report.Clocks.Count == 0) return;
        var table = new PlainTable("clock", "largest error", "at");
        foreach (var clock in Report.Clocks.Take(MaxClocks))
            table.Add(clock.Node, Cell.Number(ErrorOf(clock)), TimeWords.Of(clock.Largest.Time));
        table.Write();
        Screen.EndOfRows(Report.Clocks.Count, MaxClocks);
    }

    private void AddDetails(PlainTable facts)
    {
        var network = Report.Network;
        facts.Add("availability", Figures.Share(Report.ServiceLevels.Availability));
        facts.Add("time", Words.Speed(Report.VirtualTime, Report.WallTime));
        var events = Report.IsReal ? "" : $"{Figures.Count(Report.Events)} events, ";
        facts.Add("work", $"{events}{Figures.Count(network.Sent)} messages, {Figures.Count(network.Bytes)} bytes");
        var losses = network.Losses.Select(static loss => $"{Figures.Count(loss.Messages)} {loss.Reason}");
        if (network.Losses.Count > 0) facts.Add("lost", string.Join(", ", losses));
        if (!Report.IsReal) facts.Add("trace hash", Report.TraceHash);
        facts.Add("build", Report.Build);
        var command = Report.Command.StartsWith($"{ThisProgram.Command} run ", StringComparison.Ordinal)
            ? Report.Command
            : folder is null ? null : Screen.Command("replay", folder.Path);
        if (command is not null) facts.Add("reproduce", Cell.Command(command));
    }
}
