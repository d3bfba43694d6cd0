using System.Text.RegularExpressions;
using Faultline.Workbench.Scenarios;

namespace Faultline.Sweeps.Docs;

/// <summary>The experiments in the systems' READMEs have the documented verdicts.</summary>
public sealed partial class ExperimentTests : IDisposable
{
    private readonly Cli.Tests.Faultline _faultline = new();

    /// <summary>Each command with its documented verdict.</summary>
    public static TheoryData<string, string> Experiments { get; } = Find();

    [Theory]
    [MemberData(nameof(Experiments))]
    public void An_experiment_has_the_verdict_that_its_readme_says(string command, string verdict)
    {
        // VerdictTests runs all scenarios, so only the expected verdict is compared here.
        if (ScenarioAlone.Match(command) is { Success: true } alone)
        {
            Assert.Equal(verdict, Scenario.Read(Path.Combine(Checkout.Root, alone.Groups[1].Value)).Expect);
            return;
        }

        var arguments = command.Replace("scenarios/", Path.Combine(Checkout.Root, "scenarios/"), StringComparison.Ordinal).Split(' ');

        var outcome = _faultline.Run([.. arguments, "--out", "out"]);

        Assert.Contains(verdict.ToUpperInvariant() + ":", outcome.Output + outcome.Errors, StringComparison.Ordinal);
    }

    public void Dispose() => _faultline.Dispose();

    private static TheoryData<string, string> Find()
    {
        var found = new TheoryData<string, string>();
        foreach (var readme in Checkout.Files("src/systems/Faultline.Systems", "README.md").Concat(Checkout.Files("src/systems/Faultline.Internet", "README.md")))
            foreach (Match row in Row.Matches(File.ReadAllText(readme)))
                found.Add(row.Groups[1].Value, row.Groups[2].Value);
        return found;
    }

    [GeneratedRegex("^run (scenarios/[^ ]+)$")]
    private static partial Regex ScenarioAlone { get; }

    [GeneratedRegex(@"^\| `faultline (run [^`]+)` \| (held|broken|exceeded|undecided)\b", RegexOptions.Multiline)]
    private static partial Regex Row { get; }
}
