namespace Faultline.Checking.Linearizability.Search;

/// <summary>Finds the sequences of operations with unknown outcomes that a known operation needs directly before it.</summary>
/// <remarks>
/// Consider the orders of the remaining operations that use the fewest unknown operations, and of these one that uses them as late as
/// possible. Let u be an unknown operation in it, followed by o. If o is legal without u and leads to the same state, u could be omitted:
/// fewer. If o is legal without u, and u after o leads to the same state, u could be moved after o, because it never completes: later. If u
/// returns to an earlier state within a sequence of unknown operations, that part could be omitted: fewer. It is therefore enough to try
/// sequences for which none of this holds. Models that know their <see cref="UnansweredHelp"/> need still fewer.
/// </remarks>
internal sealed class UnknownRows<TMachine>(TMachine machine, UnknownOperations unknown)
    where TMachine : struct, IPartMachine
{
    private readonly RowOfUnknown _row = new();
    private long _steps;

    /// <summary>The maximum length of a sequence.</summary>
    public int MaxLength { get; init; } = int.MaxValue;

    /// <summary>Whether longer sequences were left out.</summary>
    public bool WasCut { get; private set; }

    /// <summary>Finds all sequences, depth first, as long as they visit no state twice.</summary>
    /// <param name="state">The state before the sequence.</param>
    /// <param name="calls">The invocation time of each operation.</param>
    /// <param name="before">Only unknown operations invoked before this time can take effect.</param>
    /// <param name="pending">The known operations that can be next.</param>
    /// <param name="found">
    /// Receives each result: the known operation, the state after it, the length of the sequence, and the classes in it.
    /// </param>
    /// <param name="stepLimit">The number of steps after which to stop. The caller must check whether it was reached.</param>
    /// <returns>The number of steps taken.</returns>
    public long Find(
        int state, ReadOnlySpan<long> calls, long before, ReadOnlySpan<int> pending, List<int> found, long stepLimit)
    {
        _steps = 0;
        if (machine.UnansweredHelp != UnansweredHelp.Any)
        {
            foreach (var known in pending)
                if (!Step(state, known, out _)) FindHelpful(known, state, calls, before, found, stepLimit);
            return _steps;
        }

        _row.Start(state);
        while (NextClass(stepLimit) is >= 0 and var number)
        {
            ref var last = ref _row.Last;

            // A blind write would make the unknown operation before it redundant.
            if (_row.Length > 0 && unknown.IsBlind(number)) continue;
            var operation = unknown.NextOf(number, calls, before);
            if (operation < 0 || !Step(last.State, operation, out var next) || _row.Contains(next)) continue;

            // Of two sequences that differ only in the order of two operations that commute, one is enough.
            if (_row.Length > 0 && number < last.Class && machine.Commute(last.Operation, operation)) continue;
            if (_row.Length > 0 && Step(_row.StateBeforeLast, operation, out var without) && without == next) continue;
            TryKnownAfter(last.State, operation, next, number, pending, found);
            Extend(number, operation, next);
        }

        return _steps;
    }

    // Only sequences in which every operation helps the known one, up to the state in which it is legal.
    private void FindHelpful(int known, int state, ReadOnlySpan<long> calls, long before, List<int> found, long stepLimit)
    {
        _row.Start(state);
        while (NextClass(stepLimit) is >= 0 and var number)
        {
            ref var last = ref _row.Last;
            var operation = unknown.NextOf(number, calls, before);
            if (operation < 0 || !Helps(last.State, known, operation)) continue;
            if (!Step(last.State, operation, out var next) || _row.Contains(next) || IsSameAsEarlier(known, operation, number)) continue;
            if (machine.UnansweredHelp == UnansweredHelp.AllHelpful) last.NextClass = unknown.ClassCount;
            if (Step(next, known, out var after)) Push(known, after, number, found);
            else Extend(number, operation, next);
        }
    }

    // The next class to try after the sequence, which is shortened whenever all classes were tried; -1 if nothing is left of it. After
    // running out of steps, the whole sequence is given up. The search is inconclusive then.
    private int NextClass(long stepLimit)
    {
        for (; _row.Length >= 0; _row.RemoveLast())
        {
            if (_steps <= stepLimit && _row.Last.NextClass < unknown.ClassCount) return _row.Last.NextClass++;
            if (_row.Length > 0) unknown.Release(_row.Last.Class);
        }

        return -1;
    }

    private void Extend(int number, int operation, int state)
    {
        if (_row.Length + 1 >= MaxLength)
        {
            WasCut = true;
            return;
        }

        unknown.Use(number);
        _row.Add(number, operation, state);
    }

    // Of two sequences that differ only in the order of two operations that commute, one is enough.
    private bool IsSameAsEarlier(int known, int operation, int number)
    {
        if (_row.Length == 0 || number >= _row.Last.Class) return false;
        var previous = _row.Last.Operation;
        return machine.Commute(previous, operation) && Helps(_row.StateBeforeLast, known, operation)
            && Step(_row.StateBeforeLast, operation, out var other) && Helps(other, known, previous);
    }

    private bool Helps(int state, int known, int operation)
    {
        _steps++;
        return machine.CanHelp(state, known, operation);
    }

    private void TryKnownAfter(
        int before, int operation, int state, int number, ReadOnlySpan<int> pending, List<int> found)
    {
        foreach (var known in pending)
        {
            if (!Step(state, known, out var next) || CanWait(operation, known)) continue;
            if (Step(before, known, out var without))
            {
                if (without == next) continue;
                if (Step(without, operation, out var later) && later == next) continue;
            }

            Push(known, next, number, found);
        }
    }

    // Whether an operation of the sequence commutes with everything after it, and can therefore take effect after the known operation.
    private bool CanWait(int last, int known)
    {
        if (machine.Commute(last, known)) return true;
        for (var i = _row.Length; i > 0; i--)
        {
            var operation = _row[i].Operation;
            if (!machine.Commute(operation, known) || !machine.Commute(operation, last)) continue;
            var later = i + 1;
            while (later <= _row.Length && machine.Commute(operation, _row[later].Operation)) later++;
            if (later > _row.Length) return true;
        }

        return false;
    }

    private void Push(int known, int next, int number, List<int> found)
    {
        found.Add(known);
        found.Add(next);
        found.Add(_row.Length + 1);
        for (var i = 1; i <= _row.Length; i++) found.Add(_row[i].Class);
        found.Add(number);
    }

    private bool Step(int state, int operation, out int next)
    {
        _steps++;
        return machine.Step(state, operation, out next);
    }
}

/// <summary>A sequence of unknown operations and the states that it leads through.</summary>
internal sealed class RowOfUnknown
{
    private Link[] _links = new Link[8];

    /// <summary>The number of operations; -1 if there is not even an initial state.</summary>
    public int Length { get; private set; } = -1;

    public ref Link Last => ref _links[Length];

    public ref Link this[int place] => ref _links[place];

    public int StateBeforeLast => _links[Length - 1].State;

    public void Start(int state)
    {
        Length = 0;
        _links[0] = new Link { State = state };
    }

    public void Add(int number, int operation, int state)
    {
        Length++;
        if (Length == _links.Length) Array.Resize(ref _links, 2 * _links.Length);
        _links[Length] = new Link { State = state, Class = number, Operation = operation };
    }

    public void RemoveLast() => Length--;

    public bool Contains(int state)
    {
        for (var i = 0; i <= Length; i++)
        {
            if (_links[i].State == state) return true;
        }

        return false;
    }

    internal struct Link
    {
        public int State;
        public int Class;
        public int Operation;
        public int NextClass;
    }
}
