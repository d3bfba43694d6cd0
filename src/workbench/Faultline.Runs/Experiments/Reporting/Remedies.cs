using Faultline.Programs.Probing;
using Faultline.Workbench.Experiments.Planning;

namespace Faultline.Workbench.Experiments.Reporting;

/// <summary>Guesses what would fix a finding: first from the kind of its experiment, then from its symptom.</summary>
internal static class Remedies
{
    private const string Policy = "`restart: unless-stopped`";

    /// <param name="project">The project.</param>
    /// <param name="group">All sightings of one bug.</param>
    public static string For(ProjectOutline project, List<Sighting> group)
    {
        var diagnosis = Diagnose(project, group);
        var inCode = group[0].Experiment.Kind.Advise(diagnosis) ?? OfSymptom(diagnosis);
        return diagnosis.Finding switch
        {
            { LacksRestartPolicy: true } => AddPolicies(project, group, inCode),
            { Symptom: Symptom.Exit, Host: { } node } when project.Control.FactsOf(node).HasRestartPolicy =>
                $"the restart policy of {ServiceOf(project, node)} does not cover this: write {Policy}, or {inCode}",
            { Symptom: Symptom.OutOfMemory } =>
                $"bound what {diagnosis.Culprit} keeps in memory, or raise its `mem_limit`",
            { IsNeverHandled: true } => "fix the code that handles this error; a restart only hides the bug",
            { Symptom: Symptom.Crash } => $"{inCode}; or run that process as a service of its own, with {Policy}",
            { Symptom: Symptom.NotReady or Symptom.ClosedPort } when !diagnosis.IsOwnFault =>
                $"{inCode}; or let it exit with its server, under a restart policy",
            _ => inCode,
        };
    }

    private static Diagnosis Diagnose(ProjectOutline project, List<Sighting> group)
    {
        var (finding, experiment, cause) = group[0];

        // The built-in client keeps nothing between requests, so a server that no other one calls is itself to blame.
        var isAlone = finding.Symptom == Symptom.Operation && project.Cluster.ReadTargets.Count > 0
            && project.Links.All(link => link.Callee != cause);
        var culprit = finding.Host is { IsClient: false } ? finding.Host : null;
        if (isAlone) culprit ??= cause;
        var isOwnFault = culprit is not null && culprit == cause;
        if (experiment.Targets is [_, var caller]) culprit ??= caller;
        return new Diagnosis(
            finding, group.ConvertAll(static sighting => sighting.Experiment),
            culprit is { } node ? project.NameOf(node) : "each service",
            cause is { } other ? project.NameOf(other) : "the others")
        {
            IsOwnFault = isOwnFault,
            IsOfStore = project.Links.All(link => link.Caller != cause),
            IsCallRepeated = group[0].IsCallRepeated,
        };
    }

    internal static string OfSymptom(Diagnosis diagnosis) => diagnosis switch
    {
        { Finding.Symptom: Symptom.Storm } => "wait before each retry, and longer after each failure",
        { Finding.Symptom: Symptom.Unanswered } =>
            $"give each call to {diagnosis.Disturbed} a timeout, and fail it when its connection ends",
        { IsOfData: true, IsCallRepeated: true } =>
            "make the call idempotent, or do not let the client library send it again",
        { IsOfData: true } => $"acknowledge a change only when {diagnosis.Disturbed} has stored it durably, "
            + "and let unfinished work be taken up again",
        { IsOwnFault: true, IsAfterRestart: false } =>
            $"give each wait of {diagnosis.Culprit} a timeout, so that one connection cannot block it",
        { IsOwnFault: true } => $"let {diagnosis.Culprit} start with what its last run has left, such as a PID file, "
            + "a lock or a finished migration",
        _ => $"let {diagnosis.Culprit} reconnect to {diagnosis.Disturbed} after an error, and keep trying",
    };

    private static string AddPolicies(ProjectOutline project, List<Sighting> group, string inCode)
    {
        var services = group.Select(sighting => ServiceOf(project, sighting.Finding.Host!.Value)).Distinct().ToList();
        if (services is not [var only])
            return $"{string.Join(", ", services)} exit and have no restart policy: add {Policy} to each";
        var isJob = project.Control.StateOf(group[0].Finding.Host!.Value).Exit is { ExitCode: 0 };
        return $"{only} has no restart policy: add {(isJob ? "`restart: on-failure`" : Policy)}, or {inCode}";
    }

    private static string ServiceOf(ProjectOutline project, NodeId node) =>
        project.Cluster.SpecOf(node).Service?.Name ?? project.NameOf(node);
}
