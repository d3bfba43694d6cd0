using System.Diagnostics;
using System.Globalization;
using System.Text;
using Faultline.Model.Nodes;
using Faultline.Simulation.Faults;

namespace Faultline.Programs.Tests;

/// <summary>What programs do to files stays in the run, and is part of it.</summary>
public sealed class SandboxFilesTests
{
    [Fact]
    public void Changed_files_have_the_virtual_time()
    {
        const string program = """
            mkdir new; sleep 60
            echo a > new/written; sleep 60
            cp new/written new/copied; sleep 60
            mv new/copied new/moved; ln -s written new/link; touch -d 2001-02-03 new/old; sleep 60
            touch new/written; truncate -s 0 new/moved
            for i in 1 2 3 4 5 6; do (echo a; echo b > new/piped; echo c) | cat > /dev/null; done
            stat -c '%n %y' new new/*
            """;

        var lines = Shell(program);

        string[] expected =
        [
            "new 2026-01-01 00:04", "new/link 2026-01-01 00:03", "new/moved 2026-01-01 00:04", "new/old 2001-02-03 00:00",
            "new/piped 2026-01-01 00:04", "new/written 2026-01-01 00:04",
        ];
        Assert.Equal(expected, lines.Select(static line => line[..line.LastIndexOf(':')]));
    }

    [Fact]
    public void A_file_that_Python_copies_has_the_virtual_time() => Assert.StartsWith(
        "2026-01-01 00:00", Shell("echo a > one; python3 -c 'import shutil; shutil.copy(\"one\", \"two\")'; stat -c %y two")[0], StringComparison.Ordinal);

    /// <summary>Programs can read such files like others, in parts and from the start again.</summary>
    [Fact]
    public void The_state_of_the_machine_stands_still()
    {
        const string program = """
            cat /proc/stat /proc/meminfo /proc/self/status /proc/self/stat /proc/self/schedstat /proc/pressure/cpu /proc/diskstats
            cat /proc/sys/kernel/random/uuid
            head -n 1 /proc/meminfo
            """;

        var (first, second) = (Shell(program), Shell(program));

        Assert.Equal(first, second);
        Assert.Equal("MemTotal: 8388608 kB", first[^1]);
        Assert.Equal('4', Guid.Parse(first[^2]).ToString()[14]);
    }

    /// <summary>Patroni compares the start of a process with the time in PostgreSQL's file, and started a second server without end.</summary>
    [Fact]
    public void Processes_have_the_virtual_time_of_their_start()
    {
        const string program = """
            sleep 60
            sleep 1000 &
            sleep 30
            start=$(cut -d ' ' -f 22 /proc/$!/stat)
            date -u -d @$(($(sed -n 's/^btime //p' /proc/stat) + start / 100)) '+%F %T'
            echo $(($(cut -d . -f 1 /proc/uptime) - start / 100))
            """;

        Assert.Equal(["2026-01-01 00:01:00", "30"], Shell(program));
    }

    /// <summary>A longer line in the real table once gave a program in Go another run.</summary>
    [Fact]
    public void Each_host_has_the_same_mounts() => Assert.Equal(
        ["1 /", "2 /proc", "3 /dev", "4 /dev/shm", "5 /sys"], Shell("cut -d ' ' -f 1,5 /proc/self/mountinfo"));

    /// <summary>MariaDB takes a log on the disk of <c>/dev/shm</c> for persistent memory.</summary>
    [Fact]
    public void Files_in_memory_have_their_own_disk() => Assert.Equal(
        ["100", "100", "99", "99"], Shell("touch new /dev/shm/new; stat -c %d /tmp new /dev/shm /dev/shm/new"));

    [Fact]
    public void The_user_is_not_root_but_can_become_another_once()
    {
        const string program = """
            id; echo a > new; stat -c %U . new /usr
            setpriv --reuid=5 --regid=6 --clear-groups sh -c 'id -u; setpriv --reuid=0 true 2>/dev/null || echo stays'
            """;

        const string own = "uid=1000(faultline) gid=1000(faultline) groups=1000(faultline)";
        Assert.Equal([own, "faultline", "faultline", "root", "5", "stays"], Shell(program));
    }

