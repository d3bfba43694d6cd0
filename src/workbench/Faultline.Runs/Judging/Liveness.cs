using Faultline.Programs;
using Faultline.Programs.Probing;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Judging;

/// <summary>Follows whether each function that has worked for a client works for it again after the faults.</summary>
/// <remarks>
/// A function that has never worked for two clients at a time may belong to a role, as writes do where only the leader
/// takes them. It must then work again for any one client.
/// </remarks>
internal sealed class Liveness(BoundCluster cluster) : IWorkload
{
    /// <summary>So often must the responses to two clients alternate, to show that both are served at a time.</summary>
    private const int MinAlternations = 3;

    /// <summary>Trouble that has lasted so long at the end of a run is followed until it is decided.</summary>
    private static readonly TimeSpan Suspicious = TimeSpan.FromSeconds(4);

    private readonly SortedDictionary<int, OperationLine> _open = [];
    private readonly SortedDictionary<string, Function> _functions = new(StringComparer.Ordinal);
    private readonly HashSet<NodeId> _clients = [];
    private readonly Responses _responses = new();

    /// <summary>
    /// All operations together. They show an outage also in functions that come only after the faults.
    /// </summary>
    private readonly Attempts _all = new();

    /// <summary>Gets whether the clients have begun operations, of which none had a response.</summary>
    public bool IsWithoutSuccess => _clients.Count > 0 && _all.Served is null;

    /// <summary>Gets what did not recover, as of the last <see cref="IsOpen"/>.</summary>
    public List<Problem> Problems { get; } = [];

    /// <summary>Gets whether a node or a client has not recovered, and the file does not accept that.</summary>
    public bool HasFailed { get; private set; }

    /// <inheritdoc cref="ClusterState.Recovered"/>
    public TimeSpan Recovered { get; private set; }

    /// <summary>Gets whether faults last forever, and yet the clients must be served.</summary>
    public bool DemandsProgress { get; private set; }

    /// <summary>Gets what still failed when its client gave up.</summary>
    public List<Problem> Doubts { get; } = [];

    public List<RunNote> Notes { get; } = [];

    private TimeSpan Recovery => cluster.Spec.Recovery;

    /// <summary>Takes a line of the history.</summary>
    public void Add(OperationLine line)
    {
        _clients.Add(line.Client);
        var begun = _open.Remove(line.Process, out var open) ? open.Time : line.Time;
        if (line.Type == "invoke")
        {
            _open[line.Process] = line;
            return;
        }

        if (!_functions.TryGetValue(line.Function, out var function)) _functions[line.Function] = function = new();
        if (!function.Clients.TryGetValue(line.Client, out var own)) function.Clients[line.Client] = own = new();
        var isResponse = _responses.IsResponse(line, own.Ended);
        if (isResponse && own.Work && function.LastServed != line.Client) function.Alternations++;
        if (isResponse) function.LastServed = line.Client;
        own.Add(begun, line, isResponse);
        _all.Add(begun, line, isResponse);
    }

    public bool IsPrintedBy(NodeId client) => _clients.Contains(client);

    public bool HasResultSince(TimeSpan time) =>
        _all.Ended >= time && !_open.Values.Any(open => open.Time <= time + Probe.Tick / 2 && open.Time >= time);

    public string? FailureSince(TimeSpan time)
    {
        if (_all.Served is null) return $"never succeed{PrintedHistory.Quote(_all.Error)}";
        foreach (var (name, function) in _functions)
        {
            var tried = function.Clients.Values.Where(one => one.Served is not null && one.Ended >= time).ToList();
            var hasMoved = function.Alternations < MinAlternations
                && function.Clients.Values.Any(one => one.Work && one.Ended >= time);
            if (!hasMoved && tried.Find(static one => !one.Work) is { } failed)
                return $"fail at each {Printable.Line(name)}{PrintedHistory.Quote(failed.Error)}";
        }

        return null;
    }

