using Faultline.Internet.Gossip;
using Faultline.Internet.Gossip.Kademlia;
using Faultline.Internet.Gossip.Overlay;
using Faultline.Internet.Gossip.Wire;
using Faultline.Model.Nodes;
using Faultline.Model.Randomness;
using Faultline.Model.Systems;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Worlds;
using Faultline.Systems.Tests.Sweeps;
using Faultline.Workbench.Runs;

namespace Faultline.Internet.Tests.Gossip;

/// <summary>Published and computed figures, each with its tolerance.</summary>
public sealed class NumbersTests
{
    /// <summary>
    /// The mean number of rounds until all nodes know, if each node calls one random other per round. The model predicts it for one packet
    /// per period.
    /// </summary>
    [Theory]
    [InlineData(100, true, false, 12.3)]
    [InlineData(100, false, true, 9.8)]
    [InlineData(100, true, true, 6.5)]
    [InlineData(1_000, true, false, 18.1)]
    [InlineData(1_000, false, true, 13.8)]
    [InlineData(1_000, true, true, 9.1)]
    [InlineData(10_000, true, false, 23.6)]
    [InlineData(10_000, false, true, 17.3)]
    [InlineData(10_000, true, true, 11.7)]
    public void A_rumour_takes_a_number_of_rounds_that_grows_with_the_logarithm(int nodes, bool pushes, bool pulls, double expected)
    {
        var (random, runs, rounds) = (new Prng(1), 400_000 / nodes, 0);
        for (var run = 0; run < runs; run++)
        {
            var (knows, count) = (new bool[nodes], 1);
            for (knows[0] = true; count < nodes; rounds++)
            {
                var before = (bool[])knows.Clone();
                for (var node = 0; node < nodes; node++)
                {
                    var other = (node + 1 + random.Below(nodes - 1)) % nodes;
                    var learns = pushes && before[node] && !knows[other] ? other : pulls && before[other] && !knows[node] ? node : -1;
                    if (learns < 0) continue;
                    knows[learns] = true;
                    count++;
                }
            }
        }

        Assert.Equal(expected, rounds / (double)runs, expected * 0.04);
    }

    /// <summary>With random targets, a member is first probed in the second period, on average: e / (e - 1).</summary>
    [Fact]
    public void The_first_probe_of_a_dead_member_comes_after_1_58_periods()
    {
        var system = new GossipSystem();
        var world = new StillWorld(system, Cluster.Create(100, 0, new SystemOptions(system.Options, new Dictionary<string, string> { ["know"] = "all" })));
        var probes = Enumerable.Range(0, 101).Select(static _ => new List<double>()).ToArray();
        world.IsLost = (_, to, message) =>
        {
            if (message is Ping) probes[to.Number].Add(world.Now.TotalSeconds);
            return false;
        };

        world.Pass(TimeSpan.FromSeconds(120));

        double[] periods = [.. from of in probes.Skip(1) from start in Enumerable.Range(5, 100) select Math.Ceiling(of.First(time => time > start) - start)];
        Assert.Equal(Math.E / (Math.E - 1), periods.Average(), 0.08);
    }

    /// <summary>Five agents of Serf with its local profile, one of them killed: suspected after 2 to 3 s, failed everywhere after 5 to 6 s.</summary>
    [Fact]
    public void A_crash_is_noticed_as_soon_as_by_serf()
    {
        var (suspected, dead) = (new List<double>(), new List<double>());
        for (var seed = 1UL; seed <= 20; seed++)
        {
            var start = TimeSpan.FromSeconds(20 + (seed * 0.05));
            var watch = new DeathWatch(NodeId.Node(5), start);
            var settings = Sweep.Of(
                "gossip", ("timeout", "200"), ("helpers", "1"), ("spread-every", "100"), ("suspicion", "3"), ("sync", "15000")) with
            { Nodes = 5, Seed = seed };
            var plan = new FaultPlan([new CrashFault { Start = start, End = settings.Duration, Forever = true, Nodes = [NodeId.Node(5)] }]);
            Runner.Run(RunSetup.Create(settings, plan), new RunOptions { Observer = watch });
            suspected.Add(watch.Suspected!.Value.TotalSeconds);
            dead.Add(watch.Deaths.Values.Max().TotalSeconds);
            Assert.Equal(4, watch.Deaths.Count);
        }

        Assert.InRange(suspected.Average(), 1.5, 3);
        Assert.InRange(dead.Average(), 4.5, 6.5);
    }

