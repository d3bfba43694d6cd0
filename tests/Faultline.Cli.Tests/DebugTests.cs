using System.Diagnostics;
using System.Xml.Linq;
using Faultline.Programs;

namespace Faultline.Cli.Tests;

/// <summary>From a failure of programs to its cause: the log, a shell, gdb, packets, a bundle, and reports for CI.</summary>
[Slow]
public sealed class DebugTests : IDisposable
{
    private const string Run = "faultline-out/server-1";

    private readonly Faultline _faultline = new();
    private readonly Faultline _maintainer = new();

    public DebugTests() => Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");

    [Fact]
    public void A_crash_has_its_stack_and_one_can_go_back_before_it()
    {
        var result = RunCrash();

        Assert.Matches(@"store \(server\+0x\w+\)\s+tick \(server\+0x\w+\)\s+main \(", result.Output);
        Assert.Equal("2\n", _faultline.RunAlone("debug", Run, "--at", "2.5s", "--", "cat", "state").Output);
        Assert.Equal(0, _faultline.RunAlone("debug", Run, "--at", "3.5s", "--files", "copy").ExitCode);
        Assert.Equal("3\n", File.ReadAllText(_faultline.PathOf("copy", "state")));
        Assert.Matches(@"^5\.\d+ db ends with exit code 139\n$", _faultline.Run("logs", Run, "--host", "db", "--from", "1s").Output);
        _faultline.Run("logs", Run, "--host", "bd").IsBadInput("write one of db, c1");
        _faultline.Run("debug", Run, "--at", "1h").IsBadInput("after the end of the run");
    }

    [Fact]
    public void Gdb_stops_at_breakpoints_and_before_the_crash()
    {
        Assert.SkipUnless(File.Exists("/usr/bin/gdb"), "gdb is not installed");
        RunCrash();
        string[] commands = ["break server.c:6", "continue", "next", "print ticks", "delete", "continue", "monitor time", "continue"];

        var output = _faultline.RunAlone(
            ["debug", Run, "--at", "1.5s", "--gdb", "--", "-batch", .. commands.SelectMany(static one => (string[])["-ex", one])]).Output;

        Assert.Matches(@"(?s)tick \(n=2\).*\$1 = 2\n.*SIGSEGV.*store \(place=0x0, n=5\).*terminated with signal SIGSEGV", output);
    }

    [Fact]
    public void A_bundle_repeats_its_run_elsewhere_and_has_only_what_it_needs()
    {
        _faultline.Write("look.sh", "echo $PWD; cat input; echo up; sleep 1; exit 3");
        _faultline.Write("input", "needed\n");
        _faultline.Write("private", "not needed\n");
        _faultline.Write("server.yaml", "nodes: { command: sh look.sh, ready: output up }\nclients: { command: sleep 5 }\ncheck: none\nfaults: none");
        _faultline.RunAlone("run", "server.yaml");

        var packed = _faultline.RunAlone("bundle", Run, "--out", _maintainer.PathOf("failure.tar.gz")).Output;
        foreach (var name in (string[])["look.sh", "input", "server.yaml"]) File.Delete(_faultline.PathOf(name));
        var replay = _maintainer.RunAlone("replay", "failure.tar.gz", "--yes");

        Assert.Matches(@"values of +HOME, PATH\n", packed);
        Assert.Contains("/input\n", packed, StringComparison.Ordinal);
        Assert.DoesNotContain("/private", packed, StringComparison.Ordinal);
        Assert.Equal(1, replay.ExitCode);
        if (MachineCheck.Result.RemedyForNamespaces is null)
            Assert.Contains("\nthe same run: ", replay.Errors, StringComparison.Ordinal);
        Assert.Contains(" n1 needed\n", _maintainer.Run("logs", "failure.tar.gz").Output, StringComparison.Ordinal);
        var whole = File.ReadAllBytes(_maintainer.PathOf("failure.tar.gz"));
        File.WriteAllBytes(_maintainer.PathOf("cut.tar.gz"), whole[..(whole.Length / 2)]);
        _maintainer.Run("replay", "cut.tar.gz").IsBadInput("cut.tar.gz cannot be unpacked");
    }

    [Fact]
    public void Wireshark_reads_the_packets()
    {
        Assert.SkipUnless(File.Exists("/usr/bin/tshark") && File.Exists("/usr/bin/python3"), "tshark or python3 is not installed");
        _faultline.Write("server.yaml", """
            nodes: { command: /usr/bin/python3 -m http.server 80 }
            clients: { command: [/usr/bin/python3, -c, "import urllib.request as web; web.urlopen('http://n1/server.yaml').read()"] }
            variables: fixed
            check: none
            faults: none
            """);
        _faultline.RunAlone("run", "server.yaml");

        _faultline.RunAlone("trace", Run, "--pcap", "run.pcapng");

        Assert.Matches(@"(?s)c1 . n1 +HTTP .*GET /server.yaml.*n1 . c1 +HTTP .*200 OK", Tool("tshark", "-N", "dn", "-r", "run.pcapng", "-Y", "http"));
    }

