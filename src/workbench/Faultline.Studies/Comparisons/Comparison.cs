using System.Diagnostics;
using Faultline.Checking.Verdicts;
using Faultline.Measurement;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Comparisons;

/// <summary>Compares systems.</summary>
public static class Comparison
{
    /// <summary>The maximum number of seeds.</summary>
    public const int MaxSeeds = 1_000;

    /// <summary>Runs all systems in all situations with all seeds, in parallel.</summary>
    /// <param name="request">The request.</param>
    /// <param name="progress">Called with the last run, the number of completed runs and the total; null for none.</param>
    /// <param name="cancellation">Cancels the comparison.</param>
    /// <returns>The report. Except for the wall time, it does not depend on the number of threads.</returns>
    /// <exception cref="BadInputException">The systems cannot be compared.</exception>
    public static ComparisonReport Run(
        ComparisonRequest request, Action<string, int, int>? progress = null, CancellationToken cancellation = default)
    {
        var watch = Stopwatch.StartNew();
        Check(request);
        ComparedSystem[] systems = [.. request.Systems.Select(name => ComparedSystem.Create(name, request))];

        // Only for nodes in C# the time that a step takes is known.
        if (Array.Exists(systems, static system => system.Settings.HasPrograms)) request = request with { FindsMost = false };
        var situations = Situations.Of(systems, request);
        var results = new SeedResult[systems.Length, request.Seeds.Count];
        var sustained = new SustainedRate?[systems.Length];
        var searches = request.FindsMost ? systems.Length : 0;
        var (done, total) = (0, (situations.Count * results.Length) + searches);
        var gate = new Lock();

        // First the searches, which take longest. Then all systems of one seed, then of the next: none waits until the end.
        Threads.ForEach(results.Length + searches, request.Seeds.Threads, item =>
        {
            if (item < searches)
            {
                var settings = systems[item].Settings with { Seed = request.Seeds.First };
                sustained[item] = new Saturation(settings, systems[item].System.DefaultRate, cancellation).Find();
                Tell(item, "the highest rate");
                return;
            }

            var (place, system) = Math.DivRem(item - searches, systems.Length);
            results[system, place] = RunSeed(
                systems[system], request, situations, place, situation => Tell(system, ComparisonWords.Of(situation)), cancellation);
        });
        SystemComparison[] reports =
        [
            .. systems.Select((system, index) => Report(
                system, situations, [.. Enumerable.Range(0, request.Seeds.Count).Select(place => results[index, place])]) with
                {
                    Sustained = sustained[index],
                }),
        ];
        var report = new ComparisonReport(request, reports, [], watch.Elapsed);
        return report.IsOfPrograms ? report : report with { Advice = Rules.Advise(reports, request.Finality) };

        void Tell(int system, string what)
        {
            lock (gate) progress?.Invoke($"{systems[system].Name}: {what}", ++done, total);
        }
    }

    private static void Check(ComparisonRequest request)
    {
        if (request.Systems.Count is < 2 or > ComparisonRequest.MaxSystems)
            throw new BadInputException($"give 2 to {ComparisonRequest.MaxSystems} systems to compare, not {request.Systems.Count}");
        if (request.Systems.GroupBy(static name => name).FirstOrDefault(static same => same.Count() > 1) is { } twice)
            throw new BadInputException($"{twice.Key} is listed twice: name different systems");
        if (request.Seeds.Count > MaxSeeds)
            throw new BadInputException($"{request.Seeds} are more than {MaxSeeds} seeds: give fewer");
        if (request.Finality.Risk is not (> 0 and < 1))
            throw new BadInputException("--final is a risk above 0% and below 100%, such as 0.1%");
        if (request.Finality.AttackerShare is not (>= 0 and < 0.5))
            throw new BadInputException("--attacker is a share of the hash rate from 0% to below 50%, such as 10%");
        if (request.Faults?.Plan is not null)
        {
            throw new BadInputException(
                "--faults cannot use a list here, because runs of different systems have different lengths: use kinds or a profile");
        }
    }

