using Faultline.Checking.Verdicts;
using Faultline.Programs.Live;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Reproducers;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Confirming;

/// <summary>
/// Tries a run of Linux programs on the real kernel, and compares its symptom with the simulated one.
/// </summary>
public sealed class Confirmer
{
    private const int UsualTries = 3, MaxDiskStates = 8;

    /// <summary>After so many tries in a row with another leader, the next one goes on with any.</summary>
    private const int MaxOtherLeaders = 5;

    private static readonly TimeSpan StartLimit = TimeSpan.FromMinutes(3);

    private readonly ConfirmOptions _options;
    private readonly ProgramSystem _system;
    private readonly RunSettings _settings;
    private readonly ControlRuns _controls;
    private readonly Transcript _transcript = new();
    private readonly List<RealTry> _tries = [];

    /// <summary>The leader when the first fault began, if faults name their nodes; otherwise none.</summary>
    private readonly NodeId _leader;

    private int _diskStates, _otherLeaders;

    /// <summary>Runs the simulation, which shows the symptom and the order of events.</summary>
    /// <param name="setup">The run.</param>
    /// <param name="options">The options.</param>
    /// <exception cref="BadInputException">The run cannot be tried on this machine. Nothing has started.</exception>
    public Confirmer(RunSetup setup, ConfirmOptions options)
    {
        ArgumentNullException.ThrowIfNull(setup);
        ArgumentNullException.ThrowIfNull(options);
        _system = setup.System as ProgramSystem ?? throw new BadInputException(
            $"{setup.System.Name} has no Linux programs, so no real kernel can run it: use `faultline run --real`");
        _options = options;
        var changed =
            options.Changed.Aggregate(setup.Settings, static (run, one) => run.WithOption(one.Key, one.Value));
        if (LiveNeeds.Refusal(ProgramsOf(RunSetup.Create(_system, changed, setup.Plan))) is { } refusal)
            throw new BadInputException(refusal);
        if (setup.Settings.Experiment is { Script.Call: { IsLocal: true } call })
            throw new BadInputException(
                $"`{call.Name}` goes to SQLite or to a file, and only the simulator can hold or break such a call: "
                    + "`faultline replay` shows the finding");
        _controls = new ControlRuns(_system, setup.Settings, options.Runs);
        using var run = new ProgramRun(setup, options.Runs with { Sent = _transcript.Take, Controls = _controls });
        if (DependsOnLeader(setup) && run.RunUntil(FirstFault(setup))) _leader = run.Leader;
        Simulated = run.Finish();
        if (FailuresOf(Simulated).FirstOrDefault()?.Id is { Kind: FindingKind.OutOfMemory })
            throw new BadInputException(
                "this run fails at a memory limit, which `confirm` does not apply: try it on a container engine");
        _settings = Simulated.Setup.Settings with { Options = changed.Options };
        if (options.Changed.Count > 0) _controls = new ControlRuns(_system, changed, options.Runs);
    }

    /// <summary>Gets the simulated run.</summary>
    public CompletedRun Simulated { get; }

    /// <summary>Gets the failure that is looked for; null for any.</summary>
    public string? Symptom => FailuresOf(Simulated).FirstOrDefault()?.Words;

    /// <summary>Gets why this machine can try no run, or no power loss; null if it can.</summary>
    /// <param name="withPowerLoss">Whether the run has a power loss.</param>
    /// <returns>A sentence with the remedy.</returns>
    public static string? Obstacle(bool withPowerLoss) => LiveNeeds.OfMachine
        ?? (withPowerLoss ? Faultline.Programs.Live.Disks.RecordedDisk.Obstacle(default) : LiveNeeds.OfNetwork());

    /// <summary>Makes the tries, in real time.</summary>
    /// <returns>The result.</returns>
    /// <exception cref="BadInputException">The programs cannot run.</exception>
    public Confirmation Run()
    {
        var start = _settings.Probes is null ? MeasureStart() : default;
        var result = new Confirmation(
            Simulated.Report.TraceHash, $"Linux {File.ReadAllText("/proc/sys/kernel/osrelease").Trim()}", Symptom,
            _tries, [.. LiveNeeds.StandIns(ProgramsOf(Simulated.Setup))])
        {
            Changed = [.. _options.Changed.Select(static one => $"{one.Key}={one.Value}")],
        };
        for (var misses = 0; result.Counted < Wanted && misses <= Wanted && (result.Seen == 0 || _options.Tries > 0);)
        {
            var (one, run) = Try(new RealSchedule(Simulated, start, misses), result.Counted);
            if (one.Outcome == TryOutcome.Missed && run is not null) misses++;
            _tries.Add(one);
            _options.Tried?.Invoke(one, run);
        }

        return result with { Script = Symptom is null ? null : TryScript() };
    }

    private int Wanted => _options.Tries ?? Math.Clamp(_diskStates, UsualTries, MaxDiskStates);

    private static IEnumerable<PromiseReport> FailuresOf(CompletedRun run) =>
        run.Report.Promises.Where(static one => one.Result.Verdict == Verdict.Broken);

    private static TimeSpan FirstFault(RunSetup setup) => setup.Plan.Faults.Min(static fault => fault.Start);

    private Faultline.Programs.ProgramCluster ProgramsOf(RunSetup setup) => _system.With(setup.Settings).Programs with
    {
        Plan = setup.Plan,
        DiskModel = setup.Settings.DiskModel,
        Date = setup.Settings.Date,
    };

