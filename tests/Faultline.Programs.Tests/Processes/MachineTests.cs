using Faultline.Model.Nodes;
using Faultline.Simulation.Faults;

namespace Faultline.Programs.Tests.Processes;

/// <summary>What programs learn of their machine, and what the result says where that is not as on Linux.</summary>
public sealed class MachineTests : IDisposable
{
    private readonly Compiler _compiler = new();

    [Fact, Slow]
    public void What_is_missing_or_refused_is_named_once()
    {
        var program = _compiler.Compile("""
            #include <errno.h>
            #include <stdio.h>
            #include <sys/syscall.h>
            #include <unistd.h>
            int main(void) {
              int calls[] = { SYS_userfaultfd, SYS_sethostname, SYS_userfaultfd, 462, 999 };
              for (int i = 0; i < 5; i++) printf("%d ", syscall(calls[i], 0, -1, 0) < 0 ? errno : 0);
            }
            """);

        var (result, output) = Simulated.Run(new ProgramOptions(program));

        Assert.Equal("38 1 38 38 38 ", output);
        Assert.Equal(
            [
                "userfaultfd fails with ENOSYS (program)", "sethostname fails with EPERM (program)",
                "mseal fails with ENOSYS (program)", "system call 999 fails with ENOSYS (program)",
            ],
            ProgramDifferences.Describe([.. result.Differences.Where(static one => !one.IsProbe)]));
    }

    [Fact, Slow]
    public void No_program_gets_a_protection_key()
    {
        var program = _compiler.Compile("""
            #include <errno.h>
            #include <sys/syscall.h>
            #include <unistd.h>
            int main(void) { return syscall(SYS_pkey_alloc, 0, 0) != -1 || errno != ENOSPC; }
            """);

        Assert.Equal(0, Simulated.Run(new ProgramOptions(program)).Result.ExitCode);
    }

    [Fact, Slow]
    public void The_real_machine_does_not_decide_which_pages_are_in_memory()
    {
        var program = _compiler.Compile("""
            #include <errno.h>
            #include <stdio.h>
            #include <sys/mman.h>
            int main(void) {
              unsigned char marks[4] = { 7, 7, 7, 7 };
              char *pages = mmap(0, 3 * 4096, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
              mincore(pages, 2 * 4096 + 1, marks);
              munmap(pages, 3 * 4096);
              int result = mincore(pages, 4096, marks + 3);
              printf("%d%d%d%d %d", marks[0], marks[1], marks[2], marks[3], result < 0 && errno == ENOMEM);
            }
            """);

        Assert.Equal("1117 1", Simulated.Run(new ProgramOptions(program)).Output);
    }

    [Fact]
    public void A_program_does_not_inherit_the_signals_that_the_simulator_ignores()
    {
        var program = new ProgramOptions("grep") { Arguments = ["-E", "^Sig(Blk|Ign)", "/proc/self/status"] };

        Assert.Equal("SigBlk:\t0000000000000000\nSigIgn:\t0000000000000000\n", Simulated.Run(program).Output);
    }

    [Fact]
    public void Many_differences_take_few_lines()
    {
        ProgramDifference[] all =
        [
            .. "abcd".SelectMany(static program => ((string[])["rseq", "mount", "clone3"])
                .Select(what => new ProgramDifference($"{program}", what, "fails"))),
            new("a", "bpf", "fails"), new("a", "acct", "fails"),
        ];

        Assert.Equal(
            ["mount fails (a, b and 2 more)", "2 more: see --json", "no rseq, no clone3 (harmless)"],
            ProgramDifferences.Describe(all, limit: 2));
    }

    [Fact, Slow]
    public void Whoever_waits_for_a_date_follows_a_jump_of_the_clock()
    {
        var program = _compiler.Compile("""
            #include <errno.h>
            #include <semaphore.h>
            #include <stdio.h>
            #include <sys/timerfd.h>
            #include <sys/wait.h>
            #include <unistd.h>
            int main(void) {
              struct timespec began, ended;
              struct itimerspec date = { .it_value.tv_sec = time(0) + 100 };
              long count;
              sem_t never;
              sem_init(&never, 0, 0);
              clock_gettime(CLOCK_MONOTONIC, &began);
              for (int way = 0; way < 5; way++) {
                if (fork()) continue;
                int file = timerfd_create(CLOCK_REALTIME, 0);
                timerfd_settime(file, TFD_TIMER_ABSTIME | (way ? 0 : TFD_TIMER_CANCEL_ON_SET), &date, 0);
                if (way < 2 && read(file, &count, 8) < 0) printf("%s", errno == ECANCELED ? "cancelled " : "failed ");
                if (way == 2) sem_timedwait(&never, &date.it_value);
                if (way == 3) clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &date.it_value, 0);
                if (way == 4) sleep(100);
                clock_gettime(CLOCK_MONOTONIC, &ended);
                return !printf("%ld ", ended.tv_sec - began.tv_sec);
              }
              while (wait(0) > 0) {}
            }
            """);
        var jump = new ClockJumpFault
        {
            Start = TimeSpan.FromSeconds(10),
            End = TimeSpan.FromSeconds(200),
            Jump = TimeSpan.FromSeconds(60),
            Nodes = [NodeId.Client(1)],
        };

        Assert.Equal("cancelled 10 40 40 40 100 ", Simulated.Run(new ProgramOptions(program), faults: jump).Output);
    }

    [Theory, Slow]
    [InlineData(1, "1 1 1 1 1 0 0 1\n")]
    [InlineData(5, "5 5 5 5 5 0-4 0,2-4 1d\n")]
    [InlineData(40, "40 40 40 40 40 0-39 0,2-39 ff,fffffffd\n")]
    public void Each_way_to_count_processors_gives_the_same_number(int count, string expected)
    {
        var program = Simulated.Python("""
            import os, re
            def find(path, pattern): return re.findall(pattern, open(path).read(), re.M)
            print(len(os.sched_getaffinity(0)), os.cpu_count(), os.sysconf("SC_NPROCESSORS_CONF"), end=" ")
            print(len(set(find("/proc/cpuinfo", "^processor.*"))), len(find("/proc/stat", r"^cpu\d+ ")), end=" ")
            os.sched_setaffinity(0, os.sched_getaffinity(0) - {1})
            print(*find("/sys/devices/system/cpu/online", ".+"),
                *find("/proc/self/status", "^Cpus_allowed.*\t(.*)")[::-1])
            """);

        Assert.Equal(expected, Simulated.Run(program with { Processors = new(count) }).Output);
    }

    [Fact, Slow]
    public void Seeds_draw_the_number_of_processors_from_a_range()
    {
        var program = new ProgramOptions("nproc") { Processors = new(2, 3) };

        var seen = Enumerable.Range(1, 8).Select(seed => Simulated.Run(program, (ulong)seed).Output);

        Assert.Equal(["2\n", "3\n"], seen.Distinct().Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("4", 4, 4)]
    [InlineData("1..64", 1, 64)]
    [InlineData("0", 0, 0)]
    [InlineData("65", 0, 0)]
    [InlineData("4..2", 0, 0)]
    [InlineData("1..", 0, 0)]
    [InlineData("1..2..3", 0, 0)]
    public void Processors_are_a_number_or_a_range(string text, int min, int max) =>
        Assert.Equal((min, max), ProcessorCount.TryParse(text, out var count) ? (count.Min, count.Max) : (0, 0));

    public void Dispose() => _compiler.Dispose();
}
