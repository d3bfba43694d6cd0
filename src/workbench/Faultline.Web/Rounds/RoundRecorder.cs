using Faultline.Model.Operations;
using Faultline.Simulation.Tracing;
using Faultline.Systems.Paxos;
using Faultline.Workbench.Stepping;
using Promise = Faultline.Systems.Paxos.Promise;

namespace Faultline.Web.Rounds;

/// <summary>Gathers the events of a round into steps: each begins with a request, a message from another node, or a new attempt.</summary>
/// <param name="asks">Whether there are questions.</param>
internal sealed class RoundRecorder(bool asks)
{
    private static readonly NodeId[] Nodes = [.. Enumerable.Range(1, 3).Select(NodeId.Node)];

    private readonly List<List<TraceEntry>> _steps = [[]];
    private readonly List<IReadOnlyList<RoundAcceptor>> _acceptors = [[]];
    private readonly List<RoundMessage> _messages = [];
    private readonly Dictionary<long, int> _places = [];

    public int Count => _steps.Count;

    /// <summary>Takes in the last event.</summary>
    public void Add(Stepper stepper)
    {
        if (stepper.Last.Count == 0) return;
        if (Opens(stepper.Last))
        {
            _steps.Add([]);
            _acceptors.Add([]);
        }

        var step = _steps.Count - 1;
        _steps[step].AddRange(stepper.Last);
        _acceptors[step] = [.. Nodes.Select(node => PaxosWords.AcceptorOf(stepper.NodeOn(node)))];
        foreach (var entry in stepper.Last)
        {
            if (entry.Kind == TraceKind.Sent && entry.Host != entry.Peer)
            {
                var (name, text) = (entry.What!.GetType().Name, PaxosWords.Of((DecreeMessage)entry.What));
                _places.Add(entry.Number, _messages.Count);
                _messages.Add(new RoundMessage(
                    entry.Host.Number, entry.Peer.Number, name, text, entry.Time.Ticks, step, Arrived: null, IsLost: false));
            }
            else if (entry.Kind is TraceKind.Arrived or TraceKind.Lost && _places.TryGetValue(entry.Number, out var place))
            {
                var isLost = entry.Kind == TraceKind.Lost;
                _messages[place] = _messages[place] with { Arrived = isLost ? null : step, IsLost = isLost };
            }
        }
    }

    public PaxosRound Finish()
    {
        var chosen = new ChosenValues();
        return new PaxosRound([.. _steps.Select((_, place) => StepAt(place, chosen))], _messages);
    }

    private RoundStep StepAt(int place, ChosenValues chosen)
    {
        var (entries, acceptors) = (_steps[place], _acceptors[place]);
        chosen.Add(acceptors);
        return new RoundStep(
            entries[^1].Time.Ticks, place == 0 ? null : entries[0].Host.ToString(),
            place == 0 ? "Nobody has proposed a value yet." : Words(entries), acceptors,
            place > 0 && asks ? QuestionAt(place) : null, chosen.Problem);
    }

    private static bool Opens(IReadOnlyList<TraceEntry> last) => last[0].Kind switch
    {
        TraceKind.Requested => true,
        TraceKind.Arrived => last[0].Host != last[0].Peer,
        TraceKind.Timer => last.Any(static entry => entry is { Kind: TraceKind.Sent, What: Prepare }),
        _ => false,
    };

    private static string Words(List<TraceEntry> step)
    {
        var (host, peer) = (step[0].Host, step[0].Peer);
        return step[0].What switch
        {
            Propose propose when Sent<Prepare>() is { } prepare =>
                $"{host} wants {propose.Value}. It asks all nodes to promise ballot {prepare.Ballot}.",
            Propose propose => $"{host} wants {propose.Value}, but it knows that a value is chosen.",
            Prepare prepare when Sent<Nack>() is { } refused =>
                $"{host} refuses ballot {prepare.Ballot} of {peer}: it has promised {refused.Promised}.",
            Prepare prepare when Sent<Promise>() is { AcceptedValue: { } value } promise =>
                $"{host} promises {peer} to accept nothing below ballot {prepare.Ballot}. "
                    + $"It adds that it has accepted {value} in ballot {promise.AcceptedBallot}.",
            Prepare prepare => $"{host} promises {peer} to accept nothing below ballot {prepare.Ballot}.",
            Promise when Sent<Accept>() is { } accept =>
                $"{host} has promises from a majority. It asks all nodes to accept {accept.Value}.",
            Promise => $"{host} gets a promise from {peer}. It changes nothing.",
            Accept accept when Sent<Nack>() is { } refused =>
                $"{host} does not accept {accept.Value} in ballot {accept.Ballot}: it has promised {refused.Promised}.",
            Accept accept => $"{host} accepts {accept.Value} in ballot {accept.Ballot}, and tells all nodes.",
            Accepted accepted when step.Exists(entry =>
                    entry.Host == host && entry is { Kind: TraceKind.Said, What: NodeEvent { Kind: NodeEventKind.Decided } }) =>
                $"{host} knows that a majority has accepted {accepted.Value}: the value is chosen.",
            Accepted accepted => $"{host} hears that {peer} has accepted {accepted.Value}.",
            Nack nack => $"{host} hears that {peer} has promised ballot {nack.Promised}. It will try again with a higher ballot.",
            _ => $"{host} has no majority yet, and tries again with ballot {Sent<Prepare>()!.Ballot}.",
        };

        T? Sent<T>() where T : DecreeMessage => step.Where(entry => entry.Kind == TraceKind.Sent && entry.Host == host)
            .Select(static entry => entry.What).OfType<T>().FirstOrDefault();
    }

    /// <summary>Asks for the value where a proposer has its majority and there is more than one candidate.</summary>
    private RoundQuestion? QuestionAt(int place)
    {
        var step = _steps[place];
        var host = step[0].Host;
        var proposes = step.Exists(entry => entry.Host == host && entry is { Kind: TraceKind.Sent, What: Accept });
        if (step[0].What is not Promise last || !proposes) return null;
        var before = _steps.Take(place).SelectMany(static entries => entries).Append(step[0]).ToList();
        string[] candidates = [.. before.Select(static entry => entry.What).OfType<Propose>().Select(static one => one.Value).Distinct()];
        var heard = before.Where(entry => entry.Kind == TraceKind.Arrived && entry.Host == host
            && entry.What is Promise promise && promise.Ballot == last.Ballot);
        return PaxosWords.Question(host, candidates, [.. heard.Select(static entry => (entry.Peer, (Promise)entry.What!))]);
    }
}
