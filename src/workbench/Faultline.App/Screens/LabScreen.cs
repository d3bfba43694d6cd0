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
        if (result.Failure is BrokenRule broken) Explain(result, broken);
        else if (result.Failure is { } failure) ShowReason(failure.Reason);

        Terminal.Line($"\n{result.Passed} of {Figures.Count(result.Stages.Count, "stage")} passed");
        if (page is not null) Terminal.Line($"Watch your nodes in this run: {page}");
    }

    /// <summary>Further lines are those of a compiler, which points at columns.</summary>
    private static void ShowReason(string reason)
    {
        var lines = reason.Split('\n');
        Terminal.Line();
        Terminal.Paragraph($"What happened: {lines[0]}");
        foreach (var line in lines.Skip(1)) Terminal.Line($"  {line}");
    }

    private static void Explain(LabResult result, BrokenRule broken)
    {
        ShowReason(Printable.Line(broken.Reason));
        Terminal.Paragraph($"The rule `{broken.Rule.Name}`: {broken.Rule.Statement}");
        Terminal.Line($"\n{LabStory.Title(broken)}:");
        foreach (var step in LabStory.Tell(broken))
        {
            var mark = step.IsWrong ? "  <- wrong" : "";
            Terminal.Line($"{step.Clock,11}  {step.Sentence}{mark}", step.IsWrong ? ConsoleColor.Red : null);
            foreach (var detail in step.Details) Terminal.Line($"{"",15}{Printable.Line(detail)}", Terminal.Grey);
        }

        if (broken.Rule.Result.Witness is not { Outcome: OperationOutcome.Ok }) ShowLog(broken);
        if (!broken.IsAboutLesson) return;
        Terminal.Line();
        Terminal.Paragraph($"Lesson {result.Lab.Lesson}: {result.FailedStage.Idea}");
    }

    /// <summary>A node that has exited or is silent has often printed why.</summary>
    private static void ShowLog(BrokenRule broken)
    {
        var (node, log) = broken.Run.Logs.OrderBy(static one => one.Key, StringComparer.Ordinal)
            .FirstOrDefault(one => broken.Reason.Contains($"{one.Key} ", StringComparison.Ordinal));
        if (string.IsNullOrWhiteSpace(log)) return;
        Terminal.Line($"\nThe end of {node}'s standard error:");
        foreach (var line in log.TrimEnd().Split('\n').TakeLast(LogLines))
            Terminal.Line($"  {(line.Length > LogWidth ? line[..LogWidth] + "…" : line)}", Terminal.Grey);
    }
}