    /// <summary>Judges the clients at the end of a run, or in its overtime.</summary>
    /// <param name="state">The run.</param>
    /// <param name="mustEnd">Whether clients that print no operations must end, because they check for
    /// themselves.</param>
    /// <returns>Whether more time is needed to tell.</returns>
    public bool IsOpen(ClusterState state, bool mustEnd)
    {
        Problems.Clear();
        Doubts.Clear();
        Notes.Clear();
        Recovered = state.Recovered;
        if (state.Plan.HasEndlessFault) return IsProgressOpen(state);
        var isOpen = _all.FailingFrom is not null && Judge(state, _all, null, "") == Outcome.Open;
        var outcomes = _functions.Select(one => (Name: one.Key, Outcome: Judge(state, one.Key, one.Value))).ToList();
        string Names(Outcome outcome) =>
            string.Join(
                ", ", outcomes.Where(one => one.Outcome == outcome).Select(static one => Printable.Line(one.Name)));

        if (state.Healed > TimeSpan.Zero && Names(Outcome.Works) is [_, ..] working)
            Notes.Add(new(NoteKind.Checked, $"clients are served after the last fault ({working})"));
        if (state.Healed > TimeSpan.Zero && Names(Outcome.NotTried) is [_, ..] untried)
            Notes.Add(new(NoteKind.NotChecked, $"{untried} after the last fault: not every client tried"));
        isOpen |= AreWaiting(state, mustEnd) || outcomes.Exists(static one => one.Outcome == Outcome.Open);
        var allowed = cluster.Spec.Allowed;
        HasFailed = Problems.Exists(one => !allowed.Has(one.Name))
            || (state.Nodes.Any(static node => node.Trouble is not null) && !allowed.Has(Allowances.NoRecovery));
        return isOpen && !HasFailed;
    }

    /// <summary>
    /// While a fault lasts, nothing is promised unless the file may lose a minority. Then each function must work for
    /// some client. One that asks only the faulty nodes shows nothing.
    /// </summary>
    private bool IsProgressOpen(ClusterState state)
    {
        DemandsProgress = cluster.MayLose > 0 && state.Faulty is { } faulty && faulty.All(cluster.Replicas.Contains)
            && 2 * faulty.Count < cluster.Replicas.Count;
        if (!DemandsProgress) return false;
        var outcomes = _functions.Select(one => (Name: one.Key, Outcome: Progress(one.Key, one.Value))).ToList();
        foreach (var same in outcomes.Where(static one => one.Outcome is Outcome.Works or Outcome.NotTried)
            .GroupBy(static one => one.Outcome, static one => Printable.Line(one.Name)))
        {
            Notes.Add(same.Key == Outcome.Works
                ? new(NoteKind.Checked, $"clients are served while a minority stays faulty ({string.Join(", ", same)})")
                : new(NoteKind.NotChecked, $"{string.Join(", ", same)} while a minority stays faulty: no client "
                    + "asked the other nodes"));
        }

        HasFailed = Problems.Exists(one => !cluster.Spec.Allowed.Has(one.Name));
        return !HasFailed && outcomes.Exists(static one => one.Outcome == Outcome.Open);

        Outcome Progress(string name, Function function) =>
            function.Clients.Values.Any(one => one.Served >= state.Healed && state.Now - one.Served < Suspicious)
                ? Outcome.Works
                : function.Clients.Where(one => state.AskingOthers.Contains(one.Key))
                    .OrderByDescending(static one => one.Value.Served).Take(1)
                    .Select(one => Judge(state, one.Value, one.Key, name)).FirstOrDefault(Outcome.NotTried);
    }

    private Outcome? Judge(ClusterState state, string name, Function function)
    {
        var served = function.Clients.Where(static one => one.Value.Served is not null).ToList();
        return function.Alternations < MinAlternations
            && served.Exists(one => one.Value.Work && one.Value.Served >= state.Healed)
            ? Outcome.Works
            : served.Max(one => (Outcome?)Judge(state, one.Value, one.Key, name));
    }

