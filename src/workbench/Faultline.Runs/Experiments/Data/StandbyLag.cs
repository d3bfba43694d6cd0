using Faultline.Programs.Sessions;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.References;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>Holds the stream from a store to its standby, from which the operation or its job reads.</summary>
internal sealed class StandbyLag() : DataKind("lag")
{
    public override DataCheckKind Check => DataCheckKind.Stall;

    public override bool CanBeSwept => false;

    protected override string Column => "stall";

    public override IEnumerable<Experiment> List(ProjectOutline project, DataSubject subject, OperationStudy study)
    {
        if (subject.IsRepetition) yield break;

        // A read that fills a cache keeps what the standby has shown.
        var reads = study.Sent.Calls.ToList();
        if (StaleRead.CachedRead(study) is not null)
            reads.AddRange(study.Once.Data.Calls.Select(static one => one.Call));
        foreach (var write in study.Durable.Where(static call => call is { Http: null, IsLocal: false })
            .DistinctBy(static call => call.Point.Callee))
        {
            var primary = write.Point.Callee;
            var standbys = project.Links.Where(link => link.Callee == primary).Select(static link => link.Caller)
                .Where(node => reads.Exists(read => (read.Point.Callee, read.Protocol) == (node, write.Protocol)));
            foreach (var standby in standbys.Distinct())
            {
                var link = new CallPoint(primary, standby, "replication");
                var script = new ExperimentScript(study.Rehearsal.Text) { Call = link };
                var description = $"{Describe(project.Cluster, link)} during `{subject.Step.Operation}`";
                yield return Create(subject, project.NameOf(standby), description, script);
            }
        }
    }

    protected override ScriptEvidence Perform(ScriptedRun run, OperationStudy study)
    {
        var (trial, story) = (new DataTrial(study, run.Branch, []), new DataStory(run));
        if (trial.RequestOf(study.Move) is not { } request) return ScriptEvidence.NoEffect;
        using var actor = new HeldActor(run, story, run.Session.Hold(run.Call.Caller, run.Call.Callee));
        var fetch = run.Branch.Begin(request);
        story.Tell(1, request);
        if (!actor.Catch()) return ScriptEvidence.NoEffect;
        var fillsCache = StaleRead.CachedRead(study) is not null;
        if (fillsCache && run.Session.WaitFor(() => fetch.Reply is not null, SlowCall.Length))
            trial.Look(mayLogIn: false);
        actor.Wait(SlowCall.Length);
        actor.Release();

        var (reply, lag) = (trial.Take(study.Move, run.Session.Await(fetch)), Describe(run.Cluster, run.Call));
        var log = reply.IsFailure ? Aftermath.LogOf(run, actor.Start) : null;
        var write = new DisturbedWrite(run, trial, story, lag) { IsOnlySlow = true, Advice = LaggingRead.Advice };
        return study.Success.Fits(reply)
            ? write.Record(reply)
            : new LaggingRead(story.Facts, lag, reply, study.Sent.Reply) { Log = log }.Then(() => write.Record(reply));
    }

    private static string Describe(BoundCluster cluster, CallPoint link) =>
        $"{cluster.NameOf(link.Callee)} lags {SlowCall.Length.TotalSeconds} s behind {cluster.NameOf(link.Caller)}";
}
