using Faultline.Cli.Tests.Applications;
using Faultline.Programs;

namespace Faultline.Cli.Tests.Experiments;

/// <summary>The one twin of <see cref="LineTests"/> that is cheap enough for the gate.</summary>
[Slow]
public sealed class FindingLineTests : IDisposable
{
    private readonly Faultline _faultline = new();

    [Fact]
    public void Two_routes_with_the_same_lines_are_one_finding()
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        Assert.SkipUnless(FrameworkTests.HasModule("redis"), "this needs Redis and its client for Python");
        _faultline.Write("app.py", """
            import http.server, redis
            store = redis.Redis("redis")
            def like():
                likes = int(store.get("likes") or 0)
                store.set("likes", likes + 1)
            class Handler(http.server.BaseHTTPRequestHandler):
                def do_GET(self, body=None):
                    self.send_response(200)
                    self.end_headers()
                    self.wfile.write(body or b'{"likes": %d}' % int(store.get("likes") or 0))
                def do_POST(self):
                    like()
                    self.do_GET(b"{}")
            http.server.ThreadingHTTPServer(("", 80), Handler).serve_forever()
            """);
        _faultline.Write("app.yaml", """
            nodes:
              - { name: redis, command: redis-server --protected-mode no --hz 1, dependency: true }
              - { name: app, command: /usr/bin/python3 app.py, after: [redis] }
            variables: fixed
            """);
        _faultline.Write(
            "app.http", "# @complete\nPOST http://app/likes\n###\nPOST http://app/hearts\n###\nGET http://app/");

        var outcome = _faultline.RunAlone(
            "test", "app.yaml", "--requests", "app.http", "--only", "data.*.race.same.set-*", "--json", "--out", "out");

        var finding = Assert.Single(new TestOutcome(outcome, exitCode: 1).Findings);
        Assert.Equal(2, finding["keys"]!.AsArray().Count);
        Assert.Equal(["read app.py:4", "write app.py:5"], finding["lines"]!.AsArray().Select(LineTests.PlaceOf));
        var page = File.ReadAllText(_faultline.PathOf("out", "test.html"));
        Assert.Contains("<span class=\"place\">app.py:5</span>", page);
    }

    public void Dispose() => _faultline.Dispose();
}
