using Faultline.Simulation.Tracing;
using Faultline.Simulation.Transport;
using Faultline.Testing.Launching;

namespace Faultline.Testing.Recording;

/// <summary>The last events of a run, ready to be drawn: a line for each host, and the failure at the end.</summary>
internal sealed class LastMoments(Simulation simulation, EventLog events)
{
    /// <summary>The maximum number of items of a burst that are shown first: the last ones.</summary>
    private const int MaxInBurst = 80;

    /// <summary>A burst with fewer messages is passed over: it tells little.</summary>
    private const int FewMessages = 3;

    /// <summary>The maximum number of faults to which the reader can jump: the last ones.</summary>
    private const int MaxFaults = 7;

    /// <summary>
    /// The duration of a pause that ends a burst, as a multiple of the median packet latency. Beside a longer pause, single packets could
    /// not be told apart.
    /// </summary>
    private const int PacketsOfSilence = 10;

    private static readonly TimeSpan MinSilence = TimeSpan.FromMilliseconds(5);

    private readonly List<NodeId> _hosts =
    [
        .. simulation.Hosts.Select(static host => host.Id).Where(static id => !id.IsClient),
        .. simulation.Hosts.Select(static host => host.Id).Where(static id => id.IsClient).Reverse(),
    ];

    public RunTrace ToTrace()
    {
        var from = events.HasDropped ? events.Kept.First().Time : TimeSpan.Zero;
        var items = Items(from);
        var end = simulation.Now;
        var failure = new DecisiveMoment(end, end, "it fails");
        var focus = FocusOf(items, end);
        var whole = new Stretch(from, end + (focus.Until - focus.From) / 20 + TimeSpan.FromMilliseconds(0.1));
        var faults = simulation.ToFaultReports().Where(fault => fault.Start >= from).TakeLast(MaxFaults)
            .Select(static fault => new DecisiveMoment(fault.Start, fault.Start, $"{fault.Kind} {fault.Where}"));
        var later = TimeSpan.FromMilliseconds(Math.Round((end - focus.Until).TotalMilliseconds));
        var reason = "before the failure"
            + (later > TimeSpan.Zero ? $", which came {Duration.Format(later)} after what is shown first" : "");
        var operations = new RecordedOperations(simulation, whole, _hosts.Count);
        return new RunTrace
        {
            Window = new DecisiveWindow { Reason = reason, Moments = [.. faults, failure], Focus = focus, Stretches = [whole] },
            Lines = [.. _hosts.Select(id => simulation.HostOf(id).Name), .. operations.Lines],
            ClientsLeftOut = operations.LinesLeftOut,
            Outages = events.Outages.Within(whole, _hosts.IndexOf),
            Items = items,
            Operations = operations.Shown,
            Gaps = [],
            StepsLeftOut = 0,
        };
    }

    private List<TraceItem> Items(TimeSpan from)
    {
        var items = new TraceItems(_hosts.IndexOf, entry => (NameOf(entry), IsPacket(entry) ? EventLog.What(entry) : events.Words(entry)));
        foreach (var entry in events.Kept)
            if (entry.What is not Segment { IsBare: true })
                items.Add(entry);
        var logged = simulation.Log.Parts.Where(line => line.Time >= from).Select(line =>
        {
            var place = _hosts.FindIndex(id => simulation.HostOf(id).Name == line.Host);
            return new TraceItem(
                TraceItemKind.Remark, place, place, line.Time, line.Time, line.Event, "logs", $"{line.Host} logs {line.Text}");
        });
        return
        [
            .. items.Items.Concat(logged.Where(static item => item.Line >= 0))
                .OrderBy(static item => item.Start).ThenBy(static item => item.Event),
        ];
    }

    /// <summary>The last burst of messages between hosts, up to the failure if that followed at once.</summary>
    private static DecisiveMoment FocusOf(List<TraceItem> items, TimeSpan end)
    {
        var drawn = items.FindAll(static item => item.Kind != TraceItemKind.Timer);
        if (drawn.Count == 0) return new DecisiveMoment(end, end, "it fails");
        var silence = SilenceOf(drawn);

        // Longer messages, such as those to a paused host, do not hold a burst together.
        TimeSpan EndOf(TraceItem item) => item.End < item.Start + silence ? item.End : item.Start + silence;
        var bursts = new List<List<TraceItem>> { new() };
        var until = drawn[0].Start;
        foreach (var item in drawn)
        {
            if (item.Start - until > silence) bursts.Add([]);
            bursts[^1].Add(item);
            if (EndOf(item) > until) until = EndOf(item);
        }

        var last = bursts.FindLast(static burst => burst.Count(static item => item.IsMessage) >= FewMessages) ?? bursts[^1];
        var shown = last.TakeLast(MaxInBurst).ToList();
        until = shown.Max(EndOf);
        return new DecisiveMoment(shown[0].Start, end - until <= silence ? end : until, "the last messages");
    }

    private static TimeSpan SilenceOf(List<TraceItem> items)
    {
        var times = items.Where(static item => item.Kind == TraceItemKind.Message)
            .Select(static item => item.End - item.Start).Order().ToList();
        var silence = times.Count == 0 ? MinSilence : PacketsOfSilence * times[times.Count / 2];
        return silence > MinSilence ? silence : MinSilence;
    }

    private static bool IsPacket(in TraceEntry entry) =>
        entry.Kind is TraceKind.Sent or TraceKind.Lost or TraceKind.Arrived or TraceKind.Missed;

    private static string NameOf(in TraceEntry entry) =>
        entry.What is IpPacket packet ? PacketWords.NameOf(packet) : entry.Kind.ToString();
}
