using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Faultline.Web.Lessons;
using Faultline.Web.Runs;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Sweeps.Web;

/// <summary>The statements of a lesson about its runs are true.</summary>
public sealed partial class LessonTests
{
    public static TheoryData<string, string> Runs =>
    [
        .. Lesson.All.Concat(Lesson.Subjects).SelectMany(static lesson =>
            lesson.Runs.Where(static run => run.Needs is null).Select(run => (lesson.Id, run.Name))),
    ];

    [Theory]
    [MemberData(nameof(Runs))]
    public void Its_runs_end_as_the_answer_says(string id, string name)
    {
        var prepared = Lesson.Find(id)!.Runs.Single(run => run.Name == name);

        var report = Run(prepared.Scenario.GetRawText());

        Assert.Equal(prepared.Expect, RunSummary.NameOf(report.Verdict));
        Assert.InRange(prepared.At, 0, report.VirtualTime.TotalSeconds);
    }

    /// <summary>Another version of a program, or of the simulated Linux, gives each seed another course.</summary>
    [Theory]
    [InlineData("etcd")]
    [InlineData("redis")]
    public void A_real_program_breaks_with_any_seed(string system)
    {
        var lesson = Numbered(3);
        Assert.SkipUnless(Lesson.IsInstalled(system), $"{system} is not installed");
        var scenario = JsonObject.Create(lesson.Runs.Single(run => run.Needs == system).Scenario)!;
        scenario["faults"] = lesson.Steps.Single(step => step.Needs == system).Shows!.Faults!.DeepClone();

        foreach (var seed in (string[])["1", "2", "3"])
        {
            scenario["seed"] = seed;
            Assert.Equal("broken", RunSummary.NameOf(Run(scenario.ToJsonString()).Verdict));
        }
    }

    [Theory]
    [InlineData("etcd redis", "Real etcd")]
    [InlineData("redis", "Real Redis")]
    [InlineData("", "Five nodes")]
    public void The_third_lesson_ends_with_the_first_program_that_is_installed(string installed, string last)
    {
        var lesson = Numbered(3).With(installed.Split(' ').Contains);

        Assert.Equal((last, last), (lesson.Places.Last().Name, lesson.Steps[^1].Shows!.Run));
        Assert.Equal(installed == "" ? (1, "apt-get install etcd-server") : (2, null),
            (lesson.Runs.Count, lesson.Lacks));
        Assert.All(lesson.Steps.Index(), step => Assert.NotNull(lesson.AddressAfter(step.Index)));
    }

    [Fact]
    public void Each_answer_takes_its_figures_from_the_runs()
    {
        Assert.All(Lesson.All.Concat(Lesson.Subjects), static lesson =>
        {
            Assert.Matches(Figure, lesson.Answer);
            var words = Figure.Replace(lesson.Answer, "");
            Assert.DoesNotMatch(Measure, words.Replace("3f + 1", "", StringComparison.Ordinal));
        });
        Assert.All(Lesson.All, static lesson => Assert.DoesNotMatch(Figure, lesson.Paragraphs.First()[0]));
    }

    /// <summary>The source has both lines in one, and the option that the dial sets chooses between them.</summary>
    [Fact]
    public void The_line_that_the_student_changes_is_in_the_source()
    {
        var dial = Lesson.Find("3-line")!.Dials![0]!;
        var source = File.ReadAllText(Path.Combine(Checkout.Root, "src/systems/Faultline.Systems", $"{dial["label"]}"));

        foreach (var (position, choice) in dial["positions"]!.AsArray().Zip(["$2", "$1"]))
            Assert.Contains($"{position!["text"]}", Mistake.Replace(source, choice), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1, "leader")]
    [InlineData(6, "Byzantine")]
    [InlineData(7, "SLA")]
    [InlineData(9, "ballot")]
    [InlineData(9, "consensus")]
    [InlineData(11, "proof of work")]
    [InlineData(13, "mine")]
    [InlineData(14, "difficulty")]
    [InlineData(16, "kv-quorum")]
    [InlineData(16, "linearizable")]
    public void It_explains_the_words_of_its_texts_and_of_its_stage(int number, string word) =>
        Assert.Contains(word, Numbered(number).Words.Select(static known => known.Key));

    private static Lesson Numbered(int number) => Lesson.All.Single(lesson => lesson.Number == number);

    private static RunReport Run(string text)
    {
        var cancellation = TestContext.Current.CancellationToken;
        var (rest, load) = ListedLoad.Split(text);
        var scenario = Scenario.Parse(rest, "this run");
        var setup = RunSetup.Create(RunSetup.WithFixedMembers(scenario.Settings), scenario.Plan);
        return Runner.Run(load?.In(setup, cancellation) ?? setup,
            new RunOptions { Cancellation = cancellation }).Report;
    }

    [GeneratedRegex(@"\{.+?\}")]
    private static partial Regex Figure { get; }

    [GeneratedRegex(@"settings\.Mistake == Mistake\.UnsyncedAccept \? (\w+) : (\w+)")]
    private static partial Regex Mistake { get; }

    /// <summary>A number that is no part of a name, a length of time, or a share.</summary>
    [GeneratedRegex(@"\b(\d|a second|(milli)?seconds|minutes?|hours?|half|percent)")]
    private static partial Regex Measure { get; }
}
