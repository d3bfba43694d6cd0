using System.Globalization;
using System.Text.RegularExpressions;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Sweeps.Internet;

/// <summary>Harm to mail that users notice although no guarantee is broken, with and without its cure.</summary>
public sealed partial class MailFigureTests
{
    /// <summary>One domain is down: the delivery time of the slowest percent of all mails, to any domain.</summary>
    [Theory]
    [InlineData("mail-outage", 120, 155)]
    [InlineData("mail-outage-limits", 20, 61)]
    public void Outage(string scenario, double least, double most) => Assert.InRange(Figure(scenario, Slowest), least, most);

    /// <summary>The number of mails per thousand that are returned although their addresses are correct.</summary>
    [Theory]
    [InlineData("mail-greylist", 100, 250)]
    [InlineData("mail-greylist-same-address", 0, 0)]
    public void Greylisting(string scenario, double least, double most) => Assert.InRange(Figure(scenario, Returned), least, most);

    [GeneratedRegex(@"p99 ([\d.]+) s")]
    private static partial Regex Slowest { get; }

    [GeneratedRegex(@"and ([\d.]+) came back")]
    private static partial Regex Returned { get; }

    private static double Figure(string name, Regex figure)
    {
        var scenario = Scenario.Read(Path.Combine(Checkout.Root, "scenarios", name + ".yaml"));
        var report = Runner.Run(RunSetup.Create(scenario.Settings, scenario.Plan), new RunOptions()).Report;
        var finding = report.Promises.Single(static promise => promise.Name == "mail-arrives").Result.Detail;
        Assert.True(scenario.Expects(report.Verdict), $"{report.Verdict}: {finding}");
        return double.Parse(figure.Match(finding).Groups[1].Value, CultureInfo.InvariantCulture);
    }
}
