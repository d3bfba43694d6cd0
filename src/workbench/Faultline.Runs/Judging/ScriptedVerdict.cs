using Faultline.Programs.Probing;
using Faultline.Workbench.Judging.Processes;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Judging;

/// <summary>
/// Gives a scripted experiment its verdict: from the check of its evidence, and from that of its processes. The
/// <see cref="Policy"/> decides.
/// </summary>
internal static class ScriptedVerdict
{
    /// <summary>Gets how the run has ended, and why.</summary>
    public static (RunEnd End, Judgement Judgement) Of(EndedRun run, ScriptResult result)
    {
        var policy = new Policy(run.Cluster, run.Setup.Settings.Experiment!.Name);

        // A crash comes first, because it may be the cause of the rest.
        var findings = MemoryErrorCheck.Find(run.Result.Survived, result.ControlCrashes, Accuse).ToList();
        if (result.Finding is { } found) findings.Add(found with { Log = found.Log ?? LogOf(run, found) });
        var byRuling = findings.ToLookup(finding => policy.RulingOn(ProblemOf(finding)));

        var gaps = new List<Problem>();
        if (result.HasNoEffect)
            gaps.Add(new(new(FindingKind.Untested, "the fault had no effect", "faults"), Allowances.IdleFaults));
        if (result.Gap is { } gap) gaps.Add(new(new(FindingKind.Untested, gap, "usage")));
        var notes = result.Remarks.Select(static remark => new RunNote(NoteKind.Happened, remark.Text));
        var judgement = new Judgement([.. byRuling[Ruling.Broken]], [.. byRuling[Ruling.Tolerated]])
        {
            HasNoEffect = result.HasNoEffect,
            Remarks = result.Remarks,
            Availability = result.Availability,
            Masked = result.Masked,
        };
        return (policy.Decide([.. findings.Select(ProblemOf)], gaps, notes), judgement);

        Finding Accuse(NodeId host, Symptom symptom, string description) => new(run.NameOf(host), symptom, description)
        {
            Host = host,
            IsDependency = !host.IsClient && run.Cluster.SpecOf(host).IsDependency,
        };
    }

    private static string? LogOf(EndedRun run, Finding finding) =>
        finding is { Symptom: Symptom.NotReady, Host: { } node } ? run.Logs.Reason(node) : null;

    private static Problem ProblemOf(Finding finding)
    {
        var kind = finding.Symptom switch
        {
            Symptom.WrongData => FindingKind.WrongData,
            Symptom.OutOfMemory => FindingKind.OutOfMemory,
            _ => FindingKind.NoRecovery,
        };
        var text = finding.Doubt is null ? $"{finding}" : $"{finding}, {finding.Doubt}";
        return new(new RunFinding(kind, text, finding.Story?.Cause ?? $"{finding.Subject} {finding.Symptom}"))
        {
            Name = finding.Allowance,
            Host = finding.Host,
            Time = finding.Time,
            IsUnproven = finding.Doubt is not null,
            Subjects = finding.Story?.Subjects ?? [],
        };
    }
}
