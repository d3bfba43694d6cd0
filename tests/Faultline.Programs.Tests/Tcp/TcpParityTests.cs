using System.Diagnostics;
using System.Text;
using Faultline.Model.Nodes;
using Faultline.Simulation.Faults;

namespace Faultline.Programs.Tests.Tcp;

/// <summary>The real kernel and the simulator must both give the answers that <c>cases.py</c> expects.</summary>
[Slow]
public sealed class TcpParityTests
{
    private const string OnLoopback = "46 cases\n";
    private const string BetweenHosts = "33 cases\n";

    private static readonly string Script = Path.Combine(Checkout.Root, "tests/Faultline.Programs.Tests/Tcp/cases.py");
    private static readonly NodeId Server = NodeId.Node(1), Client = NodeId.Client(1);

    [Fact]
    public Task Linux_over_loopback() => AssertNativelyAsync(OnLoopback, "loopback");

    [Fact]
    public Task Linux_between_two_namespaces() => AssertNativelyAsync(BetweenHosts, "namespaces");

    [Theory]
    [InlineData(1), InlineData(2)]
    public void The_simulator_over_loopback(ulong seed) =>
        Assert.Equal(OnLoopback, Simulate(new ProgramCluster { Seed = seed, Clients = [Python("loopback")] }));

    [Theory]
    [InlineData(1), InlineData(2), InlineData(3)]
    public void The_simulator_between_two_hosts(ulong seed) => Assert.Equal(BetweenHosts, Simulate(new ProgramCluster
    {
        Seed = seed,
        Nodes = [Python("server") with { ReadyPort = 8000 }],
        Clients = [Python("client")],
        Plan = new FaultPlan(
        [
            new PartitionFault { Start = Second(20), End = Second(40), Side = [Server], Other = [Client] },
            new PartitionFault { Start = Second(60), End = Second(80), Side = [Client], Other = [Server], OneWay = true },
            new PowerLossFault { Start = Second(100), End = Second(120), Nodes = [Server] },
            new CrashFault { Start = Second(140), End = Second(160), Nodes = [Server] },
        ]),
    }));

    private static TimeSpan Second(int second) => TimeSpan.FromSeconds(second);

    private static ProgramOptions Python(string mode) => new("/usr/bin/python3") { Arguments = [Script, mode] };

    private static string Simulate(ProgramCluster cluster)
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        Assert.SkipUnless(File.Exists("/usr/bin/python3"), "python3 is not installed");
        var output = new StringBuilder();
        ProgramRunner.Run(cluster with { Limit = Second(200), Output = Keep }, TestContext.Current.CancellationToken);
        return output.ToString();

        void Keep(ProgramOutput written)
        {
            if (written.Host.IsClient) output.Append(Encoding.UTF8.GetString(written.Content.Span));
        }
    }

    /// <summary>Runs the cases in a network namespace of their own, which has no way out.</summary>
    private static async Task AssertNativelyAsync(string expected, string mode)
    {
        Assert.SkipUnless(File.Exists("/usr/bin/python3") && OperatingSystem.IsLinux(), "python3 is not installed");
        var probe = mode == "loopback" ? "true" : "ip link add c0 type veth peer name s0 && nft list ruleset";
        Assert.SkipUnless(await RunAsync($"{probe} && echo yes") == "yes\n", "namespaces, ip or nft are missing");

        Assert.Equal(expected, await RunAsync($"exec /usr/bin/python3 \"$0\" {mode}"));

        static async Task<string> RunAsync(string command)
        {
            string[] words = ["-rn", "sh", "-c", $"exec 2>&1; PATH=$PATH:/usr/sbin; ip link set lo up && {command}", Script];
            using var process = Process.Start(new ProcessStartInfo("unshare", words) { RedirectStandardOutput = true })!;
            return await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        }
    }
}