    /// <summary>Lifeguard promises at least fifty times fewer false reports of dead members.</summary>
    [Fact]
    public void Lifeguard_avoids_nearly_all_false_deaths()
    {
        Assert.True(FalseDeaths("off") > 50 * Math.Max(1, FalseDeaths("on")));

        static int FalseDeaths(string lifeguard)
        {
            var settings = Sweep.Of("gossip", ("lifeguard", lifeguard)) with { Duration = TimeSpan.FromMinutes(5) };
            var cut = NodeId.Node(7);
            var watch = new FalseDeathWatch(cut);
            var plan = new FaultPlan([.. Enumerable.Range(0, 4).Select(turn => new LossFault
            {
                Start = TimeSpan.FromSeconds(20 + (40 * turn)), End = TimeSpan.FromSeconds(35 + (40 * turn)), Node = cut, Chance = Chance.Always,
            })]);
            Runner.Run(RunSetup.Create(settings, plan), new RunOptions { Observer = watch });
            return watch.Count;
        }
    }

    /// <summary>Full tables, k = 20: rounds until the closest node is known, and calls until all of the closest have answered.</summary>
    [Theory, Slow]
    [InlineData(1_000, 0.88, 21)]
    [InlineData(10_000, 1.41, 23)]
    [InlineData(100_000, 1.89, 25)]
    public void Kademlia_finds_the_closest_node_within_two_rounds(int nodes, double expectedRounds, double expectedCalls)
    {
        const int searches = 300;
        var network = new FullNetwork(nodes);
        var (random, rounds, calls) = (new Prng(1), 0, 0);
        for (var i = 0; i < searches; i++)
        {
            var target = PeerId.From($"key {i}");
            var (search, closest) = (new ClosestSearch(target, GossipSettings.DefaultWidth), network.ClosestTo(target));
            foreach (var known in network.Answer(network.At(random.Below(nodes)), target)) search.Add(known);
            for (var isFound = false; ;)
            {
                isFound |= search.Closest[0] == closest;
                NodeId[] asked = [.. Enumerable.Range(0, KademliaNode.Parallel).Select(_ => search.Next()).Where(static node => !node.IsNone)];
                if (asked.Length == 0) break;
                if (!isFound) rounds++;
                foreach (var known in asked.SelectMany(node => network.Answer(node, target))) search.Add(known);
            }

            calls += search.Calls;
        }

        Assert.Equal(expectedRounds, rounds / (double)searches, 0.12);
        Assert.Equal(expectedCalls, calls / (double)searches, 1.5);
    }

    [Theory]
    [InlineData(0, 0.301)]
    [InlineData(1, 0.7995)]
    [InlineData(3, 2.8697)]
    [InlineData(5.61, 8)]
    [InlineData(-3, 0.000587)]
    public void Phi_is_8_where_a_gap_is_5_61_deviations_above_the_mean(double deviations, double phi) =>
        Assert.Equal(phi, PhiDetector.Phi(deviations), Math.Max(0.00001, phi / 500));

