using Faultline.Programs.Probing;
using Faultline.Programs.Sessions;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Branching;
using Faultline.Workbench.Experiments.Kinds;
using Faultline.Workbench.Experiments.Scripted;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Requests;

namespace Faultline.Workbench.Experiments.Deployments;

/// <summary>A service gets its stop signal in the middle of a request, which must get its usual response.</summary>
internal sealed class GracefulStop() : ScriptKind("graceful-stop")
{
    /// <summary>A call is held for so long, which keeps the request open and stays below common timeouts.</summary>
    private static readonly TimeSpan HoldTime = TimeSpan.FromMilliseconds(250);

    /// <summary>A request that takes so long is open at almost any moment under load.</summary>
    private static readonly TimeSpan SlowRequest = TimeSpan.FromMilliseconds(200);

    private static readonly TimeSpan Margin = TimeSpan.FromMilliseconds(50), RoundTrip = TimeSpan.FromMilliseconds(10);

    /// <summary>Gets the time from the stop signal to the kill.</summary>
    public static TimeSpan GraceOf(Session session, NodeId node) =>
        session.ProgramsOf(node).Policy.StopGrace ?? TimeSpan.FromSeconds(10);

    /// <summary>Sends the stop signal, and starts the service again when it has had its time.</summary>
    /// <returns>The time at which it is killed.</returns>
    public static TimeSpan Signal(Session session, NodeId node)
    {
        var kill = session.Now + GraceOf(session, node);
        session.Inject(new AbsentFault { Start = session.Now, End = kill + Probe.Tick, Nodes = [node] });
        return kill;
    }

    public override IEnumerable<Experiment> List(ProjectOutline project)
    {
        foreach (var node in project.Deployed.Where(node => !project.IsSpared(node, AbsentFault.Name)))
        {
            var replicas = project.Cluster.ReplicasOf(node);
            var served = project.Workload.Sent.Where(
                sent => sent is { HasWorked: true, Step.IsLogin: false, Reply.IsCut: false }
                    && sent.Servers.Intersect(replicas).Any()
                    && (sent.Reply.Duration >= SlowRequest || sent.Calls.Any(
                        call => replicas.Contains(call.Point.Caller))))
                .DistinctBy(static sent => sent.Step.Key).OrderByDescending(static sent => sent.Reply.Duration)
                .ToList();
            var experiments = served.DistinctBy(static sent => sent.Step.IsRead).Select(sent => OfDeployment(
                project, node, Slug(sent.Step.Key),
                $"{project.Cluster.ServiceOf(node)} is stopped during `{sent.Step.Operation}`",
                new(project.Workload.Text)
                {
                    Step = sent.Step.IsRead ? null : sent.Step.Name,
                    Moves = [new(sent.Step.Name)],
                }));
            var idle = OfDeployment(
                project, node, "", $"{project.NameOf(node)} is stopped", new(project.Workload.Text));
            foreach (var experiment in experiments.DefaultIfEmpty(idle)) yield return experiment;
        }
    }

    public override ScriptResult Perform(ScriptedRun run)
    {
        if (run.Script.Moves is null) return AwaitExit(run, run.Target, Signal(run.Session, run.Target));

        var step = run.Rehearsal.StepOf(run.Moves[0].Step) with { Delay = TimeSpan.Zero };
        var (usual, node, call) = Rehearse(run, step);
        if (!usual.HasWorked || node.IsNone
            || SendAndStop(run.Branch, usual, node, call, stops: true) is not var (reply, kill))
            return ScriptResult.NoEffect;

        var name = run.Cluster.NameOf(node);
        if (!reply.IsSuccess)
        {
            using var control = run.OpenControl();
            if (SendAndStop(control, usual, node, call, stops: false) is not ({ IsSuccess: true }, _))
                return new ScriptResult
                {
                    Gap = $"`{step.Operation}` also fails without the signal, when its call is slow",
                };
            var sentence = $"when {name} gets its stop signal during `{step.Operation}`, "
                + $"that request gets {reply.Outcome} instead of {usual.Reply.Outcome}";
            var advice = $"let {name} finish its open requests at SIGTERM, before it closes its connections and exits";
            return IsPartOfDowntime(run, usual, reply)
                ? ScriptResult.Noting($"stop {name}", $"{sentence}: {advice}")
                : run.Accuse(node, Symptom.Interrupted, sentence, advice);
        }

        return IsCutOffAtKill(run, usual, node, kill)
            ? run.Accuse(
                node, Symptom.Interrupted,
                $"the service {name} ignores its stop signal and takes further requests, "
                    + $"until it is killed in the middle of `{step.Operation}`",
                ReasonOf(run, node))
            : AwaitExit(run, node, kill);
    }

