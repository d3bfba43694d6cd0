using Faultline.Testing.Driving;

namespace Faultline.Testing.Launching;

/// <summary>Runs one seed in the test's own process, so that breakpoints hit. For looking, and not for verdicts.</summary>
/// <remarks>
/// The pool of the process is limited to one working thread during the run. Work of the test framework runs on it too, between the
/// simulation's, and so does everything that it waits for; run only the one test. Code that waits without a <see cref="TimeProvider"/>
/// waits in real time here, and ready work runs in the pool's own order.
/// </remarks>
internal static class InlineRun
{
    private const int Looks = 30;

    /// <summary>Milliseconds between two looks: much longer than a look itself takes, which counts as work of this process.</summary>
    private const int Pause = 10;

    /// <summary>The maximum time in milliseconds for the process to finish its current work.</summary>
    private const int Patience = 10_000;

    private static readonly SemaphoreSlim One = new(1);

    public static async Task RunAsync(Func<Simulation, Task> body, LaunchSettings settings)
    {
        await One.WaitAsync().ConfigureAwait(false);
        try
        {
            const TaskCreationOptions OwnThread = TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously;
            await Task.Factory.StartNew(() => Run(body, settings), CancellationToken.None, OwnThread, TaskScheduler.Default)
                .ConfigureAwait(false);
        }
        finally
        {
            One.Release();
        }
    }

    private static void Run(Func<Simulation, Task> body, LaunchSettings settings)
    {
        Thread.CurrentThread.Name = "simulation";
        ThreadPool.GetMinThreads(out var least, out var minPorts);
        ThreadPool.GetMaxThreads(out var most, out var maxPorts);
        try
        {
            var threads = CountBlocked(most) + 1;
            ThreadPool.SetMinThreads(1, minPorts);
            ThreadPool.SetMaxThreads(threads, maxPorts);
            ThreadPool.SetMinThreads(threads, minPorts);
            WaitForThreads();
            AppContext.SetSwitch("System.Net.SocketsHttpHandler.Http2FlowControl.DisableDynamicWindowSizing", true);
            AppContext.SetSwitch("System.Net.Http.EnableActivityPropagation", false);
            var order = new RunOrder(settings.First, settings.First)
            {
                Plan = settings.Plan is { } plan ? PlanWords.Json(plan) : null,
                Trace = settings.Trace,
            };
            var result = SeedRun.Run(body, settings.First, order, tell: null);
            if (Escape.WordsOfNotes(result.Notes) is { } notes) Console.WriteLine(notes);
            if (result.Error is not null)
            {
                throw new SimulationFailedException(
                    $"seed {result.Seed} failed in the test's own process: {result.Error}{Environment.NewLine}{Escape.RealProcessOfTest}");
            }

            Console.WriteLine(Escape.RealProcessOfTest);
        }
        finally
        {
            ThreadPool.SetMaxThreads(most, maxPorts);
            ThreadPool.SetMinThreads(least, minPorts);
        }
    }

    /// <summary>
    /// The number of pool threads that test runners keep busy for good: the lowest number seen working for a while. Threads that only wait
    /// for a processor for a moment do not count.
    /// </summary>
    private static int CountBlocked(int most)
    {
        var (fewest, time) = (int.MaxValue, new OwnTime());
        for (var (looks, busy) = (0, 0); looks < Looks;)
        {
            Thread.Sleep(Pause);
            ThreadPool.GetAvailableThreads(out var free, out _);
            fewest = Math.Min(fewest, most - free);
            var (worked, waited) = time.Pass(Pause);
            if (waited > 0) looks++;
            else if ((busy += worked) > Patience) throw Busy();
        }

        return fewest;
    }

    /// <summary>Waits until the other threads have finished their work, so that the next one that works is the only one.</summary>
    private static void WaitForThreads()
    {
        var isFree = OwnTime.Wait(
            static milliseconds =>
            {
                for (var free = 0; milliseconds > 0; milliseconds--)
                {
                    ThreadPool.GetAvailableThreads(out free, out _);
                    if (free > 0) return true;
                    Thread.Sleep(1);
                }

                return false;
            },
            Patience);
        if (!isFree) throw Busy();
    }

    private static InvalidOperationException Busy() =>
        new("the test's process is busy: run this test alone with FAULTLINE_INLINE=1, or use FAULTLINE_WAIT=1");
}
