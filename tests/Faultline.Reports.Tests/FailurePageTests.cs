using System.Globalization;
using Faultline.Diagrams.Failures;
using Faultline.Reports.Tests.SpaceTime;
using Faultline.Simulation.Faults;

namespace Faultline.Reports.Tests;

public sealed class FailurePageTests
{
    private const string Hostile = "<script>alert('x')</script>\"'&";

    [Fact]
    public async Task It_says_what_failed_how_to_see_it_again_what_went_wrong_and_what_was_said()
    {
        var html = await FailurePage.RenderAsync(Sample());

        Assert.Contains("<title>Failed: OrderTests.Nothing_is_lost, seed 17</title>", html, StringComparison.Ordinal);
        Assert.Contains("<p class=\"sentence\">System.Exception: an order is lost</p>", html, StringComparison.Ordinal);
        Assert.Contains("<code>FAULTLINE_SEED=17 dotnet test</code>", html, StringComparison.Ordinal);
        Assert.Contains("<td>partition</td><td>shop | store</td><td>12 messages dropped</td>", html, StringComparison.Ordinal);
        Assert.Contains("Recorded step by step around the operations", html, StringComparison.Ordinal);
        Assert.Contains("15.000000 shop sold out", html, StringComparison.Ordinal);
        Assert.Contains("printed line 59", html, StringComparison.Ordinal);
        Assert.Contains("20 lines before these", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failure_of_which_little_is_known_has_a_page()
    {
        var html = await FailurePage.RenderAsync(Sample() with { Time = TimeSpan.Zero, Faults = [], Trace = null, Log = [], Output = [] });

        Assert.Contains("Nothing went wrong in the run but this.", html, StringComparison.Ordinal);
        Assert.Contains("No host has printed anything.", html, StringComparison.Ordinal);
        Assert.Contains("It printed nothing.", html, StringComparison.Ordinal);
        Assert.DoesNotContain("class=\"space-time\"", html, StringComparison.Ordinal);
        Assert.DoesNotContain("NaN", html, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("http://")]
    [InlineData("https://")]
    [InlineData(" src=")]
    [InlineData("<link")]
    [InlineData("@import")]
    [InlineData("url(//")]
    public async Task It_refers_to_nothing_outside_itself(string reference) =>
        Assert.DoesNotContain(reference, await FailurePage.RenderAsync(Sample()), StringComparison.OrdinalIgnoreCase);

    [Fact]
    public async Task What_code_has_said_cannot_become_markup()
    {
        var html = await FailurePage.RenderAsync(new FailureReport
        {
            Test = Hostile,
            Seed = 1,
            Error = Hostile,
            Words = Hostile,
            Command = Hostile,
            Time = SampleReports.At(20),
            Faults = [new FaultReport(Hostile, SampleReports.At(12), SampleReports.At(19), Hostile, Hostile, 1)],
            Trace = SampleTraces.Small(Hostile) with { Lines = [Hostile, Hostile, Hostile] },
            Log = [new LoggedLine(SampleReports.At(1), 1, Hostile, Hostile)],
            Output = [Hostile],
        });

        // The page's own script, and the data of the diagram and of the log.
        Assert.Equal(3, html.Split("<script").Length - 1);
        Assert.DoesNotContain("alert('x')", html, StringComparison.Ordinal);
        Assert.Contains("&lt;script&gt;alert(", html, StringComparison.Ordinal);
    }

    private static FailureReport Sample() => new()
    {
        Test = "OrderTests.Nothing_is_lost",
        Seed = 17,
        Error = "System.Exception: an order is lost\n   at OrderTests",
        Words = "seed 17 has failed after 20s of virtual time: System.Exception: an order is lost",
        Command = "FAULTLINE_SEED=17 dotnet test",
        Time = SampleReports.At(20),
        Faults = [new FaultReport("partition", SampleReports.At(12), SampleReports.At(19), "shop | store", "12 messages dropped", 12)],
        Trace = SampleTraces.Small(),
        Log = [new LoggedLine(SampleReports.At(15), 100, "shop", "sold out")],
        Output = [.. Enumerable.Range(0, 60).Select(static line => string.Create(CultureInfo.InvariantCulture, $"printed line {line}"))],
    };
}
