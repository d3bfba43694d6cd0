namespace Faultline.Cli.Tests.Experiments;

/// <summary>Tries each check of <c>faultline test</c> on a shop with one mistake, and on its correct twin.</summary>
[Slow]
public sealed class ShopTests : ShopTestBase
{
    [Fact]
    public void The_correct_shop_recovers_from_every_fault_and_keeps_its_data()
    {
        var result = Test(0, "correct", BuiltInClient, "--checks", "recovery");

        Assert.All(result.Experiments, static one => Assert.Matches("^(re)?covered$", $"{one["outcome"]}"));
        Assert.Equal(
            "caller-crash clock-back crash dead-connection dns late-response lost-request lost-response lost-responses "
            + "partition pause power-loss reboot reset restart-without stop unavailable",
            string.Join(
                ' ', result.Experiments.Select(static one => $"{one["name"]}".Split('.')[0]).Distinct().Order()));
        Assert.EndsWith("and keeps its data", $"{result.Json["sentence"]}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("resends", "lost-response.app.store.post-orders.post-append",
        "app sends it again, and an operation takes effect twice")]
    [InlineData("hides", $"lost-request.{Post}", "an acknowledged operation is lost")]
    [InlineData("hides", $"unavailable.{Post}", "an acknowledged operation is lost")]
    [InlineData("hangs", $"lost-response.{Post}", "app never responds to `POST /orders`")]
    [InlineData("leaks", $"lost-responses.{Post}", "clients fail at each add")]
    [InlineData("exits", $"late-response.{Post}", "app exits with code 1 and stays down")]
    [InlineData("storms", "crash.store.3s", "app retries without a pause")]
    [InlineData("spins", "crash.store.3s", "app runs a busy loop")]
    [InlineData("undoes", $"lost-response.{Post}+lost-response.app.store.post-undo", "app exits with code 1")]
    public void A_mistake_is_found_by_its_experiment(string mistake, string experiment, string words)
    {
        var finding = Assert.Single(Test(1, mistake, BuiltInClient, "--only", experiment).Findings);

        Assert.Equal(experiment, $"{finding["experiments"]![0]}");
        Assert.Contains(words, $"{finding["sentence"]}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("late", $"lost-request.{Post}")]
    [InlineData("leaks", $"lost-response.{Post}")]
    public void What_is_only_late_or_harmless_is_no_finding(string mistake, string experiment) =>
        Assert.Equal("recovered", $"{Test(0, mistake, BuiltInClient, "--only", experiment)[experiment]["outcome"]}");
}
