using System.Diagnostics;
using Faultline.Cli.Tests.Compose;
using Faultline.Cli.Tests.Experiments;
using Faultline.Programs;

namespace Faultline.Cli.Tests.Applications;

/// <summary>With nothing written, a test uses small applications in four frameworks, and checks their data.</summary>
[Slow]
public sealed class FrameworkTests : IDisposable
{
    private const string NodeModules = "/opt/faultline-express/node_modules";

    private readonly ComposeProject _project = new();

    public FrameworkTests() => _project.Copy(Sources);

    public static string Sources => Path.Combine(Checkout.Root, "tests/Faultline.Cli.Tests/Applications/frameworks");

    public static bool HasModule(string name) => Directory.Exists($"/usr/lib/python3/dist-packages/{name}");

    [Fact]
    public void Six_correct_designs_hold_in_FastAPI()
    {
        CreateDatabase("fastapi");

        var result = Test("designs.yaml", 0);

        Assert.Equal("9 of 9 writes and 5 of 5 reads worked", $"{result.Json["reach"]}");
        Assert.StartsWith("HELD for 7 of 9 writes", $"{result.Json["headline"]}");
    }

    [Fact]
    public void Each_design_has_a_finding_if_it_is_done_wrong()
    {
        CreateDatabase("fastapi");
        string[] experiments =
        [
            "data.post-accounts-deposits.lost-request.api.commit-3", "data.post-accounts-likes.race.same.commit-3",
            "data.post-posts.lost-request.api.sadd-index", "data.post-seats.race.last.insert-into-seats",
            "data.post-trips.closed.api.post-charges", "data.put-banner.lost-request.api.del-banner",
        ];

        var result = Test(
            "designs.yaml", 1, ["--set", "twin=faulty", .. experiments.Select(static one => $"--only={one}")]);

        Assert.Equal(experiments, result.Findings.Select(static finding => $"{finding["experiments"]![0]}").Order());
    }

    [Fact]
    public void Leases_caches_jobs_stubs_pools_and_replicas_have_twins_on_MariaDB()
    {
        Assert.SkipUnless(HasModule("pymysql") && File.Exists("/usr/sbin/mariadbd"), "this needs MariaDB and PyMySQL");
        _project.Write("mariadb.sh", File.ReadAllText(Path.Combine(Sources, "../cases/mariadb.sh")));
        Run("bash", "mariadb.sh", "init");
        (string Experiment, string Words)[] bugs =
        [
            ("data.post-votes.stall.*-votes", "stalls for 6 minutes"),
            ("data.post-likes.race.same.update-likes", "the table `likes` has `total: 2`"),
            ("data.post-likes.race-with-read.read-at-*", "`GET /likes` and `POST /likes` at once"),
            ("data.post-prints.stop-during-job.*", "gets its stop signal during the job"),
            ("data.post-subscription.closed.*.post-charges", "`POST /charges` twice"),
            ("data.post-welcome.race.same.insert-*", "`send mail` twice"),
            ("start-together.api.create-table-plans", "gets 2 rows instead of 1"),
            ("burst.api", "64 requests at once"),
        ];
        string[] only = [.. bugs.Select(static bug => $"--only={bug.Experiment}")];

        var faulty = Test("office.yaml", 1, ["--set", "twin=faulty", .. only]);
        var correct = Test("office.yaml", 0, only);

        var texts = faulty.Findings.Select(static finding => $"{finding["sentence"]} {finding["victim"]!["evidence"]}");
        Assert.All(bugs, bug => Assert.Contains(texts, text => text.Contains(bug.Words)));
        Assert.Equal(faulty.Experiments.Length, correct.Experiments.Count(one => $"{one["outcome"]}" == "recovered"));
    }

    [Theory]
    [InlineData("fixed", 0)]
    [InlineData("faulty", 1)]
    public void It_signs_up_and_fills_the_forms_of_Django(string twin, int findings)
    {
        CreateDatabase("django");

        var result = Test("notes.yaml", findings, "--set", $"twin={twin}");

        Assert.All(result.Json["operations"]!.AsArray(), static operation => Assert.Null(operation!["error"]));
        Assert.Equal(findings, result.Findings.Length);
        Assert.All(result.Findings, static finding => Assert.Contains("at once both get", $"{finding["sentence"]}"));
    }

    [Fact]
    public void It_learns_the_bodies_of_Express_from_errors_and_saves_no_key()
    {
        Assert.SkipUnless(Directory.Exists(NodeModules), "Express is not installed");
        Directory.CreateSymbolicLink(_project.Faultline.PathOf("node_modules"), NodeModules);

        var result = Test("tasks.yaml", 0);

        Assert.Equal("6 of 6 writes and 4 of 4 reads worked", $"{result.Json["reach"]}");
        Assert.DoesNotContain("7f3a9c51d2", File.ReadAllText(_project.Faultline.PathOf("out", "requests.http")));
    }

    [Fact]
    public void The_sample_in_ASP_NET_has_a_race_and_a_double_charge()
    {
        var sample = Path.Combine(Checkout.Root, "samples", "Checkout");
        Run("dotnet", "build", sample, "--no-dependencies", "--disable-build-servers");

        var faulty = Test($"{sample}/checkout.yaml", 1);
        var correct = Test($"{sample}/checkout.yaml", 0, "--set", "twin=fixed");

        Assert.Contains(faulty.Findings, static one => $"{one["sentence"]}".Contains("`POST /orders` at once"));
        Assert.Contains(faulty.Findings, static one => $"{one["sentence"]}".Contains("`POST /charges` twice"));
        var readme = File.ReadAllText(Path.Combine(Checkout.Root, "README.md")).ReplaceLineEndings(" ");
        Assert.All([0, 2], index => Assert.Contains($"{faulty.Findings[index]["sentence"]}"[1..], readme));
        var places = faulty.Findings.Select(static one => one["lines"]!.AsArray().Select(LineTests.PlaceOf)).ToList();
        Assert.Equal(["read Shop.cs:29", "write Shop.cs:33"], places[0]);
        Assert.Equal(["write Shop.cs:45", "fault Shop.cs:48"], places[2]);
        Assert.All(correct.Json["operations"]!.AsArray(), static operation => Assert.Null(operation!["error"]));
    }

    public void Dispose() => _project.Dispose();

    private void CreateDatabase(string module)
    {
        Assert.SkipUnless(HasModule(module) && Directory.Exists("/usr/lib/postgresql"), $"this needs {module}");
        Run("sh", "postgres.sh", "init");
    }

    private void Run(string program, params string[] arguments)
    {
        var start = new ProcessStartInfo(program, arguments) { WorkingDirectory = _project.Faultline.Folder };
        using var process = Process.Start(start)!;
        process.WaitForExit();
        Assert.Equal(0, process.ExitCode);
    }

    private TestOutcome Test(string file, int exitCode, params string[] options)
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        var checks = file == "office.yaml" ? "data,deployments" : "data";
        string[] arguments = ["test", file, "--checks", checks, "--json", "--out", "out", .. options];
        return new(_project.Faultline.RunAlone(arguments), exitCode);
    }
}
