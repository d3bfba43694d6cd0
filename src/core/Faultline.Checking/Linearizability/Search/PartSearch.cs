using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Faultline.Checking.Linearizability.Search;

/// <summary>Searches for a legal order of the operations of one part: depth first, iteratively, with memoization.</summary>
/// <remarks>
/// Wing and Gong, "Testing and Verifying Concurrent Objects" (1993), with the memoization and the linked list of Lowe, "Testing for
/// Linearizability" (2017). Three rules avoid orders that cannot matter:
/// <para>
/// 1. If a legal read-only operation can be next, it is taken at once, without trying alternatives. Any order that continues from here
/// allows moving it to the front, because it does not change the state and no pending operation must precede it. The same holds for other
/// operations that the model knows to go first.
/// </para>
/// <para>
/// 2. An operation with an unknown outcome is used only directly before an operation that needs it, in the sequences that
/// <see cref="UnknownRows{TMachine}"/> finds, and only after all other choices. Unknown operations that had no visible effect are therefore
/// never used, and the first descent is a cheap search without them.
/// </para>
/// <para>
/// 3. If the model knows which operations can help others to become legal, a configuration is abandoned as soon as one of the next
/// read-only operations is illegal and no operation that can still precede its completion can help. The same applies if the machine detects
/// that the remaining operations have no legal order.
/// </para>
/// </remarks>
internal sealed class PartSearch<TMachine> where TMachine : struct, IPartMachine
{
    private const int ReadsAhead = 4;

    private readonly TMachine _machine;
    private readonly Timeline _timeline;
    private readonly PendingEvents _pending;
    private readonly UnknownOperations _unknown;
    private readonly UnknownRows<TMachine> _rows;
    private readonly VisitedConfigurations _visited;
    private readonly SearchBudget _budget;
    private readonly SearchWatch _watch;
    private readonly bool[] _isReadOnly;
    private readonly bool[] _goesFirst;

    private Configuration[] _path = new Configuration[64];
    private int _depth;
    private readonly List<int> _alternatives = [];
    private readonly List<int> _usedClasses = [];
    private readonly List<int> _pendingNow = [];
    private long _steps;
    private long _states;
    private int _longest;
    private int _furthest = -1;
    private int[]? _longestOrder;

    public PartSearch(
        TMachine machine, Timeline timeline, VisitedConfigurations visited, SearchBudget budget, int maxRow = int.MaxValue)
    {
        _machine = machine;
        _timeline = timeline;
        _pending = new PendingEvents(timeline);
        _unknown = UnknownOperations.Create(machine, timeline);
        _rows = new UnknownRows<TMachine>(machine, _unknown) { MaxLength = maxRow };
        _visited = visited;
        _visited.Clear();
        _budget = budget;
        _watch = new SearchWatch(budget);
        (_isReadOnly, _goesFirst) = (new bool[timeline.Count], new bool[timeline.Count]);
        for (var i = 0; i < timeline.Count; i++) (_isReadOnly[i], _goesFirst[i]) = (machine.IsReadOnly(i), machine.GoesFirst(i));
    }

    private enum Phase : byte
    {
        Reads,
        Direct,
        AfterUnknown,
        Exhausted,
    }

    /// <summary>Runs the search. Call this only once.</summary>
    public SearchOutcome Run()
    {
        _path[0] = new Configuration { State = _machine.Initial };
        while (true)
        {
            if (_pending.First == 0) return Outcome(SearchEnd.Linearizable) with { Order = Order() };
            if (_steps > _budget.Steps) return Outcome(SearchEnd.OutOfSteps);
            if (_visited.Size > _budget.States) return Outcome(SearchEnd.OutOfStates);
            if (_watch.IsOver(_steps, _longest)) return Outcome(SearchEnd.OutOfTime);
            var entered = _path[_depth].Phase switch
            {
                Phase.Reads => TakeRead(),
                Phase.Direct => TakeDirect(),
                Phase.AfterUnknown => TakeAfterUnknown(),
                _ => false,
            };
            if (entered || _path[_depth].Phase != Phase.Exhausted) continue;
            if (_depth == 0) return Outcome(_rows.WasCut ? SearchEnd.OutOfSteps : SearchEnd.NotLinearizable);
            Leave();
        }
    }

