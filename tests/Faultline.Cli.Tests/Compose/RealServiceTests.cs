using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Faultline.Cli.Tests.Images;

namespace Faultline.Cli.Tests.Compose;

/// <summary>Common servers with their default settings, each as PID 1 of an image from this machine.</summary>
[Slow, SupportedOSPlatform("linux")]
public sealed class RealServiceTests : IDisposable
{
    private const int Http = 80;

    private static readonly string Dotnet = Path.GetFullPath("../../..", RuntimeEnvironment.GetRuntimeDirectory());

    /// <summary>Each start does what the entrypoint of the server's official image does.</summary>
    private static readonly Dictionary<string, Server> Servers = new()
    {
        ["redis"] = new(static image => image.Packages("redis-server"), 6379, "/data", """
            cd /data
            exec redis-server --protected-mode no
            """),
        ["nginx"] = new(static image => image.Packages("nginx").Trees("/etc/nginx", "/var/www"), Http, "/data", """
            ln -sf /dev/stdout /var/log/nginx/access.log
            ln -sf /dev/stderr /var/log/nginx/error.log
            exec nginx -g 'daemon off;'
            """),
        ["php"] = new(
            static image => image.Packages("php-cli").Trees("/etc/php", "/usr/bin/php"), Http, "/data",
            "exec php -S 0.0.0.0:80 -t /app"),
        ["mariadb"] = new(
            static image => image.Packages("mariadb-server").Trees("/etc/mysql"), 3306, "/var/lib/mysql", """
            [ -d /var/lib/mysql/mysql ] || mariadb-install-db --user=mysql >/dev/null
            install -d -o mysql /run/mysqld
            exec gosu mysql mariadbd --bind-address=0.0.0.0
            """),
        ["postgresql"] = new(static image => image.Packages("postgresql"), 5432, "/data", """
            export PATH="$PATH:$(echo /usr/lib/postgresql/*/bin)" PGDATA=/data/pg
            install -d -o postgres /data /run/postgresql
            [ -f /data/pg/PG_VERSION ] || gosu postgres initdb >/dev/null
            exec gosu postgres postgres -h '*'
            """),
        ["rabbitmq"] = new(static image => image.Packages("rabbitmq-server"), 5672, "/var/lib/rabbitmq", """
            mkdir -p /var/log/rabbitmq
            HOME=/var/lib/rabbitmq RABBITMQ_LOGS=- exec /usr/lib/rabbitmq/bin/rabbitmq-server
            """),
        ["mongodb"] = new(static image => image.Program("mongod"), 27017, "/data/db", "exec mongod --bind_ip_all"),
        ["java"] = new(
            static image => image.Packages("openjdk-17-jdk-headless"), Http, "/data",
            "exec /usr/lib/jvm/java-17-openjdk-*/bin/java /app/Web.java"),
        ["dotnet"] = new(
            static image => image.Trees($"{Dotnet}/dotnet", $"{Dotnet}/host", $"{Dotnet}/shared"), Http, "/data",
            $"cd /app/web && exec {Dotnet}/dotnet web.dll"),
        ["rails"] = new(
            static image => image.Packages("ruby-railties", "ruby-actionpack", "puma"), Http, "/data",
            "cd /app && exec puma -p 80"),
    };

    private readonly ComposeProject _project = new();

    public static TheoryData<string> Names => [.. Servers.Keys];

    [Theory, MemberData(nameof(Names))]
    public void A_server_starts_survives_a_crash_and_repeats_its_hash(string name)
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root can read all files of the packages");
        var (contents, port, data, start) = Servers[name];
        contents(new PackageImage("localhost/server:latest")
            .Packages("base-files", "bash", "dash", "coreutils", "sed", "grep", "mawk", "findutils", "hostname")
            .Packages("util-linux", "libc-bin", "libstdc++6", "tzdata", "netbase", "gosu", "curl")
            .Trees("/etc/passwd", "/etc/group", "/etc/nsswitch.conf", "/usr/bin/awk", "/var/run"))
            .Image.Save(_project.Faultline.PathOf("images.tar"));
        foreach (var file in Directory.GetFiles($"{Checkout.Root}/tests/Faultline.Cli.Tests/Compose/services"))
            _project.Write($"app/{Path.GetFileName(file)}", File.ReadAllText(file));
        if (name == "dotnet") BuildWeb();
        _project.Write("app/start", start);
        _project.Write("app/ask", $$"""
            ask() { {{(port == Http ? "curl -sfo /dev/null -m 5 http://server/" : $": </dev/tcp/server/{port}")}}; }
            until (ask) 2>/dev/null; do sleep 1; done; echo before
            while (ask) 2>/dev/null; do sleep 1; done; echo down
            until (ask) 2>/dev/null; do sleep 1; done; echo after
            """);
        _project.Write("compose.yaml", $$"""
            services:
              server:
                image: localhost/server
                command: sh /app/start
                expose: [{{port}}]
                volumes: [./app:/app, data:{{data}}]
              test: { image: localhost/server, command: bash /app/ask, volumes: [./app:/app] }
            volumes: { data: }
            x-faultline:
              clients: { service: test }
              check: none
              for: 40s
              faults: [{ kind: crash, start: 4s, end: 6s, nodes: [server] }]
            """);

        Assert.Contains("the same run twice", _project.Run(0, "--twice"), StringComparison.Ordinal);
        Assert.Equal(["before", "down", "after"], _project.Log("test"));
    }

    public void Dispose() => _project.Dispose();

    private void BuildWeb()
    {
        _project.Write("web/Program.cs", """
            var app = WebApplication.Create(args);
            app.MapGet("/", () => "hello");
            app.Run("http://*:80");
            """);
        _project.Write("web/web.csproj", """
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup>
                <TargetFramework>net10.0</TargetFramework>
                <ImplicitUsings>enable</ImplicitUsings>
                <InvariantGlobalization>true</InvariantGlobalization>
                <UseAppHost>false</UseAppHost>
                <NuGetAudit>false</NuGetAudit>
              </PropertyGroup>
            </Project>
            """);
        var outcome = ImageRuns.Finish(Process.Start(
            new ProcessStartInfo($"{Dotnet}/dotnet", ["build", "web", "--output", "app/web", "--disable-build-servers"])
            {
                WorkingDirectory = _project.Faultline.Folder,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                Environment =
                {
                    ["DOTNET_CLI_TELEMETRY_OPTOUT"] = "1",
                    ["DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE"] = "1",
                },
            })!);
        Assert.True(outcome.ExitCode == 0, outcome.Output + outcome.Errors);
    }

    /// <param name="Contents">Adds its files to an image.</param>
    /// <param name="Port">Where it listens.</param>
    /// <param name="Data">The path of its volume.</param>
    /// <param name="Start">Its entrypoint, as a script.</param>
    private sealed record Server(Func<PackageImage, PackageImage> Contents, int Port, string Data, string Start);
}
