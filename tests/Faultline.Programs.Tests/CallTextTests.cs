namespace Faultline.Programs.Tests;

/// <summary>The list of system calls.</summary>
public sealed class CallTextTests : IDisposable
{
    private readonly Compiler _compiler = new();

    [Fact]
    public void Calls_have_names_paths_and_errors_and_do_not_change_the_run()
    {
        var program = _compiler.Compile("""
            #include <arpa/inet.h>
            #include <fcntl.h>
            #include <signal.h>
            #include <sys/wait.h>
            #include <unistd.h>
            int main() {
                char text[8];
                open("/missing", O_RDONLY);
                int file = open("/tmp/note", O_RDWR | O_CREAT, 0600);
                write(file, "a\"\n", 3);
                lseek(file, 0, SEEK_SET);
                read(file, text, 8);
                struct sockaddr_in to = { AF_INET, htons(80), { htonl(INADDR_LOOPBACK) } };
                connect(socket(AF_INET, SOCK_STREAM, 0), (struct sockaddr *)&to, sizeof to);
                if (!fork()) { sleep(1); raise(SIGUSR1); }
                wait(0);
                pause();
            }
            """, "-w");
        using var calls = new StringWriter();
        var cluster = new ProgramCluster { Clients = [new(program) { HostName = "db" }] };

        var result = ProgramRunner.Run(cluster with { Calls = calls }, TestContext.Current.CancellationToken);

        Assert.Equal(ProgramRunner.Run(cluster, TestContext.Current.CancellationToken).TraceHash, result.TraceHash);
        string[] expected =
        [
            """ db program[2] openat(AT_FDCWD, "/missing", O_RDONLY) = -1 ENOENT""",
            """ db program[2] openat(AT_FDCWD, "/tmp/note", O_RDWR|O_CREAT) = 3""",
            """ db program[2] write(3</tmp/note>, "a\"\n", 3) = 3 #""",
            """ db program[2] read(3</tmp/note>, 8) = 3 "a\"\n""",
            ", 127.0.0.1:80) = -1 ECONNREFUSED\n",
            " db program[2] +++ created process 3 +++\n",
            " db program[3] --- SIGUSR1 ---\n",
            " db program[2] ... wait4(-1) = 3\n",
        ];
        Assert.All(expected, line => Assert.Contains(line, calls.ToString(), StringComparison.Ordinal));
        Assert.Matches(@"\n1\.\d{7} db program\[2\] (pause|ppoll)\(.*\) \.\.\.\n$", calls.ToString());
    }

    public void Dispose() => _compiler.Dispose();
}
