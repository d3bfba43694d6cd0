using Faultline.Checking.Verdicts;
using Faultline.Workbench.Confirming;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Tests.Programs;

namespace Faultline.Workbench.Tests.Experiments;

/// <summary>Overlaps of requests, jobs, users and replicas, and faults at SQLite and at files.</summary>
[Slow]
public sealed class OverlapTwinTests
{
    private const string HalfDone = "data.post-orders.crash-after.kiosk.commit-kiosk-db";

    /// <summary>In the order of their harms.</summary>
    private static readonly (string Experiments, string Words)[] KioskBugs =
    [
        ("data.post-exports.race-with-job.*", "shows `status: done` instead of `status: cancelled`"),
        ("data.post-polls-votes.race.other-user.*", "of different users at once both get 200"),
        ("data.post-imports.race-with-job.*", "`GET /imports` shows `status: done` instead of `status: cancelled`"),
        ("data.post-webhooks-bank.redelivery", "with the same `event_id`, one after the other, both get 200"),
        ("data.post-orders.crash-after.*", "shows `invoices: 1` instead of `invoices: 2`"),
        ("data.post-photos.lost-request.kiosk.create*", "an object for which `GET /photos/*/content` gets 500"),
        ("data.put-theme.crash-after.*", "`GET /theme` still fails"),
        ("data.post-seats.refusals", "after one `POST /seats` has got 409, `POST /seats` gets 500"),
        ("data.post-tags.race.same.*", "at once get 200 and 500. One after the other, both get 200"),
        ("data.post-likes.race.same.*", "instead of `like_count: 2`. A day later, it is right again"),
    ];

    [Theory]
    [InlineData("wal")]
    [InlineData("delete", Traits = ["tier", "variant"])]
    public void Each_bug_of_a_service_on_SQLite_is_found_and_ranked_by_its_harm(string journal)
    {
        var only = KioskBugs.Select(static bug => bug.Experiments).ToArray();

        var (faulty, correct) = (TestKiosk(journal, isFixed: false, only), TestKiosk(journal, isFixed: true, only));

        Assert.True(faulty.Findings.Count == KioskBugs.Length, BoxProject.Describe(faulty));
        foreach (var (bug, finding) in KioskBugs.Zip(faulty.Findings)) Assert.Contains(bug.Words, finding.Sentence);
        Assert.Equal("the table `invoices` has 1 row too few", faulty.Findings[4].Victim.Evidence);
        Assert.Contains("UNIQUE constraint failed", faulty.Findings[^2].Victim.Log);
        Assert.True(correct.Verdict == Verdict.Held, BoxProject.Describe(correct));
        Assert.Equal(
            ["`GET /report` gets 500 without any fault: ZeroDivisionError: division by zero"], correct.ServerErrors!);
    }

    [Fact, Variant]
    public void A_write_to_SQLite_races_with_another_for_its_object()
    {
        string[] only = ["data.post-polls-boost.race.post-polls-votes.*"];

        var (faulty, correct) = (TestKiosk("wal", isFixed: false, only), TestKiosk("wal", isFixed: true, only));

        Assert.Contains("`score: 1` instead of `score: 11`", Assert.Single(faulty.Findings).Sentence);
        Assert.True(correct.Verdict == Verdict.Held, BoxProject.Describe(correct));
    }

    [Fact]
    public void A_rollback_journal_has_calls_too_and_the_real_kernel_has_none()
    {
        RunSetup? saved = null;

        var report = TestKiosk("delete", isFixed: false, [HalfDone], (_, run) => saved = run.Setup);

        Assert.Equal("the table `invoices` has 1 row too few", Assert.Single(report.Findings).Victim.Evidence);
        var refusal = Assert.Throws<BadInputException>(() => new Confirmer(saved!, new()));
        Assert.Contains("only the simulator", refusal.Message);
    }

    [Theory]
    [InlineData("early-job", "data.post-builds.slow.app.post-add", "takes 2 s, `POST /builds` gets 202. Six minutes")]
    [InlineData("dead-loop", "data.post-builds.closed.worker.post-finish", "The job of a later `POST /builds`")]
    [InlineData("each-replica", "data.post-orders.replicas.worker", "makes worker-1 and worker-2 do the same work")]
    public void The_faulty_twin_has_one_finding_that_replays(string name, string experiment, string words)
    {
        using var faulty = new BoxProject($"twins/{name}") { Checks = TestChecks.Data };
        using var correct = new BoxProject($"twins/{name}", isFixed: true) { Checks = TestChecks.Data };

        var finding = Assert.Single(faulty.Expect(Verdict.Broken, experiment).Findings);
        var held = correct.Test(experiment, "data.*.race.same.post-add");

        Assert.Contains(words, finding.Sentence);
        Assert.True(held.Verdict == Verdict.Held, BoxProject.Describe(held));
    }

