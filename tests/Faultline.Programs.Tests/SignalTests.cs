namespace Faultline.Programs.Tests;

/// <summary>A signal comes while a program waits in a system call. Each result is what Linux gives.</summary>
public sealed class SignalTests : IDisposable
{
    private readonly Compiler _compiler = new();

    [Theory, Slow]
    [InlineData("fsync(file)", "0", "0 0")]
    [InlineData("read(ends[0], &byte, 1)", "0", "-1 4")]
    [InlineData("read(ends[0], &byte, 1)", "SA_RESTART", "1 0")]
    [InlineData("accept(server, 0, 0)", "0", "-1 4")]
    [InlineData("poll(0, 0, 1000)", "SA_RESTART", "-1 4")]
    [InlineData("usleep(900000)", "SA_RESTART", "-1 4")]
    [InlineData("pause()", "0", "-1 4")]
    [InlineData("waitpid(child, 0, 0)", "0", "-1 4")]
    [InlineData("waitpid(child, 0, 0) == child", "SA_RESTART", "1 0")]
    [InlineData("open(\"/tmp/pipe\", O_RDONLY)", "0", "-1 4")]
    public void Its_handler_runs_once_and_the_next_call_is_unharmed(string call, string flags, string resultAndError)
    {
        var program = _compiler.Compile($$"""
            #include <errno.h>
            #include <fcntl.h>
            #include <poll.h>
            #include <signal.h>
            #include <stdio.h>
            #include <sys/socket.h>
            #include <sys/stat.h>
            #include <sys/time.h>
            #include <sys/wait.h>
            #include <unistd.h>
            static volatile int signals;
            static void count(int signal) { signals++; }
            int main(void) {
              int ends[2], own = getpid(), file = creat("/tmp/file", 0600), server = socket(AF_INET, SOCK_STREAM, 0);
              char byte = 0;
              if (pipe(ends) || mkfifo("/tmp/pipe", 0600) || listen(server, 1) || write(file, &byte, 1) != 1) return 1;
              int child = fork();
              if (!child) return sleep(5) + write(ends[1], &byte, 1);
              sigaction(SIGALRM, &(struct sigaction){ .sa_handler = count, .sa_flags = {{flags}} }, 0);
              setitimer(ITIMER_REAL, &(struct itimerval){ .it_value.tv_usec = 20 }, 0);
              errno = 0;
              int result = {{call}}, error = errno, same = getpid() == own;
              printf("%d %d, %d signal, %s\n", result, error, signals, same ? "unharmed" : "harmed");
            }
            """);

        Assert.Equal($"{resultAndError}, 1 signal, unharmed\n", Compiler.Run(program));
    }

    public void Dispose() => _compiler.Dispose();
}
