namespace Faultline.Serving;

/// <summary>The sockets of each node while a system starts. Disposing closes them, unless the system has started.</summary>
internal sealed class OpenSockets<TSockets> : SortedDictionary<NodeId, TSockets>, IDisposable
    where TSockets : IServedNetwork
{
    private bool _hasStarted;

    /// <summary>Starts the nodes, which own their sockets from then on. See <see cref="RunningSystem.Start"/>.</summary>
    public RunningSystem Start(
        SystemDefinition system, Cluster cluster, IReadOnlyList<ServedAddress> addresses, string example, Restarts? restarts = null)
    {
        var networks = this.ToDictionary(static pair => pair.Key, static pair => (IServedNetwork)pair.Value);
        var running = RunningSystem.Start(system, cluster, networks, addresses, example, restarts);
        _hasStarted = true;
        return running;
    }

    public void Dispose()
    {
        if (_hasStarted) return;
        foreach (var sockets in Values) sockets.Dispose();
    }
}
