using Faultline.Model.Operations;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Sweeps.Internet;

/// <summary>Historic outages, with and without their cures: the share of lookups that succeed meanwhile.</summary>
public sealed class OutageTests
{
    /// <summary>
    /// Dyn, 21 October 2016: two hours and ten minutes of the first attack. One name in twenty is mistyped, so no cache has it.
    /// </summary>
    [Theory]
    [InlineData("dns-dyn-2016", 0, 0.5)]
    [InlineData("dns-dyn-2016-provider", 0.99, 1)]
    [InlineData("dns-dyn-2016-ttl", 0.94, 1)]
    [InlineData("dns-dyn-2016-stale", 0.94, 1)]
    public void Dyn(string scenario, double least, double most) => Assert.InRange(Found(scenario, 30, 160), least, most);

    /// <summary>
    /// Facebook, 4 October 2021: six hours, except for the first minutes, in which caches still have the names. Users who wait until the
    /// end get an answer.
    /// </summary>
    [Theory]
    [InlineData("dns-facebook-2021", 0, 0.05)]
    [InlineData("dns-facebook-2021-keep", 1, 1)]
    public void Facebook(string scenario, double least, double most) => Assert.InRange(Found(scenario, 50, 400), least, most);

    private static double Found(string name, int fromMinute, int toMinute)
    {
        var scenario = Scenario.Read(Path.Combine(Checkout.Root, "scenarios", name + ".yaml"));
        var report = Runner.Run(RunSetup.Create(scenario.Settings, scenario.Plan), new RunOptions()).Report;
        Assert.True(scenario.Expects(report.Verdict), $"{report.Verdict}: {string.Join("; ", report.Promises.Select(static promise => promise.Result.Detail))}");
        var asked = report.History.Entries
            .Where(entry => entry.Scheduled >= TimeSpan.FromMinutes(fromMinute) && entry.Scheduled < TimeSpan.FromMinutes(toMinute)).ToArray();
        var share = asked.Count(static entry => entry.Outcome == OperationOutcome.Ok) / (double)asked.Length;
        TestContext.Current.SendDiagnosticMessage($"{name}: {share:0.000} of {asked.Length}");
        return share;
    }
}
