using Faultline.Simulation.Faults;

namespace Faultline.Programs.Supervision;

/// <summary>Holds back the first start of nodes until those that they need are there.</summary>
/// <param name="nodes">All nodes, n1 first.</param>
/// <param name="boot">Starts one.</param>
internal sealed class StartOrder(Supervisor[] nodes, Action<NodeId> boot)
{
    private readonly List<Supervisor> _waiting = [.. nodes.Where(static node => DependenciesOf(node).Any())];

    /// <summary>Gets whether the set-up can begin.</summary>
    public bool AreAllReady => !Array.Exists(nodes, IsAwaited);

    /// <summary>Gets the nodes that are not ready, with those first that wait for no other one.</summary>
    public IEnumerable<Supervisor> Late =>
        nodes.Where(IsAwaited).OrderBy(node => node != Unhealthy).ThenBy(_waiting.Contains);

    /// <summary>Gets a node that has been found unhealthy while another one waits for it; null for none.</summary>
    public Supervisor? Unhealthy { get; private set; }

    /// <summary>Gets whether a node must not start yet.</summary>
    public bool Holds(Supervisor node) => _waiting.Contains(node);

    /// <summary>Starts the nodes that need not wait any longer.</summary>
    public void Release()
    {
        if (_waiting.Count == 0) return;
        foreach (var node in _waiting.FindAll(MayStart))
        {
            _waiting.Remove(node);
            boot(node.Id);
        }
    }

    /// <summary>Nobody waits for a node that joins later.</summary>
    private static bool IsAwaited(Supervisor node) =>
        node.Host.Host.LeftFor is not AbsentFault && !node.IsGivenUp && !node.Is(node.Policy.Needed);

    private static IEnumerable<(NodeId Host, ContainerState State)> DependenciesOf(Supervisor node) =>
        node.Policy.DependsOn.Concat(node.Version.After.Select(static host => (host, ContainerState.Ready)));

    private bool MayStart(Supervisor node)
    {
        var mayStart = true;
        foreach (var (id, state) in DependenciesOf(node))
        {
            var other = nodes[id.Number - 1];
            if (node.Policy.Optional.Contains(id) && (other.Health.IsUnhealthy || other.Exit is not null))
            {
                other.IsGivenUp |= !other.Is(state);
                continue;
            }

            mayStart &= other.Is(state);
            if (state == ContainerState.Healthy && other.Health.IsUnhealthy) Unhealthy ??= other;
        }

        return mayStart;
    }
}
