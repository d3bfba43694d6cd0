using System.Text.Json.Nodes;
using Faultline.Model.Operations;
using Faultline.Workbench;
using Faultline.Workbench.Cap;
using Faultline.Workbench.Runs;

namespace Faultline.Web.Runs;

/// <summary>Repeats the faults of a run with many seeds, because one run can be lucky in all its elections.</summary>
internal static class AvailabilityJson
{
    public const int Seeds = 20;

    /// <summary>Gets the operations per second, and the times of those that failed with any of the seeds.</summary>
    /// <exception cref="BadInputException">The run has real programs.</exception>
    public static JsonObject Measure(RunSetup setup, CancellationToken cancellation)
    {
        if (setup.HasPrograms) throw new BadInputException("Only runs of simulated nodes can show this.");
        var lastJudged = setup.Settings.Duration - ClientAnswer.Patience;
        var operations = 0;
        var failures = new JsonArray();
        for (ulong seed = 1; seed <= Seeds; seed++)
        {
            var repeated = RunSetup.Create(setup.Settings with { Seed = seed }, setup.Plan);
            var (history, wanted) = Runner.Serve(repeated, cancellation);
            var served = history.Entries.Where(IsInTime).Select(static entry => entry.Scheduled).ToHashSet();
            foreach (var time in wanted.Where(time => time < lastJudged))
            {
                operations++;
                if (!served.Contains(time)) failures.Add((JsonNode)time.TotalSeconds);
            }
        }

        return new JsonObject
        {
            ["seeds"] = Seeds,
            ["rate"] = operations / (Seeds * Math.Max(1, lastJudged.TotalSeconds)),
            ["failures"] = failures,
        };
    }

    private static bool IsInTime(HistoryEntry entry) =>
        entry.Outcome == OperationOutcome.Ok && entry.Completed.Time - entry.Scheduled <= ClientAnswer.Patience;
}
