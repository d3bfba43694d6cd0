using System.Globalization;
using Faultline.Checking.Verdicts;

namespace Faultline.Checking.Decisions;

/// <summary>Checks conservation of coins: no node sees more coins than the schedule allows.</summary>
/// <remarks>Fewer coins may exist, because coins can be lost.</remarks>
public sealed class SupplyChecker : INodeEventChecker
{
    private readonly Finding _finding = new();
    private long _looks;

    /// <inheritdoc />
    public void Observe(NodeId node, TimeSpan time, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind != NodeEventKind.Supply) return;
        _looks++;
        if (nodeEvent.Digest <= (ulong)nodeEvent.Index) return;
        _finding.Add(time, !_finding.IsFirst ? null : string.Create(
            CultureInfo.InvariantCulture,
            $"{node} counted {nodeEvent.Digest:N0} units of money at {Words.Seconds(time)}, "
            + $"but the schedule allows at most {nodeEvent.Index:N0}"));
    }

    /// <inheritdoc />
    public CheckResult Conclude(History history) =>
        _finding.Conclude(null, $"{Figures.Count(_looks, "count")} of all coins, none above the scheduled supply");
}
