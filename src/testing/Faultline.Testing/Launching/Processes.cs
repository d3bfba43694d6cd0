namespace Faultline.Testing.Launching;

/// <summary>Starts child processes for one test. All tests in this process together run as many at once as there are processors.</summary>
/// <param name="program">The test's program.</param>
/// <param name="echo">Whether to print their output at once.</param>
/// <param name="cancellation">Kills them.</param>
internal sealed class Processes(TestProgram program, bool echo, CancellationToken cancellation)
{
    private static readonly SemaphoreSlim Slots = new(Environment.ProcessorCount);

    public CancellationToken Cancellation => cancellation;

    /// <summary>Gets the same with a setting of the runtime turned off.</summary>
    public Processes Without(string setting) => new(program with { TurnedOff = setting }, echo, cancellation);

    /// <summary>Runs seeds in a new process, and in another one wherever a run leaves something behind.</summary>
    public async Task<IReadOnlyList<SeedResult>> RunAsync(RunOrder order, Action? progress, CancellationToken also = default)
    {
        using var both = CancellationTokenSource.CreateLinkedTokenSource(cancellation, also);
        await Slots.WaitAsync(both.Token).ConfigureAwait(false);
        try
        {
            var results = new List<SeedResult>();
            while (true)
            {
                using var child = Start();
                results.AddRange(await child.RunAsync(order, progress, both.Token).ConfigureAwait(false));
                if (order.EndsWith(results[^1])) return results;
                order = order with { First = results[^1].Seed + 1 };
            }
        }
        finally
        {
            Slots.Release();
        }
    }

    /// <summary>Runs seeds from a greater one down to a smaller one, whether they fail or not, until one is stuck.</summary>
    public async Task<IReadOnlyList<SeedResult>> RunBackwardsAsync(RunOrder order, CancellationToken also = default)
    {
        using var process = new ReusedProcess(this);
        var results = new List<SeedResult>();
        for (var left = order.First - order.Last + 1; left > 0; left--)
        {
            var seed = order.Last + left - 1;
            var result = await process.RunAsync(order with { First = seed, Last = seed }, also).ConfigureAwait(false);
            results.Add(result with { First = order.First });
            if (result.IsStuck) break;
        }

        return results;
    }

    /// <summary>Runs one seed in a new process.</summary>
    public async Task<SeedResult> RunAsync(ulong seed, Func<RunOrder, RunOrder> with) =>
        (await RunAsync(with(new RunOrder(seed, seed)), progress: null).ConfigureAwait(false))[^1];

    private ChildProcess Start() => ChildProcess.Start(program, echo ? Console.WriteLine : null);

    /// <summary>A process that runs one seed after another. A new one takes its place when it is not fit for more.</summary>
    /// <param name="processes">Starts it.</param>
    /// <param name="maxRuns">It is also replaced each time that so many seeds have begun.</param>
    internal sealed class ReusedProcess(Processes processes, int maxRuns = int.MaxValue) : IDisposable
    {
        private ChildProcess? _child;
        private int _runs;

        /// <summary>Runs one seed.</summary>
        /// <param name="order">The seed, and how.</param>
        /// <param name="also">Kills it as well.</param>
        public async Task<SeedResult> RunAsync(RunOrder order, CancellationToken also = default)
        {
            using var both = CancellationTokenSource.CreateLinkedTokenSource(processes.Cancellation, also);
            await Slots.WaitAsync(both.Token).ConfigureAwait(false);
            try
            {
                if (++_runs % maxRuns == 0 || _child is { IsFit: false }) Dispose();
                _child ??= processes.Start();
                return (await _child.RunAsync(order, progress: null, both.Token).ConfigureAwait(false))[^1];
            }
            finally
            {
                Slots.Release();
            }
        }

        public void Dispose()
        {
            _child?.Dispose();
            _child = null;
        }
    }
}
