using Faultline.Model.Collections;

namespace Faultline.Checking.Linearizability.Unambiguous;

/// <summary>
/// Finds an order for a queue in which each value is enqueued once. Henzinger, Sezgin and Vafeiadis, "Aspect-Oriented Linearizability
/// Proofs", CONCUR 2013, show that only four patterns can violate linearizability. The time bound is that of Lee and Mathur, "Efficient
/// Decrease-and-Conquer Linearizability Monitoring", OOPSLA 2025.
/// </summary>
/// <remarks>
/// <para>
/// The queue can be empty only at a time that no critical interval covers. Choose such a time for each operation that found it empty. Each
/// value then belongs between two of these times. A value with an empty critical interval may be on either side; it is assumed to be
/// removed as early as possible. Then no value of a later section must be added or removed before one of an earlier section.
/// </para>
/// <para>
/// Within a section, value a must precede b if a's enqueue completed before b's was invoked, or a's dequeue before b's. Suppose that no
/// value can be first in both respects. Take a, with the first completed enqueue, and b, with the first completed dequeue. Only dequeues
/// prevent a from being first, so b's dequeue completed before a's was invoked. Only enqueues prevent b from being first, so a's enqueue
/// completed before b's was invoked. Hence a and b have no legal order. Otherwise values are enqueued and dequeued as early as their order
/// allows.
/// </para>
/// </remarks>
internal sealed class QueueOrder(CollectionHistory history)
{
    private readonly int[] _order = new int[history.Count + history.Values.Count(static value => value.Remove != CollectionHistory.None)];
    private readonly byte[] _readiness = new byte[history.Values.Length];
    private int _length;

    /// <summary>A legal order of all operations; null if there is none.</summary>
    public static int[]? Of(CollectionHistory history) => new QueueOrder(history).Find();

    private int[]? Find()
    {
        if (EmptyTimes() is not { } times) return null;
        var empties = Enumerable.Range(0, times.Length).ToArray();
        Array.Sort(times, empties);
        var stretches = new int[_readiness.Length];
        var values = new int[stretches.Length];
        for (var value = 0; value < values.Length; value++)
        {
            values[value] = value;
            stretches[value] = times.CountWhile(history.RemoveCalls[value], static (one, time) => one < time);
        }

        Array.Sort(stretches, values);
        for (int stretch = 0, start = 0; stretch <= empties.Length; stretch++)
        {
            var end = start;
            while (end < values.Length && stretches[end] == stretch) end++;
            if (InTurn(values[start..end]) is not { } turns) return null;
            AddAndRemove(turns);
            if (stretch < empties.Length) _order[_length++] = history.Empties[empties[stretch]];
            start = end;
        }

        return _order;
    }

    /// <summary>Chooses a time for each operation that found the queue empty.</summary>
    private int[]? EmptyTimes()
    {
        var covered = new CoveredCells(history.Never);
        for (var value = 0; value < _readiness.Length; value++)
            covered.Cover(history.InsertReturns[value], history.RemoveCalls[value]);
        var times = new int[history.Empties.Length];
        for (var empty = 0; empty < times.Length; empty++)
        {
            times[empty] = covered.NextFree(history.EmptyCalls[empty]);
            if (times[empty] >= history.EmptyReturns[empty]) return null;
        }

        return times;
    }

    /// <summary>Sorts values into an order in which they can be enqueued and dequeued; null if there is none.</summary>
    private int[]? InTurn(int[] values)
    {
        var additions = new Turns(history.InsertCalls, history.InsertReturns, values);
        var removals = new Turns(history.RemoveCalls, history.RemoveReturns, values);
        var ready = new Queue<int>();
        var turns = new int[values.Length];
        for (var i = 0; i < turns.Length; i++)
        {
            additions.MarkReady(_readiness, ready);
            removals.MarkReady(_readiness, ready);
            if (!ready.TryDequeue(out var value)) return null;
            _readiness[value] = Turns.IsTaken;
            turns[i] = value;
        }

        return turns;
    }

    private void AddAndRemove(int[] turns)
    {
        var added = new int[turns.Length];
        int lastAdded = 0, lastRemoved = 0, removed = 0;
        for (var i = 0; i <= turns.Length; i++)
        {
            lastAdded = i == turns.Length ? history.Never : Math.Max(lastAdded, history.InsertCalls[turns[i]]);
            for (; removed < i && history.Values[turns[removed]].Remove != CollectionHistory.None; removed++)
            {
                lastRemoved = Math.Max(lastRemoved, Math.Max(added[removed], history.RemoveCalls[turns[removed]]));
                if (lastRemoved >= lastAdded) break;
                _order[_length++] = history.Values[turns[removed]].Remove;
            }

            if (i == turns.Length) return;
            added[i] = lastAdded;
            _order[_length++] = history.Values[turns[i]].Insert;
        }
    }

    /// <summary>Tracks which operations of one kind can be next while more and more of them are taken.</summary>
    private sealed class Turns
    {
        public const byte IsTaken = 3;
        private const byte IsReady = 2;

        private readonly int[] _calls;
        private readonly int[] _returns;
        private readonly int[] _byCall;
        private readonly int[] _byReturn;
        private int _firstWaiting;
        private int _firstLeft;

        public Turns(int[] calls, int[] returns, int[] values)
        {
            (_calls, _returns) = (calls, returns);
            (_byCall, _byReturn) = ([.. values], [.. values]);
            Array.Sort(Array.ConvertAll(values, value => calls[value]), _byCall);
            Array.Sort(Array.ConvertAll(values, value => returns[value]), _byReturn);
        }

        /// <summary>Marks the values that no remaining value must precede.</summary>
        public void MarkReady(byte[] readiness, Queue<int> ready)
        {
            while (readiness[_byReturn[_firstLeft]] == IsTaken) _firstLeft++;
            var limit = _returns[_byReturn[_firstLeft]];
            for (; _firstWaiting < _byCall.Length && _calls[_byCall[_firstWaiting]] <= limit; _firstWaiting++)
            {
                var value = _byCall[_firstWaiting];
                if (++readiness[value] == IsReady) ready.Enqueue(value);
            }
        }
    }
}
