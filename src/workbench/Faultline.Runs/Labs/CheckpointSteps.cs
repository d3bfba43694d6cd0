using Faultline.Maelstrom.Labs;
using Faultline.Simulation.Disks;

namespace Faultline.Workbench.Labs;

/// <summary>Finds a checkpoint without knowing a solution's files: it is a write with unusually many steps.</summary>
internal static class CheckpointSteps
{
    /// <summary>Of a long checkpoint, only so many steps are tried at the start and at the end.</summary>
    private const int First = 4, Last = 8;

    /// <summary>The store has all its keys by then.</summary>
    private static readonly TimeSpan Filled = TimeSpan.FromSeconds(2);

    private static readonly Survivors[] Outcomes = [Survivors.Everything, Survivors.Metadata, Survivors.Data];

    /// <summary>Gets a power loss at each step of one checkpoint, and one after the write that follows it.</summary>
    /// <param name="steps">The steps of a run without faults.</param>
    public static IEnumerable<CrashPoint> Choose(IEnumerable<NodeStep> steps)
    {
        var pace = TimeSpan.FromMilliseconds(CheckpointLab.Pace).Ticks;
        var writes = steps.Where(static step => step.IsOnDisk && step.Time >= Filled)
            .CountBy(step => new TimeSpan(step.Time.Ticks - (step.Time.Ticks % pace)))
            .OrderBy(static write => write.Key).ToList();
        if (writes.Count == 0) return [];

        var counts = writes.Select(static write => write.Value).Order().ToList();
        var usual = counts[counts.Count / 2];

        // The second checkpoint is the first that has another one to destroy.
        var (from, count) = writes.Where(write => 2 * write.Value >= usual + counts[^1]).Take(2).Last();
        var tried = Enumerable.Range(1, count).Where(step => step <= First || step > count - Last);
        return tried.Append(count + usual + 1)
            .SelectMany(step => Outcomes.Select(keeps => new CrashPoint(from, step, keeps)));
    }
}
