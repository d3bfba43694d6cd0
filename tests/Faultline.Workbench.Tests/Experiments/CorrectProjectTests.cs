using Faultline.Checking.Verdicts;
using Faultline.Workbench.Experiments;

namespace Faultline.Workbench.Tests.Experiments;

/// <summary>Projects that are correct, but look broken for a while, hold in all their experiments.</summary>
[Slow]
public sealed class CorrectProjectTests
{
    public static TheoryData<string> Names =>
    [
        .. Directory.GetFiles(Path.Combine(BoxProject.Folder, "correct")).Order(StringComparer.Ordinal)
            .Select(static path => Path.GetFileNameWithoutExtension(path)),
    ];

    [Fact]
    public void Reading_a_large_file_is_no_busy_loop_but_reading_at_its_end_is()
    {
        using var faulty = new BoxProject("twins/busy-loop");
        using var correct = new BoxProject("twins/busy-loop", isFixed: true);

        Assert.Contains("app runs a busy loop", Assert.Single(faulty.Test("crash.app.3s").Findings).Sentence);
        Assert.Equal(Verdict.Held, correct.Test("crash.app.3s").Verdict);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void An_awkward_project_is_not_accused(string name)
    {
        using var project = new BoxProject($"correct/{name}") { Checks = TestChecks.All };

        var report = project.Test();

        Assert.True(report.Verdict == Verdict.Held, BoxProject.Describe(report));
    }
}
