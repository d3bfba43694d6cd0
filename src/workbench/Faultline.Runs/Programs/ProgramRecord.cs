using System.Diagnostics.CodeAnalysis;
using Faultline.Checking.Verdicts;
using Faultline.Programs;
using Faultline.Programs.Points;
using Faultline.Programs.Snapshots;
using Faultline.Programs.Stacks;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Searches;
using Faultline.Simulation.Tracing;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Programs;

/// <summary>Takes all that the programs of one run print and do. A snapshot of the run has a copy of it.</summary>
internal sealed class ProgramRecord
{
    private const int MaxSteps = 1_000_000;

    private readonly ProgramSystem _system;
    private BoundCluster _cluster;

    /// <summary>Prepares a run from nothing.</summary>
    public ProgramRecord(ProgramSystem system, BoundCluster cluster, RunOptions options)
    {
        _system = system;
        Log = new ClientLog(null, (host, time, line) => Steps.OnTrace(new TraceEntry(
            Steps.Entries is [.., var last] ? last.Event : 0, time, TraceKind.Said, host, default, 0,
            new NodeEvent(NodeEventKind.Note, Text: ProgramRun.Printed + line))));
        Survey = RunPoints.SurveyFor(system, options);
        Expect(cluster, options);
    }

    public Recording Steps { get; } = new(TimeSpan.Zero, TimeSpan.MaxValue, MaxSteps);

    public PrintedHistory Printed { get; private set; }

    public ClientLog Log { get; }

    public PointSurvey Survey { get; }

    public Liveness Liveness { get; private set; }

    public FinalReads FinalReads { get; private set; }

    /// <summary>Prepares for the clients of a run. None has started yet, but the nodes may have.</summary>
    [MemberNotNull(nameof(_cluster), nameof(Liveness), nameof(FinalReads), nameof(Printed))]
    public void Expect(BoundCluster cluster, RunOptions options)
    {
        (_cluster, Liveness) = (cluster, new Liveness(cluster));
        FinalReads = new FinalReads(cluster, Liveness);
        Log.History = Printed = new PrintedHistory(cluster, Liveness, FinalReads);
        Survey.CountsFunctions = options.Observer is RunFeatures { WantsFunctions: true };
    }

    /// <summary>Gets the programs of the run, which report to this record.</summary>
    public ProgramCluster ClusterOf(RunSetup setup, RunOptions options, Future future)
    {
        var (cluster, spared) = (_cluster, new SparedHosts(_cluster.Excluded));
        var programs = cluster.Programs with
        {
            ReadyBy = future.ReadyBy,
            WatchAfterFaults = future.WatchAfterFaults,
            EmulatesSandbox = !_system.HasNamespaces && options.Live is null,
            Live = options.Live,
            IsUnsettled = state => Liveness.IsOpen(state, setup.Promises.Count == 0 && !cluster.Programs.StopsClients),
            FinalRead = cluster.Programs.FinalRead is { } read
                ? read with { NextPause = now => PauseBeforeRead(setup, now) }
                : null,
            Seed = setup.Settings.Seed,
            BootSeed = setup.Settings.BootSeed,
            Busy = BusyPeriods.Of(setup.Settings.Busy),
            Limit = setup.Settings.Duration,
            Plan = future.Plan,
            Spares = (fault, node) => spared.Has(node, FaultKinds.Of(fault)),
            Latency = setup.Settings.Latency,
            DiskLatency = new DiskLatency { Sync = setup.Settings.Disk },
            DiskModel = setup.Settings.DiskModel,
            Schedule = setup.Settings.Schedule ?? ScheduleOf(setup.Settings),
            TakeAcknowledged = () => Printed.TakeAcknowledged(),
            Date = setup.Settings.Date,
            Output = options.Output + Log.Add,
            Calls = options.Calls,
            Watch = new ProgramWatch
            {
                Notice = options.Notice,
                Results = options.Results,
                Packets = options.Packets,
                Sent = options.Sent,
                Survey = Survey,
            },
            Observer = Steps,
            Progress = future.Progress,
        };
        if (options.LoadsStackHooks) programs = programs with { Nodes = [.. programs.Nodes.Select(StackHook.AddAll)] };
        return setup.Settings.Probes is null ? programs : ProbedCluster.Of(cluster, programs, setup.Settings, Liveness);
    }

    /// <summary>Reads the operations so far.</summary>
    /// <exception cref="BadInputException">Clients print what is no history.</exception>
    /// <remarks>After a late response, a counter that goes back shows the response to another request.</remarks>
    public History ReadHistory(FaultPlan plan) => ReadHistory(
        withFinalReads: true, mayGoBack: plan.Faults is not [CallFault { Failure: CallFailure.LateResponse }]);

    private History ReadHistory(bool withFinalReads, bool mayGoBack)
    {
        var history = Printed.Read(_system.Name, withFinalReads);
        return _cluster.Spec.MayCounterLag ? LateReads.Remove(history, FinalReads.Begun, mayGoBack) : history;
    }

    /// <summary>
    /// Whoever gives a node several processors wants its threads tested, so some seeds switch them at more places.
    /// </summary>
    private ThreadSchedule ScheduleOf(RunSettings run) =>
        run.Probes is not null || _cluster.Programs.Nodes.All(static node => node.Processors.Max == 1)
            ? ThreadSchedule.Calls
            : (run.Seed % 5) switch
            {
                3 => ThreadSchedule.Locks,
                4 => ThreadSchedule.Blocks,
                _ => ThreadSchedule.Calls,
            };

    /// <summary>Data on a node that has not recovered would seem lost, so such a run has no final read.</summary>
    private TimeSpan? PauseBeforeRead(RunSetup setup, TimeSpan now) =>
        Liveness.HasFailed ? null : FinalReads.NextPause(now, withFinalReads => IsBroken(setup, withFinalReads));

    private bool IsBroken(RunSetup setup, bool withFinalReads)
    {
        var history = ReadHistory(withFinalReads, mayGoBack: true);
        return setup.Promises.OfType<CheckedPromise>()
            .Any(guarantee => guarantee.Start().Conclude(history).Verdict == Verdict.Broken);
    }
}
