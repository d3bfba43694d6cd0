using System.Text.Json.Nodes;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Experiments.Baselines;
using Faultline.Workbench.Requests;

namespace Faultline.Workbench.Tests.Locating;

/// <summary>What a baseline knows, when its findings count as fixed, and how SARIF shows them.</summary>
public sealed class BaselineTests
{
    private const string Race = "data.post-likes.race.same.update-likes";

    private static readonly EarlierTest Earlier = new BaselineFile("test.json").Parse($$"""
        {
          "services": ["app", "db"],
          "findings": [{ "sentence": "lost", "victim": { "name": "data" }, "experiments": ["{{Race}}"] }],
          "experiments": [{ "name": "{{Race}}", "outcome": "broken" }],
          "operations": [{ "name": "POST /likes/{id}", "writes": true, "calls": ["db: UPDATE likes"] }]
        }
        """);

    [Theory]
    [InlineData(Race, ExperimentOutcome.Recovered, false, true)]
    [InlineData(Race, ExperimentOutcome.NotRun, true, false)]
    [InlineData(Race, ExperimentOutcome.Undecided, true, false)]
    [InlineData(Race, ExperimentOutcome.NoEffect, true, false)]
    [InlineData(Race, ExperimentOutcome.Covered, true, false)]
    [InlineData("data.post-likes.race.same.commit", ExperimentOutcome.Recovered, true, true)]
    [InlineData("data.post-likes.race.same.commit", ExperimentOutcome.Recovered, false, false)]
    [InlineData("data.post-likes.closed.app.commit", ExperimentOutcome.Recovered, true, false)]
    public void A_finding_is_fixed_only_if_its_experiment_has_passed(
        string name, ExperimentOutcome outcome, bool isComplete, bool isFixed)
    {
        var result = Earlier.Compare([], [new(outcome) { Name = name }], isComplete);

        Assert.Equal((isFixed ? 1 : 0, isFixed ? 0 : 1), (result.Fixed.Count, result.NotTested.Count));
    }

    [Theory]
    [InlineData("POST /likes/*", "db: UPDATE likes", false)]
    [InlineData("POST /likes/*", "db: INSERT INTO likes", true)]
    [InlineData("POST /votes", "db: UPDATE likes", true)]
    public void An_operation_has_changed_if_it_is_new_or_makes_other_calls(string key, string call, bool hasChanged) =>
        Assert.Equal(hasChanged, Earlier.HasChanged(key, [new("app", key, Writes: true) { Calls = [call] }]));

    [Fact]
    public void A_result_of_another_project_is_refused()
    {
        Earlier.CheckServices(["app", "db", "worker"]);
        Earlier.CheckOperations([new ReachedOperation("app", "POST /likes/{key}", Writes: true)]);

        Assert.Throws<BadInputException>(() => Earlier.CheckServices(["shop", "db"]));
        Assert.Throws<BadInputException>(() => Earlier.CheckOperations([new("app", "POST /orders", Writes: true)]));
    }

    [Theory]
    [InlineData("")]
    [InlineData("[]")]
    [InlineData("""{ "verdict": "held" }""")]
    [InlineData("""{ "findings": 1, "experiments": [] }""")]
    [InlineData("""{ "findings": [null], "experiments": [] }""")]
    [InlineData("""{ "findings": [{ "subject": "a", "sentence": "b", "experiments": [] }], "experiments": [] }""")]
    public void Another_file_is_refused_with_its_name(string text) => Assert.StartsWith(
        "old.json", Assert.Throws<BadInputException>(() => new BaselineFile("old.json").Parse(text)).Message);

    [Fact]
    public void SARIF_has_the_write_as_its_place_and_a_known_finding_as_a_note()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "tests run only on Linux");
        var finding = new TestFinding(new Victim("data", HarmKind.WrongData, "`POST /{id}` loses"), "a race", [Race]);
        FindingLine[] lines =
        [
            new(LineRole.Read, "app", new("my app.py", 3, "f") { InProject = true }),
            new(LineRole.Write, "app", new("my app.py", 4, "f") { InProject = true }),
        ];
        var report = new TestReport
        {
            System = "compose.yaml",
            Folder = "/nowhere",
            Seed = 1,
            DataChecked = true,
            Experiments = [],
            Findings = [finding with { Lines = lines }],
            Baseline = new("test.json", [finding], [], []),
        };

        var results = JsonNode.Parse(TestFiles.Sarif(report))!["runs"]![0]!["results"]!.AsArray();

        Assert.Equal(["error my%20app.py:4", "note compose.yaml:1"], results.Select(Describe));
        Assert.Contains("/{{id}}", $"{results[0]!["message"]!["text"]}");

        static string Describe(JsonNode? result)
        {
            var place = result!["locations"]![0]!["physicalLocation"]!;
            return $"{result["level"]} {place["artifactLocation"]!["uri"]}:{place["region"]!["startLine"]}";
        }
    }
}
