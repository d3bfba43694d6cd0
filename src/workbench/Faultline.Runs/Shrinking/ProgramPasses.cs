using Faultline.Programs;
using Faultline.Simulation.Clients;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Shrinking;

/// <summary>The ways in which a run of programs can be made smaller. Each candidate takes seconds, so the bold ones come first.</summary>
internal static class ProgramPasses
{
    /// <summary>Programs that follow a script have another schedule, in which another node may lead. One of a few seeds fits.</summary>
    private const int ScriptSeeds = 4;

    /// <summary>The passes that remove something. Faults go first: while clients are busy, some operation meets each of them.</summary>
    public static IReadOnlyList<Pass> Removals { get; } =
    [
        Passes.FewerFaults,
        new("only the counterexample", FollowScript, ScriptSeeds),
        Passes.FewerUsers,
        Passes.FewerOperations,
        new("fewer clients", static search => search.Simplify(FewerClients)),
    ];

    /// <summary>The usual threads, disks and links, as far as the failure stays with them.</summary>
    public static Pass UsualMachines(ProgramSystem system) => new("usual machines", search =>
    {
        var usual = system.Scenario.Settings;
        search.Simplify(run => new[]
        {
            run.Settings with { DiskModel = usual.DiskModel },
            run.Settings with { Schedule = run.Settings.Schedule is null ? null : ThreadSchedule.Calls },
            run.Settings with { Disk = usual.Disk },
        }.Where(settings => settings != run.Settings).Select(settings => run with { Settings = settings }));
    }, OtherSeeds: 0);

    /// <summary>Fewer nodes and simpler options, but only such as keep the guarantees: others would fail anyway.</summary>
    public static Pass SimplerOptions(ProgramSystem system) => new("simpler options", search =>
    {
        if (system.Workloads.FirstOrDefault(one => one.Has(search.Current.Settings)) is not { } workload) return;
        search.Simplify(run => workload.Nodes.Where(nodes => nodes < run.Settings.Nodes).Distinct().Order()
            .Select(nodes => Passes.WithNodes(run, nodes))
            .Concat(workload.Simpler(run.Settings).Select(settings => run with { Settings = settings })));
    }, OtherSeeds: 0);

    /// <summary>
    /// Gives the clients a script of what they have done: only the operations that prove the failure, or else more and more of those
    /// before them.
    /// </summary>
    private static void FollowScript(Search search)
    {
        var run = search.Current;
        if (run.ScriptOption is not { } option || search.Repeat() is not { } repeated) return;
        ScriptedOperation[] all = [.. repeated.Invocations.Where(step => option.Values.Contains(step.Operation.ToString()))];
        var moments = search.EvidenceIn(repeated).Select(static entry => entry.Invoked.Time).ToHashSet();
        ScriptedOperation[] shown = [.. all.Where(step => moments.Contains(step.Time))];
        ScriptedOperation[][] parts = [shown, Passes.WithPrevious(all, shown), Near(all, shown, 2), Near(all, shown, 16), all];
        var scripted = run.WithScript(ClientScript.Empty);
        search.Take(parts.Where(part => !run.IsScripted || part.Length < run.Operations.Count)
            .Select(part => scripted with { Operations = part }));
    }

    /// <summary>Some of all operations, and a number of those that any client began before each of them.</summary>
    private static ScriptedOperation[] Near(ScriptedOperation[] all, ScriptedOperation[] some, int count) =>
        [.. all.Where((_, place) => all.Skip(place).Take(count + 1).Any(some.Contains))];

    private static IEnumerable<Candidate> FewerClients(Candidate run) => run.Settings.Clients == 0 ? []
        : run is { IsScripted: true, ScriptOption.IsOfNodes: false }
        ? Passes.WithoutIdleClients(run)
        : Enumerable.Range(1, run.Settings.Clients - 1)
            .Select(clients => Passes.WithClients(run, clients, host => -host.Number <= clients ? host : null));
}
