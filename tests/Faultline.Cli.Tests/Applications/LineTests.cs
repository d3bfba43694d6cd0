using System.Diagnostics;
using System.Text.Json.Nodes;
using Faultline.Cli.Tests.Compose;
using Faultline.Cli.Tests.Experiments;
using Faultline.Programs;

namespace Faultline.Cli.Tests.Applications;

/// <summary>In each runtime, a race has the two lines that its source marks with READ and WRITE.</summary>
[Slow]
public sealed class LineTests : IDisposable
{
    private const string Python = "/usr/lib/python3/dist-packages", Sequelize = "/opt/faultline-sequelize";

    private readonly ComposeProject _project = new();

    public static string PlaceOf(JsonNode? line) => $"{line!["role"]} {line["at"]!["file"]}:{line["at"]!["line"]}";

    [Theory]
    [InlineData("flask", "likes_flask.py", $"{Python}/flask")]
    [InlineData("asyncio", "likes_async.py", $"{Python}/asyncpg")]
    [InlineData("uvloop", "likes_async.py", "/opt/faultline-uvloop")]
    [InlineData("pg", "likes.cjs", Sequelize)]
    [InlineData("typescript", "src/likes.ts", "/usr/bin/tsc")]
    [InlineData("go", "src/likes.go", "/usr/share/gocode/src/github.com/lib/pq")]
    [InlineData("ruby", "likes.rb", "/usr/share/doc/ruby-sinatra")]
    [InlineData("php", "likes.php", "/usr/sbin/php-fpm8.2")]
    [InlineData("java", "src/shop/Likes.java", "/usr/share/java/HikariCP.jar")]
    public void A_race_has_its_read_and_its_write(string runtime, string file, string needed)
    {
        Assert.SkipUnless(Path.Exists(needed), $"this needs {needed}");
        Prepare(runtime);

        AssertLines(FindRace(runtime), file);
    }

    [Theory]
    [InlineData("site-packages", "likes_flask.py", $"{Python}/flask")]
    [InlineData("node_modules", "likes.cjs", Sequelize)]
    public void An_installed_application_has_the_lines_of_its_source(string runtime, string file, string needed) =>
        A_race_has_its_read_and_its_write(runtime, file, needed);

    [Theory]
    [InlineData("/usr/bin/python3", "worker.py", "dead-connection.worker.redis")]
    [InlineData("node", "worker.cjs", "power-loss.redis.3s")]
    public void A_worker_that_hangs_has_the_line_at_which_it_waits(string runtime, string file, string experiment)
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        _project.Copy(Path.Combine(FrameworkTests.Sources, "../lines"));

        var outcome = _project.Faultline.RunAlone(
            "test", "queue.yaml", "--set", $"worker={runtime} {file}", "--checks", "recovery", "--only", experiment,
            "--json");

        var line = Assert.Single(Assert.Single(new TestOutcome(outcome, exitCode: 1).Findings)["lines"]!.AsArray());
        Assert.Equal("wait", $"{line!["role"]}");
        Assert.Equal(file, $"{line["at"]!["file"]}");
        Assert.Contains(line["stack"]!.AsArray(), static frame => $"{frame!["text"]}".EndsWith("WAIT"));
    }

    [Fact]
    public void Entity_Framework_has_its_lines_only_with_a_PDB_file()
    {
        Prepare("dotnet");

        var found = FindRace("dotnet");
        File.Delete(_project.Faultline.PathOf("bin", "Likes.pdb"));
        var without = FindRace("dotnet");

        AssertLines(found, "src/Likes.cs");
        Assert.Empty(without["lines"]!.AsArray());
        Assert.Contains("PDB", $"{without["missingLines"]}");
    }

    public void Dispose() => _project.Dispose();

    private void AssertLines(JsonNode finding, string file)
    {
        var source = File.ReadAllLines(_project.Faultline.PathOf(file));
        var lines = finding["lines"]!.AsArray();
        Assert.Equal([$"read {file}:{Marked("READ")}", $"write {file}:{Marked("WRITE")}"], lines.Select(PlaceOf));
        Assert.Equal(source[Marked("WRITE") - 1].Trim(), $"{lines[1]!["at"]!["text"]}");
        Assert.All(lines.SelectMany(static line => line!["stack"]!.AsArray()),
            frame => Assert.Equal(file, $"{frame!["file"]}"));

        int Marked(string mark) => Array.FindIndex(source, line => line.EndsWith(mark, StringComparison.Ordinal)) + 1;
    }

    private void Prepare(string runtime)
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        Assert.SkipUnless(Directory.Exists("/usr/lib/postgresql"), "this needs PostgreSQL");
        _project.Copy(Path.Combine(FrameworkTests.Sources, "../lines"));
        _project.Write("postgres.sh", File.ReadAllText(Path.Combine(FrameworkTests.Sources, "postgres.sh")));
        var start = new ProcessStartInfo("sh", ["-c", $"./postgres.sh init && ./build {runtime}"])
        {
            WorkingDirectory = _project.Faultline.Folder,
        };
        using var process = Process.Start(start)!;
        process.WaitForExit();
        Assert.Equal(0, process.ExitCode);
    }

    private JsonNode FindRace(string runtime)
    {
        var outcome = _project.Faultline.RunAlone(
            "test", "likes.yaml", "--set", $"runtime={runtime}", "--requests", "requests.http", "--only",
            "data.post-likes.race.same.*", "--json", "--out", "out");
        return Assert.Single(new TestOutcome(outcome, exitCode: 1).Findings);
    }
}
