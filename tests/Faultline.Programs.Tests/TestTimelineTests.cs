using Faultline.Model.Nodes;
using Faultline.Model.Randomness;
using Faultline.Programs.Drivers;
using static Faultline.Programs.TestCommandKind;

namespace Faultline.Programs.Tests;

/// <summary>
/// The rules of test templates, with commands that only take time and containers that go down at random.
/// </summary>
public sealed class TestTimelineTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60), Patience = TimeSpan.FromSeconds(30);

    private static readonly TestCommand[] Commands =
    [
        .. from template in new[] { "a", "b" }
           from kind in Enum.GetValues<TestCommandKind>()
           from host in new[] { 1, 2 }
           select new TestCommand(NodeId.Node(host), template, kind, new ProgramOptions($"/{kind}{host}")),
    ];

    [Fact]
    public void Every_seed_obeys_the_rules_and_the_seeds_together_use_their_freedom()
    {
        var seen = new HashSet<string>();
        for (var seed = 1UL; seed <= 500; seed++)
        {
            var hosts = new Hosts(seed);
            var runs = hosts.Run(script: null);

            Assert.Single(runs.DistinctBy(static run => run.Command.Template));
            Assert.Same(runs[0], Assert.Single(runs, static run => run.Command.Kind == First));
            Assert.All(runs, static run => Assert.NotNull(run.End));
            Assert.All(hosts.Together, static pair => Assert.True(MayMeet(pair.One, pair.Other), $"{pair}"));
            if (runs.Any(static run => run.Command.Kind == SingletonDriver))
                Assert.Single(runs, static run => run.Command.IsDriver);
            Assert.DoesNotContain(runs.SkipLast(1), static run => run.Command.IsEnding);
            Assert.InRange(hosts.MostAtOnce, 1, 2 * TestTimeline.MaxRunning);
            if (runs[^1].Command.IsEnding) Assert.Contains(runs, static run => run.Command.IsDriver);
            if (runs[^1].Command.IsEnding) Assert.True(hosts.FaultsStopped <= runs[^1].Start);
            if (runs[^1].Command.Kind == Finally) Assert.All(runs, static run => Assert.Equal(0, run.ExitCode));
            seen.UnionWith(
                runs.Select(static run => run.Command.Name).Concat(hosts.Together.Select(static pair => $"{pair}")));
            if (hosts.MostAtOnce >= 16) seen.Add("many");
        }

        Assert.Superset(
            Commands.Select(static command => command.Name).Append("many")
                .Concat(new[] { ParallelDriver, SerialDriver, SingletonDriver, Anytime }.Select(static kind =>
                    $"{(kind, Anytime)}"))
                .Append($"{(ParallelDriver, ParallelDriver)}").ToHashSet(),
            seen);
    }

    [Fact]
    public void The_starts_of_a_run_repeat_it_as_a_script()
    {
        for (var seed = 1UL; seed <= 50; seed++)
        {
            var drawn = new Hosts(seed) { Crashes = false }.Run(script: null);

            var scripted = new Hosts(seed) { Crashes = false }.Run(
                [.. drawn.Select(static run => new TestStep(run.Start, run.Command))]);

            Assert.Equal(drawn.Select(static run => run.Command), scripted.Select(static run => run.Command));
        }
    }

    [Fact]
    public void A_script_keeps_the_first_command_and_has_no_ending_without_a_driver()
    {
        var runs =
            new Hosts(1).Run([new(TimeSpan.FromSeconds(50), Commands.First(static one => one.Kind == Eventually))]);

        Assert.Equal(First, Assert.Single(runs).Command.Kind);
    }

    private static bool MayMeet(TestCommandKind one, TestCommandKind other) => (one, other)
        is (ParallelDriver, ParallelDriver) or (ParallelDriver or SerialDriver or SingletonDriver or Anytime, Anytime);

    private sealed class Hosts(ulong seed) : ITestHosts
    {
        private readonly Prng _random = new(seed);
        private readonly PriorityQueue<Action, (TimeSpan, int)> _events = new();
        private readonly List<(TestCommand Command, Action Kill)> _running = [];
        private readonly TimeSpan[] _downUntil = new TimeSpan[3];
        private int _count;

        public bool Crashes { get; init; } = seed % 2 == 0;

        public TimeSpan Now { get; private set; }

        public TimeSpan? FaultsStopped { get; private set; }

        public HashSet<(TestCommandKind One, TestCommandKind Other)> Together { get; } = [];

        public int MostAtOnce { get; private set; }

        public IReadOnlyList<TestCommandRun> Run(TestStep[]? script)
        {
            var timeline = new TestTimeline(Commands, script, new Prng(seed), this);
            timeline.Prepare(() =>
            {
                timeline.Begin(Limit, Patience);
                for (var i = 0; Crashes && i < 3; i++) At(_random.Between(Now, Limit), Crash);
            });
            while (!timeline.IsOver && _events.TryDequeue(out var action, out var time))
            {
                Now = time.Item1 > Now ? time.Item1 : Now;
                action();
            }

            Assert.True(timeline.IsOver);
            return timeline.Runs;
        }

        public void At(TimeSpan time, Action action) => _events.Enqueue(action, (time, _count++));

        public void StopFaults() => FaultsStopped = Now;

        public Action? Start(TestCommand command, Action<int?, string> ended)
        {
            if (Now < _downUntil[command.Host.Number]) return null;
            foreach (var (other, _) in _running)
                Together.Add(other.Kind < command.Kind ? (other.Kind, command.Kind) : (command.Kind, other.Kind));
            Action kill = null!;
            void End(int? exitCode)
            {
                if (_running.Remove((command, kill))) ended(exitCode, "");
            }

            kill = () => At(Now, () => End(null));
            _running.Add((command, kill));
            MostAtOnce = Math.Max(MostAtOnce, _running.Count);
            At(Now + _random.Between(TimeSpan.Zero, TimeSpan.FromSeconds(command.IsDriver && seed % 5 == 0 ? 100 : 3)),
                () => End(0));
            return kill;
        }

        private void Crash()
        {
            var host = NodeId.Node(1 + _random.Below(2));
            _downUntil[host.Number] = Now + TimeSpan.FromSeconds(5);
            foreach (var (_, kill) in _running.Where(one => one.Command.Host == host)) kill();
        }
    }
}
