using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;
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
    public void Neither_its_requests_nor_a_URL_for_readiness_start_a_program()
    {
        var run = _file.Run(With(Set, Crash)
            .Replace("server.py }", "server.py, ready: 'http://localhost/all' }", StringComparison.Ordinal));

        Assert.Equal(["n1"], run.Inputs.Programs.Select(static program => $"{program.Host}").Distinct());
        Assert.Equal(Verdict.Broken, run.Report.Verdict);
        Assert.Equal(run.Report.TraceHash, ClusterFile.Run(run.Setup).Report.TraceHash);
    }

    [Fact]
    public void A_request_that_has_reached_no_server_has_failed_and_any_other_is_unknown()
    {
        string[] Outcomes(string fault) =>
        [
            .. _file.Run(With(Register, $"[{{ start: 2s, end: 8s, {fault} }}]")).Report.History.Entries
                .Where(static one => one.Operation is RegisterWrite && one.Invoked.Time.TotalSeconds is > 2.1 and < 5.9)
                .Select(static one => $"{one.Outcome}").Distinct(),
        ];

        Assert.Equal(["Fail"], Outcomes("kind: crash, nodes: [n1]"));
        Assert.Equal(["Fail"], Outcomes("kind: partition, side: [n1], other: [c1, c2]"));
        Assert.Equal(["Info"], Outcomes("kind: pause, nodes: [n1]"));
    }

    [Fact]
    public void It_stands_still_while_its_host_is_paused()
    {
        var report = _file.Run(With(Register, "[{ kind: pause, start: 2s, end: 6s, nodes: [c1, c2] }]")).Report;

        Assert.DoesNotContain(report.History.Entries, static one => one.Invoked.Time.TotalSeconds is > 2 and < 6);
        Assert.Equal((0, 0), (report.ServiceLevels.Unknown, report.ServiceLevels.Failed));
    }

    [Fact]
    public void Most_operations_come_in_the_busy_periods()
    {
        var history = _file.Run(With(Register, "none"), static run => run with { Busy = "3s..3.5s" }).Report.History;
        int Within(double from, double to) =>
            history.Entries.Count(one => one.Invoked.Time.TotalSeconds >= from && one.Invoked.Time.TotalSeconds < to);

        Assert.InRange(Within(0, 3), 2, 14);
        Assert.InRange(Within(3, 3.5), 60, 300);
        Assert.InRange(Within(3.6, 9), 25, 70);
    }

    /// <summary>The plain port only redirects, and the other one sends its bodies in chunks.</summary>
    [Theory]
    [InlineData("http", "http")]
    [InlineData("http", "https")]
    [InlineData("https", "https")]
    public void It_follows_redirects_and_speaks_TLS(string asked, string served)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=n1", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(99));
        _file.Write("n1.pem", $"{certificate.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}\n");
        _file.Write("moved.py", $$"""
            import ssl, threading
            from http.server import BaseHTTPRequestHandler, HTTPServer
            numbers = []
            class Handler(BaseHTTPRequestHandler):
                protocol_version = "HTTP/1.1"
                def do_GET(self):
                    body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
                    is_moved = self.server.server_port == 80
                    if body and not is_moved: numbers.append(body)
                    self.send_response(307 if is_moved else 200)
                    self.send_header("Location", "{{served}}://n1:8000" + self.path)
                    self.send_header("Transfer-Encoding", "chunked")
                    self.end_headers()
                    self.wfile.write(b"".join(b"%x\r\n%s \r\n" % (len(one) + 1, one) for one in numbers) + b"0\r\n\r\n")
                do_POST = do_GET
                def log_message(self, *words): pass
            HTTPServer.handle_error = lambda *words: None
            own = HTTPServer(("", 8000), Handler)
            if "{{served}}" == "https":
                context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
                context.load_cert_chain("n1.pem")
                own.socket = context.wrap_socket(own.socket, server_side=True)
            threading.Thread(target=own.serve_forever).start()
            HTTPServer(("", 80), Handler).serve_forever()
            """);
        var url = asked == "http" ? "http://n1/" : "https://n1:8000/";

        var run = _file.Run($"nodes: {{ command: python3 moved.py, ready: '{url}' }}\n"
            + $"clients:\n  add: POST {url} {{value}}\n  read: GET {url}\nfaults: none\nfor: 2s");

        Assert.Equal(Verdict.Held, run.Report.Verdict);
        Assert.InRange(run.Report.ServiceLevels.Ok, 4, 30);
        Assert.Equal(run.Report.TraceHash, ClusterFile.Run(run.Setup).Report.TraceHash);
    }

    [Fact]
    public void A_command_can_be_a_program_that_the_setup_has_made() => Assert.Equal(Verdict.Held, _file.Run($$"""
        nodes: { {{ClusterFile.Idle}} }
        setup: cp /bin/cat show
        clients: { add: 'echo {value} >>set', read: ./show set }
        faults: none
        for: 2s
        """).Report.Verdict);

    [Theory]
    [InlineData("add: 'no-such-tool {value}', read: 'true'", "there is no program \"no-such-tool\"")]
    [InlineData(
        "add: 'echo {value}', read: { request: 'true', answer: 'match (' }", "line 3.*is no regular expression")]
    [InlineData("add: 'PUT http://n1:port/ {value}', read: 'true'", "cannot ask \"http://n1:port/\"")]
    public void A_request_that_cannot_be_made_is_bad_input(string requests, string words) =>
        Assert.Matches(words, _file.Refusal($"nodes: {{ {ClusterFile.Idle} }}\nclients: {{ {requests} }}\nfor: 3s"));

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
