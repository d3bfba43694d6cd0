namespace Faultline.Simulation.Worlds;

/// <summary>Stands for an event wherever events are ordered.</summary>
/// <param name="Time">The time at which the event is due, in ticks.</param>
/// <param name="Order">The number of the event, followed by its slot.</param>
internal readonly record struct EventKey(long Time, long Order)
{
    /// <summary>The number of slots that fit into an order: 67 million events can be pending.</summary>
    public const int MaxSlots = 1 << 26;

    /// <summary>No event. It is after all others.</summary>
    public static EventKey None => new(long.MaxValue, long.MaxValue);

    /// <summary>The place where <see cref="EventQueue"/> keeps the event.</summary>
    public int Slot => (int)(Order & (MaxSlots - 1));

    public bool IsBefore(in EventKey other) => Time < other.Time || (Time == other.Time && Order < other.Order);

    /// <summary>1 if it is before another one, otherwise 0. Times are not negative, so their difference has a sign.</summary>
    public int Precedes(in EventKey other) => (int)(unchecked((ulong)(Time - other.Time - (Order < other.Order ? 1 : 0))) >> 63);
}