    [Fact, Variant]
    public void Partners_come_from_other_tables_and_a_refused_read_is_repeated()
    {
        (string Experiments, string Words)[] bugs =
        [
            ("data.post-shifts.race.post-leaves.*", "and `POST /leaves` at once both get 201"),
            ("data.post-prints.race.same.*", "shows `state: waiting` instead of `state: done`"),
            ("data.post-people.refusals", "after 10 `GET /people/*` have got 404"),
            ("data.post-sales.race.post-refunds.*", "and `POST /refunds` at once get"),
        ];
        var only = bugs.Select(static bug => bug.Experiments).ToArray();

        var (faulty, correct) = (TestRota(isFixed: false, only), TestRota(isFixed: true, only));

        Assert.True(faulty.Findings.Count == bugs.Length, BoxProject.Describe(faulty));
        foreach (var (bug, finding) in bugs.Zip(faulty.Findings)) Assert.Contains(bug.Words, finding.Sentence);
        Assert.Contains("lock the parent row", faulty.Findings[0].Remedy);
        Assert.Contains("in one order", faulty.Findings[^1].Remedy);
        Assert.True(correct.Verdict == Verdict.Held, BoxProject.Describe(correct));
    }

    [Theory, Variant]
    [InlineData(false, Verdict.Broken)]
    [InlineData(true, Verdict.Held)]
    public void A_request_must_not_miss_its_write_on_a_standby(bool isFixed, Verdict verdict)
    {
        const string redis = "redis-server --protected-mode no --save '' --repl-diskless-sync-delay 0";
        using var file = new ClusterFile();
        file.Write("standby.py", File.ReadAllText(Path.Combine(BoxProject.Folder, "twins/standby.py")));
        var requests = file.Write("requests.http", "# @complete\nPOST http://app:8000/\n###\nGET http://app:8000/");

        var report = Test(file, $$"""
            nodes:
              - { name: primary, command: "{{redis}}", dependency: true }
              - name: standby
                command: "{{redis}} --replicaof primary 6379"
                dependency: true
                ready: output Finished with success
              - name: app
                command: /usr/bin/python3 standby.py
                after: [standby]
                environment: { FIXED: "{{Word(isFixed)}}" }
            """, new() { Only = ["data.*.lag.standby"], Requests = requests });

        Assert.True(verdict == report.Verdict, BoxProject.Describe(report));
        Assert.Equal(!isFixed, BoxProject.Describe(report).Contains("while standby lags 2 s behind primary"));
    }

    [Theory, Variant]
    [InlineData(false, "cannot reach db, 6 of 12 `GET /items` fail: it still gets requests, and its health check")]
    [InlineData(true, null)]
    public void A_replica_that_is_cut_off_and_still_gets_requests_is_a_note(bool isFixed, string? words)
    {
        using var project = new BoxProject("twins/cut-replica", isFixed) { Checks = TestChecks.Deployments };
        var requests = project.Write("requests.http", "# @complete\nGET http://proxy/items");

        var report = project.Test(new TestOptions { Only = ["while-cut.*"], Requests = requests });

        Assert.True(report.Verdict == Verdict.Held, BoxProject.Describe(report));
        if (words is null) Assert.Null(report.Happened);
        else Assert.Contains(words, Assert.Single(report.Happened!));
    }

    private static string Word(bool isFixed) => isFixed ? "true" : "false";

    private static TestReport TestKiosk(
        string journal, bool isFixed, string[] only, Action<string, CompletedRun>? save = null)
    {
        using var file = new ClusterFile();
        file.Write("kiosk.py", File.ReadAllText(Path.Combine(BoxProject.Folder, "twins/kiosk.py")));
        var requests = Path.Combine(BoxProject.Folder, "twins/kiosk.http");
        return Test(file, $$"""
            nodes:
              name: kiosk
              command: /usr/bin/python3 kiosk.py
              restart: always
              environment: { FIXED: "{{Word(isFixed)}}", JOURNAL: {{journal}} }
            """, new() { Only = only, Requests = requests, Save = save });
    }

    private static TestReport TestRota(bool isFixed, string[] only)
    {
        Assert.SkipUnless(Path.Exists("/usr/lib/postgresql"), "PostgreSQL is not installed");
        using var file = new ClusterFile();
        file.Write("rota.py", File.ReadAllText(Path.Combine(BoxProject.Folder, "twins/rota.py")));
        return Test(file, $$"""
            nodes:
              - name: db
                dependency: true
                ready: output ready to accept connections
                command: >-
                  sh -c 'PATH=$(echo /usr/lib/postgresql/*/bin):$PATH; initdb -N -U app -D pg
                  && echo host all all all trust >>pg/pg_hba.conf && exec postgres -D pg -h 0.0.0.0 -k /tmp'
              - name: app
                command: /usr/bin/python3 rota.py
                after: [db]
                environment: { FIXED: "{{Word(isFixed)}}" }
            """, new() { Only = only, Requests = Path.Combine(BoxProject.Folder, "twins/rota.http") });
    }

    private static TestReport Test(ClusterFile file, string nodes, TestOptions options)
    {
        ProgramStore.SkipWhereImpossible();
        var settings = ProjectTest.Read(file.Write("cluster.yaml", $"variables: fixed\n{nodes}"), new()).Settings;
        var test = ProjectTest.Prepare(settings, options with
        {
            Threads = 1,
            Checks = TestChecks.Data,
            Cancellation = TestContext.Current.CancellationToken,
        });
        test.Run();
        return test.Report;
    }
}
