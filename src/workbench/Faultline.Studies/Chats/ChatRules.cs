using System.Globalization;
using Faultline.Workbench.Comparisons;

namespace Faultline.Workbench.Chats;

/// <summary>Recommends an architecture, by rules that use only measured results.</summary>
internal static class ChatRules
{
    public static IReadOnlyList<Advice> Advise(IReadOnlyList<ChatArchitectureReport> architectures)
    {
        var kept = architectures.Where(static one => one.Figures is { IsKept: true, Acknowledged: > 0 }).ToArray();
        return
        [
            Choose(
                "users can wait during a restart", "keeps every guarantee, with the least code", kept, architectures,
                static one => one.Lines.Own, static one => $"{ChatWords.Count(one.Lines.Own)} lines of its own"),
            Choose(
                "users cannot wait", "keeps every guarantee, with the least total downtime", kept, architectures,
                static one => one.Figures.Unavailable.TotalSeconds,
                static one => $"away for {ComparisonWords.Time(one.Figures.Unavailable)}, at most "
                    + $"{ComparisonWords.Time(one.Figures.LongestPause)} at a time"),
            Choose(
                "fast acknowledgement matters most", "keeps every guarantee, with the lowest median latency",
                kept, architectures,
                static one => one.Figures.Latency.P50,
                static one => $"half within {ComparisonWords.Milliseconds(one.Figures.Latency.P50)}"),
        ];
    }

    private static Advice Choose(
        string where, string rule, ChatArchitectureReport[] kept, IReadOnlyList<ChatArchitectureReport> all,
        Func<ChatArchitectureReport, double> cost, Func<ChatArchitectureReport, string> fact)
    {
        if (kept.Length == 0) return new Advice(where, rule, null, "neither keeps every guarantee");
        var best = kept.MinBy(cost)!;
        var others = all.Where(other => other != best)
            .Select(other => string.Create(
                CultureInfo.InvariantCulture, $"{other.Name}: {fact(other)}{(kept.Contains(other) ? "" : ", and it broke a guarantee")}"));
        return kept.Length > 1 && kept.All(one => cost(one).Equals(cost(best)))
            ? new Advice(where, rule, null, $"both alike: {fact(best)}")
            : new Advice(where, rule, best.Name, string.Join("; ", others.Prepend($"{best.Name}: {fact(best)}")));
    }
}
