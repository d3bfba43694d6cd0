namespace Faultline.Checking.Linearizability.Search;

/// <summary>The operations of one part with unknown outcomes, grouped into classes with the same effect.</summary>
/// <remarks>
/// Once two operations of a class have been invoked, it does not matter which one takes effect, because neither ever completes. The search
/// therefore uses the operations of a class in the order of invocation, and only their number matters: a hundred unanswered puts of the
/// same value are one choice, not a hundred.
/// </remarks>
internal sealed class UnknownOperations
{
    private const int MaxComparisons = 1_000_000;

    private readonly List<OperationClass> _classes = [];
    private readonly List<int> _added = [];
    private int[] _used = new int[4];

    public int ClassCount => _classes.Count;

    /// <summary>The number of used operations in each class.</summary>
    public ReadOnlySpan<int> Used => _used.AsSpan(0, _classes.Count);

    /// <summary>The total number of used operations.</summary>
    public int UsedTotal { get; private set; }

    public static UnknownOperations Create<TMachine>(TMachine machine, Timeline timeline)
        where TMachine : struct, IPartMachine
    {
        var unknown = new UnknownOperations();
        var classes = new Dictionary<int, int>(new AlikeComparer<TMachine>(machine));
        var (comparisons, end) = (0, -1L);
        for (var operation = 0; operation < timeline.Count; operation++)
        {
            if (timeline.Returns[operation] != Timeline.Never || machine.IsReadOnly(operation)) continue;
            if (!classes.TryGetValue(operation, out var number))
            {
                number = unknown.AddClass(machine.IsBlind(operation), LastNeedOf(operation));
                classes.Add(operation, number);
            }

            unknown.Add(number, operation);
        }

        return unknown;

        long LastNeedOf(int operation)
        {
            if (end < 0)
                foreach (var moment in timeline.Returns)
                    if (moment != Timeline.Never) end = Math.Max(end, moment);
            var last = -1L;
            for (var other = timeline.Count - 1; other >= 0 && last < end; other--)
            {
                if (++comparisons > MaxComparisons) return Timeline.Never;
                var completed = timeline.Returns[other];
                if (completed > last && completed != Timeline.Never && machine.CanNeed(other, operation)) last = completed;
            }

            return last;
        }
    }

    /// <summary>Whether the operations of a class are blind writes.</summary>
    public bool IsBlind(int number) => _classes[number].IsBlind;

    /// <summary>The operations of a class, in the order of invocation.</summary>
    public List<int> Members(int number) => _classes[number].Members;

    /// <summary>Adds an empty class.</summary>
    /// <param name="isBlind">Whether its operations are blind writes.</param>
    /// <param name="lastNeed">The last completion of an operation that can need it.</param>
    /// <returns>Its number.</returns>
    public int AddClass(bool isBlind, long lastNeed = Timeline.Never)
    {
        _classes.Add(new OperationClass([], isBlind, lastNeed));
        if (_used.Length < _classes.Count) Array.Resize(ref _used, 2 * _used.Length);
        return _classes.Count - 1;
    }

    /// <summary>Adds an operation at the end of a class.</summary>
    public void Add(int number, int operation)
    {
        Members(number).Add(operation);
        _added.Add(number);
    }

    /// <summary>A marker of the current operations for <see cref="GoBackTo"/>.</summary>
    public (int Classes, int Operations) Mark() => (_classes.Count, _added.Count);

    /// <summary>Removes everything added since the marker.</summary>
    public void GoBackTo((int Classes, int Operations) mark)
    {
        for (var i = _added.Count - 1; i >= mark.Operations; i--)
        {
            var members = Members(_added[i]);
            members.RemoveAt(members.Count - 1);
        }

        _added.RemoveRange(mark.Operations, _added.Count - mark.Operations);
        _classes.RemoveRange(mark.Classes, _classes.Count - mark.Classes);
    }

    /// <summary>Discards the first operations of each class, and classes that become empty.</summary>
    /// <param name="counts">The number of operations to discard from each class.</param>
    /// <returns>The new numbers of the classes; -1 for discarded ones.</returns>
    public int[] Forget(ReadOnlySpan<int> counts)
    {
        var numbers = new int[_classes.Count];
        var kept = 0;
        for (var number = 0; number < numbers.Length; number++)
        {
            Members(number).RemoveRange(0, counts[number]);
            numbers[number] = Members(number).Count == 0 ? -1 : kept++;
        }

        _classes.RemoveAll(static one => one.Members.Count == 0);
        _added.Clear();
        return numbers;
    }

    /// <summary>Renumbers the operations.</summary>
    public void Renumber(int[] numbers)
    {
        foreach (var (members, _, _) in _classes)
            for (var i = 0; i < members.Count; i++) members[i] = numbers[members[i]];
    }

    /// <summary>The next unused operation of a class.</summary>
    /// <param name="number">The class.</param>
    /// <param name="calls">The invocation time of each operation.</param>
    /// <param name="before">Only operations invoked before this time can take effect.</param>
    /// <returns>The operation; -1 if there is none, or if no operation that completes from then on can need it.</returns>
    public int NextOf(int number, ReadOnlySpan<long> calls, long before)
    {
        var (members, _, lastNeed) = _classes[number];
        if (_used[number] == members.Count || lastNeed < before) return -1;
        var operation = members[_used[number]];
        return calls[operation] < before ? operation : -1;
    }

    public void Use(int number)
    {
        _used[number]++;
        UsedTotal++;
    }

    public void Release(int number)
    {
        _used[number]--;
        UsedTotal--;
    }

    /// <summary>Sets the number of used operations.</summary>
    /// <param name="pairs">Alternating classes and numbers of used operations; 0 for all other classes.</param>
    public void Load(ReadOnlySpan<int> pairs)
    {
        Array.Clear(_used);
        UsedTotal = 0;
        for (var i = 0; i < pairs.Length; i += 2)
        {
            _used[pairs[i]] = pairs[i + 1];
            UsedTotal += pairs[i + 1];
        }
    }

    private readonly record struct OperationClass(List<int> Members, bool IsBlind, long LastNeed);

    private sealed class AlikeComparer<TMachine>(TMachine machine) : IEqualityComparer<int>
        where TMachine : struct, IPartMachine
    {
        public bool Equals(int left, int right) => machine.AreAlike(left, right);

        public int GetHashCode(int operation) => machine.HashOf(operation);
    }
}