    /// <summary>Whether the outcome should contain the longest legal order if there is no complete one.</summary>
    public bool KeepsLongest { get; init; }

    private SearchOutcome Outcome(SearchEnd end) =>
        new(end, _steps, _states, _longest, _pending.Count, _furthest) { Order = _longestOrder };

    private int[] Order()
    {
        var order = new int[_depth + _usedClasses.Count];
        var usedOf = new int[_unknown.ClassCount];
        for (int depth = 1, used = 0, at = 0; depth <= _depth; depth++)
        {
            var rowEnd = depth < _depth ? _path[depth + 1].UsedBefore : _usedClasses.Count;
            for (; used < rowEnd; used++)
            {
                var number = _usedClasses[used];
                order[at++] = _unknown.Members(number)[usedOf[number]++];
            }

            order[at++] = _path[depth].Operation;
        }

        return order;
    }

    // Rule 1. This configuration is not remembered, because only one remembered configuration leads to it.
    private bool TakeRead()
    {
        ref var here = ref _path[_depth];
        var node = _pending.First;
        for (; PendingEvents.IsCall(node); node = _pending.After(node))
        {
            var operation = PendingEvents.OperationOf(node);
            if (!_goesFirst[operation] || !Step(here.State, operation, out var next)) continue;
            if (next != here.State && IsSameCompletedBefore(operation)) continue;
            here.Phase = Phase.Exhausted;
            Enter(ref here, operation, next);
            return true;
        }

        NoteFurthest(PendingEvents.OperationOf(node));
        here.Phase = IsHopeless(here.State) ? Phase.Exhausted : Phase.Direct;
        here.Cursor = _pending.First;
        return false;
    }

    private bool IsSameCompletedBefore(int operation)
    {
        var completion = PendingEvents.CompletionOf(operation);
        for (var node = _pending.First; node != completion; node = _pending.After(node))
            if (!PendingEvents.IsCall(node) && _machine.AreSame(PendingEvents.OperationOf(node), operation)) return true;
        return false;
    }

    private void NoteFurthest(int blocking)
    {
        if (_furthest < 0 || _timeline.Returns[blocking] > _timeline.Returns[_furthest]) _furthest = blocking;
    }

    // Rule 3.
    private bool IsHopeless(int state)
    {
        if (_machine.LooksAhead && _machine.FirstImpossible(state, _pending, _timeline.Returns) is >= 0 and var impossible)
        {
            NoteFurthest(impossible);
            return true;
        }

        if (!_machine.KnowsHelp) return false;
        var reads = 0;
        for (var node = _pending.First; node != 0 && reads < ReadsAhead; node = _pending.After(node))
        {
            var operation = PendingEvents.OperationOf(node);
            if (!PendingEvents.IsCall(node) || !_isReadOnly[operation]) continue;
            if (!Step(state, operation, out _) && !HasHelp(state, operation))
            {
                NoteFurthest(operation);
                return true;
            }

            reads++;
        }

        return false;
    }

    private bool HasHelp(int state, int operation)
    {
        var completion = PendingEvents.CompletionOf(operation);
        for (var node = _pending.First; node != completion; node = _pending.After(node))
        {
            var other = PendingEvents.OperationOf(node);
            if (!PendingEvents.IsCall(node) || other == operation || _isReadOnly[other]) continue;
            _steps++;
            if (_machine.CanHelp(state, operation, other)) return true;
        }

        for (var number = 0; number < _unknown.ClassCount; number++)
        {
            var other = _unknown.NextOf(number, _timeline.Calls, _timeline.Returns[operation]);
            if (other >= 0 && _machine.CanHelp(state, operation, other)) return true;
        }

        return false;
    }

