using Faultline.Checking.Verdicts;
using Faultline.Workbench.Assertions;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Searches;

namespace Faultline.App.Screens;

/// <summary>Prints the result of a search. Each finding follows as a run of its own.</summary>
internal static class SearchScreen
{
    public static void Show(
        string system, SearchReport report, CampaignTally tally, string corpus, string page, bool isVerbose)
    {
        var progress = report.Progress;
        var runs = Figures.Count(progress.Runs, "run");
        if (report.Findings is [var first, ..])
            Screen.Headline(Verdict.Broken, "FOUND", $"a guarantee failed in run {Figures.Count(first.Run)}");
        else if (AssertionWords.Missed(tally.Assertions) is { } missed)
            Screen.Headline(Verdict.Undecided, "NOTHING FOUND", $"no guarantee was broken in {runs}, but {missed}");
        else Screen.Headline(Verdict.Held, "NOTHING FOUND", $"no guarantee was broken in {runs}");
        Terminal.Line();
        if (report.Findings.Count > 0)
        {
            var findings = new PlainTable("guarantee", "first run", "runs", "finding");
            foreach (var found in report.Findings)
                findings.Add(found.Guarantee, Cell.Number(found.Run), Cell.Number(found.Count), found.Detail);
            findings.Show();
        }

        AssertionScreen.Show(tally.Assertions, isVerbose);
        var facts = new PlainTable();
        facts.Add("searched", $"{runs} of {system} in {report.WallTime.TotalSeconds:N1} s");
        if (tally.UndecidedRuns > 0)
            facts.Add("undecided", $"{Figures.Count(tally.UndecidedRuns, "run")}; the campaign's report says why");
        if (progress.Futures > 0)
            facts.Add("futures", $"{Figures.Count(progress.Futures)} more, which showed nothing new and ended early");
        if (report.Obstacle is { } obstacle) facts.Add("no snapshots", obstacle);
        if (isVerbose) facts.Add("time", Words.Speed(progress.VirtualTime, report.WallTime));
        var last = progress.LastNew > 0 ? $", the last new one in run {Figures.Count(progress.LastNew)}" : "";
        facts.Add("behaviours", Figures.Count(progress.Behaviors) + last);
        facts.Add("corpus", $"{Figures.Count(progress.Kept, "run")} in {corpus}");
        facts.Add("campaign", page);
        facts.Show();
        if (report.Findings.Count == 0)
            Screen.Next("search again with a longer --time-limit; it continues from the corpus");
    }
}
