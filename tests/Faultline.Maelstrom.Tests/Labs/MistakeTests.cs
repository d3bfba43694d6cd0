using System.Globalization;
using Faultline.Workbench.Labs;

namespace Faultline.Maelstrom.Tests.Labs;

/// <summary>Each mistake of <c>mistakes.txt</c> fails at the stage that is about it, with advice for it.</summary>
[Slow]
public sealed class MistakeTests
{
    /// <summary>The first line of each mistake, and its changes.</summary>
    private static readonly Dictionary<string, string[]> Changes = File
        .ReadAllText(Path.Combine(Student.Solutions, "mistakes.txt")).TrimEnd().Split("\n\n").Skip(1)
        .Select(static mistake => mistake.Split("\n- "))
        .ToDictionary(static parts => parts[0], static parts => parts[1..]);

    public static TheoryData<string> Mistakes { get; } = [.. Changes.Keys];

    [Theory, MemberData(nameof(Mistakes))]
    public async Task A_mistake_fails_its_stage(string mistake)
    {
        using var student = Make(mistake);
        var stage = StagesOf(mistake)[^1];

        var (_, failure) = await student.GradeAsync((stage - 1)..stage);

        var rule = (failure as BrokenRule)?.Rule.Name;
        Assert.True(rule == mistake.Split(" | ")[2], $"{rule}: {failure?.Reason ?? "it passes"}");
        if (mistake.Split(" | ") is not [_, _, _, _, var advice]) return;
        var diagnosis = await student.DiagnoseAsync((BrokenRule)failure!);
        var story = string.Join('\n', LabStory.Tell(diagnosis.Broken).Select(static step => step.Sentence));
        Assert.True(diagnosis.Advice?.Name == advice, $"{diagnosis.Advice?.Name}: {diagnosis.AdviceText}\n{story}");
    }

    [Theory(Explicit = true), MemberData(nameof(Mistakes))]
    public async Task A_mistake_passes_the_stages_before(string mistake)
    {
        using var student = Make(mistake);

        var (stage, failure) = await student.GradeAsync(..(StagesOf(mistake)[0] - 1));

        Assert.True(failure is null, $"stage {stage}: {failure?.Reason}");
    }

    [Theory(Explicit = true), MemberData(nameof(Mistakes))]
    public async Task A_mistake_fails_its_stage_with_another_seed(string mistake)
    {
        using var student = Make(mistake);
        var stage = StagesOf(mistake)[^1];

        var (_, failure) = await student.GradeAsync((stage - 1)..stage, Seeds.First + 1);

        Assert.IsType<BrokenRule>(failure);
    }

    private static int[] StagesOf(string mistake) =>
        [.. mistake.Split(" | ")[1].Split('-').Select(static stage => int.Parse(stage, CultureInfo.InvariantCulture))];

    private static Student Make(string mistake)
    {
        var student = Student.With(mistake.Split(" | ")[0]);
        foreach (var lines in Changes[mistake].Select(static change => change.Split("\n+ ")))
            student.Replace(lines[0], string.Join('\n', lines[1..]));
        return student;
    }
}
