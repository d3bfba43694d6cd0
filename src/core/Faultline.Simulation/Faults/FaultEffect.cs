using System.Globalization;

namespace Faultline.Simulation.Faults;

/// <summary>The units in which the effects of faults are counted.</summary>
public enum EffectUnit
{
    /// <summary>Messages that were lost.</summary>
    MessagesDropped,

    /// <summary>Messages that arrived twice.</summary>
    MessagesDuplicated,

    /// <summary>Messages that were delayed.</summary>
    MessagesDelayed,

    /// <summary>Messages with flipped bits.</summary>
    MessagesCorrupted,

    /// <summary>Hops on which messages took a wrong route.</summary>
    MessagesMisrouted,

    /// <summary>Bytes of unsynced writes that were lost in a power loss or disk failure.</summary>
    BytesLost,

    /// <summary>Restarts of nodes.</summary>
    Restarts,

    /// <summary>First starts of nodes that were absent at the start of the run.</summary>
    Joins,

    /// <summary>Graceful shutdowns of nodes.</summary>
    Leaves,

    /// <summary>Steps of nodes that were delayed.</summary>
    StepsDelayed,

    /// <summary>Requests sent by a flood.</summary>
    FloodRequests,

    /// <summary>Additional execution time of steps, in ticks of 100 ns.</summary>
    TicksSlowed,

    /// <summary>Steps of nodes whose clock was wrong.</summary>
    StepsWithWrongClock,

    /// <summary>Messages that a lying node did not send.</summary>
    MessagesWithheld,

    /// <summary>Messages that a lying node altered.</summary>
    MessagesAltered,

    /// <summary>Old messages that a lying node sent again.</summary>
    MessagesReplayed,

    /// <summary>Messages that were delivered under a false sender.</summary>
    MessagesForged,

    /// <summary>Messages with a false sender that were rejected by their receivers.</summary>
    MessagesRejected,

    /// <summary>Results that a lying node falsified.</summary>
    WrongResults,

    /// <summary>Writes and replacements that failed because a disk was full.</summary>
    WritesRefused,

    /// <summary>Reads, syncs and replacements that failed.</summary>
    RequestsFailed,

    /// <summary>Reads, syncs and replacements that took longer.</summary>
    RequestsSlowed,

    /// <summary>Damaged sectors.</summary>
    SectorsDamaged,

    /// <summary>Disks that were lost with all their data.</summary>
    DisksLost,

    /// <summary>Processes that were killed because they exceeded their memory limit.</summary>
    Kills,

    /// <summary>Steps of nodes that had used more than half of the remaining memory.</summary>
    StepsShortOfMemory,

    /// <summary>Time during which hosts could not reach each other, in ticks of 100 ns.</summary>
    TicksCutOff,

    /// <summary>Downtime, summed over all hosts, in ticks of 100 ns.</summary>
    TicksDown,

    /// <summary>Connections that were reset.</summary>
    ConnectionsReset,

    /// <summary>Lookups of names that failed.</summary>
    LookupsFailed,

    /// <summary>Calls between programs that were broken.</summary>
    CallsBroken,

    /// <summary>Actions of an operator that have succeeded.</summary>
    ActionsDone,
}