    /// <summary>HyParView stays connected when four fifths of all nodes fail at once.</summary>
    [Theory, Slow]
    [InlineData("timeout")]
    [InlineData("phi")]
    public void Announcements_reach_all_survivors_when_four_nodes_in_five_fail(string detector)
    {
        var settings = Sweep.Of("gossip", ("protocol", "plumtree"), ("detector", detector), ("seeds", "20")) with { Nodes = 100, Duration = TimeSpan.FromMinutes(4) };
        var crash = new CrashFault
        {
            Start = TimeSpan.FromSeconds(60),
            End = settings.Duration,
            Forever = true,
            Nodes = [.. Enumerable.Range(0, 100).Where(static n => n % 5 != 0).Select(static n => NodeId.Node(n + 1))],
        };

        var report = Runner.Run(RunSetup.Create(settings, new FaultPlan([crash])), new RunOptions()).Report;

        Assert.Equal(Checking.Verdicts.Verdict.Held, report.Promises.Single(static promise => promise.Name == "same-news").Result.Verdict);
    }

    private sealed class DeathWatch(NodeId victim, TimeSpan start) : WorldObserver
    {
        public TimeSpan? Suspected { get; private set; }

        public Dictionary<NodeId, TimeSpan> Deaths { get; } = [];

        public override void OnNodeEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
        {
            if (nodeEvent.Digest != (ulong)victim.Number || node == victim) return;
            if (nodeEvent.Text == GossipEvents.Accusation) Suspected ??= time - start;
            if (nodeEvent.Text == GossipEvents.State && Claim.StateOf(nodeEvent.Index) == MemberState.Dead) Deaths.TryAdd(node, time - start);
        }
    }

    private sealed class FalseDeathWatch(NodeId cut) : WorldObserver
    {
        public int Count { get; private set; }

        public override void OnNodeEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
        {
            if (node == cut || nodeEvent.Digest == (ulong)cut.Number || nodeEvent.Text != GossipEvents.State) return;
            if (Claim.StateOf(nodeEvent.Index) == MemberState.Dead) Count++;
        }
    }

    /// <summary>Nodes with full tables: up to k random others for each number of common bits.</summary>
    private sealed class FullNetwork
    {
        private readonly (PeerId Place, NodeId Node)[] _nodes;

        public FullNetwork(int nodes)
        {
            _nodes = [.. Enumerable.Range(1, nodes).Select(static number => (PeerId.From(NodeId.Node(number)), NodeId.Node(number)))];
            Array.Sort(_nodes, static (one, other) => one.Place.CompareTo(other.Place));
        }

        public NodeId At(int index) => _nodes[index].Node;

        public NodeId ClosestTo(PeerId target) => _nodes.MinBy(node => node.Place.DistanceTo(target)).Node;

        public IEnumerable<NodeId> Answer(NodeId node, PeerId target)
        {
            var (place, random) = (PeerId.From(node), new Prng((ulong)node.Number));
            var (low, high, known) = (0, _nodes.Length, new List<NodeId>());
            while (high - low > 1)
            {
                // Within these bounds, all nodes have the same number of bits in common with this one; the next bit halves them.
                var common = _nodes[low].Place.CommonBits(_nodes[high - 1].Place);
                var (from, to) = (low, high);
                while (from < to)
                {
                    var middle = (from + to) / 2;
                    if (_nodes[low].Place.CommonBits(_nodes[middle].Place) > common) from = middle + 1;
                    else to = middle;
                }

                var isLow = place.CommonBits(_nodes[low].Place) > common;
                Draw(isLow ? from : low, isLow ? high : from);
                (low, high) = isLow ? (low, from) : (from, high);
            }

            return known.OrderBy(other => PeerId.From(other).DistanceTo(target)).Take(GossipSettings.DefaultWidth);

            void Draw(int first, int end)
            {
                if (end - first <= GossipSettings.DefaultWidth) known.AddRange(_nodes[first..end].Select(static other => other.Node));
                else known.AddRange(Enumerable.Range(0, 2 * GossipSettings.DefaultWidth).Select(_ => _nodes[first + random.Below(end - first)].Node).Distinct().Take(GossipSettings.DefaultWidth));
            }
        }
    }
}
