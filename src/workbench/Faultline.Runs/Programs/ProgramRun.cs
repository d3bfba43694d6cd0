using System.Diagnostics;
using System.Globalization;
using Faultline.Checking.Verdicts;
using Faultline.Programs;
using Faultline.Programs.Sessions;
using Faultline.Programs.Snapshots;
using Faultline.Simulation.Searches;
using Faultline.Workbench.Assertions;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Checks;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Recovery;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Snapshots;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Programs;

/// <summary>Runs a system of programs, from nothing or from a snapshot, and checks what its clients print.</summary>
/// <remarks>Each method throws a <see cref="BadInputException"/> if a program cannot run.</remarks>
internal sealed class ProgramRun : IDisposable
{
    /// <summary>The beginning of a step in which a program prints a line.</summary>
    public const string Printed = "prints ";

    /// <summary>A snapshot that is begun so long before a fault is over in time.</summary>
    public static readonly TimeSpan Lead = OpenRun.Patience + TimeSpan.FromMilliseconds(10);

    private readonly Stopwatch _watch = Stopwatch.StartNew();
    private readonly ProgramSystem _system;
    private readonly BoundCluster _cluster;
    private readonly RunSetup _setup;
    private readonly RunOptions _options;
    private readonly SnapshotStore? _store;
    private readonly ProgramRecord _record;
    private readonly OpenRun _run;

    /// <summary>The virtual and the real time of its start, or of its last snapshot.</summary>
    private (TimeSpan Time, TimeSpan Real) _saved;

    /// <summary>Starts a run, from the latest snapshot of its past if its options have some.</summary>
    /// <remarks>A run with a boot seed and a slow start adds its root to them.</remarks>
    /// <param name="setup">The run.</param>
    /// <param name="options">The options.</param>
    /// <param name="latest">The time after which no snapshot is wanted; null for none.</param>
    public ProgramRun(RunSetup setup, RunOptions options, TimeSpan? latest = null)
        : this(setup, options, future => options.Snapshots!.Resume(setup, options, future, latest))
    {
        OrDispose(() =>
        {
            if (setup.Settings.Experiment is { Script: not null }) _run.Probes.IsScripted = true;
            if (setup.Settings.Experiment?.Schedule is { Brief: true, Start: var start } && options.Live is null)
                _run.Probes.Shorten(Controls.CreateReplay(start));
            var wantsRoot = !IsResumed && setup.Settings.BootSeed is not null && _store is { Obstacle: null };
            return wantsRoot && _run.RunToRoot(latest) ? _store!.Save(_run, _record, setup, options) : null;
        });
    }

    /// <summary>Goes on from a snapshot, perhaps with other random numbers, and with any faults after it.</summary>
    /// <exception cref="SnapshotException">Its programs cannot be made again.</exception>
    public ProgramRun(RunSetup setup, RunOptions options, RunSnapshot snapshot, ulong? seed)
        : this(
            setup, options, future => (snapshot, snapshot.Resume(future with { Reseed = seed }, options.Cancellation)))
    {
    }

    private ProgramRun(RunSetup setup, RunOptions options, Func<Future, (RunSnapshot, (OpenRun, object?))?> resume)
    {
        (_system, _setup, _options) = ((ProgramSystem)setup.System, setup, options);
        _cluster = _system.With(setup.Settings);
        _store = options is { Calls: null, Output: null, Packets: null, Coverage: null } ? options.Snapshots : null;
        var future = new Future(setup.Plan)
        {
            ReadyBy = ReadyBy(_system, setup),
            WatchAfterFaults = setup.Settings.Experiment?.Schedule.Watch ?? TimeSpan.Zero,
            Progress = ProgressOf(setup, options),
        };
        ProgramCluster AfterRoot(object? own)
        {
            var record = (ProgramRecord)own!;
            record.Expect(_cluster, options);
            return record.ClusterOf(setup, options, future);
        }

        if (_store is not null && resume(future with { AfterRoot = AfterRoot }) is var (snapshot, (run, own)))
        {
            (_run, _record, IsResumed) = (run, (ProgramRecord)own!, true);
            _saved = (snapshot.IsRoot ? TimeSpan.Zero : snapshot.Time, _watch.Elapsed);
            _record.Survey.CountsFunctions &= snapshot.IsRoot;
            return;
        }

        _record = new ProgramRecord(_system, _cluster, options);
        _run = Guard(() => new OpenRun(_record.ClusterOf(setup, options, future), options.Cancellation));
    }

    /// <summary>Gets whether it has begun at a snapshot.</summary>
    public bool IsResumed { get; }

    /// <summary>Gets what its programs have printed and done so far.</summary>
    public ProgramRecord Record => _record;

    /// <inheritdoc cref="OpenRun.Assertions"/>
    public IReadOnlyList<ProgramAssertion> Assertions => _run.Assertions;

    /// <summary>Gets what its probes have shown so far; null without any.</summary>
    public Faultline.Programs.Probing.ProbeResult? Probed => _run.Probed;

    /// <inheritdoc cref="OpenRun.Session"/>
    public Session Session => _run.Session;

