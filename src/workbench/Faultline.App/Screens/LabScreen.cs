using Faultline.Maelstrom.Labs;
using Faultline.Model.Operations;
using Faultline.Workbench.Labs;

namespace Faultline.App.Screens;

/// <summary>Prints the stages of a lab as they finish, and explains the first failure.</summary>
internal static class LabScreen
{
    private const int LogLines = 12, LogWidth = 160;

    public static void ShowTitle(Lab lab, ulong seed) =>
        Terminal.Line($"{lab.Title} (lesson {lab.Lesson}, seed {seed})\n");

    public static void ShowStage(Lab lab, LabStage stage, bool hasPassed)
    {
        Terminal.Write(hasPassed ? "  passed" : "  FAILED", hasPassed ? ConsoleColor.Green : ConsoleColor.Red);
        Terminal.Line($"  stage {lab.NumberOf(stage)}: {stage.Name}");
    }

    public static void ShowResult(LabResult result, string? page)
    {
        if (result.Diagnosis is { } diagnosis) Explain(result.Lab, diagnosis);
        else if (result.Failure is BrokenRule broken) ShowRule(broken);
        else if (result.Failure is { } failure) ShowReason(failure.Reason);

        Terminal.Line($"\n{result.Passed} of {Figures.Count(result.Stages.Count, "stage")} passed");
        if (page is not null) ShowPage(page);
    }

    /// <summary>Shows that a change has not fixed the last failure.</summary>
    public static void ShowRelapse(Lab lab, LabStage stage, Diagnosis diagnosis, string page)
    {
        Terminal.Write("  FAILED", ConsoleColor.Red);
        Terminal.Line($"  the last failing run, from stage {lab.NumberOf(stage)}: {stage.Name}");
        Explain(lab, diagnosis);
        Terminal.Line("\nAll stages are graded again when this run passes.");
        ShowPage(page);
    }

    public static void ShowCure()
    {
        Terminal.Write("  passed", ConsoleColor.Green);
        Terminal.Line("  the last failing run");
    }

    private static void ShowPage(string page) => Terminal.Line($"Watch your nodes in this run: {page}");

    /// <summary>Further lines are those of a compiler, which points at columns.</summary>
    private static void ShowReason(string reason)
    {
        var lines = reason.Split('\n');
        Terminal.Line();
        Terminal.Paragraph($"What happened: {lines[0]}");
        foreach (var line in lines.Skip(1)) Terminal.Line($"  {line}");
    }

    private static void ShowRule(BrokenRule broken)
    {
        ShowReason(Printable.Line(broken.Reason));
        Terminal.Paragraph($"The rule `{broken.Rule.Name}`: {broken.Rule.Statement}");
    }

    private static void Explain(Lab lab, Diagnosis diagnosis)
    {
        var broken = diagnosis.Broken;
        ShowRule(broken);
        Terminal.Line($"\n{LabStory.Title(broken)}:");
        foreach (var step in LabStory.Tell(broken))
        {
            var mark = step.IsWrong ? "  <- wrong" : "";
            Terminal.Line($"{step.Clock,11}  {step.Sentence}{mark}", step.IsWrong ? ConsoleColor.Red : null);
            foreach (var detail in step.Details) Terminal.Line($"{"",15}{Printable.Line(detail)}", Terminal.Grey);
        }

        if (broken.Rule.Result.Witness is not { Outcome: OperationOutcome.Ok }) ShowLog(broken);
        if (diagnosis.AdviceText is not { } advice) return;
        Terminal.Line();
        Terminal.Paragraph($"Lesson {lab.Lesson}: {advice}");
    }

    /// <summary>A node that has exited or is silent has often printed why.</summary>
    private static void ShowLog(BrokenRule broken)
    {
        if (broken.Suspect is not { } node) return;
        var log = broken.Run.Logs.GetValueOrDefault($"{node}");
        if (string.IsNullOrWhiteSpace(log)) return;
        Terminal.Line($"\nThe end of {node}'s standard error:");
        foreach (var line in log.TrimEnd().Split('\n').TakeLast(LogLines))
            Terminal.Line($"  {(line.Length > LogWidth ? line[..LogWidth] + "…" : line)}", Terminal.Grey);
    }
}
