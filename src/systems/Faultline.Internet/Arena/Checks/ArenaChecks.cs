using System.Globalization;
using Faultline.Checking.Verdicts;
using Faultline.Internet.Arena.Rules;
using Faultline.Internet.Shared;
using Faultline.Model.Operations;

namespace Faultline.Internet.Arena.Checks;

/// <summary>Checks that every player decodes each snapshot as the server encoded it. Also reports the hit rate and the bandwidth.</summary>
internal sealed class SameGame : RunCheck
{
    private long _looked;
    private long _bytes;
    private long _seconds;
    private long _behindCover;
    private long _wayBack;

    protected override void OnCounted(NodeId node, TimeSpan time, string text, in NodeEvent nodeEvent)
    {
        switch (text)
        {
            case ArenaEvents.Snapshots:
                _looked += nodeEvent.Index;
                break;
            case ArenaEvents.Diverged:
                Violations.Add(time, () => $"{node} has read another state than the server has written");
                break;
            case ArenaEvents.Sent:
                _bytes += nodeEvent.Index;
                _seconds++;
                break;
            case ArenaEvents.HitBehindCover:
                _wayBack += nodeEvent.Index;
                _behindCover++;
                break;
        }
    }

    public override CheckResult Conclude(History history)
    {
        var shots = history.Entries.Select(static entry => entry.Result).OfType<ShotResult>().ToArray();
        var hits = shots.Length == 0 ? "" : string.Create(
            CultureInfo.InvariantCulture, $"; {100.0 * shots.Count(static shot => shot.Hits) / shots.Length:0.#}% of shots hit");
        var bytes = _seconds == 0 ? "" : string.Create(
            CultureInfo.InvariantCulture, $"; {_bytes / 1000.0 / _seconds:0.0} kB/s to each player");
        var units = _wayBack / (double)ArenaRules.Unit / _behindCover;
        var cover = _behindCover == 0 ? "" : string.Create(
            CultureInfo.InvariantCulture,
            $"; {_behindCover:N0} hits behind cover, {units:0} units from where the target was by then");
        return Violations.Conclude(_looked, "snapshots" + hits + bytes + cover);
    }
}

/// <summary>
/// Checks that prediction never has to be corrected, and that other players move smoothly as long as snapshots arrive regularly. After a
/// gap they may jump, which is only reported.
/// </summary>
internal sealed class NoJumps : RunCheck
{
    /// <summary>A quarter of a player's width.</summary>
    private const int Max = ArenaRules.Radius / 2;

    private long _looked;
    private long _jump;
    private long _stutter;

    protected override void OnCounted(NodeId node, TimeSpan time, string text, in NodeEvent nodeEvent)
    {
        switch (text)
        {
            case ArenaEvents.Snapshots:
                _looked += nodeEvent.Index;
                break;
            case ArenaEvents.Jumped:
                _jump = Math.Max(_jump, nodeEvent.Index);
                break;
            case ArenaEvents.Stuttered:
                var (jump, other) = (nodeEvent.Index, NodeId.Client((int)nodeEvent.Digest + 1));
                _stutter = Math.Max(_stutter, jump);
                if (jump > Max) Add(time, $"{node} saw {other} jump by {Units(jump)} units");
                break;
            case ArenaEvents.Corrected:
                Add(time, $"{node} was moved by {Units(nodeEvent.Index)} units");
                break;
        }
    }

    public override CheckResult Conclude(History history) =>
        Violations.Conclude(
            _looked, $"snapshots; the largest jump was {Units(_stutter)} units, and {Units(_jump)} after a gap of more than 100 ms");

    private void Add(TimeSpan time, string what) => Violations.Add(time, () => $"at {Duration.Format(time)}, {what}");

    private static string Units(long distance) => (distance / (double)ArenaRules.Unit).ToString("0.#", CultureInfo.InvariantCulture);
}

/// <summary>Checks that a cheat does not get more kills than it would by playing well.</summary>
internal sealed class FairPlay(int players) : RunCheck
{
    /// <summary>The minimum number of kills for a verdict; with fewer, the outcome is mostly chance.</summary>
    private const int Min = 50;

    /// <summary>The maximum ratio of a cheat's kills to the mean of the others.</summary>
    private const int Max = 2;

    private readonly int[] _kills = new int[players];

    protected override void OnCounted(NodeId node, TimeSpan time, string text, in NodeEvent nodeEvent)
    {
        if (text == ArenaEvents.Killed) _kills[nodeEvent.Index]++;
    }

    public override CheckResult Conclude(History history)
    {
        var mean = _kills.SkipLast(1).DefaultIfEmpty().Average();
        var words = string.Create(
            CultureInfo.InvariantCulture, $"the cheat killed {_kills[^1]} others, and honest players {mean:0.#} each");
        var verdict = _kills.Sum() < Min ? Verdict.Undecided : _kills[^1] > Max * mean ? Verdict.Broken : Verdict.Held;
        return new CheckResult(verdict, words, []);
    }
}
