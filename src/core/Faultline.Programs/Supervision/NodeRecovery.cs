namespace Faultline.Programs.Supervision;

/// <summary>Says whether the nodes of a cluster are again as they were before the faults.</summary>
/// <param name="nodes">The nodes.</param>
/// <param name="healed">The end of the last fault.</param>
internal sealed class NodeRecovery(Supervisor[] nodes, TimeSpan healed)
{
    /// <summary>A program that fails only after a longer time is in no loop of restarts.</summary>
    public static readonly TimeSpan ShortLife = TimeSpan.FromSeconds(30);

    /// <summary>A program that has failed must then run at least so long.</summary>
    private static readonly TimeSpan Steady = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Gets the time that they may need by their own account: to stop, and then to start. A start may take as long as
    /// the first ones took in a row, or until a health check would call a node unhealthy.
    /// </summary>
    public TimeSpan Allowance => nodes.Max(static node => node.Policy.StopGrace).GetValueOrDefault()
        + nodes.Select(static node => UntilUnhealthy(node.Policy.HealthCheck))
            .Append(new TimeSpan(nodes.Sum(static node => node.FirstStart.Ticks))).Max();

    public bool IsComplete => Array.TrueForAll(nodes, node => !node.Crashes.IsOpen && TroubleOf(node) is null);

    /// <summary>Gets the state of each node.</summary>
    public NodeState[] StatesAt(TimeSpan now) =>
    [
        .. nodes.Select(node => new NodeState(node.Id, now, TroubleOf(node))
        {
            Ports = [.. node.Ports.Open],
            MissingPorts = [.. MissingOf(node)],
            ExitCode = node.Result,
            LastProbe = node.Commands.LastProbe,
            HasDiskError = node.Host.DiskError is not null,
        }),
    ];

    /// <summary>Gets whether a node needs only time to show that it has left its loop of restarts.</summary>
    /// <param name="deadline">The time after which it must not have failed.</param>
    public bool IsOnProbation(TimeSpan deadline) => Array.Exists(nodes, node =>
        node.LastFailure?.To < deadline && node.IsUp && TroubleOf(node) == NodeTrouble.Restarting);

    private static TimeSpan UntilUnhealthy(HealthCheck? check) =>
        check is null ? TimeSpan.Zero : check.StartPeriod + (check.Retries * check.Interval);

    /// <summary>Gets why a node has not recovered; null if it has, or has finished.</summary>
    public NodeTrouble? TroubleOf(Supervisor node) => node.Result is not null || node.IsGivenUp ? null
        : !IsSteady(node) ? NodeTrouble.Restarting
        : !node.IsReadyAgain ? NodeTrouble.NotReady
        : node.Policy.HealthCheck is not null && !node.Health.IsHealthy ? NodeTrouble.Unhealthy
        : MissingOf(node).Any() ? NodeTrouble.PortClosed
        : null;

    /// <summary>One that has failed without a fault must outlive that start by far.</summary>
    private bool IsSteady(Supervisor node) => node.LastFailure is not var (from, to)
        || (node.IsUp && node.Uptime >= Steady
            && (from < healed || to - from > ShortLife || node.Uptime >= 2 * (to - from)));

    /// <summary>Gets the ports at which a node must listen, and does not.</summary>
    public IEnumerable<int> MissingOf(Supervisor node) =>
        node.Ports.Missing.Where(port => !Array.Exists(nodes, other => other.Ports.HasTakenOver(port)));
}
