using Faultline.Programs;
using Faultline.Programs.Probing;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Judging.Oracles;

/// <summary>No process has a memory error, and none that outlives the control run dies without a successor.</summary>
/// <remarks>A process that serves one request, or one turn of a cron job, may die of the fault.</remarks>
internal static class CrashCheck
{
    public static IEnumerable<Finding> Find(RunEvidence run, RunEvidence control)
    {
        foreach (var crash in run.Crashes.Select(static same => same.First).Where(IsNeverHandled))
        {
            var isInControl = control.Crashes.Any(other =>
                (other.First.Host, other.First.Program, other.First.Kind) == (crash.Host, crash.Program, crash.Kind));
            yield return Describe(run, crash).UnlessInControl(isInControl) with { IsNeverHandled = true };
        }

        var deaths = run.Crashes.Where(static same => same.Handler != CrashHandler.RestartPolicy)
            .Select(static same => same.First).Where(static crash => crash.Kind != CrashKinds.Exit)
            .Concat(run.Probed.Services.SelectMany(static service => service.FailedChildren))
            .Where(crash => !crash.Host.IsClient && crash.Time >= run.Probed.Begun);
        foreach (var death in deaths.Where(death => IsMissing(run, control, death)).DistinctBy(death => death.Host))
        {
            var description = $"loses a process for good: {death.Program} {death.What}";
            yield return Describe(run, death) with
            {
                Description = description,
                NeededWatch = run.WatchToReach(run.Probed.Deadline),
            };
        }
    }

    /// <summary>Gets the words that follow the name of a host on which a memory limit has killed a process.</summary>
    public static string DescribeKill(ProgramCrash kill) => $"runs out of memory: {kill.Program} {kill.What}";

    /// <summary>No program means these, so neither a parent nor a restart policy excuses them.</summary>
    private static bool IsNeverHandled(ProgramCrash crash) => crash.Kind == CrashKinds.OutOfMemory
        || (!crash.Host.IsClient && (crash.IsMemoryError || crash.Kind == CrashKinds.Report));

    private static bool IsMissing(RunEvidence run, RunEvidence control, ProgramCrash death)
    {
        int Surplus(NodeId node) => run.StateOf(node).Processes.Count(name => name == death.Program)
            - control.StateOf(node).LastingProcesses.Count(name => name == death.Program);

        // A process that belongs to a role moves to another replica with it.
        var replicas = run.Probed.Services.Select(static service => service.Host)
            .Where(node => run.AreReplicas(node, death.Host));
        return Surplus(death.Host) < 0 && replicas.Sum(Surplus) < 0;
    }

    private static Finding Describe(RunEvidence run, ProgramCrash crash)
    {
        var finding = crash.Kind == CrashKinds.OutOfMemory
            ? run.Accuse(crash.Host, Symptom.OutOfMemory, DescribeKill(crash))
            : run.Accuse(crash.Host, Symptom.Crash, Printable.Line($"has a memory bug: {crash.Program} {crash.What}"));
        return finding with { Allowance = Allowances.NameOf(crash.Kind), Time = crash.Time };
    }
}
