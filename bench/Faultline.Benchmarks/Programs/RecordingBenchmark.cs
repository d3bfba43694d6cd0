using Faultline.Benchmarks.Measuring;
using Faultline.Programs.Machines;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Specs;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sources.Files;
using Faultline.Workbench.Workloads.Sources.Recording;

namespace Faultline.Benchmarks.Programs;

/// <summary>Measures how soon a project is tested with a HAR file, and how many of its writes work again.</summary>
internal static class RecordingBenchmark
{
    public const string Name = "recording";

    /// <param name="project">The file of a project.</param>
    /// <param name="har">A HAR file of it.</param>
    public static bool Run(string project, string har)
    {
        var beforeReading = CpuTime.Used;
        var recorded = GivenRequests.Read([har], []).Requests.Steps;
        var reading = CpuTime.Used - beforeReading;

        using var stop = new CancellationTokenSource();
        var started = TimeSpan.Zero;
        TimeSpan? firstResult = null;
        var test = ProjectTest.Prepare(ProjectTest.Read(project, new ProbeChoice()).Settings, new TestOptions
        {
            Threads = 1,
            Checks = TestChecks.Data,
            Requests = har,
            Cancellation = stop.Token,
            Stage = _ => started = CpuTime.Used,
            Progress = (_, _) =>
            {
                firstResult ??= CpuTime.Used;
                stop.Cancel();
            },
        });
        var prepared = CpuTime.Used;
        RunUntilStopped(test);
        Console.WriteLine($"{recorded.Count} recorded requests; with the generated ones, {test.Report.Reach}");
        Console.WriteLine($"CPU time: {started.TotalSeconds:0} s to start, {prepared.TotalSeconds:0} s to a workload");

        // The test reads the file before it starts the project.
        var untilResult = (firstResult - started + reading)?.TotalSeconds ?? double.PositiveInfinity;
        var requirements = new Requirements();
        requirements.Below("CPU time from the start to the first result", 60, untilResult, "s");
        requirements.AtLeast("share of the recorded writes that work again", 0.9, ShareOfReplayed(recorded, test));
        requirements.Print();
        return requirements.AreMet;
    }

    private static void RunUntilStopped(ProjectTest test)
    {
        try
        {
            test.Run();
        }
        catch (OperationCanceledException)
        {
            // The first experiment has ended.
        }
    }

    /// <summary>A write does not count if only a generated request has made it work.</summary>
    private static double ShareOfReplayed(IReadOnlyList<Step> recorded, ProjectTest test)
    {
        var plan = new RecordingPlan([.. SharedRoutes.TellApart(recorded)]);
        var writes = plan.Writes.ConvertAll(static examples => examples[0].Key);
        var workload = test.Plan!.Used.Project.Workload.Requests.Steps;
        var replayed = workload.Where(static step => !step.IsGenerated).Select(static step => step.Key);
        var failed = writes.Except(replayed).ToList();
        Console.WriteLine($"{writes.Count - failed.Count} of {writes.Count} recorded writes work again");
        foreach (var write in failed) Console.WriteLine($"  not {write}");
        return 1 - ((double)failed.Count / writes.Count);
    }
}
