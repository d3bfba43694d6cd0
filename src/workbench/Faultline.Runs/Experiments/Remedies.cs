using Faultline.Programs;
using Faultline.Programs.Probing;
using Faultline.Workbench.Binding;

namespace Faultline.Workbench.Experiments;

/// <summary>Guesses what would fix a finding, from its symptom and from the faults that show it.</summary>
internal static class Remedies
{
    /// <param name="cluster">The project.</param>
    /// <param name="links">Who talks to whom.</param>
    /// <param name="victim">What does not work again.</param>
    /// <param name="cause">The service whose fault shows that; null if all are struck.</param>
    /// <param name="isRepeated">Whether a broken call was made again.</param>
    /// <param name="experiments">The experiments that show it.</param>
    public static string For(
        BoundCluster cluster, IReadOnlyList<ServiceLink> links, Victim victim, NodeId? cause, bool isRepeated,
        List<Experiment> experiments)
    {
        var node = cluster.Naming.Find(victim.Name) is { IsClient: false } found ? found : (NodeId?)null;

        // The built-in client keeps nothing between requests, so a server that no other one calls is itself to blame.
        var isAlone = victim.Harm == HarmKind.Operations && cluster.ReadTargets.Count > 0 && cause is not null
            && links.All(link => link.Callee != cause || link.Caller.IsClient);
        var name = node is not null ? victim.Name
            : isAlone ? cluster.NameOf(cause!.Value)
            : experiments[0].Suspects is [_, var caller] ? cluster.NameOf(caller)
            : "each service";
        var other = cause is { } id ? cluster.NameOf(id) : "the others";
        bool AreAll(params string[] kinds) => experiments.TrueForAll(one => kinds.Contains(one.Kind));
        var isOwn = isAlone || (cause is not null && cause == node);
        var isData = victim.Harm is HarmKind.WrongData or HarmKind.HiddenFailure;
        var inCode = AreAll(ExperimentList.ClockBack) ? "measure waits with a monotonic clock, and accept stored times "
                + "that lie in the future"
            : AreAll("power-loss") && (isOwn || (isData && links.All(link => link.Caller != cause)))
                ? "write a new file, fsync it, rename it, and fsync its directory"
            : victim.Harm == HarmKind.Storm ? "wait before each retry, and longer after each failure"
            : victim.Harm == HarmKind.Unanswered
                ? $"give each call to {other} a timeout, and fail it when its connection ends"
            : isData && isRepeated ? "make the call idempotent, or do not let the client library send it again"
            : isData && experiments[0].Kind == "late-response"
                ? "close a connection when a call on it times out or is cancelled"
            : isData ? $"acknowledge a change only when {other} has stored it durably, "
                + "and let unfinished work be taken up again"
            : isOwn ? $"let {name} start with what its last run has left, such as a PID file, a lock or a "
                + "finished migration"
            : AreAll("lost-responses") ? $"let {name} release its connection to {other} on every error path"
            : AreAll(ExperimentList.NewAddress)
                ? $"let {name} resolve the name {other} for each new connection (in nginx: "
                + "`resolver 127.0.0.11`, and a variable in `proxy_pass`)"
            : AreAll(ExperimentList.DeadConnection, "power-loss")
                ? $"give the connections to {other} a timeout or TCP keepalive"
            : AreAll(ExperimentList.RestartWithout, "reboot")
                ? $"let {name} retry until it reaches {other} when it starts"
            : $"let {name} reconnect to {other} after an error, and keep trying";
        return (victim.Harm, node) switch
        {
            (HarmKind.Exit, { } exited) when !isOwn
                || cluster.Programs.Nodes[exited.Number - 1].Restart != RestartRule.Never
                => $"{RestartPolicy(cluster, exited)}, or {inCode}",
            (HarmKind.OutOfMemory, _) => $"bound what {name} keeps in memory, or raise its `mem_limit`",
            (HarmKind.NotListening, _) when !isOwn =>
                $"{inCode}; or let it exit with its server, under a restart policy",
            _ => inCode,
        };
    }

    private static string RestartPolicy(BoundCluster cluster, NodeId node)
    {
        var name = cluster.SpecOf(node).Service?.Name ?? cluster.NameOf(node);
        return cluster.Programs.Nodes[node.Number - 1].Restart == RestartRule.Never
            ? $"{name} has no restart policy: add `restart: unless-stopped`"
            : $"the restart policy of {name} does not cover this: write `restart: unless-stopped`";
    }
}
