using Faultline.Model.Operations;
using Faultline.Simulation.Faults;

namespace Faultline.Maelstrom.Labs.Explaining;

/// <summary>The advice of the lab on the available store.</summary>
internal static class AvailableAdvice
{
    public static IReadOnlyList<Advice> All { get; } =
    [
        Advice.RespondAlone,
        new("no-clocks", static run => run.Has<ClockJumpFault>(),
            "No two clocks agree, so the time of day cannot say which write is the newer one. A counter that each "
            + "write raises can."),
        new("tombstone", static run => !run.BreaksProtocol && run.Operations.OfType<KvDelete>().Any(),
            "Another node still has the old value, and will send it back. A node must remember a delete as it "
            + "remembers a write."),
        new("catch-up", static run => run.Breaks(AvailableWorkload.Converges) && run.HasBadNetwork,
            "Your store chooses availability: both sides of a partition respond, even with old values. They must "
            + "catch up when the network is whole again, even if no further write comes."),
        new("same-winner", static run => run.Breaks(AvailableWorkload.Converges),
            "Two nodes can accept writes to one key at the same time, and each hears of the other's write second. All "
            + "nodes must hear of both, and pick the same winner in whatever order they arrive."),
        new("newer-version", static run => run.Breaks(AvailableWorkload.NeverBack),
            "Messages arrive late, twice or never, so their order cannot say which write is newer. A write needs a "
            + "version above all that its node has seen, and must reach every node."),
    ];
}
