using Faultline.Exploring.Copies;
using Faultline.Model.Nodes;
using Faultline.Programs.Machines;
using Faultline.Simulation.Faults;

namespace Faultline.Programs.Tests;

/// <summary>A run that goes on with copies of its simulated machine must reach the hash of one that does not.</summary>
[Slow]
public sealed class MachineCopyTests
{
    private const string Python = "/usr/bin/python3";

    private static readonly NodeId Server = NodeId.Node(1), Client = NodeId.Client(1);

    /// <summary>Connections in every state, with their timers, under a partition, a power loss and a crash.</summary>
    [Fact]
    public void With_tcp_and_faults()
    {
        var script = Path.Combine(Checkout.Root, "tests/Faultline.Programs.Tests/Tcp/cases.py");
        AssertCopies(Python, step: Second(5), new ProgramCluster
        {
            Nodes = [new ProgramOptions(Python) { Arguments = [script, "server"], ReadyPort = 8000 }],
            Clients = [new ProgramOptions(Python) { Arguments = [script, "client"] }],
            Limit = Second(200),
            Plan = new FaultPlan(
            [
                new PartitionFault { Start = Second(20), End = Second(40), Side = [Server], Other = [Client] },
                new PowerLossFault { Start = Second(100), End = Second(120), Nodes = [Server] },
                new CrashFault { Start = Second(140), End = Second(160), Nodes = [Server] },
            ]),
        });
    }

    [Theory]
    [InlineData("processes.sh", "/bin/bash", 0.01)]
    [InlineData("redis.sh", "/usr/bin/redis-server", 5)]
    [InlineData("etcd.sh 3 2", "/usr/bin/etcdctl", 0.5)]
    public void With_the_threads_and_descriptors_of(string script, string program, double step)
    {
        var command = $"cp -r '{AppContext.BaseDirectory}kinds' /tmp && cd /tmp/kinds && exec bash {script}";
        AssertCopies(program, Second(step), new ProgramCluster
        {
            Clients = [new ProgramOptions("/bin/sh") { Arguments = ["-c", command] }],
        });
    }

    private static TimeSpan Second(double second) => TimeSpan.FromSeconds(second);

    private static void AssertCopies(string program, TimeSpan step, ProgramCluster cluster)
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        Assert.SkipUnless(File.Exists(program), $"{program} is not installed");
        var expected = ProgramRunner.Run(cluster, TestContext.Current.CancellationToken);
        var left = new List<(ClusterRun Run, ulong Hash)>();
        var run = new ClusterRun(cluster, TestContext.Current.CancellationToken);
        try
        {
            run.Prepare();
            while (left.Count < 40 && run.RunUntil(step * (left.Count + 1)))
            {
                left.Add((run, run.Hash));
                var graph = new GraphCopy();
                foreach (var shared in run.Shared) graph.Share(shared);
                run = graph.Copy(run);
            }

            var result = run.Finish();

            Assert.Equal((expected.TraceHash, expected.Events), (result.TraceHash, result.Events));
            Assert.InRange(left.Count, 10, 40);
            Assert.All(left, static original => Assert.Equal(original.Hash, original.Run.Hash));
        }
        finally
        {
            run.Dispose();
        }
    }
}