/// <summary>The measured effect of a fault.</summary>
public sealed class FaultEffect
{
    /// <summary>The words after each number. After 1, <c>(s)</c> is left out.</summary>
    private static readonly (EffectUnit Unit, string Words)[] Counted =
    [
        (EffectUnit.MessagesDropped, "message(s) dropped"),
        (EffectUnit.MessagesDuplicated, "message(s) duplicated"),
        (EffectUnit.MessagesDelayed, "message(s) delayed"),
        (EffectUnit.MessagesCorrupted, "message(s) corrupted"),
        (EffectUnit.MessagesMisrouted, "hop(s) the wrong way"),
        (EffectUnit.ConnectionsReset, "connection(s) reset"),
        (EffectUnit.LookupsFailed, "lookup(s) of names failed"),
        (EffectUnit.CallsBroken, "call(s) broken"),
        (EffectUnit.ActionsDone, "action(s) done"),
        (EffectUnit.BytesLost, "byte(s) of unsynced writes lost"),
        (EffectUnit.Restarts, "restart(s)"),
        (EffectUnit.Joins, "joined"),
        (EffectUnit.Leaves, "left"),
        (EffectUnit.StepsDelayed, "step(s) delayed"),
        (EffectUnit.FloodRequests, "flood request(s) sent"),
        (EffectUnit.StepsWithWrongClock, "step(s) taken with a wrong clock"),
        (EffectUnit.MessagesWithheld, "message(s) withheld"),
        (EffectUnit.MessagesAltered, "message(s) altered"),
        (EffectUnit.MessagesReplayed, "message(s) replayed"),
        (EffectUnit.MessagesForged, "message(s) forged"),
        (EffectUnit.MessagesRejected, "forged message(s) rejected"),
        (EffectUnit.WrongResults, "wrong result(s)"),
        (EffectUnit.WritesRefused, "write(s) refused"),
        (EffectUnit.RequestsFailed, "disk request(s) failed"),
        (EffectUnit.RequestsSlowed, "disk request(s) slowed"),
        (EffectUnit.SectorsDamaged, "sector(s) damaged"),
        (EffectUnit.DisksLost, "disk(s) lost"),
        (EffectUnit.Kills, "kill(s) for want of memory"),
        (EffectUnit.StepsShortOfMemory, "step(s) taken short of memory"),
    ];

    private readonly long[] _amounts = new long[Enum.GetValues<EffectUnit>().Length];

    private List<string>? _details;

    /// <summary>
    /// What the fault did to files, a sentence each, which begins with its host. At most the first 200.
    /// </summary>
    public IReadOnlyList<string> Details => _details?.ToArray() ?? [];

    /// <summary>For a fault that waited for a moment: the fault as it struck then; null if it has not.</summary>
    internal Fault? Struck { get; set; }

    /// <summary>The host at which that moment came; none if it has not.</summary>
    internal NodeId HostOfEvent { get; set; }

    /// <summary>Whether the caller has made a broken call again for the same request.</summary>
    internal bool IsRepeated { get; set; }

    /// <summary>Gets the amount of one unit.</summary>
    /// <param name="unit">The unit.</param>
    /// <returns>The amount.</returns>
    public long this[EffectUnit unit] => _amounts[(int)unit];

    /// <summary>The number of affected messages, steps, bytes, requests and so on; zero if the fault had no effect.</summary>
    public long Count
    {
        get
        {
            var sum = 0L;
            foreach (var (unit, _) in Counted) sum += this[unit];
            return sum;
        }
    }

    /// <summary>Adds the effect of another fault.</summary>
    /// <param name="other">The other effect.</param>
    public void Add(FaultEffect other)
    {
        for (var i = 0; i < _amounts.Length; i++) _amounts[i] += other._amounts[i];
    }

    public override string ToString()
    {
        var parts = new List<string>();
        foreach (var (unit, words) in Counted)
            if (this[unit] > 0)
                parts.Add(Number(this[unit], words));
        if (this[EffectUnit.TicksCutOff] > 0) parts.Add("cut off for " + Time(this[EffectUnit.TicksCutOff]));
        if (this[EffectUnit.TicksDown] > 0) parts.Add("down for " + Time(this[EffectUnit.TicksDown]));
        if (this[EffectUnit.TicksSlowed] > 0) parts.Add(Time(this[EffectUnit.TicksSlowed]) + " of extra work");
        return parts.Count == 0 ? "no effect" : string.Join(", ", parts);
    }

    /// <summary>Adds to one unit.</summary>
    /// <param name="unit">The unit.</param>
    /// <param name="amount">The amount.</param>
    public void Add(EffectUnit unit, long amount) => _amounts[(int)unit] += amount;

    /// <summary>Adds a sentence to the <see cref="Details"/>.</summary>
    internal void Describe(string sentence)
    {
        if ((_details ??= []).Count < 200) _details.Add(sentence);
    }

    private static string Number(long count, string words) =>
        count.ToString("N0", CultureInfo.InvariantCulture) + " " + words.Replace("(s)", count == 1 ? "" : "s", StringComparison.Ordinal);

    private static string Time(long ticks) => ticks < TimeSpan.TicksPerSecond / 10
        ? (ticks / (decimal)TimeSpan.TicksPerMillisecond).ToString("0.#", CultureInfo.InvariantCulture) + " ms"
        : (ticks / (decimal)TimeSpan.TicksPerSecond).ToString("N1", CultureInfo.InvariantCulture) + " s";
}
