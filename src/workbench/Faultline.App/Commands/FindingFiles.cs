using Faultline.App.Screens;
using Faultline.Checking.Verdicts;
using Faultline.Workbench.Files;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Searches;
using Faultline.Workbench.Shrinking;
using Faultline.Workbench.Traces;

namespace Faultline.App.Commands;

/// <summary>Writes the findings of a search as ordinary runs, each in a folder of its own.</summary>
/// <param name="request">What the user asked for.</param>
/// <param name="options">The options of the search.</param>
/// <param name="shrinking">The time limit for shrinking each finding; zero for no shrinking.</param>
internal sealed class FindingFiles(RunRequest request, SearchOptions options, TimeSpan shrinking)
{
    private readonly List<RunFolder> _folders = [];

    /// <summary>The run of each finding of programs, which would take long to repeat.</summary>
    private readonly List<CompletedRun> _runs = [];

    private int _stopped;

    /// <summary>Reports a finding at once. One of programs is written too, so that Ctrl+C does not lose it.</summary>
    public void Keep(SearchFinding finding, CompletedRun run, ProgressLine line)
    {
        if (run.Setup.HasPrograms)
        {
            NewFolder(run).Write(run);
            _runs.Add(run);
        }

        if (!options.KeepGoing) return;
        line.Dispose();
        var place = run.Setup.HasPrograms ? $" ({_folders[^1].Path})" : "";
        Terminal.Error($"found in run {Figures.Count(finding.Run)}{place}: {finding.Guarantee}: {finding.Detail}");
    }

    /// <summary>Writes a run that was stopped as a scenario, because it may be a finding that takes longer.</summary>
    public void KeepStopped(RunSetup setup, ProgressLine line)
    {
        var scenario = ScenarioWriter.Write(setup, Verdict.Held, "A very slow run, which a search has stopped");
        var path = new RunFolder(Path.GetDirectoryName(CampaignOutput.PageOf(request))!)
            .WriteText($"stopped-{++_stopped}.yaml", text => text.Write(scenario));
        line.Dispose();
        Words.Note($"a very slow run was stopped. To reproduce it: {Words.Command($"faultline run {path}")}");
    }

    /// <summary>Writes each finding with its report, and makes it small.</summary>
    /// <returns>The <c>run.json</c> of each.</returns>
    public async Task<List<string>> FinishAsync(IReadOnlyList<SearchFinding> findings, bool isRemote)
    {
        var unfinished = new PlainTable();
        foreach (var (place, finding) in findings.Index())
        {
            var kept = _folders.ElementAtOrDefault(place);
            if (kept is null || !options.Cancellation.IsCancellationRequested)
                await WriteAsync(finding, _runs.ElementAtOrDefault(place), kept, isRemote).ConfigureAwait(false);
            else
                unfinished.Add($"run {finding.Run}", $"is in {kept.Path}, without a report");
        }

        if (!request.Json) unfinished.Write();
        return _folders.ConvertAll(static folder => Path.Combine(folder.Path, RunFolder.RunName));
    }

    private RunFolder NewFolder(CompletedRun run)
    {
        var number = _folders.Count + 1;
        var folder = request.Out is { } named && number > 1 ? new RunFolder($"{named}-{number}") : request.Folder(run);

        // One run can break several assertions.
        if (_folders.Exists(one => one.Path == folder.Path)) folder = new RunFolder($"{folder.Path}-{number}");
        _folders.Add(folder);
        return folder;
    }

    private async Task WriteAsync(SearchFinding finding, CompletedRun? run, RunFolder? kept, bool isRemote)
    {
        var setup = RunSetup.Create(finding.Trial.Settings, finding.Trial.Plan);
        run = (run ?? Runner.Run(setup, new RunOptions { KeepFingerprints = true })).With(options.Objectives);
        var isBroken = run.Report.Verdict == Verdict.Broken;
        if (isRemote && !isBroken && run.Report.Promises.Any(guarantee => guarantee.Name == finding.Guarantee))
            FarmOptions.NoteDifference(setup.Settings.Seed);
        if (setup.HasPrograms && !options.Cancellation.IsCancellationRequested)
            run = TraceRecorder.AddDiskModel(run, new RunOptions());
        var folder = kept ?? NewFolder(run);
        if (setup.HasPrograms) await RunFiles.WriteWithoutCauseAsync(run, folder).ConfigureAwait(false);
        else await RunFiles.WriteAsync(run, folder, CancellationToken.None).ConfigureAwait(false);
        var place = ShrinkCommand.FolderIn(folder.Path);
        var shrunk = isBroken && shrinking > TimeSpan.Zero && !Shrinker.IsMinimal(run)
            ? await TryShrinkAsync(run, finding, place).ConfigureAwait(false)
            : null;
        if (request.Json) return;
        if (shrunk is not null) ShrinkScreen.Show(shrunk, place, request.Verbose);
        else new RunScreen(run, folder, request.Verbose).ShowAll(folder.Path);
    }

    /// <summary>Ctrl+C ends only the shrinking, so that the other findings are still named.</summary>
    private async Task<ShrunkRun?> TryShrinkAsync(CompletedRun run, SearchFinding finding, RunFolder place)
    {
        try
        {
            options.Cancellation.ThrowIfCancellationRequested();
            return await ShrinkCommand.ShrinkAsync(run, place, new ShrinkOptions
            {
                Promise = finding.Guarantee,
                TimeLimit = shrinking,
                Cancellation = options.Cancellation,
            }).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }
}
