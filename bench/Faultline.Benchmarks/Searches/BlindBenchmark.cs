using System.Text.Json.Nodes;
using Faultline.Benchmarks.Measuring;
using Faultline.Checking.Verdicts;
using Faultline.Workbench;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Searches;

namespace Faultline.Benchmarks.Searches;

/// <summary>
/// Counts the runs that a plain search, and plain seeds, need for bugs in programs whose files say nothing of them.
/// </summary>
/// <param name="folder">Keeps the programs and the results, so that a benchmark which was stopped goes on.</param>
internal sealed class BlindBenchmark(string folder)
{
    public const string Name = "blind";

    private const int Campaigns = 3, RaftRuns = 300, ThreadRuns = 20, CorrectRuns = 1_000, RequiredBugs = 9;

    /// <summary>The correct store gets its runs in so many searches, which can run at once.</summary>
    private const int CorrectParts = 2;

    private static readonly string[] Parts = ["threads", "raft", "correct", "seeds"];

    private static readonly string[] RaftBugs =
    [
        "stale-read", "wrong-waiter", "duplicate-vote", "log-cut-first", "no-folder-sync", "ack-before-sync",
        "stale-append-cuts", "vote-not-saved", "old-term-commit", "longest-log-wins",
    ];

    private static readonly (string Program, string Case)[] Races =
    [
        ("races", "lock-order"), ("races", "check-then-act"), ("races", "missed-wake-up"),
        ("races-thread", "lost-update"),
    ];

    private readonly string _folder = Directory.CreateDirectory(folder).FullName;
    private readonly Table _table = new("bug", "tried with", "first failing run of each campaign");
    private readonly Requirements _requirements = new();

    private ulong Seed => field > 0 ? field : field = KeptSeed.Of(_folder) * 10_000;

    /// <summary>Measures everything, or some of <c>threads</c>, <c>raft</c>, <c>correct</c> and <c>seeds</c>.</summary>
    public bool Run(IReadOnlyList<string> only)
    {
        Console.WriteLine($"""
            search:   faultline search FILE --set bug=NAME --threads 1, in {Campaigns} campaigns from seed {Seed} on
            seeds:    faultline run FILE --set bug=NAME --seeds, in one campaign
            runs:     in {_folder}

            """);
        Compile();
        foreach (var part in only.Count > 0 ? only : Parts)
        {
            if (part == "threads") MeasureThreads();
            else if (part == "raft") MeasureRaft();
            else if (part == "correct") MeasureCorrect();
            else if (part == "seeds") Measure([.. RaftBugs.Select(bug => Raft(bug) with { IsSearch = false })], 1);
            else throw new BadInputException($"there is no part {part}: give some of {string.Join(", ", Parts)}");
        }

        _table.Print();
        Console.WriteLine();
        _requirements.Print();
        return _requirements.AreMet;
    }

    private static Subject Raft(string bug) =>
        new(bug, bug == "duplicate-vote" ? "raft/five.yaml" : "raft/raft.yaml", RaftRuns, [("bug", bug)]);

    private static Subject Race((string Program, string Case) race) => new(
        $"{race.Case} in {race.Program}", "threads/races.yaml", ThreadRuns,
        [("program", $"./{race.Program}"), ("case", race.Case)]);

    private void MeasureThreads()
    {
        var found = Measure([.. Races.Select(Race)], Campaigns);
        _requirements.AtLeast("races found in every campaign", Races.Length, found.Count(n => n == Campaigns), "0");
        var wrong = Measure([Race(("races", "correct")), Race(("races-thread", "correct"))], Campaigns).Sum();
        _requirements.Exactly("searches of the correct threads that fail", "0", $"{wrong}");
    }

    private void MeasureRaft() => _requirements.AtLeast(
        "bugs of the store found in most campaigns", RequiredBugs,
        Measure([.. RaftBugs.Select(Raft)], Campaigns).Count(static found => 2 * found > Campaigns), "0");