    [Fact]
    public void The_printed_command_of_Wireshark_decodes_gRPC_and_PostgreSQL_on_any_port()
    {
        string[] needed = ["/usr/bin/tshark", "/usr/bin/etcd", "/usr/bin/etcdctl", "/usr/bin/psql"];
        Assert.SkipUnless(needed.All(File.Exists), "tshark, etcd or psql is not installed");
        _faultline.Write("ask.sh", "etcdctl --endpoints n1:7000 put a b; psql -h n1 -p 7001 -U ann; true");
        _faultline.Write("server.yaml", """
            nodes:
              command: >
                etcd --listen-client-urls http://0.0.0.0:7000,http://0.0.0.0:7001 --advertise-client-urls http://n1:7000
              ready: port 7001
            clients: { command: sh ask.sh, environment: { PGCONNECT_TIMEOUT: "2" } }
            variables: fixed
            check: none
            faults: none
            """);
        _faultline.RunAlone("run", "server.yaml");

        var command = _faultline.RunAlone("trace", Run, "--pcap", "run.pcapng").Output.Split('`')[1].Split(' ');

        Assert.Matches(@"(?s) GRPC .*/etcdserverpb.KV/Put.* PGSQL ", Tool(command[0], command[1..]));
    }

    [Fact]
    public void Reports_for_CI_keep_what_programs_print_as_text()
    {
        _faultline.Write("fail.sh", @"echo up; sleep 1; printf 'error ]]> <b> | `x` \007\357\277\276\n'; exit 3");
        _faultline.Write("server.yaml", "nodes: { command: sh fail.sh, ready: output up }\nclients: { command: sleep 5 }\ncheck: none\nfaults: none");

        _faultline.RunAlone("run", "server.yaml", "--seeds", "1..2", "--keep-going", "--junit", "junit.xml");

        var failure = XDocument.Load(_faultline.PathOf("junit.xml")).Descendants("failure").Single().Value;
        Assert.Matches(@"^broken in 2 runs, first in seed 1: .*error \]\]> <b> \| `x` \\u0007", failure);
        var summary = File.ReadAllText(_faultline.PathOf("faultline-out", "server-campaign", "campaign.md"));
        Assert.Matches(@"\| `` invariants: [^|]*<b> ¦ `x` [^|]* `` \| broken \| 2 \| seed 1 \|", summary);
        Assert.DoesNotContain("<b>", File.ReadAllText(_faultline.PathOf("faultline-out", "server-campaign", "campaign.html")), StringComparison.Ordinal);
    }

    [Fact]
    public void The_report_of_seeds_names_the_functions_that_only_faults_reach()
    {
        Assert.SkipUnless(File.Exists("/usr/bin/redis-server"), "redis-server is not installed");
        _faultline.Write("server.yaml", """
            nodes: { count: 1, command: redis-server --appendonly yes, ready: port 6379 }
            clients: { command: sleep 20 }
            check: none
            faults: crash
            for: 20s
            """);

        var result = _faultline.RunAlone("run", "server.yaml", "--seeds", "1..3", "--coverage");

        Assert.Matches(@"reached +redis-server: [\d,]+ of [\d,]+ functions \([1-9]\d* only under", result.Output);
        Assert.Matches(
            "(?s)Only under faults.*loadSingleAppendOnlyFile.*Never.*clusterCron",
            File.ReadAllText(_faultline.PathOf("faultline-out", "server-campaign", "campaign.html")));
        _faultline.Run("run", "server.yaml", "--coverage").IsBadInput("add --seeds");
        _faultline.Run("run", "kv-paxos", "--seeds", "1..2", "--coverage").IsBadInput("is for Linux programs");
    }

    [Fact]
    public void The_report_of_seeds_names_the_last_one_that_printed_something_new()
    {
        _faultline.Write("server.yaml", """
            nodes: { count: 1, command: "sh -c 'echo up; echo seed $FAULTLINE_SEED; sleep 9'", ready: output up }
            clients: { command: sleep 1 }
            check: none
            faults: none
            """);

        _faultline.RunAlone("run", "server.yaml", "--seeds", "1..3");

        var summary = File.ReadAllText(_faultline.PathOf("faultline-out", "server-campaign", "campaign.md"));
        Assert.Contains("behaviours, the last new one in run 1.", summary, StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _faultline.Dispose();
        _maintainer.Dispose();
    }

    private Outcome RunCrash()
    {
        Assert.SkipUnless(File.Exists("/usr/bin/gcc"), "gcc is not installed");
        _faultline.Write("server.c", """
            #include <stdio.h>
            #include <unistd.h>
            int ticks;
            void store(int *place, int n) { *place = n; }
            void tick(int n) {
              ticks = n;
              FILE *file = fopen("state", "w");
              fprintf(file, "%d\n", n), fclose(file);
              store(n == 5 ? 0 : &ticks, n);
            }
            int main() { puts("up"), fflush(stdout); for (int n = 0;; n++) tick(n), sleep(1); }
            """);
        Tool("gcc", "-g", "-fomit-frame-pointer", "server.c", "-o", "server");
        _faultline.Write("server.yaml", "nodes: { name: db, command: ./server, ready: output up }\nclients: { command: sleep 9 }\ncheck: none\nfaults: none");
        return _faultline.RunAlone("run", "server.yaml");
    }

    private string Tool(string name, params string[] arguments)
    {
        using var tool = Process.Start(
            new ProcessStartInfo("/usr/bin/" + name, arguments) { WorkingDirectory = _faultline.Folder, RedirectStandardOutput = true })!;
        var output = tool.StandardOutput.ReadToEnd();
        tool.WaitForExit();
        return output;
    }
}
