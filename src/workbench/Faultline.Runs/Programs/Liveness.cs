using Faultline.Simulation.Faults;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Programs;

/// <summary>Follows whether the clients are served, and finds a cluster or a client that does not recover.</summary>
/// <param name="recovery">The time after the last fault within which they must.</param>
/// <param name="allowed">What the file accepts.</param>
internal sealed class Liveness(TimeSpan recovery, Allowances allowed)
{
    /// <summary>A single operation can fail long after a fault, on a connection from before it.</summary>
    private const int MinFailures = 3;

    /// <summary>Trouble that has lasted so long at the end of a run is followed until it is decided.</summary>
    private static readonly TimeSpan Suspicious = TimeSpan.FromSeconds(4);

    private readonly SortedDictionary<int, (NodeId Client, string Function, TimeSpan Begun)> _open = [];
    private readonly HashSet<NodeId> _clients = [];

    /// <summary>When the last operation that has succeeded began.</summary>
    private TimeSpan? _served;

    /// <summary>
    /// From the beginning of the first to the end of the last operation that has not succeeded since.
    /// </summary>
    private (TimeSpan From, TimeSpan To)? _failing;

    private int _failures;

    /// <summary>Gets whether the clients have begun operations, of which none has succeeded.</summary>
    public bool IsWithoutSuccess => _clients.Count > 0 && _served is null;

    /// <summary>Takes a line of the history.</summary>
    public void Add(NodeId client, int process, TimeSpan time, string type, string function)
    {
        _clients.Add(client);
        var begun = _open.Remove(process, out var open) ? open.Begun : time;
        if (type == "invoke") _open[process] = (client, function, time);
        else if (type == "ok") (_served, _failing, _failures) = (Later(_served ?? begun, begun), null, 0);
        else (_failing, _failures) = ((_failing?.From ?? begun, time), _failures + 1);
    }

    /// <summary>Looks for trouble at the end of a run, or in its overtime.</summary>
    /// <param name="now">The time.</param>
    /// <param name="plan">The faults, with the times at which they struck.</param>
    /// <param name="running">The clients that have not ended.</param>
    /// <param name="checking">
    /// Since when clients must end because they check for themselves; null if they need not.
    /// </param>
    /// <param name="nameOf">Gets the name of a host.</param>
    /// <returns>Whether more time is needed to tell, and the finding; null for none.</returns>
    public (bool IsOpen, RunFinding? Finding) Judge(
        TimeSpan now, FaultPlan plan, IReadOnlyList<NodeId> running, TimeSpan? checking, Func<NodeId, string> nameOf)
    {
        // Nothing is promised while a fault lasts.
        if (plan.Faults.Any(static fault => fault.Forever)) return default;
        var (healed, isOpen) = (plan.HealedAt, false);
        var after = healed > TimeSpan.Zero ? $", although the last fault ended at {TimeWords.Of(healed)}" : "";
        if (!allowed.Has(Allowances.NoRecovery) && _served is { } served)
        {
            var since = Later(healed, _failing?.From ?? now);
            if (_failing is var (from, to) && to - since >= recovery && _failures >= MinFailures)
            {
                return (false, new(FindingKind.NoRecovery, $"no operation has succeeded from {TimeWords.Of(from)} to "
                    + $"{TimeWords.Of(to)}{after}: `recovery` allows {Duration.Format(recovery)}"));
            }

            isOpen = running.Count > 0 && _failing is not null && (served < healed || now - since >= Suspicious);
        }

        if (allowed.Has(Allowances.EndlessClients)) return (isOpen, null);
        var waits = _open.Values.Where(open => running.Contains(open.Client))
            .Select(open => (open.Client, Since: open.Begun, open.Function))
            .Concat(running.Where(client => checking is not null && !_clients.Contains(client))
                .Select(client => (Client: client, Since: checking!.Value, Function: "")));
        foreach (var (client, since, operation) in waits)
        {
            if (now - Later(since, healed) >= recovery)
            {
                var text = $"{nameOf(client)} {(operation is "" ? "has not come to its end" : "still waits for its ")}"
                    + $"{operation} at {TimeWords.Of(now)}{after}{Allowances.Hint(Allowances.EndlessClients)}";
                return (false, new(FindingKind.NotEnded, text, subject: $"{nameOf(client)} {operation}"));
            }

            isOpen |= now - since >= Suspicious || !_clients.Contains(client);
        }

        return (isOpen, null);
    }

    private static TimeSpan Later(TimeSpan one, TimeSpan other) => one > other ? one : other;
}
