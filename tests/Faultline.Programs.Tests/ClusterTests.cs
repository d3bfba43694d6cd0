using System.Globalization;
using System.Text;
using Faultline.Model.Nodes;
using Faultline.Model.Randomness;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;

namespace Faultline.Programs.Tests;

/// <summary>Programs on several hosts, with faults between and on them.</summary>
[Slow]
public sealed class ClusterTests
{
    /// <summary>Answers each request with its host, the number of requests that it has kept in a file, and its clock.</summary>
    private const string Server = """
        import os, socket, time
        listener = socket.create_server(("", 80))
        print("started", flush=True)
        while True:
            connection, peer = listener.accept()
            with connection:
                connection.recv(100)
                with open("count", "a") as file: file.write("x")
                connection.sendall(f"{socket.gethostname()} {os.path.getsize('count')} {int(time.time())}".encode())
        """;

    /// <summary>Asks each server every second.</summary>
    private const string Client = """
        import socket, sys, time
        for second in range(int(sys.argv[1])):
            for name in sys.argv[2:]:
                try:
                    with socket.create_connection((name, 80), timeout=0.5) as connection:
                        connection.sendall(b"?")
                        print(second, name, connection.recv(100).decode(), flush=True)
                except OSError as error:
                    print(second, name, type(error).__name__, flush=True)
            time.sleep(1)
        """;

    private const long Hour = 3_600;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public void Hosts_have_their_own_names_files_and_addresses()
    {
        var (result, lines) = Run(nodes: 2, "3", "n1", "n2", "10.0.0.2");

        Assert.Equal((ProgramEnd.Exited, 0), (result.End, result.ExitCode));
        Assert.Equal(["0 n1 n1 1", "0 n2 n2 1", "0 10.0.0.2 n2 2", "1 n1 n1 2"], lines.Take(4).Select(WithoutTime));
    }

    /// <summary>Each fault strikes n1 for three seconds, and n2 goes on.</summary>
    [Fact]
    public void Faults_strike_hosts_and_links_and_count_their_effects()
    {
        NodeId[] struck = [NodeId.Node(1)];
        var client = NodeId.Client(1);
        var plan = new FaultPlan(
        [
            new CrashFault { Start = 5 * Second, End = 8 * Second, Nodes = struck },
            new PartitionFault { Start = 15 * Second, End = 18 * Second, Side = struck, Other = [client] },
            new PartitionFault { Start = 25 * Second, End = 28 * Second, Side = struck, Other = [client], OneWay = true },
            new PauseFault { Start = 35 * Second, End = 38 * Second, Nodes = struck },
            new ClockJumpFault { Start = 45 * Second, End = 48 * Second, Nodes = struck, Jump = TimeSpan.FromHours(1) },
            new ClockDriftFault { Start = 55 * Second, End = 58 * Second, Nodes = struck, PerMillion = 1_000_000 },
            new LossFault { Start = 65 * Second, End = 68 * Second, Node = struck[0], Chance = Chance.Always },
            new SlowLinksFault { Start = 75 * Second, End = 78 * Second, Node = struck[0], Chance = Chance.Always, Delay = Second / 10 },
        ]);

        var (result, lines) = Run(2, seed: 3, plan, "80", "n1", "n2");
        var (repeated, same) = Run(2, seed: 3, plan, "80", "n1", "n2");

        Assert.Equal(lines, same);
        Assert.Equal(result.TraceHash, repeated.TraceHash);
        Assert.All(plan.Faults.Zip(result.Effects), static fault => Assert.True(fault.Second.Count > 0, fault.ToString()));
        Assert.Equal(80, lines.Count(static line => line.Contains(" n2 n2 ", StringComparison.Ordinal)));

        // Its files outlive a crash, and while it is paused nobody but the kernel accepts connections.
        Assert.Contains("5 n1 ConnectionRefusedError", lines);
        Assert.Contains("8 n1 n1 6", lines.Select(WithoutTime));
        Assert.InRange(lines.Count(static line => line.EndsWith(" n1 TimeoutError", StringComparison.Ordinal)), 7, 12);
        Assert.InRange(lines.Count(static line => line.Contains(" n1 n1 ", StringComparison.Ordinal) && TimeOf(line) > Hour), 2, 4);
    }

