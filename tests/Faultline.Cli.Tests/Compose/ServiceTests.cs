using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Faultline.Cli.Tests.Images;
using Faultline.Programs;

namespace Faultline.Cli.Tests.Compose;

/// <summary>What containers do under faults and in virtual time, which no engine can show.</summary>
[Slow]
public sealed class ServiceTests : IDisposable
{
    /// <summary>The exit code of a run whose services only sleep.</summary>
    private const int Undecided = 3;

    private readonly ComposeProject _project = new();

    [Fact]
    public void A_fault_can_name_all_replicas_and_their_name_resolves_only_while_one_runs()
    {
        _project.With("""
            services:
              web: { image: BOX, command: sleep 999, scale: 2 }
              probe:
                image: BOX
                command: >
                  sh -c 'sleep 1; for i in 1 2 3 4; do set -- $$(getent hosts web); echo $$(($$# / 2)); sleep 2; done'
            x-faultline:
              for: 9s
              faults:
                - { kind: crash, start: 2s, end: 4s, nodes: [web-2] }
                - { kind: crash, start: 4500ms, end: 6s, nodes: [web] }
            """).Run(Undecided);

        Assert.Equal(["2", "1", "0", "2"], _project.Log("probe"));
    }

    /// <summary>On Docker, a client that reconnects at once after a crash still gets the address.</summary>
    [Fact]
    public void A_name_outlives_its_crashed_service_for_a_moment()
    {
        _project.With("""
            services:
              web: { image: BOX, command: sleep 999 }
              probe:
                image: BOX
                command: sh -c 'sleep 2; for i in 1 2; do sleep 0.1; getent hosts web >/dev/null; echo $$?; done'
            x-faultline: { for: 6s, faults: [{ kind: crash, start: 2s, end: 4s, nodes: [web] }] }
            """).Run(Undecided);

        Assert.Equal(["0", "2"], _project.Log("probe"));
    }

    [Fact]
    public void No_packet_passes_between_two_networks()
    {
        Serving("""
            db: { image: BOX, command: busybox httpd -f, networks: { back: { ipv4_address: 10.0.9.9 } } }
            api: { image: BOX, command: sh /ask, networks: [front, back] }
            web: { image: BOX, command: sh /ask, networks: [front] }
            """, "sleep 1; busybox timeout 2 busybox wget -qO- http://10.0.9.9/ask >/dev/null; echo $?");

        _project.Run(0, "--faults", "none", "--for", "5s");

        Assert.Equal(("0", "143"), (_project.Log("api")[^1], _project.Log("web")[^1]));
    }

    [Fact]
    public void A_shared_network_returns_after_a_power_loss_of_its_owner()
    {
        Serving("""
            owner: { image: BOX, command: sleep 999 }
            server: { image: BOX, command: busybox httpd -f, network_mode: "service:owner" }
            probe: { image: BOX, command: sh /ask }
            """, "for i in 1 2 3; do sleep 2; busybox wget -qO /dev/null http://owner/ask 2>/dev/null; echo $?; done");
        _project.Write("plan.yaml", "faults: [{ kind: power-loss, start: 3s, end: 5s, nodes: [owner] }]");

        _project.Run(0, "--faults", "plan.yaml", "--for", "9s");

        Assert.Equal(["0", "1", "0"], _project.Log("probe"));
    }

    [Theory]
    [InlineData(false, "13")]
    [InlineData(true, "03")]
    public void Without_init_a_program_ignores_the_stop_signal(bool init, string again)
    {
        _project.With($$"""
            services: { db: { image: BOX, command: sh -c 'date +%S; exec sleep 999', init: {{init}} } }
            x-faultline: { for: 20s, faults: [{ kind: deploy, start: 3s, end: 4s, nodes: [db] }] }
            """).Run(Undecided);

        Assert.Equal(["00", again], _project.Log("db").Where(static line => line.Length == 2));
    }

