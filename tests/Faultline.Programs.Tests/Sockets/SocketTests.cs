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
        from socket import *
        s = create_server(("", 7)); c = s.accept()[0]
        try:
            while c.send(c.recv(9)): pass
        except OSError: pass
        s.accept()
        """;

    private static readonly string Cases = Path.Combine(Checkout.Root, "tests/Faultline.Programs.Tests/Sockets/cases.py");
    private static readonly NodeId[] Client = [NodeId.Client(1)];
    private static readonly TimeSpan Start = TimeSpan.FromSeconds(10), End = TimeSpan.FromSeconds(40);

    [Fact]
    public void Linux_and_the_simulator_pass_the_same_cases()
    {
        Assert.Equal("done\n", Simulate(File.ReadAllText(Cases)));
        using var process = Process.Start(new ProcessStartInfo(Python, [Cases]) { RedirectStandardOutput = true })!;
        Assert.Equal("done\n", process.StandardOutput.ReadToEnd());
    }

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
    public void A_reset_strikes_a_program() =>
        Assert.Equal("ConnectionResetError\n", AskAfterRest(new ConnectionResetFault { Start = Start, End = End, Nodes = Client }));

    [Theory]
    [InlineData(5, "TimeoutError\n"), InlineData(25, "answered\n")]
    public void An_idle_timeout_strikes_a_program_that_rests_for_longer(int after, string expected) => Assert.Equal(
        expected,
        AskAfterRest(new IdleTimeoutFault { Start = Start, End = End, Nodes = Client, After = TimeSpan.FromSeconds(after) }));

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
