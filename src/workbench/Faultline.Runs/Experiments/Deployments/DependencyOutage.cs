using Faultline.Programs.Probing;
using Faultline.Programs.Sessions;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Branching;
using Faultline.Workbench.Experiments.Kinds;
using Faultline.Workbench.Experiments.Scripted;
using Faultline.Workbench.Judging;

namespace Faultline.Workbench.Experiments.Deployments;

/// <summary>Keeps requests coming while a service is slow or down. Operations that do not need it must work.</summary>
/// <param name="isSlow">Whether the service accepts connections and never responds.</param>
internal sealed class DependencyOutage(bool isSlow) : ScriptKind(isSlow ? "while-slow" : "while-down")
{
    private const int MaxOperations = 12, Looks = 3, SecondsBetweenLooks = 4;

    /// <summary>The requests that need the service come at this rate: 48 of them before the first look.</summary>
    private const int PerSecond = 2, SecondsOfLoad = 24;

    /// <summary>Docker's default health check needs 90 s to give up a replica.</summary>
    private const int SecondsForHealthChecks = 100;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private string State => isSlow ? "slow" : "down";

    public override IEnumerable<Experiment> List(ProjectOutline project)
    {
        var operations = Traffic.Operations(project.Workload).Take(MaxOperations).ToList();
        var needed = operations.SelectMany(sent => Traffic.ServicesOf(project.Workload, sent.Step)).ToHashSet();
        var script = new ExperimentScript(project.Workload.Text)
        {
            Moves = operations.ConvertAll(static sent => new Move(sent.Step.Name)),
        };
        return project.Cluster.Programs.Hosts.Nodes.DistinctBy(project.Cluster.ServiceOf)
            .Where(node => needed.Contains(project.Cluster.ServiceOf(node)) && !project.IsSpared(
                node, isSlow ? PauseFault.Name : CrashFault.Name))
            .Select(node => OfDeployment(
                project, node, "", $"{project.NameOf(node)} is {State} while requests keep coming", script));
    }

    public override ScriptResult Perform(ScriptedRun run)
    {
        var service = run.Cluster.ServiceOf(run.Target);
        var operations = Traffic.Repeatable(run, run.Branch);
        var dependent = operations.FindAll(sent => Traffic.ServicesOf(run.Rehearsal, sent.Step).Contains(service));
        if (dependent.Count == 0) return ScriptResult.NoEffect;

        var replies = Observe(run, run.Branch, operations, dependent, hasFault: true);
        if (run.Session.HasEnded)
            return new ScriptResult { Gap = "a service has run away, so the run has ended early" };
        var result = Judge(run, operations, dependent, replies);
        return result with
        {
            Remarks = [.. result.Remarks, .. BlindHealthChecks(run, operations, replies)],
            Availability = operations.ConvertAll(sent => new OperationAvailability(
                sent.Step.Operation, $"{run.Cluster.NameOf(run.Target)} {State}", BehaviorOf(replies[sent.Step.Key]))),
        };
    }

    private static bool HasReplicas(ScriptedRun run) => run.Cluster.ReplicasOf(run.Target).Count > 1;

    private static string BehaviorOf(IEnumerable<Reply> replies)
    {
        var failed = replies.Where(static reply => reply.IsFailure).ToList();
        if (2 * failed.Count < replies.Count()) return "works";
        return failed.Exists(static reply => reply.Duration >= Patience) ? "hangs" : "fails fast";
    }

