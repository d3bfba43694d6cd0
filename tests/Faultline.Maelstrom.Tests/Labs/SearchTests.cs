using Faultline.Maelstrom.Labs;
using Faultline.Maelstrom.Labs.Searching;
using Faultline.Model.Nodes;
using Faultline.Model.Systems;
using Faultline.Simulation.Faults;

namespace Faultline.Maelstrom.Tests.Labs;

/// <summary>What the search learns of a solution, and the runs that it writes for it.</summary>
public sealed class SearchTests
{
    private const string Paxos = "0.1 n1 sends n1 prepare; 0.2 n1 sends n2 prepare; 5.2 n2 writes; 5.3 n2 syncs; "
        + "5.5 n2 sends n1 promise; 10.6 n1 sends n2 accept; 15.9 n2 sends n1 accepted; 21 n1 sends c1 propose_ok";

    private const string Relay = "0.1 n1 sends n2 relay; 0.2 n1 sends c1 post_ok; 5.2 n2 sends n1 ack";
    private const string Gossip = "0.1 n1 sends c1 post_ok; 2000 n1 sends n2 all";

    public static MatrixTheoryData<string, string> Designs { get; } = new(Lab.Names, [Paxos, Relay, Gossip]);

    [Theory]
    [InlineData(Paxos, 5, 7, false)]
    [InlineData(Relay, 3, 3, false)]
    [InlineData(Gossip, 2, 1, true)]
    [InlineData("0.1 n1 writes", 8, 1, false)]
    public void A_survey_shows_waves_points_and_heartbeats(string steps, int waves, int points, bool isRestless)
    {
        var conduct = Learn(steps);

        Assert.Equal((waves, points, isRestless), (conduct.Waves, conduct.Points.Count, conduct.IsRestless));
    }

    [Fact]
    public void The_power_fails_after_each_kind_of_message_and_in_both_turns()
    {
        var duels = Duels.AtSends(Learn(Paxos)).ToList();

        string[] types = ["prepare", "promise", "accept", "accepted", "propose_ok"];
        Assert.Equal(types, TypesOf(duels.Select(static duel => duel.First)));
        Assert.Equal(types, TypesOf(duels.Select(static duel => duel.Second)));

        static IEnumerable<string> TypesOf(IEnumerable<Turn> turns) =>
            turns.Select(static turn => turn.PowerLoss).OfType<SendPoint>().Select(static send => send.Type).Distinct();
    }

    [Theory, Slow, MemberData(nameof(Designs))]
    public void Its_runs_can_happen_and_keep_what_the_tasks_promise(string lab, string steps)
    {
        var runs = Lab.Find(lab)!.Searches.SelectMany(search => search.WriteRuns(Learn(steps), Seeds.First));

        Assert.All(runs.Select(static run => run.Schedule), static run =>
        {
            Assert.Null(new FaultPlan(run.Faults).Validate(Cluster.Create(run.Nodes.Count, 1, new([]))));
            Assert.DoesNotContain(run.Faults, static fault => fault is CrashFault);
            Assert.InRange(run.Operations.Count(static one => one.Operation is PostMessage), 0, 50);
            Assert.InRange(run.Operations.Count(static one => one.Operation is SubmitBlock), 0, 30);
            if (run.Workload is ReplicatedStoreWorkload) Assert.InRange(run.Operations.Count, 1, 70);
        });
    }

    private static Conduct Learn(string steps) => Conduct.Learn([(TimeSpan.Zero, NodeId.Node(1))], Steps.Parse(steps));
}