    private void MeasureCorrect() => _requirements.Exactly(
        "searches of the correct store that fail", "0",
        $"{Measure([Raft("none") with { Runs = CorrectRuns / CorrectParts }], CorrectParts).Sum()}");

    /// <returns>For each subject, the number of campaigns that have failed.</returns>
    private int[] Measure(Subject[] subjects, int campaigns)
    {
        var firsts = new int?[subjects.Length * campaigns];
        var next = -1;
        Parallel.For(0, Environment.ProcessorCount, _ =>
        {
            while (Interlocked.Increment(ref next) is var place && place < firsts.Length)
                firsts[place] = Kept(subjects[place / campaigns], Seed + (ulong)(1_000 * (place % campaigns)));
        });
        foreach (var (subject, runs) in subjects.Zip(firsts.Chunk(campaigns)))
        {
            var words = runs.Select(run => run is null ? $"none of {subject.Runs}" : $"{run}");
            _table.Add(subject.Name, subject.IsSearch ? "search" : "seeds", string.Join(", ", words));
        }

        return [.. firsts.Chunk(campaigns).Select(static runs => runs.Count(static run => run is not null))];
    }

    private int? Kept(Subject subject, ulong seed)
    {
        var file = Path.Combine(_folder, $"{subject.Name} {(subject.IsSearch ? "search" : "seeds")} {seed}.json");
        if (File.Exists(file)) return (int?)JsonNode.Parse(File.ReadAllText(file))!["run"];
        var settings = subject.Options.Aggregate(
            Scenario.Read(Path.Combine(_folder, subject.File)).Settings,
            static (run, option) => run.WithOption(option.Name, option.Value));
        var (run, detail) = subject.IsSearch
            ? Search(settings, seed, subject.Runs)
            : Seeds(settings, seed, subject.Runs);
        File.WriteAllText(file, new JsonObject { ["run"] = run, ["detail"] = detail }.ToJsonString());
        Console.Error.WriteLine(
            $"{Path.GetFileNameWithoutExtension(file)}: {(run is null ? "nothing" : $"run {run}: {detail}")}");
        return run;
    }

    private static (int? Run, string? Detail) Search(RunSettings settings, ulong seed, int runs)
    {
        var options = new SearchOptions { Seed = seed, Runs = runs, Threads = 1, TimeLimit = TimeSpan.FromHours(1) };
        var found = BugSearch.Run(settings.Programs!, settings, options).Findings;
        return found is [var first, ..] ? (first.Run, first.Detail) : (null, null);
    }

    private static (int? Run, string? Detail) Seeds(RunSettings settings, ulong seed, int runs)
    {
        for (var run = 1; run <= runs; run++)
        {
            var report = Runner.Run(RunSetup.Create(settings with { Seed = seed + (ulong)run }), new()).Report;
            if (report.Promises.FirstOrDefault(static one => one.Result.Verdict == Verdict.Broken) is { } broken)
                return (run, broken.Result.Detail);
        }

        return default;
    }

    private void Compile()
    {
        if (File.Exists(Path.Combine(_folder, "threads/races-thread"))) return;
        foreach (var subject in (string[])["raft", "threads"])
            Build.Run(_folder, "cp", "-r", Path.Combine(Build.Repository, "bench/blind", subject), ".");
        Build.Run(_folder, "gcc", "-O1", "-fno-inline", "-static", "-o", "raft/raft", "raft/raft.c");
        Build.Run(_folder, "gcc", "-g", "-o", "threads/races", "threads/races.c");
        Build.Run(_folder, "gcc", "-g", "-fsanitize=thread", "-o", "threads/races-thread", "threads/races.c");
    }

    /// <summary>A program with or without a bug, and the most runs that a campaign gets for it.</summary>
    private sealed record Subject(string Name, string File, int Runs, (string Name, string Value)[] Options)
    {
        public bool IsSearch { get; init; } = true;
    }
}
