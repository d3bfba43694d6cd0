using Faultline.Programs;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Judging;

/// <summary>Says what a run of programs has checked, what it has not, and what else has happened in it.</summary>
internal static class Observations
{
    public static IEnumerable<RunNote> Of(EndedRun run) =>
    [
        .. OfNodes(run), .. run.Record.Liveness.Notes, .. run.Record.FinalReads.Notes, .. OfData(run),
        .. OfCrashes(run), .. OutsideNotes.Of(run.Cluster, run.Result.Outside),
        .. OfVolumes(run), .. RunNote.OfIgnored(run.Spec.IgnoredKeys),
    ];

    /// <summary>Names a problem that has happened, and that the file accepts.</summary>
    public static RunNote Allowed(string name, string what) => new(NoteKind.Happened, $"{what} (allowed: {name})");

    private static IEnumerable<RunNote> OfNodes(EndedRun run)
    {
        if (run.HasEndlessFault && !run.Record.Liveness.DemandsProgress)
            yield return new(NoteKind.NotChecked, "recovery, because a fault lasts forever");
        if (run.Result.BackoffEnd is var end && end > run.Setup.Settings.Duration && end <= run.Result.VirtualTime)
            yield return new(
                NoteKind.Happened, $"TCP's backoff let a connection send again only at {TimeWords.Of(end)}");
        var up = run.Result.Nodes.Where(static node => node is { ExitCode: null, Trouble: null }).ToList();
        up.RemoveAll(node => run.Cluster.SpecOf(node.Host).Stub is not null);
        var watched = up.FindAll(node => MissingEvidence.IsWatched(run, node));
        var (ports, checks) = (watched.Sum(static node => node.Ports.Count),
            watched.Count(node => run.PolicyOf(node.Host).HealthCheck is not null));
        string[] signs =
        [
            .. ports > 0 ? [Figures.Count(ports, "port")] : Array.Empty<string>(),
            .. checks > 0 ? [Figures.Count(checks, "health check")] : Array.Empty<string>(),
        ];
        if (watched.Count > 0)
        {
            yield return new(
                NoteKind.Checked, $"{Figures.Count(watched.Count, "node is", "nodes are")} ready at the end"
                + (signs is [] ? "" : $" ({string.Join(", ", signs)})"));
        }

        if (up.Except(watched).Select(node => run.NameOf(node.Host)).ToList() is [_, ..] others)
            yield return new(
                NoteKind.NotChecked, $"whether {string.Join(", ", others)} can work: no port or health check");
        foreach (var node in run.Result.Nodes.Where(node => node.ExitCode == 0 && run.Spec.Section is not null
            && run.PolicyOf(node.Host).Needed != ContainerState.Completed))
            yield return new(
                NoteKind.Happened, $"{run.NameOf(node.Host)} exited with code 0, and counts as a finished job");
    }

    private static IEnumerable<RunNote> OfData(EndedRun run)
    {
        if (run.Setup.Promises.Count == 0)
            yield return new(NoteKind.NotChecked, "data, apart from what programs check themselves");
        if (run.History.Entries.Count(static one => one is { IsAnswered: true, Result: null }) is > 0 and var untold)
            yield return new(NoteKind.NotChecked, $"{Figures.Count(untold, "read")} without a value");
        if (run.Record.Printed.Duplicate is { } element)
            yield return Allowed(Allowances.Duplicates, $"a read returned {element} more than once");
        if (run.Record.Printed.SkippedLines is > 0 and var lines)
            yield return Allowed(Allowances.BadLines, $"{Figures.Count(lines, "operation")} could not be read");
        if (run.Result.BadMessage is { } message) yield return Allowed(Allowances.BadLines, message);
    }

    public static IEnumerable<RunNote> OfCrashes(EndedRun run)
    {
        foreach (var (first, handler, count) in run.Result.Survived)
        {
            var what = $"{first.Program} on {run.NameOf(first.Host)} {first.What} at {TimeWords.Of(first.Time)}"
                + (count == 1 ? "" : $" ({Figures.Count(count)} times in all)");
            yield return handler switch
            {
                CrashHandler.Parent => new(NoteKind.Happened, $"{what}, and its parent went on"),
                CrashHandler.RestartPolicy when run.Result.Probed?.Services.Any(
                    service => service.ExitWithoutPolicy?.Host == first.Host) == true =>
                    new(NoteKind.Happened, $"{what}, and the test restarted it"),
                CrashHandler.RestartPolicy => new(NoteKind.Happened, $"{what}, and its restart policy applied"),
                CrashHandler.DiskRestart => new(NoteKind.Happened, $"{what}, and was restarted after a disk error"),
                _ when run.OomKills.Contains(first) || run.Result.Probed is not null => new(NoteKind.Happened, what),
                _ => Allowed(Allowances.NameOf(first.Kind), what),
            };
        }
    }

    public static IEnumerable<RunNote> OfVolumes(EndedRun run)
    {
        var faults = run.Setup.Plan.Faults;
        if (!faults.Any(static one => one is PowerLossFault or DiskFault or DiskCorruptionFault or DiskLossFault))
            yield break;
        foreach (var (kind, source, target) in run.Result.SharedVolumes)
        {
            var name = kind == MountKind.Volume ? source ?? target : target;
            yield return new(NoteKind.NotChecked, $"disk faults on the volume {name}, which two running hosts write");
        }
    }
}
