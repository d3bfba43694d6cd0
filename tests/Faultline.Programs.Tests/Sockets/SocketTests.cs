using System.Diagnostics;
using System.Text;
using Faultline.Model.Nodes;
using Faultline.Simulation.Faults;

namespace Faultline.Programs.Tests.Sockets;

[Slow]
public sealed class SocketTests
{
    private const string Python = "/usr/bin/python3";

    private const string Echo = """
        import os
        from socket import *
        u = socket(AF_INET, SOCK_DGRAM); u.bind(("", 7)); u.setsockopt(IPPROTO_IP, 12, 1)  # IP_RECVTTL
        u.setsockopt(IPPROTO_IP, IP_ADD_MEMBERSHIP, inet_aton("239.1.2.3") + bytes(4))
        if os.fork() == 0:
            while True:
                text, [(_, _, hops)], _, sender = u.recvmsg(99, 99)
                u.sendto(b"%b %d" % (text, hops[0]), sender)
        s = create_server(("", 7)); c = s.accept()[0]
        try:
            while c.send(c.recv(9)): pass
        except OSError: pass
        s.accept()
        """;

    /// <summary>Gives a network namespace, which has no way out, the interfaces of a simulated client.</summary>
    private const string Interfaces = """
        PATH=$PATH:/usr/sbin; ip link set lo up && echo 1 > /proc/sys/net/ipv6/conf/default/disable_ipv6 &&
        ip link add eth0 index 2 address 02:00:0a:01:00:01 type veth peer name other index 3 &&
        ip link set other up && ip link set eth0 up && ip addr add 10.1.0.1/8 brd + dev eth0 &&
        ip route add 224.0.0.0/4 dev eth0 && until ip link show eth0 | grep -q "state UP"; do sleep 0.1; done
        """;

    private static readonly string Cases =
        Path.Combine(Checkout.Root, "tests/Faultline.Programs.Tests/Sockets/cases.py");
    private static readonly NodeId[] Client = [NodeId.Client(1)];
    private static readonly TimeSpan Start = TimeSpan.FromSeconds(10), End = TimeSpan.FromSeconds(40);

    [Fact]
    public void Linux_and_the_simulator_give_the_same_answers()
    {
        Assert.SkipUnless(File.Exists(Python) && File.Exists("/usr/bin/unshare"), "python3 or unshare is missing");
        string[] words = ["-rn", "sh", "-c", $"{Interfaces} && exec {Python} -u \"$0\" 2>&1", Cases];
        using var process = Process.Start(new ProcessStartInfo("unshare", words) { RedirectStandardOutput = true })!;
        var native = process.StandardOutput.ReadToEnd();
        Assert.SkipWhen(native.Length == 0, "namespaces or ip are missing");

        Assert.EndsWith("done\n", native, StringComparison.Ordinal);
        Assert.DoesNotContain("FAILED", native, StringComparison.Ordinal);
        Assert.Equal(native, Simulate(File.ReadAllText(Cases)));
    }

    [Fact]
    public void Groups_and_refusals_reach_other_hosts() => Assert.Equal(
        "b'group 1' 10.0.0.1\nb'all 64' 10.0.0.1\nnot joined\nnot sent\n6 refusals, then 1\n",
        Simulate(
            """
            import time
            from socket import *
            s = socket(AF_INET, SOCK_DGRAM); s.settimeout(1); s.setsockopt(SOL_SOCKET, SO_BROADCAST, 1)
            def ask(text, name):
                s.sendto(text.encode(), (name, 7))
                try: answer, (sender, _) = s.recvfrom(99); print(answer, sender)
                except TimeoutError: print(text)
            ask("group", "239.1.2.3"); ask("all", "255.255.255.255"); ask("not joined", "239.1.2.4")
            s.setsockopt(IPPROTO_IP, IP_MULTICAST_TTL, 0); ask("not sent", "239.1.2.3")
            def refused():
                s.send(b"x")
                try: s.recv(1)
                except OSError as e: return isinstance(e, ConnectionRefusedError)
            s.connect(("n1", 9)); s.settimeout(0.05)
            print(sum(refused() for _ in range(9)), "refusals, then", time.sleep(1) or int(refused()))
            """));

