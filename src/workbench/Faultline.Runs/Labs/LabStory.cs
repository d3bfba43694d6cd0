using Faultline.Maelstrom.Labs;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Moments;

namespace Faultline.Workbench.Labs;

/// <summary>Tells a failing run up to its failure, with one sentence for each request and each fault.</summary>
internal static class LabStory
{
    private const int MaxRequests = 14, MaxFaults = 10, MaxMessages = 3;

    /// <summary>A fault of the network that is shorter gets one sentence, and none for its end.</summary>
    private static readonly TimeSpan Brief = TimeSpan.FromMilliseconds(200);

    public static string Title(BrokenRule broken)
    {
        var requests = broken.Case.Operations.Count;
        var isComplete = requests <= MaxRequests && Injected(broken).Count() <= MaxFaults;
        return $"{(isComplete ? "A" : "The main events of a")} failing run with "
            + $"{Figures.Count(broken.Case.Nodes, "node")} and {Figures.Count(requests, "request")}";
    }

    public static IReadOnlyList<LabEvent> Tell(BrokenRule broken)
    {
        var messages = LabMessage.AllOf(broken);
        var faults = Injected(broken).TakeLast(MaxFaults)
            .SelectMany(injected => EventsOf(injected.Fault, injected.Report, messages));

        // A response comes before the crash that it triggers, at the same time.
        var events = RequestEvents(broken).Concat(faults);
        if (broken.Rule.Result.Witness is null)
            events = events.Append(new LabEvent(broken.Time, "A node breaks the protocol.") { IsWrong = true });
        return [.. events.Where(step => step.Time <= broken.Time).OrderBy(static step => step.Time)];
    }

    /// <summary>Of many requests, it tells those that prove the failure, or else the last ones.</summary>
    private static IEnumerable<LabEvent> RequestEvents(BrokenRule broken)
    {
        var (history, result) = (broken.History, broken.Rule.Result);
        var requests = history.Sent.Where(entry => entry.Invoked.Time <= broken.Time).ToList();
        var told = requests.Count > MaxRequests && result.Evidence.Count > 0 ? result.Evidence : requests;
        foreach (var entry in told.TakeLast(MaxRequests))
        {
            var node = history.NodeOf(entry);
            var request = LabWords.Request(entry.Operation);
            var isSlow = entry.Completed.Time - entry.Invoked.Time > TimeSpan.FromMilliseconds(5);
            if (isSlow) yield return new LabEvent(entry.Invoked.Time, $"{request} ...", node);

            var isWrong = entry.Invoked == result.Witness?.Invoked;
            var response = LabWords.Response(entry);
            yield return new LabEvent(entry.Completed.Time, $"{request} -> {response}", node) { IsWrong = isWrong };
        }
    }

    private static IEnumerable<(Fault Fault, FaultReport Report)> Injected(BrokenRule broken) =>
        broken.Injected.DistinctBy(static injected => (injected.Report.Start, Describe(injected.Fault)));

    private static LabEvent[] EventsOf(Fault fault, FaultReport report, IReadOnlyList<LabMessage> messages)
    {
        var (begins, ends) = Describe(fault);
        var details = fault switch
        {
            OutageFault outage => [.. LastWords(outage, report.Start, messages), .. report.Details],
            PartitionFault partition => Victims(partition, messages),
            _ => [],
        };
        var length = report.End - report.Start;
        if (fault is PartitionFault { Delays: false } or LinkFault && length < Brief)
            return [new(report.Start, $"{begins[..^1]} for {Figures.Duration(length)}.") { Details = details }];
        return [new(report.Start, begins) { Details = details }, new(report.End, ends)];
    }

    /// <summary>Names the message for which an outage has waited.</summary>
    private static string[] LastWords(OutageFault outage, TimeSpan time, IReadOnlyList<LabMessage> messages)
    {
        if (outage.When is not { Event: Moment.Message, Node: { } node }) return [];
        var last = messages.LastOrDefault(message => message.From == node && message.Sent <= time);
        return last is { To.IsClient: false } ? [$"right after it sent to {last.To}: {last.Text}"] : [];
    }

