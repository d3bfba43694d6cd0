using System.CommandLine;
using Faultline.App.Screens;
using Faultline.Checking.Verdicts;
using Faultline.Workbench;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Files;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Shrinking;

namespace Faultline.App.Commands;

/// <summary><c>faultline run</c>: one run, or the same run with many seeds.</summary>
internal static class RunCommand
{
    public const string Help = "Run a system under load and faults, check its guarantees, and write a report.";

    public static Command Create()
    {
        var options = new RunArguments();
        var command = new Command("run", Help);
        options.AddTo(command);
        if (SystemRegistry.Own is [var own, ..]) options.MakeSystemOptional($"Default: {own.Name}.");
        var real = CommandOption.Switch(
            "--real", "Use real processes on this machine, in real time, with the same faults, checks and report");
        var expected = CommandOption.Switch(
            "--require-expected", "With a scenario file: exit with 0 if the verdict is the expected one, and with 1 otherwise");
        var (slo, required) = (ObjectiveOptions.Slo(), ObjectiveOptions.RequireSlo());
        foreach (var option in (Option[])[slo, required, real, expected]) command.Add(option);
        var farm = new FarmOptions(command);
        command.SetAction((parsed, cancellation) =>
        {
            var request = options.Read(parsed) with
            {
                RequiresExpected = parsed.GetValue(expected),
                RequiresSlo = parsed.GetValue(required),
            };
            var objectives = parsed.GetValue(slo)!.Length > 0 ? ObjectiveOptions.Read(parsed, slo) : request.Scenario?.Objectives;
            if (objectives is not null) request = request with { Objectives = objectives };
            if (request is { RequiresSlo: true, Objectives.Objectives.Count: 0 })
                throw new BadInputException("--require-slo needs an objective: add --slo 99.9%, or `slo: 99.9%` to the scenario");
            if (request is { RequiresExpected: true, Scenario: null })
                throw new BadInputException("--require-expected needs a scenario file, whose entry `expect` names the expected verdict");
            var on = farm.Read(parsed);
            if ((on is not null || farm.IsNightly(parsed)) && (request.Seeds is null || parsed.GetValue(real)))
                throw new BadInputException("--on and --nightly are for many simulated runs: add --seeds 1..1000, without --real");
            if (farm.IsNightly(parsed)) return Nightly.RunAsync(parsed, request.Seeds, cancellation);
            if (on is not null) return RunSeeds(request, request.Seeds!, on, cancellation);
            return parsed.GetValue(real) ? RealRun.RunAsync(request, cancellation) : RunAsync(request, cancellation);
        });
        return command;
    }

    /// <summary>Simulates what the user asked for, and shows the result.</summary>
    /// <returns>The exit code.</returns>
    public static Task<int> RunAsync(RunRequest request, CancellationToken cancellation) => request.Seeds is { } seeds
        ? RunSeeds(request, seeds, farm: null, cancellation)
        : RunOnce(request, RunSetup.Create(request.Settings, request.Plan), cancellation);

    private static async Task<int> RunOnce(RunRequest request, RunSetup setup, CancellationToken cancellation)
    {
        Rehearsal.Begin(setup);
        var run = Waited.For(Simulate(request, setup, cancellation));
        var folder = request.Folder(run);
        await RunFiles.WriteAsync(run, folder, cancellation).ConfigureAwait(false);
        run = Waited.For(run);
        if (!request.Json) RunScreen.Show(run, folder);
        var shrunk = request.Shrink && run.Report.Verdict is Verdict.Broken or Verdict.Exceeded
            ? await ShrinkAsync(request, run, folder, cancellation).ConfigureAwait(false)
            : null;
        if (request.Json) JsonOutput.Write(RunSummary.From(run.Report) with { Shrunk = shrunk, Expected = request.Scenario?.Expect });
        else ScenarioScreen.Show(request.Scenario, run.Report.Verdict);
        if (run.Warning is { } warning) Words.Note(warning);
        if (setup.Plan.Faults.Count == 0 && run.Report.MissingFaults is { } missing) Words.Note(missing);

        // A user who lists faults means each of them.
        if (!setup.HasDrawnPlan && InertFaults.Sentence(run.Report.Faults) is { } inert) Words.Note(inert);
        return request.ExitCodeOf(run.Report.Verdict, RunObjectives.AreMet(run.Report));
    }

    private static CompletedRun Simulate(RunRequest request, RunSetup setup, CancellationToken cancellation) => ProgressLine.DuringRun(
        options => Runner.Run(setup, options with { KeepFingerprints = true }).With(request.Objectives, cancellation), cancellation);

    private static async Task<ShrinkSummary> ShrinkAsync(
        RunRequest request, CompletedRun run, RunFolder folder, CancellationToken cancellation)
    {
        var place = ShrinkCommand.FolderIn(folder.Path);
        var shrinking = new ShrinkOptions { TimeLimit = ShrinkOptions.TimeLimitOf(run.Setup.Settings), Cancellation = cancellation };
        var shrunk = await ShrinkCommand.ShrinkAsync(run, place, shrinking).ConfigureAwait(false);
        if (!request.Json) ShrinkScreen.Show(shrunk, place);
        return ShrinkSummary.Create(shrunk, place);
    }

    private static async Task<int> RunSeeds(RunRequest request, CampaignSeeds seeds, FarmChoice? farm, CancellationToken cancellation)
    {
        if (request.Plan is not null)
        {
            throw new BadInputException(
                "--seeds draws new faults for each seed and cannot use a list: use --faults with kinds or a profile, or --seed");
        }

        CampaignReport report;
        using (var line = new ProgressLine())
        {
            seeds = seeds with { Objectives = request.Objectives };
            void Show(SeedReport seed) => line.Show(seed, seeds.Count);
            try
            {
                report = farm is null
                    ? Campaign.Run(request.Settings, seeds, Show, cancellation)
                    : FarmSeeds.Run(farm, request.Settings, seeds, Show, cancellation);
            }
            catch (OperationCanceledException error)
            {
                throw new StoppedException(line.SeedsSoFar(seeds.Count), error);
            }
        }

        RunFolder? folder = null;
        ShrinkSummary? shrunk = null;
        if ((report.FirstBroken ?? report.FirstExceeded) is { } found)
        {
            // The finding is worth a report of its own: run that seed once more, and keep everything.
            var settings = seeds.SettingsOf(SystemRegistry.Find(request.Settings.System), request.Settings, found.Seed);
            var run = Simulate(request, RunSetup.Create(settings), cancellation);
            if (farm is not null && run.Report.TraceHash != found.TraceHash) FarmOptions.NoteDifference(found.Seed);
            folder = request.Folder(run);
            await RunFiles.WriteAsync(run, folder, cancellation).ConfigureAwait(false);
            if (!request.Json) RunScreen.Show(run, folder);
            if (request.Shrink) shrunk = await ShrinkAsync(request, run, folder, cancellation).ConfigureAwait(false);
        }

        report = report with { WallTime = Waited.AtLeast(report.WallTime) };
        if (request.Json)
        {
            JsonOutput.Write(CampaignSummary.From(report) with { Shrunk = shrunk, Expected = request.Scenario?.Expect });
        }
        else
        {
            CampaignScreen.Show(report, folder);
            ScenarioScreen.Show(request.Scenario, report.Verdict);
        }

        return request.ExitCodeOf(report.Verdict, ObjectiveVerdict.Combine(report.Objectives.Select(static objective => objective.Met)));
    }
}
