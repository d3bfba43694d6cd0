using Faultline.Programs.Exchanges;
using Faultline.Programs.Machines;
using Faultline.Programs.Protocols;

namespace Faultline.Programs.Sessions;

/// <summary>Keeps the calls between services that do more than prepare a connection, in their order.</summary>
internal sealed class CallJournal
{
    private const int MaxCalls = 100_000;

    private readonly Machine _machine;

    /// <summary>Each entry has one of the two kinds of call.</summary>
    private readonly List<(TrackedCall? Remote, LocalCall? Local, TimeSpan Time)> _calls = [];

    public CallJournal(Machine machine)
    {
        _machine = machine;
        machine.Calls.Called += tracked =>
        {
            if (!tracked.Call.IsSetup && !tracked.Site.Caller.IsClient) Add(tracked, null);
        };
    }

    public bool IsOpen { get; set; } = true;

    /// <summary>Keeps the <see cref="LocalCall"/>s too from now on. The real kernel shows none.</summary>
    public void WatchDisks() => _machine.LocalCalls = new LocalCalls { Called = call => Add(null, call) };

    /// <summary>Gets the calls since a time, and numbers their occurrences from then on.</summary>
    public List<MadeCall> Since(TimeSpan start) => WithLocalSince(start).FindAll(static call => !call.IsLocal);

    /// <summary>Does the same, with the calls to SQLite and to files among them.</summary>
    public List<MadeCall> WithLocalSince(TimeSpan start)
    {
        var counts = new Dictionary<CallPoint, int>();
        var transactions = new Dictionary<(NodeId, string), TransactionId>();
        var made = new List<MadeCall>();
        foreach (var (remote, local, time) in _calls.Skip(_calls.FindLastIndex(entry => entry.Time < start) + 1))
        {
            if (remote is var (call, site, _))
                made.Add(MadeCall.Of(call, Count(new(site.Caller, site.Callee, site.Name)), time));
            else if (local is not null)
                made.Add(OfLocal(local, time));
        }

        return made;

        CallPoint Count(CallPoint first) =>
            first with { Occurrence = counts[first] = counts.GetValueOrDefault(first) + 1 };

        // A database of SQLite has one writer at a time.
        MadeCall OfLocal(LocalCall local, TimeSpan time)
        {
            var call = MadeCall.Of(local, Count(new(local.Host, local.Host, local.Name)), time);
            var database = (local.Host, local.Path);
            if (local.Kind == LocalKind.Write)
                return call with { Transaction = transactions[database] = new(Scope: 0, made.Count) };
            return transactions.Remove(database, out var open) ? call with { Transaction = open } : call;
        }
    }

    public void Clear() => _calls.Clear();

    private void Add(TrackedCall? remote, LocalCall? local)
    {
        if (IsOpen && _calls.Count < MaxCalls)
            _calls.Add((remote, local, TimeSpan.FromTicks(_machine.Now / Machine.Tick)));
    }
}
