using Faultline.Workbench.Experiments.Running;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sources.Files;

namespace Faultline.Workbench.Experiments.Baselines;

/// <summary>Reuses the workload of a baseline, from the requests beside that file.</summary>
internal static class EarlierWorkload
{
    /// <summary>Gets the project with the baseline's workload, extended by what is new or changed today.</summary>
    /// <remarks>It keeps the workload of today if the other would lose an operation.</remarks>
    /// <param name="earlier">The baseline.</param>
    /// <param name="used">The project with the workload of today.</param>
    /// <param name="given">What the user has given.</param>
    /// <param name="spent">Gets the share of the time for generating that has passed.</param>
    /// <exception cref="BadInputException">The baseline is of another project.</exception>
    public static Testbed Restore(EarlierTest earlier, Testbed used, GivenRequests given, Func<double> spent)
    {
        var reach = used.Project.Reach!;
        earlier.CheckOperations(reach.Operations);
        var reason = "its requests do not work any more";
        try
        {
            used = Extend(earlier, used, given, spent);
        }
        catch (BadInputException error)
        {
            reason = error.Message;
        }

        if (earlier.Writes.Except(WorkingIn(used)).Order(StringComparer.Ordinal).ToList() is [var first, ..] lost)
        {
            var writes = Figures.Count(lost.Count, "write");
            reach.Gaps.Add($"{writes} of the baseline, such as `{Printable.Line(first)}`: {reason}");
        }

        return used;
    }

    private static Testbed Extend(EarlierTest earlier, Testbed used, GivenRequests given, Func<double> spent)
    {
        var (reach, today) = (used.Project.Reach!, used.Project.Workload.Requests);
        var path = Path.Combine(Path.GetDirectoryName(earlier.Path)!, "requests.http");
        var requests = GivenRequests.Read([path], []).Requests;
        var merged = WorkloadMerge.Of(requests, today, key => earlier.HasChanged(key, reach.Operations));

        // Generating is deterministic, so most changes of the code leave the workload as it was.
        if (HttpFileWriter.Write(merged) == HttpFileWriter.Write(today)) return used;

        var reused = used.WithWorkload(given.Replace(path, merged), spent);
        if (!WorkingIn(reused).IsSupersetOf(WorkingIn(used))) return used;

        // Only the search of today knows the operations that no request has reached.
        reach.AddWorking(reused.Project.Reach!);
        return reused with { Project = reused.Project with { Reach = reach } };
    }

    private static HashSet<string> WorkingIn(Testbed testbed) => testbed.Project.Reach!.Operations
        .Where(static operation => operation.Worked).Select(static operation => Step.KeyOf(operation.Name)).ToHashSet();
}