    private bool TakeDirect()
    {
        ref var here = ref _path[_depth];
        for (var node = here.Cursor; PendingEvents.IsCall(node); node = _pending.After(node))
        {
            var operation = PendingEvents.OperationOf(node);
            if (_isReadOnly[operation] || !Step(here.State, operation, out var next)) continue;
            if (!Visit(here.LinearisedSet, operation, next)) continue;
            here.Cursor = _pending.After(node);
            Enter(ref here, operation, next);
            return true;
        }

        here.Phase = Phase.Exhausted;
        if (_unknown.ClassCount == 0) return false;
        here.AlternativesStart = here.Cursor = _alternatives.Count;
        FindAlternatives(here.State);
        here.Phase = Phase.AfterUnknown;
        return false;
    }

    private bool TakeAfterUnknown()
    {
        ref var here = ref _path[_depth];
        while (here.Cursor < _alternatives.Count)
        {
            // An alternative consists of the operation, the state after it, the length of the sequence, and the classes in it.
            var operation = _alternatives[here.Cursor];
            var next = _alternatives[here.Cursor + 1];
            var length = _alternatives[here.Cursor + 2];
            var usedBefore = _usedClasses.Count;
            for (var i = 0; i < length; i++)
            {
                var used = _alternatives[here.Cursor + 3 + i];
                _unknown.Use(used);
                _usedClasses.Add(used);
            }

            here.Cursor += 3 + length;
            if (Visit(here.LinearisedSet, operation, next))
            {
                Enter(ref here, operation, next);
                _path[_depth].UsedBefore = usedBefore;
                return true;
            }

            ReleaseDownTo(usedBefore);
        }

        CollectionsMarshal.SetCount(_alternatives, here.AlternativesStart);
        here.Phase = Phase.Exhausted;
        return false;
    }

    // Rule 2.
    private void FindAlternatives(int state)
    {
        _pendingNow.Clear();
        var node = _pending.First;
        for (; PendingEvents.IsCall(node); node = _pending.After(node)) _pendingNow.Add(PendingEvents.OperationOf(node));
        var firstReturn = _timeline.Returns[PendingEvents.OperationOf(node)];
        _steps += _rows.Find(
            state, _timeline.Calls, firstReturn, CollectionsMarshal.AsSpan(_pendingNow), _alternatives, _budget.Steps - _steps);
    }

    private bool Visit(UInt128 linearisedSet, int operation, int next)
    {
        var key = linearisedSet ^ Digests.OfOperation(operation) ^ Digests.OfState(0, next);
        var comparisons = _visited.Comparisons;
        var isNew = _visited.TryAdd(key, _unknown.Used, _unknown.UsedTotal);
        _steps += _visited.Comparisons - comparisons;
        return isNew;
    }

    private void Enter(ref Configuration from, int operation, int next)
    {
        var linearisedSet = from.LinearisedSet ^ Digests.OfOperation(operation);
        _pending.Lift(operation);
        _states++;
        _depth++;
        if (_depth > _longest) (_longest, _longestOrder) = (_depth, null);
        if (_depth == _path.Length) Array.Resize(ref _path, 2 * _path.Length);
        _path[_depth] = new Configuration
        {
            State = next,
            LinearisedSet = linearisedSet,
            Operation = operation,
            UsedBefore = _usedClasses.Count,
        };
    }

    private void Leave()
    {
        if (KeepsLongest && _depth == _longest && _longestOrder is null) _longestOrder = Order();
        ref var left = ref _path[_depth];
        _pending.PutBack(left.Operation);
        ReleaseDownTo(left.UsedBefore);
        _depth--;
    }

    private void ReleaseDownTo(int usedBefore)
    {
        for (var last = _usedClasses.Count - 1; last >= usedBefore; last--)
        {
            _unknown.Release(_usedClasses[last]);
            _usedClasses.RemoveAt(last);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool Step(int state, int operation, out int next)
    {
        _steps++;
        return _machine.Step(state, operation, out next);
    }

    private struct Configuration
    {
        public UInt128 LinearisedSet;
        public int State;
        public int Operation;
        public int Cursor;
        public int AlternativesStart;
        public int UsedBefore;
        public Phase Phase;
    }
}
