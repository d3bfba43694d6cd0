using Faultline.Checking.Verdicts;
using Faultline.Maelstrom;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Exercises;

/// <summary>Marks a solution of an exercise.</summary>
public static class Grading
{
    /// <summary>Runs the parts of an exercise.</summary>
    /// <param name="exercise">The exercise.</param>
    /// <param name="program">The solution: a program, with its arguments.</param>
    /// <param name="isInRealTime">Whether it runs in real time, and not enclosed.</param>
    /// <param name="progress">Called after each run; null for none.</param>
    /// <param name="cancellation">Stops it; it then throws <see cref="OperationCanceledException"/>.</param>
    /// <returns>The result of each part.</returns>
    /// <exception cref="BadInputException">The program cannot run.</exception>
    public static IReadOnlyList<PartResult> Run(
        Exercise exercise, string program, bool isInRealTime = false, Action<ExercisePart, SeedReport>? progress = null,
        CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(exercise);
        return [.. exercise.Parts.Select(part => Run(exercise.Workload, part, program, isInRealTime, progress, cancellation))];
    }

    private static PartResult Run(
        string workload, ExercisePart part, string program, bool isInRealTime, Action<ExercisePart, SeedReport>? progress,
        CancellationToken cancellation)
    {
        var conditions = part.Conditions;
        var options = new Dictionary<string, string>(conditions.Limits)
        {
            [MaelstromSystem.Time] = isInRealTime ? MaelstromSystem.RealTime : MaelstromSystem.VirtualTime,
        };
        var settings = MaelstromSettings.Create(
            workload, program, conditions.Nodes, conditions.Nodes, conditions.Duration, options) with
        {
            Rate = conditions.Rate,
            Latency = conditions.Latency,
            Faults = part.Faults,
        };
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(conditions.Limit);
        string? slowness = null;
        try
        {
            var seeds = part.Seeds with { Notice = sentence => slowness ??= $": {sentence}" };
            var report = Campaign.Run(settings, seeds, seed => progress?.Invoke(part, seed), limit.Token);
            if (report.Runs.FirstOrDefault(static run => run.Verdict != Verdict.Held) is not { } failed)
                return new PartResult(part, part.Points, null, null);

            // A mistake in the protocol is the reason for whatever else has failed.
            var first = failed.NotHeld
                .OrderBy(static guarantee => (guarantee.Name != "protocol", guarantee.Result.Verdict != Verdict.Broken))
                .FirstOrDefault();
            var reason = first?.Words ?? "a run failed";
            return new PartResult(part, 0, reason, settings with { Seed = failed.Seed });
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return new PartResult(part, 0, $"not done within {Duration.Format(conditions.Limit)}{slowness}", null);
        }
        catch (BadInputException error) when (error.IsPastLimit)
        {
            return new PartResult(part, 0, error.Message, null);
        }
    }
}

/// <summary>The result of a part.</summary>
/// <param name="Part">The part.</param>
/// <param name="Points">The points that the solution gets.</param>
/// <param name="Reason">Why it gets none; null if it has passed.</param>
/// <param name="Failed">The settings of the first run that failed; null if there is none.</param>
public sealed record PartResult(ExercisePart Part, int Points, string? Reason, RunSettings? Failed);