    /// <summary>Lists the first messages that a partition has dropped or held back.</summary>
    private static List<string> Victims(PartitionFault partition, IReadOnlyList<LabMessage> messages)
    {
        bool Crosses(NodeId from, NodeId to) => partition.Side.Contains(from) && partition.Other.Contains(to);

        var victims = messages
            .Where(message => message.Sent >= partition.Start && message.Sent < partition.End)
            .Where(message => message.IsLost != partition.Delays)
            .Where(message =>
                Crosses(message.From, message.To) || (!partition.OneWay && Crosses(message.To, message.From)))
            .ToList();
        var verb = partition.Delays ? "held" : "lost";
        var lines = victims.Take(MaxMessages).Select(one => $"{verb}: {one.From} to {one.To}: {one.Text}").ToList();
        if (victims.Count > MaxMessages) lines.Add($"and {victims.Count - MaxMessages} more");
        return lines;
    }

    private static (string Begins, string Ends) Describe(Fault fault) => fault switch
    {
        CrashFault { Nodes: var nodes } => ($"{Doing(nodes, "crashes", "crash")}.", Restart(nodes)),
        PowerLossFault { Nodes: var nodes } => ($"{Doing(nodes, "loses", "lose")} power.", Restart(nodes)),
        PartitionFault { Delays: true, OneWay: false } hold => (
            $"Messages between {Names(hold.Side)} and {Names(hold.Other)} are held back.",
            $"The messages between {Names(hold.Side)} and {Names(hold.Other)} are released."),
        PartitionFault { Delays: true } hold => (
            $"Messages from {Names(hold.Side)} to {Names(hold.Other)} are held back.",
            $"The messages from {Names(hold.Side)} to {Names(hold.Other)} are released."),
        PartitionFault { OneWay: true } cut => (
            $"Messages from {Names(cut.Side)} to {Names(cut.Other)} are dropped.",
            $"The one-way partition from {Names(cut.Side)} to {Names(cut.Other)} ends."),
        PartitionFault cut => (
            $"{Doing(cut.Side, "is", "are")} cut off from {Names(cut.Other)}.",
            $"The partition of {Names(cut.Side)} ends."),
        LossFault loss => ($"The network loses {loss.Chance} of the messages.", "No more messages are lost."),
        DuplicationFault twice =>
            ($"The network duplicates {twice.Chance} of the messages.", "No more messages are duplicated."),
        DelayFault late => ($"The network delays {late.Chance} of the messages.", "No more messages are delayed."),
        ClockJumpFault clock => (
            $"The clock of {Names(clock.Nodes)} is set {(clock.Jump < TimeSpan.Zero ? "back" : "ahead")} by "
            + $"{Figures.Duration(clock.Jump.Duration())}.",
            $"The clock of {Names(clock.Nodes)} is right again."),
        DiskFullFault disk => ($"The disk has room for {Figures.Count(disk.Free, "byte")}.", "The disk has more room."),
        _ => throw new ArgumentException($"no lab has the fault {fault.Kind}", nameof(fault)),
    };

    private static string Restart(IReadOnlyList<NodeId> nodes) => $"{Doing(nodes, "starts", "start")} again.";

    private static string Doing(IReadOnlyList<NodeId> nodes, string one, string several) =>
        $"{Names(nodes)} {(nodes.Count == 1 ? one : several)}";

    private static string Names(IReadOnlyList<NodeId> nodes) =>
        nodes.Count == 1 ? $"{nodes[0]}" : $"{string.Join(", ", nodes.Order().SkipLast(1))} and {nodes.Max()}";
}

/// <summary>A step of a story.</summary>
/// <param name="Time">When it happens.</param>
/// <param name="Text">What happens.</param>
/// <param name="Node">The node that gets a request or responds; null for other events.</param>
internal sealed record LabEvent(TimeSpan Time, string Text, NodeId? Node = null)
{
    public bool IsWrong { get; init; }

    /// <summary>What a fault has done to files or messages.</summary>
    public IReadOnlyList<string> Details { get; init; } = [];

    public string Sentence => Printable.Line(Node is null ? Text : $"{Node}: {Text}");

    public string Clock => FormattableString.Invariant($"{Time.TotalSeconds:0.000} s");
}
