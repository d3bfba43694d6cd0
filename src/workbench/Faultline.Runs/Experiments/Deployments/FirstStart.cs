using Faultline.Programs.Probing;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.Judging.Deployments;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sending;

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

    public override ScriptEvidence Perform(ScriptedRun run)
    {
        var (session, node) = (run.Session, run.Call.Caller);
        foreach (var other in run.Cluster.Programs.Hosts.Nodes) session.ProgramsOf(other).AssumesRestartPolicy = true;
        if (!Disturb(session, run.Call)) return ScriptEvidence.NoEffect;

        var isReady = session.TakeOver();
        var start = new DisturbedStart(run.ServiceOf(node), Describe(run.Cluster, run.Call), isRace, isReady);
        if (!isReady) return start;
        return start with { Tables = FindOtherRows(run), FailingStep = new(() => FindFailingStep(run)) };
    }

    /// <summary>Takes items at even distances.</summary>
    private static List<T> Sample<T>(List<T> items, int most) => items.Count <= most
        ? items
        : [.. Enumerable.Range(0, most).Select(index => items[((2 * index) + 1) * items.Count / (2 * most)])];

    /// <summary>Compares the numbers of rows, in the tables to which a second start adds none.</summary>
    private static List<SeededTable> FindOtherRows(ScriptedRun run)
    {
        using var control = run.Rehearsal.Branches.Open(run.Rehearsal.Requests);
        var inserts = control.Run.Probed!.StartCalls.Where(
            call => call.Name.StartsWith("INSERT", StringComparison.Ordinal) && run.Rehearsal.IsWork(call));
        var tables = SqlTables.Of(run.Cluster, inserts);
        if (Count(run.Branch) is not { } actual || Count(control) is not { } usual) return [];
        var differing = usual
            .Select(table => new SeededTable(table.Key, actual.GetValueOrDefault(table.Key), table.Value))
            .Where(static table => table.Actual != table.Usual).ToList();
        if (differing.Count == 0) return [];

        control.Restart([run.Call.Caller]);
        control.Session.Wait(TimeSpan.FromSeconds(10));
        var restarted = Count(control);
        return differing.FindAll(table => restarted?.GetValueOrDefault(table.Table) == table.Usual);

        Dictionary<string, int>? Count(Branch branch)
        {
            var rows = tables.ConvertAll(some => some.Read(branch.Session, static table => new(ViewKind.Table, table)));
            return rows.Contains(null)
                ? null
                : rows.SelectMany(static some => some!).CountBy(static row => row.View.Name).ToDictionary();
        }
    }

    private static string? FindFailingStep(ScriptedRun run)
    {
        foreach (var usual in run.Rehearsal.Sent.Take(MaxSteps))
        {
            var reply = run.Branch.Send(usual.Step).Reply;
            if (!usual.HasWorked || reply.IsSuccess) continue;

            // Other ids than usual can cause a refusal, and a stale connection one failure.
            run.Session.Wait(RecoveryWatch.UsualPatience);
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
            return session.WaitFor(() => breaker.HasCaught, RecoveryWatch.UsualPatience);
        }

        var hold = session.Hold(call);
        var hasCaught = session.WaitFor(() => hold.HasCaught, RecoveryWatch.UsualPatience);
        session.Wait(TimeSpan.FromSeconds(2));
        session.Release(hold);
        return hasCaught;
    }

    private string Describe(BoundCluster cluster, CallPoint call) => isRace
        ? $"another replica starts while {cluster.NameOf(call.Caller)} is at {WordsOf(call)} in its first start"
        : $"{cluster.NameOf(call.Caller)} crashes in its first start, right after {WordsOf(call)}";
}
