using System.Text.RegularExpressions;
using Faultline.Programs;
using Faultline.Programs.Probing;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Judging.Recovery;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Judging;

/// <summary>Reduces a run with probes to the plain data that checks compare.</summary>
internal static partial class EvidenceReader
{
    /// <param name="run">The run.</param>
    /// <param name="report">Its report, with the checks of its history.</param>
    public static RunEvidence Read(EndedRun run, RunReport report)
    {
        var (probed, hosts) = (run.Result.Probed!, run.Setup.Hosts);
        HostFacts[] facts =
        [
            .. hosts.Nodes.Select(node => FactsOf(run.Cluster, node)),
            .. hosts.Clients.Select(client => new HostFacts(client, run.NameOf(client), $"{client}")),
        ];
        return new RunEvidence(facts, run.Setup.Plan, probed)
        {
            Targets = report.Settings.Experiment?.Targets ?? [],
            Crashes = run.Result.Survived,
            TraceHash = report.TraceHash,
            OpenedFiles = run.Result.Inputs.Paths,
            DataFailures = [.. DataFailures.Of(run, report)],
            HaveCommandsWaited = report.Settings.Probes is { SparesCommands: true } or { OnlyAfter: not null },
            CommandFailsAlike = probed.Probes.Any(probe => FailsAlike(run, probe)),
        };
    }

    private static HostFacts FactsOf(BoundCluster cluster, NodeId node)
    {
        var program = cluster.Programs.Nodes[node.Number - 1];
        var awaited = cluster.Programs.Containers[node].DependsOn.Select(static other => other.Host);
        return new HostFacts(node, cluster.NameOf(node), $"{cluster.Programs.ProgramOf(node)}")
        {
            IsDependency = cluster.SpecOf(node).IsDependency,
            HasRestartPolicy = program.Restart != RestartRule.Never,
            Needs = [.. awaited, .. program.After],
        };
    }

    private static bool FailsAlike(EndedRun run, ProbeState probe) =>
        probe is { Kind: ProbeKind.Command, Standing: Standing.Failing, FirstFailure: { } first, Failure: { } last }
        && Complaints(run, probe.Host, first).SetEquals(Complaints(run, probe.Host, last));

    private static HashSet<string> Complaints(EndedRun run, NodeId client, ProbeFailure failure) =>
    [
        failure.Words,
        .. run.Logs.Complaints(client, failure.Time.From, failure.Time.Until)
            .Select(static line => Incidental.Replace(line.Text, "")),
    ];

    /// <summary>Times, addresses and ids, but no status such as 409.</summary>
    [GeneratedRegex(@"\d+([.:-]\d+)+|\d+ ?m?s\b|\d{4,}|(?i:\b(0x)?[0-9a-f-]{6,}\b)")]
    private static partial Regex Incidental { get; }
}
