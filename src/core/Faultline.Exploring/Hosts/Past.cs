using Faultline.Model.Operations;

namespace Faultline.Exploring.Hosts;

/// <summary>What clients have asked and been answered until a moment. It never changes.</summary>
/// <remarks>
/// Where the order of operations matters, it is kept as far as a checker can see it: which operation had ended before another one began.
/// Two beginnings in a row, or two ends, could as well have come the other way round.
/// </remarks>
internal sealed class Past
{
    private readonly SmallCase _small;
    private readonly Asked[] _asked;

    /// <summary>The beginnings and ends in their order: the operation's number from 1, negative for its end.</summary>
    private readonly int[] _order;

    public Past(SmallCase small) : this(small, new Asked[small.Operations.Count], [])
    {
    }

    private Past(SmallCase small, Asked[] asked, int[] order)
    {
        (_small, _asked, _order) = (small, asked, order);
        Next = [.. Enumerable.Range(0, asked.Length).Where(IsNext)];
    }

    private enum Stage : byte
    {
        Wanted,
        Open,
        Ended,
    }

    /// <summary>The operations that clients can ask now.</summary>
    public int[] Next { get; }

    /// <summary>Whether an operation is not answered yet.</summary>
    public bool HasOpen => _asked.Any(static one => one.Stage == Stage.Open);

    /// <summary>The operations that have not ended, or not begun.</summary>
    public int[] Unanswered => [.. Enumerable.Range(0, _asked.Length).Where(operation => _asked[operation].Stage != Stage.Ended)];

    /// <summary>Whether a client knows the result of an operation.</summary>
    public bool IsAnswered(int operation) => _asked[operation].Stage == Stage.Ended && !IsUnknown(operation);

    /// <summary>Whether an operation has ended, and nobody knows whether it took effect.</summary>
    public bool IsUnknown(int operation) => _asked[operation] is { Stage: Stage.Ended, Outcome: OperationOutcome.Info };

    /// <summary>What decides whether two pasts are the same.</summary>
    public object Content => (_asked, _order);

    /// <summary>The past after further events.</summary>
    public Past After(IReadOnlyList<ClientEvent> events, bool keepsOrder)
    {
        Asked[] asked = [.. _asked];
        var order = _order.ToList();
        foreach (var one in events)
        {
            if (one.Kind == ClientEventKind.HostLost)
            {
                for (var i = 0; i < asked.Length; i++)
                    if (asked[i].Stage == Stage.Open && _small.PlaceAsked(i) == one.Number) End(i, default, null);
            }
            else if (one.Kind == ClientEventKind.Asked)
            {
                asked[one.Number] = new Asked(Stage.Open, default, null);
                order.Add(one.Number + 1);
            }
            else if (asked[one.Number].Stage == Stage.Open)
            {
                End(one.Number, one.Outcome, one.Result);
            }
        }

        return new Past(_small, asked, Sorted(order, keepsOrder));

        void End(int operation, OperationOutcome outcome, OperationResult? result)
        {
            asked[operation] = new Asked(Stage.Ended, outcome, result);
            order.Add(-operation - 1);
        }
    }

    /// <summary>The past as checkers read it, at time zero.</summary>
    public History ToHistory()
    {
        var entries = new List<HistoryEntry>();
        var open = new Dictionary<int, HistoryEntry>();
        var processes = _small.Operations.Select(static operation => operation.Client).Distinct().ToList();
        var unknown = new int[processes.Count];
        for (var i = 0; i < _order.Length; i++)
        {
            var number = Math.Abs(_order[i]) - 1;
            var (_, outcome, result) = _asked[number];
            var client = processes.IndexOf(_small.Operations[number].Client);
            var moment = new HistoryMoment(i, TimeSpan.Zero);
            if (_order[i] > 0)
            {
                open[number] = new HistoryEntry
                {
                    Process = client + (unknown[client] * processes.Count),
                    Operation = _small.Operations[number].Operation,
                    Scheduled = TimeSpan.Zero,
                    Invoked = moment,
                };
                entries.Add(open[number]);
                continue;
            }

            (open[number].Completed, open[number].Outcome, open[number].Result) = (moment, outcome, result);
            if (outcome == OperationOutcome.Info) unknown[client]++;
        }

        return new History(entries);
    }

    /// <summary>Puts events that could change places into the order of their numbers.</summary>
    private static int[] Sorted(List<int> order, bool keepsOrder)
    {
        if (!keepsOrder) return [.. order.OrderByDescending(static one => one > 0).ThenBy(static one => one)];
        int[] sorted = [.. order];
        for (var start = 0; start < sorted.Length;)
        {
            var end = start + 1;
            while (end < sorted.Length && sorted[end] > 0 == sorted[start] > 0) end++;
            Array.Sort(sorted, start, end - start);
            start = end;
        }

        return sorted;
    }

    private bool IsNext(int operation)
    {
        if (_asked[operation].Stage != Stage.Wanted) return false;
        for (var i = 0; i < operation; i++)
            if (_asked[i].Stage != Stage.Ended && _small.Operations[i].Client == _small.Operations[operation].Client) return false;
        return true;
    }

    private readonly record struct Asked(Stage Stage, OperationOutcome Outcome, OperationResult? Result);
}
