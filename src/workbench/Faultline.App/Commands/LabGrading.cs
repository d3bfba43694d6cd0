using Faultline.App.Screens;
using Faultline.Maelstrom.Labs;
using Faultline.Web.Labs;
using Faultline.Workbench;
using Faultline.Workbench.Files;
using Faultline.Workbench.Labs;

namespace Faultline.App.Commands;

/// <summary><c>faultline grade</c> for a lab: builds the solution, runs the stages, and shows a failure.</summary>
internal sealed class LabGrading
{
    private const string PageName = "replay.html";

    private static readonly TimeSpan TimeToShrink = TimeSpan.FromSeconds(15);

    /// <summary>The directory of the solution.</summary>
    public required string Folder { get; init; }

    /// <summary>The directory for a failing run.</summary>
    public required RunFolder Output { get; init; }

    public required ulong Seed { get; init; }

    /// <summary>The number of the only stage to grade; null for all.</summary>
    public required int? Stage { get; init; }

    public required bool IsJson { get; init; }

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
        var result = await RunStagesAsync(Solution.Read(Folder), cancellation).ConfigureAwait(false);
        var page = result.Failure is BrokenRule broken ? await SaveAsync(result, broken).ConfigureAwait(false) : null;
        if (IsJson) Terminal.Data(result.ToJson(page).ToJsonString());
        else LabScreen.ShowResult(result, page);

        if (page is not null && OpensPage)
        {
            WebCommand.Open(new Uri(Path.GetFullPath(page)).AbsoluteUri);
            OpensPage = false;
        }

        return result.Failure is null ? ExitCode.Held : ExitCode.Broken;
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

    private async Task<LabResult> RunStagesAsync(Solution solution, CancellationToken cancellation)
    {
        var result = new LabResult(solution.Lab, StagesOf(solution.Lab), Seed, Passed: 0, Failure: null);
        if (!IsJson) LabScreen.ShowTitle(solution.Lab, Seed);
        var build = new SolutionBuild(solution, cancellation);
        if (await build.CompileAsync().ConfigureAwait(false) is { } errors)
            return result with { Failure = new LabFailure($"the solution does not compile. {errors}") };

        var runner = new LabRunner(await build.PrepareNodeAsync().ConfigureAwait(false), solution.Disk);
        var grader = new LabGrader(runner, Seed, cancellation);
        foreach (var stage in result.Stages)
        {
            var failure = Showing($"grading: {stage.Name}", () => grader.Grade(stage));
            if (!IsJson) LabScreen.ShowStage(solution.Lab, stage, hasPassed: failure is null);
            if (failure is BrokenRule broken) failure = Shrink(runner, broken, cancellation);
            if (failure is not null) return result with { Failure = failure };
            result = result with { Passed = result.Passed + 1 };
        }

        return result;
    }

    private IReadOnlyList<LabStage> StagesOf(Lab lab)
    {
        if (Stage is not { } number) return lab.Stages;
        return number >= 1 && number <= lab.Stages.Count
            ? [lab.Stages[number - 1]]
            : throw new BadInputException($"--stage cannot be {number}: give 1 to {lab.Stages.Count}");
    }

    private async Task<string> SaveAsync(LabResult result, BrokenRule broken)
    {
        var html = await new LabReplay(result.Lab, result.FailedStage, broken).RenderAsync().ConfigureAwait(false);

        // A node that has printed nothing must not keep the log of an earlier failure.
        foreach (var node in broken.Run.Setup.Cluster.Nodes) Output.WriteText($"{node}.log", static _ => { });
        Output.Write(broken.Run);
        return Output.WriteText(PageName, page => page.Write(html));
    }

    private static BrokenRule Shrink(LabRunner runner, BrokenRule broken, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(Patience.For(TimeToShrink));
        var smallest = Showing("shrinking the failure", new LabShrinker(runner, broken, limit.Token).Shrink);
        cancellation.ThrowIfCancellationRequested();
        return smallest;
    }

    private static T Showing<T>(string activity, Func<T> work) => ProgressLine.During(line =>
    {
        line.ShowStage(activity);
        return work();
    });
}
