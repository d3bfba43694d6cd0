using Faultline.Simulation.Faults;
using Faultline.Workbench.Judging;
using Faultline.Workbench.References;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Experiments.Planning;

/// <summary>One fault that <c>faultline test</c> tries.</summary>
/// <param name="Kind">The kind that has listed it.</param>
/// <param name="Name">Its stable name, such as <c>crash.db.3s</c>.</param>
/// <param name="Description">What happens, such as <c>db crashes for 3 s</c>.</param>
/// <param name="Cell">Its place in the matrix.</param>
/// <param name="Plan">Its faults.</param>
internal sealed record Experiment(ExperimentKind Kind, string Name, string Description, MatrixCell Cell, FaultPlan Plan)
{
    /// <summary>The service that it disturbs, or a callee and then its caller; none if it disturbs all.</summary>
    public IReadOnlyList<NodeId> Targets { get; init; } = [];

    /// <summary>The commands that do the same on a real engine; none if it cannot.</summary>
    public IReadOnlyList<string> Commands { get; init; } = [];

    /// <inheritdoc cref="ExperimentSpec.Script"/>
    public ExperimentScript? Script { get; init; }

    /// <summary>The name of an experiment that shows nearly all that this one can; null for none.</summary>
    public string? CoveredBy { get; init; }

    /// <summary>The name of a cheaper experiment that has the same cause if it shows anything; null for none.</summary>
    public string? Resembles { get; init; }

    /// <summary>Whether it finds less than others of its operation, so that a large project runs it later.</summary>
    public bool CanWait { get; init; }

    /// <summary>The services that start again because of its faults.</summary>
    public IEnumerable<NodeId> Restarted => Plan.Faults.SelectMany(static fault => fault switch
    {
        CrashFault or AbsentFault or PowerLossFault => ((HostFault)fault).Nodes,
        CallFault { Failure: CallFailure.CallerCrash } call => [call.Node],
        _ => [],
    });

    /// <summary>Gets whether a name, in which <c>*</c> is any text, means it.</summary>
    public bool Matches(string pattern) => Policy.Matches(pattern, Name);
}
