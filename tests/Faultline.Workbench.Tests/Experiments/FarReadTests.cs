using Faultline.Checking.Verdicts;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Tests.Programs;

namespace Faultline.Workbench.Tests.Experiments;

/// <summary>Calls to SQLite name no tables, so only a search finds a read that is far from its write.</summary>
[Slow]
public sealed class FarReadTests : IDisposable
{
    private const string Program = """
        import json, sqlite3, sys
        from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

        class Handler(BaseHTTPRequestHandler):
            def serve(self):
                db = sqlite3.connect("likes.db", isolation_level=None)
                (likes,) = db.execute("select n from likes").fetchone()
                if self.command == "POST":
                    db.execute(f"update likes set n = {'n' if 'fixed' in sys.argv else likes} + 1")
                db.close()
                self.send_response(200)
                self.end_headers()
                self.wfile.write(json.dumps({"likes": likes} if self.path == "/far/away/sum" else {}).encode())

            do_GET = do_POST = serve

        sqlite3.connect("likes.db").executescript("create table if not exists likes as select 0 as n")
        ThreadingHTTPServer(("", 8000), Handler).serve_forever()
        """;

    private readonly ClusterFile _file = new();

    [Theory]
    [InlineData("faulty", Verdict.Broken)]
    [InlineData("fixed", Verdict.Held)]
    public void A_write_is_checked_by_a_read_behind_twenty_nearer_ones(string twin, Verdict verdict)
    {
        ProgramStore.SkipWhereImpossible();
        _file.Write("app.py", Program);
        var path = _file.Write("project.yaml", $"nodes: [{{ name: app, command: /usr/bin/python3 -B app.py {twin} }}]");
        var reads = "abcdefghijklmnopqrst".Select(static letter => $"/likes/{letter}").Append("/far/away/sum");
        var steps = string.Concat(reads.Select(static target => $"GET http://app:8000{target}\n###\n"));
        var test = ProjectTest.Prepare(ProgramSystem.Read(path, probes: new()).Scenario.Settings, new TestOptions
        {
            Checks = TestChecks.Data,
            Only = ["data.post-likes.race.*"],
            Requests = _file.Write("requests.http", $"# @complete\n{steps}POST http://app:8000/likes\n"),
            Threads = 1,
            Cancellation = TestContext.Current.CancellationToken,
        });

        test.Run();

        Assert.True(test.Report.Verdict == verdict, BoxProject.Describe(test.Report));
    }

    public void Dispose() => _file.Dispose();
}
