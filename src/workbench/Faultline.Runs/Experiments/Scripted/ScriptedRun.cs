using Faultline.Programs.Probing;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Branching;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Oracles;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Experiments.Scripted;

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
