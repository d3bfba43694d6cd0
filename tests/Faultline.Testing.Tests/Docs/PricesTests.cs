using Faultline.Checking.Linearizability;
using Faultline.Checking.Linearizability.Models;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Testing.Tests.Docs;

/// <summary>Checks the results that clients of a service got with a history checker.</summary>
public sealed class PricesTests
{
    private static Task No_price_is_old() => Simulation.CheckAsync(static async simulation =>
    {
        var east = simulation.AddWebHost("east", static builder => Prices.Build(builder, other: "west"));
        var west = simulation.AddWebHost("west", static builder => Prices.Build(builder, other: "east"));
        var client = simulation.AddClient();
        var http = client.CreateHttpClient();
        var history = simulation.RecordHistory();

        simulation.Partition([east], [west]);
        var write = history.Invoke(1, new RegisterWrite("12"));
        await http.PutAsync("http://east/price/12", null);
        write.Ok(RegisterResult.Done);
        var read = history.Invoke(2, new RegisterRead());
        read.Ok(new RegisterResult(true, await http.GetStringAsync("http://west/price")));

        var found = LinearizabilityChecker.Check(history.ToHistory(), new RegisterModel("10"));
        Assert.True(found.Result.Verdict == Verdict.Held, found.Result.Detail);
    });

    [Fact, Slow]
    public async Task A_stale_read_behind_a_partition_is_refused()
    {
        var failed = await Assert.ThrowsAsync<SimulationFailedException>(No_price_is_old);

        Assert.Contains("read by process 2 returned 10 at ", failed.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_page_shows_this_test()
    {
        var code = File.ReadAllText(Path.Combine(Checkout.Root, "tests", "Faultline.Testing.Tests", "Docs", "PricesTests.cs"));
        var shown = Checkout.Page("reference/dotnet-testing.md").Split("```csharp\n")
            .Single(static part => part.Contains("No_price_is_old", StringComparison.Ordinal))
            .Split("```")[0].Replace("[Fact]\npublic", "private static", StringComparison.Ordinal);

        Assert.Contains(Squeezed(shown), Squeezed(code), StringComparison.Ordinal);
    }

    private static string Squeezed(string code) => string.Concat(code.Where(static letter => !char.IsWhiteSpace(letter)));
}
