using Faultline.Simulation.Faults;
using Faultline.Testing.Driving;
using Faultline.Testing.Interposition;
using Faultline.Testing.Tests.Driving;

namespace Faultline.Testing.Tests.Launching;

/// <summary>The messages of failing checks, each with a planted bug.</summary>
[Slow]
public sealed class CheckTests
{
    /// <summary>
    /// In milliseconds. A process that exits waits for the finalizer thread, which is held back until the watchdog intervenes.
    /// </summary>
    private const int LastWait = 100;

    [Fact]
    public async Task Of_two_seeds_that_fail_the_first_one_is_named_however_long_it_takes()
    {
        var failure = await FailureAsync(
            static async simulation =>
            {
                // The body's options do not contain the seed.
                simulation.Options = new() { TimeLimit = TimeSpan.FromSeconds(10) };
                await simulation.Delay(TimeSpan.FromSeconds(1));
                var seed = simulation.Options.Seed;
                if (seed == 3) Outside.Run(static () => Thread.Sleep(1000));
                if (seed is 3 or 8) throw new InvalidDataException($"no such luck with {seed}");
            },
            seeds: 12);

        Assert.StartsWith("seed 3 failed after 1s of virtual time: System.IO.InvalidDataException: no such luck with 3\n", failure);
        Assert.Contains("CheckTests.cs:line", failure, StringComparison.Ordinal);
        Assert.DoesNotContain("Faultline.Testing.Simulation.", failure, StringComparison.Ordinal);
        Assert.DoesNotContain("System.Threading", failure, StringComparison.Ordinal);
        Assert.Contains("No faults were injected in this run", failure, StringComparison.Ordinal);
        Assert.Contains(
            "  FAULTLINE_SEED=3 dotnet test --filter-method \"Faultline.Testing.Tests.Launching.CheckTests."
            + nameof(Of_two_seeds_that_fail_the_first_one_is_named_however_long_it_takes) + "\"", failure, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_goes_wrong_is_made_smaller_until_nothing_can_be_spared_and_written_where_it_can_be_replayed()
    {
        var failure = await FailureAsync(
            static async simulation =>
            {
                var host = simulation.AddHost("victim", static _ => Task.CompletedTask);
                simulation.AddHost("other", static _ => Task.CompletedTask);
                simulation.Options = new() { Faults = FaultKinds.OfProfile("crash,partition,clock"), FaultsUntil = TimeSpan.FromMinutes(5) };
                await simulation.Delay(TimeSpan.FromMinutes(5));
                if (host.Starts > 2) throw new InvalidOperationException($"started {host.Starts} times");

                // Fewer crashes also fail, but in a different way.
                if (host.Starts == 2) throw new InvalidOperationException("started twice");
            },
            seeds: 20);

        var lines = failure.Split('\n');
        var shrunk = Assert.Single(lines, static line => line.Contains("are enough for this failure", StringComparison.Ordinal));
        Assert.Contains("2 of ", shrunk, StringComparison.Ordinal);
        Assert.Equal(2, lines.Count(static line => line.Contains(": crash n1", StringComparison.Ordinal)));
        Assert.Contains("  n1 is victim", lines);
        Assert.Contains("With these it fails after 300s: System.InvalidOperationException: started 3 times", lines);
        var path = failure.Split("FAULTLINE_PLAN='")[1].Split('\'')[0];
        Assert.Equal(2, File.ReadAllText(path).Split("\"crash\"").Length - 1);
        Assert.Contains("victim goes down", File.ReadAllText(Path.Combine(Path.GetDirectoryName(path)!, "trace.txt")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_body_that_throws_before_any_wait_is_a_failure_like_others()
    {
        var failure = await FailureAsync(static simulation => throw new InvalidDataException("at once"), seeds: 1);

        Assert.StartsWith("seed 1 failed: System.IO.InvalidDataException: at once\n", failure);
        Assert.Contains("\nNo faults were injected: the test failed before the simulation started", failure, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_plan_that_cannot_happen_is_refused_in_a_sentence()
    {
        var failure = await FailureAsync(
            static async simulation =>
            {
                simulation.AddHost("host", static _ => Task.CompletedTask);
                simulation.Options = simulation.Options with { Faults = FaultKinds.OfProfile("overload"), FaultsUntil = TimeSpan.FromHours(1) };
                await simulation.Delay(TimeSpan.FromSeconds(1));
            },
            seeds: 1);

        Assert.StartsWith("seed 1 failed: System.ArgumentException: floods are not supported for services", failure);
    }

    [Fact]
    public Task What_ordinary_code_has_nothing_for_is_left_out_of_groups() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddHost("host", static _ => Task.CompletedTask);
            var kinds = FaultKinds.OfProfile("node,overload");
            simulation.Options = simulation.Options with { Faults = kinds, FaultsUntil = TimeSpan.FromMinutes(50) };
            await simulation.Delay(TimeSpan.FromSeconds(1));

            var drawn = simulation.Plan.Faults.Select(static fault => fault.Kind).Distinct().Order();
            Assert.Equal(["crash", "pause", "power-loss", "slow-cpu"], drawn);
        },
        seeds: 2);

    [Fact]
    public async Task A_written_plan_of_what_ordinary_code_has_nothing_for_is_refused()
    {
        var failure = await FailureAsync(
            static async simulation =>
            {
                var host = simulation.AddHost("host", static _ => Task.CompletedTask);
                var absent = new AbsentFault { Start = TimeSpan.FromSeconds(1), End = TimeSpan.FromSeconds(2), Nodes = [host.Id] };
                simulation.Options = simulation.Options with { Plan = new FaultPlan([absent]) };
                await simulation.Delay(TimeSpan.FromSeconds(1));
            },
            seeds: 1);

        Assert.StartsWith("seed 1 failed: System.ArgumentException: absent nodes are not supported for services", failure);
    }

    [Fact]
    public async Task What_ends_its_process_is_told_with_its_code_and_its_last_words()
    {
        var failure = await FailureAsync(
            static async simulation =>
            {
                await simulation.Delay(TimeSpan.FromSeconds(1));
                if (simulation.Options.Seed < 3) return;
                Watchdog.MaxBlocked = LastWait;
                Console.Write("goodbye");
                Environment.Exit(7);
            },
            seeds: 4);

        Assert.StartsWith("seed 3 failed", failure);
        Assert.Contains("ended with exit code 7", failure, StringComparison.Ordinal);
        Assert.Contains("goodbye", failure, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_plan_of_a_run_that_ends_its_process_is_made_smaller_as_well()
    {
        var failure = await FailureAsync(
            static async simulation =>
            {
                Watchdog.MaxBlocked = LastWait;
                var victim = simulation.AddHost("victim", static _ => Task.CompletedTask);
                simulation.Options = new() { Faults = FaultKinds.OfProfile("crash,clock"), FaultsUntil = TimeSpan.FromMinutes(3) };
                await simulation.Delay(TimeSpan.FromMinutes(3));
                if (victim.Starts > 1) Environment.Exit(7);
            },
            seeds: 1);

        Assert.Contains("with exit code 7", failure, StringComparison.Ordinal);
        Assert.Contains("1 of ", failure, StringComparison.Ordinal);
        Assert.Contains(": crash n1\n  n1 is victim\n", failure, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_crashes_its_process_is_told_with_what_the_runtime_says()
    {
        var failure = await FailureAsync(
            static async simulation =>
            {
                await simulation.Delay(TimeSpan.FromSeconds(1));
                ThreadPool.QueueUserWorkItem(static _ => throw new InvalidDataException("nobody catches this"));
                await simulation.Delay(TimeSpan.FromSeconds(1));
            },
            seeds: 1);

        Assert.Contains("nobody catches this", failure, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_only_fails_behind_other_seeds_is_said_to_keep_something()
    {
        var failure = await FailureAsync(
            static async simulation =>
            {
                await simulation.Delay(TimeSpan.FromSeconds(simulation.Options.Seed));
                if (++_kept == 3) throw new InvalidOperationException("kept too much");
            },
            seeds: 4);

        // With FAULTLINE_TWICE, the other process has shown it before.
        Assert.Matches("^seed (3 failed|2 is not deterministic)", failure);
        Assert.Contains("cause is state that earlier seeds left in static fields", failure, StringComparison.Ordinal);
        if (failure.StartsWith("seed 3", StringComparison.Ordinal))
            Assert.Contains("FAULTLINE_SEEDS=1..3 FAULTLINE_PROCESSES=1 ", failure, StringComparison.Ordinal);
    }

    [Fact]
    public Task With_a_process_for_each_seed_nothing_is_kept() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.Options = simulation.Options with { ProcessPerSeed = true };
            await simulation.Delay(TimeSpan.FromSeconds(simulation.Options.Seed));
            Assert.Equal(1, ++_kept);
        },
        seeds: 2);

    [Fact]
    public async Task What_is_printed_in_the_midst_of_a_run_is_no_trouble_and_is_kept_for_a_failure()
    {
        var failure = await FailureAsync(
            static async simulation =>
            {
                Console.Write("half a line");
                Console.Error.WriteLine("an error");
                await simulation.Delay(TimeSpan.FromSeconds(1));
                if (simulation.Options.Seed == 2) throw new InvalidOperationException("failed");
            },
            seeds: 2);

        var folder = failure.Split("logs and output: ")[1].Trim();
        Assert.Contains("half a line", File.ReadAllLines(Path.Combine(folder, "output.txt")));
        Assert.Contains("failed", File.ReadAllText(Path.Combine(folder, "failure.txt")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_cancelled_check_kills_a_process_that_hangs()
    {
        using var cancellation = new CancellationTokenSource();
        var path = Path.Combine(AppContext.BaseDirectory, "hangs");
        File.Delete(path);
        var check = Simulation.CheckAsync(
            static async simulation =>
            {
                await simulation.Delay(TimeSpan.FromSeconds(1));
                await File.WriteAllTextAsync(Path.Combine(AppContext.BaseDirectory, "hangs.new"), $"{ProcessIds.Real}");
                File.Move(Path.Combine(AppContext.BaseDirectory, "hangs.new"), Path.Combine(AppContext.BaseDirectory, "hangs"));
                Outside.Run(static () => Thread.Sleep(Timeout.Infinite));
            },
            seeds: 1,
            first: 1,
            twice: false,
            nameof(A_cancelled_check_kills_a_process_that_hangs),
            cancellation.Token);
        while (!File.Exists(path) && !check.IsCompleted) await Task.Delay(10, TestContext.Current.CancellationToken);
        using var child = System.Diagnostics.Process.GetProcessById(int.Parse(File.ReadAllText(path)));

        await cancellation.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => check);
        await child.WaitForExitAsync(TestContext.Current.CancellationToken).WaitAsync(TimeSpan.FromMinutes(10), TestContext.Current.CancellationToken);
    }

    private static int _kept;

    private static async Task<string> FailureAsync(
        Func<Simulation, Task> body, int seeds, [System.Runtime.CompilerServices.CallerMemberName] string test = "") =>
        (await Assert.ThrowsAsync<SimulationFailedException>(() => Simulation.CheckAsync(body, seeds, test: test))).Message;
}
