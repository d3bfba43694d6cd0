using Faultline.Model.Collections;
using Faultline.Simulation.Tracing;

namespace Faultline.Workbench.Stepping;

/// <summary>Keeps the results of recent events, so that going back to them repeats nothing.</summary>
/// <param name="start">The number of events before the first one that is added.</param>
internal sealed class PassedEvents(long start)
{
    /// <summary>The number of events in each of two parts. When the newer part is full, the older one is discarded.</summary>
    private const int EventsOfPart = 1 << 14;

    private Part _older = new(start);
    private Part _newer = new(start);

    /// <summary>The number of events before the first one that is kept.</summary>
    public long Start => _older.Start;

    public void Add(TimeSpan time, List<TraceEntry> entries)
    {
        if (_newer.Times.Count == EventsOfPart)
        {
            (_older, _newer) = (_newer, _older);
            _newer.Clear(_older.Start + EventsOfPart);
        }

        _newer.Times.Add(time);
        _newer.Entries.AddRange(entries);
        _newer.Ends.Add(_newer.Entries.Count);
    }

    /// <summary>The time of an event.</summary>
    public TimeSpan TimeOf(long number)
    {
        var part = PartOf(number);
        return part.Times[(int)(number - part.Start)];
    }

    /// <summary>The steps of an event, in order.</summary>
    public IReadOnlyList<TraceEntry> EntriesOf(long number)
    {
        var part = PartOf(number);
        var place = (int)(number - part.Start);
        var start = place == 0 ? 0 : part.Ends[place - 1];
        return part.Entries.GetRange(start, part.Ends[place] - start);
    }

    /// <summary>The number of events before a time, which must not be before the first event that is kept.</summary>
    public long CountBefore(TimeSpan time)
    {
        var part = _newer.Times.Count > 0 && _newer.Times[0] < time ? _newer : _older;
        if (part.Times.Count == 0) part = _newer;
        return part.Start + part.Times.CountWhile(time, static (passed, limit) => passed < limit);
    }

    private Part PartOf(long number) => number >= _newer.Start ? _newer : _older;

    private sealed class Part(long start)
    {
        public long Start { get; private set; } = start;

        public List<TimeSpan> Times { get; } = [];

        public List<TraceEntry> Entries { get; } = [];

        /// <summary>For each event, where its steps end.</summary>
        public List<int> Ends { get; } = [];

        public void Clear(long start)
        {
            Start = start;
            Times.Clear();
            Entries.Clear();
            Ends.Clear();
        }
    }
}
