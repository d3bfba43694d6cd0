using Faultline.Programs.Snapshots;

namespace Faultline.Programs;

/// <summary>Runs unmodified Linux programs in virtual time: the same run from the same seed.</summary>
public static class ProgramRunner
{
    /// <summary>Runs programs until their clients have ended.</summary>
    /// <param name="cluster">The programs; a single one is a client without nodes.</param>
    /// <param name="cancellation">Ends the run, and all programs.</param>
    /// <returns>How it ended.</returns>
    /// <exception cref="ProgramException">A program cannot run; the message says why.</exception>
    public static ProgramResult Run(ProgramCluster cluster, CancellationToken cancellation = default)
    {
        using var run = new OpenRun(cluster, cancellation);
        return run.Finish();
    }
}
