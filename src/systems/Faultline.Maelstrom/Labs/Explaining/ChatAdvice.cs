using Faultline.Simulation.Faults;

namespace Faultline.Maelstrom.Labs.Explaining;

/// <summary>The advice of the chat lab.</summary>
internal static class ChatAdvice
{
    public static IReadOnlyList<Advice> All { get; } =
    [
        Advice.RespondAlone,
        new("identity", static run => run.Breaks(ChatWorkload.Once),
            "The network can deliver a message twice, and so can your own retransmission. Give each message an "
            + "identity, such as its node and a sequence number, so that a receiver recognizes the copy."),
        new("append", static run => run.Breaks(ChatWorkload.AppendOnly),
            "A user has already read what a node has shown. Hold a message back until it can go at the end of the "
            + "list, and never sort that list."),
        new("causes", static run => run.Breaks(ChatWorkload.InOrder) && PostingNodes(run) > 1,
            "A reply can take a faster path than its question. Sequence numbers order only the messages of one node, "
            + "so a message must also say what its node had delivered from the others."),
        new("sequence", static run => run.Breaks(ChatWorkload.InOrder),
            "Later messages can overtake earlier ones. Number the messages of each node, and hold a message back "
            + "until all before it are delivered."),
        new("never-give-up", static run => run.Breaks(ChatWorkload.Delivered) && run.Has<PartitionFault>(),
            "In a partition, both sides continue to run but cannot communicate. No node knows for how long, so it "
            + "must retransmit until it is told, and never give up."),
        new("retransmit", static run => run.Breaks(ChatWorkload.Delivered) && run.HasBadNetwork,
            "A sender cannot tell whether a message has arrived, so it retransmits until it is told. One late message "
            + "can then release many that were held back."),
        new("pass-on", static run => run.Breaks(ChatWorkload.Delivered),
            "A chat on several servers must look like one chat to its users. Each node shows its own messages at "
            + "once, and passes them on to all others."),
    ];

    private static int PostingNodes(Incident run) => run.History.Sent
        .Where(static entry => entry.Operation is PostMessage).Select(run.History.NodeOf).Distinct().Count();
}
