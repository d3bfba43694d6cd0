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
        ChildProcess? child = null;
        var results = new List<SeedResult>();
        try
        {
            for (var left = order.First - order.Last + 1; left > 0; left--)
            {
                var seed = order.Last + left - 1;
                (child, var result) = await RunAsync(child, order with { First = seed, Last = seed }, also).ConfigureAwait(false);
                results.Add(result with { First = order.First });
                if (result.IsStuck) break;
            }
        }
        finally
        {
            child?.Dispose();
        }

        return results;
    }

    /// <summary>Runs one seed in a new process.</summary>
    public async Task<SeedResult> RunAsync(ulong seed, Func<RunOrder, RunOrder> with) =>
        (await RunAsync(with(new RunOrder(seed, seed)), progress: null).ConfigureAwait(false))[^1];

    /// <summary>Runs one seed in a process that has run others and is fit for more, or else in a new one.</summary>
    /// <param name="child">The process; null for none yet.</param>
    /// <param name="order">The seed, and how.</param>
    /// <param name="also">Kills it as well.</param>
    /// <returns>The process, to be used again and to be disposed of in the end, and the result.</returns>
    public async Task<(ChildProcess Child, SeedResult Result)> RunAsync(
        ChildProcess? child, RunOrder order, CancellationToken also = default)
    {
        using var both = CancellationTokenSource.CreateLinkedTokenSource(cancellation, also);
        await Slots.WaitAsync(both.Token).ConfigureAwait(false);
        try
        {
            if (child is { IsFit: false })
            {
                child.Dispose();
                child = null;
            }

            child ??= Start();
            return (child, (await child.RunAsync(order, progress: null, both.Token).ConfigureAwait(false))[^1]);
        }
        finally
        {
            Slots.Release();
        }
    }

    private ChildProcess Start() => ChildProcess.Start(program, echo ? Console.WriteLine : null);
}
