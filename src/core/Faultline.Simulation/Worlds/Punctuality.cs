using Faultline.Simulation.Faults;
using Faultline.Simulation.Networks;

namespace Faultline.Simulation.Worlds;

/// <summary>Lets events happen when a timetable says so, and not when latencies and clocks do.</summary>
internal sealed class Punctuality(Timetable timetable)
{
    private readonly SortedDictionary<(NodeId Id, bool IsTwin), Counted> _hosts =
        new(timetable.Hosts.ToDictionary(static host => (host.Host, host.Twin), static host => new Counted(host)));

    /// <summary>The fate of the next message that a host sends.</summary>
    public Passage NextMessage(Host host, long now)
    {
        var times = Find(host) is { } counted ? Times(counted.Table.Messages, counted.Messages++) : [];
        return times switch
        {
            [] => Passage.LostBy(LossReason.Chance),
            [var once] => new Passage(Math.Max(0, once - now), CopyDelay: -1),
            [var first, var second, ..] => new Passage(Math.Max(0, first - now), Math.Max(0, second - now)),
        };
    }

    /// <summary>When the next timer fires that a host sets, in ticks; null if it never does.</summary>
    public long? NextTimer(Host host) =>
        Find(host) is { } counted && Times(counted.Table.Timers, counted.Timers++) is [var time, ..] ? time : null;

    /// <summary>When the next request ends that a host makes to its disk, in ticks; null if it never does.</summary>
    public long? NextDiskRequest(Host host) =>
        Find(host) is { } counted && Times(counted.Table.Disk, counted.Disk++) is [var time, ..] ? time : null;

    /// <summary>The random numbers that a host gets in an event.</summary>
    public Prng RandomOf(Host host, long now)
    {
        var seed = Find(host)?.Table.Seeds.LastOrDefault(one => one.At.Ticks <= now)?.Number ?? 0;
        return new Prng((ulong)seed);
    }

    private Counted? Find(Host host) => _hosts.GetValueOrDefault((host.Id, host.IsTwin));

    private static long[] Times(IReadOnlyList<DueEvent> events, int number) =>
        [.. events.Where(one => one.Number == number).Select(static one => one.At.Ticks)];

    private sealed class Counted(HostTimetable table)
    {
        public HostTimetable Table { get; } = table;

        public int Messages { get; set; }

        public int Timers { get; set; }

        public int Disk { get; set; }
    }
}
