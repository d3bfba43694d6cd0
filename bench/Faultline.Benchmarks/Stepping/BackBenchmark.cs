using System.Diagnostics;
using Faultline.Benchmarks.Measuring;
using Faultline.Model.Nodes;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Stages;
using Faultline.Workbench.Stepping;

namespace Faultline.Benchmarks.Stepping;

/// <summary>Measures how long it takes to step back in a run of ten million events.</summary>
internal static class BackBenchmark
{
    public const string Name = "back";

    private const int Events = 10_000_000;
    private const int Places = 40;

    private static readonly string[] Systems = ["kv-async", "kv-paxos", "kv-pbft"];

    public static bool Run()
    {
        var requirements = new Requirements();
        foreach (var system in Systems) Measure(system, requirements);
        requirements.Print();
        return requirements.AreMet;
    }

    private static void Measure(string system, Requirements requirements)
    {
        var settings = RunSetup.DefaultsOf(system) with { Duration = TimeSpan.FromSeconds(60), Faults = "none" };
        var sample = Runner.Run(RunSetup.Create(settings), new RunOptions()).Report.Events;
        var setup = RunSetup.Create(settings with { Duration = settings.Duration * Events / sample });
        var watch = Stopwatch.StartNew();
        var moments = new RunMoments(setup);
        var before = GC.GetTotalMemory(forceFullCollection: true);
        var events = Runner.Run(setup, new RunOptions { Moments = moments }).Report.Events;
        var run = watch.Elapsed;
        var memory = GC.GetTotalMemory(forceFullCollection: true) - before;

        // From the end to anywhere: the next thing that the stage shows, and one event back with all that is inside a node.
        var (feed, stepper) = (new StageFeed(setup, moments), new Stepper(setup, moments));
        var (shown, stepped) = (new List<double>(), new List<double>());
        for (var place = 0; place <= Places; place++)
        {
            var time = setup.Settings.Duration * ((place * 17) % Places + 0.5) / (Places + 1);
            watch.Restart();
            feed.Next(time, time + TimeSpan.FromMilliseconds(10), 4_000);
            if (place > 0) shown.Add(watch.Elapsed.TotalMilliseconds);
            stepper.GoTo(time, CancellationToken.None);
            watch.Restart();
            stepper.GoTo(stepper.Position - 1, CancellationToken.None);
            stepper.NodeOn(NodeId.Node(1));
            if (place > 0) stepped.Add(watch.Elapsed.TotalMilliseconds);
        }

        Console.WriteLine($"  {system}: {events:N0} events in {run.TotalSeconds:0.0} s, {moments.Count} moments in {memory / 1e6:0} MB; "
            + $"stage: median {Medians.Of(shown):0} ms; one event back: median {Medians.Of(stepped):0} ms");
        requirements.AsShort($"{system}: the stage at another time, slowest of {Places}", shown.Max(), "ms");
        requirements.AsShort($"{system}: one event back, slowest of {Places}", stepped.Max(), "ms");
    }
}
