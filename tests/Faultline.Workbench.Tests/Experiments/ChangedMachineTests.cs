using Faultline.Workbench.Experiments;
using Faultline.Workbench.Tests.Programs;

namespace Faultline.Workbench.Tests.Experiments;

/// <summary>Programs without an image read the files of the machine, which others use and change.</summary>
[Slow]
public sealed class ChangedMachineTests : IDisposable
{
    private readonly ClusterFile _file = new();

    [Fact]
    public void The_time_at_which_somebody_has_read_a_file_does_not_reach_a_run()
    {
        var path = _file.Write("data", "text");
        string[] TimesAfterReadIn(int year)
        {
            File.SetLastAccessTimeUtc(path, new DateTime(year, 1, 1, 0, 0, 0, DateTimeKind.Utc));
            return ClusterFile.Lines(_file.Run($$"""
                nodes: { {{ClusterFile.Idle}} }
                clients: { command: 'echo more >>data; stat -c %X data; touch -a -d @7 data; stat -c %X data' }
                check: none
                faults: none
                """), "c1");
        }

        var first = TimesAfterReadIn(2020);

        Assert.Equal(first, TimesAfterReadIn(2021));
        Assert.Equal([$"{Faultline.Programs.ProgramDate.Usual.ToUnixTimeSeconds()}", "7"], first[..2]);
    }

    /// <summary>A project begins within an hour of its image's build, so virtual and real dates often meet.</summary>
    [Fact]
    public void A_snapshot_shows_no_real_time_of_a_folder_at_the_real_date()
    {
        var now = Faultline.Programs.ProgramDate.Format(TimeProvider.System.GetUtcNow());
        using var project = new BoxProject("correct/folder-times", more: $"x-faultline: {{ date: '{now}' }}");

        project.Expect(Faultline.Checking.Verdicts.Verdict.Held, "pause.app.3s");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_test_names_the_file_that_has_changed_since_its_baseline(bool changes)
    {
        ProgramStore.SkipWhereImpossible();
        var greeting = _file.Write("greeting", "up\n");
        var path = _file.Write(
            "lock.yaml", "nodes: { command: 'mkdir lock && cat greeting && sleep 9d', ready: started }\n");
        var test = ProjectTest.Prepare(ProjectTest.Read(path, new()).Settings, new TestOptions
        {
            Threads = 1,
            Checks = TestChecks.Recovery,
            Only = ["crash.n1.3s"],
            Cancellation = TestContext.Current.CancellationToken,
        });

        if (changes) File.WriteAllText(greeting, "up again\n");
        test.Run();

        Assert.Single(test.Report.Findings);
        string[] expected = changes ? [$"its programs use {greeting}, which has changed during the test"] : [];
        Assert.Equal(expected, test.Report.Notes.Select(static note => note.Text)
            .Where(static text => text.Contains("ran differently", StringComparison.Ordinal))
            .Select(static text => text.Split(": ")[^1]));
    }

    public void Dispose() => _file.Dispose();
}
