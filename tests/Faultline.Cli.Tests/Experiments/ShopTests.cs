using System.Diagnostics;
using System.Xml.Linq;
using Faultline.Programs;

namespace Faultline.Cli.Tests.Experiments;

/// <summary>Tries each check of <c>faultline test</c> on a shop with one mistake, and on its correct twin.</summary>
[Slow]
public sealed class ShopTests : IDisposable
{
    private const string Post = "app.store.post-orders.post-orders";

    private const string BuiltInClient =
        "clients: { count: 2, add: 'POST http://app:8000/orders {value}', read: 'GET http://app:8000/orders' }";

    private readonly Faultline _tool = new();

    public ShopTests()
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        Assert.SkipUnless(File.Exists("/usr/bin/python3"), "Python is not installed");
        File.Copy(
            Path.Combine(Checkout.Root, "tests/Faultline.Cli.Tests/Experiments/shop.py"), _tool.PathOf("shop.py"));
    }

    [Fact]
    public void The_correct_shop_recovers_from_every_fault_and_keeps_its_data()
    {
        var result = Test(0, "correct", BuiltInClient);

        Assert.All(result.Experiments, static one => Assert.Equal("recovered", $"{one["outcome"]}"));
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

    [Theory]
    [InlineData("correct", 0)]
    [InlineData("late", 0)]
    [InlineData("hides", 1)]
    public void A_test_must_pass_if_the_shop_has_hidden_the_fault_and_has_had_time_to_settle(string mistake, int code)
    {
        var result = Test(code, mistake, "", ["--only", $"lost-request.{Post}", .. Command("plain")]);

        Assert.Equal(code == 0 ? [] : [$"command hiddenFailure lost-request.{Post}"], result.Harms);
        Assert.Contains(
            "add: 'POST http://app:8000/orders {value}', read: 'GET http://app:8000/orders'",
            $"{result.Json["notChecked"]![0]}", StringComparison.Ordinal);
    }

    [Fact]
    public void A_test_that_keeps_failing_accuses_the_shop_if_a_restart_cures_it() => Assert.Equal(
        [$"command command lost-responses.{Post}"],
        Test(1, "leaks", "", ["--only", $"lost-responses.{Post}", .. Command("plain")]).Harms);

    [Fact]
    public void A_test_that_fails_of_its_own_leftovers_accuses_nobody()
    {
        var result = Test(3, "correct", "", ["--only", "crash.store.3s", .. Command("untidy")]);

        Assert.Contains("left behind", $"{result["crash.store.3s"]["reason"]}", StringComparison.Ordinal);
    }

    [Fact]
    public void A_test_that_passes_only_once_runs_only_after_the_fault()
    {
        var result = Test(0, "correct", "", ["--only", "crash.store.3s", .. Command("once")]);

        Assert.Contains("command passes only once", $"{result.Json["happened"]}", StringComparison.Ordinal);
    }

    [Fact]
    public void What_also_fails_without_the_fault_is_undecided()
    {
        var result = Test(3, "decays", "", "--only", "pause.store.3s");

        Assert.EndsWith(
            "with 500, also without the fault", $"{result["pause.store.3s"]["reason"]}", StringComparison.Ordinal);
    }

    [Fact]
    public void A_finding_is_an_ordinary_run_and_has_its_place_in_every_file()
    {
        var result = Test(1, "exits", BuiltInClient, "--only", "crash.*.3s", "--junit", "junit.xml");

        Assert.InRange((double)result["crash.store.3s"]["virtualSeconds"]!, 60, 120);
        var replay = new TestOutcome(_tool.RunAlone("replay", "out/crash.store.3s", "--json"), 1);
        Assert.Equal($"{result["crash.store.3s"]["traceHash"]}", $"{replay.Json["traceHash"]}");
        Assert.Contains(
            "ConnectionError", _tool.RunAlone("logs", "out/crash.store.3s").Output, StringComparison.Ordinal);
        _tool.RunAlone("shrink", "out/crash.store.3s").IsBadInput("nothing to shrink");
        Assert.Equal(0, _tool.RunAlone("bundle", "out/crash.store.3s", "--out", "finding.tar.gz").ExitCode);
        replay = new TestOutcome(_tool.RunAlone("replay", "finding.tar.gz", "--json", "--yes"), 1);
        Assert.Equal($"{result["crash.store.3s"]["traceHash"]}", $"{replay.Json["traceHash"]}");
        var cases = XDocument.Load(_tool.PathOf("junit.xml")).Descendants("testcase");
        Assert.Equal(
            ["crash.store.3s failure", "crash.app.3s "],
            cases.Select(static one => $"{one.Attribute("name")!.Value} {one.Elements().FirstOrDefault()?.Name}"));
        var page = File.ReadAllText(_tool.PathOf("out", "test.html"));
        Assert.All(["crash.store.3s", "crash.app.3s"], name => Assert.True(
            page.Contains($"href=\"./{name}/report.html\"", StringComparison.Ordinal)
            && File.Exists(_tool.PathOf("out", name, "report.html"))));
    }

    [Theory]
    [InlineData("accept: ['crash.store.*']", 0, "accepted")]
    [InlineData("accept: ['crash.app.*']", 1, "broken")]
    public void A_file_can_accept_a_known_finding(string accept, int code, string outcome)
    {
        var result = Test(code, "exits", $"{BuiltInClient}\n{accept}", "--only", "crash.store.3s");

        Assert.Equal(outcome, $"{result["crash.store.3s"]["outcome"]}");
    }

    [Fact]
    public void A_named_call_can_be_broken_in_an_ordinary_run()
    {
        Describe("resends", BuiltInClient + """

            for: 8s
            faults:
              - { kind: call, start: 3s, end: 5s, node: app, peer: store, call: POST /append, failure: lost-response }
            """);

        Assert.Contains(
            "1 call broken", new TestOutcome(_tool.RunAlone("run", "shop.yaml", "--json"), 1).Json.ToJsonString());
    }

    [Fact]
    public async Task Ctrl_C_keeps_what_is_done()
    {
        var cancellation = TestContext.Current.CancellationToken;
        Describe("correct", BuiltInClient);
        using var command =
            Process.Start(_tool.Start("test", "shop.yaml", "--json", "--out", "out", "--threads", "1"))!;
        while (!command.HasExited && !Directory.Exists(_tool.PathOf("out", "crash.app.3s")))
            await Task.Delay(20, cancellation);

        await Process.Start("kill", ["-TERM", $"{command.Id}"]).WaitForExitAsync(cancellation);

        var output = await command.StandardOutput.ReadToEndAsync(cancellation);
        await command.WaitForExitAsync(cancellation);
        var result = new TestOutcome(new(command.ExitCode, output, ""), 130);
        Assert.Equal(
            ("recovered", "notRun"), ($"{result.Experiments[0]["outcome"]}", $"{result.Experiments[^1]["outcome"]}"));
        Assert.True(File.Exists(_tool.PathOf("out", "test.html")));
    }

    [Theory]
    [InlineData("--only nothing", "--only cannot be \"nothing\": there are experiments such as crash.store.3s")]
    [InlineData("--url http://nobody:1/", "leads to no service: use one of store, app")]
    [InlineData("--url https://app/", "needs TLS")]
    [InlineData("--url app", "--url cannot be \"app\"")]
    [InlineData("--service app", "is no compose file")]
    [InlineData("--", "no command follows --")]
    [InlineData("-- no-such-program", "no-such-program")]
    public void Bad_input_gets_one_sentence(string arguments, string words)
    {
        Describe("correct", "");

        _tool.RunAlone(["test", "shop.yaml", .. arguments.Split(' ')]).IsBadInput(words);
    }

    [Theory]
    [InlineData("-- false", "does not work without any fault: command fails with exit code 1")]
    [InlineData("--url http://app:8001/", "does not work without any fault: app refuses the connection")]
    public void A_probe_that_fails_without_faults_is_no_finding(string arguments, string words)
    {
        Describe("correct", "");

        var outcome = _tool.RunAlone(["test", "shop.yaml", .. arguments.Split(' ')]);

        Assert.Equal((2, ""), (outcome.ExitCode, outcome.Output));
        Assert.Contains(words, outcome.Errors, StringComparison.Ordinal);
    }

    public void Dispose() => _tool.Dispose();

    private static string[] Command(string kind) => ["--", "/usr/bin/python3", "-S", "shop.py", "test", kind];

    private void Describe(string mistake, string more) => _tool.Write("shop.yaml", $$"""
        nodes:
          - { name: store, command: /usr/bin/python3 -S shop.py store }
          - { name: app, command: /usr/bin/python3 -S shop.py app {{mistake}} }
        variables: fixed
        {{more}}
        """);

    private TestOutcome Test(int exitCode, string mistake, string more, params string[] arguments)
    {
        Describe(mistake, more);
        return new(_tool.RunAlone(["test", "shop.yaml", "--json", "--out", "out", .. arguments]), exitCode);
    }
}
