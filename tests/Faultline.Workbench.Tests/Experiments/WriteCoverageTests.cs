using System.Xml.Linq;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Experiments.Reporting;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Generating;

namespace Faultline.Workbench.Tests.Experiments;

/// <summary>A result claims only the writes and the kinds of experiment that have a verdict.</summary>
public sealed class WriteCoverageTests
{
    private static readonly WriteCoverage Mixed = new(
    [
        new("shop", "POST /orders", null, [DataCheckKind.Race, DataCheckKind.Crash]),
        new("shop", "POST /likes", WriteGap.NoCalls, [DataCheckKind.Race]),
        new("shop", "PUT /items/{id}", WriteGap.NeedsLogin, []),
        new("shop", "POST /<b>", WriteGap.NeedsLogin, []),
    ]);

    /// <summary>Each check is a kind and an outcome. <c>=</c> marks a cover, and <c>-</c> one not selected.</summary>
    [Theory]
    [InlineData(null, "Race Recovered, Crash Broken, Stall Accepted", "Checked  Race,Crash,Stall")]
    [InlineData(null, "Race Recovered, Crash =Recovered", "Checked  Race")]
    [InlineData(null, "Race Recovered, Crash =NotRun", "PartlyChecked Stopped Race")]
    [InlineData(null, "Race Recovered, Crash =Undecided", "PartlyChecked NoVerdict Race")]
    [InlineData(null, "Race Recovered, Crash NotRun", "PartlyChecked Stopped Race")]
    [InlineData(null, "Race Recovered, Crash NoEffect", "PartlyChecked NoVerdict Race")]
    [InlineData(null, "Race Recovered, Crash NotExercised", "PartlyChecked NoVerdict Race")]
    [InlineData(null, "Race -, Crash Recovered", "PartlyChecked NotSelected Crash")]
    [InlineData(null, "Race NotRun", "NotChecked Stopped ")]
    [InlineData(null, "", "NotChecked NotSelected ")]
    [InlineData(WriteGap.NoWritingCall, "Race Recovered", "PartlyChecked NoWritingCall Race")]
    [InlineData(WriteGap.NoVisibleEffect, "", "NotChecked NoVisibleEffect ")]
    public void A_write_is_checked_if_each_planned_experiment_has_a_verdict(
        WriteGap? obstacle, string checks, string expected)
    {
        var planned = checks.Split(", ", StringSplitOptions.RemoveEmptyEntries).Select(CheckOf);

        var result = new WriteEvidence(obstacle, [.. planned]).Judge("shop", "POST /orders");

        Assert.Equal(expected, $"{result.Status} {result.Reason} {string.Join(',', result.Kinds)}");

        static PlannedCheck CheckOf(string text)
        {
            var (kind, outcome) = (Enum.Parse<DataCheckKind>(text.Split(' ')[0]), text.Split(' ')[1]);
            if (outcome == "-") return new(kind, null);
            return new(kind, Enum.Parse<ExperimentOutcome>(outcome.TrimStart('=')), outcome[0] == '=');
        }
    }

    [Theory]
    [InlineData(0, 1, "HELD for 1 of 1 write", "1 write was checked with races and crashes")]
    [InlineData(1, 2, "HELD for 0 of 2 writes", "1 write was only partly checked, with races")]
    [InlineData(0, 4, "HELD for 1 of 4 writes", "1 write was checked and 1 partly, with races and crashes (for 1)")]
    [InlineData(0, 0, "HELD", "no data was tested")]
    public void The_first_line_has_the_share_and_the_kinds_that_ran(int skip, int take, string start, string end)
    {
        var report = HeldWith(new([.. Mixed.Operations.Skip(skip).Take(take)]));

        Assert.Equal($"{start}: no finding in 1 experiment; {end}", report.Headline);
    }

    [Fact]
    public void Each_file_has_the_share_and_the_most_common_reason_first()
    {
        var report = HeldWith(Mixed);
        var skipped = XDocument.Parse(TestFiles.JUnit(report)).Descendants("skipped").Single();

        Assert.Equal([WriteGap.NeedsLogin, WriteGap.NoCalls], Mixed.Reasons.Select(static group => group.Reason));
        Assert.StartsWith("## Held for 1 of 4 writes", TestFiles.Summary(report), StringComparison.OrdinalIgnoreCase);
        Assert.Equal(report.Headline, skipped.Attribute("message")!.Value);
        Assert.All(
            [TestFiles.Summary(report), skipped.Value, string.Join('\n', report.NotChecked!)],
            static text => Assert.Matches("(?s)`POST /<b>`: it needs a login.*--header.*`POST /likes`.*memory", text));
    }

    [Fact]
    public void Each_reason_has_words_and_a_remedy() => Assert.All(
        Enum.GetValues<WriteGap>(), static gap => Assert.NotEqual(gap.Describe(), gap.Remedy()));

    [Theory]
    [InlineData("all", "nothing", null)]
    [InlineData("all", "known", "0 of 2 writes")]
    [InlineData("all", "login", "there is a login")]
    [InlineData("all", "scripts", "front end in JavaScript")]
    [InlineData("all", "tested", null)]
    [InlineData("all", "history", null)]
    [InlineData("data", "nothing", "no write was found")]
    [InlineData("each by name", "nothing", "no write was found")]
    [InlineData("data", "tested", null)]
    [InlineData("recovery", "known", null)]
    [InlineData("only", "known", null)]
    [InlineData("shard", "known", null)]
    public void Without_a_tested_write_it_is_undecided_if_writes_are_wanted_or_likely(
        string choice, string project, string? words)
    {
        var options = choice switch
        {
            "data" => new TestOptions { Checks = TestChecks.Data },
            "each by name" => new TestOptions { NamesData = true },
            "recovery" => new TestOptions { Checks = TestChecks.Recovery },
            "only" => new TestOptions { Checks = TestChecks.Data, Only = ["data.*"] },
            "shard" => new TestOptions { Checks = TestChecks.Data, Shard = (1, 2) },
            _ => new TestOptions(),
        };
        var writes = Mixed.Operations.Skip(project switch { "tested" => 1, "known" or "history" => 2, _ => 4 });
        var signs = Enum.TryParse<WriteSigns>(project, ignoreCase: true, out var sign) ? sign : WriteSigns.None;

        var gap = UntestedData.GapOf(options, new([.. writes]), signs, hasHistory: project == "history");

        if (words is null) Assert.Null(gap);
        else Assert.Contains(words, gap);
    }

    private static TestReport HeldWith(WriteCoverage writes)
    {
        var tally = new CampaignTally("shop");
        var settings = new RunSettings { System = "shop", Nodes = 1, Rate = 1 };
        tally.Add(SeedReport.Refused(settings, "") with { Refusal = null }, "data.race");
        return new TestReport
        {
            System = "shop",
            Seed = 1,
            DataChecked = writes.Tested > 0,
            Findings = [],
            Experiments = [new(ExperimentOutcome.Recovered) { Name = "data.race" }],
            Writes = writes,
            ShowsWrites = writes.Known > 0,
            Tally = tally,
        };
    }
}
