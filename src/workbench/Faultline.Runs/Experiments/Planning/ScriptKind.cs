using Faultline.Programs.Sessions;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Judging;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Planning;

/// <summary>A kind of experiment that code leads request by request, instead of a plan of faults.</summary>
internal abstract class ScriptKind(string name) : ExperimentKind(name)
{
    /// <summary>Gets whether it gets its run before the first start, and not after the workload.</summary>
    public virtual bool BeginsAtBoot => false;

    /// <summary>Performs an experiment, and records what happens. It decides nothing.</summary>
    public abstract ScriptEvidence Perform(ScriptedRun run);

    /// <summary>Gets the part of a name that tells a call from others.</summary>
    protected static string SlugOf(CallPoint call) =>
        Slug(call.Name) + (call.Occurrence > 1 ? $"-{call.Occurrence}" : "");

    /// <summary>Gets words such as <c>`COMMIT` number 2</c>.</summary>
    protected static string WordsOf(CallPoint call) =>
        $"`{call.Name}`{(call.Occurrence > 1 ? $" number {call.Occurrence}" : "")}";

    /// <summary>Gets words such as <c>from app to db</c>, or <c>in app</c> for a call that stays there.</summary>
    protected static string RouteOf(BoundCluster cluster, CallPoint call) => call.IsLocal
        ? $"in {cluster.NameOf(call.Caller)}"
        : $"from {cluster.NameOf(call.Caller)} to {cluster.NameOf(call.Callee)}";

    /// <summary>Creates an experiment for the table of deployments.</summary>
    protected Experiment OfDeployment(
        ProjectOutline project, NodeId node, string suffix, string description, ExperimentScript script)
    {
        var service = project.Cluster.ServiceOf(node);
        var cell = new MatrixCell(MatrixCell.Deployments, service, Column);
        return new Experiment(this, $"{Name}.{service}.{suffix}".TrimEnd('.'), description, cell, FaultPlan.Empty)
        {
            Targets = [node],
            Script = script,
        };
    }
}
