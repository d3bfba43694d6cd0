using Faultline.Simulation.Faults;
using Faultline.Simulation.Moments;
using Faultline.Simulation.Searches;
using Faultline.Testing.Launching;

namespace Faultline.Testing.Searches;

/// <summary>A run of a test that a search tries or keeps.</summary>
/// <param name="Seed">The seed.</param>
/// <param name="Plan">The faults; null for those that the seed draws.</param>
internal sealed record ServiceTrial(ulong Seed, FaultPlan? Plan)
{
    /// <summary>The request to a child process that performs it for a search.</summary>
    public RunOrder Order => new(Seed, Seed) { Plan = Plan is null ? null : PlanWords.Json(Plan), Searches = true };
}

/// <summary>Makes the runs of a test that a search tries: their seeds, and with <see cref="FaultVariation"/> their faults.</summary>
/// <remarks>
/// Only faults that ordinary seeds can have are drawn: of the kinds that the test asks for, no longer than it wants them, and one of a kind
/// at a time. An ordinary seed could therefore find the same failures.
/// </remarks>
/// <param name="random">Decides everything.</param>
internal sealed class ServiceTrials(Prng random) : ITrialSource<ServiceTrial>
{
    private const long MaxSeed = 1_000_000_000;

    private FaultVariation? _faults;
    private FaultFrame? _frame;

    /// <summary>Learns the properties of the test from a run.</summary>
    /// <param name="run">The run.</param>
    /// <param name="time">The virtual time that it took.</param>
    public void Learn(SearchedRun run, TimeSpan time)
    {
        if (run.Kinds.Count == 0 || run.Hosts == 0) return;
        _faults ??= new FaultVariation([.. run.Kinds.Select(static kind => kind.ToKind())], random);

        // Faults behind the end of a run are of no use.
        var end = time < run.FaultsUntil ? time : run.FaultsUntil;
        if (_frame is null || end > _frame.End) _frame = new FaultFrame(run.ToCluster(), TimeSpan.Zero, end) { HasOneOfAKind = true };
    }

    public void Learn(IEnumerable<(Moment Moment, long Count)> moments) => _faults?.Learn(moments);

    public ServiceTrial Ordinary() => new(NextSeed(), null);

    public ServiceTrial Fresh()
    {
        var seed = NextSeed();
        return new ServiceTrial(seed, _frame is null ? null : _faults!.Draw(seed, _frame));
    }

    public ServiceTrial Vary(ServiceTrial kept, ServiceTrial other)
    {
        if (_frame is null || kept.Plan is null) return Ordinary();
        var (seed, faults) = (kept.Seed, kept.Plan.Faults.ToList());
        for (var changes = 1 << random.Below(4); changes > 0; changes--)
        {
            if (random.Below(8) == 0) seed = NextSeed();
            else _faults!.Change(faults, other.Plan?.Faults ?? [], _frame);
        }

        return new ServiceTrial(seed, FaultVariation.Possible(faults, _frame));
    }

    private ulong NextSeed() => 1 + (ulong)random.Below(MaxSeed);
}
