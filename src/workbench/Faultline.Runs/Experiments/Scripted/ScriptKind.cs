using Faultline.Programs.Probing;
using Faultline.Programs.Sessions;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Branching;
using Faultline.Workbench.Experiments.Kinds;
using Faultline.Workbench.Judging.Oracles;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Experiments.Scripted;

/// <summary>What a scripted experiment does, as the file of its run stores it. Its kind gives it a meaning.</summary>
/// <param name="Requests">The workload, as the text of an <c>.http</c> file.</param>
internal sealed record ExperimentScript(string Requests)
{
    /// <summary>Gets the step in whose place it begins; null to begin after the whole workload.</summary>
    public string? Step { get; init; }

    /// <summary>Gets the call at which it strikes.</summary>
    public CallPoint? Call { get; init; }

    /// <summary>Gets the requests that it sends.</summary>
    public IReadOnlyList<Move>? Moves { get; init; }
}

/// <summary>A scripted experiment that is under way.</summary>
internal sealed record ScriptedRun(ExperimentSpec Spec, ExperimentScript Script, Rehearsal Rehearsal, Branch Branch)
{
    public Session Session => Branch.Session;

    public BoundCluster Cluster => Rehearsal.Cluster;

    /// <summary>Gets the service that it disturbs.</summary>
    public NodeId Target => Spec.Targets is [var node, ..] ? node : throw Invalid;

    public CallPoint Call => Script.Call ?? throw Invalid;

    public IReadOnlyList<Move> Moves => Script.Moves is [_, ..] moves ? moves : throw Invalid;

    public OperationStudy Study => Rehearsal.Study(Rehearsal.StepOf(Script.Step));

    private static BadInputException Invalid =>
        new("the `experiment` of this run is incomplete: run `faultline test` again");

    /// <summary>Opens a control run in the state in which the experiment has begun.</summary>
    public Branch OpenControl() => Rehearsal.Open(Script.Step is null ? null : Rehearsal.StepOf(Script.Step));

    /// <summary>Creates a finding about a service, with a sentence that needs no introduction.</summary>
    public ScriptResult Accuse(NodeId node, Symptom symptom, string sentence, string advice) => new()
    {
        Finding = new Finding(Cluster.NameOf(node), symptom, sentence)
        {
            Host = node,
            IsDependency = Cluster.SpecOf(node).IsDependency,
            Allowance = null,
            Story = new FindingStory($"{Spec.Kind} {Cluster.ServiceOf(node)} {symptom}", advice),
        },
    };
}

/// <summary>What a scripted experiment has shown.</summary>
internal sealed record ScriptResult
{
    public static ScriptResult Passed { get; } = new();

    public static ScriptResult NoEffect { get; } = new() { HasNoEffect = true };

    public Finding? Finding { get; init; }

    public bool HasNoEffect { get; init; }

    /// <summary>Gets why it could not check anything; null if it could.</summary>
    public string? Gap { get; init; }

    public IReadOnlyList<Remark> Remarks { get; init; } = [];

    public IReadOnlyList<OperationAvailability> Availability { get; init; } = [];

    public static ScriptResult Noting(string subject, string text) => new() { Remarks = [new(subject, text)] };
}

/// <summary>Something that is worth knowing, but is no finding. A test shows one for each subject.</summary>
internal sealed record Remark(string Subject, string Text);

/// <summary>A kind of experiment that code leads request by request, instead of a plan of faults.</summary>
internal abstract class ScriptKind(string name) : ExperimentKind(name)
{
    /// <summary>Gets whether it gets its run before the first start, and not after the workload.</summary>
    public virtual bool BeginsAtBoot => false;

    /// <summary>Performs an experiment, and judges it.</summary>
    public abstract ScriptResult Perform(ScriptedRun run);

    /// <summary>Gets the part of a name that tells a call from others.</summary>
    protected static string SlugOf(CallPoint call) =>
        Slug(call.Name) + (call.Occurrence > 1 ? $"-{call.Occurrence}" : "");

    /// <summary>Gets words such as <c>`COMMIT` number 2</c>.</summary>
    protected static string WordsOf(CallPoint call) =>
        $"`{call.Name}`{(call.Occurrence > 1 ? $" number {call.Occurrence}" : "")}";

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
