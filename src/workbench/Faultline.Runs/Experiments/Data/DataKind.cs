using Faultline.Programs.Sessions;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>A kind of experiment that disturbs one operation, and compares its data with runs without faults.</summary>
internal abstract class DataKind(string name) : ScriptKind(name)
{
    public const string Prefix = "data.";

    /// <summary>Gets the kind under which the result names it.</summary>
    public abstract DataCheckKind Check { get; }

    /// <summary>Gets the group of checks to which it belongs.</summary>
    public virtual TestChecks Group => TestChecks.Data;

    /// <summary>Gets whether its statuses can show a bug if no read shows the data.</summary>
    public virtual bool NeedsOnlyStatuses => false;

    /// <summary>Gets whether undoing its rows undoes it, so that it can share one run with others.</summary>
    public virtual bool CanBeSwept => true;

    /// <summary>Lists nothing: each operation is studied only when its turn comes.</summary>
    public sealed override IEnumerable<Experiment> List(ProjectOutline project) => [];

    public abstract IEnumerable<Experiment> List(ProjectOutline project, DataSubject subject, OperationStudy study);

    public sealed override ScriptEvidence Perform(ScriptedRun run)
    {
        var study = run.Study;
        return study is { Obstacle: { } obstacle, ExcludesItself: false }
            ? ScriptEvidence.Missing($"`{study.Step.Operation}` cannot be checked: {obstacle.Describe()}")
            : Perform(run, study);
    }

    /// <summary>Gets whether a call belongs to a job in a heavy server. A fault there needs the full wait.</summary>
    protected static bool IsCostlyJob(ProjectOutline project, OperationStudy study, MadeCall call) =>
        study.IsInBackground(call) && call.Point.Caller == study.Sent.Request!.Node
        && project.IsCostly(call.Point.Caller) && study.MayRepeatJob(call.Point.Caller);

    protected abstract ScriptEvidence Perform(ScriptedRun run, OperationStudy study);

    protected Experiment Create(DataSubject subject, string suffix, string description, ExperimentScript script) =>
        new(
            this, $"{subject.Prefix}{Name}.{suffix}".TrimEnd('.'), description,
            new(MatrixCell.Operations, subject.Step.Operation, Column), FaultPlan.Empty)
        {
            Targets = script.Call is { } call ? [call.Callee, call.Caller] : [],
            Script = script with { Step = subject.Step.Name },
        };
}