    /// <summary>A service without replicas is down for a moment anyway, which costs far more quick requests.</summary>
    private static bool IsPartOfDowntime(ScriptedRun run, SentStep usual, Reply reply) =>
        run.Cluster.ReplicasOf(run.Target).Count == 1 && reply.Status is 0 or 502 or 504
        && usual.Reply.Duration < Margin + (usual.Calls.Count * RoundTrip);

    /// <summary>Finds the replica that serves a step, and its first call for it.</summary>
    private static (SentStep, NodeId, CallPoint?) Rehearse(ScriptedRun run, Step step)
    {
        using var control = run.OpenControl();
        var sent = control.Send(step);
        var node = sent.Servers.Intersect(run.Cluster.ReplicasOf(run.Target)).FirstOrDefault();
        return (sent, node, sent.Calls.FirstOrDefault(call => call.Point.Caller == node)?.Point);
    }

    private static (Reply, TimeSpan)? SendAndStop(
        Branch branch, SentStep usual, NodeId node, CallPoint? call, bool stops)
    {
        var session = branch.Session;
        if (branch.Client.Prepare(usual.Step) is not { } request) return null;
        var hold = call is null ? null : session.Hold(call);

        // The next page of a form is a new request.
        var fetch = branch.Begin(request with { FollowsRedirects = false });
        if (hold is null) session.Wait(usual.Reply.Duration / 2);
        else session.WaitFor(() => hold.HasCaught || fetch.Reply is not null, request.Timeout);
        if (fetch.Reply is not null) return null;

        var kill = stops ? Signal(session, node) : default;
        session.Wait(HoldTime);
        if (hold is not null) session.Release(hold);
        return (session.Await(fetch), kill);
    }

    private static bool IsCutOffAtKill(ScriptedRun run, SentStep usual, NodeId node, TimeSpan kill)
    {
        var session = run.Session;
        if (usual.Reply.Duration < SlowRequest || run.Branch.Client.Prepare(usual.Step) is not { } request)
            return false;
        if (session.WaitFor(() => HasExited(session, node), kill - (SlowRequest / 2) - session.Now)) return false;
        var fetches = run.Cluster.ReplicasOf(node).ConvertAll(_ => run.Branch.Begin(request));
        session.Wait(Margin / 2);
        return fetches.TrueForAll(static fetch => fetch.Reply is null) && (session.IsLive || session.IsServing(node))
            && fetches.Exists(fetch => session.Await(fetch).IsFailure);
    }

    private static bool HasExited(Session session, NodeId node) => !session.ProgramsOf(node).Processes.Any();

    private static ScriptResult AwaitExit(ScriptedRun run, NodeId node, TimeSpan kill)
    {
        var (session, service) = (run.Session, run.Cluster.ServiceOf(node));
        if (session.WaitFor(() => HasExited(session, node), kill - Margin - session.Now)) return ScriptResult.Passed;
        var grace = Duration.Format(GraceOf(session, node));
        return ScriptResult.Noting(
            $"killed {service}", $"{service} had to be killed {grace} after its stop signal: {ReasonOf(run, node)}");
    }

    private static string ReasonOf(ScriptedRun run, NodeId node)
    {
        var programs = run.Session.ProgramsOf(node);
        var first = Path.GetFileName(programs.Processes.FirstOrDefault()?.Name ?? programs.Version.Name);
        if (first is "sh" or "bash" or "dash" or "ash" && !programs.Version.IsShellLine)
            return "its first process is a shell, which does not pass the signal on, so start the server with `exec`";
        const string handle = "handle SIGTERM: close the port, finish the open work, and exit";
        return programs.Version.IsPidOne ? $"PID 1 ignores a signal for which it has no handler, so {handle}" : handle;
    }
}
