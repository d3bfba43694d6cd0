using System.Collections.Concurrent;

using Faultline.Testing.Hosts;

namespace Faultline.Testing.Tests.Driving;

/// <summary>
/// Code that blocks a thread continues as on a machine with many threads: in virtual time, one thread at a time, the same in each process.
/// </summary>
[Slow]
public sealed class BlockingTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    /// <summary>The actions of a host, which depend on the seed.</summary>
    private static readonly Func<SimulatedHost, Task>[] Codes =
    [
        static host => WaitForTasksAsync(),
        static host =>
        {
            Thread.Sleep(90_000);
            Assert.Equal(TimeSpan.FromSeconds(90), host.Simulation.Now);
            return Task.CompletedTask;
        },
        static host => WaitForSignalsAsync(),
        static host => WaitForLocksAsync(),
        static host => WaitForItemsAsync(),
        static async host =>
        {
            // As schedulers and exporters do.
            var runs = 0;
            new Thread(() =>
            {
                while (runs < 30)
                {
                    Thread.Sleep(60_000);
                    runs++;
                }
            }).Start();
            await Task.Delay(TimeSpan.FromMinutes(20.5));
            Assert.Equal(20, runs);
            await Task.Delay(TimeSpan.FromMinutes(20));
        },
        static host =>
        {
            Assert.True(GC.GetTotalMemory(forceFullCollection: true) > 0);
            return Task.CompletedTask;
        },
        static async host =>
        {
            // Task.Delay rounds down to whole milliseconds, so less than one is none.
            var due = host.Time.GetUtcNow() + TimeSpan.FromMilliseconds(1.5);
            while (due - host.Time.GetUtcNow() is { Ticks: > 0 } left) await Task.Delay(left, host.Time);
        },
    ];

    [Fact]
    public Task Waits_of_all_kinds_end_and_two_processes_do_the_same() => Simulation.CheckAsync(
        static async simulation =>
        {
            var done = false;
            simulation.AddHost("host", async host =>
            {
                await Codes[(simulation.Options.Seed - 1) % (ulong)Codes.Length](host);
                done = true;
            });
            await simulation.Delay(TimeSpan.FromMinutes(50));
            Assert.True(done);
        },
        seeds: Codes.Length, twice: true);

    [Fact]
    public async Task A_true_deadlock_tells_where_all_threads_are_blocked()
    {
        var failed = await OneRun.FailsAsync(static async simulation =>
        {
            simulation.AddHost("host", static async _ =>
            {
                await Task.Yield();
                BlockOn(new TaskCompletionSource().Task);
            });
            simulation.AddHost("other", static _ =>
            {
                new Thread(static () => TakeFrom(new SemaphoreSlim(0))) { Name = "mine" }.Start();
                return Task.CompletedTask;
            });
            await new TaskCompletionSource().Task;
        });

        Assert.Contains("deadlock", failed, StringComparison.Ordinal);
        Assert.Contains("host, blocked in a thread", failed, StringComparison.Ordinal);
        Assert.Contains(nameof(BlockOn), failed, StringComparison.Ordinal);
        Assert.Contains("other, blocked in the thread \"mine\"", failed, StringComparison.Ordinal);
        Assert.Contains(nameof(TakeFrom), failed, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Code_that_is_blocked_when_its_process_dies_never_goes_on()
    {
        await OneRun.HoldsAsync(static async simulation =>
        {
            var host = simulation.AddHost("host", static host =>
            {
                if (host.Starts > 1) return Task.CompletedTask;
                Thread.Sleep(10_000);
                throw new InvalidOperationException("it went on");
            });
            await simulation.Delay(Second);
            simulation.Crash(host);
            simulation.Restart(host);
            await simulation.Delay(TimeSpan.FromMinutes(1));
        });
    }

    /// <summary>
    /// The simulator's own threads share locks of the framework with the code, and a busy machine may suspend one that holds such a lock.
    /// </summary>
    [Fact]
    public Task Nothing_happens_while_a_thread_in_real_time_holds_a_lock() => Simulation.CheckAsync(
        static async simulation =>
        {
            await simulation.Delay(TimeSpan.FromSeconds(1));
            var one = new object();
            Outside.Run(() =>
            {
                using var isHeld = new ManualResetEvent(false);
                new Thread(() =>
                {
                    lock (one)
                    {
                        isHeld.Set();
                        Thread.Sleep(100);
                    }
                }).Start();
                isHeld.WaitOne();
            });
            var later = simulation.Delay(TimeSpan.FromSeconds(1));

            lock (one) Assert.Equal(TimeSpan.FromSeconds(1), simulation.Now);

            await later;
        },
        seeds: 1);

    [Fact]
    public async Task Seeds_behind_one_that_leaves_a_thread_run_as_well()
    {
        var failed = await Assert.ThrowsAsync<SimulationFailedException>(static () => Simulation.CheckAsync(
            static async simulation =>
            {
                new Thread(static () => Thread.Sleep(Timeout.Infinite)) { IsBackground = true }.Start();
                await simulation.Delay(Second);
                Assert.NotEqual(3UL, simulation.Options.Seed);
            },
            seeds: 4));

        Assert.Contains("seed 3 failed", failed.Message, StringComparison.Ordinal);
    }

    private static async Task WaitForTasksAsync()
    {
        var ready = Task.Run(static () => Task.Delay(10));
        Assert.True(ready.Wait(TimeSpan.FromSeconds(5)));
        Assert.False(Task.Delay(100).Wait(50));
        Assert.Equal(3, Task.Run(static async () =>
        {
            await Task.Delay(5);
            return 3;
        }).Result);
        Task.WaitAll(Task.Delay(20), Task.Run(static () => Thread.Sleep(30)));
        Parallel.For(0, 10, static _ => Thread.Sleep(1));
        await Task.Yield();
    }

    private static async Task WaitForSignalsAsync()
    {
        using var set = new ManualResetEvent(false);
        using var next = new AutoResetEvent(false);
        using var mutex = new Mutex(initiallyOwned: false);
        var order = new ConcurrentQueue<int>();
        var setter = Task.Factory.StartNew(
            () =>
            {
                mutex.WaitOne();
                Thread.Sleep(100);
                order.Enqueue(1);
                set.Set();
                Thread.Sleep(100);
                order.Enqueue(2);
                mutex.ReleaseMutex();
                next.Set();
            },
            CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        Assert.False(set.WaitOne(50));
        Assert.Equal(1, WaitHandle.WaitAny([next, set]));
        order.Enqueue(3);
        Assert.True(WaitHandle.WaitAll([mutex, next], 1000));
        mutex.ReleaseMutex();
        Assert.False(next.WaitOne(0));
        await setter;
        Assert.Equal([1, 3, 2], order);
    }

    private static async Task WaitForLocksAsync()
    {
        var (one, lately, count) = (new object(), new Lock(), 0);
        var threads = Enumerable.Range(0, 4).Select(i => new Thread(() =>
        {
            lock (one)
            {
                Thread.Sleep(10);
                count++;
                Monitor.PulseAll(one);
            }

            lock (lately) Thread.Sleep(10);
        })).ToArray();
        foreach (var thread in threads) thread.Start();
        lock (one)
        {
            lock (one)
            {
                while (count < 4) Assert.True(Monitor.Wait(one, 1000));
                Assert.False(Monitor.Wait(one, 1000));
            }

            Assert.True(Monitor.IsEntered(one));
        }

        foreach (var thread in threads) thread.Join();
        Assert.All(threads, static thread => Assert.False(thread.IsAlive));
        var sleeper = new Thread(() =>
        {
            try
            {
                Thread.Sleep(Timeout.Infinite);
            }
            catch (ThreadInterruptedException)
            {
                count = 0;
            }
        });
        sleeper.Start();
        await Task.Delay(10);
        sleeper.Interrupt();
        Assert.True(sleeper.Join(1000));
        Assert.Equal(0, count);
    }

    private static async Task WaitForItemsAsync()
    {
        using var items = new BlockingCollection<int>(boundedCapacity: 2);
        var sum = 0;
        var consumer = new Thread(() =>
        {
            foreach (var item in items.GetConsumingEnumerable()) sum += item;
        });
        consumer.Start();
        for (var i = 1; i <= 10; i++) items.Add(i);
        items.CompleteAdding();
        consumer.Join();
        Assert.Equal(55, sum);
        var flag = false;
        _ = Task.Delay(5).ContinueWith(_ => flag = true, TaskScheduler.Default);
        SpinWait.SpinUntil(() => flag);
        flag = false;
        _ = Task.Delay(5).ContinueWith(_ => flag = true, TaskScheduler.Default);
        while (!flag) Thread.Yield();
        await Task.Yield();
    }

    private static void BlockOn(Task task) => task.Wait();

    private static void TakeFrom(SemaphoreSlim semaphore) => semaphore.Wait();
}
