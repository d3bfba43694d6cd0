using Faultline.Checking.Verdicts;
using Faultline.Workbench.Experiments;

namespace Faultline.Workbench.Tests.Experiments;

/// <summary>Real programs give the evidence that <see cref="WriteCoverageTests"/> judges.</summary>
[Slow]
public sealed class MixedWriteTests : IDisposable
{
    private readonly BoxProject _project = new("twins/mixed-writes") { Checks = TestChecks.Data };

    [Fact]
    public void Each_known_write_is_counted_with_what_has_run()
    {
        var requests = _project.Write("requests.http", """
            # @complete
            POST http://app/graph

            { "query": "mutation { keep }" }
            ###
            POST http://app/graph

            { "query": "mutation { store }" }
            ###
            POST http://app/hidden
            ###
            POST http://app/unseen

            shade=one
            ###
            POST http://app/unseen

            shade=other
            ###
            POST http://app/admin
            ###
            GET http://app/all
            """);

        var report = _project.Test(new TestOptions { Requests = requests });

        Assert.StartsWith("HELD for 1 of 6 writes: no finding in", report.Headline);
        Assert.Equal(
            [
                "POST /graph#keep NoCalls Race", "POST /graph#store  Race,BrokenCall",
                "POST /hidden NoWritingCall Race", "POST /unseen NoVisibleEffect ", "POST /admin NeedsLogin ",
                "POST /unseen SharedRoute ",
            ],
            report.Writes.Operations.Select(static one => $"{one.Name} {one.Reason} {string.Join(',', one.Kinds)}"));
    }

    [Fact]
    public void A_front_end_that_gives_no_write_decides_nothing()
    {
        var report = _project.Test();

        Assert.Equal(Verdict.Undecided, report.Verdict);
        Assert.Contains("there is a front end in JavaScript", report.Sentence);
        Assert.Contains(report.NotChecked!, static note => note.Contains("`/main.js` of app: it cannot be parsed"));
    }

    [Fact, Variant]
    public void A_finding_is_announced_once_before_the_other_experiments_of_its_write()
    {
        using var faulty = new BoxProject("twins/lost-update") { Checks = TestChecks.Data };
        var events = new List<string>();

        faulty.Test(new TestOptions
        {
            Progress = (result, _) => events.Add($"{result.Outcome}"),
            Announce = line => events.Add(line.Split(':')[0]),
        });

        events.Remove("estimate");
        Assert.Equal(["Broken", "found"], events[..2]);
        Assert.DoesNotContain("found", events[2..]);
        Assert.Contains("Recovered", events[2..]);
    }

    public void Dispose() => _project.Dispose();
}
