using Faultline.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Judging;

/// <summary>Judges a run whose clients never started. Without faults, that is a mistake in its set-up.</summary>
internal static class FailedStart
{
    /// <summary>Gets the end of such a run.</summary>
    /// <param name="run">The run.</param>
    /// <param name="policy">The policy of its file.</param>
    /// <param name="failure">The process that has ended it; null if its time was over.</param>
    /// <exception cref="BadInputException">No fault has had an effect.</exception>
    public static RunEnd Judge(EndedRun run, Policy policy, Problem? failure)
    {
        // A race is a bug whenever it shows.
        if (failure is { Finding.Id.Kind: FindingKind.Report } && policy.RulingOn(failure) == Ruling.Broken)
            return new RunEnd(failure.WithRemedy, failure.Time, IsStopped: false);
        var hadFaults = run.FirstEffect is not null;
        if (failure is { Ended: var (failed, ending) })
        {
            if (!hadFaults) Refuse(run, failed, ending);

            // Few systems promise to form a cluster under faults.
            return failed.IsClient || policy.RulingOn(failure) == Ruling.Undecided
                ? Undecided(failure.Finding)
                : new RunEnd(failure.WithRemedy, failure.Time, IsStopped: false);
        }

        var (host, what, more) = Unfinished(run);
        var (id, end) = (FindingId.OfEnd(FindingKind.NotStarted, run.NameOf(host)), run.Result.VirtualTime);
        if (hadFaults)
        {
            var said = run.Logs.LastComplaint(host) is { } line ? $". The log of {run.NameOf(host)} has: {line}" : "";
            return Undecided(new(id, $"{what} under faults: try --faults none, or give the nodes more time without "
                + $"faults with the key `calm`{said}"));
        }

        what += $" within {TimeWords.Of(end)}{more}";
        Refuse(run, host, what);
        return new RunEnd(new(id, $"no client has started, because {what}"), end, IsStopped: false);
    }

    /// <summary>Refuses a system that does not start, unless its file makes that a finding.</summary>
    public static void Refuse(EndedRun run, NodeId host, string what)
    {
        // Only the program can tell whether it accepts a value such as a file with its configuration.
        var suspects = run.Spec.Options
            .Where(option => option.Values.Count == 0 && run.Setup.Settings.Options.ContainsKey(option.Option.Name))
            .Select(static option => option.Option.Name).ToList();
        if (suspects.Count == 0 && run.Spec.Allowed.Has(Allowances.FailedStart)) return;
        var lines = string.Concat(run.Logs.Explanation(host).Select(static line => $"\n  {line}"));
        var with = suspects.Count > 0 ? $" with this {string.Join(" and ", suspects)}" : "";
        throw new BadInputException($"{run.Setup.System.Name} does not start{with}, without any fault: {what}"
            + (lines.Length > 0 ? $". The log of {run.NameOf(host)} has:{lines}" : ""));
    }

    private static RunEnd Undecided(RunFinding reason) => new(null, null, IsStopped: false)
    {
        Obstacle = reason with { Text = $"no client has started, because {reason.Text}" },
    };

    /// <summary>Finds the step of the start that has not ended.</summary>
    public static (NodeId Host, string What, string More) Unfinished(EndedRun run)
    {
        var (result, programs) = (run.Result, run.Cluster.Programs);
        if (result.Phase != RunPhase.Starting)
        {
            return result.Commands is [{ Command: var first }] ? (first.Host, $"{first.Name} did not end", "")
                : result.SettingUp is { } node ? (node, $"`setup` of {run.NameOf(node)} did not end", "")
                : run.Spec.Setup is not null ? (NodeId.Client(1), "`setup` did not end", "")
                : (programs.TestCommands[0].Host, "the first_ command did not start", ": keep its container up");
        }

        var host = result.NotReady is [var late, ..] ? late : NodeId.Node(1);
        var (name, needed, probe) = (run.NameOf(host), run.PolicyOf(host).Needed, run.Quote(host, result.LastProbe));
        return result.NotReady is [] || (programs.AwaitsSetUp && probe == "" && needed != ContainerState.Healthy)
            ? (host, "no program has said that the set-up is complete",
                $": send antithesis_setup, or write {run.Spec.Quote("ready: services")}")
            : needed == ContainerState.Completed ? (host, $"{name} did not complete", "")
            : needed == ContainerState.Healthy ? (host, $"{name} did not get healthy", probe)
            : (host, $"{string.Join(" and ", result.NotReady.Select(run.NameOf))} did not get ready",
                probe != "" ? probe
                : programs.Nodes[host.Number - 1].ReadyCommand is not null ? ", and `ready` prints nothing"
                : programs.Nodes[host.Number - 1].ReadyPort is { } port
                    ? $": nothing listens on port {port}, which `ready` names"
                : ": a node is ready when it listens on a port, or as its `healthcheck` or `ready` "
                    + $"says. To not wait for it, write {run.Spec.Quote("ready: started")}");
    }
}
