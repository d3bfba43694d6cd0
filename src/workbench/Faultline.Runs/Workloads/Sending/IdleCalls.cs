using Faultline.Programs.Sessions;

namespace Faultline.Workbench.Workloads.Sending;

/// <summary>The calls that a project makes without any request: polls, heartbeats and periodic jobs.</summary>
internal sealed class IdleCalls
{
    private static readonly TimeSpan Length = TimeSpan.FromSeconds(65), Shortest = TimeSpan.FromSeconds(8);

    private readonly ILookup<CallPoint, MadeCall> _calls;

    public IdleCalls(IEnumerable<MadeCall> calls)
    {
        _calls = calls.ToLookup(static call => call.Site);
        Horizon = _calls.Select(PeriodOf).Append(Shortest).Max();
    }

    /// <summary>Gets the time after which each poll has come once more, and has found any new work.</summary>
    public TimeSpan Horizon { get; }

    /// <summary>Gets the files that change meanwhile.</summary>
    public IReadOnlyList<NodeFile> Files { get; private init; } = [];

    public static IdleCalls Survey(Branches branches)
    {
        using var branch = branches.Open(new([]));
        branch.Session.Wait(TimeSpan.FromSeconds(5));
        var start = branch.Session.Now;
        branch.Session.Wait(Length);
        return new IdleCalls(branch.Session.Calls.Since(start)) { Files = branch.Session.TakeChangedFiles() };
    }

    /// <summary>Gets whether a call looks like one of these. A poll that finds work does not.</summary>
    public bool Has(MadeCall call) => _calls[call.Site].Any(idle => call.IsEmpty || !idle.IsEmpty);

    /// <summary>Gets whether the rows of a table change without any request.</summary>
    public bool Changes(string table) =>
        _calls.Any(calls => calls.Any(call => call.IsWrite() && call.Tables.Contains(table)));

    public bool Polls(NodeId caller, NodeId callee) =>
        _calls.Any(calls => (calls.Key.Caller, calls.Key.Callee) == (caller, callee) && calls.Count() > 1);

    private static TimeSpan PeriodOf(IEnumerable<MadeCall> calls)
    {
        var longest = calls.Zip(calls.Skip(1), static (call, next) => next.Time - call.Time).DefaultIfEmpty().Max();
        var isRegular = calls.Last().Time - calls.First().Time >= Length / 3;
        return isRegular ? TimeSpan.FromSeconds(Math.Ceiling(longest.TotalSeconds) + 2) : Length;
    }
}
