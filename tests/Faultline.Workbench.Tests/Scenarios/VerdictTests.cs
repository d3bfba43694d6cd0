using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Tests.Scenarios;

/// <summary>The expected verdict of each scenario.</summary>
public sealed class VerdictTests
{
    /// <summary>These take longest. tests/Faultline.Sweeps tests the same behaviour, so they run only for a release.</summary>
    private static readonly string[] Longest = ["bitcoin-eclipse", "bitcoin-hash-rate", "bitcoin-header-spam"];

    public static IEnumerable<TheoryDataRow<string>> Scenarios => Checkout.Files("scenarios", ".yaml")
        .Where(static path => Path.GetFileName(Path.GetDirectoryName(path)) == "scenarios")
        .Select(static path => Path.GetFileNameWithoutExtension(path))
        .Select(static name => new TheoryDataRow<string>(name) { Explicit = BeginsWith(name, Longest) });

    [Theory, Slow]
    [MemberData(nameof(Scenarios))]
    public void Every_scenario_comes_to_the_verdict_that_it_expects(string name)
    {
        var scenario = Scenario.Read(Path.Combine(Checkout.Root, "scenarios", name + ".yaml"));

        var report = Runner.Run(RunSetup.Create(scenario.Settings, scenario.Plan), new RunOptions()).Report;

        Assert.Equal(scenario.Expect, report.Verdict.ToString().ToLowerInvariant());
    }

    private static bool BeginsWith(string name, params string[] beginnings) =>
        Array.Exists(beginnings, beginning => name.StartsWith(beginning, StringComparison.Ordinal));
}
