using System.Globalization;
using Faultline.Benchmarks.Measuring;

namespace Faultline.Benchmarks.Speed;

/// <summary>Measures what users wait for, with the last commit and with the last release in turns.</summary>
/// <remarks>
/// Machines differ, so each requirement is a ratio to the release, or to another time of the same build.
/// </remarks>
internal sealed class SpeedBenchmark(Build earlier, Build current)
{
    public const string Name = "speed";

    private const int LongRounds = 2, ShortRounds = 7;

    private readonly Table _table = new("work", Release.Commit, "now", "ratio", "required", "met");
    private bool _areMet = true;

    /// <summary>Builds both commits of the repository in which it is started, and compares them.</summary>
    /// <param name="folder">Keeps the builds for the next time.</param>
    /// <param name="onlyBuilds">Whether it stops before it measures.</param>
    public static bool Run(string folder, bool onlyBuilds)
    {
        var benchmark = new SpeedBenchmark(Build.Of(Release.Commit, folder), Build.Of("HEAD", folder));
        return onlyBuilds || benchmark.Compare();
    }

    private bool Compare()
    {
        Console.WriteLine($"""
            {Name}: {Machine.Description}, {Machine.Load}
            commands:  the installed tool, by the wall clock from before its start to its end, with all files and the report
            figures:   the best of {LongRounds} rounds in turns; of {ShortRounds} for list, --help and web
            """);
        using var waits = new Waits();
        Pair Command(string arguments, int rounds = LongRounds) => Best(rounds, build => waits.UntilEnd(build.Tool, arguments));

        var hour = Command("run kv-paxos --for 3600s");
        AddTime("run kv-paxos --for 3600s", hour);
        AddTime("run kv-paxos --seeds 1..100 --for 60s", Command("run kv-paxos --seeds 1..100 --for 60s"));
        foreach (var system in (string[])["kv-pbft --faults all,byzantine", "kv-quorum", "dns", "gossip"])
            AddTime($"run {system} --for 600s", Command($"run {system} --for 600s"));

        var longer = hour.Over(Command("run kv-paxos --for 360s"));
        Add("time for 3600s over that for 360s", longer, "0.0", "<= 13", longer.Now <= 10 * Release.Tolerance);
        Pair Peak(string time) => Best(1, build => waits.Peak(build.Tool, $"run kv-paxos --seeds 1..1 --rate 0.1 --for {time}"));
        var larger = Peak("10000s").Over(Peak("1000s"));
        Add("memory for 10000s over that for 1000s, few operations", larger, "0.00", "<= 1.10", larger.Now <= 1.1);

        AddTime("list", Command("list", ShortRounds));
        AddTime("--help", Command("--help", ShortRounds));
        AddTime("run, until the first event", Best(LongRounds, build => waits.UntilFirstEvent(build.Tool)));
        AddTime("a test of a web service, one seed", Best(LongRounds, build => waits.UntilEnd(build.Test)));
        AddTime("web, until the page is loaded", Best(ShortRounds, build => waits.UntilPage(build.Tool)));
        _table.Print();
        Console.WriteLine($"the hour runs at {Text(3600 / hour.Now, "0")} times real time; "
            + $"with {Release.Commit} at {Text(3600 / hour.Before, "0")}");
        return _areMet;
    }

    private Pair Best(int rounds, Func<Build, double> measure)
    {
        Pair[] all = [.. Enumerable.Range(0, rounds).Select(_ => new Pair(measure(earlier), measure(current)))];
        return new Pair(all.Min(static pair => pair.Before), all.Min(static pair => pair.Now));
    }

    private void AddTime(string work, Pair seconds) => Add(
        work, seconds, "0.000 s", "ratio < " + Text(Release.Tolerance, "0.00"),
        seconds.Now < Release.Tolerance * seconds.Before);

    private void Add(string work, Pair pair, string format, string required, bool isMet)
    {
        _areMet &= isMet;
        _table.Add(work, Text(pair.Before, format), Text(pair.Now, format), Text(pair.Now / pair.Before, "0.00"), required, isMet ? "yes" : "NO");
    }

    private static string Text(double number, string format) => number.ToString(format, CultureInfo.InvariantCulture);

    private readonly record struct Pair(double Before, double Now)
    {
        public Pair Over(Pair other) => new(Before / other.Before, Now / other.Now);
    }
}
