namespace Faultline.Testing.Tests.Hosts;

/// <summary>Code without a time provider also waits in virtual time.</summary>
[Slow]
public sealed class RealTimerTests
{
    [Fact]
    public Task What_waits_by_the_frameworks_timers_waits_in_virtual_time() => Simulation.CheckAsync(
        static async simulation =>
        {
            var lines = new List<string>();
            simulation.AddHost("host", async host =>
            {
                await Task.Delay(TimeSpan.FromHours(1) / 2);
                lines.Add($"delay {simulation.Now.TotalMinutes}");
                using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(5));
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Task.Delay(Timeout.Infinite, limit.Token));
                lines.Add($"limit {simulation.Now.TotalMinutes}");
                using var timer = new PeriodicTimer(TimeSpan.FromMinutes(1));
                for (var i = 0; i < 2; i++) await timer.WaitForNextTickAsync();
                lines.Add($"timer {simulation.Now.TotalMinutes}");
                await Assert.ThrowsAsync<TimeoutException>(() => Task.Delay(Timeout.Infinite).WaitAsync(TimeSpan.FromMinutes(1)));
                lines.Add($"wait {simulation.Now.TotalMinutes}");
            });

            await Task.Delay(TimeSpan.FromMinutes(50));

            Assert.Equal(["delay 30", "limit 35", "timer 37", "wait 38"], lines);
        },
        seeds: 3);

    [Fact]
    public Task A_timer_that_is_stopped_or_changed_or_disposed_does_not_ring_as_it_was_set() => Simulation.CheckAsync(
        static async simulation =>
        {
            var rings = new List<string>();
            await simulation.Delay(TimeSpan.Zero);
            Timer Of(string name) => new(_ => rings.Add($"{name} {simulation.Now.TotalSeconds}"), null, 10_000, 10_000);
            await using var stopped = Of("stopped");
            await using var changed = Of("changed");
            var disposed = Of("disposed");
            await using var left = Of("left");

            await simulation.Delay(TimeSpan.FromSeconds(5));
            stopped.Change(Timeout.Infinite, Timeout.Infinite);
            changed.Change(10_000, Timeout.Infinite);
            await disposed.DisposeAsync();
            await simulation.Delay(TimeSpan.FromSeconds(16));

            Assert.Equal(["left 10", "changed 15", "left 20"], rings);
        },
        seeds: 3);

    [Fact]
    public Task Timers_that_are_due_together_ring_in_the_order_in_which_they_were_set() => Simulation.CheckAsync(
        static async simulation =>
        {
            var rings = new List<int>();
            await simulation.Delay(TimeSpan.Zero);
            var delays = Enumerable.Range(0, 50).Select(async i =>
            {
                await Task.Delay(1_000 + (i % 2));
                rings.Add(i);
            });

            await Task.WhenAll(delays);

            Assert.Equal([.. Enumerable.Range(0, 25).Select(static i => 2 * i), .. Enumerable.Range(0, 25).Select(static i => (2 * i) + 1)], rings);
        },
        seeds: 4);

    [Fact]
    public Task The_timers_of_a_process_die_with_it() => Simulation.CheckAsync(
        static async simulation =>
        {
            var rings = 0;
            var host = simulation.AddHost("host", async host =>
            {
                using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1));
                while (await timer.WaitForNextTickAsync()) rings++;
            });

            await simulation.Delay(TimeSpan.FromSeconds(5.5));
            simulation.Crash(host);
            await simulation.Delay(TimeSpan.FromSeconds(10));

            Assert.Equal(5, rings);
        },
        seeds: 3);
}