    [Fact]
    public void The_name_server_answers_over_tcp_and_leaves_its_port_free() => Assert.Equal(
        "('127.0.0.11', 53) [10, 0, 0, 1] [10, 0, 0, 1] b''\n",
        Simulate(
            """
            from socket import *
            own = create_server(("", 53)); s = create_connection(("127.0.0.11", 53)); peer = s.getpeername()
            questions = 2 * b"\0\x14id\1\0\0\1\0\0\0\0\0\0\2n1\0\0\1\0\1"
            s.send(questions[:9]); s.send(questions[9:])
            def answer(): return list(s.recv(s.recv(2)[1])[-4:])
            print(peer, answer(), answer(), s.shutdown(SHUT_WR) or s.recv(1))
            """));

    [Fact]
    public void A_host_starts_again_after_it_has_lost_power_with_descriptors_on_their_way() => Assert.Equal(
        "passed\npassed\n",
        Simulate(
            """
            import fcntl, os, time
            from socket import *
            file = os.open("/tmp/lock", os.O_CREAT); fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            s = create_server(("", 8)); a, b = socketpair(); send_fds(a, [b"x"], [file, s.fileno()])
            print("passed"); time.sleep(999)
            """,
            new PowerLossFault { Start = Start, End = End, Nodes = Client }));

    [Fact]
    public void Names_fail_at_once_if_unknown_and_for_a_while_in_an_outage() => Assert.Equal(
        "10.0.0.1 EAI_NONAME [10, 0, 0, 1] True\nEAI_AGAIN\n10.0.0.1\n",
        Simulate(
            """
            import time
            from socket import *
            def find(name):
                try: return getaddrinfo(name, 7)[0][4][0]
                except gaierror as e: return {EAI_NONAME: "EAI_NONAME", EAI_AGAIN: "EAI_AGAIN"}[e.errno]
            s = socket(AF_INET, SOCK_DGRAM); start = time.time()
            s.sendto(b"id\1\0\0\1\0\0\0\0\0\0\2n1\0\0\1\0\1", ("127.0.0.11", 53))
            print(find("n1"), find("nobody"), list(s.recv(99)[-4:]), time.time() - start < 1)
            time.sleep(20); print(find("n1")); time.sleep(30); print(find("n1"))
            """,
            new DnsOutageFault { Start = Start, End = End, Nodes = Client }));

    [Fact]
    public void A_reset_strikes_a_program() => Assert.Equal(
        "ConnectionResetError\n",
        AskAfterRest(new ConnectionResetFault { Start = Start, End = End, Nodes = Client }));

    [Theory]
    [InlineData(5, "TimeoutError\n"), InlineData(25, "answered\n")]
    public void An_idle_timeout_strikes_a_program_that_rests_for_longer(int after, string expected) => Assert.Equal(
        expected,
        AskAfterRest(new IdleTimeoutFault
        {
            Start = Start,
            End = End,
            Nodes = Client,
            After = TimeSpan.FromSeconds(after),
        }));

    private static string AskAfterRest(Fault fault) => Simulate(
        """
        import socket, time
        c = socket.create_connection(("n1", 7), 5); c.send(b"a"); c.recv(1); time.sleep(20)
        try: c.send(b"b"); c.recv(1); print("answered")
        except OSError as e: print(type(e).__name__)
        """,
        fault);

    private static string Simulate(string script, params Fault[] faults)
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        Assert.SkipUnless(File.Exists(Python), "python3 is not installed");
        var output = new StringBuilder();
        var cluster = new ProgramCluster
        {
            Nodes = [new ProgramOptions(Python) { Arguments = ["-c", Echo], ReadyPort = 7 }],
            Clients = [new ProgramOptions(Python) { Arguments = ["-uc", script] }],
            Plan = new FaultPlan([.. faults]),
            Limit = TimeSpan.FromSeconds(100),
            Output = written => output.Append(Encoding.UTF8.GetString(written.Content.Span)),
        };
        ProgramRunner.Run(cluster, TestContext.Current.CancellationToken);
        return output.ToString();
    }
}
