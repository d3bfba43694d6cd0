using System.Text;
using Faultline.Model.Nodes;
using Faultline.Simulation.Disks;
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
                with open("file", "ab", 0) as file:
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
    public void Statfs_shows_what_a_full_disk_has_left()
    {
        var (_, lines) = Run(
            """
            for size in 0, 8192, 4096, 0:
                with open("file", "ab") as file: file.write(b"x" * size)
                print(os.statvfs(".").f_bavail)
                time.sleep(2)
            """,
            seed: 1, new DiskFullFault { Start = Second, End = 5 * Second, Nodes = Struck, Free = 12288 });

        Assert.Equal(["1048576", "1", "0", "1048576"], lines);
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
    public void A_full_disk_has_no_room_for_a_hole_but_for_what_was_reserved_or_freed()
    {
        var (_, lines) = Run(
            """
            sparse, reserved, old = (os.open(name, os.O_RDWR | os.O_CREAT) for name in ["sparse", "reserved", "old"])
            os.truncate(sparse, 1 << 20)
            ctypes.CDLL(None).fallocate(reserved, 1, ctypes.c_long(0), ctypes.c_long(8192))
            os.write(old, b"x" * 10)
            time.sleep(2)
            print(attempt(os.write, sparse, b"x"), attempt(os.write, reserved, b"x" * 8192), attempt(os.write, reserved, b"x"))
            os.remove("old")
            print(attempt(os.write, reserved, b"x"))
            """,
            seed: 1, new DiskFullFault { Start = Second, End = 5 * Second, Nodes = Struck });

        Assert.Equal(["ENOSPC 8192 ENOSPC", "1"], lines);
    }

    [Fact]
    public void A_failed_sync_is_reported_once_to_each_writer_and_readers_still_see_its_data()
    {
        var (_, lines) = Run(
            """
            one, other = (os.open("file", os.O_WRONLY | os.O_CREAT | os.O_APPEND) for _ in range(2))
            time.sleep(2)
            print(os.write(one, b"a"), os.write(other, b"b"), attempt(os.fsync, one))
            time.sleep(2)
            print(attempt(os.fsync, one), attempt(os.fsync, other), attempt(os.fsync, other), open("file").read())
            """,
            seed: 1, new IoErrorFault { Start = Second, End = 3 * Second, Nodes = Struck });

        Assert.Equal(["1 1 EIO", "None EIO None ab"], lines);
    }

    [Theory]
    [InlineData(DiskOperation.Read, "EIO EIO 1 None b'root'")]
    [InlineData(DiskOperation.Write, "b'a' b'a' EIO None b'root'")]
    public void Reads_and_writes_of_a_hosts_own_files_fail_if_the_fault_names_them(DiskOperation operation, string expected)
    {
        var (_, lines) = Run(
            """
            file = os.open("file", os.O_RDWR | os.O_CREAT)
            os.pwrite(file, b"a", 0)
            time.sleep(2)
            print(attempt(os.read, file, 1), attempt(os.pread, file, 1, 0), attempt(os.write, file, b"b"), attempt(os.fsync, file),
                  open("/etc/passwd", "rb").read(4))
            """,
            seed: 1, new IoErrorFault { Start = Second, End = 3 * Second, Nodes = Struck, Operations = [operation] });

        Assert.Equal([expected], lines);
    }

    [Fact]
    public void A_power_loss_strikes_a_host_that_is_down_and_restarts_the_time_since_boot()
    {
        var (result, lines) = Run(
            """
            if os.path.exists("file"): print(os.path.getsize("file"), round(time.monotonic()))
            else:
                file = os.open("file", os.O_WRONLY | os.O_CREAT)
                os.sync()
                os.posix_fallocate(file, 0, 1 << 20)
                os.write(file, b"x" * 10)
            """,
            seed: 1,
            new CrashFault { Start = 2 * Second, End = 5 * Second, Nodes = Struck },
            new PowerLossFault { Start = 3 * Second, End = 4 * Second, Nodes = Struck, Keeps = Survivors.Nothing });

        Assert.Equal(["0 12"], lines);
        Assert.Equal(10, result.Effects[1][EffectUnit.BytesLost]);
    }

    [Theory]
    [InlineData(SectorDamage.BitFlips, "4096 1 False")]
    [InlineData(SectorDamage.Garbage, "4096 1 False")]
    [InlineData(SectorDamage.Misdirected, "4096 1 False")]
    [InlineData(SectorDamage.Zeros, "4096 1 True")]
    [InlineData(SectorDamage.LostWrite, "4096 1 True")]
    [InlineData(SectorDamage.Cut, "short")]
    public void Corruption_damages_a_file_that_the_program_has_written(SectorDamage damage, string expected)
    {
        var (result, lines) = Run(
            """
            os.mkdir("data")
            sectors = [bytes([number + 1]) * 512 for number in range(8)]
            with open("data/file", "wb", 0) as file:
                for sector in sectors: file.write(sector)
            time.sleep(2)
            now = open("data/file", "rb").read()
            changed = sum(now[number * 512:][:512] != sector for number, sector in enumerate(sectors))
            print("short") if len(now) < 4096 else print(len(now), changed, bytes(512) in now)
            """,
            seed: 1, new DiskCorruptionFault { Start = Second, End = 2 * Second, Nodes = Struck, Damage = damage, File = "file" });

        Assert.Equal([expected], lines);
        Assert.StartsWith("n1: `/data/file`: ", Assert.Single(result.Effects[0].Details), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, "None True")]
    [InlineData(3, "0123 False")]
    public void A_lost_disk_comes_back_empty_or_as_it_was(int? age, string expected)
    {
        var (_, lines) = Run(
            """
            if time.time() % 60 > 1: print(open("data/file").read() if os.path.exists("data") else None, os.path.exists("/etc/group"))
            else:
                os.mkdir("data")
                os.remove("/etc/group")
                for second in range(10):
                    os.write(os.open("data/file", os.O_WRONLY | os.O_CREAT | os.O_APPEND | os.O_SYNC), b"%d" % second)
                    time.sleep(1)
            """,
            seed: 1, new DiskLossFault { Start = 6.5 * Second, End = 8 * Second, Nodes = Struck, Age = age * Second });

        Assert.Equal([expected], lines);
    }

    [Fact]
    public void A_ring_for_input_and_output_is_refused_and_named_once()
    {
        var (result, lines) = Run("for _ in range(2): print(ctypes.CDLL(None, use_errno=True).syscall(425, 1, 0), ctypes.get_errno())", seed: 1);

        Assert.Equal(["-1 1", "-1 1"], lines);
        Assert.Single(result.Differences, static difference => difference.What == "io_uring_setup");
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
        var whole = $"""
            import ctypes, errno, os, socket, sys, time
            def attempt(act, *arguments):
                try: return act(*arguments)
                except OSError as error: return errno.errorcode[error.errno]
            listener = socket.create_server(('', 80))
            {program}
            time.sleep(100)
            """;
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
