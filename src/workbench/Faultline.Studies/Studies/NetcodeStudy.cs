using Faultline.Internet.Arena;
using Faultline.Internet.Arena.Rules;
using Faultline.Model.Operations;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Networks;
using Faultline.Simulation.Worlds;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Studies;

/// <summary>Plays the shooter over the same bad network with each technique on and off, and with cheats.</summary>
public static class NetcodeStudy
{
    private const int Players = 8;
    private const int ShotsPerSecond = 2;

    /// <summary>The rate of shots in games that compare kills.</summary>
    private const int AttacksPerSecond = 8;

    private static readonly TimeSpan Min = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Max = TimeSpan.FromHours(1);

    /// <summary>75 ms each way with 10 ms of jitter, and 5% are lost.</summary>
    private static readonly LatencyRange Latency = new(TimeSpan.FromMilliseconds(65), TimeSpan.FromMilliseconds(85));
    private static readonly Chance Loss = Chance.Percent(5);

    private static readonly (string Name, string[] Off)[] Variants =
    [
        ("all techniques", []), ("no prediction", ["prediction"]), ("no reconciliation", ["reconciliation"]),
        ("no interpolation", ["interpolation"]), ("no lag compensation", ["lag-compensation"]),
        ("none", ["prediction", "reconciliation", "interpolation", "lag-compensation"]),
    ];

    private static readonly string[] Cheats = ["speed", "fire-rate", "view-time"];

    private static readonly string[] ChecksOnAndOff = ["on", "off"];

    /// <summary>Plays all games.</summary>
    /// <param name="duration">The length of each, in virtual time.</param>
    /// <param name="progress">
    /// Called after each game with its name, the number of games so far and their total number; null for none.
    /// </param>
    /// <param name="cancellation">Stops it; it then throws <see cref="OperationCanceledException"/>.</param>
    /// <returns>The report; the same whatever the number of threads.</returns>
    /// <exception cref="BadInputException">The games would be too short or too long.</exception>
    public static NetcodeReport Run(
        TimeSpan duration, Action<string, int, int>? progress = null, CancellationToken cancellation = default)
    {
        if (duration < Min || duration > Max) throw new BadInputException("--for must be from 30s to 1h");
        (string Name, Dictionary<string, string> Options)[] games =
        [
            .. Variants.Select(static variant => (variant.Name, variant.Off.ToDictionary(static name => name, static _ => "off"))),
            .. Cheats.SelectMany(static cheat => ChecksOnAndOff.Select(checks =>
                (cheat, new Dictionary<string, string> { ["cheat"] = cheat, ["cheat-checks"] = checks }))),
        ];
        var played = Threads.Select(
            games, Environment.ProcessorCount, game => Play(SettingsOf(duration, game.Options), cancellation),
            (game, done, total) => progress?.Invoke(game.Name, done, total));
        return new NetcodeReport(
            duration, Players, [.. Variants.Select((variant, place) => played[place].Row(variant.Name, duration))],
            [
                .. Cheats.Select((cheat, place) =>
                {
                    var first = Variants.Length + (2 * place);
                    return new CheatRow(cheat, played[first].Advantage, played[first + 1].Advantage);
                }),
            ],
            Watch(SettingsOf(Min, []), cancellation));
    }

    private static RunSettings SettingsOf(TimeSpan duration, Dictionary<string, string> options) => RunSetup.DefaultsOf("arena") with
    {
        Clients = Players,
        Rate = options.ContainsKey("cheat") ? AttacksPerSecond : ShotsPerSecond,
        Duration = duration,
        Latency = Latency,
        Options = options,
    };

    private static RunSetup SetupOf(RunSettings settings) => RunSetup.Create(
        settings, new FaultPlan([new LossFault { Start = TimeSpan.FromMilliseconds(1), End = settings.Duration, Chance = Loss }]));

    private static Game Play(RunSettings settings, CancellationToken cancellation)
    {
        var game = new Game();
        var report = Runner.Run(SetupOf(settings), new RunOptions { Observer = game, Cancellation = cancellation }).Report;
        ShotResult[] shots = [.. report.History.Entries.Select(static entry => entry.Result).OfType<ShotResult>()];
        game.Hits = shots.Length == 0 ? 0 : shots.Count(static shot => shot.Hits) / (double)shots.Length;
        return game;
    }

    /// <summary>Follows a player who keeps running for a second, as the server and another player see them.</summary>
    private static IReadOnlyList<SeenMoment> Watch(RunSettings settings, CancellationToken cancellation)
    {
        const int length = ArenaSight.Rate;
        var (world, _) = SetupOf(settings).Build(new RunOptions { Cancellation = cancellation });
        var moments = new List<ArenaSight>();
        for (var time = TimeSpan.Zero; time < settings.Duration; time += TimeSpan.FromSeconds(1) / ArenaSight.Rate)
        {
            world.RunUntil(time);
            if (ArenaSight.Of(world.NodeOn(NodeId.Node(1)), world.NodeOn(NodeId.Client(1))) is { } sight) moments.Add(sight);
            else moments.Clear();
            if (moments.Count < length) continue;
            var (x, y) = (moments[^1].Server.X - moments[^length].Server.X, moments[^1].Server.Y - moments[^length].Server.Y);
            var isAcross = Math.Abs(x) > Math.Abs(y);
            if (Math.Abs(isAcross ? x : y) < length * ArenaSight.Step * 3 / 4) continue;

            // From the first place on, in the direction of the run.
            var (first, sign) = (moments[^length].Shown, Math.Sign(isAcross ? x : y));
            return
            [
                .. moments.TakeLast(length).Select((moment, tick) => new SeenMoment(
                    TimeSpan.FromSeconds(tick / (double)ArenaSight.Rate), Along(moment.Server), Along(moment.Newest), Along(moment.Shown))),
            ];

            double Along(Spot at) => sign * (isAcross ? at.X - first.X : at.Y - first.Y) / (double)ArenaSight.Unit;
        }

        return [];
    }

    /// <summary>The observations of a game.</summary>
    private sealed class Game : WorldObserver
    {
        private readonly List<long> _jumps = [];
        private readonly int[] _kills = new int[Players];
        private long _corrections;
        private long _bytes;
        private int _seconds;

        public double Hits { get; set; }

        /// <summary>The kills of the last player, who cheats, relative to the average of the others.</summary>
        public double Advantage => _kills[^1] / Math.Max(1, _kills.SkipLast(1).Average());

        public override void OnNodeEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
        {
            if (nodeEvent.Kind != NodeEventKind.Counted) return;
            switch (nodeEvent.Text)
            {
                case ArenaEvents.Corrected:
                    _corrections++;
                    break;
                case ArenaEvents.Jumped:
                    _jumps.Add(nodeEvent.Index);
                    break;
                case ArenaEvents.Sent:
                    _bytes += nodeEvent.Index;
                    _seconds++;
                    break;
                case ArenaEvents.Killed:
                    _kills[nodeEvent.Index]++;
                    break;
            }
        }

        public NetcodeRow Row(string name, TimeSpan duration)
        {
            _jumps.Sort();
            return new NetcodeRow(
                name, Hits, _corrections / duration.TotalSeconds / Players, Units(_jumps[_jumps.Count * 9 / 10]), Units(_jumps[^1]),
                _bytes / 1000.0 / Math.Max(1, _seconds));
        }

        private static double Units(long distance) => distance / (double)ArenaSight.Unit;
    }
}
