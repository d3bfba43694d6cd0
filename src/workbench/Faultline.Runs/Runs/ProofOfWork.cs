namespace Faultline.Workbench.Runs;

/// <summary>Asks a system about its proof of work.</summary>
/// <remarks>The system answers as <see cref="IProofOfWorkSystem"/>, or by overriding the members that version 0.1 had for this.</remarks>
internal static class ProofOfWork
{
#pragma warning disable CS0618 // Their defaults ask the interface, so that both kinds of system answer.
    public static double HashesPerSecond(SystemDefinition system, Cluster cluster) => system.HashesPerSecond(cluster);

    public static double HashShareOf(SystemDefinition system, Cluster cluster, NodeId node) => system.HashShareOf(cluster, node);

    public static string? ExpectedOfAttack(SystemDefinition system, Cluster cluster) => system.ExpectedOfAttack(cluster);
#pragma warning restore CS0618
}
