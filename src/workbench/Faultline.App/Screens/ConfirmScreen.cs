using Faultline.Checking.Verdicts;
using Faultline.Workbench.Confirming;

namespace Faultline.App.Screens;

/// <summary>The result of <c>faultline confirm</c>.</summary>
internal static class ConfirmScreen
{
    private const int MaxTries = 20, MaxDiskLines = 4;

    /// <param name="result">The result.</param>
    /// <param name="folder">The folder of the run.</param>
    /// <param name="logs">The folder with the logs of a try; null if none has ended.</param>
    public static void Show(Confirmation result, string folder, string? logs)
    {
        var isSeen = result.Seen > 0;
        Screen.Headline(
            isSeen ? Verdict.Broken : Verdict.Undecided, isSeen ? "SEEN" : "NOT SEEN",
            $"{result.Answer} on {result.Kernel}");
        Terminal.Line();
        var facts = new PlainTable();
        facts.Add("simulated", result.Symptom ?? "no failure, so any failure counts");
        if (result.Changed is [_, ..]) facts.Add("tried with", string.Join(", ", result.Changed));
        foreach (var (place, one) in result.Tries.Index().Take(MaxTries))
        {
            facts.Add($"try {place + 1}", WordsOf(one.Outcome) + (one.Detail is "" ? "" : $": {one.Detail}"));
            foreach (var line in one.Disk.Take(one.Outcome == TryOutcome.Seen ? MaxDiskLines : 1)) facts.Add("", line);
        }

        if (result.Tries.Count > MaxTries) facts.Add("", $"and {Figures.Count(result.Tries.Count - MaxTries)} more");
        foreach (var one in result.StandIns) facts.Add("stand-in", one);
        if (result.Script is { } script) facts.Add("script", script);
        if (logs is not null) facts.Add("logs", logs);
        facts.Show();
        if (isSeen)
        {
            Screen.Next("pack it for a maintainer", Screen.Command("bundle", folder));
            return;
        }

        Terminal.Paragraph("This does not show that the system is correct: real timing differs from try to try.");
        if (result.Symptom is not null && result.Changed is [])
            Screen.Next(
                "shrink the run if it is long, or try more often", Screen.Command("confirm", folder) + " --tries 12");
    }

    private static string WordsOf(TryOutcome outcome) => outcome switch
    {
        TryOutcome.Seen => "seen",
        TryOutcome.NotSeen => "not seen",
        TryOutcome.Other => "another failure",
        _ => "does not count",
    };
}
