using Faultline.Checking.Verdicts;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Tests.Programs;

namespace Faultline.Workbench.Tests.Experiments;

/// <summary>A sweep passes what only changes rows, and leaves all else to ordinary runs.</summary>
[Slow]
public sealed class SweepTests : IDisposable
{
    private const string Postgres = """
            ready: output ready to accept connections
            command: >-
              sh -c 'PATH=$(echo /usr/lib/postgresql/*/bin):$PATH; echo $PASSWORD >password;
              initdb -N -U app -A scram-sha-256 --pwfile password -E UTF8 -D pg
              && echo host all all all scram-sha-256 >>pg/pg_hba.conf && exec postgres -D pg -h 0.0.0.0 -k /tmp'
        """;

    private const string MariaDb = """
            ready: output ready for connections
            command: >-
              sh -c 'PATH=$PATH:/usr/sbin;
              own="--no-defaults --datadir=$PWD/my --user=$(id -un) --innodb-log-file-size=8M";
              mariadb-install-db $own --skip-test-db >/dev/null 2>&1;
              echo "create database app character set utf8mb4;" >init.sql;
              echo "grant all on app.* to app identified by \"$PASSWORD\";" >>init.sql;
              exec mariadbd $own --init-file=$PWD/init.sql --socket=/tmp/my.sock --skip-name-resolve'
        """;

    private static readonly string[] OfRows = ["POST /a", "POST /b", "POST /c", "POST /d", "POST /notes", "POST /star"];

    private readonly ClusterFile _file = new();

    [Theory]
    [InlineData("postgres", 1, "DELETE /post")]
    [InlineData("mysql", 2, Traits = ["tier", "variant"])]
    public void Each_race_is_found_in_rows_in_memory_and_in_a_file(
        string database, int coveredRaces, params string[] withCascade)
    {
        var report = Test(database);

        Assert.Equal(
            ["POST /copied", "POST /filed", "POST /star"],
            OperationsOf(report, static result => result.Outcome == ExperimentOutcome.Broken));
        Assert.Equal([.. withCascade, .. OfRows], OperationsOf(report, static result => result.Swept));
        var ofStar = report.Experiments.Where(static result => result.Name.StartsWith("data.post-star.race.same."));
        Assert.Equal(
            [ExperimentOutcome.Broken, .. Enumerable.Repeat(ExperimentOutcome.Covered, coveredRaces)],
            ofStar.Select(static result => result.Outcome));
    }

    [Fact, Variant]
    public void The_fixed_twin_holds_with_one_result_for_any_threads()
    {
        var (alone, together) = (Test("postgres fixed"), Test("postgres fixed", new() { Threads = 3 }));

        Assert.True(alone.Verdict == Verdict.Held, BoxProject.Describe(alone));
        Assert.Equal(9, alone.Writes.Checked);
        Assert.Equal(alone.Experiments.Select(Describe), together.Experiments.Select(Describe));

        static string Describe(ExperimentResult result) => $"{result.Name} {result.Outcome} {result.TraceHash}";
    }

    [Fact, Variant]
    public void Time_that_is_left_goes_to_ordinary_runs()
    {
        var report = Test("postgres fixed", new() { TimeLimit = TimeSpan.FromDays(1), Threads = 1 });

        Assert.True(report.Verdict == Verdict.Held, BoxProject.Describe(report));
        Assert.Empty(OperationsOf(report, static result => result.Swept));
    }

    [Fact, Variant]
    public void An_experiment_whose_cover_is_covered_has_the_verdict_of_the_one_that_ran()
    {
        var test = Run("postgres", options: null);
        var byProof = test.Plan!.Chosen.First(static chosen => chosen.Cover?.Trial.Findings.Count > 0);
        var other = test.Plan.Chosen.First(static chosen => chosen.Result.Swept);

        other.Cover = byProof;

        Assert.Equal(byProof.Result.CoveredBy, other.Result.CoveredBy);
        Assert.Equal(9, test.Report.Writes.Checked);
    }

    public void Dispose() => _file.Dispose();

    private static List<string> OperationsOf(TestReport report, Func<ExperimentResult, bool> isWanted) =>
        [.. report.Experiments.Where(isWanted).Select(static result => result.Cell.Row).Distinct().Order()];

    private TestReport Test(string arguments, TestOptions? options = null) => Run(arguments, options).Report;

    private ProjectTest Run(string arguments, TestOptions? options)
    {
        ProgramStore.SkipWhereImpossible();
        var isMySql = arguments.Contains("mysql");
        var needed = isMySql ? "/usr/sbin/mariadbd" : "/usr/lib/postgresql";
        Assert.SkipUnless(Path.Exists(needed), $"{needed} is not installed");
        _file.Write("swept.py", File.ReadAllText(Path.Combine(BoxProject.Folder, "swept.py")));
        var path = _file.Write("project.yaml", $$"""
            nodes:
              - { name: app, command: /usr/bin/python3 -B swept.py {{arguments}}, restart: always }
              - name: db
                dependency: true
                environment: { PASSWORD: example-pass }
            {{(isMySql ? MariaDb : Postgres)}}
            """);
        string[] writes = [.. OfRows, "DELETE /post", "POST /copied", "POST /filed"];
        var steps = writes.Select(static write => $"###\n# @alone\n{write.Replace(" ", " http://app:8000")}\n");
        var requests = _file.Write("requests.http", $"# @complete\nGET http://app:8000/all\n{string.Concat(steps)}");
        var settings = ProgramSystem.Read(path, probes: new()).Scenario.Settings;
        var test = ProjectTest.Prepare(settings, (options ?? new() { Threads = 1 }) with
        {
            Checks = TestChecks.Data,
            Requests = requests,
            Cancellation = TestContext.Current.CancellationToken,
        });
        test.Run();
        return test;
    }
}
