using System.Globalization;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Measures;

/// <summary>Whether operations succeed, and the share of them that must.</summary>
internal static class Availability
{
    /// <summary>Gets the guarantee that nodes do not just keep silent: then nothing that they say would be wrong.</summary>
    public static CheckedPromise Answers { get; } =
        CheckedPromise.Create("answers", "each kind of operation succeeds now and then", CheckAnswers);

    /// <summary>Creates the guarantee.</summary>
    /// <param name="least">The share in percent, such as <c>99.5</c>; empty for any.</param>
    /// <returns>The guarantee; none if any share will do.</returns>
    public static IEnumerable<CheckedPromise> Guarantees(string least)
    {
        if (least.Length == 0) return [];
        return decimal.TryParse(least, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var share) && share <= 100
            ? [CheckedPromise.Create("availability", $"at least {least}% of the operations succeed", history => Check(history, share))]
            : throw new ArgumentException($"option {MaelstromSystem.Available} cannot be \"{least}\": it is a number from 0 to 100");
    }

    private static CheckResult CheckAnswers(History history)
    {
        // Clients of logs seldom ask for their committed offsets.
        var kinds = history.Entries.Where(static entry => entry.Operation is not LogAssign)
            .GroupBy(static entry => entry.Operation.GetType()).ToList();
        var silent = kinds.Find(static kind => kind.All(static entry => entry.Outcome != OperationOutcome.Ok));
        return kinds.Count == 0 ? new CheckResult(Verdict.Undecided, "clients have asked nothing")
            : silent is null ? new CheckResult(Verdict.Held, "each kind of operation has succeeded")
            : new CheckResult(Verdict.Broken, $"no operation such as `{silent.First().Operation}` has succeeded", silent.First());
    }

    private static CheckResult Check(History history, decimal least)
    {
        var (all, good) = (history.Entries.Count, history.Entries.Count(static entry => entry.Outcome == OperationOutcome.Ok));
        return all == 0 ? new CheckResult(Verdict.Undecided, "clients have asked nothing") : new CheckResult(
            100m * good >= least * all ? Verdict.Held : Verdict.Broken,
            FormattableString.Invariant($"{good:#,0} of {all:#,0} operations succeeded"));
    }
}
