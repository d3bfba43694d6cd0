using System.Text.RegularExpressions;
using Faultline.Programs;
using Faultline.Programs.Probing;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Assertions;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Judging;

/// <summary>The rule by which an experiment gets its verdict, besides the checks of its history.</summary>
/// <remarks>
/// What fails without faults is bad input. After the faults, only a probe that keeps failing, or an OOM kill, breaks
/// the run. Of services that fail together, one that calls another is taken to suffer from it, unless it has exited
/// itself.
/// </remarks>
internal static partial class ProbeVerdict
{
    /// <exception cref="BadInputException">The project does not work without faults.</exception>
    public static RunEnd Of(EndedRun run)
    {
        var probed = run.Result.Probed!;
        if (probed.BaselineEnd is null || run.OomKills.Any(one => one.Time < probed.Begun))
            throw FailedBaseline.Of(run);
        var lasting = probed.Probes.Where(static probe => probe.Standing == Standing.Lasting).ToList();
        var killed = run.OomKills.DistinctBy(static one => one.Host).ToList();
        Victim[] victims =
        [
            .. killed.Select(one => new Victim(run.NameOf(one.Host), HarmKind.OutOfMemory, OomSymptom(one))
            {
                IsDependency = !one.Host.IsClient && run.Cluster.SpecOf(one.Host).IsDependency,
            }),
            .. Causes(lasting, probed.Links).Where(probe => !killed.Exists(one => one.Host == probe.Host))
                .Select(probe => VictimOf(run, probe)),
            .. OfEnding(run), .. Deceived(run),
        ];
        var recovery = probed.Probes.Max(probe => probe.PassingSince - probed.Healed) ?? TimeSpan.Zero;
        var finding = victims is not [var first, ..] ? null : new RunFinding(
            FindingId.OfEnd(
                killed is [] ? FindingKind.NoRecovery : FindingKind.OutOfMemory, $"{first.Name} {first.Harm}"),
            string.Join("; ", victims.Select(static one => $"{one}{(one.Log is { } line ? $": {line}" : "")}"))
            + $" (at {TimeWords.Of(run.Result.VirtualTime)}{EndedRun.AfterFaults(run.Result.Healed)})");
        return new RunEnd(finding, lasting.Min(static probe => probe.FirstFailure?.Time.Until), IsStopped: false)
        {
            Doubt = finding is null ? Doubt(run) : null,
            Notes =
            [
                .. Notes(run), .. run.Record.FinalReads.Notes, .. Observations.OfCrashes(run),
                .. Observations.OfVolumes(run), .. RunNote.OfIgnored(run.Spec.IgnoredKeys),
            ],
            Assertions = RunAssertions.Of(run.Cluster, run.Result),
            Probed = new ProbeOutcome(victims, TimeSpan.FromSeconds(Math.Floor(Math.Max(0, recovery.TotalSeconds))))
            {
                IsDeceived = probed.Deceived.Count > 0,
                HasCommandFailed = probed.HasCommandFailed,
                LastComplaint = run.History.Entries.Count == 0 ? null : LastComplaintOfNodes(run, probed.Begun),
                IsRepeated = run.Result.Effects.Any(static effect => effect.IsRepeated),
                NewCalls = probed.NewCalls,
                FailsAlike = lasting.Exists(probe => probe.Kind == ProbeKind.Command
                    && Complaints(run, probe, probe.FirstFailure!).SetEquals(Complaints(run, probe, probe.Failure!))),
            },
        };
    }

    /// <summary>Gets the name by which a user knows the host of a probe.</summary>
    public static string SubjectOf(EndedRun run, ProbeState probe) =>
        probe.Kind == ProbeKind.Workload ? "clients" : run.NameOf(probe.Host);

    /// <summary>Gets the words that follow the name of its host.</summary>
    public static string OomSymptom(ProgramCrash kill) => $"runs out of memory: {kill.Program} {kill.What}";

    private static IEnumerable<ProbeState> Causes(List<ProbeState> lasting, IReadOnlyList<ServiceLink> links)
    {
        var nodes = lasting.Where(static probe => !probe.Host.IsClient).OrderBy(static probe => probe.Kind switch
        {
            ProbeKind.Process => 0,
            ProbeKind.Traffic => 1,
            ProbeKind.Http => 2,
            _ => 3,
        }).DistinctBy(static probe => probe.Host).OrderBy(static probe => probe.Host.Number).ToList();
        bool HasExited(ProbeState probe) => probe.Failure!.Symptom == Symptom.Exit;
        return nodes.Count == 0 ? lasting : nodes.Where(probe => HasExited(probe) || !nodes.Exists(other =>
            ServiceLink.Leads(links, probe.Host, other.Host)
            && (HasExited(other) || !ServiceLink.Leads(links, other.Host, probe.Host))));
    }

