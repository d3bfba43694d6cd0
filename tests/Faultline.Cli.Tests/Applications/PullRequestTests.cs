using System.Text.Json.Nodes;
using Faultline.Cli.Tests.Experiments;
using Faultline.Programs;

namespace Faultline.Cli.Tests.Applications;

/// <summary>A shop with an old race gets one commit after another, and each is tested against its baseline.</summary>
[Slow]
public sealed class PullRequestTests : IDisposable
{
    private const string Start = """
        import flask, redis
        app, store = flask.Flask(__name__), redis.Redis("redis")
        def add(key):
            count = int(store.get(key) or 0)
            store.set(key, count + 1)
            return {}
        @app.get("/counts")
        def counts(): return {key: int(store.get(key) or 0) for key in ("likes", "votes", "stars")}

        """;

    private const string OldRace = """
        @app.post("/likes")
        def like(): return add("likes")

        """;

    private const string NewRace = """
        @app.post("/votes")
        def vote():
            votes = int(store.get("votes") or 0)
            store.set("votes", votes + 1)
            return {}

        """;

    private const string Fix = """
        @app.post("/likes")
        def like():
            with store.lock("lock"): return add("likes")

        """;

    private readonly Faultline _faultline = new();

    public PullRequestTests()
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        foreach (var module in (string[])["flask", "jsonschema"])
            Assert.SkipUnless(FrameworkTests.HasModule(module), $"this needs {module}");
        Directory.CreateDirectory(_faultline.PathOf(".git"));
        _faultline.Write("shop.yaml", """
            nodes:
              - { name: redis, command: redis-server --protected-mode no --hz 1, dependency: true }
              - { name: app, command: /usr/bin/python3 -B -m flask -A shop run -h 0.0.0.0 -p 80, after: [redis] }
            variables: fixed
            """);
        Commit(Start + OldRace, "likes");
        Test(exitCode: 1, "--out", "main");
    }

    [Fact]
    public void A_new_race_fails_alone_and_is_annotated_at_its_line()
    {
        Commit(Start + OldRace + NewRace, "likes", "votes");

        var action = RunAction("shop.yaml --requests requests.http --only 'data.*.race.*' --baseline main/test.json");

        var results = File.ReadLines(_faultline.PathOf("outputs")).Last().Split('=')[1];
        var result = JsonNode.Parse(File.ReadAllText($"{results}/test.json"))!;
        Assert.Equal(1, action.ExitCode);
        Assert.Contains("/votes", $"{Assert.Single(result["findings"]!.AsArray())!["sentence"]}");
        Assert.Contains("/likes", $"{Assert.Single(result["baseline"]!["known"]!.AsArray())!["sentence"]}");
        Assert.StartsWith("data.post-votes.", $"{result["experiments"]![0]!["name"]}");
        var annotation = Assert.Single(action.Output.Split('\n'), static line => line.StartsWith("::error"));
        Assert.StartsWith("::error file=shop.py,line=14,title=Faultline::Two `POST /votes`", annotation);
        var schema = Path.Combine(AppContext.BaseDirectory, "sarif-2.1.0.json");
        var check = _faultline.RunTool(
            "/usr/bin/python3", "-m", "jsonschema", "-i", $"{results}/faultline.sarif", schema);
        Assert.True(check.ExitCode == 0, check.Errors);
    }

    [Fact]
    public void Moved_code_passes_with_another_seed_and_a_fix_counts_only_if_it_was_tested()
    {
        var id = $"{JsonNode.Parse(File.ReadAllText(_faultline.PathOf("main", "test.json")))!["findings"]![0]!["id"]}";

        Commit($"# A comment.\n\n{Start}\n{OldRace}", "likes");
        var moved = Test(exitCode: 0, "--baseline", "main/test.json", "--seed", "7", "--junit", "junit.xml");
        Commit(Start + Fix, "likes");
        var repaired = Test(exitCode: 0, "--baseline", "main/test.json");

        var known = Assert.Single(moved.Json["baseline"]!["known"]!.AsArray())!;
        Assert.Equal((id, "write shop.py:7"), ($"{known["id"]}", LineTests.PlaceOf(known["lines"]![1])));
        Assert.DoesNotContain("<failure", File.ReadAllText(_faultline.PathOf("junit.xml")));
        Assert.Equal(id, $"{Assert.Single(repaired.Json["baseline"]!["fixed"]!.AsArray())!["id"]}");
    }

    [Fact]
    public void The_requests_of_the_baseline_are_sent_if_the_workload_lacks_them()
    {
        Commit(Start + OldRace);

        var result = Test(exitCode: 0, "--baseline", "main/test.json");

        Assert.Single(result.Json["baseline"]!["known"]!.AsArray());
    }

    [Fact]
    public void The_workload_of_the_baseline_is_extended_and_the_new_operation_comes_first()
    {
        Commit(Start + OldRace + NewRace, "votes");

        var result = Test(exitCode: 1, "--baseline", "main/test.json");

        Assert.Contains("/votes", $"{Assert.Single(result.Findings)["sentence"]}");
        Assert.Single(result.Json["baseline"]!["known"]!.AsArray());
        Assert.StartsWith("data.post-votes.", $"{result.Json["experiments"]![0]!["name"]}");
    }

    public void Dispose() => _faultline.Dispose();

    private void Commit(string source, params string[] routes)
    {
        _faultline.Write("shop.py", source);
        var writes = routes.Select(static route => $"###\nPOST http://app/{route}\n");
        _faultline.Write("requests.http", $"# @complete\n{string.Concat(writes)}###\nGET http://app/counts\n");
    }

    private TestOutcome Test(int exitCode, params string[] options) => new(
        _faultline.RunAlone(
            ["test", "shop.yaml", "--requests", "requests.http", "--only", "data.*.race.*", "--json", .. options]),
        exitCode);

    private Outcome RunAction(string arguments) => _faultline.RunTool(
        "env", $"RUNNER_TEMP={_faultline.Folder}", "GITHUB_OUTPUT=outputs", "GITHUB_STEP_SUMMARY=summary",
        $"ACTION_ARGUMENTS={arguments}", $"ACTION_COMMAND={Path.Combine(AppContext.BaseDirectory, "faultline")}",
        Path.Combine(Checkout.Root, "eng", "action"), "test");
}
