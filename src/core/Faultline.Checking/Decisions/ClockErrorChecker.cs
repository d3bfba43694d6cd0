using System.Globalization;
using Faultline.Checking.Verdicts;

namespace Faultline.Checking.Decisions;

/// <summary>Checks that no clock's error exceeds the bound that its node claims.</summary>
/// <remarks>
/// Errors are measured against the reference clocks. Without reference clocks, the clocks of the nodes are compared with each other. Faults
/// can make references wrong; readings taken while most references are wrong, or were shortly before, are not judged.
/// </remarks>
/// <param name="epoch">The correct time at the start of the run.</param>
/// <param name="driftPerMillion">
/// The maximum clock drift, in parts per million. It matters because two clocks are never read at the same moment.
/// </param>
public sealed class ClockErrorChecker(DateTimeOffset epoch, int driftPerMillion) : INodeEventChecker
{
    /// <summary>The time that a node may rely on a reference's answer, in seconds.</summary>
    private const int Memory = 60;

    private static readonly TimeSpan Together = TimeSpan.FromSeconds(1);

    /// <summary>The maximum total rounding error.</summary>
    private static readonly TimeSpan Rounding = TimeSpan.FromMicroseconds(1);

    private readonly List<Reading> _readings = [];

    /// <summary>The largest error of each reference in each second.</summary>
    private readonly SortedDictionary<NodeId, SortedDictionary<int, TimeSpan>> _references = [];

    /// <inheritdoc />
    public void Observe(NodeId node, TimeSpan time, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind != NodeEventKind.ClockShown) return;
        var error = new TimeSpan(nodeEvent.Index - epoch.UtcTicks) - time;
        if (nodeEvent.Text == NodeEvent.ReferenceClock)
        {
            if (!_references.TryGetValue(node, out var seconds)) _references.Add(node, seconds = []);
            var second = (int)time.TotalSeconds;
            if (error.Duration() >= seconds.GetValueOrDefault(second)) seconds[second] = error.Duration();
        }
        else if (nodeEvent.Digest != ulong.MaxValue)
        {
            _readings.Add(new Reading(node, time, error, new TimeSpan((long)nodeEvent.Digest), nodeEvent.Text));
        }
    }

    /// <inheritdoc />
    public CheckResult Conclude(History history)
    {
        var finding = new Finding();
        var last = new Dictionary<(string Group, NodeId Node), Reading>();
        (TimeSpan Off, Reading Reading)? largest = null;
        var without = 0L;
        foreach (var reading in _readings)
        {
            if (reading.Group is null)
            {
                if (AreReferencesRight((int)reading.Time.TotalSeconds)) Look(reading, reading.Error.Duration(), reading.Bound, "the time");
                else without++;
                continue;
            }

            foreach (var other in last.Values.Where(other => other.Group == reading.Group && other.Node != reading.Node))
            {
                var apart = reading.Time - other.Time;
                if (apart > Together) continue;
                var drift = new TimeSpan(apart.Ticks * 2 * driftPerMillion / 1_000_000);
                Look(reading, (reading.Error - other.Error).Duration(), reading.Bound + other.Bound + drift, $"the clock of {other.Node}");
            }

            last[(reading.Group, reading.Node)] = reading;
            if (last.Count > 1000) last = last.Where(entry => reading.Time - entry.Value.Time <= Together).ToDictionary();
        }

        return finding.Conclude(
            _readings.Count == without ? "no node claimed an error bound while most references were right" : null,
            $"{Figures.Count(_readings.Count - without, "reading")}"
                + (without > 0 ? $"; {Figures.Count(without)} more ignored because most references were wrong" : "")
                + (largest is var (off, at) ? $", at most {Milliseconds(off)} off ({at.Node} at {Words.Seconds(at.Time)})" : ""));

        void Look(in Reading reading, TimeSpan off, TimeSpan bound, string what)
        {
            if (largest is null || off > largest.Value.Off) largest = (off, reading);
            if (off <= bound + Rounding) return;
            finding.Add(reading.Time, !finding.IsFirst ? null
                : $"at {Words.Seconds(reading.Time)}, the clock of {reading.Node} is {Milliseconds(off)} off {what}, but its "
                    + $"claimed error bound is {Milliseconds(bound)}");
        }
    }

    /// <summary>Whether most references have been right for as long as a node may rely on their answers.</summary>
    private bool AreReferencesRight(int second)
    {
        var right = _references.Values.Count(seconds =>
            Enumerable.Range(second - Memory, Memory + 2).All(at => seconds.GetValueOrDefault(at) <= Rounding));
        return _references.Count == 0 || 2 * right > _references.Count;
    }

    private static string Milliseconds(TimeSpan time) => time.TotalMilliseconds.ToString("#,0.###", CultureInfo.InvariantCulture) + " ms";

    private readonly record struct Reading(NodeId Node, TimeSpan Time, TimeSpan Error, TimeSpan Bound, string? Group);
}
