using Faultline.Programs;
using Faultline.Workbench.Assertions;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Programs;

/// <summary>Says what the end of a run of programs means: a finding, a mistake in its set-up, or nothing.</summary>
/// <param name="cluster">The programs.</param>
/// <param name="setup">The run, with its faults at the times at which they struck.</param>
/// <param name="result">Its end.</param>
/// <param name="history">The operations of the clients.</param>
/// <param name="logs">All else that the programs have printed.</param>
internal sealed class ProgramEnding(
    BoundCluster cluster, RunSetup setup, ProgramResult result, PrintedHistory history, HostLogs logs)
{
    /// <summary>The exit code with which programs say that they were used wrongly (<c>EX_USAGE</c>).</summary>
    private const int WrongUse = 64;

    /// <summary>Earlier lines of a log say nothing about a crash.</summary>
    private static readonly TimeSpan JustBefore = TimeSpan.FromSeconds(0.5);

    private ClusterSpec Spec => cluster.Spec;

    private string Probe => result is { LastProbe: [_, ..] text, NotReady: [var node, ..] }
        ? (PolicyOf(node).HealthCheck is null ? ", and `ready`" : ": its check")
            + $" says \"{Printable.Line(text.Split('\n')[^1])}\""
        : "";

    private bool HasFormed => result.Phase >= RunPhase.Serving;

    private bool HadFaults => result.Effects.Any(static effect => effect.Count > 0);

    /// <summary>Gets the end.</summary>
    /// <param name="stall">The finding of <see cref="Liveness"/>; null for none.</param>
    /// <exception cref="BadInputException">The set-up is wrong, or a client refuses its input.</exception>
    public RunEnd Judge(RunFinding? stall) => End(stall) with { Assertions = RunAssertions.Of(cluster, result) };

    private RunEnd End(RunFinding? stall)
    {
        if ((Crash() ?? FailedCommand() ?? FailedProgram()) is { } failure)
        {
            if (!HasFormed && !HadFaults) RefuseSetUp(failure.Host, failure.What);
            var finding = new RunFinding(
                FindingId.OfEnd(failure.Kind, failure.Subject, failure.ExitCode, failure.Reason),
                failure.What + (failure.Reason.Length > 0 ? $": {failure.Reason}" : ""));

            // Few systems promise to form a cluster under faults.
            return HasFormed || !failure.Host.IsClient
                ? new RunEnd(finding with { Text = finding.Text + failure.Hint }, failure.Time, IsStopped: false)
                : Undecided(finding);
        }

        if (!HasFormed) return NotFormed();
        return (stall ?? Overdue() ?? Unwell() ?? Deadlock()) is { } found
            ? new RunEnd(found, result.VirtualTime, IsStopped: false)
            : new RunEnd(null, null, IsStopped: false) { Doubt = Doubt() };
    }

    private static RunEnd Undecided(RunFinding reason) => new(null, null, IsStopped: false)
    {
        Obstacle = reason with { Text = $"no client has started, because {reason.Text}" },
    };

    /// <summary>Finds why a run in which nothing has failed says too little.</summary>
    private RunFinding? Doubt()
    {
        if (history.Liveness.IsWithoutSuccess && !Spec.Allowed.Has(Allowances.NoSuccess))
            return new(FindingKind.NoSuccess, $"no operation has succeeded{history.LastError}");
        var last = result.Phase is RunPhase.Stopping or RunPhase.Finishing && Spec.Finally is not null ? "`finally`"
            : result.Commands is [.., { Command.IsEnding: true, ExitCode: null } ending] ? ending.Command.Name
            : null;
        if (last is not null) return new(FindingKind.NotEnded, $"{last} has not come to its end", last);
        return cluster.Programs.TestCommands.Count > 0
            && result.Commands.All(static run => run.Command.Kind == TestCommandKind.First)
            ? new(FindingKind.NotStarted,
                "no driver has run: keep the containers with test commands up, as with `sleep infinity`")
            : null;
    }

    private ProgramExit? FirstExit()
    {
        var exit = result.Exits.FirstOrDefault(exit =>
            exit.ExitCode != 0 && (exit.Host.IsClient || !Spec.Allowed.Has(Allowances.Exits)));
        return exit is { Host.IsClient: true, ExitCode: WrongUse } && logs.Reason(exit.Host) is [_, ..] words
            ? throw new BadInputException($"client {cluster.NameOf(exit.Host)} refuses its input: {words}")
            : exit;
    }

    private Failure? Crash()
    {
        var exit = FirstExit();
        if (result.Crash is not var (host, program, kinds, what, time)) return null;
        var kind = kinds.HasFlag(CrashKinds.Signal) ? FindingKind.Signal
            : kinds.HasFlag(CrashKinds.Panic) ? FindingKind.Panic
            : FindingKind.Exit;
        return new(host, time, kind, $"{cluster.NameOf(host)} {program}", result.Crash.ExitCode,
            $"{program} on {cluster.NameOf(host)} {what} at {TimeWords.Of(time)}", logs.Reason(host, time - JustBefore),
            exit is null ? Allowances.Hint(Allowances.NameOf(kinds)) : "");
    }

    /// <summary>The reason is from the command's own output: the log also has the lines of those beside it.</summary>
    private Failure? FailedCommand() =>
        result.Commands.Where(static run => run.ExitCode is not (null or 0)).MinBy(static run => run.End) is
        { Command: { Host: var host, Name: var name }, End: { } end, ExitCode: { } code } failed
            ? new(host, end, FindingKind.Exit, $"{cluster.NameOf(host)} {name}", code,
                $"{name} on {cluster.NameOf(host)} ended at {TimeWords.Of(end)} with exit code {code}",
                HostLogs.ReasonIn(failed.Output) is [_, ..] line ? line : "it printed nothing")
            : null;

    private Failure? FailedProgram()
    {
        if (FirstExit() is not var (host, code, time)) return null;
        var command = !host.IsClient ? null
            : result.Phase == RunPhase.SettingUp ? "`setup`"
            : result.Phase == RunPhase.Finishing ? "`finally`"
            : null;
        var program = command ?? $"the program of {cluster.NameOf(host)}";
        return new(host, time, FindingKind.Exit, command ?? cluster.NameOf(host), code,
            $"{program} ended at {Duration.Format(time)} with exit code {code}", logs.Reason(host));
    }

    private RunEnd NotFormed()
    {
        var (host, what, more) = Unfinished();
        var id = FindingId.OfEnd(FindingKind.NotStarted, cluster.NameOf(host));
        if (HadFaults)
        {
            return Undecided(new(id, $"{what} under faults: try --faults none, or give the nodes more time without "
                + "faults with the entry `calm`"));
        }

        what += $" within {TimeWords.Of(result.VirtualTime)}{more}";
        RefuseSetUp(host, what);
        return new RunEnd(new(id, $"no client has started, because {what}"), result.VirtualTime, IsStopped: false);
    }

    /// <summary>Finds the step of the start that has not ended.</summary>
    private (NodeId Host, string What, string More) Unfinished()
    {
        if (result.Phase != RunPhase.Starting)
        {
            return result.Commands is [{ Command: var first }] ? (first.Host, $"{first.Name} did not end", "")
                : Spec.Setup is not null ? (NodeId.Client(1), "`setup` did not end", "")
                : (cluster.Programs.TestCommands[0].Host, "the first_ command did not start",
                    ": keep its container up");
        }

        var host = result.NotReady is [var late, ..] ? late : NodeId.Node(1);
        var (name, needed) = (cluster.NameOf(host), PolicyOf(host).Needed);
        return result.NotReady is []
            || (cluster.Programs.AwaitsSetUp && Probe == "" && needed != ContainerState.Healthy)
            ? (host, "no program has said that the set-up is complete",
                $": send antithesis_setup, or write {Spec.Quote("ready: services")}")
            : needed == ContainerState.Completed ? (host, $"{name} did not complete", "")
            : needed == ContainerState.Healthy ? (host, $"{name} did not get healthy", Probe)
            : (host, $"{string.Join(" and ", result.NotReady.Select(cluster.NameOf))} did not get ready",
                Probe != "" ? Probe : ": a node is ready when it listens at a port, or as its `healthcheck` or `ready` "
                    + $"says. To not wait for it, write {Spec.Quote("ready: started")}");
    }

    /// <summary>Finds a node that is unhealthy, or keeps restarting, although it had its time after the run.</summary>
    private RunFinding? Unwell()
    {
        if (result.NotReady is not [var host, ..]) return null;
        var state = PolicyOf(host).HealthCheck is null ? "still fails and restarts" : "is not healthy";
        return new(FindingKind.Unhealthy, $"{cluster.NameOf(host)} {state} {Duration.Format(Spec.Recovery)} after the "
            + $"faults{Probe}{Allowances.Hint(Allowances.NoRecovery)}", cluster.NameOf(host));
    }

    private RunFinding? Deadlock() => result.End == ProgramEnd.Deadlock
        ? new(FindingKind.Deadlock, "every program waits, and nothing can wake one: a deadlock")
        : null;

    /// <summary>Finds what has not ended although it had its time after the run.</summary>
    private RunFinding? Overdue()
    {
        if (Spec.Allowed.Has(Allowances.EndlessClients) || result.End != ProgramEnd.TimeLimit
            || setup.Plan.Faults.Any(static fault => fault.Forever))
            return null;
        var late = result.Phase == RunPhase.Finishing ? "`finally`"
            : result is { Phase: RunPhase.Stopping, Running: [var client, ..] } ? cluster.NameOf(client)
            : null;
        return late is null ? null : new(FindingKind.NotEnded, $"{late} has not ended {Duration.Format(Spec.Recovery)} "
            + $"after the clients were asked to{history.LastError}{Allowances.Hint(Allowances.EndlessClients)}", late);
    }

    private ContainerOptions PolicyOf(NodeId node) => cluster.Programs.Containers[node];

    private void RefuseSetUp(NodeId host, string what)
    {
        // Only the program can tell whether it accepts a value such as a file with its configuration.
        var suspects = Spec.Options
            .Where(option => option.Values.Count == 0 && setup.Settings.Options.ContainsKey(option.Option.Name))
            .Select(static option => option.Option.Name).ToList();
        if (suspects.Count == 0 && Spec.Allowed.Has(Allowances.FailedStart)) return;
        var lines = string.Concat(logs.Explanation(host).Select(static line => $"\n  {line}"));
        var with = suspects.Count > 0 ? $" with this {string.Join(" and ", suspects)}" : "";
        throw new BadInputException($"{setup.System.Name} does not start{with}, without any fault: {what}"
            + (lines.Length > 0 ? $". The log of {cluster.NameOf(host)} has:{lines}" : ""));
    }

    /// <summary>A process whose end has ended the run. The reason is in its own words.</summary>
    private sealed record Failure(
        NodeId Host, TimeSpan Time, FindingKind Kind, string Subject, int ExitCode, string What, string Reason,
        string Hint = "");
}
