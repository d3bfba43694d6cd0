namespace Faultline.Systems.Quorum;

/// <summary>Things that are due after the same time each: one timer serves them all.</summary>
/// <param name="kind">The timer.</param>
/// <param name="delay">The delay after which each is due.</param>
internal sealed class Due<T>(TimerKind kind, TimeSpan delay)
{
    private readonly Queue<(long At, T Item)> _waiting = new();

    public bool Owns(TimerKey timer) => timer.Kind == kind;

    public void Add(NodeContext context, T item)
    {
        if (_waiting.Count == 0) context.SetTimer(kind, delay);
        _waiting.Enqueue((context.Clock.GetTimestamp() + delay.Ticks, item));
    }

    /// <summary>Takes the entries that are due when the timer fires, and sets the timer again for the rest.</summary>
    public List<T> Take(NodeContext context)
    {
        var now = context.Clock.GetTimestamp();
        var due = new List<T>();
        while (_waiting.TryPeek(out var next) && next.At <= now) due.Add(_waiting.Dequeue().Item);
        if (_waiting.TryPeek(out var later)) context.SetTimer(kind, new TimeSpan(later.At - now));
        return due;
    }
}
