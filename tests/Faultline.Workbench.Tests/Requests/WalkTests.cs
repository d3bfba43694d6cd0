using Faultline.Checking.Verdicts;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Experiments.Caching;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Tests.Programs;
using Faultline.Workbench.Workloads.Sources.Browsing;

namespace Faultline.Workbench.Tests.Requests;

/// <summary>A browser makes the requests of a front end whose scripts say nothing to a reader.</summary>
[Slow]
public sealed class WalkTests : IDisposable
{
    private const string Purchase = "POST /rest/kauf";

    private readonly ClusterFile _file = new();
    private WorkloadCache? _cache;
    private string? _project;

    [Theory]
    [InlineData("wrapper", Verdict.Broken)]
    [InlineData("wrapper+fixed", Verdict.Held)]
    [InlineData("posts", Verdict.Broken)]
    [InlineData("posts+fixed", Verdict.Held)]
    [InlineData("trpc", Verdict.Broken)]
    [InlineData("trpc+fixed", Verdict.Held)]
    public void A_race_is_found_with_nothing_written(string features, Verdict verdict)
    {
        var test = Prepare(features, only: "data.*kauf*.race.*");

        test.Run();

        Assert.Equal(verdict, test.Report.Verdict);
    }

    [Fact]
    public void Harmful_steps_are_undone_siblings_are_derived_and_the_walk_repeats()
    {
        var test = Prepare("traps");

        var writes = test.Report.Operations.Where(static one => one.Writes).ToList();
        Assert.Equal(
            ["POST /rest/inhaber", "POST /rest/zutritt", "POST /rest/waren", Purchase, "DELETE /rest/waren/{id}"],
            writes.Select(static one => one.Name));
        Assert.All(writes, static one => Assert.True(one.Worked, one.Name));
        Assert.Null(Assert.Single(test.Report.Walks).Picture);
        Assert.Equal(test.RequestsFile, Prepare("traps").RequestsFile);
    }

    [Theory]
    [InlineData("hang", "the browser does not respond at `/`")]
    [InlineData("crash", "the browser needs too much memory")]
    [InlineData("windows", "the page `/` opens windows without end")]
    public void A_button_that_troubles_the_browser_gives_a_note_and_the_walk_goes_on(string features, string words)
    {
        var report = Prepare(features).Report;

        Assert.Contains(report.NotChecked!, gap => gap.Contains(words));
        Assert.Contains(report.Operations, static one => one is { Name: Purchase, Worked: true });
    }

    [Theory]
    [InlineData("closed", "no account has got past `/`")]
    [InlineData("blank", "the page `/` shows no control")]
    public void A_walk_that_is_stuck_has_a_note_and_a_picture(string features, string words)
    {
        var report = Prepare(features).Report;

        Assert.Contains(report.NotChecked!, gap => gap.Contains(words));
        Assert.Equal([0xFF, 0xD8], Convert.FromBase64String(Assert.Single(report.Walks).Picture!)[..2]);
    }

    [Theory]
    [InlineData("closed+printed")]
    [InlineData("closed+printed+stepwise")]
    [InlineData("closed+printed+stepwise+forgetful")]
    [InlineData("encoded")]
    [InlineData("framed")]
    [InlineData("picky")]
    [InlineData("slow")]
    public void It_gets_in_and_writes(string features) => Assert.Contains(
        Prepare(features).Report.Operations, static one => one is { Name: Purchase, Worked: true });

    [Theory]
    [InlineData("/no/such/browser", "which is no program")]
    [InlineData("/bin/false", "the browser has exited")]
    public void Without_a_browser_the_test_goes_on(string browser, string words) =>
        Assert.Contains(Prepare("wrapper", browser).Report.NotChecked!, gap => gap.Contains(words));

    [Fact]
    public void A_kept_workload_has_its_walk_and_belongs_to_its_browser()
    {
        var folder = Directory.CreateTempSubdirectory("faultline-cache-");
        _cache = new WorkloadCache(folder.FullName);

        var without = Prepare("blank", BrowserFile.None).Report;
        var fresh = Assert.Single(Prepare("blank").Report.Walks);
        var kept = Assert.Single(Prepare("blank").Report.Walks);

        Assert.Empty(without.Walks);
        Assert.Equal(2, folder.GetFiles().Length);
        Assert.Equal((fresh.Summary, fresh.Picture), (kept.Summary, kept.Picture));
        folder.Delete(recursive: true);
    }

    public void Dispose() => _file.Dispose();

    private string WriteProject(string features)
    {
        var folder = Path.Combine(Checkout.Root, "tests/Faultline.Workbench.Tests/Requests");
        foreach (var name in (string[])["front.py", "front.html"])
            _file.Write(name, File.ReadAllText(Path.Combine(folder, name)));
        return _file.Write("project.yaml", $$"""
            nodes:
              - { name: app, command: /usr/bin/python3 -B front.py {{features}}, restart: always }
              - { name: redis, dependency: true, command: redis-server --protected-mode no }
            """);
    }

    private ProjectTest Prepare(string features, string browser = "", string? only = null)
    {
        ProgramStore.SkipWhereImpossible();
        BrowserFile.Override.Value = browser;
        Assert.SkipWhen(browser is "" && BrowserFile.Find().Path is null, "Chromium is not installed");
        _project ??= WriteProject(features);
        return ProjectTest.Prepare(ProgramSystem.Read(_project, probes: new()).Scenario.Settings, new TestOptions
        {
            Checks = TestChecks.Data,
            Only = only is null ? [] : [only],
            Threads = 1,
            Cache = _cache,
            Cancellation = TestContext.Current.CancellationToken,
        });
    }
}
