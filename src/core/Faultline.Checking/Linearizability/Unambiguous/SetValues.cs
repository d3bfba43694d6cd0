using Faultline.Checking.Linearizability.Search;

namespace Faultline.Checking.Linearizability.Unambiguous;

/// <summary>Checks sets in which each value is inserted once, one value at a time.</summary>
/// <remarks>
/// <para>
/// Values are independent of each other. Their orders can be merged into one of all operations if each operation takes effect as early as
/// the order of its value allows (Herlihy and Wing, "Linearizability", 1990, theorem 1).
/// </para>
/// <para>
/// A value is in the set for one interval. Each operation that found the value must overlap it, and no operation that missed the value may
/// lie completely within it. The best choice is therefore to insert the value as late, and to remove it as early, as its other operations
/// allow. If the latest insertion is after the earliest removal, the interval can be a single moment, which contains no complete operation.
/// An insertion with an unknown outcome took effect only if the value was found or removed. A removal with an unknown outcome can only
/// help, and of several the one invoked first helps most.
/// </para>
/// </remarks>
internal sealed class SetValues(CollectionPart part)
{
    private const int None = CollectionHistory.None;

    private readonly CollectionProof _proof = new(part);
    private readonly long[] _calls = part.Timeline.Calls;
    private readonly long[] _returns = part.Timeline.Returns;
    private readonly List<(long Time, int Turn)> _times = [];
    private readonly List<int> _order = [];

    public UnambiguousOutcome? Decide()
    {
        var operations = new List<int>[part.Values];
        var isUnclear = false;
        for (var i = 0; i < part.ValueOf.Length; i++)
        {
            if (part.ValueOf[i] is >= 0 and var value) (operations[value] ??= []).Add(i);
            else isUnclear = true;
        }

        foreach (var ofValue in operations)
            if (Decide(ofValue) is { } broken) return isUnclear ? null : broken;
        var order = _order.ToArray();
        Array.Sort(_times.ToArray(), order);
        return new UnambiguousOutcome(CheckMethod.Set, order, [], "");
    }

    private UnambiguousOutcome? Decide(List<int> operations)
    {
        int insert = None, remove = None, mayRemove = None;
        int firstOver = None, lastFound = None;
        List<int> found = [], missed = [];
        foreach (var i in operations)
        {
            switch (part.Accesses[i]!.Value.Act)
            {
                case CollectionAct.Insert:
                    insert = i;
                    break;
                case CollectionAct.Remove when !part.IsKnown(i):
                    if (mayRemove == None) mayRemove = i;
                    break;
                case CollectionAct.Remove:
                    if (remove != None) return Twice(insert, remove, i);
                    remove = i;
                    break;
                case CollectionAct.Find when part.IsKnown(i):
                    found.Add(i);
                    break;
                case CollectionAct.Miss when part.IsKnown(i):
                    missed.Add(i);
                    break;
            }
        }

        var finder = found.Count > 0 ? found[0] : remove;
        if (insert == None && finder != None) return _proof.Of([finder], $"{_proof.Seen(finder)}, but the value was never added");
        if (insert == None || (finder == None && !part.IsKnown(insert)))
        {
            Happen(missed);
            return null;
        }

        foreach (var i in found)
        {
            if (firstOver == None || _returns[i] < _returns[firstOver]) firstOver = i;
            lastFound = i;
        }

        var removal = remove == None ? mayRemove : remove;
        var ends = new[] { insert, firstOver, remove }.Where(static i => i != None).MinBy(i => _returns[i]);
        var starts = removal == None ? None : new[] { insert, lastFound, removal }.Where(static i => i != None).MaxBy(i => _calls[i]);
        if (_returns[ends] < _calls[insert])
            return _proof.Of([insert, ends], $"{_proof.Seen(ends)}, before {_proof.Named(insert)} was invoked at {_proof.Invoked(insert)}");
        if (remove != None && _returns[remove] < _calls[starts])
        {
            return _proof.Of([insert, remove, starts],
                $"{_proof.Seen(starts)}, but {_proof.Seen(remove)}, before that invocation, and the value was added only once");
        }

        var from = _returns[ends];
        var to = starts == None ? Timeline.Never : _calls[starts];
        foreach (var i in missed)
        {
            if (_calls[i] < from || _returns[i] > to) continue;
            var later = starts == None || !part.IsKnown(starts) ? [] : new[] { starts, remove };
            return _proof.Of([insert, ends, i, .. later],
                $"{_proof.Seen(i)}, but {_proof.Seen(ends)}, before that invocation, and " + (starts == None || starts == mayRemove
                    ? "no operation had removed the value"
                    : $"the value was still there when {_proof.Named(starts)} was invoked at {_proof.Invoked(starts)}"));
        }

        var start = Math.Min(from, to);
        Happen([.. missed.Where(i => _calls[i] < start), insert, .. found, .. removal == None ? [] : new[] { removal },
            .. missed.Where(i => _calls[i] > start)]);
        return null;
    }

    private UnambiguousOutcome Twice(int insert, int first, int second) => _proof.Of(
        [insert, first, second], $"{_proof.Seen(first)} and {_proof.Seen(second)}, but the value was added only once");

    private void Happen(List<int> inOrder)
    {
        var time = 0L;
        foreach (var i in inOrder)
        {
            time = Math.Max(time, _calls[i]);
            _times.Add((time, _order.Count));
            _order.Add(i);
        }
    }
}
