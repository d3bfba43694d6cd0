using System.Globalization;
using Faultline.Benchmarks.Measuring;

namespace Faultline.Benchmarks.Speed;

/// <summary>Measures what users wait for, with the last commit and with an earlier release in turns.</summary>
/// <remarks>Machines differ, so a requirement is a share of the release's time, unless it says otherwise.</remarks>
internal sealed class SpeedBenchmark(Build earlier, Build current)
{
    public const string Name = "speed";

    private const string Release = "d1922c2";
    private const int LongRounds = 2, ShortRounds = 7;

    private readonly Table _table = new("work", Release, "now", "ratio", "required", "met");
    private bool _areMet = true;

    /// <summary>Builds both commits of the repository in which it is started, and compares them.</summary>
    /// <param name="folder">Keeps the builds for the next time.</param>
    /// <param name="onlyBuilds">Whether it stops before it measures.</param>
    public static bool Run(string folder, bool onlyBuilds)
    {
        var repository = Build.Run(".", "git", "rev-parse", "--show-toplevel").Trim();
        var benchmark = new SpeedBenchmark(Build.Of(repository, Release, folder), Build.Of(repository, "HEAD", folder));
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
        AddShare("run kv-paxos --for 3600s", hour, 3.6 / 14.3);
        AddShare("its simulation alone", Best(LongRounds, build => waits.Figure(build.Benchmarks, "hour", "simulated in")), 3 / 6.6);
        var echo = Best(1, build => waits.Figure(build.Benchmarks, "echo", "latencies drawn"));
        Add("echo over a bare loop, latencies drawn", echo, "0.00", ">= 0.80", echo.Now >= 0.8);
        AddShare("run kv-paxos --seeds 1..100 --for 60s", Command("run kv-paxos --seeds 1..100 --for 60s"), 0.4);
        foreach (var system in (string[])["kv-pbft --faults all,byzantine", "kv-quorum", "dns", "gossip"])
            AddShare($"run {system} --for 600s", Command($"run {system} --for 600s"), 0.5);

        var longer = hour.Over(Command("run kv-paxos --for 360s"));
        Add("time for 3600s over that for 360s", longer, "0.0", "<= 10", longer.Now <= 10);
        Pair Peak(string time) => Best(1, build => waits.Peak(build.Tool, $"run kv-paxos --seeds 1..1 --rate 0.1 --for {time}"));
        var larger = Peak("10000s").Over(Peak("1000s"));
        Add("memory for 10000s over that for 1000s, few operations", larger, "0.00", "<= 1.10", larger.Now <= 1.1);

        AddSeconds("list", Command("list", ShortRounds), 0.06);
        AddSeconds("--help", Command("--help", ShortRounds), 0.06);
        AddSeconds("run, until the first event", Best(LongRounds, build => waits.UntilFirstEvent(build.Tool)), 0.15);
        AddShare("a test of a web service, one seed", Best(LongRounds, build => waits.UntilEnd(build.Test)), 0.5);
        AddSeconds("web, until the page is loaded", Best(ShortRounds, build => waits.UntilPage(build.Tool)), 1);
        _table.Print();
        Console.WriteLine($"the hour runs at {Text(3600 / hour.Now, "0")} times real time; with {Release} at {Text(3600 / hour.Before, "0")}");
        return _areMet;
    }

    private Pair Best(int rounds, Func<Build, double> measure)
    {
        Pair[] all = [.. Enumerable.Range(0, rounds).Select(_ => new Pair(measure(earlier), measure(current)))];
        return new Pair(all.Min(static pair => pair.Before), all.Min(static pair => pair.Now));
    }

    private void AddShare(string work, Pair seconds, double share) =>
        Add(work, seconds, "0.00 s", "ratio <= " + Text(share, "0.00"), seconds.Now <= share * seconds.Before);

    private void AddSeconds(string work, Pair seconds, double most) =>
        Add(work, seconds, "0.000 s", "<= " + Text(most, "0.## s"), seconds.Now <= most);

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
