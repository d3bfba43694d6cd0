using Faultline.Programs.Probing;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Branching;
using Faultline.Workbench.Experiments.Kinds;
using Faultline.Workbench.Experiments.Scripted;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.States;
using Faultline.Workbench.Requests;

namespace Faultline.Workbench.Experiments.Deployments;

/// <summary>Disturbs a service at a write of its first start. It must get ready, with the usual data.</summary>
/// <param name="isRace">Whether the call is held while the other replicas start, instead of a crash after it.</param>
internal sealed class FirstStart(bool isRace) : ScriptKind(isRace ? "start-together" : "first-start")
{
    /// <summary>
    /// Each experiment is a whole start, so only samples run: these many, and fewer for a costly start.
    /// </summary>
    private const int MaxListed = 40, UsualSamples = 8, FewSamples = 2;

    private const int MaxSteps = 25;

    public override bool BeginsAtBoot => true;

    protected override string Column => "first start";

    public override IEnumerable<Experiment> List(ProjectOutline project)
    {
        var cluster = project.Cluster;
        var durable = CallEffects.Durable(
            project.Baseline.StartCalls, call => !project.Workload.Branches.Idle.Has(call))
            .Where(call => call.Protocol is not (ProtocolNames.Unknown or ProtocolNames.Tls)
                && !cluster.SpecOf(call.Point.Caller).IsDependency
                && !cluster.ReplicasOf(call.Point.Caller).Contains(call.Point.Callee)
                && !project.IsSpared(call.Point.Caller, CrashFault.Name));
        foreach (var calls in durable.GroupBy(call => cluster.ServiceOf(call.Point.Caller)))
        {
            var node = calls.First().Point.Caller;
            if (isRace && cluster.ReplicasOf(node).Count == 1) continue;
            var experiments = Sample([.. calls], MaxListed).ConvertAll(call => OfDeployment(
                project, call.Point.Caller, SlugOf(call.Point), Describe(cluster, call.Point),
                new(project.Workload.Text) { Call = call.Point }));
            var chosen = Sample(experiments, project.IsCostly(node) ? FewSamples : UsualSamples);
            foreach (var experiment in experiments)
                yield return chosen.Contains(experiment) ? experiment : experiment with { CoveredBy = chosen[^1].Name };
        }
    }

    public override ScriptResult Perform(ScriptedRun run)
    {
        var (session, node) = (run.Session, run.Call.Caller);
        var (name, fault) = (run.Cluster.ServiceOf(node), Describe(run.Cluster, run.Call));
        foreach (var other in run.Cluster.Programs.Hosts.Nodes) session.ProgramsOf(other).AssumesRestartPolicy = true;
        if (!Disturb(session, run.Call)) return ScriptResult.NoEffect;

        var advice = isRace
            ? "take a lock that ends with its session around the migration and the seeding"
            : "run each migration in a transaction or make it safe to repeat, "
                + "and use a lock that ends with its session";
        if (!session.TakeOver())
            return run.Accuse(node, Symptom.NotReady, $"after {fault}, {name} never gets ready", advice);
        var difference = FindOtherRows(run, fault)
            ?? (FindFailingStep(run) is { } step ? $"after {fault}, {step}" : null);
        return difference is null ? ScriptResult.Passed : run.Accuse(node, Symptom.WrongData, difference, advice);
    }

    /// <summary>Takes items at even distances.</summary>
    private static List<T> Sample<T>(List<T> items, int most) => items.Count <= most
        ? items
        : [.. Enumerable.Range(0, most).Select(index => items[((2 * index) + 1) * items.Count / (2 * most)])];

    /// <summary>Compares the numbers of rows, in the tables to which a second start adds none.</summary>
    private string? FindOtherRows(ScriptedRun run, string fault)
    {
        using var control = run.Rehearsal.Branches.Open(run.Rehearsal.Requests);
        var inserts = control.Run.Probed!.StartCalls.Where(
            call => call.Name.StartsWith("INSERT", StringComparison.Ordinal) && run.Rehearsal.IsWork(call));
        var tables = SqlTables.Of(run.Cluster, inserts);
        if (Count(run.Branch) is not { } actual || Count(control) is not { } usual) return null;
        var differing = usual
            .Where(table => actual.GetValueOrDefault(table.Key) != table.Value && !IsBookkeeping(table.Key)).ToList();
        if (differing.Count == 0) return null;

        control.Restart([run.Call.Caller]);
        control.Session.Wait(TimeSpan.FromSeconds(10));
        var restarted = Count(control);
        foreach (var (table, count) in differing.Where(one => restarted?.GetValueOrDefault(one.Key) == one.Value))
        {
            // The replicas of the control run have started at the same moment too, and each may have added its rows.
            var own = actual.GetValueOrDefault(table);
            if (own == 0 || count != own * run.Cluster.ReplicasOf(run.Call.Caller).Count)
                return $"after {fault}, the table `{table}` has {Figures.Count(own, "row")} instead of {count}";
            if (isRace) return $"when replicas start at once, the table `{table}` gets {count} rows instead of {own}";
        }

        return null;

        Dictionary<string, int>? Count(Branch branch)
        {
            var rows = tables.ConvertAll(some => some.Read(branch.Session, static table => new(ViewKind.Table, table)));
            return rows.Contains(null)
                ? null
                : rows.SelectMany(static some => some!).CountBy(static row => row.View.Name).ToDictionary();
        }

        static bool IsBookkeeping(string table) => Nouns.WordsOf(table)
            .Any(static word => word is "migration" or "version" or "lock" or "log" or "history" or "audit");
    }

    private static string? FindFailingStep(ScriptedRun run)
    {
        foreach (var usual in run.Rehearsal.Sent.Take(MaxSteps))
        {
            var reply = run.Branch.Send(usual.Step).Reply;
            if (!usual.HasWorked || reply.IsSuccess) continue;

            // Other ids than usual can cause a refusal, and a stale connection one failure.
            run.Session.Wait(Recovery.UsualPatience);
            reply = run.Branch.Send(usual.Step).Reply;
            var isBroken = reply.Status >= 500 || (usual.Step.IsLogin && reply.IsRefusal);
            return isBroken ? $"`{usual.Step.Operation}` gets {reply.Outcome} instead of {usual.Reply.Outcome}" : null;
        }

        return null;
    }

    private bool Disturb(Session session, CallPoint call)
    {
        if (!isRace)
        {
            var breaker = session.Break(call, CallBreak.CrashAfter);
            return session.WaitFor(() => breaker.Broken is not null, Recovery.UsualPatience);
        }

        var hold = session.Hold(call);
        var hasCaught = session.WaitFor(() => hold.HasCaught, Recovery.UsualPatience);
        session.Wait(TimeSpan.FromSeconds(2));
        session.Release(hold);
        return hasCaught;
    }

    private string Describe(BoundCluster cluster, CallPoint call) => isRace
        ? $"another replica starts while {cluster.NameOf(call.Caller)} is at {WordsOf(call)} in its first start"
        : $"{cluster.NameOf(call.Caller)} crashes in its first start, right after {WordsOf(call)}";
}
