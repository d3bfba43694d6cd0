using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.References;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>Holds a write for less than any timeout, while the job that relies on it goes on.</summary>
internal sealed class SlowCall() : DataKind("slow")
{
    /// <summary>The time for which a call or a connection is merely slow.</summary>
    public static readonly TimeSpan Length = TimeSpan.FromSeconds(2);

    private const string Advice = "store the job in the same transaction, or hand it over only after the commit "
        + "and let a periodic job hand over those that were missed";

    private const int MaxCalls = 2;

    public override DataCheckKind Check => DataCheckKind.Stall;

    protected override string Column => "stall";

    /// <summary>Lists the writes before which another actor may have heard of the work.</summary>
    public override IEnumerable<Experiment> List(ProjectOutline project, DataSubject subject, OperationStudy study)
    {
        var calls = study.Sent.Calls.Where(call => !study.Sent.IsRelay(call)).ToList();
        var job = study.JobCalls;
        if (subject.IsRepetition || job.Count == 0) yield break;

        // A thread of the server needs no call to be started, so each commit of the request is a candidate.
        var candidates = study.Durable.Intersect(calls).Where(call => call != job[^1]).ToList();
        var told = candidates.Where(FollowsHandover).ToList();
        var commits = candidates.Where(call => call.End == TransactionEnd.Commit && !study.IsInBackground(call))
            .Where(call => job.Exists(other => other.Point.Caller == call.Point.Caller)).TakeLast(1);
        foreach (var call in told.Union(commits).Take(MaxCalls))
        {
            var script = new ExperimentScript(study.Rehearsal.Text) { Call = call.Point };
            var suffix = $"{project.NameOf(call.Point.Caller)}.{SlugOf(call.Point)}";
            var description = $"{Describe(project.Cluster, call.Point)} during `{subject.Step.Operation}`";
            yield return Create(subject, suffix, description, script) with { CanWait = !told.Contains(call) };
        }

        bool FollowsHandover(MadeCall call) =>
            calls.TakeWhile(earlier => earlier != call).Any(earlier => study.Rehearsal.IsWork(earlier)
                && earlier.Point.Caller == call.Point.Caller && earlier.Point.Callee != call.Point.Callee)
            && job.Exists(other => other.Time > call.Time && other.Point.Caller != call.Point.Caller);
    }

    protected override ScriptEvidence Perform(ScriptedRun run, OperationStudy study)
    {
        var (trial, story) = (new DataTrial(study, run.Branch, []), new DataStory(run));
        if (trial.RequestOf(study.Move) is not { } request) return ScriptEvidence.NoEffect;
        using var actor = new HeldActor(run, story);
        var fetch = run.Branch.Begin(request);
        story.Tell(1, request);
        if (!actor.Catch()) return ScriptEvidence.NoEffect;
        actor.Wait(Length);
        actor.Release();

        var reply = trial.Take(study.Move, run.Session.Await(fetch));
        var hasJobBegun = actor.Between.Exists(call => study.JobCalls.Exists(usual => usual.Site == call.Site));
        return new DisturbedWrite(run, trial, story, Describe(run.Cluster, run.Call))
        {
            IsOnlySlow = true,
            Advice = hasJobBegun ? Advice : "",
        }.Record(reply);
    }

    private static string Describe(BoundCluster cluster, CallPoint call) =>
        $"{WordsOf(call)} {RouteOf(cluster, call)} takes {Length.TotalSeconds} s";
}
