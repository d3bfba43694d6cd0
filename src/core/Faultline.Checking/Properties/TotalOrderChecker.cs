using Faultline.Checking.Graphs;
using Faultline.Checking.Verdicts;

namespace Faultline.Checking.Properties;

/// <summary>The messages that a receiver may miss.</summary>
public enum Gaps : byte
{
    /// <summary>Any messages, as long as the others arrive in the common order.</summary>
    Allowed,

    /// <summary>Only the last messages: its log is a prefix of every longer log.</summary>
    OnlyAtTheEnd,
}

/// <summary>Checks total order: all receivers get messages in the same order.</summary>
/// <remarks>
/// If gaps are allowed, one order of all messages must be consistent with every log; this also excludes cycles over three or more
/// receivers. Only the first delivery of a message to each receiver counts; see <see cref="NoDuplicatesChecker"/> for duplicates. The
/// evidence is in the message of the result, not in its operations.
/// </remarks>
public static class TotalOrderChecker
{
    /// <summary>Checks deliveries.</summary>
    /// <param name="logs">The deliveries of each receiver.</param>
    /// <param name="gaps">The messages that a receiver may miss.</param>
    /// <returns>The result.</returns>
    public static CheckResult Check(IReadOnlyList<DeliveryLog> logs, Gaps gaps = Gaps.Allowed)
    {
        ArgumentNullException.ThrowIfNull(logs);
        var broken = gaps == Gaps.OnlyAtTheEnd ? FindFork(logs) : FindCycle(logs);
        var count = logs.Sum(static log => (long)log.Deliveries.Count);
        return broken ?? new CheckResult(Verdict.Held, $"{Figures.Count(count, "delivery", "deliveries")} "
            + $"to {Figures.Count(logs.Count, "receiver")} are in the same order");
    }

    private static CheckResult? FindFork(IReadOnlyList<DeliveryLog> logs)
    {
        if (logs.MaxBy(static log => log.Deliveries.Count) is not { } longest) return null;
        foreach (var log in logs)
        {
            for (var i = 0; i < log.Deliveries.Count; i++)
            {
                var (one, other) = (log.Deliveries[i], longest.Deliveries[i]);
                if (one.Message == other.Message) continue;
                return new CheckResult(Verdict.Broken, $"as number {Figures.Count(i + 1)}, {log.Receiver} delivered {one.Message} at "
                    + $"{Words.Seconds(one.Time)}, but {longest.Receiver} delivered {other.Message} at {Words.Seconds(other.Time)}")
                {
                    ShownAt = one.Time > other.Time ? one.Time : other.Time,
                };
            }
        }

        return null;
    }

    // Each message has an edge to the next one in a log. A topological order of them is the common order.
    private static CheckResult? FindCycle(IReadOnlyList<DeliveryLog> logs)
    {
        var numbers = new Dictionary<string, int>(StringComparer.Ordinal);
        var steps = new List<Step>();
        for (var log = 0; log < logs.Count; log++)
        {
            var seen = new HashSet<int>();
            var before = -1;
            for (var place = 0; place < logs[log].Deliveries.Count; place++)
            {
                if (!numbers.TryGetValue(logs[log].Deliveries[place].Message, out var message))
                    numbers.Add(logs[log].Deliveries[place].Message, message = numbers.Count);
                if (!seen.Add(message)) continue;
                if (before >= 0) steps.Add(new Step(before, message, log, place));
                before = message;
            }
        }

        var cycle = ShortestCycle(new EdgeGraph<Step>(numbers.Count, steps));
        return cycle is null ? null : Describe(logs, numbers.Keys.ToArray(), cycle);
    }

    private static List<Step>? ShortestCycle(EdgeGraph<Step> graph)
    {
        List<Step>? shortest = null;
        foreach (var start in Enumerable.Range(0, graph.Nodes).Where(Components.Find(graph).IsCyclic))
        {
            var cycle = graph.Path(start, start);
            if (shortest is null || cycle.Count < shortest.Count) shortest = cycle;
            if (shortest.Count == 2) break;
        }

        return shortest;
    }

    // Consecutive steps within one log are reported as one step from its first message to its last.
    private static CheckResult Describe(IReadOnlyList<DeliveryLog> logs, string[] messages, List<Step> cycle)
    {
        while (cycle[0].Log == cycle[^1].Log)
        {
            cycle.Add(cycle[0]);
            cycle.RemoveAt(0);
        }

        var sentences = new List<string>();
        var shown = TimeSpan.Zero;
        for (int i = 0, end; i < cycle.Count; i = end)
        {
            for (end = i; end < cycle.Count && cycle[end].Log == cycle[i].Log;) end++;
            var log = logs[cycle[i].Log];
            var last = log.Deliveries[cycle[end - 1].Place];
            sentences.Add($"{log.Receiver} delivered {messages[cycle[i].From]} before {last.Message}, at {Words.Seconds(last.Time)}");
            if (last.Time > shown) shown = last.Time;
        }

        return new CheckResult(Verdict.Broken, string.Join(", but ", sentences)) { ShownAt = shown };
    }

    /// <summary>Two consecutive messages of a log, and the position of the second one in it.</summary>
    private readonly record struct Step(int From, int To, int Log, int Place) : IEdge;
}
