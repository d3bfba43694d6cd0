using Faultline.Maelstrom;
using Faultline.Maelstrom.Labs;
using Faultline.Maelstrom.Labs.Searching;
using Faultline.Simulation.Clients;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Networks;
using Faultline.Workbench.Exercises;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Labs;

/// <summary>All that decides a run of a lab, except for the solution.</summary>
internal sealed record LabCase(
    LabWorkload Workload, int Nodes, ulong Seed, IReadOnlyList<Fault> Faults,
    IReadOnlyList<ScriptedOperation> Operations)
{
    private const string MegabytesOfMemory = "1024";

    /// <summary>A fast disk, so that the number of a solution's fsyncs hardly changes what a fault meets.</summary>
    private static readonly LatencyRange Fsync = new(TimeSpan.FromMicroseconds(100), TimeSpan.FromMicroseconds(200));

    private static readonly TimeSpan Tail = TimeSpan.FromSeconds(1.5);

    /// <summary>The latency between nodes.</summary>
    public LatencyDistribution Latency { get; init; } = Workload.Latency;

    /// <summary>The times at which the episodes of a search begin; empty for a script.</summary>
    public IReadOnlyList<TimeSpan> Episodes { get; init; } = [];

    /// <summary>Draws one run of a stage.</summary>
    /// <param name="stage">The stage.</param>
    /// <param name="run">The index of the run.</param>
    /// <param name="seed">The seed of the whole grading.</param>
    /// <param name="aim">The step of a checkpoint at which the power fails; null for none.</param>
    public static LabCase Draw(ScriptedStage stage, int run, ulong seed, CrashPoint? aim = null)
    {
        var seedOfRun = (ulong)Prng.Stream(seed, stage.Name, run).Below(int.MaxValue);
        var schedule = new Schedule(stage.Workload, stage.Nodes[run], seedOfRun, stage.Name) { Run = run, Aim = aim };
        stage.Write(schedule);
        return From(schedule);
    }

    public static LabCase From(Schedule schedule) =>
        new(schedule.Workload, schedule.Nodes.Count, schedule.Seed, schedule.Faults, schedule.Operations);

    public static LabCase From(SearchRun run) => From(run.Schedule) with
    {
        Latency = LatencyDistribution.Constant(TimeSpan.FromMilliseconds(Conduct.Hop)),
        Episodes = run.Episodes,
    };

    /// <summary>Gets this case without outages, and so that the disk steps of all nodes can be recorded.</summary>
    /// <remarks>The simulator watches a disk only if a fault waits for it. These faults wait in vain.</remarks>
    public LabCase Undisturbed()
    {
        var watches = new Schedule(Workload, Nodes, Seed, name: "");
        foreach (var node in watches.Nodes)
            watches.Stop([node], Outage.Crash, time: 1, Outage.AtDiskStep(node, int.MaxValue));
        return this with { Faults = [.. watches.Faults, .. Faults.Where(static fault => fault is not OutageFault)] };
    }

    public RunSetup SetUp(string program, string folder)
    {
        var clients = Operations.Select(static operation => -operation.Client.Number).Append(1).Max();
        var times = Operations.Select(static operation => operation.Time).Concat(Faults.Select(static one => one.End));
        var duration = times.DefaultIfEmpty().Max() + Tail;
        var options = new Dictionary<string, string>
        {
            [MaelstromSystem.Timeout] = $"{Workload.Timeout}",
            [MaelstromSystem.Memory] = MegabytesOfMemory,
        };
        var settings = MaelstromSettings.Create(Workload.Name, program, Nodes, clients, duration, options)
            .WithOption(MaelstromSystem.Folder, folder);
        settings = settings with { Seed = Seed, Latency = Latency, Disk = Fsync };
        return RunSetup.Create(settings, new FaultPlan(Faults), new WorkloadScript(Operations));
    }
}
