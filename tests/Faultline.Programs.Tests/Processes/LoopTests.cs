namespace Faultline.Programs.Tests.Processes;

/// <summary>Threads in loops without system calls must not hold virtual time.</summary>
[Slow]
public sealed class LoopTests : IDisposable
{
    private readonly Compiler _compiler = new();

    [Fact]
    public void A_timeout_on_an_endless_loop_fires_in_the_same_way_in_each_run()
    {
        var program = Simulated.Python("""
            import subprocess, time
            try:
                subprocess.call(["/usr/bin/python3", "-Sc", "while True: pass"], timeout=10)
            except subprocess.TimeoutExpired:
                print(time.time_ns())
            """);

        var (result, output) = Simulated.Run(program);

        Assert.StartsWith("1767225610", output, StringComparison.Ordinal);
        Assert.Null(result.Warning);
        Assert.Equal(result.TraceHash, Simulated.Run(program).Result.TraceHash);
    }

    [Fact]
    public void A_thread_that_waits_in_a_loop_for_an_hour_sees_a_change_soon()
    {
        var program = _compiler.Compile("""
            #include <pthread.h>
            #include <unistd.h>
            static volatile int isSet;
            static void *set(void *unused) { usleep(3600500000); isSet = 1; return 0; }
            int main(void) { pthread_t other; pthread_create(&other, 0, set, 0); while (!isSet) {} }
            """);

        var (result, _) = Simulated.Run(new ProgramOptions(program));

        Assert.Equal((0, null), (result.ExitCode, result.Warning));
        Assert.InRange(result.VirtualTime.TotalSeconds, 3600.5, 3600.52);
    }

    /// <summary>The loop has its lock nearly all the time, so it is held with it, as Go's scheduler can be.</summary>
    [Fact]
    public void A_loop_that_is_held_with_a_lock_lets_others_get_it()
    {
        var program = _compiler.Compile("""
            #include <pthread.h>
            #include <unistd.h>
            static volatile int count;
            static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
            static int look(void) { for (volatile int i = 0; i < 70; i++) {} return count; }
            static void *add(void *unused) {
              for (int i = 0; i < 8; i++) usleep(1), pthread_mutex_lock(&lock), count++, pthread_mutex_unlock(&lock);
            }
            int main(void) {
              pthread_t other; pthread_create(&other, 0, add, 0);
              for (int seen = 0; seen < 8; pthread_mutex_unlock(&lock)) pthread_mutex_lock(&lock), seen = look();
            }
            """);

        var (result, _) = Simulated.Run(new ProgramOptions(program));

        Assert.Equal((0, null), (result.ExitCode, result.Warning));
        Assert.InRange(result.VirtualTime.TotalMilliseconds, 0, 6);
    }

    [Fact]
    public void Benchmarks_end_after_few_rounds_and_many_timestamps_lose_little_time()
    {
        var program = _compiler.Compile("""
            #include <time.h>
            #include <unistd.h>
            static double now(void) {
              struct timespec t;
              clock_gettime(CLOCK_MONOTONIC, &t);
              return t.tv_sec + t.tv_nsec / 1e9;
            }
            static int rounds(void) {
              int count = 0;
              usleep(1000);
              for (double end = now() + 0.5; now() < end;) count++;
              return count;
            }
            int main(void) {
              if (rounds() > 40000) return 1;
              if (rounds() > 1000) return 2;
              double start = now();
              for (int i = 0; i < 100000; i++) now();
              return now() - start > 3 ? 3 : 0;
            }
            """);

        Assert.Equal(0, Simulated.Run(new ProgramOptions(program)).Result.ExitCode);
    }

    /// <summary>A thread stops only after 1,000 readings, which take 3 ms. Erlang waits in this way.</summary>
    [Fact]
    public void A_thread_that_reads_the_clock_in_a_loop_gives_way_at_each_stop()
    {
        var program = _compiler.Compile("""
            #include <pthread.h>
            #include <semaphore.h>
            #include <time.h>
            static volatile int answers;
            static sem_t asked;
            static void *answer(void *unused) { for (;;) { sem_wait(&asked); answers++; } }
            int main(void) {
              pthread_t other; struct timespec now;
              sem_init(&asked, 0, 0); pthread_create(&other, 0, answer, 0);
              for (int i = 0; i < 100; i++)
                for (sem_post(&asked); answers == i;) clock_gettime(CLOCK_MONOTONIC, &now);
            }
            """);

        var (result, _) = Simulated.Run(new ProgramOptions(program));

        Assert.Equal((0, null), (result.ExitCode, result.Warning));
        Assert.InRange(result.VirtualTime.TotalSeconds, 0, 1);
    }

    /// <summary>The ordinary registers of these loops repeat, but they do not wait.</summary>
    [Fact]
    public void A_computation_that_counts_only_in_memory_or_with_fractions_takes_no_time()
    {
        var program = _compiler.Compile("""
            static struct { long first, count[3]; } state = { .count[2] = 2e8 };
            static __thread long own = 2e8;
            int main(void) {
              for (double x = 1; x < 2e8; x += 1.5) {}
            #ifdef __x86_64__
              asm volatile("1: subq $256, %0; jg 1b" : "+m"(*({ state.first = 5e10; &state.first; })));
              asm volatile("1: subq $256, 8(%0, %1, 8); jg 1b"
                  :: "r"(({ state.count[2] = 5e10; &state; })), "r"(2L) : "memory");
              asm volatile("1: subq $256, %0; jg 1b" : "+m"(*({ own = 5e10; &own; })));
            #endif
            }
            """);

        var (result, _) = Simulated.Run(new ProgramOptions(program));

        Assert.Equal((0, null), (result.ExitCode, result.Warning));
        Assert.InRange(result.VirtualTime.TotalSeconds, 0, 0.01);
    }

    [Fact]
    public void A_computing_thread_hands_over_Pythons_lock_and_the_result_names_it()
    {
        var (result, output) = Simulated.Run(Simulated.Python("""
            import threading, time
            def count():
                rounds = 0
                while not done: rounds += 1
            done = False
            thread = threading.Thread(target=count)
            thread.start()
            for _ in range(3): time.sleep(0.05)
            done = True
            thread.join()
            print("joined")
            """));

        Assert.Equal("joined\n", output);
        Assert.Equal(["python3"], result.Unrepeatable);
        Assert.Matches(
            """reproducible: python3 on c1 \(thread \d+, "python3", at \S+\+0x[0-9a-f]+\)""", result.Warning);
    }

    public void Dispose() => _compiler.Dispose();
}
