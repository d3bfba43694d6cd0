using Faultline.Programs.Sessions;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Experiments.Data;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.References;

namespace Faultline.Workbench.Experiments.Deployments;

/// <summary>A service gets its stop signal in the middle of a job, which must be finished or taken up again.</summary>
internal sealed class StoppedJob() : DataKind("stop-during-job")
{
    private static readonly TimeSpan Lead = TimeSpan.FromMilliseconds(100);

    public override DataCheckKind Check => DataCheckKind.GracefulStop;

    public override TestChecks Group => TestChecks.Deployments;

    public override bool CanBeSwept => false;

    protected override string Column => "graceful stop";

    /// <summary>Lists the writes before which a job takes its time, or else its last one.</summary>
    public override IEnumerable<Experiment> List(ProjectOutline project, DataSubject subject, OperationStudy study) =>
        from job in study.Durable.Where(study.IsInBackground).GroupBy(static call => call.Point.Caller)
        where !subject.IsRepetition && !project.Cluster.SpecOf(job.Key).IsDependency
            && !project.IsSpared(job.Key, AbsentFault.Name)
            && (study.MayRepeatJob(job.Key) || !project.IsCostly(job.Key))
        from call in job.Where(call => PauseBefore(study, call) > Lead).TakeLast(2).DefaultIfEmpty(job.Last())
        let script = new ExperimentScript(study.Rehearsal.Text) { Call = call.Point }
        let suffix = $"{project.NameOf(job.Key)}.{SlugOf(call.Point)}"
        select Create(subject, suffix, Describe(project.Cluster, job.Key), script) with
        {
            CanWait = IsCostlyJob(project, study, call),
        };

    /// <remarks>The signal comes shortly before the write.</remarks>
    protected override ScriptEvidence Perform(ScriptedRun run, OperationStudy study)
    {
        var (session, start) = (run.Session, run.Session.Now);
        if (study.Sent.Calls.FirstOrDefault(call => call.Point == run.Call) is not { } write)
            return ScriptEvidence.NoEffect;
        var moment = write.Time - new[] { Lead, PauseBefore(study, write) / 2 }.Min() - study.Start;
        var trial = new DataTrial(study, run.Branch, []);
        var reply = trial.Send(study.Move);
        session.Wait(start + moment - session.Now);
        GracefulStop.Signal(session, run.Call.Caller);
        var fault = Describe(run.Cluster, run.Call.Caller);
        return new DisturbedWrite(run, trial, new DataStory(run), fault) { IsOfJob = true }.Record(reply);
    }

    private static TimeSpan PauseBefore(OperationStudy study, MadeCall write) =>
        write.Time - (study.Durable.LastOrDefault(call => call.Time < write.Time)?.Time ?? study.Start);

    private static string Describe(BoundCluster cluster, NodeId node) =>
        $"{cluster.NameOf(node)} gets its stop signal during the job";
}
