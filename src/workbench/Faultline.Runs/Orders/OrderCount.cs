using Faultline.Model.Collections;

namespace Faultline.Workbench.Orders;

/// <summary>Counts the pairs of events that a clock puts in the wrong order.</summary>
internal static class OrderCount
{
    /// <summary>The number of pairs in which one event happened before the other.</summary>
    public static long Pairs(IReadOnlyList<EventOrder.Line> lines) =>
        lines.Sum(static line => line.Steps.Sum(static step => step.Known.Sum(static known => (long)known) - 1));

    /// <summary>The number of these pairs in which the first event has a later time than the second.</summary>
    /// <param name="lines">The events.</param>
    /// <param name="timeOf">The clock: the time of an event as a number.</param>
    public static long Wrong(IReadOnlyList<EventOrder.Line> lines, Func<EventOrder.Step, long> timeOf)
    {
        var wrong = 0L;
        var times = lines.Select(line => line.Steps.Select(timeOf).ToArray()).ToArray();
        foreach (var causes in lines)
        {
            var own = times[causes.Place];
            if (own.Length == 0) continue;

            // Each event asks: of the first so many events of this host, how many are later than I? All are asked in the order of "so
            // many".
            var asked = new List<(int Known, long Time)>();
            foreach (var line in lines)
                for (var i = 0; i < line.Steps.Count; i++)
                    if (line.Steps[i].Known is var known && known.Length > causes.Place && known[causes.Place] > 0)
                        asked.Add((known[causes.Place], times[line.Place][i]));
            asked.Sort(static (one, other) => one.Known.CompareTo(other.Known));
            var sorted = own.Order().ToArray();
            var tree = new int[sorted.Length + 1];
            var added = 0;
            foreach (var (known, time) in asked)
            {
                while (added < known) Add(tree, UpperBound(sorted, own[added++] - 1) + 1);
                wrong += added - Sum(tree, UpperBound(sorted, time));
            }
        }

        return wrong;
    }

    /// <summary>Counts the sorted times up to and including a given one.</summary>
    private static int UpperBound(long[] sorted, long time) => sorted.CountWhile(time, static (one, time) => one <= time);

    /// <summary>Counts one more at a place, from 1 (Fenwick 1994).</summary>
    private static void Add(int[] tree, int place)
    {
        for (; place < tree.Length; place += place & -place) tree[place]++;
    }

    /// <summary>Sums the counts of the first positions.</summary>
    private static int Sum(int[] tree, int places)
    {
        var sum = 0;
        for (; places > 0; places -= places & -places) sum += tree[places];
        return sum;
    }
}
