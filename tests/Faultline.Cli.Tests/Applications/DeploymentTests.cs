using Faultline.Cli.Tests.Compose;
using Faultline.Cli.Tests.Experiments;
using Faultline.Cli.Tests.Images;

namespace Faultline.Cli.Tests.Applications;

/// <summary>Each kind of deployment has twins in Flask and gunicorn, which behave the same on Docker.</summary>
[Slow]
public sealed class DeploymentTests
{
    private const string Functions = """
        get() { curl --noproxy '*' -sfm 8 "localhost:8080/$1" "${@:2}"; }
        compose() { docker compose "$@" >&2; }
        ready() { get cart --retry 30 --retry-delay 1 --retry-all-errors; }
        up() { compose up --detach "$@"; ready; }
        trap 'compose unpause tips || true' EXIT
        load() { for _ in $(seq "$1"); do get tip & sleep 0.17; done; }
        """;

    /// <summary>The script prepares the event on Docker, and the check succeeds if it has done no harm.</summary>
    [Theory]
    [InlineData(
        "GRACE=0", "graceful-stop.shop.get-report", "gets no response instead of 200",
        "up; get report & sleep 1; compose stop shop", "wait $!")]
    [InlineData(
        "BUG=volume", "new-container.shop", "no longer shows",
        "up; get '' -d text=milk; up --force-recreate --no-deps shop", "get | grep milk")]
    [InlineData(
        "BUG=lock", "first-start.shop.post-flags-begun", "shop never gets ready",
        "compose up -d; until docker compose logs shop | grep migrating; do :; done; compose restart -t0 shop",
        "ready")]
    [InlineData(
        "BUG=format", "upgrade.shop", "no longer shows",
        "TAG=old up; get '' -d text=milk; up --no-deps shop", "get | grep milk")]
    [InlineData(
        "BUG=timeout", "while-slow.tips", "`GET /cart` gets no response, although it never calls tips",
        "up; compose pause tips; load 20", "get cart")]
    [InlineData(
        "BUG=retries", "overload.tips", "of `GET /tip` still fail",
        "up; compose pause tips; (sleep 5; compose unpause tips) & load 150", "get tip")]
    public void Only_the_faulty_twin_fails(string bug, string experiment, string words, string script, string check)
    {
        Assert.SkipUnless(File.Exists("/usr/bin/gunicorn") && FrameworkTests.HasModule("flask"), "Flask is missing");
        using var project = new ComposeProject();
        project.Copy(FrameworkTests.Sources);
        File.Move(project.Faultline.PathOf("everyday.yaml"), project.Faultline.PathOf("compose.yaml"));
        Image("new").Save(project.Faultline.PathOf("images.tar"), Image("old"));
        string[] upgrade = experiment == "upgrade.shop" ? ["--upgrade-from", "shop=localhost:1/flask:old"] : [];

        Assert.Empty(Test("", exitCode: 0).Findings);
        Assert.Contains(words, $"{Assert.Single(Test(bug, exitCode: 1).Findings)["sentence"]}");
        Assert.Equal(["works", "fails"], [OnDocker(""), OnDocker(bug)]);

        TestOutcome Test(string variables, int exitCode)
        {
            project.Write(".env", variables);
            return new(project.Command(["test", "--json", "--only", experiment, .. upgrade]), exitCode);
        }

        string OnDocker(string variables)
        {
            project.Write(".env", variables);
            var lines = $"{Functions}\n{{ {script}; }} >&2\nif {check} >&2; then echo works; else echo fails; fi";
            return Assert.Single(DockerEngine.Run(project, lines));
        }
    }

    private static TestImage Image(string version)
    {
        var names = "blinker click flask gunicorn itsdangerous jinja2 markupsafe packaging pkg_resources werkzeug";
        var image = SampleImages.Python($"localhost:1/flask:{version}").Programs("openssl");
        foreach (var name in names.Split(' ').Where(FrameworkTests.HasModule))
            image.Copy($"/usr/lib/python3/dist-packages/{name}");
        return image.Folder("/data").Folder("/tmp").Set("Env", "PATH=/usr/bin:/bin", $"VERSION={version}");
    }
}