    /// <summary>Judges a function of a client, or without a client all operations.</summary>
    private Outcome Judge(ClusterState state, Attempts attempts, NodeId? client, string function)
    {
        if (attempts.Served is null) return Outcome.NotTried;
        var (failing, isShown) = (attempts.FailingAfter(state.Recovered), attempts.Served >= state.Healed);
        if (failing > TimeSpan.Zero && failing >= Recovery)
        {
            Problems.Add(new(Describe(FindingKind.NoRecovery), Allowances.NoRecovery, Culprits.MoreTime));
            return Outcome.Fails;
        }

        if (isShown && !(state.Now - attempts.FailingFrom >= Suspicious)) return Outcome.Works;
        if (StillTries(state, attempts, client)) return Outcome.Open;
        if (failing < Suspicious || state.Healed == TimeSpan.Zero) return isShown ? Outcome.Works : Outcome.NotTried;
        var remedy = $". The clients then gave up: let them try for {Duration.Format(Recovery)} after the last fault";
        Doubts.Add(new(Describe(FindingKind.NoSuccess), Allowances.NoRecovery, remedy));
        return Outcome.Fails;

        RunFinding Describe(FindingKind kind) => new(
            kind,
            $"no {(client is { } one ? $"{Printable.Line(function)} of {cluster.NameOf(one)}" : "operation")} has "
                + $"succeeded from {TimeWords.Of(attempts.FailingFrom!.Value)} to {TimeWords.Of(attempts.Ended)}"
                + (DemandsProgress
                    ? $", although only {string.Join(" and ", state.Faulty!.Select(cluster.NameOf))} stayed faulty"
                    : EndedRun.AfterFaults(state.Healed))
                + PrintedHistory.Quote(attempts.Error),
            function);
    }

    /// <summary>
    /// A client that has left out a function for much longer than ever before has gone on to other work.
    /// </summary>
    private bool StillTries(ClusterState state, Attempts attempts, NodeId? client)
    {
        bool IsMeant(NodeId one) => (client ?? one) == one && state.Running.Contains(one);
        var pause = Later(Suspicious, 3 * attempts.LongestPause);
        var due = attempts.Ended + (attempts.Work && pause > Patience ? Patience : pause);

        // An operation that began in time may keep its client from trying.
        return _clients.Any(IsMeant) && (state.Now <= due
            || _open.Values.Any(open => IsMeant(open.Client) && open.Time <= due && state.Now - open.Time <= Patience));
    }

    /// <summary>
    /// Gets how long an operation may stay open. The built-in client's own waiting is nobody's failure.
    /// </summary>
    private TimeSpan Patience => Recovery + cluster.Spec.Clients
        .Max(static client => client.Programs[0].Client?.Timeout).GetValueOrDefault();

    /// <summary>Finds operations that stay open, and clients that do not end.</summary>
    /// <returns>Whether one may become such.</returns>
    private bool AreWaiting(ClusterState state, bool mustEnd)
    {
        var (now, isOpen, isAllowed) = (state.Now, false, cluster.Spec.Allowed.Has(Allowances.EndlessClients));
        var waits = _open.Values.Where(open => state.Running.Contains(open.Client))
            .Select(static open => (open.Client, Since: open.Time, open.Function))
            .Concat(state.Running.Where(client => mustEnd && !_clients.Contains(client))
                .Select(client => (Client: client, Since: state.Limit, Function: "")));
        foreach (var (client, since, function) in waits)
        {
            if (now - Later(since, state.Recovered) < Patience && !(isAllowed && function is ""))
            {
                isOpen |= !isAllowed && (now - since >= Suspicious || function is "");
                continue;
            }

            var name = cluster.NameOf(client);
            var text = $"{name} {(function is "" ? "has not come to its end" : "still waits for its ")}"
                + $"{Printable.Line(function)} at {TimeWords.Of(now)}{EndedRun.AfterFaults(state.Healed)}";
            Problems.Add(new(
                new(FindingKind.NotEnded, text, subject: $"{name} {function}"), Allowances.EndlessClients,
                Allowances.Hint(Allowances.EndlessClients)));
        }

        return isOpen;
    }

    private static TimeSpan Later(TimeSpan one, TimeSpan other) => one > other ? one : other;

    /// <summary>What is known of a function after the faults. Of several clients, the last value counts.</summary>
    private enum Outcome { Works, NotTried, Fails, Open }

    private sealed class Function
    {
        public SortedDictionary<NodeId, Attempts> Clients { get; } = [];

        public NodeId LastServed { get; set; }

        public int Alternations { get; set; }
    }
}
