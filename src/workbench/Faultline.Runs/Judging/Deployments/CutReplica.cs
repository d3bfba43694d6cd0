using Faultline.Programs.Sessions;

namespace Faultline.Workbench.Judging.Deployments;

/// <summary>Requests through a proxy while one replica alone cannot reach a dependency.</summary>
/// <remarks>
/// This is only a note. A health check that depends on a database takes all replicas out when the database is down, so
/// many teams choose not to have one.
/// </remarks>
/// <param name="Replica">That replica.</param>
/// <param name="Dependency">The name of what it cannot reach.</param>
/// <param name="Operation">The operation.</param>
/// <param name="Replies">What it has got after the health checks have had their time.</param>
/// <param name="PassesHealthCheck">Whether the replica has a health check, and passes it.</param>
internal sealed record CutReplica(
    DisturbedService Replica, string Dependency, string Operation, IReadOnlyList<Reply> Replies, bool PassesHealthCheck)
    : ScriptEvidence
{
    public override ScriptResult Judge()
    {
        var failures = Replies.Count(static reply => reply.IsFailure);

        // The proxy may try a replica now and then, but its whole share is more than that.
        if (2 * Replica.Replicas * failures <= Replies.Count) return ScriptResult.Passed;
        var reason = PassesHealthCheck ? ", and its health check passes" : "";
        return ScriptResult.Noting(
            $"cut {Replica.Service}",
            $"while {Replica.Name} alone cannot reach {Dependency}, {failures} of {Replies.Count} `{Operation}` fail: "
                + $"it still gets requests{reason}");
    }
}
