using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Faultline.Workbench.Scenarios;

namespace Faultline.Cli.Tests;

/// <summary>Scenarios and lists of faults: with many seeds, and away from a checkout.</summary>
public sealed class ListedFaultsTests : IDisposable
{
    private readonly Faultline _faultline = new();

    [Fact]
    public void Seeds_keep_a_list_of_faults()
    {
        const string crash = "faults:\n  - {kind: crash, start: 5s, end: 6s, nodes: [n2]}\n";
        _faultline.Write("plan.yaml", crash);
        string[] held = ["run", "kv-paxos", "--for", "12s", "--faults", "plan.yaml"];

        var campaign = _faultline.Succeeds([.. held, "--seeds", "1..3"]);
        var broken = _faultline.Run("run", "scenarios/kv-async-partition.yaml", "--seeds", "5..9", "--out", "found");

        Assert.Matches(@"\b3 crash\b", campaign);
        Assert.Equal(1, broken.ExitCode);
        var run = JsonNode.Parse(File.ReadAllText(_faultline.PathOf("found", "run.json")))!;
        var listed = Scenario.Read("scenarios/kv-async-partition.yaml").Plan!.Faults;
        Assert.InRange((int)run["settings"]!["seed"]!, 5, 9);
        Assert.Equal(
            listed.Select(static fault => fault.Kind),
            run["plan"]!["faults"]!.AsArray().Select(static fault => $"{fault!["kind"]}"));
        Assert.StartsWith("the same run: ", _faultline.Run("replay", "found").Errors, StringComparison.Ordinal);
    }

    [Fact, Slow]
    public void Each_scenario_and_profile_that_the_manual_names_is_found_without_a_checkout()
    {
        var pages = Checkout.Files("docs", ".md").Concat(Checkout.Files("systems", ".md"))
            .Concat(Checkout.Files("src/systems", ".md")).Append(Path.Combine(Checkout.Root, "README.md"));
        const string named = @"(?<=(faultline \w+|--faults) )(scenarios|systems)/[a-z0-9/-]+\.yaml";
        var paths = pages.SelectMany(static page => Regex.Matches(File.ReadAllText(page), named))
            .Select(static path => path.Value).Distinct().ToList();

        Assert.Contains("systems/nats/scenarios/replaced-message.yaml", paths);
        Assert.Contains("scenarios/profiles/harsh.yaml", paths);
        Assert.All(paths, path =>
        {
            // This option is refused only after both files have been read.
            string[] words =
                path.Contains("/profiles/", StringComparison.Ordinal) ? ["kv-paxos", "--faults", path] : [path];
            _faultline.Run(["run", .. words, "--out", " "]).IsBadInput("--out is empty");
        });
        _faultline.Run("run", "systems/nats/scenarios/none.yaml")
            .IsBadInput("there is no file systems/nats/scenarios/none.yaml");
    }

    public void Dispose() => _faultline.Dispose();
}