    private ControlRuns Controls => field ??= _options.Controls ?? new ControlRuns(_system, _setup.Settings, _options);

    /// <summary>Does something with programs. What they cannot do is the user's bad input.</summary>
    public static T Guard<T>(Func<T> act)
    {
        try
        {
            return act();
        }
        catch (ProgramException error) when (!error.IsInternal)
        {
            throw new BadInputException(error.Message, error) { IsPastLimit = error.IsPastLimit };
        }
    }

    /// <summary>Does something with a run that has no owner yet, and ends the run if that fails.</summary>
    public T OrDispose<T>(Func<T> act)
    {
        try
        {
            return Guard(act);
        }
        catch
        {
            _run.Dispose();
            throw;
        }
    }

    /// <summary>Saves the run as it is now, for the caller alone; null if that is not possible.</summary>
    public RunSnapshot? TrySave() => _store?.SaveApart(_run, _record);

    /// <summary>Runs the nodes and the set-up, and saves the run as <see cref="TrySave"/> does.</summary>
    public RunSnapshot? SaveBeforeProbes() => _run.RunToProbes() ? TrySave() : null;

    /// <inheritdoc cref="Faultline.Programs.Probing.ProbeDriver.Add"/>
    public void AddProbe(IRequestLoop requests) => _run.Probes.Add(requests);

    /// <inheritdoc cref="OpenRun.RunUntil"/>
    public bool RunUntil(TimeSpan time) => Guard(() => _run.RunUntil(time));

    /// <inheritdoc cref="OpenRun.RunToClients"/>
    public TimeSpan? RunToClients() => Guard(_run.RunToClients);

    /// <inheritdoc cref="OpenRun.Leader"/>
    public NodeId Leader => _run.Leader;

    /// <summary>Runs up to a time, and adds a snapshot to the store, unless the run has begun there or later.</summary>
    /// <returns>The snapshot; null if there is none.</returns>
    public RunSnapshot? SaveAt(TimeSpan time)
    {
        if (_store is not { Obstacle: null } || time <= _saved.Time || !RunUntil(time)) return null;
        var snapshot = Guard(() => _store.Save(_run, _record, _setup, _options));
        _saved = (snapshot?.Time ?? time, _watch.Elapsed);
        return snapshot;
    }

    /// <summary>Runs through the moments at which a later run may differ, and saves some of them.</summary>
    /// <remarks>Real time decides only which snapshots there are, and none of them changes a run.</remarks>
    /// <param name="end">The time before which it stops.</param>
    public void SaveOnTheWay(TimeSpan end)
    {
        if (_store is null) return;
        foreach (var time in _store.MomentsOf(_setup).Where(time => time > _saved.Time && time + Lead < end))
        {
            if (_store.Obstacle is not null || !RunUntil(time)) return;
            if (_store.IsWorth(_watch.Elapsed - _saved.Real)) SaveAt(time);
        }
    }

    /// <summary>Gets whether the operations so far look like a failure. Only the whole run can tell.</summary>
    public bool LooksBroken() => Assertions.Any(static one => one.Failure is not null)
        || CheckSoFar().Any(static guarantee => guarantee.Result.Verdict == Verdict.Broken);

    /// <summary>Checks the operations so far.</summary>
    public IReadOnlyList<PromiseReport> CheckSoFar() => GuaranteeChecks.Check(
        _setup, new RunEnd(null, null, IsStopped: true), _record.ReadHistory(_setup.Plan), new RunWatch(_setup),
        excess: null, static _ => { }, new CheckTerms(_options.CheckLimits, _options.Cancellation));

    /// <summary>Runs the programs up to a visit, and checks nothing.</summary>
    public void Visit(HostVisit visit) => Guard(() =>
    {
        _run.Expect(visit);
        PerformScript();
        return _run.Finish();
    });

    /// <summary>Runs the programs to their end, and judges them. An observer gets the steps after the run.</summary>
    /// <exception cref="BadInputException">The test has a mistake, or clients print what is no history.</exception>
    public CompletedRun Finish()
    {
        if (Guard(PerformScript) is { } result) return Finish(result);
        var ended = End();
        if (ended.Result.Probed is null) return Complete(ended, ProgramVerdict.Of(ended));
        var (run, evidence) = Observe(ended);
        var report = ExperimentVerdict.Of(ended, run.Report, evidence, Controls.For(_setup.Plan));
        return run with { Report = report };
    }

    /// <summary>Ends a scripted experiment that has been performed. Its clients have had no part in it.</summary>
    public CompletedRun Finish(ScriptResult result)
    {
        _run.Probes.EndScript();
        var ended = End();
        var (end, judgement) = ScriptedVerdict.Of(ended, result);
        var run = Complete(ended with { Setup = ended.Setup.WithoutGuarantees() }, end);
        return run with { Report = run.Report with { Judgement = judgement } };
    }

    /// <summary>Runs a control run to its end. It needs no verdict of its own.</summary>
    /// <exception cref="BadInputException">The project does not work without faults.</exception>
    public RunEvidence FinishAsControl() => Observe(End()).Evidence;

