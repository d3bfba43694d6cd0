using Faultline.Programs.Probing;

namespace Faultline.Workbench.Judging;

/// <summary>Explains why a project does not work without faults. That is never a finding.</summary>
internal static class FailedBaseline
{
    public static BadInputException Of(EndedRun run)
    {
        TestMistakes.Refuse(run);
        var (host, what) = Failure(run);
        var logs = LogOf(run, host);

        // A client only shows what is wrong with a service.
        if (host.IsClient)
            logs += string.Concat(run.Setup.Hosts.Nodes.Where(node => run.Logs.LastComplaint(node) is not null)
                .Take(2).Select(node => LogOf(run, node)));
        return new BadInputException($"{run.Setup.System.Name} does not work without any fault: {what}{logs}");
    }

    private static (NodeId Host, string What) Failure(EndedRun run)
    {
        var (result, probed) = (run.Result, run.Result.Probed!);
        if (run.OomKills.FirstOrDefault() is { } kill)
            return (kill.Host, $"{run.NameOf(kill.Host)} {ProbeVerdict.OomSymptom(kill)}");
        if (result.Exits.FirstOrDefault(exit => exit.ExitCode != 0 && (!exit.Host.IsClient || probed.Probes is []))
            is { } exit)
        {
            var name = exit.Host.IsClient ? "`setup`" : run.NameOf(exit.Host);
            return (exit.Host, $"{name} exits with code {exit.ExitCode}");
        }

        var failed = probed.Probes.Where(static probe => probe.Standing == Standing.Lasting).ToList();
        if (failed.Count == 0)
        {
            var (late, step, more) = FailedStart.Unfinished(run);
            return (late, $"{step} within {Duration.Format(run.Spec.StartLimit)}{more}");
        }

        // Those that call a failing service only pass its failure on.
        var probe = failed.Find(one => !one.Host.IsClient
            && !failed.Exists(other => ServiceLink.Leads(probed.Links, one.Host, other.Host))) ?? failed[0];
        var remedy = probe is { Kind: ProbeKind.Http, Name: ['G', 'E', 'T', ' ', '/', ..] }
            ? $". If that is normal, name a working page with --url, or give it {run.Spec.Quote("probe: false")}"
            : "";
        return (probe.Host, $"{ProbeVerdict.SubjectOf(run, probe)} {probe.Failure!.Words}{remedy}");
    }

    private static string LogOf(EndedRun run, NodeId host) => run.Logs.Explanation(host).ToList() is [_, ..] lines
        ? $"\nThe log of {run.NameOf(host)} has:{string.Concat(lines.Select(static line => $"\n  {line}"))}"
        : "";
}
