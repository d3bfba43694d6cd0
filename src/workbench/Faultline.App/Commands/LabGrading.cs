using Faultline.App.Screens;
using Faultline.Maelstrom.Labs;
using Faultline.Web.Labs;
using Faultline.Workbench;
using Faultline.Workbench.Files;
using Faultline.Workbench.Labs;
using Faultline.Workbench.Traces;

namespace Faultline.App.Commands;

/// <summary><c>faultline grade</c> for a lab: builds the solution, runs the stages, and shows a failure.</summary>
internal sealed class LabGrading
{
    private const string PageName = "replay.html";

    private static readonly TimeSpan TimeToShrink = TimeSpan.FromSeconds(15);

    /// <summary>The run that has failed at the last save, and its stage; null if there is none.</summary>
    private (LabStage Stage, LabCase Case)? _lastFailure;

    /// <summary>The directory of the solution.</summary>
    public required string Folder { get; init; }

    /// <summary>The directory for a failing run.</summary>
    public required RunFolder Output { get; init; }

    public required ulong Seed { get; init; }

    /// <summary>The number of the only stage to grade; null for all.</summary>
    public required int? Stage { get; init; }

    public required bool IsJson { get; init; }

    /// <summary>Whether a failing run is shrunk, explained and saved.</summary>
    public required bool Explains { get; init; }

    /// <summary>Whether the next failure opens in a browser. Later ones replace the file of the same page.</summary>
    public required bool OpensPage { get; set; }

    /// <summary>Grades the solution now and after each change, until it is stopped.</summary>
    public async Task<int> WatchAsync(CancellationToken cancellation)
    {
        // Only mistakes that a later save can correct are worth waiting for.
        StagesOf(Solution.Read(Folder).Lab);
        var sources = new SourceWatch(Folder, Output.Path);
        await sources.RepeatAsync(GradeAndGoOnAsync, cancellation).ConfigureAwait(false);
        return ExitCode.Held;
    }

    public async Task<int> GradeAsync(CancellationToken cancellation)
    {
        var solution = Solution.Read(Folder);
        var result = new LabResult(solution.Lab, StagesOf(solution.Lab), Seed, Passed: 0, Failure: null);
        if (!IsJson) LabScreen.ShowTitle(solution.Lab, Seed);
        var build = new SolutionBuild(solution, cancellation);
        if (await build.CompileAsync().ConfigureAwait(false) is { } errors)
        {
            var failure = new LabFailure($"the solution does not compile. {errors}");
            return await ReportAsync(result with { Failure = failure }).ConfigureAwait(false);
        }

        var runner = new LabRunner(await build.PrepareNodeAsync().ConfigureAwait(false), solution.Disk);
        if (await StillFailsAsync(solution.Lab, runner, cancellation).ConfigureAwait(false)) return ExitCode.Broken;
        return await ReportAsync(RunStages(result, runner, cancellation)).ConfigureAwait(false);
    }

    private async Task GradeAndGoOnAsync(CancellationToken cancellation)
    {
        try
        {
            await GradeAsync(cancellation).ConfigureAwait(false);
        }
        catch (BadInputException error)
        {
            Terminal.Error(Words.Text(error.Message));
        }

        Terminal.Error("\nSave a file to grade again, or press Ctrl+C to stop.\n");
    }

    /// <summary>Shows the last failing run if it fails again. JSON needs the points, and so all stages.</summary>
    private async Task<bool> StillFailsAsync(Lab lab, LabRunner runner, CancellationToken cancellation)
    {
        if (IsJson || _lastFailure is not var (stage, tried) || !lab.Stages.Contains(stage)) return false;
        var failure = Showing("trying the last failing run", () => runner.Run(tried, cancellation));
        if (failure is BrokenRule broken)
        {
            var diagnosis = Diagnose(lab, runner, broken, cancellation);
            var page = await SaveAsync(lab, stage, diagnosis).ConfigureAwait(false);
            LabScreen.ShowRelapse(lab, stage, diagnosis, page);
            return true;
        }

        if (failure is null) LabScreen.ShowCure();
        _lastFailure = null;
        return false;
    }

    private LabResult RunStages(LabResult result, LabRunner runner, CancellationToken cancellation)
    {
        var grader = new LabGrader(runner, Seed, cancellation);
        foreach (var stage in result.Stages)
        {
            var failure = Showing($"grading: {stage.Name}", () => grader.Grade(stage));
            if (!IsJson) LabScreen.ShowStage(result.Lab, stage, hasPassed: failure is null);
            if (failure is BrokenRule broken && Explains)
            {
                var diagnosis = Diagnose(result.Lab, runner, broken, cancellation);
                _lastFailure = (stage, diagnosis.Broken.Case);
                return result with { Failure = diagnosis.Broken, Diagnosis = diagnosis };
            }

            if (failure is not null) return result with { Failure = failure };
            result = result with { Passed = result.Passed + 1 };
        }

        return result;
    }

    private async Task<int> ReportAsync(LabResult result)
    {
        var page = result.Diagnosis is { } diagnosis
            ? await SaveAsync(result.Lab, result.FailedStage, diagnosis).ConfigureAwait(false)
            : null;
        if (Explains && Stage is null) LabProgress.Save(Output, result);
        if (IsJson) Terminal.Data(result.ToJson(page).ToJsonString());
        else LabScreen.ShowResult(result, page);

        if (page is not null && OpensPage)
        {
            WebCommand.Open(new Uri(Path.GetFullPath(page)).AbsoluteUri);
            OpensPage = false;
        }

        return result.Failure is null ? ExitCode.Held : ExitCode.Broken;
    }

    private IReadOnlyList<LabStage> StagesOf(Lab lab)
    {
        if (Stage is not { } number) return lab.Stages;
        return number >= 1 && number <= lab.Stages.Count
            ? [lab.Stages[number - 1]]
            : throw new BadInputException($"--stage cannot be {number}: give 1 to {lab.Stages.Count}");
    }

    private async Task<string> SaveAsync(Lab lab, LabStage stage, Diagnosis diagnosis)
    {
        var html = await new LabReplay(lab, stage, diagnosis).RenderAsync().ConfigureAwait(false);
        var broken = diagnosis.Broken;

        // A node that has printed nothing must not keep the log of an earlier failure.
        foreach (var node in broken.Run.Setup.Cluster.Nodes) Output.WriteText($"{node}.log", static _ => { });
        Output.Write(broken.Run);
        Output.WriteText(RunLog.FileName, log =>
        {
            foreach (var line in LabLog.Of(broken)) log.Write($"{line}\n");
        });
        return Output.WriteText(PageName, page => page.Write(html));
    }

    private static Diagnosis Diagnose(Lab lab, LabRunner runner, BrokenRule broken, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(Patience.For(TimeToShrink));
        var smallest = Showing("shrinking the failure", new LabShrinker(runner, broken, limit.Token).Shrink);
        cancellation.ThrowIfCancellationRequested();
        return Showing("looking for the cause", () => Diagnosis.Create(lab, smallest, runner, cancellation));
    }

    private static T Showing<T>(string activity, Func<T> work) => ProgressLine.During(line =>
    {
        line.ShowStage(activity);
        return work();
    });
}
