using Faultline.Model.Operations;
using Faultline.Simulation.Faults;

namespace Faultline.Maelstrom.Labs.Explaining;

/// <summary>The advice of the lab on checkpoints.</summary>
internal static class CheckpointAdvice
{
    /// <summary>No other failure needs so many writes.</summary>
    private const int WritesForCheckpoint = 15;

    public static IReadOnlyList<Advice> All { get; } =
    [
        new("full-disk", static run => run.Has<DiskFullFault>(),
            "A full disk is a node failure too, and a log only grows. Checkpoint the state, and then drop the log "
            + "that the checkpoint covers. After a restart, restore all that this depends on, such as the size of "
            + "the log."),
        Advice.BrokenRecovery,
        Advice.SaveFirst(
            "A power loss takes what was not fsynced, also a new file whose directory was not. So write and fsync "
            + "first, and only then acknowledge."),
        new("whole-checkpoint", static run => run.Outages > 0 && WritesIn(run) >= WritesForCheckpoint,
            "Checkpoint and restart works only if there is always a whole checkpoint to restart from. Keep the old "
            + "checkpoint and the log until the new checkpoint and its name are durable."),
        new("torn-tail", static run => run.Outages > 1,
            "A node can go down again during its recovery, or soon after it. Remove a torn record before you append "
            + "the next one, and destroy nothing that a second recovery would need."),
        new("in-files", static run => run.Outages > 0,
            "A node that crashes loses its memory and keeps its files. It can stop between any two system calls, so "
            + "its files must hold every acknowledged write at every moment."),
        new("latest-value", static run => !run.BreaksProtocol,
            "A store responds to every request, and returns the latest value of each key. Get that right before "
            + "anything fails."),
    ];

    private static int WritesIn(Incident run) => run.Operations.Count(static operation => operation is KvPut);
}
