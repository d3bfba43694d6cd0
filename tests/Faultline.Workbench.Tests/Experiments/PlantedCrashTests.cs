using Faultline.Checking.Verdicts;
using Faultline.Workbench.Experiments;

namespace Faultline.Workbench.Tests.Experiments;

/// <summary>A memory error is a finding in each kind of experiment, whatever becomes of the data.</summary>
[Slow]
public sealed class PlantedCrashTests
{
    private const string Race = "data.post-likes.race.same.post-add";

    [Fact]
    public void A_crash_in_a_race_is_a_finding_unless_the_file_allows_it()
    {
        using var faulty = Twin();
        using var correct = Twin(isFixed: true);
        using var allowed = Twin(more: "x-faultline: { allow: signals }");

        var finding = Assert.Single(faulty.Expect(Verdict.Broken, Race).Findings);

        Assert.EndsWith("app has a memory bug: sh died of SIGSEGV", finding.Sentence);
        Assert.Equal(Verdict.Held, correct.Test(Race).Verdict);
        Assert.Equal(ExperimentOutcome.Accepted, allowed.Test(Race).Experiments[0].Outcome);
    }

    [Fact, Variant]
    public void A_crash_breaks_each_kind()
    {
        string[] kinds =
        [
            "data.post-likes.lost-request.*", "data.post-likes.closed.*", "data.post-likes.lost-response.*",
            "data.post-likes.crash-after.*", "new-container.app", "while-slow.db", "while-down.db", "overload.*",
            "burst.*", "first-start.*",
        ];
        using var project = Twin();

        AssertEachCrashes(kinds, project.Test(kinds));
    }

    [Fact, Variant]
    public void A_crash_breaks_each_kind_that_needs_a_lock_a_cache_or_a_job()
    {
        string[] kinds =
        [
            "data.post-likes.stall.*", "data.post-likes.race-with-read.*", "data.post-likes.crash-before.*",
            "data.post-likes.stop-during-job.*", "graceful-stop.*",
        ];
        using var project = WithJob(replicas: 1);

        AssertEachCrashes(kinds, project.Test(kinds));
    }

    [Fact, Variant]
    public void A_crash_breaks_a_start_of_replicas_and_an_upgrade()
    {
        string[] kinds = ["start-together.*", "upgrade.*"];
        var old = new Dictionary<string, string> { ["app"] = "./old.tar" };
        using var project = WithJob(replicas: 2);

        AssertEachCrashes(kinds, project.Test(new TestOptions { Only = kinds, UpgradeFrom = old }));
    }

    private static void AssertEachCrashes(string[] kinds, TestReport report)
    {
        TestContext.Current.TestOutputHelper?.WriteLine(BoxProject.Describe(report));
        var crashed = report.Experiments.Where(static result => result.Victims.Any(IsCrash)).ToList();
        Assert.All(kinds, kind => Assert.Contains(
            crashed, result => result.Name.StartsWith(kind.TrimEnd('*'), StringComparison.Ordinal)));

        static bool IsCrash(Victim victim) => victim.Harm == HarmKind.Crash;
    }

    private static BoxProject WithJob(int replicas) =>
        new("twins/planted-crash-job", renaming: new() { ["replicas: 1"] = $"replicas: {replicas}" })
        {
            Checks = TestChecks.All,
        };

    private static BoxProject Twin(bool isFixed = false, string more = "") =>
        new("twins/planted-crash", isFixed, more) { Checks = TestChecks.All };
}
