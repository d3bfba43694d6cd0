using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Confirming;

/// <summary>How a run is tried on the real kernel.</summary>
public sealed record ConfirmOptions
{
    /// <summary>The most tries that can be asked for.</summary>
    public const int MaxTries = 1_000;

    /// <summary>
    /// Gets the number of tries that count. Default: null, until the failure is seen: three, or one for each state that
    /// a power loss can leave.
    /// </summary>
    public int? Tries { get; init; }

    /// <summary>
    /// Gets options of the system that the tries have in place of the run's, such as another program.
    /// </summary>
    public IReadOnlyDictionary<string, string> Changed { get; init; } = new Dictionary<string, string>();

    /// <summary>Gets what is told of each try, with its run if that has ended.</summary>
    public Action<RealTry, CompletedRun?>? Tried { get; init; }

    /// <summary>Gets the progress and the cancellation of all runs.</summary>
    public RunOptions Runs { get; init; } = new();
}
