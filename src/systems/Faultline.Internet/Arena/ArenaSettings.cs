using Faultline.Internet.Arena.Rules;
using Faultline.Internet.Arena.Wire;

namespace Faultline.Internet.Arena;

/// <summary>The validated options of <see cref="ArenaSystem"/>.</summary>
internal sealed class ArenaSettings(SystemOptions options)
{
    public const string LostBaseline = "lost-baseline";
    public const string SkippedReplay = "skipped-replay";
    public const string StalePlayers = "stale-players";

    public const string Speed = "speed";
    public const string FireRate = "fire-rate";
    public const string ViewTime = "view-time";

    private const int LongestDelay = InputWire.LongestDelay * 1000 / ArenaRules.Rate;

    public static IReadOnlyList<SystemOption> Options { get; } =
    [
        new("prediction", "on", "whether players see their own steps at once, before the server has confirmed them", "on", "off"),
        new("reconciliation", "on", "whether players replay unacknowledged inputs on the server's state", "on", "off"),
        new("interpolation", "on", "whether players see others a little late, but moving smoothly", "on", "off"),
        new("lag-compensation", "on", "whether the server judges a shot by what the shooter saw", "on", "off"),
        new("view-delay", "100", $"how late players see others with interpolation, in milliseconds; at most {LongestDelay}"),
        new("snapshot-ticks", "3", "ticks between snapshots, at 64 ticks/s"),
        new("cheat", "none", "how the last player cheats", "none", Speed, FireRate, ViewTime),
        new("cheat-checks", "on", "whether the server bounds speed, fire rate and claimed view times", "on", "off"),
        new("mistake", "none", "plant a bug, to see the checks find it",
            "none", LostBaseline, SkippedReplay, StalePlayers),
    ];

    public bool Predicts { get; } = options.IsOn("prediction");

    public bool Reconciles { get; } = options.IsOn("reconciliation") && options["mistake"] != SkippedReplay;

    public bool Interpolates { get; } = options.IsOn("interpolation");

    public bool Compensates { get; } = options.IsOn("lag-compensation");

    /// <summary>
    /// The interpolation delay for other players, in ticks; the latency comes on top. Rounded up, so that the loss of a single snapshot is
    /// never visible.
    /// </summary>
    public int Delay { get; } =
        options.IsOn("interpolation") ? ((options.Number("view-delay", 0, LongestDelay) * ArenaRules.Rate) + 999) / 1000 : 0;

    public int SnapshotEvery { get; } = options.Number("snapshot-ticks", 1, ArenaRules.Rate);

    public string Cheat { get; } = options["cheat"];

    public bool Checks { get; } = options.IsOn("cheat-checks");

    public string Mistake { get; } = options["mistake"];
}
