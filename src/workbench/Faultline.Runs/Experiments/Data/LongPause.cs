using Faultline.Programs.Probing;
using Faultline.Programs.Sessions;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>Stalls a request or a job at a call for minutes, so that its lock or its lease expires.</summary>
internal sealed class LongPause() : DataKind("stall")
{
    private const string Advice = "check the lock or the lease in the write itself, with a fencing token or a version";

    private static readonly TimeSpan Length = TimeSpan.FromMinutes(6);

    public override DataCheckKind Check => DataCheckKind.Stall;

    public override bool CanBeSwept => false;

    /// <summary>
    /// Waits while a call is held. If another replica can go on, the caller's timeouts stand still too.
    /// </summary>
    public static void Freeze(ScriptedRun run, TimeSpan time, TimeSpan overlap)
    {
        var (now, caller) = (run.Session.Now, run.Call.Caller);
        if (run.Cluster.ReplicasOf(caller).Count > 1)
            run.Session.Inject(
                new PauseFault { Start = now, End = now + time + overlap + Probe.Tick, Nodes = [caller] });
        run.Session.Wait(time);
    }

    public override IEnumerable<Experiment> List(ProjectOutline project, DataSubject subject, OperationStudy study)
    {
        var locked =
            study.Sent.Calls.FirstOrDefault(call => study.Rehearsal.IsWork(call) && LockNames.IsTakenBy(call.Text));
        var calls = study.Durable.Where(
            call => !subject.IsRepetition && !project.IsSpared(call.Point.Caller, PauseFault.Name))
            .Where(call => call.Time > locked?.Time
                || (study.IsInBackground(call) && project.Cluster.ReplicasOf(call.Point.Caller).Count > 1));
        foreach (var call in calls.Take(2))
        {
            Move[] moves =
                study.IsInBackground(call) ? [study.Move] : [study.Move, Race.Elsewhere(study, subject.Step)];
            var script = new ExperimentScript(study.Rehearsal.Text) { Call = call.Point, Moves = moves };
            yield return Create(subject, SlugOf(call.Point), Describe(project.Cluster, call.Point), script);
        }
    }

    protected override ScriptEvidence Perform(ScriptedRun run, OperationStudy study)
    {
        if (run.Moves.Count > 1) return new Overlap(run, Length).Perform(Advice);

        var trial = new DataTrial(study, run.Branch, []);
        var story = new DataStory(run);
        using var job = new HeldActor(run, story);
        story.Tell(1, trial.RequestOf(study.Move) ?? study.Sent.Request!);
        var reply = trial.Send(study.Move);
        if (!job.Catch()) return ScriptEvidence.NoEffect;
        Freeze(run, Length, TimeSpan.Zero);
        job.Wait(Length);
        job.Release();
        var fault = Describe(run.Cluster, run.Call);
        return new DisturbedWrite(run, trial, story, fault) { IsOfJob = true }.Record(reply);
    }

    private static string Describe(BoundCluster cluster, CallPoint call) =>
        $"{cluster.NameOf(call.Caller)} stalls for {Length.TotalMinutes} minutes at {WordsOf(call)}";
}