    /// <summary>The server writes two files at the same times, and syncs only one of them.</summary>
    [Fact]
    public void A_power_loss_takes_back_what_was_not_synced()
    {
        const string server = """
            import os, socket, sys, time
            sizes = [os.path.getsize(name) if os.path.exists(name) else 0 for name in ("synced", "lazy")]
            print("sizes", *sizes, os.path.exists("renamed"), flush=True)
            listener = socket.create_server(("", 80))
            open("new", "w").close()
            os.rename("new", "renamed")
            with open("synced", "ab", 0) as synced, open("lazy", "ab", 0) as lazy:
                for number in range(100):
                    lazy.write(b"x" * 100)
                    if number < 10:
                        synced.write(b"x" * 100)
                        os.fsync(synced.fileno())
                    time.sleep(0.1)
            time.sleep(100)
            """;
        NodeId[] struck = [NodeId.Node(1)];

        // The second fault goes on when the run ends.
        var plan = new FaultPlan(
        [
            new PowerLossFault { Start = 5 * Second, End = 6 * Second, Nodes = struck, Keeps = Survivors.Nothing },
            new CrashFault { Start = 10 * Second, End = 30 * Second, Nodes = struck },
        ]);
        string[] Starts(ulong seed)
        {
            using var output = new MemoryStream();
            var result = ProgramRunner.Run(new ProgramCluster
            {
                Nodes = [Python("-c", server)],
                Clients = [Python("-c", Client, "12", "n1")],
                Seed = seed,
                Plan = plan,
                Output = written =>
                {
                    if (!written.Host.IsClient) output.Write(written.Content.Span);
                },
            }, TestContext.Current.CancellationToken);
            Assert.All(result.Effects, static effect => Assert.True(effect.Count > 0));
            return Encoding.UTF8.GetString(output.ToArray()).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        }

        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        string[][] runs = [Starts(1), Starts(1), Starts(2)];

        Assert.Equal(runs[0], runs[1]);
        Assert.All(runs, static lines => Assert.Equal("sizes 0 0 False", lines[0]));
        Assert.All(runs, static lines => Assert.Equal("sizes 1000 0 True", lines[1]));
    }

    /// <summary>Gets the time that the server's clock showed, since the run began.</summary>
    private static long TimeOf(string line) =>
        long.Parse(line[(line.LastIndexOf(' ') + 1)..], CultureInfo.InvariantCulture) - new DateTimeOffset(2026, 1, 1, 0, 0, 0, default).ToUnixTimeSeconds();

    private static ProgramOptions Python(params string[] arguments) => new("python3")
    {
        Arguments = arguments,
        Environment = new Dictionary<string, string> { ["PATH"] = Environment.GetEnvironmentVariable("PATH")! },
        Folder = "/",
    };

    private static string WithoutTime(string line) => line[..line.LastIndexOf(' ')];

    private static (ProgramResult Result, string[] Lines) Run(int nodes, params string[] arguments) =>
        Run(nodes, 1, FaultPlan.Empty, arguments);

    private static (ProgramResult Result, string[] Lines) Run(int nodes, ulong seed, FaultPlan plan, params string[] arguments)
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        using var output = new MemoryStream();
        var cluster = new ProgramCluster
        {
            Nodes = [.. Enumerable.Repeat(Python("-c", Server), nodes)],
            Clients = [Python(["-c", Client, .. arguments])],
            Seed = seed,
            Plan = plan,
            Output = written =>
            {
                if (written.IsError) TestContext.Current.TestOutputHelper?.Write(Encoding.UTF8.GetString(written.Content.Span));
                else if (written.Host.IsClient) output.Write(written.Content.Span);
            },
            Limit = TimeSpan.FromMinutes(5),
        };
        var result = ProgramRunner.Run(cluster, TestContext.Current.CancellationToken);
        return (result, Encoding.UTF8.GetString(output.ToArray()).Split('\n', StringSplitOptions.RemoveEmptyEntries));
    }
}
