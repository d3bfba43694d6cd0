using Faultline.Checking.Verdicts;
using Faultline.Model.Nodes;
using Faultline.Model.Operations;
using Faultline.Programs;
using Faultline.Simulation.Clients;
using Faultline.Simulation.Networks;
using Faultline.Workbench.Exercises;
using Faultline.Workbench.Runs;

namespace Faultline.Maelstrom.Tests;

/// <summary>Nodes that the original accepts hold here too, and those just past the line do not.</summary>
[Slow]
public sealed class FalseAlarmTests
{
    [Fact]
    public void A_slow_node_lowers_the_rate_and_fails_nothing()
    {
        var report = Run(Settings("echo", "slow=200") with { Rate = 20 });

        Assert.Equal(Verdict.Held, report.Verdict);
        Assert.InRange(report.History.Entries.Count, 48, 50);
        Assert.All(report.History.Entries, static entry => Assert.Equal(entry.Scheduled, entry.Invoked.Time));
        Assert.InRange(report.VirtualTime.TotalSeconds, 10, 10.25);
    }

    [Fact]
    public void Free_clients_ask_in_place_of_a_busy_one()
    {
        var report = Run(Settings("echo", "slow-n1=4000", nodes: 2) with { Rate = 20 });

        Assert.Equal(Verdict.Held, report.Verdict);
        Assert.InRange(report.History.Entries.Count, 180, 220);
    }

    [Theory]
    [InlineData("echo", "slow=4900", Verdict.Held)]
    [InlineData("echo", "slow=5100", Verdict.Broken)]
    [InlineData("broadcast", "slow=3000", Verdict.Held)]
    [InlineData("echo", "slow-start=8000", Verdict.Held)]
    public void A_run_waits_for_its_first_and_last_answers(string workload, string habit, Verdict verdict) =>
        Assert.Equal(verdict, Run(Settings(workload, habit)).Verdict);

    [Theory]
    [InlineData("late=9", Verdict.Held)]
    [InlineData("late=11", Verdict.Broken)]
    public void Values_have_ten_seconds_to_spread(string habit, Verdict verdict)
    {
        var settings = Settings("broadcast", habit);
        (double Seconds, Operation Operation)[] asked = [(1, new SetAdd("0")), (7, new SetRead()),
            (11.5, new SetRead())];
        var script = new WorkloadScript([.. asked.Select(static one => new ScriptedOperation
        {
            Time = TimeSpan.FromSeconds(one.Seconds),
            Client = NodeId.Client(1),
            Operation = one.Operation,
        })]);

        Assert.Equal(verdict, Runner.Run(RunSetup.Create(settings, script: script), new RunOptions()).Report.Verdict);
    }

    /// <summary>The node answers some writes with an error, and executes them all the same.</summary>
    [Theory]
    [InlineData(2, Verdict.Held)]
    [InlineData(500, Verdict.Held)]
    [InlineData(11, Verdict.Broken)]
    public void Only_documented_errors_are_definite(int code, Verdict verdict)
    {
        var settings = Settings("lin-kv", $"error={code}", available: "");

        Assert.Equal(verdict, Run(settings with { Rate = 30 }).Verdict);
    }

    [Theory]
    [InlineData("broadcast", "null", 1)]
    [InlineData("lin-kv", "null", 1)]
    [InlineData("lin-kv", "proxy", 3)]
    [InlineData("echo", "nested=190", 1)]
    [InlineData("echo", "long=3000000", 1)]
    public void Messages_that_the_original_takes_are_taken(string workload, string habit, int nodes) =>
        Assert.Equal(Verdict.Held, Run(Settings(workload, habit, nodes) with { Seed = 2 }).Verdict);

    [Theory]
    [InlineData("nested=300", "n1 wrote values that are nested more than 200 levels deep")]
    [InlineData("long=20000000", "n1 wrote a line of more than 16 MB")]
    public void A_message_past_a_limit_is_named(string habit, string sentence) => Assert.Contains(
        sentence, Run(Settings("echo", habit)).Promises.Single(static one => one.Name == "protocol").Result.Detail,
        StringComparison.Ordinal);

    [Fact]
    public void Nodes_that_forward_without_end_are_named_while_they_run()
    {
        var settings = Settings("broadcast", "forward", nodes: 3) with
        {
            Rate = 50,
            Latency = LatencyDistribution.Constant(TimeSpan.FromMilliseconds(0.1)),
        };
        using var stop = new CancellationTokenSource();
        var said = "";

        Assert.Throws<OperationCanceledException>(() => Runner.Run(RunSetup.Create(settings), new RunOptions
        {
            Cancellation = stop.Token,
            Notice = sentence =>
            {
                said = sentence;
                stop.Cancel();
            },
        }));

        Assert.StartsWith("""n1, n2, n3 keep sending {"type":"broadcast","message":""", said, StringComparison.Ordinal);
    }

    private static RunReport Run(RunSettings settings) =>
        Runner.Run(RunSetup.Create(settings), new RunOptions()).Report;

    private static RunSettings Settings(string workload, string habit, int nodes = 1, string available = "100")
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        var program = CommandWords.Join(
            ["python3", Path.Combine(AppContext.BaseDirectory, "nodes", "python", "unusual.py"), habit]);
        return MaelstromSettings.Create(
            workload, program, nodes, nodes, TimeSpan.FromSeconds(10),
            new Dictionary<string, string> { [MaelstromSystem.Available] = available });
    }
}
