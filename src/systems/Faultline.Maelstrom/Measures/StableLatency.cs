using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Measures;

/// <summary>
/// How long it takes until a value is there for good: from the moment at which somebody knows it to the last read that misses it.
/// </summary>
internal static class StableLatency
{
    /// <summary>Creates the guarantee.</summary>
    /// <param name="median">The longest median; zero for any.</param>
    /// <param name="longest">The longest time of a single value; zero for any.</param>
    public static CheckedPromise Guarantee(TimeSpan median, TimeSpan longest) => CheckedPromise.Create(
        "stable-latency",
        median == TimeSpan.Zero && longest == TimeSpan.Zero ? "values may take any time to reach everybody"
            : "values reach everybody within" + (median > TimeSpan.Zero ? $" {Words(median)} in the median" : "")
                + (median > TimeSpan.Zero && longest > TimeSpan.Zero ? " and" : "")
                + (longest > TimeSpan.Zero ? $" {Words(longest)} always" : ""),
        history => Check(Measure(history), median, longest));

    /// <summary>Gets the time of each value that is there for good, in ascending order.</summary>
    public static IReadOnlyList<TimeSpan> Measure(History history)
    {
        var known = new OrderedDictionary<string, KnownValue>(StringComparer.Ordinal);
        var answered = history.Entries.Where(static entry => entry.Outcome == OperationOutcome.Ok).ToList();
        foreach (var entry in answered)
            if (entry.Operation is SetAdd add) Know(add.Value, entry.Completed.Time);
        var reads = answered.Where(static entry => entry.Result is Elements).OrderByDescending(static read => read.Invoked.Time).ToList();
        foreach (var (number, read) in reads.Index())
        {
            foreach (var value in ((Elements)read.Result!).Values.Select(value => Know(value, read.Completed.Time)))
                if (value.LastReads == number) value.LastReads++;
        }

        return [.. known.Values.Where(static value => value.LastReads > 0).Select(LatencyOf).Order()];

        TimeSpan LatencyOf(KnownValue value) => value.LastReads < reads.Count && reads[value.LastReads].Invoked.Time > value.Since
            ? reads[value.LastReads].Invoked.Time - value.Since
            : TimeSpan.Zero;

        KnownValue Know(string text, TimeSpan time)
        {
            if (!known.TryGetValue(text, out var value)) known.Add(text, value = new KnownValue());
            if (time < value.Since) value.Since = time;
            return value;
        }
    }

    /// <summary>Gets the time within which a share of the values is there for good.</summary>
    public static TimeSpan Quantile(IReadOnlyList<TimeSpan> latencies, double share) =>
        latencies[Math.Min((int)(latencies.Count * share), latencies.Count - 1)];

    private static CheckResult Check(IReadOnlyList<TimeSpan> latencies, TimeSpan median, TimeSpan longest)
    {
        if (latencies.Count == 0) return new CheckResult(Verdict.Undecided, "no value was there for good");
        var (half, most) = (Quantile(latencies, 0.5), latencies[^1]);
        var words = $"median {Words(half)}, p95 {Words(Quantile(latencies, 0.95))}, p99 {Words(Quantile(latencies, 0.99))}, "
            + $"longest {Words(most)}";
        var isSlow = (median > TimeSpan.Zero && half > median) || (longest > TimeSpan.Zero && most > longest);
        return new CheckResult(isSlow ? Verdict.Broken : Verdict.Held, words);
    }

    private static string Words(TimeSpan time) => FormattableString.Invariant($"{time.TotalMilliseconds:0} ms");

    private sealed class KnownValue
    {
        /// <summary>When somebody first knew it.</summary>
        public TimeSpan Since { get; set; } = TimeSpan.MaxValue;

        /// <summary>How many of the last reads have all found it.</summary>
        public int LastReads { get; set; }
    }
}
