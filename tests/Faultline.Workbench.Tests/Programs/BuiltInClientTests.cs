using Faultline.Checking.Verdicts;
using Faultline.Workbench.Shrinking;

namespace Faultline.Workbench.Tests.Programs;

/// <summary>Clients that a file describes by their requests.</summary>
[Slow]
public sealed class BuiltInClientTests : IDisposable
{
    /// <summary>Keeps all numbers that it gets. A crash takes them, and it answers late with the path /late.</summary>
    private const string Server = """
        import json, time
        from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
        numbers = []
        class Handler(BaseHTTPRequestHandler):
            def do_POST(self):
                numbers.append(json.loads(self.rfile.read(int(self.headers["Content-Length"])))["v"])
                time.sleep(3 if self.path == "/late" and len(numbers) % 2 else 0)
                self.answer("stored")
            def do_GET(self):
                self.answer({"/all": json.dumps({"rows": [{"v": v} for v in numbers]}), "/count": f"{len(numbers)} in 1 list",
                             "/last": str(numbers[-1]) if numbers else ""}[self.path])
            def answer(self, text):
                self.send_response(200 if text else 404)
                self.send_header("Content-Length", len(text))
                self.end_headers()
                self.wfile.write(text.encode())
            def log_message(self, *words): pass
        ThreadingHTTPServer.handle_error = lambda *words: None
        ThreadingHTTPServer(("", 80), Handler).serve_forever()
        """;

    private const string Crash = "[{ kind: crash, start: 3s, end: 8.9s, nodes: [n1] }]";
    private const string Register = "write: 'POST http://n1/ {\"v\": {value}}'\n  read: GET http://n1/last";
    private const string Set = "add: 'POST http://n1/ {\"v\": {value}}'\n  read: { request: GET http://n1/all, answer: json rows.*.v }";

    private readonly ClusterFile _file = new();

    [Theory]
    [InlineData(Register, "linearizable")]
    [InlineData(Set, "set-elements")]
    [InlineData("increment: 'POST http://n1/ {\"v\": 1}'\n  read: { request: GET http://n1/count, answer: 'match (\\d+) in' }", "counter-bounds")]
    public void It_finds_what_a_crash_takes(string requests, string guarantee)
    {
        var held = _file.Run(With(requests, "none")).Report;
        var broken = _file.Run(With(requests, Crash), run => run.WithOption("script", $"1s c1 {requests.Split(':')[0]}")).Report;

        Assert.Equal(Verdict.Held, held.Verdict);
        Assert.InRange(held.ServiceLevels.Ok, 30, 200);
        Assert.Equal((guarantee, Verdict.Broken), (broken.Promises[0].Name, broken.Promises[0].Result.Verdict));
    }

    [Fact]
    public void A_timeout_is_an_unknown_outcome()
    {
        var report = _file.Run(With(Set.Replace("n1/ ", "n1/late ", StringComparison.Ordinal), "none")).Report;

        Assert.Equal(Verdict.Held, report.Verdict);
        Assert.NotEqual(0, report.ServiceLevels.Unknown);
    }

    [Theory]
    [InlineData("echo {value} >>set", "cat set", Verdict.Held)]
    [InlineData("echo {value} >set", "cat set", Verdict.Broken)]
    [InlineData("echo READONLY {value}", "'true'", Verdict.Undecided)]
    [InlineData("{ request: 'echo {value}', answer: match OK }", "'true'", Verdict.Undecided)]
    public void It_runs_commands_and_takes_no_error_for_a_success(string add, string read, Verdict expected) => Assert.Equal(
        expected,
        _file.Run($"nodes: {{ {ClusterFile.Idle} }}\nclients:\n  add: {add}\n  read: {read}\nfaults: none\nfor: 3s").Report.Verdict);

    [Fact]
    public void Shrinking_leaves_few_of_its_operations()
    {
        var options = new ShrinkOptions { Tries = 12, TimeLimit = TimeSpan.MaxValue, Cancellation = TestContext.Current.CancellationToken };

        var shrunk = Shrinker.Shrink(_file.Run(With(Set, Crash)), options);

        Assert.Equal(Verdict.Broken, shrunk.Run.Report.Verdict);
        Assert.InRange(shrunk.After.Operations, 1, 4);
    }

    public void Dispose() => _file.Dispose();

    private string With(string requests, string faults)
    {
        _file.Write("server.py", Server);
        return $"nodes: {{ command: python3 server.py }}\nclients:\n  count: 2\n  {requests}\nfaults: {faults}\nfor: 9s";
    }
}
