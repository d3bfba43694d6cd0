using Faultline.Programs.Exchanges;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Experiments.Recovery;
using Faultline.Workbench.Judging;
using Faultline.Workbench.References;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>Breaks each call that makes a change of an operation durable, also in the jobs that it starts.</summary>
/// <param name="name">The name of the kind.</param>
/// <param name="how">What happens to the call.</param>
internal sealed class BrokenWrite(string name, CallBreak how) : DataKind(name)
{
    /// <summary>Of more calls, the first ones and the last one stand for the others.</summary>
    private const int MaxCalls = 5;

    public override DataCheckKind Check => IsCrash ? DataCheckKind.Crash : DataCheckKind.BrokenCall;

    public override bool CanBeSwept => !IsCrash;

    protected override string Column =>
        IsCrash ? "crash" : how == CallBreak.LostRequest ? "lost request" : "lost response";

    private bool IsCrash => how is CallBreak.CrashBefore or CallBreak.CrashAfter;

    public override IEnumerable<Experiment> List(ProjectOutline project, DataSubject subject, OperationStudy study)
    {
        var durable = subject.IsRepetition ? [] : study.Durable;

        // A driver that reconnects within a transaction commits only the rest of it.
        var writes = study.Sent.Calls.Where(study.Matters).Except(durable).ToList();
        var calls =
            how == CallBreak.LostRequest && durable.Count > 0 && writes.Count > 1 ? [.. durable, writes[^1]] : durable;
        foreach (var call in FilesOf(project, subject, study).Where(call => Fits(project, study, call)))
            yield return Plan(call) with { CanWait = true };
        foreach (var (index, call) in calls.Index().Where(one => Fits(project, study, one.Item)))
        {
            var cover = index >= MaxCalls && index < durable.Count - 1
                ? $"lost-request.{SuffixOf(durable[^1])}"
                : CoverOf(call, index);
            yield return Plan(call) with
            {
                CoveredBy = cover is null ? null : subject.Prefix + cover,
                Resembles = how == CallBreak.CrashAfter && index < durable.Count - 1
                    ? subject.Prefix + LossAfter(index)
                    : null,
                CanWait = !FindsMuch(call) || IsCostlyJob(project, study, call),
            };
        }

        Experiment Plan(MadeCall call) => Create(
            subject, SuffixOf(call), $"{Describe(project.Cluster, call.Point)} during `{subject.Step.Operation}`",
            new ExperimentScript(study.Rehearsal.Text) { Call = call.Point });

        string SuffixOf(MadeCall call) => $"{project.NameOf(call.Point.Caller)}.{SlugOf(call.Point)}";

        string LossAfter(int index) => $"lost-request.{SuffixOf(durable[index + 1])}";

        // Work is left half done between two durable calls, and a driver repeats only what it has sent by itself.
        bool FindsMuch(MadeCall call) => how switch
        {
            CallBreak.LostRequest => durable.Count > 1 && (call == durable[1] || call == durable[^1]),
            CallBreak.Closed => call == durable[0] && call.Name != "COMMIT",
            _ => false,
        };

        // Drivers of SQL repeat a statement after an orderly close at least as readily as after a reset.
        string? CoverOf(MadeCall call, int index) => how switch
        {
            CallBreak.LostResponse when call.IsSql => $"closed.{SuffixOf(call)}",
            CallBreak.CrashAfter when index == durable.Count - 1 && call.ExpectsResponse => $"closed.{SuffixOf(call)}",
            CallBreak.CrashAfter when index < durable.Count - 1 && IsTooCostly(call) => LossAfter(index),
            CallBreak.CrashAfter when call.IsSqlite && IsTooCostly(call) => $"lost-request.{SuffixOf(call)}",
            CallBreak.CrashBefore when IsTooCostly(call) => $"lost-request.{SuffixOf(call)}",
            _ => null,
        };

        bool IsTooCostly(MadeCall call) =>
            project.IsCostly(call.Point.Caller) && call.Point.Caller == study.Sent.Request!.Node
            && durable.TrueForAll(static other => other.IsSql || other.IsSqlite);
    }

