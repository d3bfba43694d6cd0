using System.Diagnostics;
using Faultline.Programs;

namespace Faultline.Cli.Tests;

/// <summary>Programs in the simulator under the rules of Docker's default profile: no namespaces, no mounts, no fixed addresses.</summary>
[Slow]
public sealed class ContainerTests : IDisposable
{
    internal static readonly string[] Inside = ["/usr/bin/python3", Path.Combine(Checkout.Root, "eng/as-in-docker")];

    private readonly Faultline _faultline = new();

    public ContainerTests()
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        Assert.SkipUnless(File.Exists(Inside[0]), "python3 is not installed");
    }

    [Fact]
    public void The_doctor_says_what_differs_and_strangers_code_is_refused()
    {
        var doctor = _faultline.RunBehind(Inside, "doctor");

        Assert.Equal(0, doctor.ExitCode);
        Assert.Contains("allows no namespaces", doctor.Output, StringComparison.Ordinal);
        _faultline.RunBehind(Inside, "grade", "exercise.yaml", "--bin", "true").IsBadInput("this machine cannot enclose solutions");
    }

    [Fact]
    public void Addresses_and_numbers_are_the_same_in_each_run() => AssertRepeats("/usr/bin/python3", "-c", """
        import ctypes, mmap, os, signal, socket, subprocess, threading
        open("new", "w").close()
        grown = mmap.mmap(-1, 4096)
        grown.resize(1 << 20)
        libc = ctypes.CDLL(None)
        libc.sbrk.restype = ctypes.c_void_p
        print(id(os), libc.sbrk(0), ctypes.addressof(ctypes.c_char.from_buffer(grown)), ctypes.c_void_p.in_dll(libc, "__libc_stack_end"))
        print(os.getpid(), os.getppid(), os.stat("new").st_ino, socket.gethostname(), os.readlink("/proc/self"), open("/proc/self/stat").read()[:40])
        thread = threading.Thread(target=lambda: print(threading.get_native_id()))
        thread.start()
        thread.join()
        child = subprocess.Popen(["sleep", "100"])
        child.terminate()
        print(sorted(os.listdir("/proc")), os.listdir("/proc/self/task"), os.stat("stat", dir_fd=os.open(f"/proc/{child.pid}", 0)).st_size, len(os.listdir("/dev")))
        assert os.wait() == (child.pid, signal.SIGTERM)
        print(child.pid, libc.shmget(7, 4096, 0o1600), libc.shmget(7, 0, 0))
        """);

    [Fact]
    public void Needless_calls_fail_as_in_Linux_and_a_name_need_not_be_Unicode() =>
        AssertRepeats("/usr/bin/python3", "-c", """
        import errno, os
        def error(call, *arguments):
            try: call(*arguments)
            except OSError as failure: return errno.errorcode[failure.errno]
        found = error(os.chown, "none", 1, 1), error(os.fchown, 99, 1, 1)
        found += error(os.fsync, 99), error(os.fsync, os.pipe()[0])
        found += error(os.fchown, os.open(".", os.O_PATH), 1, 1), error(os.fchown, -100, 1, 1)
        assert found == ("ENOENT", "EBADF", "EBADF", "EINVAL", "EBADF", "EBADF"), found
        os.symlink(b"\xfe", b"\xff")
        assert (os.listdir(b"."), os.readlink(b"\xff")) == ([b"\xff"], b"\xfe")
        print(found)
        """);

    [Fact]
    public void Node_repeats() => AssertRepeats("node", "-e", "setTimeout(() => console.log(Math.random(), process.pid, new Date()), 60000)");

    [Fact]
    public void Java_repeats() => AssertRepeats("java", _faultline.Write(
        "Main.java", "class Main { public static void main(String[] words) { new Thread(() -> System.out.println(new Object())).start(); } }"));

    /// <summary>The same script must do the same where the kernel keeps the files.</summary>
    [Fact]
    public void Programs_change_only_their_own_copies_of_files()
    {
        const string script = """
            exec 2>&1
            echo more >> kept; chmod 600 kept; mv moved inner/here; rm inner/gone; echo new > link/new; ln kept same; truncate -s 2 cut
            echo through > /proc/self/cwd/inner/../through; mkdir -p a/b; mv a c; rmdir inner; mv empty other; touch -d 2001-02-03 dated
            printf '#!/bin/sh\necho $0 $(pwd)' > c/script; chmod +x c/script; (cd c; ./script); echo private > /dev/shm/faultline-test
            cat kept same cut inner/* through /dev/shm/*; stat -c '%a %h' kept; date -r dated +%F; find . | sort; /bin/echo /usr/bin/echo; ls /dev
            """;
        Directory.CreateDirectory(_faultline.PathOf("inner"));
        Directory.CreateDirectory(_faultline.PathOf("empty"));
        Directory.CreateSymbolicLink(_faultline.PathOf("link"), _faultline.PathOf("inner"));
        foreach (var name in (string[])["kept", "moved", "cut", "dated", "inner/gone", "inner/stays"]) _faultline.Write(name, name + "\n");
        var before = Files();

        var output = _faultline.RunBehind(Inside, "run", "--", "sh", "-c", script).Output;

        Assert.Equal(before, Files());
        Assert.False(File.Exists("/dev/shm/faultline-test"));
        Assert.Contains(
            "./script /simulation/4/3/2/1/project/c\n"
                + "kept\nmore\nkept\nmore\ncumoved\nnew\ninner/stays\nthrough\nprivate\n600 2\n2001-02-03\n",
            output, StringComparison.Ordinal);
        Assert.Equal(_faultline.RunAlone("run", "--", "sh", "-c", script).Output, output);

        string[] Files() =>
        [
            .. new DirectoryInfo(_faultline.Folder).EnumerateFileSystemInfos("*", SearchOption.AllDirectories)
                .Select(static entry => $"{entry.FullName} {entry.UnixFileMode} {entry.LastWriteTimeUtc.Ticks} {(entry as FileInfo)?.Length}").Order(StringComparer.Ordinal),
        ];
    }

    [Fact]
    public void A_number_of_this_machine_means_no_process()
    {
        using var other = Process.Start("sleep", "600");

        var output = _faultline.RunBehind(Inside, "run", "--", "sh", "-c", $"kill {other.Id} 2>&1; ls /proc/{other.Id} 2>&1").Output;

        var hasSurvived = !other.HasExited;
        other.Kill();
        Assert.True(hasSurvived);
        Assert.Contains("No such process", output, StringComparison.Ordinal);
        Assert.Contains("No such file", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Nothing_is_left_when_the_simulator_is_killed()
    {
        var cancellation = TestContext.Current.CancellationToken;
        var start = _faultline.StartBehind(Inside, "run", "--", "sh", "-c", "echo a > written; chmod 0 .; echo started; while :; do :; done");
        var scratch = start.Environment["TMPDIR"] = Directory.CreateDirectory(_faultline.PathOf("scratch")).FullName;
        using var simulator = Process.Start(start)!;
        Assert.Equal("started", await simulator.StandardOutput.ReadLineAsync(cancellation));
        Assert.NotEmpty(Directory.GetDirectories(scratch));

        simulator.Kill();

        for (var tries = 0; tries < 1200 && Directory.GetDirectories(scratch).Length > 0; tries++) await Task.Delay(50, cancellation);
        Assert.Empty(Directory.GetDirectories(scratch));
    }

    /// <summary>In a terminal it would wait for ever.</summary>
    [Fact]
    public void The_first_process_of_a_container_names_the_remedy()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess && MachineCheck.Result.RemedyForNamespaces is null, "only root can be the first process");

        _faultline.RunBehind(["unshare", "--pid", "--fork", "--mount-proc"], "run", "--", "date").IsBadInput("add `--init` to `docker run`");
    }

    public void Dispose() => _faultline.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_host_has_its_files_beside_those_of_the_project_also_after_it_has_lost_its_disk(bool isEmulated)
    {
        Directory.CreateDirectory(_faultline.PathOf("conf"));
        _faultline.Write("conf/old", "old\n");
        _faultline.Write("own", "real\n");
        _faultline.Write("hosts.yaml", """
            nodes:
              command: echo $(cat conf/* own deep/er/file); echo changed >own; sleep 99
              ready: started
              files: { conf/new: "{name}\n", own: "mine\n", deep/er/file: 7 }
            clients: { command: sleep 4 }
            check: none
            faults: [{ kind: disk-loss, start: 1s, end: 2s, nodes: [n1] }]
            """);

        var run = _faultline.RunBehind(isEmulated ? Inside : ["env"], "run", "hosts.yaml", "--out", "out");

        Assert.True(run.ExitCode == 0, run.Output + run.Errors);
        var log = File.ReadAllLines(_faultline.PathOf("out", "n1.log"));
        Assert.Equal(2, log.Count(static line => line.EndsWith(" n1 old mine 7", StringComparison.Ordinal)));
        Assert.Equal("real\n", File.ReadAllText(_faultline.PathOf("own")));
        Assert.False(Path.Exists(_faultline.PathOf("conf", "new")));
    }

    private void AssertRepeats(params string[] program)
    {
        var first = _faultline.RunBehind(Inside, ["run", "--", .. program]);
        Assert.SkipWhen(first.ExitCode == 2 && !Path.IsPathRooted(program[0]) && _faultline.RunAlone("run", "--", program[0], "--version").ExitCode == 2, first.Errors);
        var second = _faultline.RunBehind(Inside, ["run", "--", .. program]);

        Assert.True(first is { ExitCode: 0, Output.Length: > 0 }, first.Errors);
        Assert.Equal((first.Output, first.Errors.Split("hash")[1]), (second.Output, second.Errors.Split("hash")[1]));
    }
}
