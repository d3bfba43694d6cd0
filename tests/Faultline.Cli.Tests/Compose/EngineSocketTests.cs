using System.Net.Sockets;
using Faultline.Cli.Tests.Experiments;
using Faultline.Cli.Tests.Images;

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
    [InlineData("./run/docker.sock:/run/docker.sock", "200", "403")]
    [InlineData("./run:/run", "000", "000")]
    public void No_request_reaches_the_socket_that_the_file_mounts(string mount, string listed, string created)
    {
        Directory.CreateDirectory(_project.Faultline.PathOf("run"));
        using var mock = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        mock.Bind(new UnixDomainSocketEndPoint(_project.Faultline.PathOf("run", "docker.sock")));
        mock.Listen();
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

    public void Dispose() => _project.Dispose();

    private void Use(string program, string compose)
    {
        _project.Write("compose.yaml", compose);
        new TestImage("localhost:1/box").WithShell("busybox", program).File("/www/index.html", "shop")
            .Save(_project.Faultline.PathOf("images.tar"));
    }
}
