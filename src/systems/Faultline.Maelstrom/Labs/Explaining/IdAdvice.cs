using Faultline.Simulation.Faults;

namespace Faultline.Maelstrom.Labs.Explaining;

/// <summary>The advice of the lab on IDs.</summary>
internal static class IdAdvice
{
    /// <summary>Only a counter that spills over needs so many requests to fail.</summary>
    private const int RequestsForOverflow = 1_000;

    public static IReadOnlyList<Advice> All { get; } =
    [
        Advice.BrokenRecovery,
        new("never-wait", static run => run.Breaks(LabWorkload.Responds),
            "The machines hand out IDs without asking each other, and without waiting for their clocks. If a clock is "
            + "behind, count on from the latest time that you have used."),
        Advice.SaveFirst(
            "A power loss takes what was not fsynced, also a rename whose directory was not. The time in an ID must "
            + "be durable before the ID leaves the machine."),
        new("remember-time", static run => run.Outages > 0,
            "A machine that restarts has forgotten the latest time that it has used, and its clock may be behind. "
            + "Only a file can tell it."),
        new("borrow", static run => run.Has<ClockJumpFault>() && run.History.Sent.Count >= RequestsForOverflow,
            "While the clock is behind, the time in the IDs stands still and only the counter grows. When its bits "
            + "are used up, borrow the next millisecond."),
        new("latest-time", static run => run.Has<ClockJumpFault>(),
            "When the clock of a machine goes back, it shows the same times again. A good generator remembers the "
            + "latest time that it has used, and counts on from there."),
        new("time-first", static run => run.Breaks(IdWorkload.SortedByTime),
            "IDs sort by their highest bits, so the time must come first, before the machine and the counter."),
        new("three-parts", static run => !run.BreaksProtocol,
            "Each ID consists of the time, the number of the machine and a counter. The last two tell apart the IDs "
            + "of one millisecond."),
    ];
}
