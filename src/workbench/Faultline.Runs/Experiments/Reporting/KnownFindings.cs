using Faultline.Workbench.Experiments.Baselines;
using Faultline.Workbench.Experiments.Planning;

namespace Faultline.Workbench.Experiments.Reporting;

/// <summary>Tells the findings of a baseline from new ones. No line number or value is a part of that.</summary>
internal static class KnownFindings
{
    /// <summary>Gets what a finding has in common with the same one in another test.</summary>
    public static string KeyOf(ProjectOutline project, Sighting sighting)
    {
        var finding = sighting.Finding;
        if (finding.Story is not { } story)
        {
            var cause = sighting.Cause is { } node ? project.NameOf(node) : "all";
            return $"{finding.Subject} {finding.Guarantee ?? $"{Victim.HarmOf(finding)}"} after {cause}";
        }

        var operations = story.Rivals.Count > 0 ? string.Join(" and ", story.Rivals) : story.Symptom?.Operation;
        return operations is null ? story.Cause : $"{story.Cause} in {operations}";
    }

    /// <summary>Gets whether a change has brought a sighting about. It must not hide in an old finding then.</summary>
    /// <remarks>Other unknown ones may be symptoms of an old bug for which the baseline had no time.</remarks>
    public static bool IsRegression(ProjectOutline project, EarlierTest earlier, Sighting sighting)
    {
        var (finding, name) = (sighting.Finding, sighting.Experiment.Name);
        if (earlier.Findings.Any(old => old.Is(finding.Subject, [sighting.Key], [name]))) return false;
        if (earlier.Passed.Contains(name)) return true;
        if (finding.Story is not { Symptom.Operation: var operation } story) return false;
        return story.Rivals.Append(operation).Any(key => earlier.HasChanged(key, project.Reach?.Operations ?? []));
    }

    public static TestFinding Recognize(EarlierTest earlier, TestFinding finding) =>
        earlier.Findings.FirstOrDefault(old => old.Is(finding.Victim.Name, finding.Keys, finding.Experiments))
            is { } same
            ? finding with { Id = same.Id, IsKnown = true }
            : finding;
}
