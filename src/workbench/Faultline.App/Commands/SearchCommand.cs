using System.CommandLine;
using Faultline.App.Screens;
using Faultline.Workbench;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Searches;
using Faultline.Workbench.Shrinking;

namespace Faultline.App.Commands;

/// <summary><c>faultline search</c>: looks for runs that break a guarantee, and learns from each run.</summary>
internal static class SearchCommand
{
    public const string Help = "Search for runs that break a guarantee, guided by earlier runs.";

    public static Command Create()
    {
        var what = new RunArguments();
        var timeLimit = CommandOption.Create<string?>("--time-limit", "TIME", "Time limit (default: 1m)");
        var runs = CommandOption.Create<int?>("--runs", "N", "Maximum number of runs (default: unlimited)");
        var threads = CommandOption.Create<int?>(
            "--threads", "N",
            "Number of runs at once (default: one per core); with 1 and --runs, a search is reproducible");
        var keepGoing = CommandOption.Switch("--keep-going", "Continue after a finding, and look for other failures");
        var decides = CommandOption.Create<string?>("--leader-decides-within", "TIME",
            "Report a leader that commits nothing in this time, and is replaced without a fault");
        var futures = CommandOption.Create<int?>("--futures", "N",
            "After each run of programs, resume N snapshots briefly with other faults (default: none)");
        var corpus = CommandOption.Create<string>("--corpus", "DIR",
            "Directory that keeps what searches learn, for the next one (default: faultline-out/corpus)",
            Path.Combine("faultline-out", "corpus"));
        var shrink = CommandOption.Create<string?>("--shrink", "TIME",
            "Time limit for shrinking each kind of finding; 0s reports findings as they are (default: 1m)");
        var slo = ObjectiveOptions.Slo();
        slo.Description = "Objective that every run must meet, such as \"p99<50ms\"; may be repeated";
        var junit = CampaignOutput.JUnitOption();
        var requests = CommandOption.Create<string[]>(
            "--requests", "FILE", "Requests that must work again after the faults, as for `faultline test`");
        var command = new Command("search", Help);
        what.AddTo(command, "--seeds", "--keep-going", "--vary", "--threads", "--shrink");
        what.AddComposeFiles(command);
        Option[] own = [timeLimit, runs, threads, keepGoing, decides, futures, shrink, corpus, slo, junit, requests];
        foreach (var option in own) command.Add(option);
        var farm = new FarmOptions(command);
        command.SetAction((parsed, cancellation) =>
        {
            CampaignOutput.DeleteJUnit(parsed.GetValue(junit));
            var file = parsed.GetValue(requests) is [_, ..] sources ? sources : null;
            var request =
                what.Read(parsed, probes: file is null ? null : new()) with { JUnit = parsed.GetValue(junit) };
            var options = new SearchOptions
            {
                TimeLimit = OptionValues.TimeLimit(parsed, timeLimit) ?? new SearchOptions().TimeLimit,
                Runs = OptionValues.Positive(parsed, runs) ?? int.MaxValue,
                Threads = OptionValues.Positive(parsed, threads) ?? Environment.ProcessorCount,
                Seed = request.Settings.Seed,
                KeepGoing = parsed.GetValue(keepGoing),
                LeaderDecidesWithin = OptionValues.TimeLimit(parsed, decides),
                Futures = OptionValues.Positive(parsed, futures) ?? 0,
                Objectives = ObjectiveOptions.Read(parsed, slo),
                Cancellation = cancellation,
            };
            var on = farm.Read(parsed);
            if (options.Futures > 0 && (on is not null || !request.Settings.HasPrograms))
                throw new BadInputException("--futures is for Linux programs on this machine: leave it out");
            var shrinking = OptionValues.Time(parsed, shrink, static time => time >= TimeSpan.Zero);
            if (file is not null)
                request = request with { Settings = ProjectTest.WithRequests(request.Settings, file, cancellation) };
            var findings = new FindingFiles(request, options, shrinking ?? new ShrinkOptions().TimeLimit);
            return farm.IsNightly(parsed)
                ? Nightly.RunAsync(parsed, seeds: null, cancellation)
                : SearchAsync(request, options, findings, parsed.GetValue(corpus)!, on);
        });
        return command;
    }

    private static async Task<int> SearchAsync(
        RunRequest request, SearchOptions options, FindingFiles findings, string corpus, FarmChoice? farm)
    {
        var system = SystemRegistry.Of(request.Settings);
        var file = CorpusFile.NameOf(system.Name);
        var (settings, first) = StartOf(request);
        var earlier = CorpusFile.Open(Path.Combine(corpus, file));
        using var line = new ProgressLine();
        var search = new SearchSource(system, settings, options with
        {
            Corpus = [.. first, .. earlier.Runs],
            Earlier = earlier.Effort,
            Found = (finding, run) => findings.Keep(finding, run, line),
            Stopped = setup => findings.KeepStopped(setup, line),
            Notice = line.Note,
            Progress = line.Show,
        });
        await CampaignOutput.RunAsync(request, search, farm, line, options.Cancellation).ConfigureAwait(false);
        var report = search.Report;
        var kept = CorpusFile.Write(corpus, file, report.Corpus, report.Effort);
        if (!request.Json) SearchScreen.Show(system.Name, report, search.Tally, kept, request);
        var files = await findings.FinishAsync(report.Findings, isRemote: farm is not null).ConfigureAwait(false);
        if (request.Json) JsonOutput.Write(SearchSummary.Create(system.Name, report, files));
        return request.ExitCodeOf(search.Tally);
    }

    /// <summary>Uses the user's faults for the first run, and draws only faults of the same kinds.</summary>
    private static (RunSettings Settings, IReadOnlyList<Trial> First) StartOf(RunRequest request)
    {
        if (request.Plan is not { } plan) return (request.Settings, []);

        // A search would replace a run that is not possible.
        RunSetup.Create(request.Settings, plan);
        string[] kinds = [.. plan.Faults.Select(static fault => fault.Kind).Distinct()];
        var settings =
            request.Settings with { Faults = kinds.Length == 0 ? "none" : string.Join(',', kinds), Profile = null };
        return (settings, [new Trial(settings, plan)]);
    }
}
