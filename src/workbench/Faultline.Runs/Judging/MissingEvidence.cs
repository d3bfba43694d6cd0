using Faultline.Programs;
using Faultline.Workbench.Checks;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Judging;

/// <summary>Finds why a run in which nothing has failed has shown too little to hold.</summary>
/// <remarks>What a guarantee needs of the history itself is in <see cref="WrittenAndRead"/>.</remarks>
internal static class MissingEvidence
{
    /// <summary>Gets each reason, with its remedy.</summary>
    public static IEnumerable<Problem> Of(EndedRun run)
    {
        if (run.Record.Liveness.IsWithoutSuccess)
        {
            yield return new(
                new(FindingKind.NoSuccess, $"no operation has succeeded{run.Record.Printed.LastError}"),
                Allowances.NoSuccess);
        }

        foreach (var doubt in OfCommands(run).Concat(run.Record.Liveness.Doubts).Concat(OfFaults(run)))
            yield return doubt;
    }

    /// <summary>Gets whether anything but its exit shows that a node works.</summary>
    public static bool IsWatched(EndedRun run, NodeState node) =>
        node is { Ports: [_, ..] } or { MissingPorts: [_, ..] }
        || run.PolicyOf(node.Host) is { HealthCheck: not null } or { Needed: not ContainerState.Started };

    private static IEnumerable<Problem> OfCommands(EndedRun run)
    {
        var result = run.Result;
        var last = result.Phase is RunPhase.Stopping or RunPhase.Finishing && run.Spec.Finally is not null ? "`finally`"
            : result.Commands is [.., { Command.IsEnding: true, ExitCode: null } ending] ? ending.Command.Name
            : null;
        if (last is not null) yield return new(new(FindingKind.NotEnded, $"{last} has not come to its end", last));
        if (run.Cluster.Programs.TestCommands.Count == 0) yield break;
        if (result.Commands.All(static one => one.Command.Kind == TestCommandKind.First))
        {
            yield return new(new(
                FindingKind.NotStarted,
                "no driver has run: keep the containers with test commands up, as with `sleep infinity`"));
        }
        else if (result.MissedEnding is { Name: var name })
        {
            yield return new(
                new(FindingKind.Untested, $"{name} has not run, because no driver started or a command was killed",
                    name),
                Remedy: ": give the run a longer `for` or `recovery`, or try other seeds");
        }
        else if (!result.Commands.Any(static one => one.ExitCode is not null))
        {
            yield return new(
                new(FindingKind.Untested, "no test command has come to its end", "commands"),
                Remedy: ": give the run a longer `for` or `recovery`");
        }
    }

    private static IEnumerable<Problem> OfFaults(EndedRun run)
    {
        if (!run.Setup.AsksForFaults) yield break;
        var (result, none) = (run.Result, $"or write {run.Spec.Quote("faults: none")}");
        var read = run.Setup.Promises.Count > 0 ? WrittenAndRead.LastRead(run.History)?.Completed.Time : null;
        var (reason, remedy) = (run.FirstEffect, run.Setup.Plan.Faults) switch
        {
            (null, []) => ("no fault was drawn", $"give the run a longer `for`, try other seeds, {none}"),
            (null, var all) when all.All(fault => fault.Start >= result.VirtualTime) => (
                $"the clients ended at {TimeWords.Of(result.VirtualTime)}, before the first fault",
                $"let them repeat their work until {TimeWords.Of(run.Setup.Settings.Duration)}, {none}"),
            (null, _) => ("no fault had an effect while the clients ran",
                $"let them work longer, choose other faults, {none}"),
            ({ } first, _) when read < first => (
                $"the last read ended at {TimeWords.Of(read.Value)}, before the first fault",
                "let the clients read after the faults"),
            _ => ("", ""),
        };
        if (reason is not "")
            yield return new(new(FindingKind.Untested, reason, "faults"), Allowances.IdleFaults, $": {remedy}");
        else if (InertFaults.Doubt(run.Setup) is { } missing)
            yield return new(missing, Allowances.IdleFaults);
        if (HasNothingToObserve(run))
        {
            yield return new(
                new(FindingKind.NoSuccess,
                    "nothing shows that the services work: none listens, sends or changes a file"),
                Allowances.NoSuccess, ". Check their commands, and add health checks or clients");
        }
    }

    private static bool HasNothingToObserve(EndedRun run) =>
        run.Cluster.Programs is { Clients: [], TestCommands: [] }
        && run.Result is { Assertions: [], HasChangedFiles: false, Network.Sent: 0, Nodes: [_, ..] nodes }
        && !nodes.Any(node => IsWatched(run, node));
}