    private ILookup<string, Reply> Observe(
        ScriptedRun run, Branch branch, List<SentStep> operations, List<SentStep> dependent, bool hasFault)
    {
        var (now, load) = (branch.Session.Now, dependent.ConvertAll(static sent => sent.Request!));
        HostFault fault = isSlow
            ? new PauseFault { Start = now, End = now + Recovery.UsualPatience, Nodes = [run.Target] }
            : new CrashFault { Start = now, End = now + Recovery.UsualPatience, Nodes = [run.Target] };
        if (hasFault) branch.Session.Inject(fault);
        if (HasReplicas(run)) Traffic.Arrive(branch, load, perSecond: 0.2, SecondsForHealthChecks);
        else Traffic.Arrive(branch, load, PerSecond, SecondsOfLoad);

        var fetches = new List<(string Key, Fetch Fetch)>();
        for (var look = 0; look < Looks; look++)
        {
            foreach (var sent in operations)
            {
                var some = Traffic.Arrive(
                    branch, [sent.Request! with { Timeout = Patience }], HasReplicas(run) ? 4 : 1, seconds: 1);
                fetches.AddRange(some.Select(fetch => (sent.Step.Key, fetch)));
            }

            Traffic.Arrive(branch, load, PerSecond, SecondsBetweenLooks);
        }

        return fetches.ToLookup(static one => one.Key, one => branch.Session.Await(one.Fetch));
    }

    private ScriptResult Judge(
        ScriptedRun run, List<SentStep> operations, List<SentStep> dependent, ILookup<string, Reply> replies)
    {
        var name = run.Cluster.NameOf(run.Target);
        var isCalledWithHttp = dependent.Exists(
            sent => sent.Servers.Intersect(run.Cluster.ReplicasOf(run.Target)).Any());
        var isReplica = HasReplicas(run) && isCalledWithHttp;
        var victim = (isReplica ? dependent : operations.Except(dependent))
            .Where(sent => Suffers(replies[sent.Step.Key]))
            .MaxBy(static sent => (sent.Calls.Count > 0, !sent.Step.IsGenerated, !sent.Step.IsRead));
        if (victim is null) return ScriptResult.Passed;

        var outcome = replies[victim.Step.Key].First(static reply => reply.IsFailure).Outcome;
        var despite = isReplica ? "another replica could serve it" : $"it never calls {name}";
        var sentence = $"while {name} is {State}, `{victim.Step.Operation}` gets {outcome}, although {despite}";

        // Nearly every project stands still without its main store, and few proxies notice a replica that hangs.
        var isMainStore = !isCalledWithHttp
            && (2 * dependent.Count > operations.Count(static sent => sent.Calls.Count > 0)
            || dependent.Exists(sent => sent.Calls.Any(call => call.IsSql && call.Point.Callee == run.Target)));
        var isTrivial = victim is { Calls.Count: 0, Step: { IsGenerated: true, IsRead: true } };
        if (isReplica ? isSlow : isMainStore || isTrivial) return ScriptResult.Noting($"outage {name}", sentence);

        using var control = run.OpenControl();
        if (Observe(run, control, operations, dependent, hasFault: false)[victim.Step.Key]
            .Any(static reply => reply.IsFailure))
            return new ScriptResult { Gap = $"`{victim.Step.Operation}` also fails under this load without the fault" };
        var advice = isReplica
            ? "let the proxy or the client check the health of each replica, "
                + "and try another one when a connection fails"
            : $"give each call to {name} a short timeout and a circuit breaker, and hold no shared worker, "
                + "lock or connection while it waits";
        return run.Accuse(
            isReplica ? victim.Request!.Node : victim.Servers.Last(), Symptom.BadResponse, sentence, advice);

        bool Suffers(IEnumerable<Reply> some) =>
            (isReplica ? 3 : 1) * some.Count(static reply => reply.IsFailure) >= some.Count();
    }

    private IEnumerable<Remark> BlindHealthChecks(
        ScriptedRun run, List<SentStep> operations, ILookup<string, Reply> replies) =>
        from sent in operations
        from node in sent.Calls.Where(call => call.Point.Callee == run.Target).Select(static call => call.Point.Caller)
            .Distinct()
        group replies[sent.Step.Key].All(static reply => reply.IsFailure) by node into failures
        where failures.All(static fails => fails) && run.Session.PassesHealthCheck(failures.Key)
        let name = run.Cluster.ServiceOf(failures.Key)
        select new Remark($"health {name}", $"the health check of {name} passes while {run.Cluster.NameOf(run.Target)} "
            + $"is {State} and its requests fail");
}