    [Theory]
    [InlineData(false, Setting.Usual, "1 2")]
    [InlineData(true, Setting.WithoutRoot, "2 3")]
    [InlineData(false, Setting.InDockerWithoutRoot, "1 2")]
    [InlineData(true, Setting.InDocker, "2 3")]
    public void A_service_finds_its_stale_PID_file_after_a_crash(bool init, Setting setting, string pids)
    {
        _project.Runs.Setting = setting;
        _project.Write("start", """
            if [ -e /tmp/pid ] && kill -0 $(cat /tmp/pid); then echo "already running as $(cat /tmp/pid)"; exit 1; fi
            sleep 999 &
            echo $$ >/tmp/pid; echo $$ $!; wait
            """);
        _project.With($$"""
            services: { db: { image: BOX, command: sh /start, volumes: [./start:/start], init: {{init}} } }
            x-faultline: { for: 5s, faults: [{ kind: crash, start: 1s, end: 2s, nodes: [db] }] }
            """).Run(1, "--twice");

        Assert.Equal([pids, $"already running as {pids[0]}"], _project.Log("db").Where(static line => line[0] != 'f'));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void A_verdict_names_the_ignored_keys_that_could_change_it(int exitCode)
    {
        var screen = _project.With($$"""
            services: { db: { image: BOX, command: sh -c 'exit {{exitCode}}', shm_size: 1g, attach: false } }
            x-faultline: { for: 1s, faults: none }
            """).Run(exitCode);

        Assert.Matches(@"\n +ignored +shm_size, so the verdict", screen);
        Assert.NotNull(_project.Recorded("out")["result"]!["ignored"]);
    }

    [Fact]
    public void A_run_keeps_the_profiles_of_its_command()
    {
        var screen = _project.With("""
            services:
              db: { image: BOX, command: "sh -c 'sleep 1; exit 7'", profiles: [a] }
              web: { image: BOX, command: sleep 999, profiles: [b] }
              off: { image: BOX, command: sleep 999, profiles: [c] }
            x-faultline: { for: 3s, faults: none }
            """).Run(1, "--profile", "a", "--profile", "b", "--shrink");

        Assert.Equal(2, (int)_project.Recorded("out")["settings"]!["nodes"]!);
        Assert.Contains("--profile a --profile b", $"{_project.Recorded("out")["command"]}", StringComparison.Ordinal);
        Assert.Equal(0, _project.Command("bundle", "out", "--out", "all.tar.gz", "--time-limit", "0s").ExitCode);
        Assert.All(
            [screen, .. ((string[])["out", "out/shrunk", "all.tar.gz"]).Select(
                run => _project.Command("replay", run, "--yes").Output)],
            static one => Assert.Contains("code 7", one, StringComparison.Ordinal));
        _project.Run(1, "--profile", "a", "--seeds", "1..2");
        _project.Command("run", "compose.yaml").IsBadInput("choose its --profile");
        _project.Command("run", "kv-paxos", "--profile", "a").IsBadInput("kv-paxos is no compose project");
    }

    [Fact]
    public void What_a_client_writes_into_a_bind_mount_is_saved_with_the_run()
    {
        _project.Write("results/old.xml", "old");
        _project.With("""
            services:
              db: { image: BOX, command: sleep 999 }
              test: { image: BOX, volumes: [./results:/to], command: "sh -c 'echo failed >/to/new.xml; exit 1'" }
            x-faultline: { clients: { service: test }, check: none, faults: none }
            """).Run(1);

        var saved = Assert.Single(Directory.GetFiles(_project.Faultline.PathOf("out/written/test/to")));
        Assert.Equal(("new.xml", "failed\n"), (Path.GetFileName(saved), File.ReadAllText(saved)));
        Assert.Single(Directory.GetFiles(_project.Faultline.PathOf("results")));
    }

    [Fact]
    public void A_run_begins_when_its_certificates_are_valid_and_keeps_that_date()
    {
        void Certificate(string name, int year)
        {
            using var key = ECDsa.Create();
            var from = new DateTimeOffset(year, 5, 6, 7, 8, 9, TimeSpan.Zero);
            using var made = new CertificateRequest("CN=db", key, HashAlgorithmName.SHA256)
                .CreateSelfSigned(from, from.AddDays(1));
            _project.Write($"tls/{name}", made.ExportCertificatePem());
        }

        Certificate("db.crt", 2031);
        Certificate("not-yet-valid.pem", 2099);
        _project.With("""
            services:
              db: { image: BOX, command: sh -c 'date +%F.%H; test $$(date +%Y) != 2032', volumes: [./tls:/tls] }
            x-faultline: { faults: none, for: 1s }
            """).Run(0);

        Assert.Equal(["2031-05-06.08"], _project.Log("db"));
        Certificate("db.crt", 2032);
        Assert.Equal(0, _project.Command("replay", "out").ExitCode);
        _project.Run(1);
        _project.Run(0, "--date", "2028-02-29");
        Assert.Equal(["2028-02-29.00"], _project.Log("db"));
    }

    [Fact]
    public void Files_keep_their_virtual_times_while_the_real_clock_shows_the_same()
    {
        const string script = """
            import os, time
            made = {}
            for number in range(1500):
                time.sleep(0.04)
                open(f"{number}", "w").close()
                made[f"{number}"] = time.time()
            print(sum(abs(os.stat(name).st_mtime - date) > 0.01 for name, date in made.items()), "wrong")
            """;
        var now = ProgramDate.Format(TimeProvider.System.GetUtcNow());

        var outcome = _project.Command("run", "--date", now, "--", "python3", "-c", script);

        Assert.StartsWith("0 wrong", outcome.Output, StringComparison.Ordinal);
    }

    public void Dispose() => _project.Dispose();

    private void Serving(string services, string ask)
    {
        _project.With($"services:\n  {services.ReplaceLineEndings("\n  ")}\nnetworks: {{ front: {{}}, back: {{}} }}");
        new TestImage("localhost:1/box").WithShell("sleep", "busybox").File("/ask", ask)
            .Save(_project.Faultline.PathOf("images.tar"));
    }
}
