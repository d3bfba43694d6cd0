namespace Faultline.Programs.Probing;

/// <summary>Notices when one node retries without a pause, makes no progress, and does not stop by itself.</summary>
/// <remarks>To retry forever at a sane rate is correct, and so is a burst that sends a backlog.</remarks>
internal sealed class StormWatch
{
    /// <summary>A storm has so many attempts in each second, and ten times the most without faults.</summary>
    private const int MinRate = 200, Factor = 10;

    /// <summary>After so many failures in a row, nobody is just trying each item of a queue once.</summary>
    private const int MaxFailures = 5_000;

    /// <summary>A backlog of the longest outage is sent in a third of this many seconds.</summary>
    private const int MaxSeconds = 30;

    private long _attempts, _usualAttempts, _usualFailures, _failuresInARow;
    private CallCounts _counts;
    private int _failingSeconds, _busySeconds;

    /// <summary>Takes the totals of the node, once a second.</summary>
    /// <param name="totalAttempts">Its attempts to connect, and its failed lookups.</param>
    /// <param name="counts">What has become of its connections and calls.</param>
    /// <param name="stage">The stage of the run.</param>
    /// <returns>The words that follow the name of the node; null if there is no storm.</returns>
    public string? Poll(long totalAttempts, CallCounts counts, FaultStage stage)
    {
        var attempts = totalAttempts - _attempts;
        var connections = counts.Connections - _counts.Connections;
        var successes = counts.Successes - _counts.Successes;
        var failedCalls = Math.Max(0, counts.Calls - _counts.Calls - successes);
        var failures = Math.Max(0, attempts - connections) + failedCalls;
        var progress = Math.Max(successes, connections - failedCalls);
        _attempts = totalAttempts;
        _counts = counts;
        if (stage == FaultStage.Before)
        {
            _usualAttempts = Math.Max(_usualAttempts, attempts);
            _usualFailures = Math.Max(_usualFailures, failures);
            return null;
        }

        // Only a part of this second had the fault.
        var hasLastedUntilHealed = stage == FaultStage.JustEnded && _failingSeconds >= 2 && failures > MinRate / 4;
        if (hasLastedUntilHealed) return DescribeFailures();

        var isFailing = IsHigh(failures, _usualFailures) && failures > Factor * progress;
        _failingSeconds = isFailing ? _failingSeconds + 1 : 0;
        _failuresInARow = isFailing ? _failuresInARow + failures : 0;
        if (_failingSeconds >= 2 && _failuresInARow >= MaxFailures) return DescribeFailures();

        _busySeconds = IsHigh(attempts, _usualAttempts) ? _busySeconds + 1 : 0;
        return _busySeconds >= MaxSeconds ? Describe("connects", attempts, _usualAttempts) : null;
    }

    private static bool IsHigh(long rate, long usual) => rate > Math.Max(MinRate, Factor * usual);

    private static string Describe(string verb, long rate, long usual) =>
        $"retries without a pause: it {verb} {Figures.Count(rate)} times a second, against at most "
        + $"{Figures.Count(usual)} without faults";

    private string DescribeFailures() => Describe("fails", _failuresInARow / _failingSeconds, _usualFailures);
}

/// <summary>Where a second of a run lies, relative to its faults.</summary>
internal enum FaultStage { Before, During, JustEnded, After }
