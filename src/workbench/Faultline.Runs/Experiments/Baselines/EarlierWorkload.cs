using Faultline.Workbench.Experiments.Running;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sources.Files;

namespace Faultline.Workbench.Experiments.Baselines;

/// <summary>Keeps a test from reaching fewer writes than its baseline, with the requests beside that file.</summary>
/// <remarks>
/// Generating is deterministic, so it usually gives the baseline's workload with the new operations. To send both
/// would double each object and the time of each checkpoint.
/// </remarks>
internal static class EarlierWorkload
{
    /// <summary>Gets the project with the baseline's workload if its own lacks a write that has worked there.</summary>
    /// <param name="earlier">The baseline.</param>
    /// <param name="used">The project with the workload of today.</param>
    /// <param name="given">What the user has given.</param>
    /// <param name="spent">Gets the share of the time for generating that has passed.</param>
    /// <exception cref="BadInputException">The baseline is of another project.</exception>
    public static Testbed Restore(EarlierTest earlier, Testbed used, GivenRequests given, Func<double> spent)
    {
        earlier.CheckOperations(used.Project.Reach!.Operations);
        var today = WorkingIn(used);
        var path = Path.Combine(Path.GetDirectoryName(earlier.Path)!, "requests.http");
        if (earlier.Writes.IsSubsetOf(today)) return used;

        var reason = "its requests do not work any more";
        try
        {
            var hasNewOperations = !today.All(earlier.Calls.ContainsKey);
            var reused = used.WithWorkload(given.Reusing(path, isComplete: !hasNewOperations), spent);
            if (WorkingIn(reused).IsProperSupersetOf(today)) return reused;
        }
        catch (BadInputException error)
        {
            reason = error.Message;
        }

        var lost = earlier.Writes.Except(today).Order(StringComparer.Ordinal).ToList();
        used.Project.Reach!.Gaps.Add(
            $"{Figures.Count(lost.Count, "write")} of the baseline, such as `{Printable.Line(lost[0])}`: {reason}");
        return used;
    }

    private static HashSet<string> WorkingIn(Testbed testbed) => testbed.Project.Reach!.Operations
        .Where(static operation => operation.Worked).Select(static operation => Step.KeyOf(operation.Name)).ToHashSet();
}
