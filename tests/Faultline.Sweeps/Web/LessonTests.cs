using Faultline.Web.Lessons;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Sweeps.Web;

/// <summary>The statements of a lesson about its runs are true.</summary>
public sealed class LessonTests
{
    public static TheoryData<int, string> Runs => [.. Lesson.All.SelectMany(static lesson => lesson.Runs.Select(run => (lesson.Number, run.Name)))];

    [Theory]
    [MemberData(nameof(Runs))]
    public void Its_runs_end_as_the_answer_says(int number, string name)
    {
        var prepared = Lesson.All.Single(lesson => lesson.Number == number).Runs.Single(run => run.Name == name);
        var scenario = Scenario.Parse(prepared.Scenario.GetRawText(), name);

        var run = Runner.Run(
            RunSetup.Create(RunSetup.WithFixedMembers(scenario.Settings), scenario.Plan), new RunOptions { Cancellation = TestContext.Current.CancellationToken });

        Assert.Equal(prepared.Expect, RunSummary.NameOf(run.Report.Verdict));
        Assert.InRange(prepared.At, 0, run.Report.VirtualTime.TotalSeconds);
    }

    [Theory]
    [InlineData(1, "leader")]
    [InlineData(4, "linearizable")]
    [InlineData(13, "mine")]
    [InlineData(16, "kv-async")]
    public void It_explains_the_words_of_its_texts_and_of_its_stage(int number, string word) =>
        Assert.Contains(word, Lesson.All.Single(lesson => lesson.Number == number).Words.Select(static known => known.Key));
}
