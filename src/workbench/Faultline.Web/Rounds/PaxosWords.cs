using Faultline.Systems.Paxos;
using Faultline.Workbench.Stepping;
using Promise = Faultline.Systems.Paxos.Promise;

namespace Faultline.Web.Rounds;

/// <summary>Describes the nodes and messages of single-decree Paxos for students, and asks its central question.</summary>
internal static class PaxosWords
{
    private const string Instance = "instances[0].value";

    /// <summary>The value that each node proposes.</summary>
    public static IReadOnlyList<string> Wishes { get; } = ["Monday", "Wednesday", "Friday"];

    public static RoundAcceptor AcceptorOf(Node? node)
    {
        if (!ObjectTree.TryFind(node, Instance, out _, out _)) return new RoundAcceptor(null, null, null, null);
        var (promised, ballot) = (Find<Ballot>(node, "acceptor.promised"), Find<Ballot>(node, "acceptor.acceptedBallot"));
        return new RoundAcceptor(
            promised == Ballot.None ? null : promised.ToString(), ballot == Ballot.None ? null : ballot.ToString(),
            Find<string?>(node, "acceptor.acceptedValue"), Find<string?>(node, "learner.chosen"));
    }

    /// <summary>The promises that a proposer has for its ballot.</summary>
    public static IReadOnlyList<(NodeId From, Promise Promise)> PromisesOf(Node node) =>
        [.. Find<SortedDictionary<NodeId, Promise>>(node, "proposer.promises").Select(static one => (one.Key, one.Value))];

    public static string Of(DecreeMessage message) => message switch
    {
        Prepare prepare => $"Prepare {prepare.Ballot}",
        Promise { AcceptedValue: { } value } promise => $"Promise {promise.Ballot}, accepted {value} in {promise.AcceptedBallot}",
        Promise promise => $"Promise {promise.Ballot}",
        Accept accept => $"Accept {accept.Value} in {accept.Ballot}",
        Accepted accepted => $"Accepted {accepted.Value} in {accepted.Ballot}",
        Nack nack => $"Refused {nack.Ballot}, promised {nack.Promised}",
        _ => message.ToString(),
    };

    /// <summary>Asks for the value of a proposer that has just got its majority; null unless there is more than one candidate.</summary>
    /// <param name="host">The proposer.</param>
    /// <param name="candidates">The values that clients have asked for.</param>
    /// <param name="heard">The promises.</param>
    public static RoundQuestion? Question(
        NodeId host, IReadOnlyList<string> candidates, IReadOnlyList<(NodeId From, Promise Promise)> heard)
    {
        if (candidates.Count < 2) return null;
        var told = heard.Select(static one => one.Promise is { AcceptedValue: { } value } promise
            ? $"{one.From} has accepted {value} in ballot {promise.AcceptedBallot}"
            : $"{one.From} has accepted nothing");
        var best = heard.Select(static one => one.Promise).MaxBy(static promise => promise.AcceptedBallot)!;
        var own = Wishes[host.Number - 1];
        return new RoundQuestion(
            $"{host} wants {own} and has promises from a majority: {string.Join(", and ", told)}. Which value must it propose?",
            candidates,
            best.AcceptedValue ?? own,
            best.AcceptedValue is { } accepted
                ? $"{accepted} was accepted in ballot {best.AcceptedBallot}, so a majority may have chosen it already. "
                    + "The value of the highest ballot goes before the proposer's own."
                : "Any majority shares a node with this one, and none of these has accepted a value. "
                    + $"So nothing can be chosen yet, and {host} is free.");
    }

    private static T Find<T>(Node? node, string path) => ObjectTree.TryFind(node, $"{Instance}.{path}", out var value, out var missing)
        ? (T)value!
        : throw new InvalidOperationException($"a node of paxos has no {path}: {missing}");
}
