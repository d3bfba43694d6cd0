using System.Net.Sockets;
using System.Text.Json.Nodes;
using Faultline.Cli.Tests.Experiments;
using Faultline.Cli.Tests.Images;
using Faultline.Workbench.Confirming;

namespace Faultline.Cli.Tests.Compose;

/// <summary>Services that mount Docker's socket.</summary>
[Slow]
public sealed class EngineSocketTests : IDisposable
{
    private readonly ComposeProject _project = new();

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public void Traefik_routes_by_labels_and_learns_a_new_address_only_from_events(bool watches, int exitCode)
    {
        Use("traefik", $$"""
            services:
              web:
                image: localhost:1/box
                command: busybox httpd -f -p 8000 -h /www
                expose: [8000]
                labels: ['traefik.http.routers.web.rule=Host(`shop.test`)']
              proxy:
                image: localhost:1/box
                command: >-
                  traefik --providers.docker.watch={{watches}} --entrypoints.web.address=:80
                  --global.checknewversion=false --global.sendanonymoususage=false
                volumes: ['./docker.sock:/var/run/docker.sock:ro']
                ports: ['8080:80']
            """);

        var test = new TestOutcome(
            _project.Command("test", "--json", "--threads", "1", "--only", "new-address.web"), exitCode);

        Assert.DoesNotContain("refused", test.Json["happened"]?.ToJsonString() ?? "");
        Assert.All(test.Findings, static finding => Assert.Contains("http://shop.test:8080/", $"{finding}"));
    }

    [Theory]
    [InlineData("./run/docker.sock:/run/docker.sock", "200", "403", Setting.Usual)]
    [InlineData("./run/docker.sock:/run/docker.sock", "200", "403", Setting.InDocker)]
    [InlineData("./run:/run", "000", "000", Setting.Usual)]
    public void No_request_reaches_the_mounted_socket(string mount, string listed, string created, Setting setting)
    {
        _project.Runs.Setting = setting;
        using var mock = ListenAsEngine();
        Use("curl", $$"""
            services:
              agent:
                image: localhost:1/box
                command:
                  - sh
                  - -c
                  - |
                    ask() { curl -s -m 1 -o /dev/null -w '%{http_code}\n' --unix-socket /run/docker.sock "$$@"; }
                    ask http://docker/v1.41/containers/json
                    ask http://docker/v1.41/containers/create -d {}
                    exec busybox httpd -f
                volumes: ['{{mount}}']
            x-faultline: { for: 5s, faults: none }
            """);

        var output = _project.Run(0);

        Assert.Equal([listed, created], _project.Log("agent"));
        Assert.Equal(created == "403", output.Contains("refused `POST /containers/create`", StringComparison.Ordinal));
        Assert.False(mock.Poll(0, SelectMode.SelectRead));
    }

    [Fact]
    public void Events_follow_restarts_and_health()
    {
        Use("curl", """
            services:
              web:
                image: localhost:1/box
                command: busybox httpd -f
                labels: [routed=yes]
                healthcheck: { test: 'echo >>/tmp/n; [ $$(busybox wc -l </tmp/n) != 4 ]', interval: 1s, retries: 1 }
              agent:
                image: localhost:1/box
                command: curl -sNg --unix-socket /run/docker.sock 'http://docker/events?filters={"label":["routed"]}'
                volumes: ['./docker.sock:/run/docker.sock']
            x-faultline: { for: 15s, faults: [{ kind: crash, nodes: [web], start: 7s, end: 9s }] }
            """);

        _project.Run(0);

        var actions = _project.Log("agent").Select(static line => $"{JsonNode.Parse(line)!["Action"]}".Split(' ')[^1]);
        Assert.Equal(["healthy", "unhealthy", "healthy", "die", "start", "healthy"], actions);
    }

    [Fact]
    public void The_real_kernel_gets_the_imitation_too()
    {
        Assert.SkipWhen(Confirmer.Obstacle(withPowerLoss: false) is not null, "no namespaces");
        using var mock = ListenAsEngine();
        Use("curl", """
            services:
              web: { image: localhost:1/box, command: busybox httpd -f }
              agent:
                image: localhost:1/box
                command:
                  - sh
                  - -c
                  - |
                    curl -sN --unix-socket /run/docker.sock http://docker/events -o /tmp/events &
                    until busybox grep -qs '"die"' /tmp/events; do busybox sleep 1; done; exit 7
                volumes: ['./run/docker.sock:/run/docker.sock']
            x-faultline: { for: 12s, faults: [{ kind: crash, nodes: [web], start: 5s, end: 7s }] }
            """);
        _project.Run(1);

        var confirmed = _project.Command("confirm", "out");

        Assert.True(confirmed.ExitCode == 1, confirmed.Output + confirmed.Errors);
        Assert.False(mock.Poll(0, SelectMode.SelectRead));
    }

    public void Dispose() => _project.Dispose();

    private Socket ListenAsEngine()
    {
        Directory.CreateDirectory(_project.Faultline.PathOf("run"));
        var mock = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        mock.Bind(new UnixDomainSocketEndPoint(_project.Faultline.PathOf("run", "docker.sock")));
        mock.Listen();
        return mock;
    }

    private void Use(string program, string compose)
    {
        _project.Write("compose.yaml", compose);
        new TestImage("localhost:1/box").WithShell("busybox", program).File("/www/index.html", "shop")
            .Save(_project.Faultline.PathOf("images.tar"));
    }
}
