using Faultline.Maelstrom.Workloads;
using Faultline.Model.Operations;
using Faultline.Programs;
using Faultline.Simulation.Networks;

namespace Faultline.Maelstrom.Labs;

/// <summary>The requests of a lab and the rules for their responses. Operations come from a schedule.</summary>
/// <remarks>
/// A correct solution must keep the rules under any part of a schedule too. Otherwise a shrunk run could accuse it of
/// something that it has not done.
/// </remarks>
internal abstract class LabWorkload : MaelstromWorkload
{
    /// <summary>The name of the rule that all labs have for liveness.</summary>
    public const string Responds = "responds";

    private static readonly TimeSpan TimeToRestart = TimeSpan.FromSeconds(2);

    /// <summary>How long a client waits for a response, in milliseconds.</summary>
    public virtual int Timeout => 1_000;

    /// <summary>The latency between nodes. If it is constant, only faults let messages overtake each other.</summary>
    public virtual LatencyDistribution Latency => LatencyDistribution.Constant(TimeSpan.FromMilliseconds(5));

    /// <summary>All rules. Of several that a run breaks, the first explains it best.</summary>
    public IReadOnlyList<LabRule> Rules => [.. Safety, new(Responds, Liveness, FindUnanswered)];

    /// <summary>The rules for the content of responses.</summary>
    protected abstract IEnumerable<LabRule> Safety { get; }

    /// <summary>The statement of <see cref="MustSucceed"/>.</summary>
    protected virtual string Liveness => "a running node responds to every request within 1 s";

    public sealed override IReadOnlyList<Promise> Guarantees(SystemOptions options) => [Problem.Protocol, .. Rules];

    protected sealed override Func<Prng, Operation> Draw(SystemOptions options) =>
        _ => throw new ProgramException($"the workload {Name} belongs to a lab: run it with `faultline grade`");

    /// <summary>Returns whether no fault excuses a request that has failed or timed out.</summary>
    protected virtual bool MustSucceed(LabHistory history, HistoryEntry request) =>
        !history.WasDown(history.NodeOf(request), request.Invoked.Time - TimeToRestart, request.Completed.Time);

    protected bool HasTimedOut(HistoryEntry request) =>
        request.Completed.Time - request.Invoked.Time >= TimeSpan.FromMilliseconds(Timeout);

    private IEnumerable<Violation> FindUnanswered(LabHistory history) =>
        from request in history.Sent
        where request is { HasEnded: true, Outcome: not OperationOutcome.Ok } && MustSucceed(history, request)
        let hadFaults = history.FaultsDuring(TimeSpan.Zero, request.Completed.Time).Any()
        select new Violation(
            $"{history.NodeOf(request)} had to serve \"{LabWords.Request(request.Operation)}\", "
            + $"but its client got {LabWords.Response(request)}"
            + (hadFaults || !HasTimedOut(request) ? "" : ". No fault was injected: does it hang, or forget to reply?"),
            request);
}