    /// <summary>A script that changes to the server's account only as root must find its data either way.</summary>
    [Fact]
    public void The_data_of_a_server_in_the_project_belongs_to_the_user_and_to_that_server()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root can give a file away");
        const string program = """
            stat -c %u data; setpriv --reuid=5 --regid=6 --clear-groups stat -c %u data; chown 7 data; stat -c %u data
            """;

        Assert.Equal(["1000", "5", "7"], Shell(program, before: "mkdir data; chown 5 data"));
    }

    /// <summary>RabbitMQ takes no messages while it seems to use most of the machine's memory.</summary>
    [Fact]
    public void A_process_uses_few_pages_of_memory() => Assert.Equal(["1000"], Shell("cut -d ' ' -f 2 /proc/self/statm"));

    [Fact]
    public void The_table_of_sockets_has_the_simulated_ones()
    {
        const string program = """
            python3 -c '
            import os, socket
            four, six = socket.create_server(("127.0.0.1", 80)), socket.create_server(("", 81), family=socket.AF_INET6)
            for name, server in ("tcp", four), ("tcp6", six):
                (line,) = [line.split() for line in open("/proc/net/" + name)][1:]
                print(line[1], line[3], int(line[9]) == os.fstat(server.fileno()).st_ino)'
            """;

        Assert.Equal(["0100007F:0050 0A True", $"{new string('0', 32)}:0051 0A True"], Shell(program));
    }

    /// <summary>The kernel counts them for the whole machine, so they would differ in each run.</summary>
    [Fact]
    public void Pipes_and_sockets_have_the_same_numbers_in_each_run_and_in_each_place()
    {
        const string program = """
            python3 -c '
            import os, socket
            sockets = socket.create_server(("", 80)), socket.socket(socket.AF_UNIX)
            descriptors = [one.fileno() for one in sockets] + list(os.pipe())
            os.symlink("/proc/self/fd/3", "3")
            if os.fork(): exit(os.wait()[1])
            folder = os.open(f"/proc/{os.getppid()}/fd", os.O_RDONLY)
            for one in descriptors:
                numbers = {os.fstat(one).st_ino, os.stat(f"/dev/fd/{one}").st_ino}
                print(*{os.readlink(f"/proc/self/fd/{one}"), os.readlink(str(one), dir_fd=folder)}, *numbers)
            print(*(open("/proc/net/" + name).readlines()[1].split()[at] for name, at in [("tcp", 9), ("unix", 6)]))
            print(os.readlink("3"))'
            """;

        var lines = Shell(program);

        Assert.Equal(lines, Shell(program));
        var first = int.Parse(lines[0].Split(' ')[1], CultureInfo.InvariantCulture);
        var (unix, pipe) = (first + 1, first + 2);
        Assert.Equal(
            [
                $"socket:[{first}] {first}", $"socket:[{unix}] {unix}", $"pipe:[{pipe}] {pipe}",
                $"pipe:[{pipe}] {pipe}", $"{first} {unix}", "/proc/self/fd/3",
            ],
            lines);
    }

    /// <summary>The kernel names such a file by its real inode number, which ext4 uses again at once.</summary>
    [Fact]
    public void Each_unnamed_file_has_the_next_number()
    {
        var lines = Shell("""
            python3 -c '
            import os
            for _ in range(3):
                file = os.open("/var/tmp", os.O_TMPFILE | os.O_RDWR)
                print(os.fstat(file).st_ino, os.readlink(f"/proc/self/fd/{file}"))
                os.close(file)'
            """);

        var first = int.Parse(lines[0].Split(' ')[0], CultureInfo.InvariantCulture);
        Assert.Equal(Enumerable.Range(first, 3).Select(static one => $"{one} /var/tmp/#{one} (deleted)"), lines);
    }

    /// <summary>MongoDB does not start without that list.</summary>
    [Fact]
    public void A_host_has_two_interfaces() => Assert.Equal(
        ["[(1, 'lo'), (2, 'eth0')]", "10.1.0.1"], Shell("python3 -c 'import socket; print(socket.if_nameindex())'; hostname -I").Select(static line => line.Trim()));

    /// <summary>Redis asks this way whether a connection has been made.</summary>
    [Fact]
    public void A_second_connect_says_why_the_first_one_failed()
    {
        const string program = """
            python3 -c '
            import errno, socket, time
            client = socket.socket()
            client.setblocking(False)
            for _ in range(3):
                print(errno.errorcode[client.connect_ex(("127.0.0.1", 80))])
                time.sleep(1)'
            """;

        Assert.Equal(["EINPROGRESS", "ECONNREFUSED", "EINPROGRESS"], Shell(program));
    }

    [Fact]
    public void Programs_are_in_no_control_group_of_the_terminal() => Assert.Equal(["/"], Shell("cut -d : -f 3 /proc/self/cgroup | sort -u"));

    /// <summary>A program that root starts could else set the real clock, write to disks, and change the kernel.</summary>
    [Fact]
    public void Programs_cannot_reach_the_real_machine()
    {
        const ulong rightsOverFilesAndProcesses = 0xa00465fb;
        const string program = """
            grep CapEff /proc/self/status
            ls /dev
            for file in /proc/sys/kernel/hostname /sys/kernel/profiling; do (: > $file) 2>&1 | grep -c -e Read-only -e denied; done
            """;

        var lines = Shell(program);

        string[] devices =
            ["fd", "full", "null", "ptmx", "pts", "random", "shm", "stderr", "stdin", "stdout", "tty", "urandom", "zero"];
        Assert.Equal([.. devices, "1", "1"], lines.Skip(1));
        var rights = ulong.Parse(lines[0].Split('\t')[1], NumberStyles.HexNumber, CultureInfo.InvariantCulture);
        Assert.Equal(0UL, rights & ~rightsOverFilesAndProcesses);
    }

    /// <summary>A link to an absolute path, as /var/run is one, means another file outside than for the program.</summary>
    [Fact, Slow]
    public void A_power_loss_does_not_change_the_files_of_this_machine()
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        const string program = """
            import os, time
            print(open("link/settings").read(), flush=True)
            while True:
                with open("link/settings.new", "w") as file: file.write("changed")
                os.rename("link/settings.new", "link/settings")
                time.sleep(0.1)
            """;
        var folder = Directory.CreateTempSubdirectory("faultline-files-");
        var (settings, former) = (Path.Combine(folder.FullName, "data", "settings"), Path.Combine(folder.FullName, "data", "settings.new"));
        Directory.CreateDirectory(Path.Combine(folder.FullName, "data"));
        File.WriteAllText(settings, "settings of the user");
        File.WriteAllText(former, "other settings of the user");
        File.CreateSymbolicLink(Path.Combine(folder.FullName, "link"), Path.Combine(folder.FullName, "data"));
        var loss = new PowerLossFault { Start = TimeSpan.FromSeconds(5), End = TimeSpan.FromSeconds(6), Nodes = [NodeId.Node(1)] };

        var result = ProgramRunner.Run(new ProgramCluster
        {
            Nodes =
            [
                new ProgramOptions("python3")
                {
                    Arguments = ["-c", program],
                    Environment = ProgramOptions.ShellVariables,
                    Folder = folder.FullName,
                    ReadyText = "settings",
                },
            ],
            Clients = [new ProgramOptions("sleep") { Arguments = ["10"], Environment = ProgramOptions.ShellVariables }],
            Plan = new FaultPlan([loss]),
        }, TestContext.Current.CancellationToken);

        Assert.True(Assert.Single(result.Effects).Count > 0);
        Assert.Equal(["settings of the user", "other settings of the user"], [File.ReadAllText(settings), File.ReadAllText(former)]);
        folder.Delete(recursive: true);
    }

    /// <summary>Runs a script in an empty folder, after another one has really run there.</summary>
    /// <returns>The lines that it writes.</returns>
    private static string[] Shell(string script, string before = "")
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        using var output = new MemoryStream();
        var folder = Directory.CreateTempSubdirectory("faultline-files-");
        if (before is not "")
        {
            using var real =
                Process.Start(new ProcessStartInfo("sh", ["-c", before]) { WorkingDirectory = folder.FullName })!;
            real.WaitForExit();
        }

        var shell = new ProgramOptions("sh")
        {
            Arguments = ["-c", script],
            Environment = ProgramOptions.ShellVariables,
            Folder = folder.FullName,
        };
        var cluster = new ProgramCluster { Clients = [shell], Output = written => output.Write(written.Content.Span) };
        ProgramRunner.Run(cluster, TestContext.Current.CancellationToken);
        folder.Delete(recursive: true);
        return Encoding.UTF8.GetString(output.ToArray()).Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }
}
