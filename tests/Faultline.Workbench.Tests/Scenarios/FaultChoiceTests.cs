using Faultline.Checking.Verdicts;
using Faultline.Model.Systems;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Tests.Scenarios;

public sealed class FaultChoiceTests : IDisposable
{
    private static readonly RunSettings Settings = RunSetup.DefaultsOf("kv-paxos") with { Duration = TimeSpan.FromSeconds(60) };

    private readonly string _folder = Directory.CreateTempSubdirectory("faultline-").FullName;

    public static TheoryData<string> Profiles => [.. Checkout.Files("scenarios/profiles", ".yaml").Select(static path => Path.GetFileNameWithoutExtension(path))];

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory, Slow]
    [MemberData(nameof(Profiles))]
    public void Every_shipped_profile_disturbs_and_kv_paxos_holds(string name)
    {
        var choice = FaultChoice.Parse(Path.Combine(Checkout.Root, "scenarios", "profiles", name + ".yaml"));

        var report = Run(choice.In(Settings with { Duration = TimeSpan.FromMinutes(3) }));

        Assert.NotNull(choice.Profile!.Summary);
        Assert.Equal(Verdict.Held, report.Verdict);
        Assert.Equal(choice.Profile.Kinds.Keys.Order(StringComparer.Ordinal), report.FaultKinds.Select(static kind => kind.Kind).Order(StringComparer.Ordinal));
    }

    [Fact, Slow]
    public void A_profile_is_a_part_of_the_settings_and_a_run_file_replays_it()
    {
        var path = Write("mine.yaml", "calm: 5s\nquiet: 20s\nkinds:\n  crash: {pause: 3s, longest: 1s}\n  loss:\n");
        var choice = FaultChoice.Parse(path);
        var run = Runner.Run(RunSetup.Create(choice.In(Settings)), new RunOptions { KeepFingerprints = true });
        new RunFolder(_folder).Write(run);
        File.Delete(path);

        var replay = Replays.Replay.Run(Path.Combine(_folder, "run.json"), new RunOptions());

        Assert.True(replay.IsSame);
        Assert.Equal(choice.Profile!.Kinds["crash"], replay.Recorded.Settings.Profile!.Kinds["crash"]);
        Assert.Equal("faultline replay run.json", run.Report.Command);
        Assert.All(run.Plan.Faults, static fault => Assert.InRange(fault.Start, TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(40)));
        Assert.True(run.Plan.HealedAt <= TimeSpan.FromSeconds(40));
        Assert.Contains(run.Plan.Faults, static fault => fault.Kind == "crash");
    }

    /// <summary>The generated JSON reader overwrites the initializer of a property that a file leaves out.</summary>
    [Fact]
    public void Each_default_of_a_fault_holds_in_a_file_too()
    {
        var withDefaults = FaultJson.Default.Fault.PolymorphismOptions!.DerivedTypes.Where(static kind =>
            FaultJson.Default.GetTypeInfo(kind.DerivedType)!.Properties
                .Where(static one => one is { Set: not null, IsRequired: false, PropertyType.IsValueType: true })
                .Any(one => !Equals(
                    one.Get!(Activator.CreateInstance(kind.DerivedType)!),
                    Activator.CreateInstance(one.PropertyType))));
        var plan = Write("plan.yaml", "faults: [{ kind: connection-reset, start: 1s, end: 2s, nodes: [n1] }]");

        Assert.Equal([ConnectionResetFault.Name], withDefaults.Select(static kind => $"{kind.TypeDiscriminator}"));
        Assert.Equal(
            Model.Randomness.Chance.Always, ((ConnectionResetFault)FaultChoice.Parse(plan).Plan!.Faults[0]).Chance);
    }

    [Fact]
    public void A_fault_that_waits_for_an_election_strikes_then_and_replays()
    {
        var choice = FaultChoice.Parse(Write("plan.yaml",
            """
            faults:
              - {kind: crash, start: 3s, end: 4s, nodes: [n1]}
              - {kind: crash, start: 5s, end: 6s, nodes: [n2]}
              - {kind: pause, start: 100ms, end: 9s, nodes: [n3], when: {event: election}, lasts: 700ms}
            """));
        var run = Runner.Run(RunSetup.Create(choice.In(Settings with { Duration = TimeSpan.FromSeconds(20) }), choice.Plan), new RunOptions { KeepFingerprints = true });
        new RunFolder(_folder).Write(run);

        var elected = run.Report.NodeEvents.First(static said => said.Text.StartsWith("becomes leader", StringComparison.Ordinal)).Time;
        var pause = run.Report.Faults.Single(static fault => fault.Kind == "pause");
        Assert.Equal((elected, elected + TimeSpan.FromMilliseconds(700)), (pause.Start, pause.End));
        Assert.False(pause.IsInert);
        Assert.True(Replays.Replay.Run(Path.Combine(_folder, "run.json"), new RunOptions()).IsSame);
    }

    [Fact]
    public void A_host_that_a_moment_names_is_renamed_with_the_others_when_a_run_shrinks()
    {
        var fault = FaultChoice.Parse(Write("plan.yaml",
            "faults:\n  - {kind: crash, start: 3s, end: 9s, nodes: [n1], when: {event: message, node: n2, peer: n3}}\n")).Plan!.Faults;

        var renamed = Workbench.Shrinking.HostNames.Rename(fault, static host => host.Number == 3 ? Model.Nodes.NodeId.Node(4) : host);

        Assert.Equal("message from n2 to n4", renamed.Single().When!.ToString());
        Assert.Empty(Workbench.Shrinking.HostNames.Rename(fault, static host => host.Number == 3 ? null : host));
    }

    [Fact]
    public void A_file_may_list_the_faults_themselves()
    {
        var choice = FaultChoice.Parse(Write("plan.yaml",
            "faults:\n  - {kind: crash, start: 9s, end: 10s, nodes: [n1]}\n  - {kind: pause, start: 3s, end: 4s, nodes: [n2]}\n"));

        Assert.Equal(["pause", "crash"], choice.Plan!.Faults.Select(static fault => fault.Kind));
        Assert.Equal([(3L, 2), (2L, 1)], choice.Plan.Places.Select(static place => (place.Line, place.Number)));
    }

    [Fact]
    public void A_scenario_names_a_profile_or_writes_it_out()
    {
        Write("mine.yaml", "kinds: {crash: }\n");

        var named = Scenario("faults: clock,partition");
        var file = Scenario("faults: mine.yaml");
        var swarm = Scenario("faults: {profile: all, swarm: true}");
        var written = Scenario("faults: {swarm: true, quiet: 30s, kinds: {loss: {pause: 5s}, crash: }}");

        Assert.Equal(("clock,partition", null, false), (named.Faults, named.Profile, named.Swarm));
        Assert.Equal(["crash"], file.Profile!.Kinds.Keys);
        Assert.Equal(("all", null, true), (swarm.Faults, swarm.Profile, swarm.Swarm));
        Assert.Equal(TimeSpan.FromSeconds(5), written.Profile!.Kinds["loss"]!.Pause);
        Assert.Equal((TimeSpan.FromSeconds(30), true), (written.Profile.Quiet, written.Swarm));
    }

    [Fact, Slow]
    public void In_a_swarm_a_seed_says_which_kinds_it_has_on_and_repeats_itself()
    {
        var report = Run(Settings with { Swarm = true, Seed = 4 });
        var setup = RunSetup.Create(Settings with { Swarm = true, Seed = 4 });

        Assert.Equal(Swarm.Of(FaultKinds.OfProfile("all", new FaultTolerance { DamagedDisks = 2 }), 4).Select(static kind => kind.Name), report.Swarm);
        Assert.Subset(report.Swarm!.ToHashSet(), report.FaultKinds.Select(static kind => kind.Kind).ToHashSet());
        Assert.Equal("faultline run kv-paxos --seed 4 --for 60s --swarm", report.Command);
        Assert.Equal(report.TraceHash, Run(Settings with { Swarm = true, Seed = 4 }).TraceHash);
        Assert.Equal(report.Swarm, RunSummary.From(report).Swarm);

        // A replay has the plan, and still knows which kinds were enabled.
        Assert.Equal(report.Swarm, Runner.Run(RunSetup.Create(setup.Settings, setup.Plan), new RunOptions()).Report.Swarm);
    }

    [Fact]
    public void A_swarm_leaves_the_faults_of_the_kinds_that_are_on_as_they_were()
    {
        var swarm = RunSetup.Create(Settings with { Swarm = true, Seed = 4 });
        var all = RunSetup.Create(Settings with { Seed = 4 });

        var on = swarm.Kinds.Select(static kind => kind.Name).ToHashSet();
        Assert.Equal(all.Plan.Faults.Where(fault => on.Contains(fault.Kind)).Select(static fault => fault.ToString()), swarm.Plan.Faults.Select(static fault => fault.ToString()));
    }

    [Fact]
    public void A_campaign_counts_in_how_many_seeds_a_kind_was_on()
    {
        var settings = Settings with { Swarm = true, Duration = TimeSpan.FromSeconds(20), Faults = "crash,loss" };
        var campaign = Campaign.Run(settings, new CampaignSeeds(1, 12), cancellation: TestContext.Current.CancellationToken);

        Assert.Equal(campaign.Runs.Count(static run => run.Swarm!.Contains("crash")), campaign.SeedsWith("crash"));
        Assert.InRange(campaign.SeedsWith("crash"), 3, 11);
        Assert.Equal(12, campaign.Runs.Count(static run => run.Swarm!.Count > 0));
    }

    private static RunReport Run(RunSettings settings) => Runner.Run(RunSetup.Create(settings), new RunOptions()).Report;

    private RunSettings Scenario(string faults) =>
        Workbench.Scenarios.Scenario.Read(Write("scenario.yaml", $"system: kv-paxos\n{faults}\n")).Settings;

    private string Write(string name, string text)
    {
        var path = Path.Combine(_folder, name);
        File.WriteAllText(path, text);
        return path;
    }
}
