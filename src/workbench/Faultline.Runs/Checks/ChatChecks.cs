using Faultline.Checking.Chat;
using Faultline.Checking.Verdicts;

namespace Faultline.Workbench.Checks;

/// <summary>The checks for the guarantees of a chat.</summary>
public static class ChatChecks
{
    /// <summary>The guarantees by name, as <c>chat-hosted</c> and <c>chat-replicated</c> make them.</summary>
    public static readonly IReadOnlyList<(string Promise, Func<History, CheckResult> Check)> All =
    [
        ("no-loss", ChatLossChecker.Check),
        ("no-duplicates", ChatDuplicatesChecker.Check),
        ("same-order", ChatOrderChecker.Check),
    ];

    /// <summary>Judges all of them.</summary>
    public static IReadOnlyList<(string Promise, CheckResult Result)> Of(History history) =>
        [.. All.Select(check => (check.Promise, check.Check(history)))];

    /// <summary>Runs all checks together. The evidence is that of the first one that did not hold.</summary>
    public static CheckResult Overall(History history) => Consistency.Overall(Of(history));
}
