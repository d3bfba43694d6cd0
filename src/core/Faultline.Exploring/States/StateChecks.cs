using Faultline.Checking.Verdicts;
using Faultline.Exploring.Hosts;

namespace Faultline.Exploring.States;

/// <summary>
/// Checks the guarantees in each state. Most states look to a guarantee like an earlier one, and it is not checked again.
/// </summary>
internal sealed class StateChecks(SmallCase small, HostSteps steps, Pasts pasts)
{
    /// <summary>The name of the guarantee that no assertion of a node fails.</summary>
    public const string Invariants = "invariants";

    private readonly HashSet<UInt128>[] _held = [.. small.Guarantees.Select(static _ => new HashSet<UInt128>())];

    /// <summary>Returns the first guarantee that a state breaks, and how; null if all hold.</summary>
    public (string Guarantee, string Detail)? Check(in SystemState state)
    {
        for (var i = 0; i < small.Guarantees.Count; i++)
        {
            var wrong = small.Guarantees[i] switch
            {
                ObservedGuarantee observed => CheckOnce(observed, i, state),
                NodeGuarantee ofNodes => Check(ofNodes, state),
                _ => null,
            };
            if (wrong is not null) return (small.Guarantees[i].Name, wrong);
        }

        return null;
    }

    private string? CheckOnce(ObservedGuarantee guarantee, int number, in SystemState state)
    {
        var seen = SeenBy(guarantee, number, state);
        if (_held[number].Contains(seen)) return null;
        var wrong = Check(guarantee, state);
        if (wrong is null) _held[number].Add(seen);
        return wrong;
    }

    /// <summary>A hash of everything in a state that a guarantee depends on.</summary>
    private UInt128 SeenBy(ObservedGuarantee guarantee, int number, in SystemState state)
    {
        var seen = guarantee.History == HistoryUse.None ? default : pasts.HashOf(state.Past);
        foreach (var host in state.Hosts) seen = unchecked(seen + steps[host].Heard[number]);
        return seen;
    }

    private string? Check(ObservedGuarantee guarantee, in SystemState state)
    {
        var heard = new List<(NodeId Node, NodeEvent Event)>();
        foreach (var number in state.Hosts)
        {
            var host = steps[number];
            heard.AddRange(guarantee.Heard(host.Said).Select(one => (host.Host.Id, one)));
        }

        return guarantee.Check(heard, pasts[state.Past].ToHistory()) is { Verdict: Verdict.Broken } result ? result.Detail : null;
    }

    /// <summary>Whether no message in flight would change anything.</summary>
    private bool HasSettled(in SystemState state)
    {
        foreach (var packet in state.Packets)
        {
            var host = state.Hosts[steps.PacketOf(packet).To];
            foreach (var outcome in steps.Of(host, new HostStep(StepKind.Message, packet), state.Time))
                if (!outcome.IsIdle(host)) return false;
        }

        return true;
    }

    private string? Check(NodeGuarantee guarantee, in SystemState state)
    {
        var nodes = new Dictionary<NodeId, Node>(state.Hosts.Length);
        var isAtRest = pasts[state.Past].Next.Length == 0 && HasSettled(state);
        foreach (var number in state.Hosts)
        {
            var host = steps[number].Host;
            if (!host.IsTwin) nodes.Add(host.Id, host.Node);
            isAtRest &= !host.Disk.IsBusy;
        }

        return guarantee.Check(new ExploredState(nodes, isAtRest));
    }
}
