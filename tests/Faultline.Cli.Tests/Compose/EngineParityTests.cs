using System.Diagnostics;
using Faultline.Cli.Tests.Images;

namespace Faultline.Cli.Tests.Compose;

/// <summary>Small projects whose service <c>probe</c> prints the same on Podman and in the simulator.</summary>
[Slow]
public sealed class EngineParityTests : IDisposable
{
    /// <summary>Each is a compose file, the script of its probe, and what that prints.</summary>
    private static readonly Dictionary<string, (string Compose, string Script, string Lines)> Projects = new()
    {
        ["names"] = ("""
            name: shop
            services:
              web: { <<: *idle, deploy: { replicas: 3 }, networks: { default: { aliases: [pool] } } }
              one: { <<: *idle, container_name: own, networks: { default: { aliases: [pool] }, back: } }
              off: { <<: *idle, scale: 0 }
              hidden: { <<: *idle, networks: [back] }
              job: { <<: *idle, command: "true" }
              probe:
                <<: *probe
                extra_hosts: ["extra=10.9.8.7"]
                depends_on:
                  { web: *started, one: *started, hidden: *started, job: { condition: service_completed_successfully } }
            networks: { back: }
            """, """
            count() { getent ahostsv4 "$1" | grep STREAM | cut -d' ' -f1 | sort -u | grep -c .; }
            until [ $(count pool) = 4 ] && [ $(count job) = 0 ]; do sleep 0.2; done
            for name in web pool shop-web-2 one own off hidden job; do echo $name $(count $name); done
            getent hosts extra | cut -d' ' -f1
            """, "web 3|pool 4|shop-web-2 1|one 1|own 1|off 0|hidden 0|job 0|10.9.8.7"),
        ["sharing"] = ("""
            services:
              owner: { <<: *idle, hostname: pod, volumes: [one:/v], command: "sh -c 'hostname >/v/name; sleep 999'" }
              server: { <<: *idle, network_mode: "service:owner", volumes: [other:/www], command: httpd -f -h /www }
              sick: { <<: *idle, healthcheck: { test: "false", interval: 1s, retries: 1 } }
              probe:
                <<: *probe
                secrets: [{ source: token, mode: 0440 }]
                depends_on: { server: *started, sick: { condition: service_healthy, required: false } }
            volumes: { one: { name: same }, other: { name: same } }
            secrets: { token: { environment: TOKEN } }
            """, """
            until wget -qO- http://owner/name 2>/dev/null | grep .; do sleep 0.2; done
            echo $(cat /run/secrets/token) $(stat -c %a /run/secrets/token)
            """, "pod|secret 440"),
        ["process"] = ("""
            services:
              probe: { <<: *probe, read_only: true, stdin_open: true, tty: true, tmpfs: [/scratch] }
            """, """
            trap 'echo reloaded' HUP
            sh -c 'kill -TERM 1; kill -KILL 1; kill -HUP 1'
            echo direct >/proc/1/fd/1
            echo linked >/log
            tr '\0' ' ' </proc/1/cmdline; echo
            [ -t 0 ] && [ -t 1 ] && echo terminal
            timeout 1 cat; [ $? = 0 ] || echo still open
            for change in 'touch /new' 'mkdir /new' 'rm /etc/group' 'tee /etc/group' 'touch /scratch/new'; do
                $change 2>&1 </dev/null | grep -c Read-only
            done
            """, "reloaded|direct|linked|sh /probe.sh|terminal|still open|1|1|1|1|0"),
    };

    private const string Anchors = """
        x-idle: &idle { image: localhost/box, command: sleep 999 }
        x-probe: &probe { image: localhost/box, command: sh /probe.sh, volumes: [./probe.sh:/probe.sh:ro] }
        x-started: &started { condition: service_started }

        """;

    private readonly ComposeProject _project = new();

    public static TheoryData<string> Names => [.. Projects.Keys];

    public static MatrixTheoryData<string, Setting> InEachSandbox =>
        new(Projects.Keys, [Setting.Usual, Setting.InDockerWithoutRoot]);

    [Theory, MemberData(nameof(InEachSandbox))]
    public void The_simulator_prints_it(string name, Setting setting)
    {
        _project.Runs.Setting = setting;
        Prepare(Projects[name].Compose, Projects[name].Script);

        _project.Run(0, "--faults", "none", "--for", "10s");

        Assert.Equal(Projects[name].Lines, Joined(_project.Log("probe")));
    }

    [Theory, MemberData(nameof(Names))]
    public void Podman_prints_it(string name)
    {
        Prepare(Projects[name].Compose, Projects[name].Script);

        Assert.Equal(Projects[name].Lines, OnEngine());
    }

    [Fact]
    public void A_command_of_this_machine_reaches_a_published_port_on_both()
    {
        Prepare("""
            services:
              web: { <<: *idle, command: httpd -f -h /etc, ports: ["8080:80"] }
            x-faultline: { clients: { command: sh probe.sh }, check: none, faults: none }
            """, """
            until busybox wget -qO report http://127.0.0.1:8080/group 2>/dev/null; do sleep 0.2; done
            head -n 1 report
            busybox wget -q http://127.0.0.1:80/group 2>&1 | grep -c refused
            """);

        _project.Run(0);

        Assert.Equal("root:x:0:|1", Joined(_project.Log("c1")));
        Assert.False(File.Exists(_project.Faultline.PathOf("report")));
        Assert.Equal("root:x:0:", File.ReadLines(_project.Faultline.PathOf("out/written/c1/report")).First());
        Assert.Equal("root:x:0:|1", OnEngine("sh", "probe.sh"));
    }

    public void Dispose() => _project.Dispose();

    private static string Joined(IEnumerable<string> lines) =>
        string.Join('|', lines.Select(static line => line.Trim()).Where(static one => one is not ("" or "Terminated")));

    private void Prepare(string compose, string script)
    {
        var image = new TestImage("localhost/box:latest").WithShell("busybox", "getent").Link("/log", "/dev/stdout")
            .File("/etc/nsswitch.conf", "hosts: files dns\n").Set("Env", "PATH=/bin:/usr/bin");
        const string tools = "sleep true cat cut grep hostname httpd wget sort stat tr timeout touch mkdir rm tee";
        foreach (var tool in tools.Split())
            image.Link($"/bin/{tool}", TestImage.Installed("busybox")!);
        image.Save(_project.Faultline.PathOf("images.tar"));
        _project.Write("compose.yaml", Anchors + compose);
        _project.Write("probe.sh", script + "\nexit 0\n");
        _project.Write(".env", "TOKEN=secret");
    }

    private string OnEngine(params string[] command)
    {
        string[] needed = ["podman", "docker-compose", "runc", "iptables", "/usr/lib/podman/aardvark-dns"];
        Assert.SkipUnless(
            Environment.IsPrivilegedProcess && !needed.Select(TestImage.Installed).Contains(null),
            $"this needs root and {string.Join(", ", needed)}");
        var script = Path.Combine(Checkout.Root, "tests", "Faultline.Cli.Tests", "Compose", "on-engine");
        var start = new ProcessStartInfo("timeout", ["-sKILL", "600", script, .. command])
        {
            WorkingDirectory = _project.Faultline.Folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        var outcome = ImageRuns.Finish(Process.Start(start)!);
        Assert.True(outcome.ExitCode == 0, outcome.Output + outcome.Errors);
        return Joined(outcome.Output.Split('\n'));
    }
}
