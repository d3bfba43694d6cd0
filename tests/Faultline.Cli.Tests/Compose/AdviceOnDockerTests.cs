using System.Text.Json.Nodes;
using Faultline.Cli.Tests.Experiments;

namespace Faultline.Cli.Tests.Compose;

/// <summary>On Docker, the commands of a finding must break the project, unless it has the likely fix.</summary>
[Slow]
public sealed class AdviceOnDockerTests : IDisposable
{
    /// <summary>Long outages are cut to 15 s, which is longer than each timeout of these projects.</summary>
    private const string Functions = """
        sudo() { "$@"; }
        sleep() { command sleep $(($1 > 15 ? 15 : $1)); }
        serves() {
            for _ in $(seq $1); do curl -sfm 2 -o /dev/null --noproxy '*' 127.0.0.1:8080 && return; sleep 1; done
            false
        }
        try() {
            docker compose up --detach --pull never >&2
            serves 120
            . ./reproduce.sh >&2
            sleep 6
            serves $1 && echo recovers || echo broken
            docker rm --force $(docker ps --all --quiet) >&2
        }

        """;

    private readonly ComposeProject _project = new();

    [Theory]
    [InlineData("crash.db.3s", "BUG=reconnect", "BUG=", "reconnect to db")]
    [InlineData("stop.db.3s", "ROLE=exiting", "POLICY=unless-stopped", "add `restart: unless-stopped`")]
    [InlineData("pause.db.100s", "BUG=late-response", "BUG=", "db")]
    [InlineData("reboot", "BUG=lock", "BUG=", "what its last run has left")]
    [InlineData("reset.app.db", "BUG=reconnect", "BUG=", "reconnect to db")]
    [InlineData("partition.app.db", "BUG=timeout-is-fatal", "BUG=", "keep trying")]
    [InlineData("dns.app.db", "BUG=name-is-fatal", "BUG=", "keep trying")]
    [InlineData("dead-connection.app.db", "BUG=timeout\nPOLL=2", "BUG=", "a timeout or TCP keepalive")]
    [InlineData("restart-without.app.db", "BUG=start", "BUG=", "retry until it reaches db")]
    [InlineData("new-address.db", "BUG=address", "BUG=", "resolve the name db")]
    public void An_application(string experiment, string bug, string fix, string advice)
    {
        SampleImages.SkipIfMissing();
        SampleImages.Python("localhost/python:latest").Programs("sleep")
            .Copy($"{DockerEngine.Sources}/services/fragile.py", "/fragile.py")
            .Save(_project.Faultline.PathOf("images.tar"));
        _project.Write(".env", bug);
        _project.Write("compose.yaml", """
            services:
              db: { image: localhost/python, init: true, command: python3 -S /fragile.py db, environment: [POLL] }
              app:
                image: localhost/python
                init: true
                command: python3 -S /fragile.py ${ROLE:-app}
                environment: [BUG, POLL]
                restart: ${POLICY:-no}
                ports: ["8080:80"]
                depends_on: [db]
            """);

        AssertOnDocker(experiment, fix, advice);
    }

    [Fact]
    public void An_nginx_that_trusts_the_lifetime_of_an_address()
    {
        SampleImages.Nginx().Programs("busybox", "sleep").File("/www/index.html", "hello")
            .Save(_project.Faultline.PathOf("images.tar"));
        _project.Write("compose.yaml", """
            services:
              api: { image: "nginx:1.22", command: busybox httpd -f -h /www }
              proxy:
                image: nginx:1.22
                command: nginx -e stderr -c /proxy.conf
                configs: [proxy.conf]
                ports: ["8080:80"]
                depends_on: [api]
            configs:
              proxy.conf:
                content: |
                  daemon off; events {}
                  http {
                    access_log off; resolver 127.0.0.11 ${VALID:-};
                    server { location / { set $$api api; proxy_pass http://$$api; } }
                  }
            """);

        AssertOnDocker("new-address.api", "VALID=valid=5s", "`resolver 127.0.0.11 valid=5s`");
    }

    public void Dispose() => _project.Dispose();

    private void AssertOnDocker(string experiment, string fix, string advice)
    {
        DockerEngine.SkipIfMissing();
        var outcome = _project.Command("test", "--json", "--threads", "1", "--only", experiment);
        var finding = new TestOutcome(outcome, exitCode: 1).Findings[0];
        _project.Write("reproduce.sh", string.Join<JsonNode?>('\n', finding["reproduce"]!.AsArray()));

        Assert.Equal(["broken", "recovers"], DockerEngine.Run(_project, $"{Functions}try 10; export {fix}; try 60"));
        Assert.Contains(advice, $"{finding["remedy"]}", StringComparison.Ordinal);
    }
}
