using System.Text;
using Faultline.Model.Nodes;
using Faultline.Simulation.Faults;

namespace Faultline.Programs.Tests;

/// <summary>What faults of a disk do to the files of a program, and to the program.</summary>
[Slow]
public sealed class DiskFaultTests
{
    /// <summary>Writes and syncs ten times a second, and ends at the first error.</summary>
    private const string Careful = """
        print("started", round(time.time() % 60))
        with open("file", "ab", 0) as file:
            while True:
                file.write(b"x")
                os.fsync(file.fileno())
                time.sleep(0.1)
        """;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly NodeId[] Struck = [NodeId.Node(1)];

    [Fact]
    public void Disks_that_are_slow_full_or_broken_show_it_to_programs()
    {
        var (result, lines) = Run(
            """
            for second in range(10):
                begun, error = time.time(), ""
                with open("file", "wb", 0) as file:
                    try:
                        file.write(b"x" * 100)
                        os.fsync(file.fileno())
                    except OSError as caught: error = caught.strerror
                print(round(time.time() - begun), error)
                time.sleep(max(0, second + 1 - time.time() % 60))
            """,
            seed: 1,
            new SlowDiskFault { Start = 1.5 * Second, End = 2.5 * Second, Nodes = Struck, Extra = Second },
            new IoErrorFault { Start = 4.5 * Second, End = 5.5 * Second, Nodes = Struck },
            new DiskFullFault { Start = 7.5 * Second, End = 8.5 * Second, Nodes = Struck, Free = 50 });

        Assert.All(result.Effects, static effect => Assert.True(effect.Count > 0));
        Assert.Equal(["0 ", "0 ", "1 ", "0 ", "0 ", "0 Input/output error", "0 ", "0 ", "0 No space left on device", "0 "], lines);
    }

    [Fact]
    public void A_full_disk_refuses_only_what_makes_a_file_longer()
    {
        var (_, lines) = Run(
            """
            file, log = os.open("file", os.O_RDWR | os.O_CREAT), os.open("file", os.O_WRONLY | os.O_APPEND)
            os.posix_fallocate(file, 0, 100)
            time.sleep(2)
            for act in [
                lambda: os.write(file, b"x" * 60), lambda: os.writev(file, [b"x" * 20] * 2), lambda: os.pwrite(file, b"x" * 100, 0),
                lambda: os.posix_fallocate(file, 0, 100), lambda: os.pwrite(file, b"x" * 50, 60),
                lambda: os.write(log, b"x"), lambda: os.pwrite(file, b"x" * 2, 109), lambda: os.posix_fallocate(file, 100, 100),
                lambda: os.pwrite(file, b"x", -1),
            ]:
                try:
                    act()
                    print("done")
                except OSError as error: print(errno.errorcode[error.errno])
            """,
            seed: 1, new DiskFullFault { Start = Second, End = 5 * Second, Nodes = Struck, Free = 10 });

        Assert.Equal(["done", "done", "done", "done", "done", "ENOSPC", "ENOSPC", "ENOSPC", "EINVAL"], lines);
    }

    [Fact]
    public void A_failed_sync_loses_writes_that_no_later_sync_brings_back()
    {
        const string program = """
            with open("file", "wb", 0) as file:
                file.write(b"a")
                os.fsync(file.fileno())
                time.sleep(2)
                file.write(b"b")
                file.write(b"c")
                with contextlib.suppress(OSError): os.fsync(file.fileno())
                changed = round(os.path.getmtime("file") - time.time())
                time.sleep(2)
                file.write(b"d")
                os.fsync(file.fileno())
            print(open("file").read().replace("\0", "0"), changed)
            """;
        var fault = new IoErrorFault { Start = Second, End = 3 * Second, Nodes = Struck };

        var outcomes = Enumerable.Range(1, 12).Select(seed => Run(program, (ulong)seed, fault))
            .Select(static run => (run.Lines.Single(), run.Result.Effects[0][EffectUnit.BytesLost]));

        Assert.Equal([("a00d 0", 2L), ("ab0d 0", 1L), ("abcd 0", 0L)], outcomes.Distinct().OrderByDescending(static outcome => outcome.Item2));
    }

    [Fact]
    public void A_power_loss_leaves_virtual_times_on_files_and_counts_only_written_bytes()
    {
        var (result, lines) = Run(
            """
            if os.path.exists("folder"): print(*(round(os.path.getmtime(name) - time.time()) for name in ["folder", "folder/log", "folder/old"]))
            else:
                os.mkdir("folder")
                for name in ["old", "new"]: open(f"folder/{name}", "w").close()
                os.rename("folder/new", "folder/old")
                with open("folder/log", "wb", 0) as log:
                    for megabytes in range(1, 50): os.posix_fallocate(log.fileno(), 0, megabytes << 20)
                    log.write(b"x" * 10)
            """,
            seed: 1, new PowerLossFault { Start = 4 * Second, End = 5 * Second, Nodes = Struck });

        Assert.Equal(["-5 -5 -5"], lines);
        Assert.Equal(10, result.Effects[0][EffectUnit.BytesLost]);
    }

    [Fact]
    public void A_program_that_ends_after_an_error_of_its_disk_starts_again()
    {
        var (result, lines) = Run(Careful, seed: 1, new IoErrorFault { Start = 2 * Second, End = 3.7 * Second, Nodes = Struck });

        Assert.Equal(["started 0", "started 3", "started 4"], lines);
        Assert.Equal(2, result.Effects[0][EffectUnit.Restarts]);
        Assert.DoesNotContain(result.Exits, static exit => !exit.Host.IsClient);
    }

    [Fact]
    public void A_crash_while_a_program_waits_for_its_next_start_starts_it_once()
    {
        var (_, lines) = Run(
            Careful, seed: 1,
            new DiskFullFault { Start = 2 * Second, End = 2.3 * Second, Nodes = Struck },
            new CrashFault { Start = 2.5 * Second, End = 5 * Second, Nodes = Struck });

        Assert.Equal(["started 0", "started 5"], lines);
    }

    [Fact]
    public void A_program_that_cannot_start_after_an_error_of_its_disk_has_failed()
    {
        var (result, _) = Run(
            "if os.path.exists('file'): sys.exit(7)\n" + Careful, seed: 1,
            new DiskFullFault { Start = 2 * Second, End = 2.5 * Second, Nodes = Struck });

        Assert.Equal(7, Assert.Single(result.Exits).ExitCode);
    }

    /// <summary>Runs Python on one node for twelve seconds.</summary>
    /// <returns>The result, and the lines of its standard output.</returns>
    private static (ProgramResult Result, string[] Lines) Run(string program, ulong seed, params Fault[] faults)
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        var environment = new Dictionary<string, string> { ["PATH"] = Environment.GetEnvironmentVariable("PATH")! };
        var whole = $"import contextlib, errno, os, socket, sys, time\nlistener = socket.create_server(('', 80))\n{program}\ntime.sleep(100)";
        using var output = new MemoryStream();
        var result = ProgramRunner.Run(new ProgramCluster
        {
            Nodes = [new ProgramOptions("python3") { Arguments = ["-uc", whole], Environment = environment, Folder = "/" }],
            Clients = [new ProgramOptions("sleep") { Arguments = ["12"], Environment = environment }],
            Seed = seed,
            Plan = new FaultPlan(faults),
            Output = written =>
            {
                if (!written.IsError) output.Write(written.Content.Span);
            },
        }, TestContext.Current.CancellationToken);
        return (result, Encoding.UTF8.GetString(output.ToArray()).Split('\n', StringSplitOptions.RemoveEmptyEntries));
    }
}
