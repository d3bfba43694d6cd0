using System.Globalization;
using Faultline.Model.Operations;
using Faultline.Simulation.Clients;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Networks;
using Faultline.Simulation.Worlds;
using Faultline.Workbench.Comparisons;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Recoveries;

/// <summary>Runs recovery strategies under the same writes and the same failures.</summary>
/// <remarks>
/// Each write has its own key. At the end, all keys are read: acknowledged writes that are missing were lost. This is measured, not
/// concluded from how a system works.
/// </remarks>
public static class RecoveryComparison
{
    private const int Clients = 8;

    private const int WritesPerSecond = 100;

    private const int ReadsPerSecond = 400;

    private const int MaxSeeds = 100;

    /// <summary>One way on the network: so every strategy has the same round trip of twice that.</summary>
    private static readonly TimeSpan OneWay = TimeSpan.FromMilliseconds(0.5);

    /// <summary>The end of the warm-up, in which leaders are elected and nothing is measured.</summary>
    private static readonly TimeSpan Begin = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan Calm = TimeSpan.FromSeconds(5);

    /// <summary>The time for which users continue to write after the outage; clients retry for three seconds.</summary>
    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(8);

    private static readonly TimeSpan MaxOutage = TimeSpan.FromMinutes(10);

    /// <summary>Compares the strategies.</summary>
    /// <param name="request">Which, and under what.</param>
    /// <param name="progress">Called after each run with its name, the number of runs so far and their total number; null for none.</param>
    /// <param name="cancellation">Stops it; it then throws <see cref="OperationCanceledException"/>.</param>
    /// <returns>The report; the same whatever the number of threads.</returns>
    /// <exception cref="BadInputException">These cannot be compared.</exception>
    public static RecoveryReport Run(
        RecoveryRequest request, Action<string, int, int>? progress = null, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(request);
        if (request.Outage < TimeSpan.FromSeconds(1) || request.Outage > MaxOutage)
            throw new BadInputException("--outage must be from 1s to 10m");
        if (request.Seeds.Count > MaxSeeds)
            throw new BadInputException($"--seeds {request.Seeds} are more than {MaxSeeds} seeds: give fewer");
        if (request.Strategies.CountBy(static one => one.Argument).FirstOrDefault(static name => name.Value > 1) is { Key: { } twice })
            throw new BadInputException($"{twice} is listed twice: name different strategies");
        (SystemVariant Strategy, RunSettings Settings)[] runs =
            [.. request.Strategies.Select(strategy => (strategy, SettingsOf(strategy, request)))];
        var reports = Threads.Select(
            runs, request.Seeds.Threads, run => Compare(request, run.Strategy, run.Settings, cancellation),
            (run, done, total) => progress?.Invoke(run.Strategy.ToString(), done, total));
        return new RecoveryReport(request, reports, RecoveryRules.Advise(reports));
    }

    private static RunSettings SettingsOf(SystemVariant strategy, RecoveryRequest request)
    {
        var system = SystemRegistry.Find(strategy.System);
        var reading = TimeSpan.FromSeconds(2) + (WritesUntil(request) * ((double)WritesPerSecond / ReadsPerSecond));
        var settings = RunSetup.WithFixedMembers(RunSetup.DefaultsOf(system) with
        {
            Nodes = RunSetup.NodesToLoseOne(system),
            Clients = Clients,
            Duration = WritesUntil(request) + reading,
            Faults = "none",
            Latency = LatencyDistribution.Constant(OneWay),
            Options = strategy.Options,
        });
        var setup = RunSetup.Create(settings);
        return system.CreateWorkload(setup.Cluster) is Systems.KeyValue.KvWorkload
            ? settings
            : throw new BadInputException($"{strategy.System} is not a key-value store: compare systems such as kv-paxos");
    }

    private static TimeSpan WritesUntil(RecoveryRequest request) => Begin + Calm + request.Outage + Rest;

