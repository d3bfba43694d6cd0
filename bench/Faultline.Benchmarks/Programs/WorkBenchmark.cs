using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using Faultline.Benchmarks.Measuring;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;

namespace Faultline.Benchmarks.Programs;

/// <summary>
/// Counts the runs and the checked operations in a CPU minute of a search, here and in the last release.
/// </summary>
/// <param name="seconds">The time limit of each search.</param>
internal sealed class WorkBenchmark(int seconds)
{
    public const string Name = "work";

    private const int Pairs = 2, SingleRuns = 5, MaxRepeated = 4;

    private static readonly string[] Parts = ["run", "redis", "etcd", "postgres", "rabbitmq"];

    private readonly Build _current = Build.Of("HEAD", Build.UsualFolder), _earlier = Release.Build;
    private readonly ProcessorClock _clock = new();
    private readonly Requirements _requirements = new();
    private readonly Table _table = new("system", "build", "runs", "runs/min", "operations/min", "peak memory");

    /// <summary>Measures everything, or some of <c>run</c> and the names of systems.</summary>
    public bool Run(IReadOnlyList<string> only)
    {
        Console.WriteLine($"""
            work:     faultline search SYSTEM --threads 1 --keep-going --time-limit {seconds}s,
                      with both installed tools in turns, {Pairs} times
            run:      faultline run etcd, the median of {SingleRuns} pairs
            time:     CPU time with that of all programs, until the search has written its corpus
            release:  it does not count operations, so their mean is that of {MaxRepeated} runs of each corpus
            memory:   of the tool's own process

            """);
        foreach (var part in only.Count > 0 ? only : Parts)
        {
            if (part == "run") CompareRuns();
            else CompareSearches(part);
        }

        _table.Print();
        Console.WriteLine();
        _requirements.Print();
        return _requirements.AreMet;
    }

    private static string Text(double number, string format) => number.ToString(format, CultureInfo.InvariantCulture);

    /// <summary>Reads the screen, because the release prints its JSON only after it has shrunk all findings.</summary>
    private static int? CountAfter(string label, string screen) =>
        Regex.Match(screen, $@"(?m)^ +{label} +([\d,]+) ") is { Success: true } found
            ? int.Parse(found.Groups[1].Value, NumberStyles.AllowThousands, CultureInfo.InvariantCulture)
            : null;

    private static Process Start(Build build, string folder, IEnumerable<string> arguments) => Process.Start(
        new ProcessStartInfo(build.Tool, arguments)
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;

    private static T InFolder<T>(Func<string, T> work)
    {
        var folder = Directory.CreateTempSubdirectory("faultline-work-");
        try
        {
            return work(folder.FullName);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    /// <summary>Runs without busy periods have the same load in both builds.</summary>
    private static double MeanOperations(string corpus)
    {
        var trials = CorpusFile.Read(corpus);
        return trials.Chunk((trials.Count + MaxRepeated - 1) / MaxRepeated).Average(static some =>
            Runner.Run(RunSetup.Create(some[^1].Settings, some[^1].Plan), new RunOptions()).Report.ServiceLevels.Ok);
    }

    private void CompareRuns()
    {
        double Time(Build build) => InFolder(folder =>
        {
            var start = _clock.Seconds;
            using var run = Start(build, folder, ["run", "etcd"]);
            Task.WaitAll(run.StandardOutput.ReadToEndAsync(), run.StandardError.ReadToEndAsync());
            run.WaitForExit();
            if (run.ExitCode != 0) throw new InvalidOperationException($"run etcd has ended with {run.ExitCode}");
            return _clock.Seconds - start;
        });
        var pairs = Enumerable.Range(0, SingleRuns).Select(_ => (Before: Time(_earlier), Now: Time(_current))).ToList();
        Console.WriteLine($"run etcd: {Text(Medians.Of(pairs.Select(static pair => pair.Now)), "0.00")} s, and "
            + $"{Text(Medians.Of(pairs.Select(static pair => pair.Before)), "0.00")} s with {Release.Commit}\n");
        var ratio = Medians.Of(pairs.Select(static pair => pair.Now / pair.Before));
        _requirements.Below("run etcd", Release.Tolerance, ratio, "times the release");
    }

    private void CompareSearches(string system)
    {
        var pairs = Enumerable.Range(1, Pairs)
            .Select(seed => (Before: Search(_earlier, system, seed), Now: Search(_current, system, seed))).ToList();
        var before = Add(system, Release.Commit, [.. pairs.Select(static pair => pair.Before)]);
        var now = Add(system, "now", [.. pairs.Select(static pair => pair.Now)]);
        _requirements.AtLeast($"{system}: runs, times the release", 1 / Release.Tolerance, now.Runs / before.Runs);
        _requirements.AtLeast(
            $"{system}: operations, times the release", 1 / Release.Tolerance, now.Operations / before.Operations);
        _requirements.Below(
            $"{system}: peak memory", 1, pairs.Max(static pair => pair.Now.Peak) / Units.Gibibyte, "GiB");
    }

    private (double Runs, double Operations) Add(string system, string build, Work[] searches)
    {
        var (minutes, runs) = (searches.Sum(static one => one.Seconds) / 60, searches.Sum(static one => one.Runs));
        var operations = searches.Sum(static one => one.Operations) / minutes;
        _table.Add(
            system, build, Text(runs, "N0"), Text(runs / minutes, "0.0"), Text(operations, "N0"),
            Text(searches.Max(static one => one.Peak) / Units.Mebibyte, "N0") + " MiB");
        return (runs / minutes, operations);
    }

    private Work Search(Build build, string system, int seed) => InFolder(folder =>
    {
        var (start, corpus) = (_clock.Seconds, Path.Combine(folder, CorpusFile.NameOf(system)));
        using var search = Start(build, folder,
        [
            "search", system, "--threads", "1", "--keep-going", "--corpus", ".", "--out", "out",
            "--seed", $"{seed}", "--time-limit", $"{seconds}s",
        ]);
        var (output, errors) = (search.StandardOutput.ReadToEndAsync(), search.StandardError.ReadToEndAsync());
        var peak = 0L;
        while (!File.Exists(corpus) && !search.WaitForExit(100))
        {
            search.Refresh();
            peak = search.PeakWorkingSet64;
        }

        // It would go on to shrink its findings.
        var time = _clock.Seconds - start;
        if (!search.WaitForExit(2_000)) Build.Run(folder, "sh", "-c", $"kill -TERM {search.Id} || true");
        search.WaitForExit();
        var runs = CountAfter("searched", output.Result)
            ?? throw new InvalidOperationException($"the search has failed: {errors.Result}");
        return new Work(time, runs, CountAfter("work", output.Result) ?? (runs * MeanOperations(corpus)), peak);
    });

    private sealed record Work(double Seconds, int Runs, double Operations, long Peak);
}