    private bool DependsOnLeader(RunSetup setup) =>
        setup.Settings is { Probes: null, Nodes: > 1 and var all } && _system.With(setup.Settings).KnowsLeader
        && setup.Plan.Faults.Any(fault => fault.Aim is null && (fault as HostFault)?.Nodes.Count != all);

    /// <summary>What starts only in the simulator would fail in each try, and not for its faults.</summary>
    private (TimeSpan Virtual, TimeSpan Real) MeasureStart() => TimeToStart(live: null) is not { } simulated
        ? default
        : (simulated, TimeToStart(new LiveRun(0)) ?? throw new BadInputException(
            $"{_system.Name} does not start on the real kernel, even without faults: check its programs"));

    /// <summary>Starts the nodes without faults. On the real kernel this also fills its caches.</summary>
    private TimeSpan? TimeToStart(LiveRun? live)
    {
        var settings = live is null ? Simulated.Setup.Settings : _settings with { Date = null, BootSeed = null };
        var setup = RunSetup.Create(_system, settings with { Duration = settings.Duration + StartLimit }, new([]));
        using var run = new ProgramRun(setup, OptionsOf(live, "starting"));
        return run.RunToClients();
    }

    private RunOptions OptionsOf(LiveRun? live, string stage) => _options.Runs with
    {
        Live = live,
        Controls = _controls,
        Progress = progress => _options.Runs.Progress?.Invoke(progress with { Stage = stage }),
    };

    private (RealTry, CompletedRun?) Try(RealSchedule schedule, int number)
    {
        var (setup, live) = (schedule.Create(_settings, number), new LiveRun(number));
        using var run = new ProgramRun(setup, OptionsOf(live, $"try {_tries.Count + 1} on the real kernel"));
        if (!_leader.IsNone && run.RunUntil(FirstFault(setup)) && run.Leader != _leader
            && _otherLeaders++ < MaxOtherLeaders)
        {
            var words = run.Leader.IsNone ? "no node leads" : $"{run.Leader} leads";
            return (new(TryOutcome.Missed, setup.Naming.Rename($"{words} at the first fault, not {_leader}"), []),
                null);
        }

        var real = run.Finish();
        (_otherLeaders, _diskStates) = (0, Math.Max(_diskStates, live.DiskStates));
        var (outcome, detail) = Judge(real, schedule);
        return (new(outcome, detail, [.. real.Report.Faults.SelectMany(static fault => fault.Details)]), real);
    }

    private (TryOutcome, string) Judge(CompletedRun real, RealSchedule schedule)
    {
        var hasQuietStart = Simulated.Plan.Faults.All(fault => fault.Start >= Simulated.Work?.ReadyAt);
        if (_settings.Probes is null && hasQuietStart && real.Work?.ReadyAt > schedule.ClientsBy)
            return (TryOutcome.Missed, "the nodes were ready too late");
        var found = FailuresOf(real).ToList();
        if (found.Find(failure => ShowsSymptom(failure, real)) is { } same) return (TryOutcome.Seen, same.Words);
        if (found is [var other, ..]) return (TryOutcome.Other, other.Words);
        if (_settings.Experiment is { Script: not null } && real.Report.IsUntested)
            return (TryOutcome.Missed, real.Report.Promises[^1].Result.Detail);
        var lost = Simulated.Report.Faults.Where(static fault => !fault.IsInert).Select(static fault => fault.Kind)
            .ToList();
        foreach (var fault in real.Report.Faults.Where(static fault => !fault.IsInert)) lost.Remove(fault.Kind);
        return lost is [var kind, ..] ? (TryOutcome.Missed, $"a fault of the kind {kind} had no effect")
            : HasSuccess(Simulated) && !HasSuccess(real) ? (TryOutcome.Missed, "no operation has succeeded")
            : HasEarlySuccess(Simulated) && !HasEarlySuccess(real)
                ? (TryOutcome.Missed, "no operation has succeeded before the first fault")
            : (TryOutcome.NotSeen, "");

        static bool HasSuccess(CompletedRun run, TimeSpan? before = null) => run.Report.History.Entries.Any(entry =>
            entry.Outcome == Model.Operations.OperationOutcome.Ok && !(entry.Completed.Time > before));

        // A fault can take only what was acknowledged before it. A later read does not make up for that.
        static bool HasEarlySuccess(CompletedRun run) =>
            run.Plan.Faults is [_, ..] faults && HasSuccess(run, faults.Min(static fault => fault.Start));
    }

    /// <summary>Wrong data is named by its first differing row, and a real kernel can change others too.</summary>
    private bool ShowsSymptom(PromiseReport failure, CompletedRun real)
    {
        if (FailuresOf(Simulated).FirstOrDefault() is not { } wanted || failure.Id == wanted.Id) return true;
        return SymptomOf(Simulated) is { } symptom && symptom == SymptomOf(real);

        static DataSymptom? SymptomOf(CompletedRun run) =>
            run.Report.Judgement is { Findings: [var first, ..] } ? first.Story?.Symptom : null;
    }

    private string? TryScript()
    {
        var script = MaintainerScript.Of(Simulated, _transcript, _settings);
        if (script.Text is null) return $"none: {script.Obstacle}";

        // A script needs more rights than programs have, and sees all files.
        return script.NeedsEngine ? "not run: it needs Docker"
            : _system.Origin is not null ? "not run: its program comes from a bundle"
            : ProgramRun.Guard(() => script.Run(_options.Runs.Cancellation));
    }
}
