using Faultline.Simulation.Faults;
using Faultline.Testing.Searches;

namespace Faultline.Testing.Tests.Searches;

[Slow]
public sealed class ServiceSearchTests
{
    /// <summary>
    /// In each transfer, a crash can only do harm within less than a millisecond per second: a hundred seeds of a minute hold.
    /// </summary>
    [Fact]
    public async Task A_crash_between_two_certain_writes_is_found_and_told_as_any_failure()
    {
        Func<Task> search = static () => Simulation.SearchAsync(static simulation => TransferAsync(simulation, isSound: false), TimeSpan.FromHours(1), runs: 300);

        var failure = (await Assert.ThrowsAsync<SimulationFailedException>(search)).Message;

        Assert.Matches("^seed [0-9]+ failed after ", failure);
        Assert.True(failure.Contains("money is lost", StringComparison.Ordinal), failure);
        Assert.Matches("(1|2) of [0-9]+ faults are enough for this failure", failure);
        Assert.Contains("FAULTLINE_PLAN='", failure, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_a_mistake_nothing_is_found_and_the_next_search_starts_with_what_was_kept()
    {
        var folder = Path.Combine(
            AppContext.BaseDirectory, "faultline-out",
            $"{typeof(ServiceSearchTests).FullName}.{nameof(Without_a_mistake_nothing_is_found_and_the_next_search_starts_with_what_was_kept)}");
        if (Directory.Exists(folder)) Directory.Delete(folder, recursive: true);

        for (var night = 0; night < 2; night++)
            await Simulation.SearchAsync(static simulation => TransferAsync(simulation, isSound: true), TimeSpan.FromHours(1), runs: 10);

        var kept = new ServiceCorpus(Path.Combine(folder, "corpus", "runs.txt")).Read();
        Assert.InRange(kept.Count, 2, 20);
        Assert.Contains(kept, static trial => trial.Plan!.Faults.Count > 0);
        Assert.All(kept, static trial => Assert.All(trial.Plan!.Faults, static fault => Assert.Equal(CrashFault.Name, fault.Kind)));
    }

    /// <summary>Moves money from one file to another every second, and checks the total at each start.</summary>
    private static async Task TransferAsync(Simulation simulation, bool isSound)
    {
        simulation.Options = simulation.Options with { Faults = FaultKinds.OfProfile(CrashFault.Name) };
        simulation.AddHost("bank", async host =>
        {
            var (given, taken) = (await host.Files.ReadAsync("given"), await host.Files.ReadAsync("taken"));
            var sum = given?[0] ?? 0;
            if (sum != (taken?[0] ?? 0) && !isSound) simulation.Fail(new InvalidDataException("money is lost"));
            while (true)
            {
                sum++;
                await host.Files.ReplaceAsync("given", new[] { sum });
                await host.Files.ReplaceAsync("taken", new[] { sum });
                await Task.Delay(TimeSpan.FromSeconds(1), host.Time);
            }
        });
        await simulation.Delay(TimeSpan.FromMinutes(1));
    }
}
