using Faultline.Model.Operations;
using Faultline.Simulation.Faults;

namespace Faultline.Maelstrom.Labs.Explaining;

/// <summary>The advice of the Paxos lab.</summary>
internal static class PaxosAdvice
{
    public static IReadOnlyList<Advice> All { get; } =
    [
        Advice.BrokenRecovery,
        new("outbid", static run => run.Breaks(LabWorkload.Responds) && IsDuringFault(run) && HadDeafNode(run),
            "A node that hears no responses raises its ballot again and again, and the acceptors promise it. To "
            + "catch up one round at a time takes too long. Let a refusal name the promised ballot, and go above "
            + "that."),
        new("any-majority", static run => run.Breaks(LabWorkload.Responds) && IsDuringFault(run),
            "Any majority must be enough. A node must wait neither for all nodes, nor for a certain one, such as a "
            + "fixed leader."),
        new("retry", static run => run.Breaks(LabWorkload.Responds),
            "A ballot can fail without any response, so try again after a random pause, with a ballot above all that "
            + "you have heard of. Respond to every request that waits for the instance, also if it was chosen before."),
        new("own-instance", static run => run.Breaks(ConsensusWorkload.ProposedValue),
            "Instances are independent. Keep the state of each one apart, and name the instance in every message."),
        Advice.SaveFirst(
            "A promise or an acceptance counts as soon as it is sent. So write it and fsync it first, and only then "
            + "send it."),
        new("new-ballot", static run => Clues.FindRepeatedMessage(run.Steps) is not null,
            "A ballot must never be used twice, or two values can be accepted in it. Make a ballot durable before "
            + "you send it, and continue above it after a restart.")
        {
            Observation = static run => $"{Advice.Sending(Clues.FindRepeatedMessage(run.Steps)!)} for two different "
                + "requests, before and after its restart.",
        },
        new("request-id", static run => IsOfStore(run) && run.Outages == 0 && RepeatsRequest(run),
            "Two equal requests are still different requests. Give each one an ID, so that a node does not take "
            + "another one's slot for its own."),
        new("own-copy", static run => IsOfStore(run) && run.Outages == 0 && Clues.IsFromOwnCopy(run),
            "A node cannot know what a majority has chosen without it, even a moment after its last slot. So a read, "
            + "and a cas that fails, need a majority too: give them a slot in the log.")
        {
            Observation = static run => $"{run.History.NodeOf(run.Wrong!)} responded without asking another node.",
        },
        new("count-once", static run => run.Has<DuplicationFault>(),
            "A message can arrive twice. In both phases, count the nodes that have responded, and not their messages.")
        {
            Observation = static _ => "This failure needs duplicated messages.",
        },
        new("this-ballot", static run => !run.BreaksProtocol && Clues.FindStaleMessage(run.Steps) is not null,
            "A response can arrive long after its ballot is over. In both phases, count it only if it names the "
            + "current ballot.")
        {
            Observation = static run => StaleMessage(Clues.FindStaleMessage(run.Steps)!),
        },
        new("store-restart", static run => IsOfStore(run) && run.Outages > 0,
            "What is chosen stays chosen, even if all nodes restart. A node must find the chosen slots again, and "
            + "must not mistake a request from before its restart for a new one: its IDs must differ in each life."),
        new("remember", static run => run.Outages > 0,
            "The node that two majorities share is of no use if it forgets. An acceptor must save both its promise "
            + "and its accepted value, and read both back at its start."),
        new("one-slot", IsOfStore,
            "The nodes choose one request for each slot of a log, and apply the slots in order. A request that loses "
            + "its slot needs another one, but a request that is retried must not take effect twice."),
        new("majorities", static run => !run.BreaksProtocol && run.HasBadNetwork,
            "Any two majorities share a node, so a chosen value is always found. That needs more than half of the "
            + "nodes, and the accepted value of the highest ballot. An acceptance is also a promise."),
        new("rivals", static run => !run.BreaksProtocol && run.HasRivals,
            "Two nodes propose at the same time, so their ballots must differ. An acceptor that has promised a ballot "
            + "refuses all lower ones. The loser tries again, and adopts any value that it finds."),
        new("adopt", static run => !run.BreaksProtocol,
            "A proposer first asks a majority for permission. If one of them has already accepted a value, the "
            + "proposer must propose that value and not its own."),
    ];

    private static bool IsOfStore(Incident run) => run.Wrong?.Operation is KvOperation;

    private static bool HadDeafNode(Incident run) => run.Faults.Any(
        static fault => fault is PartitionFault { OneWay: true } && fault.End - fault.Start > LabHistory.TimeToSettle);

    private static bool IsDuringFault(Incident run) =>
        run.Wrong is { } wrong && run.History.FaultsDuring(wrong.Invoked.Time, wrong.Completed.Time).Any();

    /// <summary>Returns whether another node got the same request before, and gave the same response.</summary>
    private static bool RepeatsRequest(Incident run) => run.Wrong is { } wrong && run.History.Sent.Any(earlier =>
        earlier.Invoked < wrong.Invoked && earlier.Operation == wrong.Operation && earlier.Result == wrong.Result
        && run.History.NodeOf(earlier) != run.History.NodeOf(wrong));

    private static string StaleMessage(NodeStep sent) =>
        $"{sent.Peer} went on when it got \"{LabWords.Message(sent.Message!)}\" from {sent.Node}, although that was "
        + $"sent before {sent.Peer}'s latest question.";
}