    private static StrategyReport Compare(
        RecoveryRequest request, SystemVariant strategy, RunSettings settings, CancellationToken cancellation)
    {
        var (crashes, losses) = (new List<FailureOutcome>(), new List<FailureOutcome>());
        WriteCosts? costs = null;
        for (var place = 0; place < request.Seeds.Count; place++)
        {
            // Each seed fails at another moment between two checkpoints.
            var failure = Begin + Calm + (place * TimeSpan.FromMilliseconds(370));
            var seeded = settings with { Seed = request.Seeds.First + (ulong)place };
            var leader = new LeaderWatch(failure);
            var calm = Run(seeded, FaultPlan.Empty, Script(request, reads: false), leader, cancellation);
            costs ??= CostsOf(calm);
            crashes.Add(Fail(new CrashFault { Start = failure, End = failure + request.Outage, Nodes = [leader.Leader] }));
            losses.Add(Fail(new DiskLossFault { Start = failure, End = failure + request.Outage, Nodes = [leader.Leader] }));

            FailureOutcome Fail(Fault fault)
            {
                var watch = new RecoveryWatch(fault.Start, fault.End);
                var report = Run(seeded, new FaultPlan([fault]), Script(request, reads: true), watch, cancellation);
                return OutcomeOf(report.History, failure, watch);
            }
        }

        return new StrategyReport(strategy, settings.Nodes, costs!, Worst(crashes), Worst(losses));
    }

    private static RunReport Run(
        RunSettings settings, FaultPlan plan, WorkloadScript script, WorldObserver observer, CancellationToken cancellation) =>
        Runner.Run(RunSetup.Create(settings, plan, script), new RunOptions { Observer = observer, Cancellation = cancellation }).Report;

    /// <summary>Writes at a steady rate, and afterwards a read of each key.</summary>
    private static WorkloadScript Script(RecoveryRequest request, bool reads)
    {
        var count = (int)(WritesPerSecond * (WritesUntil(request) - TimeSpan.FromSeconds(1)).TotalSeconds);
        var operations = new List<ScriptedOperation>();
        for (var number = 0; number < count; number++)
            Add(TimeSpan.FromSeconds(1 + ((double)number / WritesPerSecond)), number, new KvPut(KeyOf(number), "1"));
        var start = WritesUntil(request) + TimeSpan.FromSeconds(1);
        for (var number = 0; reads && number < count; number++)
            Add(start + TimeSpan.FromSeconds((double)number / ReadsPerSecond), number, new KvGet(KeyOf(number)));
        return new WorkloadScript(operations);

        void Add(TimeSpan time, int number, Operation operation) => operations.Add(
            new ScriptedOperation { Time = time, Client = NodeId.Client((number % Clients) + 1), Operation = operation });
    }

    private static string KeyOf(int number) => string.Create(CultureInfo.InvariantCulture, $"w{number}");

    private static WriteCosts CostsOf(RunReport calm)
    {
        TimeSpan[] writes = [.. calm.History.Entries.Where(SituationMeter.IsAnswered).Where(static entry => entry.Scheduled >= Begin)
            .Select(static entry => entry.Completed.Time - entry.Scheduled).Order()];
        var median = SituationMeter.Percentile(writes, 50) ?? TimeSpan.Zero;
        var all = Math.Max(1.0, calm.ServiceLevels.Ok);
        return new WriteCosts(
            median, median - (2 * OneWay), SituationMeter.Percentile(writes, 99) ?? TimeSpan.Zero, calm.Network.Bytes / all,
            calm.DiskBytesWritten / all);
    }

    private static FailureOutcome OutcomeOf(History history, TimeSpan failure, RecoveryWatch watch)
    {
        var there = history.Entries.Where(SituationMeter.IsAnswered)
            .Where(static entry => entry is { Operation: KvGet, Result: KvResult { Value: not null } })
            .Select(static entry => ((KvGet)entry.Operation).Key).ToHashSet(StringComparer.Ordinal);
        var (lost, oldest) = (0, failure);
        TimeSpan? served = null;
        foreach (var entry in history.Entries)
        {
            if (entry.Operation is not KvPut put || !SituationMeter.IsAnswered(entry)) continue;
            if (entry.Scheduled >= failure && !(entry.Completed.Time >= served)) served = entry.Completed.Time;
            if (there.Contains(put.Key)) continue;
            lost++;
            if (entry.Completed.Time < oldest) oldest = entry.Completed.Time;
        }

        return new FailureOutcome(lost, failure - oldest, served is { } time ? watch.Until(time) : null);
    }

    /// <summary>The most that was lost, and the longest recovery.</summary>
    private static FailureOutcome Worst(IReadOnlyList<FailureOutcome> outcomes) => new(
        outcomes.Max(static outcome => outcome.LostWrites), outcomes.Max(static outcome => outcome.LostTime),
        outcomes.Any(static outcome => outcome.Served is null) ? null : outcomes.MaxBy(static outcome => outcome.Served!.Total)!.Served);
}
