using Faultline.Checking.Linearizability.Search;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Checking.Linearizability.Unambiguous;

/// <summary>The rules of a lock.</summary>
/// <param name="HasOwners">Whether operations name their owners. Otherwise each process owns what it acquires.</param>
/// <param name="IsReentrant">Whether the owner can acquire the lock again, and must release it as often.</param>
internal sealed record LockRules(bool HasOwners, bool IsReentrant);

/// <summary>Checks a lock by the periods in which it was certainly held.</summary>
/// <remarks>
/// <para>
/// A lock is certainly held from the completion of an acquisition to the invocation of the release. If no two of these periods overlap,
/// each acquisition can take effect just before its period and each release just after it, which is a legal order. A lock is therefore
/// linearizable if and only if no periods overlap. Their order is then the only one, and fencing tokens must increase along it.
/// </para>
/// <para>
/// If operations do not name owners, the model lets any process release the lock. But as long as each process releases only what it has
/// acquired, the first release after an acquisition is by the same process, because no other process can have acquired the lock in between.
/// </para>
/// </remarks>
internal sealed class LockHolds(HistoryPart part, LockRules rules)
{
    private const int None = -1;

    private readonly Timeline _timeline = part.ToTimeline();
    private readonly List<Hold> _holds = [];
    private readonly Dictionary<(string? Owner, int Process), Holder> _holders = [];

    /// <summary>For each operation, the next one of the same hold.</summary>
    private readonly int[] _next = [.. Enumerable.Repeat(None, part.Entries.Count)];

    /// <summary>Checks the part; null if it is unclear who held the lock when.</summary>
    public UnambiguousOutcome? Decide()
    {
        UnambiguousOutcome? broken = null;
        for (var i = 0; i < _next.Length; i++)
        {
            var entry = part.Entries[i];
            var (isAcquisition, owner) = AccessOf(entry);
            var key = rules.HasOwners ? (owner, 0) : (null, entry.Process);
            if (!_holders.TryGetValue(key, out var holder)) _holders.Add(key, holder = new Holder());

            // An owner may use several processes at once, and then the order of its operations is unknown.
            if (holder.BusyUntil > _timeline.Calls[i]) return null;
            holder.BusyUntil = _timeline.Returns[i];
            if (!isAcquisition && holder.Times == 0)
            {
                if (!rules.HasOwners) return null;
                broken ??= Found([i], $"{Seen(i)}, but {Named(i)} did not hold the lock");
            }
            else if (isAcquisition)
            {
                // An unanswered acquisition may never have taken effect.
                if (IsKnown(i)) broken = Acquire(holder, i, broken);
            }
            else
            {
                Release(holder, i);
            }
        }

        return broken ?? Overlap() ?? new UnambiguousOutcome(CheckMethod.Lock, Order(), [], "");
    }

    private UnambiguousOutcome? Acquire(Holder holder, int operation, UnambiguousOutcome? broken)
    {
        if (holder.Times == 0)
        {
            holder.Hold = _holds.Count;
            _holds.Add(new Hold(operation, _timeline.Returns[operation]));
        }
        else
        {
            var hold = _holds[holder.Hold];
            if (!rules.IsReentrant)
            {
                return broken ?? Found([hold.First, operation],
                    $"{Seen(operation)}, but {Named(operation)} had already held the lock since {Completed(hold.First)}");
            }

            if (TokenOf(operation) is { } token && TokenOf(hold.First) is { } first && token != first)
                broken ??= Found([hold.First, operation], $"{Seen(operation)} with token {token}, but held the lock with token {first}");
            _next[holder.Last] = operation;
        }

        (holder.Last, holder.Times) = (operation, holder.Times + 1);
        return broken;
    }

    private void Release(Holder holder, int operation)
    {
        (_next[holder.Last], holder.Last) = (operation, operation);
        if (--holder.Times > 0) return;
        _holds[holder.Hold] = _holds[holder.Hold] with { End = _timeline.Calls[operation], Release = operation };
    }

    private UnambiguousOutcome? Overlap()
    {
        _holds.Sort(static (one, other) => one.Start.CompareTo(other.Start));
        var withToken = None;
        for (var i = 0; i < _holds.Count; i++)
        {
            var hold = _holds[i];
            if (i > 0 && hold.Start < _holds[i - 1].End)
            {
                var (first, release) = (_holds[i - 1].First, _holds[i - 1].Release);
                var until = release == None ? "never released it"
                    : $"released it only at {Words.Seconds(part.Entries[release].Invoked.Time)}";
                return Found([first, hold.First],
                    $"{Seen(hold.First)} while {Named(first)} held it: {Named(first)} had acquired it at {Completed(first)} and {until}");
            }

            if (TokenOf(hold.First) is not { } token) continue;
            if (withToken != None && TokenOf(withToken) is { } before && token <= before)
            {
                return Found(
                    [withToken, hold.First],
                    $"{Seen(hold.First)} with token {token}, but {Named(withToken)} had already got token {before} "
                    + $"for the lock at {Completed(withToken)}: tokens must increase");
            }

            withToken = hold.First;
        }

        return null;
    }

    private int[] Order()
    {
        var order = new List<int>(_next.Length);
        foreach (var hold in _holds)
            for (var operation = hold.First; operation != None; operation = _next[operation])
                order.Add(operation);
        return [.. order];
    }

    private static UnambiguousOutcome Found(int[] evidence, string detail)
    {
        Array.Sort(evidence);
        return new UnambiguousOutcome(CheckMethod.Lock, null, evidence, detail);
    }

    private bool IsKnown(int operation) => _timeline.Returns[operation] != Timeline.Never;

    private long? TokenOf(int operation) => (part.Entries[operation].Observed() as FencingToken)?.Token;

    private string Seen(int operation)
    {
        var entry = part.Entries[operation];
        var what = AccessOf(entry).IsAcquisition ? "acquired" : "released";
        var which = entry.Operation is KeyedOperation keyed ? $"lock {keyed.Key}" : "the lock";
        return $"{Named(operation)} {what} {which} at {Completed(operation)}";
    }

    private string Named(int operation) =>
        (rules.HasOwners ? AccessOf(part.Entries[operation]).Owner : null) ?? part.Entries[operation].Who;

    private string Completed(int operation) => Words.Seconds(part.Entries[operation].Completed.Time);

    private static (bool IsAcquisition, string? Owner) AccessOf(HistoryEntry entry) =>
        KeyedOperation.WithoutKey(entry.Operation) switch
        {
            Acquire acquire => (true, acquire.Owner),
            Release release => (false, release.Owner),
            _ => throw new ArgumentException($"`{entry.Operation}` is not an operation on a lock"),
        };

    /// <summary>A period in which the lock was certainly held.</summary>
    private readonly record struct Hold(int First, long Start, long End = Timeline.Never, int Release = None);

    private sealed class Holder
    {
        public long BusyUntil { get; set; }

        public int Times { get; set; }

        public int Hold { get; set; }

        public int Last { get; set; }
    }
}
