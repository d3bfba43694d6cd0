using Faultline.Simulation.Faults;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Branching;
using Faultline.Workbench.Experiments.Data;
using Faultline.Workbench.Experiments.Kinds;
using Faultline.Workbench.Experiments.Scripted;

namespace Faultline.Workbench.Experiments.Deployments;

/// <summary>A service gets its stop signal in the middle of a job, which must be finished or taken up again.</summary>
internal sealed class StoppedJob() : DataKind("stop-during-job")
{
    private static readonly TimeSpan Lead = TimeSpan.FromMilliseconds(100);

    protected override string Column => "graceful stop";

    public override IEnumerable<Experiment> List(ProjectOutline project, DataSubject subject, OperationStudy study) =>
        from jobs in study.Durable.Where(study.IsInBackground).GroupBy(static call => call.Point.Caller)
        where !subject.IsRepetition && !project.Cluster.SpecOf(jobs.Key).IsDependency
            && !project.IsSpared(jobs.Key, AbsentFault.Name)
        let script = new ExperimentScript(study.Rehearsal.Text) { Call = jobs.Last().Point }
        select Create(subject, project.NameOf(jobs.Key), Describe(project.Cluster, jobs.Key), script);

    /// <remarks>The signal comes shortly before the last write of the job.</remarks>
    protected override ScriptResult Perform(ScriptedRun run, OperationStudy study)
    {
        var (session, start) = (run.Session, run.Session.Now);
        if (study.Sent.Calls.FirstOrDefault(call => call.Point == run.Call) is not { } last)
            return ScriptResult.NoEffect;
        var taken = study.Durable.LastOrDefault(call => call.Time < last.Time)?.Time ?? study.Start;
        var moment = new[] { last.Time - Lead, (taken + last.Time) / 2 }.Max() - study.Start;

        var trial = new DataTrial(study, run.Branch, []);
        var reply = trial.Send(study.Move);
        session.Wait(start + moment - session.Now);
        GracefulStop.Signal(session, run.Call.Caller);
        return new DisturbedWrite(
            run, trial, new DataFindings(run), Describe(run.Cluster, run.Call.Caller))
        { IsOfJob = true }.Judge(reply);
    }

    private static string Describe(BoundCluster cluster, NodeId node) =>
        $"{cluster.NameOf(node)} gets its stop signal during the job";
}
