using Faultline.Maelstrom;
using Faultline.Maelstrom.Labs;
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

    /// <summary>Draws one run of a stage.</summary>
    /// <param name="stage">The stage.</param>
    /// <param name="run">The index of the run.</param>
    /// <param name="seed">The seed of the whole grading.</param>
    /// <param name="aim">The step of a checkpoint at which the power fails; null for none.</param>
    public static LabCase Draw(LabStage stage, int run, ulong seed, CrashPoint? aim = null)
    {
        var seedOfRun = (ulong)Prng.Stream(seed, stage.Name, run).Below(int.MaxValue);
        var schedule = new Schedule(stage, run, seedOfRun) { Aim = aim };
        stage.Write(schedule);
        return new LabCase(stage.Workload, schedule.Nodes.Count, schedule.Seed, schedule.Faults, schedule.Operations);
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
        settings = settings with { Seed = Seed, Latency = Workload.Latency, Disk = Fsync };
        return RunSetup.Create(settings, new FaultPlan(Faults), new WorkloadScript(Operations));
    }
}