    private static SeedResult RunSeed(
        ComparedSystem compared, ComparisonRequest request, IReadOnlyList<SituationKind> situations, int place,
        Action<SituationKind> done, CancellationToken cancellation)
    {
        var (start, end) = compared.Window;
        var settings = compared.Settings with { Seed = request.Seeds.First + (ulong)place };
        var leader = new LeaderWatch(start);
        RunReport? calm = null;
        var runs = new Dictionary<SituationKind, (SituationRun Run, RunReport Report)>();
        foreach (var situation in situations)
        {
            if (Situations.Validate(compared, situation) is null)
            {
                var setup = situation == SituationKind.Chosen
                    ? RunSetup.Create(request.Faults!.In(settings))
                    : RunSetup.Create(settings, Situations.Plan(compared, situation, leader.Leader, place));
                var options = new RunOptions { Observer = calm is null ? leader : null, Cancellation = cancellation };
                var report = Runner.Run(setup, options).Report;
                calm ??= report;
                runs[situation] = (Measure(situation, setup, report, calm, (start, end)) with
                {
                    BudgetsSpent = [.. SeedObjective.Measure(report, request.Objectives).Select(static measured => measured.BudgetSpent)],
                }, report);
            }

            done(situation);
        }

        // Histories are large: keep only the data that the page draws.
        ServiceLevelSeries? series = null;
        IReadOnlyList<FaultReport> faults = [];
        if (place == 0 && runs.TryGetValue(Situations.Drawn(situations), out var drawn))
        {
            series = ServiceLevelMeter.MeasureOverTime(drawn.Report.History, drawn.Report.VirtualTime, drawn.Report.Wanted);
            faults = drawn.Report.Faults;
        }

        return new SeedResult(
            runs.ToDictionary(static entry => entry.Key, static entry => entry.Value.Run), [.. SituationMeter.Writes(calm!.History)],
            calm.Wanted.Count, calm.ServiceLevels.Ok, calm.Network.Sent, calm.Network.Bytes, calm.VirtualTime, series, faults);
    }

    private static SituationRun Measure(
        SituationKind situation, RunSetup setup, RunReport report, RunReport calm, (TimeSpan Start, TimeSpan End) window)
    {
        // Drawn faults may be anywhere, so the whole run is measured.
        var (start, end) = situation == SituationKind.Chosen ? (TimeSpan.Zero, report.VirtualTime) : window;
        var (usual, answered) = (Count(calm.History), Count(report.History));
        var hasFault = situation != SituationKind.NoFault;
        return new SituationRun
        {
            Seed = report.Settings.Seed,
            Verdict = report.Verdict,
            IsUntested = report.IsUntested,
            NotHeld =
            [
                .. report.Promises.Where(static guarantee => guarantee.Result.Verdict != Verdict.Held)
                    .Select(static guarantee => guarantee.Name),
            ],
            NotCovered = report.NotCovered,
            Served = hasFault && usual > 0 ? Math.Min(1, (double)answered / usual) : null,
            Pause = SituationMeter.Pause(report.History, start, report.VirtualTime),
            Back = hasFault && situation != SituationKind.Chosen ? SituationMeter.Back(report.History, end) : null,
            Faults = setup.Plan.Faults,
            TraceHash = report.TraceHash,
        };

        long Count(History history) => SituationMeter.Answered(history, start, end);
    }

    private static SystemComparison Report(
        ComparedSystem compared, IReadOnlyList<SituationKind> situations, IReadOnlyList<SeedResult> seeds)
    {
        TimeSpan[] writes = [.. seeds.SelectMany(static seed => seed.Writes).Order()];
        var seconds = seeds.Sum(static seed => seed.VirtualTime.TotalSeconds);
        var answered = Math.Max(1.0, seeds.Sum(static seed => seed.Answered));
        return new SystemComparison
        {
            Name = compared.Name,
            Settings = compared.Settings,
            Summary = compared.System.Summary,
            IsOpen = compared.System.IsOpen,
            IsLinearizable = compared.Setup.Promises.Any(static guarantee => guarantee.Name == Promise.Linearizable.Name),
            Tolerance = compared.Tolerance,
            Confirmations = compared.Confirmations,
            Costs = new CostFigures(
                writes.Length, SituationMeter.Percentile(writes, 50), SituationMeter.Percentile(writes, 99),
                seeds.Sum(static seed => seed.Wanted) / seconds, seeds.Sum(static seed => seed.Answered) / seconds,
                seeds.Sum(static seed => seed.Messages) / answered, seeds.Sum(static seed => seed.Bytes) / answered,
                compared.Setup.HashesPerSecond * seconds / answered),
            Situations =
            [
                .. situations.Select(situation => new SituationReport(
                    situation, Situations.Validate(compared, situation),
                    [.. seeds.Where(seed => seed.Runs.ContainsKey(situation)).Select(seed => seed.Runs[situation])])
                {
                    Series = situation == Situations.Drawn(situations) ? seeds[0].Series : null,
                    Faults = situation == Situations.Drawn(situations) ? seeds[0].Faults : [],
                }),
            ],
        };
    }

    /// <summary>The results of all runs of one system with one seed.</summary>
    private sealed record SeedResult(
        IReadOnlyDictionary<SituationKind, SituationRun> Runs, IReadOnlyList<TimeSpan> Writes, long Wanted, long Answered, long Messages,
        long Bytes, TimeSpan VirtualTime, ServiceLevelSeries? Series, IReadOnlyList<FaultReport> Faults);
}
