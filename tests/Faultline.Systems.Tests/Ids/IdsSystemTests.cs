using Faultline.Checking.Verdicts;
using Faultline.Model.Nodes;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Runs;

namespace Faultline.Systems.Tests.Ids;

/// <summary>Each policy keeps ids unique and sorted under clock faults and restarts, and each naive version fails.</summary>
[Slow]
public sealed class IdsSystemTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Theory]
    [InlineData("snowflake", "borrow")]
    [InlineData("snowflake", "wait")]
    [InlineData("snowflake", "refuse")]
    [InlineData("uuid7", "borrow")]
    [InlineData("ulid", "borrow")]
    [InlineData("uuid4", "borrow")]
    [InlineData("sequence", "borrow")]
    [InlineData("ticket", "borrow")]
    public void Every_kind_holds_under_all_faults(string kind, string policy)
    {
        AssertHeld(Run(1, "all", ("kind", kind), ("clock-back", policy)));
    }

    [Fact]
    public void Leased_worker_numbers_hold_under_all_faults()
    {
        AssertHeld(Run(1, "all", ("workers", "leased")));
    }

    /// <summary>The clock of n1 goes back by a second while it generates ids.</summary>
    [Theory]
    [InlineData("snowflake", "trust-clock", "unique-ids")]
    [InlineData("uuid7", "trust-clock", "sorted-ids")]
    public void A_generator_that_trusts_its_clock_breaks_when_it_goes_back(string kind, string mistake, string promise)
    {
        ClockJumpFault[] faults = [.. Enumerable.Range(0, 10).Select(static i => new ClockJumpFault
        {
            Start = (5 + (4 * i)) * Second,
            End = (7 + (4 * i)) * Second,
            Nodes = [NodeId.Node(1)],
            Jump = -Second,
        })];

        AssertBroken(promise, Run(1, faults, rate: 1000, ("kind", kind), ("mistake", mistake)));
        AssertHeld(Run(1, faults, rate: 1000, ("kind", kind)));
    }

    /// <summary>A node restarts, and its clock shows an earlier time again: without a memory it generates the same ids again.</summary>
    [Theory]
    [InlineData("snowflake")]
    [InlineData("sequence")]
    [InlineData("ticket")]
    public void A_node_that_forgets_what_it_has_used_breaks_after_a_restart(string kind)
    {
        Fault[] faults =
        [
            new CrashFault { Start = 10 * Second, End = 10.1 * Second, Nodes = [NodeId.Node(1)] },
            new ClockJumpFault { Start = 10.05 * Second, End = 30 * Second, Nodes = [NodeId.Node(1)], Jump = -5 * Second },
        ];

        AssertBroken("unique-ids", Run(1, faults, rate: 1000, ("kind", kind), ("mistake", "no-bound")));
        AssertHeld(Run(1, faults, rate: 1000, ("kind", kind)));
    }

    [Theory]
    [InlineData("snowflake", "shared-worker")]
    [InlineData("uuid4", "clock-seed")]
    public void Nodes_that_are_not_told_apart_give_out_the_same_ids(string kind, string mistake)
    {
        var report = Run(1, [], rate: 1000, ("kind", kind), ("mistake", mistake));

        AssertBroken("unique-ids", report);
        Assert.Equal(2, report.Promises[0].Result.Evidence.Count);
    }

    /// <summary>n1 is down for so long that another node takes its number, with a clock that is behind.</summary>
    [Fact]
    public void A_worker_number_without_a_fence_makes_duplicates_in_new_hands()
    {
        Fault[] faults =
        [
            new CrashFault { Start = 20 * Second, End = 20.5 * Second, Nodes = [NodeId.Node(1)] },
            new ClockJumpFault { Start = 20.2 * Second, End = 50 * Second, Nodes = [NodeId.Node(1)], Jump = -8 * Second },
        ];

        AssertBroken("unique-ids", Run(1, faults, rate: 1000, ("workers", "leased"), ("mistake", "no-fence")));
        AssertHeld(Run(1, faults, rate: 1000, ("workers", "leased")));
    }

    private static RunReport Run(ulong seed, string faults, params (string Name, string Value)[] options) =>
        Run(Settings(options) with { Seed = seed, Faults = faults, Duration = 2 * TimeSpan.FromMinutes(1) }, null);

    private static RunReport Run(ulong seed, IReadOnlyList<Fault> faults, int rate, params (string Name, string Value)[] options) =>
        Run(Settings(options) with { Seed = seed, Rate = rate, Clients = 20 }, new FaultPlan(faults));

    private static RunReport Run(RunSettings settings, FaultPlan? plan) =>
        Runner.Run(RunSetup.Create(settings, plan), new RunOptions { Cancellation = TestContext.Current.CancellationToken }).Report;

    private static RunSettings Settings((string Name, string Value)[] options) => RunSetup.DefaultsOf("ids") with
    {
        Duration = TimeSpan.FromMinutes(1),
        Options = options.ToDictionary(static option => option.Name, static option => option.Value),
    };

    private static void AssertHeld(RunReport report) => Assert.All(report.Promises, promise =>
        Assert.True(promise.Result.Verdict == Verdict.Held, $"seed {report.Settings.Seed}: {promise.Name}: {promise.Result.Detail}"));

    private static void AssertBroken(string promise, RunReport report) =>
        Assert.Equal(Verdict.Broken, report.Promises.Single(one => one.Name == promise).Result.Verdict);
}
