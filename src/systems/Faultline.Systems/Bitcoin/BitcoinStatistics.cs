using Faultline.Model.Operations;

namespace Faultline.Systems.Bitcoin;

/// <summary>Counts blocks, forks and miners, and follows the difficulty.</summary>
internal sealed class BitcoinStatistics : SystemStatistics
{
    private readonly List<(TimeSpan Time, NodeId Miner, long Height, double Work)> _blocks = [];
    private long _deepestReorganization;

    public override void OnEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind == NodeEventKind.Mined) _blocks.Add((time, node, nodeEvent.Index, nodeEvent.Digest));
        if (nodeEvent.Kind == NodeEventKind.Reorganized)
            _deepestReorganization = Math.Max(_deepestReorganization, nodeEvent.Index);
    }

    public override IEnumerable<(string Name, string Value)> Describe(History history)
    {
        if (_blocks.Count == 0) yield break;

        var tip = _blocks.MaxBy(static block => block.Height);
        var interval = Figures.Milliseconds(tip.Time.TotalMilliseconds / tip.Height);
        yield return ("blocks", $"{Figures.Count(tip.Height)} in the longest chain, one every {interval} on average");

        var stale = _blocks.Count - tip.Height;
        yield return ("forks", stale == 0 ? "none" : $"{Figures.Count(stale, "block")} outside that chain; "
            + $"the deepest reorganization replaced {Figures.Count(_deepestReorganization)}");

        var miners = _blocks.CountBy(static block => block.Miner).OrderBy(static miner => miner.Key).ToList();
        var (best, found) = miners.MaxBy(static miner => miner.Value);
        yield return ("miners",
            $"{Figures.Count(miners.Count)} found a block; {best} found the most, {Figures.Count(found)}");

        var factor = tip.Work / _blocks[0].Work;
        yield return ("difficulty", factor == 1 ? "as at the start" : $"{Figures.Number(factor)} times the first one");

        if (MedianWriteLatency(history) is { } wait)
            yield return ("writes", $"confirmed after {Figures.Milliseconds(wait)} (p50); reads wait for no block");
    }

    private static double? MedianWriteLatency(History history)
    {
        var waits = history.Entries
            .Where(static entry => entry is { Outcome: OperationOutcome.Ok, Operation: not KvGet })
            .Select(static entry => (entry.Completed.Time - entry.Invoked.Time).TotalMilliseconds).Order().ToList();
        return waits.Count > 0 ? waits[waits.Count / 2] : null;
    }
}