    /// <summary>Ends a run whose baseline has failed, so that users can look into it.</summary>
    /// <param name="reason">Why it has failed, with the lines of logs that show it.</param>
    public CompletedRun FinishAsFailedBaseline(out string reason)
    {
        var ended = End();
        reason = FailedBaseline.Describe(ended);
        var obstacle = new RunFinding(FindingKind.NotStarted, reason.Split('\n')[0]);
        return Complete(ended, new RunEnd(null, null, IsStopped: false) { Obstacle = obstacle });
    }

    public void Dispose() => _run.Dispose();

    /// <summary>Creates a listener that does not refer to the run, because later snapshots still have it.</summary>
    private static Action<TimeSpan, long> ProgressOf(RunSetup setup, RunOptions options) => (time, events) =>
        options.Progress?.Invoke(new RunProgress("running", time, setup.Settings.Duration, events));

    private ScriptResult? PerformScript()
    {
        if (_setup.Settings.Experiment is not { Script: not null } spec) return null;
        var result = _setup.Engine.Script!(this, spec, Controls.RehearsalOf(spec));
        _run.Probes.EndScript();
        return result;
    }

    private (CompletedRun Run, RunEvidence Evidence) Observe(EndedRun ended)
    {
        if (FailedBaseline.HasFailed(ended)) throw new BadInputException(FailedBaseline.Describe(ended));
        var assertions = RunAssertions.Of(_cluster, ended.Result);
        var run = Complete(ended, new RunEnd(null, null, IsStopped: false) { Assertions = assertions });
        return (run, EvidenceReader.Read(ended, run.Report));
    }

    private EndedRun End()
    {
        var (system, setup, options) = (_system, _setup, _options);
        var result = Guard(_run.Finish);
        _run.Dispose();
        _record.Log.End(result.VirtualTime);
        RunPoints.CheckFunctions(system, setup.Plan, _record.Survey);
        if (options.Observer is RunFeatures features) ProgramFeatures.Add(features, _record, result.VirtualTime);
        if (options.Observer is { } observer)
            foreach (var step in _record.Steps.Entries)
                observer.OnTrace(step);
        var history = _record.ReadHistory(setup.Plan);
        setup = setup.Postponed(result.Delay);

        // The clients of an experiment may be commands, which only pass or fail.
        if (result.Probed is not null && history.Entries.Count == 0) setup = setup.WithoutGuarantees();
        return new EndedRun(_cluster, setup, result, _record, history);
    }

    private CompletedRun Complete(EndedRun ended, RunEnd end)
    {
        var (_, setup, result, _, history) = ended;
        var finished = new FinishedRun
        {
            Setup = setup,
            End = end,
            History = history,
            Wanted = [.. history.Entries.Select(static entry => entry.Invoked.Time)],
            Watch = new RunWatch(setup),
            Effects = result.Effects,
            Network = Runner.Report(result.Network),
            Duration = result.VirtualTime,
            Clock = _watch,
        };
        var report = finished.Report(static _ => { }, new CheckTerms(_options.CheckLimits, _options.Cancellation));
        var naming = _cluster.Naming;
        report = report with
        {
            Command = CommandLine.Of(_setup),
            Faults =
            [
                .. report.Faults.Select(fault =>
                    fault with { Where = naming.Rename(fault.Where), Details = [.. fault.Details.Select(naming.Rename)] }),
            ],
            TraceHash = result.TraceHash.ToString("x16", CultureInfo.InvariantCulture),
            Events = result.Events,
            Differences = result.Differences,
            Stack = result.Crash?.Stack ?? [],
        };
        return new CompletedRun(setup, report, [], Divergence: null)
        {
            Logs = _record.Log.Logs.Texts,
            Steps = _record.Steps,
            Inputs = result.Inputs,
            Written = result.Written,
            Exits = result.Exits,
            Warning = result.Warning,
            Work = _options.Observer is RunFeatures ? ProgramActivity.Of(result, _record) : result.Work,
            IsResumed = IsResumed,
            Invocations = _cluster.Programs.TestCommands is [] ? _record.Printed.Invocations :
            [
                .. result.Commands.Select(run => ClientScript.Step(
                    run.Start < setup.Settings.Duration ? run.Start : setup.Settings.Duration,
                    run.Command.Host, run.Command.Name)),
            ],
        };
    }

    /// <summary>
    /// Gets the time by which the plan expects the set-up to have ended; null if it does not wait for that.
    /// </summary>
    /// <remarks>
    /// A run is recorded with its faults postponed. Such a list is not postponed again, so its replay is the same.
    /// </remarks>
    private static TimeSpan? ReadyBy(ProgramSystem system, RunSetup run) => (system.Spec.Start, run.HasDrawnPlan) switch
    {
        (FaultStart.DrawnAfterSetUp, true) when run.Settings.Profile?.Calm is null => system.Times.Calm,
        (FaultStart.AfterSetUp, true) => run.Settings.Profile?.Calm ?? system.Times.Calm,
        (FaultStart.AfterSetUp, false) => run.Plan.Faults.Where(static fault => fault.NotYetThere.Count == 0)
            .Select(static fault => fault.Start).DefaultIfEmpty(run.Settings.Duration).Min(),
        _ => null,
    };
}
