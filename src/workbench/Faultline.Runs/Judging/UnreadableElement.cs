using Faultline.Checking.Verdicts;
using Faultline.Programs.BuiltIn;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Judging;

/// <summary>Tells data loss from an outage, when the final reads of a set keep failing.</summary>
/// <remarks>An acknowledged element is lost if every node fails to read it, but can read another element.</remarks>
internal sealed class UnreadableElement
{
    /// <summary>The number of consecutive reads at each node that must fail at the same element.</summary>
    private const int MinReads = 3;

    private static readonly AnomalyName DataLoss = new(
        "data loss", "A write was acknowledged, but no node can read it, although the nodes serve other data.");

    private readonly SortedDictionary<int, List<string>> _errorsByTarget = [];

    /// <summary>Records a final read at a target, with its error or an empty text.</summary>
    public void Add(int target, string error)
    {
        _errorsByTarget.TryAdd(target, []);
        _errorsByTarget[target].Add(error);
    }

    /// <summary>Returns the loss, or null if the reads do not show one.</summary>
    /// <param name="waited">The time from the first final read to the last.</param>
    public Problem? Find(TimeSpan waited)
    {
        if (_errorsByTarget.Values.Any(static errors => errors.Count < MinReads)) return null;
        var latest = _errorsByTarget.Values.SelectMany(static errors => errors.TakeLast(MinReads)).ToList();
        var claims = latest.Select(static error => error.Split(':')[0]).Distinct().ToList();
        if (claims.Count != 1) return null;
        if (!claims[0].StartsWith(ObjectReader.OneElementFails, StringComparison.Ordinal)) return null;

        var text = $"{Printable.Line(latest[^1])} (tried at every node for {TimeWords.Of(waited)})";
        return new Problem(new RunFinding(FindingKind.DataLoss, text, "read") { Anomaly = DataLoss });
    }
}
