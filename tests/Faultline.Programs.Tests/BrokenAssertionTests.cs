using Faultline.Model.Messages;
using Faultline.Model.Nodes;
using Faultline.Programs.Guests;
using Faultline.Programs.Supervision;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Tests;

/// <summary>A mistake of the tracer must be an error of Faultline, and never a finding against a program.</summary>
[Slow]
public sealed class BrokenAssertionTests
{
    private static readonly ProgramOptions Echo = new("echo");
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    public BrokenAssertionTests() =>
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");

    [Fact]
    public void In_a_call_it_ends_the_run_with_an_error() =>
        AssertError(static () => Run(new ProgramCluster { Clients = [Echo], Output = static _ => Break() }));

    [Fact]
    public void In_a_fault_it_ends_the_run_with_an_error() => AssertError(static () => Run(new ProgramCluster
    {
        Nodes = [new ProgramOptions("sleep") { Arguments = ["10"] }],
        Plan = new FaultPlan([new CrashFault { Start = Second, End = 2 * Second, Nodes = [NodeId.Node(1)] }]),
        Observer = new BreaksAtCrash(),
    }));

    [Fact]
    public void Beside_other_code_it_is_no_finding_of_the_world()
    {
        var world = new World(new WorldOptions
        {
            Seed = 1,
            Cluster = new ProgramCluster { Nodes = [Echo] }.Hosts,
            CreateNode = static _ => new ProgramNode(static () => { }),
            Codec = MessageCodec.Combine(),
        });
        using var programs = new GuestPrograms(world, static _ => Break(), static (_, _, _) => { });
        programs.Start(NodeId.Node(1), Echo, names: "", static _ => { });

        AssertError(() => world.RunUntil(Second));
        Assert.Null(world.Finding);
    }

    private static void Run(ProgramCluster cluster) =>
        ProgramRunner.Run(cluster, TestContext.Current.CancellationToken);

    /// <summary>Breaks a real assertion: an order from another thread than the tracer's is never sent.</summary>
    private static void Break() => Task.Factory
        .StartNew(static () => new Tracee(0).Resume(), default, TaskCreationOptions.LongRunning, TaskScheduler.Default)
        .GetAwaiter().GetResult();

    private static void AssertError(Action run)
    {
        var error = Assert.Throws<ProgramException>(run);

        Assert.True(error.IsInternal);
        Assert.StartsWith(
            "the simulator breaks a rule of its own: only the tracer's thread gives orders",
            error.Message,
            StringComparison.Ordinal);
    }

    private sealed class BreaksAtCrash : WorldObserver
    {
        public override void OnDown(TimeSpan time, NodeId node) => Break();
    }
}