    private static Victim VictimOf(EndedRun run, ProbeState probe)
    {
        var (failure, begun, end) = (probe.Failure!, run.Result.Probed!.Begun, run.Result.VirtualTime);
        var harm = failure.Symptom switch
        {
            Symptom.Exit => HarmKind.Exit,
            Symptom.Restarts => HarmKind.Restarts,
            Symptom.NotReady or Symptom.ClosedPort => HarmKind.NotListening,
            Symptom.Storm => HarmKind.Storm,
            Symptom.Unanswered => HarmKind.Unanswered,
            Symptom.Command => HarmKind.Command,
            Symptom.Operation => HarmKind.Operations,
            _ => HarmKind.NotServing,
        };
        return new Victim(SubjectOf(run, probe), harm, failure.Words)
        {
            IsDependency = !probe.Host.IsClient && run.Cluster.SpecOf(probe.Host).IsDependency,
            IsFinishedJob = failure.ExitCode == 0,
            Log = !probe.Host.IsClient ? run.Logs.Symptom(probe.Host, begun, end)
                : LastComplaintOfNodes(run, failure.Time.From)
                    ?? run.Logs.Symptom(probe.Host, failure.Time.From, failure.Time.Until)
                    ?? LastComplaintOfNodes(run, begun),
        };
    }

    /// <summary>If only a client shows a failure, the service that has complained last is the likely cause.</summary>
    private static string? LastComplaintOfNodes(EndedRun run, TimeSpan since) => run.Setup.Hosts.Nodes
        .Select(node => (Node: node, Lines: NewComplaints(run, node, since)))
        .Where(static one => one.Lines.Count > 0)
        .OrderBy(one => (!run.Cluster.SpecOf(one.Node).IsDependency, one.Lines[^1].Time))
        .Select(one => $"{run.NameOf(one.Node)}: {HostLogs.Symptom(one.Lines)}")
        .LastOrDefault();

    /// <summary>A warning that a server prints at each start explains nothing.</summary>
    private static List<(TimeSpan Time, string Text)> NewComplaints(EndedRun run, NodeId node, TimeSpan since)
    {
        static string Letters(string line) => string.Concat(line.Where(char.IsLetter));
        var usual = run.Logs.Complaints(node, TimeSpan.Zero, run.Result.Probed!.BaselineEnd!.Value)
            .Select(static line => Letters(line.Text)).ToHashSet();
        return run.Logs.Complaints(node, since, run.Result.VirtualTime)
            .FindAll(line => !usual.Contains(Letters(line.Text)));
    }

    /// <summary>Finds what fails after the probes have passed: the final read, or <c>finally</c>.</summary>
    private static IEnumerable<Victim> OfEnding(EndedRun run)
    {
        foreach (var problem in run.Record.FinalReads.Unanswered(run))
            yield return new("clients", HarmKind.Operations, $"cannot read: {problem.Finding.Text}");
        if (run.Result is { Phase: RunPhase.Finishing, Exits: [.., { Host.IsClient: true, ExitCode: not 0 } exit] })
        {
            yield return new("finally", HarmKind.WrongData, $"`finally` fails with exit code {exit.ExitCode}")
            {
                Log = run.Logs.Reason(exit.Host),
            };
        }
    }

    /// <summary>
    /// An effect that is only late is no failure, so this counts only if the clients have let the system settle.
    /// </summary>
    private static IEnumerable<Victim> Deceived(EndedRun run) => run.Result.Probed!.Deceived
        .Where(_ => run.Setup.Plan.Faults.Any(static fault => fault is CallFault { Settle: not null }))
        .Select(probe => new Victim(
            run.NameOf(probe.Host), HarmKind.HiddenFailure,
            $"{probe.Failure!.Words}, although each of its requests got the same status as without the fault")
        {
            Log = run.Logs.Symptom(probe.Host, probe.Failure.Time.From, probe.Failure.Time.Until),
        });

    private static RunFinding? Doubt(EndedRun run)
    {
        if (run.Result.Probed!.Probes.FirstOrDefault(static probe => probe.Standing == Standing.Open) is { } open)
        {
            return new(FindingKind.NotEnded, open.Failure is { } failure
                ? $"{SubjectOf(run, open)} sometimes {failure.Words}"
                : $"{SubjectOf(run, open)} has not had its turn");
        }

        return run.Result.Exits.FirstOrDefault(exit => exit is { Host.IsClient: true, ExitCode: not 0 }
            && run.Record.Liveness.IsPrintedBy(exit.Host)) is { } ended
            ? new(FindingKind.Exit,
                $"{run.NameOf(ended.Host)} ended with exit code {ended.ExitCode}, so its operations "
                + $"show too little: {run.Logs.Reason(ended.Host)}")
            : run.Result.Phase is RunPhase.Stopping or RunPhase.Finishing
                ? new(FindingKind.NotEnded, "the clients or `finally` have not come to their end")
                : null;
    }

    private static IEnumerable<RunNote> Notes(EndedRun run) => run.Result.Probed!.Probes
        .Where(static probe => probe is { Change: not null, Standing: Standing.Steady })
        .Select(probe => new RunNote(NoteKind.Happened, $"{run.NameOf(probe.Host)} {probe.Change}"));

    private static HashSet<string> Complaints(EndedRun run, ProbeState command, ProbeFailure failure) =>
    [
        failure.Words,
        .. run.Logs.Complaints(command.Host, failure.Time.From, failure.Time.Until)
            .Select(static line => Incidental.Replace(line.Text, "")),
    ];

    /// <summary>Times, addresses and ids, but no status such as 409.</summary>
    [GeneratedRegex(@"\d+([.:-]\d+)+|\d+ ?m?s\b|\d{4,}|(?i:\b(0x)?[0-9a-f-]{6,}\b)")]
    private static partial Regex Incidental { get; }
}
