namespace Faultline.Programs;

/// <summary>A node after the last fault, when it has recovered or has had its time for that.</summary>
/// <param name="Host">The node.</param>
/// <param name="Time">The virtual time.</param>
/// <param name="Trouble">Why it has not recovered; null if it has.</param>
public sealed record NodeState(NodeId Host, TimeSpan Time, NodeTrouble? Trouble)
{
    /// <summary>Gets the TCP ports at which it listened before the faults, and does again.</summary>
    public IReadOnlyList<int> Ports { get; init; } = [];

    /// <summary>Gets those at which it does not listen again.</summary>
    public IReadOnlyList<int> MissingPorts { get; init; } = [];

    /// <summary>Gets the exit code with which its programs have ended for good; null if they have not.</summary>
    public int? ExitCode { get; init; }

    /// <summary>Gets what its health check or its command for readiness has last written.</summary>
    public string LastProbe { get; init; } = "";

    /// <summary>Gets whether its disk has refused a call since its programs have started.</summary>
    internal bool HasDiskError { get; init; }
}

/// <summary>The ways in which a node can fail to recover.</summary>
public enum NodeTrouble
{
    /// <summary>Its program fails and restarts again and again.</summary>
    Restarting,

    /// <summary>It does not show the sign by which it was ready at its first start.</summary>
    NotReady,

    /// <summary>Its health check does not pass.</summary>
    Unhealthy,

    /// <summary>It does not listen at a port at which it did before.</summary>
    PortClosed,
}
