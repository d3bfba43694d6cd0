using Faultline.Programs;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Judging;

/// <summary>Finds what has failed in a run of programs, and has not been cured.</summary>
internal static class Culprits
{
    /// <summary>The remedy for a system that may only be slow.</summary>
    public const string MoreTime = " (a longer `recovery` gives it more time)";

    /// <summary>Earlier lines of a log say nothing about a crash.</summary>
    private static readonly TimeSpan JustBefore = TimeSpan.FromSeconds(0.5);

    /// <summary>Gets them, with those first that are nearest to the cause.</summary>
    public static IEnumerable<Problem> Of(EndedRun run)
    {
        Problem[] lasting =
        [
            .. Unrecovered(run), .. run.Record.Liveness.Problems, .. run.Record.FinalReads.Unanswered(run),
            .. Overdue(run), .. Deadlock(run),
        ];
        return run.OomKills.Append(run.Result.Crash).OfType<ProgramCrash>().Select(crash => Crash(run, crash))
            .Concat(FailedCommand(run)).Concat(FailedPrograms(run))
            .Concat(run.HasFormed ? lasting.Select(one => AtEnd(run, one)) : []);
    }

    /// <summary>Many databases refuse writes after a disk error on purpose. Only the file can say so.</summary>
    private static Problem AtEnd(EndedRun run, Problem problem) => problem with
    {
        Time = run.Result.VirtualTime,
        Remedy = (problem.Name == Allowances.NoRecovery ? RestartHint(run) : null) ?? problem.Remedy,
    };

    private static string? RestartHint(EndedRun run)
    {
        const string Allow = $"`allow: {Allowances.NeedsRestart}`";
        var canRestart = run.Cluster.Programs.HasTimeToRestart(run.Setup.Plan);
        return (run.Spec.Allowed.Has(Allowances.NeedsRestart), canRestart) switch
        {
            (false, true) when run.Result.Nodes.Any(static node => node.HasDiskError) =>
                $" (if a node is meant to need a restart after a disk error, write {Allow})",
            (true, false) => $" ({Allow} has no effect with test commands, or with a fault that lasts forever)",
            _ => null,
        };
    }

    private static Problem Crash(EndedRun run, ProgramCrash crash)
    {
        var (host, program, kinds, what, time) = crash;
        var kind = kinds == CrashKinds.Report ? FindingKind.Report
            : kinds == CrashKinds.OutOfMemory ? FindingKind.OutOfMemory
            : kinds.HasFlag(CrashKinds.Signal) ? FindingKind.Signal
            : kinds.HasFlag(CrashKinds.Panic) ? FindingKind.Panic
            : FindingKind.Exit;
        var (name, allowance) = (run.NameOf(host), Allowances.NameOf(kinds));
        var isAlone = FailedPrograms(run).All(exit => run.Spec.Allowed.Has(exit.Name));
        var (subject, text) = ($"{name} {program}", $"{program} on {name} {what} at {TimeWords.Of(time)}");
        var problem = kind == FindingKind.Report
            ? new Problem(new(FindingId.OfEnd(kind, subject, said: what), Printable.Line(text))) { Time = time }
            : End(host, time, kind, subject, crash.ExitCode, text,
                kind == FindingKind.OutOfMemory ? "" : run.Logs.Reason(host, time - JustBefore, time + JustBefore));
        return problem with { Name = allowance, Remedy = isAlone ? Allowances.Hint(allowance) : "" };
    }

    /// <summary>The reason is from the command's own output: the log also has the lines of those beside it.</summary>
    private static IEnumerable<Problem> FailedCommand(EndedRun run) =>
        run.Result.Commands.Where(static one => one.ExitCode is not (null or 0)).MinBy(static one => one.End) is
        { Command: { Host: var host, Name: var name }, End: { } end, ExitCode: { } code } failed
            ? [End(
                host, end, FindingKind.Exit, $"{run.NameOf(host)} {name}", code,
                $"{name} on {run.NameOf(host)} ended at {TimeWords.Of(end)} with exit code {code}",
                HostLogs.ReasonIn(failed.Output) is [_, ..] line ? line : "it printed nothing")]
            : [];

    private static IEnumerable<Problem> FailedPrograms(EndedRun run)
    {
        foreach (var exit in run.Result.Exits.Where(static exit => exit.ExitCode != 0))
        {
            var (host, code, time) = exit;
            var command = exit.IsOfNodeSetup ? $"`setup` of {run.NameOf(host)}"
                : !host.IsClient ? null
                : run.Result.Phase == RunPhase.SettingUp ? "`setup`"
                : run.Result.Phase == RunPhase.Finishing ? "`finally`"
                : null;
            var program = command ?? $"the program of {run.NameOf(host)}";
            yield return End(
                host, time, FindingKind.Exit, command ?? run.NameOf(host), code,
                $"{program} ended at {Duration.Format(time)} with exit code {code}", run.Logs.Reason(exit)) with
            {
                Name = host.IsClient || exit.IsOfNodeSetup ? null : Allowances.Exits,
            };
        }
    }

    /// <summary>Describes a process whose end has ended the run. The reason is in its own words.</summary>
    private static Problem End(
        NodeId host, TimeSpan time, FindingKind kind, string subject, int exitCode, string what, string reason) => new(
        new RunFinding(FindingId.OfEnd(kind, subject, exitCode, reason), what + (reason is "" ? "" : $": {reason}")))
        {
            Time = time,
            Ended = (host, what),
        };

    private static IEnumerable<Problem> Unrecovered(EndedRun run)
    {
        foreach (var node in run.Result.Nodes.Where(static node => node.Trouble is not null))
        {
            // A node that only lacks a port has passed its probes, whatever they have said before.
            var name = run.NameOf(node.Host);
            var probe = node.Trouble == NodeTrouble.PortClosed ? "" : run.Quote(node.Host, node.LastProbe);
            var state = node switch
            {
                { Trouble: NodeTrouble.Restarting } => "still fails and restarts",
                { Trouble: NodeTrouble.Unhealthy } => "is not healthy",
                { MissingPorts: [_, ..] ports } => $"no longer listens on port {string.Join(" and ", ports)}",
                _ => "is not ready again",
            };
            var said =
                probe is "" && run.Logs.LastComplaint(node.Host) is { } line ? $": its log says \"{line}\"" : probe;
            var text = $"{name} {state} at {TimeWords.Of(node.Time)}{EndedRun.AfterFaults(run.Result.Healed)}{said}";
            yield return new(new(FindingKind.Unhealthy, text, name), Allowances.NoRecovery, MoreTime);
        }
    }

    /// <summary>Finds what has not ended although it had its time after the run.</summary>
    private static IEnumerable<Problem> Overdue(EndedRun run)
    {
        var result = run.Result;
        var late = result.End != ProgramEnd.TimeLimit || run.HasEndlessFault ? null
            : result.Phase == RunPhase.Finishing ? "`finally`"
            : result is { Phase: RunPhase.Stopping, Running: [var client, ..] } ? run.NameOf(client)
            : null;
        if (late is null) yield break;
        var text = $"{late} has not ended {Duration.Format(run.Spec.Recovery)} after the clients were asked to"
            + run.Record.Printed.LastError;
        yield return new(
            new(FindingKind.NotEnded, text, late), Allowances.EndlessClients,
            Allowances.Hint(Allowances.EndlessClients));
    }

    private static IEnumerable<Problem> Deadlock(EndedRun run) => run.Result.End == ProgramEnd.Deadlock
        ? [new(new(FindingKind.Deadlock, "every program waits, and nothing can wake one: a deadlock"))]
        : [];
}
