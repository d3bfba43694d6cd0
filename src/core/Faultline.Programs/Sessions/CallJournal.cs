using Faultline.Programs.Exchanges;
using Faultline.Programs.Machines;

namespace Faultline.Programs.Sessions;

/// <summary>Keeps the calls between services that do more than prepare a connection, in their order.</summary>
internal sealed class CallJournal
{
    private const int MaxCalls = 100_000;

    private readonly List<(TrackedCall Tracked, TimeSpan Time)> _calls = [];

    public CallJournal(Machine machine) => machine.Calls.Called += tracked =>
    {
        if (IsOpen && !tracked.Call.IsSetup && !tracked.Site.Caller.IsClient && _calls.Count < MaxCalls)
            _calls.Add((tracked, TimeSpan.FromTicks(machine.Now / Machine.Tick)));
    };

    public bool IsOpen { get; set; } = true;

    /// <summary>Gets the calls since a time, and numbers their occurrences from then on.</summary>
    public List<MadeCall> Since(TimeSpan start)
    {
        var counts = new Dictionary<CallPoint, int>();
        var made = new List<MadeCall>();
        foreach (var ((call, site, _), time) in _calls.Skip(_calls.FindLastIndex(entry => entry.Time < start) + 1))
        {
            var first = new CallPoint(site.Caller, site.Callee, site.Name);
            var occurrence = counts[first] = counts.GetValueOrDefault(first) + 1;
            made.Add(MadeCall.Of(call, first with { Occurrence = occurrence }, time));
        }

        return made;
    }

    public void Clear() => _calls.Clear();
}
