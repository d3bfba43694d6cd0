using System.Text.RegularExpressions;

namespace Faultline.Programs.Tests.Descriptors;

/// <summary>Runs many small cases in C natively and simulated. The real kernel says what is right.</summary>
internal static partial class KernelCases
{
    /// <summary>Each case has a process and a folder of its own. <c>R</c> prints a result, or the name of its error.</summary>
    private const string Prelude = """
        #define _GNU_SOURCE
        #include <dirent.h>
        #include <errno.h>
        #include <fcntl.h>
        #include <mqueue.h>
        #include <poll.h>
        #include <pty.h>
        #include <signal.h>
        #include <stdio.h>
        #include <stdlib.h>
        #include <string.h>
        #include <sys/epoll.h>
        #include <sys/eventfd.h>
        #include <sys/file.h>
        #include <sys/inotify.h>
        #include <sys/ioctl.h>
        #include <sys/msg.h>
        #include <sys/random.h>
        #include <sys/resource.h>
        #include <sys/sem.h>
        #include <sys/sendfile.h>
        #include <sys/socket.h>
        #include <sys/stat.h>
        #include <sys/syscall.h>
        #include <sys/sysinfo.h>
        #include <sys/uio.h>
        #include <sys/wait.h>
        #include <unistd.h>
        #define CASE(name) static void name(void)
        #define R(call) ({ long r_ = (call); r_ < 0 ? printf(" %s", strerrorname_np(errno)) : printf(" %ld", r_); r_; })
        #define CHILD(...) ({ int c_ = fork(); if (!c_) { __VA_ARGS__; _exit(0); } c_; })
        static char big[3 << 20];
        static int p[2], q[2];
        static void nothing(int signal) {}
        static int asleep(int process) {
          char path[32], text[200];
          sprintf(path, "/proc/%d/stat", process);
          for (;; usleep(1000)) {
            int file = open(path, O_RDONLY);
            text[read(file, text, sizeof text - 1)] = 0;
            close(file);
            if (strchr("SZ", strrchr(text, ')')[2])) return process;
          }
        }
        static void join(int child) { int status; waitpid(child, &status, 0); if (status) printf(" status %d", status); }
        static void handle(int flags) { sigaction(SIGUSR1, &(struct sigaction){ .sa_handler = nothing, .sa_flags = flags }, 0); }
        static void interrupt(int child) { kill(asleep(child), SIGUSR1); join(child); }
        static int ready(int file) { struct pollfd one = { file, -1 }; poll(&one, 1, 0); return one.revents & 0x3f; }
        static int unread(int file) { int count = -1; return ioctl(file, FIONREAD, &count) ?: count; }
        static int watch(int list, int file, unsigned events) {
          return epoll_ctl(list, EPOLL_CTL_ADD, file, &(struct epoll_event){ events, { .fd = file } });
        }
        static void take(int list, int most, int time) {
          struct epoll_event got[8];
          for (int i = 0, count = R(epoll_wait(list, got, most, time)); i < count; i++) printf(",%d:%x", got[i].data.fd, got[i].events);
        }
        static int create(char *name, char *text) {
          int file = open(name, O_RDWR | O_CREAT | O_TRUNC, 0600);
          pwrite(file, text, strlen(text), 0);
          return file;
        }
        static void show(int file) { char text[64] = ""; R(read(file, text, 63)); printf(" '%s'", text); }
        static void run(char *name, void (*body)(void)) {
          char folder[] = "/tmp/faultline-case-XXXXXX";
          printf("%s:", name);
          chdir(mkdtemp(folder));
          join(CHILD(closefrom(3); signal(SIGPIPE, SIG_DFL); alarm(100); body()));
          DIR *entries = opendir(".");
          for (struct dirent *entry; (entry = readdir(entries));) remove(entry->d_name);
          closedir(entries);
          rmdir(folder);
          puts("");
        }

        """;

    /// <summary>Asserts that all cases print the same, and end well, natively and with several seeds.</summary>
    public static void AssertSame(string cases)
    {
        using var compiler = new Compiler();
        var calls = Names().Matches(cases).Select(static name => $"run(\"{name}\", {name});").ToList();
        var main = $"int main(void) {{ setbuf(stdout, 0); {string.Concat(calls)} }}";
        var program = compiler.Compile(Prelude + cases + main, "-O0", "-w");

        var native = Compiler.RunNatively(program);

        Assert.Equal(calls.Count, native.Count(static letter => letter == '\n'));
        Assert.DoesNotContain(" status ", native, StringComparison.Ordinal);
        foreach (var seed in (ulong[])[1, 2, 3])
        {
            var simulated = Compiler.Run(program, seed);
            var pairs = native.Split('\n').Zip(simulated.Split('\n')).Where(static pair => pair.First != pair.Second);
            Assert.True(
                native == simulated,
                string.Concat(pairs.Select(pair => $"\nLinux:  {pair.First}\nseed {seed}: {pair.Second}")));
        }
    }

    [GeneratedRegex(@"(?<=CASE\()\w+")]
    private static partial Regex Names();
}
