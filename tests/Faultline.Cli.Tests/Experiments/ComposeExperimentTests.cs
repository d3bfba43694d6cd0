using Faultline.Cli.Tests.Compose;

namespace Faultline.Cli.Tests.Experiments;

/// <summary>What <c>faultline test</c> does with compose projects in particular.</summary>
[Slow]
public sealed class ComposeExperimentTests : IDisposable
{
    private const string Web =
        "web: { image: BOX, command: busybox httpd -f -h /www, ports: ['8080:80'], volumes: ['./www:/www'] }";

    private readonly ComposeProject _project = new();

    [Fact]
    public void Services_that_only_sleep_decide_nothing()
    {
        _project.With("services: { a: { image: BOX, command: sleep 99999 } }");

        Assert.StartsWith(
            "nothing shows", $"{Test(3, "--only", "crash.a.3s").Json["sentence"]}", StringComparison.Ordinal);
    }

    [Fact]
    public void A_service_that_does_not_start_is_bad_input_with_its_log()
    {
        _project.With("services: { a: { image: BOX, command: sh -c 'sleep 20; echo no password; exit 3' } }");

        var outcome = _project.Command("test");

        Assert.Equal(2, outcome.ExitCode);
        Assert.Contains("a exits with code 3\nThe log of a has:\n  no password\n", outcome.Errors);
    }

    [Fact]
    public void A_failed_baseline_is_saved_and_names_the_signal_and_the_failed_lookup()
    {
        Serve("a: { image: BOX, init: true, command: sh -c 'busybox wget http://mail.test; kill -ABRT $$$$' }");

        var outcome = _project.Command("test", "--out", "out");

        Assert.Equal(2, outcome.ExitCode);
        Assert.Matches("(?s)SIGABRT.*resolve.*mail.test.*faultline logs out/baseline", outcome.Errors);
        Assert.Contains("bad address 'mail.test'", _project.Faultline.Run("logs", "out/baseline").Output);
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData(", x-faultline: { accept: 'crash.*' }", 0)]
    public void A_service_that_finds_its_lock_file_is_its_own_victim(string accept, int code)
    {
        Serve($"locker: {{ image: BOX, command: sh -c 'set -C; echo >/tmp/lock && sleep 99999'{accept} }}");

        var result = Test(code, "--only", "crash.*.3s");

        Assert.Equal(code == 0 ? [] : ["locker exit crash.locker.3s"], result.Harms);
        Assert.Equal("recovered", $"{result["crash.web.3s"]["outcome"]}");
    }

    [Fact]
    public void A_mount_below_directories_that_the_image_lacks_survives_the_snapshot()
    {
        Serve("deep: { image: BOX, command: busybox httpd -f -h /new/site/www, volumes: ['./www:/new/site/www'] }");

        Assert.Equal("recovered", $"{Test(0, "--only", "pause.deep.3s")["pause.deep.3s"]["outcome"]}");
    }

    [Fact]
    public void Jobs_are_no_victims_even_if_they_end_late()
    {
        Serve("early: { image: BOX, command: sleep 1 }", "late: { image: BOX, command: sleep 60 }");

        var result = Test(0, "--only", "pause.*.3s");

        Assert.Equal(["pause.web.3s", "pause.late.3s"], result.Experiments.Select(static one => $"{one["name"]}"));
    }

    [Fact, Variant]
    public void All_missing_restart_policies_are_one_finding()
    {
        const string poll = "while busybox wget -qO /dev/null http://web; do sleep";
        Serve(
            $"quick: {{ image: BOX, depends_on: [web], command: sh -c 'sleep 1; {poll} 1; done; exit 1' }}",
            $"slow: {{ image: BOX, depends_on: [web], command: sh -c 'sleep 1; {poll} 30; done; exit 1' }}");

        var result = Test(1, "--only", "stop.web.100s");

        Assert.Equal(["quick exit stop.web.100s"], result.Harms);
        Assert.Matches("quick.*slow.*restart policy", $"{result.Findings[0]["remedy"]}");
        Assert.Equal(
            "docker compose stop web; sleep 100; docker compose start web", $"{result.Findings[0]["reproduce"]![0]}");
        Assert.Contains("add `restart: unless-stopped`", $"{result.Findings[0]["remedy"]}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--service", "tests")]
    [InlineData("--service", "tests", "--", "busybox", "wget", "-qO-", "http://web/index.html")]
    [InlineData("--url", "http://localhost:8080/index.html")]
    [InlineData("--", "busybox", "wget", "-qO-", "http://localhost:8080/")]
    public void Each_kind_of_probe_reaches_the_service(params string[] probe)
    {
        Serve("tests: { image: BOX, profiles: [test], command: busybox wget -qO- http://web }");

        var result = Test(0, ["--only", "crash.web.100s", .. probe]);

        Assert.Matches(probe[0] == "--url" ? "requests to web work$" : "(tests|command) exits with 0$",
            $"{result.Json["checked"]![0]}");
    }

    [Fact, Variant]
    public void The_three_bugs_of_the_sample_are_found_and_its_fixed_twin_holds()
    {
        SampleImages.SkipIfMissing();
        var sample = Path.Combine(Checkout.Root, "samples", "Tickets");
        _project.Copy(sample);
        SampleImages.SaveTickets(sample, _project.Faultline.PathOf("images.tar"));

        // WalkthroughTests runs all experiments of both twins.
        string[] only = ["--only", "crash.db.3s", "--only", "crash.redis.3s", "--only", "new-address.api"];

        var faulty = Test(1, only);

        Assert.Equal(
            ["api notServing crash.db.3s", "proxy notServing new-address.api", "worker exit crash.redis.3s"],
            faulty.Harms);
        var error = Assert.Single(faulty.Findings[2]["lines"]!.AsArray())!["at"]!;
        Assert.StartsWith("raise ConnectionError", $"{error["text"]}");
        Assert.True((bool)error["inProject"]!);
        Assert.Contains("<h1>tickets</h1>", File.ReadAllText(_project.Faultline.PathOf("out/test.html")));
        Assert.Empty(Test(0, ["-f", "compose.yaml", "-f", "compose.fixed.yaml", .. only]).Harms);
    }

    public void Dispose() => _project.Dispose();

    private void Serve(params string[] others)
    {
        _project.Write("www/index.html", "hello");
        _project.Write("compose.yaml",
            $"services:\n  {string.Join("\n  ", others.Prepend(Web))}\n".Replace("BOX", "localhost:1/box"));
        new Images.TestImage("localhost:1/box").WithShell("sleep", "busybox")
            .Save(_project.Faultline.PathOf("images.tar"));
    }

    private TestOutcome Test(int exitCode, params string[] arguments) =>
        new(_project.Command(["test", "--json", "--out", "out", .. arguments]), exitCode);
}