    protected override ScriptEvidence Perform(ScriptedRun run, OperationStudy study)
    {
        var (session, start) = (run.Session, run.Session.Now);
        var trial = new DataTrial(study, run.Branch, []);
        var breaker = session.Break(run.Call, how);
        var reply = trial.Send(study.Move);
        if (!session.WaitFor(() => breaker.HasCaught, 3 * study.Quiet))
        {
            session.Release(breaker);
            return ScriptEvidence.NoEffect;
        }

        var fault = Describe(run.Cluster, run.Call);
        session.Say(run.Call.Caller, $"the test has injected a fault: {fault}");
        session.Wait(TimeSpan.FromMilliseconds(10));
        var story = new DataStory(run);
        story.Tell(1, trial.RequestOf(study.Move) ?? study.Sent.Request!);
        story.Tell(study.CallsSince(session, start), request: 1, Column);
        var usual = study.Sent.Calls.FirstOrDefault(call => call.Point == run.Call);
        var isLost = how is CallBreak.LostRequest or CallBreak.CrashBefore;
        return new DisturbedWrite(run, trial, story, fault)
        {
            IsOfJob = usual is not null && study.IsInBackground(usual),
            HasArrived = !isLost,
            IsLost = isLost,
            IsOfCache = usual is { Protocol: ProtocolNames.Resp } && StaleRead.CachedRead(study) is not null,
        }.Record(reply);
    }

    /// <summary>Gets the changes of files beside a store. The first and the last one border on its calls.</summary>
    private IEnumerable<MadeCall> FilesOf(ProjectOutline project, DataSubject subject, OperationStudy study)
    {
        var isHeavy = study.Sent.Servers.Any(project.IsCostly);
        if (subject.IsRepetition || study.Sent.Files is not [var first, ..] files) return [];
        if (isHeavy) return how == CallBreak.LostRequest && files.Count <= MaxCalls ? [first] : [];
        return how == CallBreak.LostRequest ? [first] : new[] { first, files[^1] }.Distinct();
    }

    private bool Fits(ProjectOutline project, OperationStudy study, MadeCall call)
    {
        var (caller, callee, _, _) = call.Point;
        if (project.IsSpared(caller, ConnectionResetFault.Name) || project.IsSpared(callee, ConnectionResetFault.Name))
            return false;

        // The data may be in the memory of the service, which any crash takes.
        if (IsCrash && !study.HasKnownWrite && !study.Sent.IsRelay(call)) return false;
        if (IsCrash && (project.IsSpared(caller, CrashFault.Name) || project.Cluster.SpecOf(caller).IsDependency))
            return false;
        return how switch
        {
            CallBreak.LostRequest => call.Local?.Kind is not (LocalKind.Remove or LocalKind.Sync),
            CallBreak.LostResponse or CallBreak.Closed => call.ExpectsResponse,
            CallBreak.CrashBefore =>
                study.Durable.Find(other => other.Point.Caller == caller && study.IsInBackground(other)) == call,
            _ => true,
        };
    }

    private string Describe(BoundCluster cluster, CallPoint point)
    {
        var (caller, callee, call) = (cluster.NameOf(point.Caller), cluster.NameOf(point.Callee), WordsOf(point));
        return how switch
        {
            CallBreak.LostRequest when point.IsLocal => $"{call} in {caller} fails as on a full disk",
            CallBreak.CrashBefore when point.IsLocal => $"{caller} crashes right before {call}",
            _ when point.IsLocal => $"{caller} crashes right after {call}",
            CallBreak.LostRequest => new LostRequest().Describe(caller, callee, call),
            CallBreak.LostResponse => new LostResponse().Describe(caller, callee, call),
            CallBreak.Closed => $"the connection from {caller} to {callee} closes before the response to {call}",
            CallBreak.CrashBefore => $"{caller} crashes right before {call} to {callee}",
            _ => new CallerCrash().Describe(caller, callee, call),
        };
    }
}
