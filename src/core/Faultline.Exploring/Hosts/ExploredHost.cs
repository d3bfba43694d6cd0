namespace Faultline.Exploring.Hosts;

/// <summary>A host at one moment: its node, timers and disk. Once it is known as a state, it never
/// changes: steps begin with a copy.</summary>
/// <param name="id">The host.</param>
/// <param name="isTwin">Whether it is the second copy of a liar.</param>
internal sealed class ExploredHost(NodeId id, bool isTwin)
{
    public NodeId Id { get; } = id;

    public bool IsTwin { get; } = isTwin;

    public Node Node { get; set; } = null!;

    public ExploredDisk Disk { get; } = new();

    /// <summary>The timers that are set, ordered by their names.</summary>
    public List<ExploredTimer> Timers { get; } = [];

    /// <summary>Sets a timer, or replaces the one with the same key.</summary>
    public void Set(ExploredTimer timer)
    {
        Cancel(timer.Key);
        var place = Timers.FindIndex(other => timer.CompareTo(other) < 0);
        Timers.Insert(place < 0 ? Timers.Count : place, timer);
    }

    /// <summary>Cancels a timer; false if it was not set.</summary>
    public bool Cancel(TimerKey key) => Timers.RemoveAll(timer => timer.Key == key) > 0;
}

/// <summary>A timer that is set.</summary>
/// <param name="Key">The timer.</param>
/// <param name="Due">When it is due, in ticks; 0 if it may fire at any time.</param>
internal readonly record struct ExploredTimer(TimerKey Key, long Due) : IComparable<ExploredTimer>
{
    public int CompareTo(ExploredTimer other) =>
        string.CompareOrdinal(Key.Kind.Name, other.Key.Kind.Name) is var order and not 0 ? order : Key.Id.CompareTo(other.Key.Id);
}
