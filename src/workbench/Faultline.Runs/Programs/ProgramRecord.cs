using Faultline.Checking.Formats;
using Faultline.Programs;
using Faultline.Programs.Points;
using Faultline.Programs.Snapshots;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Tracing;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Programs;

/// <summary>Takes all that the programs of one run print and do. A snapshot of the run has a copy of it.</summary>
internal sealed class ProgramRecord
{
    private const int MaxSteps = 1_000_000;

    private readonly ProgramSystem _system;
    private readonly BoundCluster _cluster;

    /// <summary>Prepares a run from nothing.</summary>
    public ProgramRecord(ProgramSystem system, BoundCluster cluster, RunOptions options)
    {
        (_system, _cluster) = (system, cluster);
        var liveness = new Liveness(system.Spec.Recovery, system.Spec.Allowed);
        Printed = new PrintedHistory(cluster.Programs.Clients.Count, liveness)
        {
            SkipsBadLines = system.Spec.Allowed.Has(Allowances.BadLines),
        };
        Log = new ClientLog(Printed, (host, time, line) => Steps.OnTrace(new TraceEntry(
            Steps.Entries is [.., var last] ? last.Event : 0, time, TraceKind.Said, host, default, 0,
            new NodeEvent(NodeEventKind.Note, Text: ProgramRun.Printed + line))));
        Survey = RunPoints.SurveyFor(system, options);
    }

    public Recording Steps { get; } = new(TimeSpan.Zero, TimeSpan.MaxValue, MaxSteps);

    public PrintedHistory Printed { get; }

    public ClientLog Log { get; }

    public PointSurvey Survey { get; }

    /// <summary>Gets the finding of <see cref="Liveness"/>; null for none.</summary>
    public RunFinding? Stall { get; private set; }

    /// <summary>Gets the programs of the run, which report to this record.</summary>
    public ProgramCluster ClusterOf(RunSetup setup, RunOptions options, Future future)
    {
        var (cluster, spared) = (_cluster, new SparedHosts(_cluster.Excluded));
        return cluster.Programs with
        {
            ReadyBy = future.ReadyBy,
            EmulatesSandbox = !_system.HasNamespaces,
            IsUnsettled = state =>
            {
                var checking =
                    setup.Promises.Count == 0 && !cluster.Programs.StopsClients ? state.Limit : (TimeSpan?)null;
                (var isOpen, Stall) =
                    Printed.Liveness.Judge(state.Now, state.Plan, state.Running, checking, cluster.NameOf);
                return isOpen;
            },
            Seed = setup.Settings.Seed,
            Limit = setup.Settings.Duration,
            Plan = future.Plan,
            Spares = (fault, node) => spared.Has(node, FaultKinds.Of(fault)),
            Latency = setup.Settings.Latency,
            DiskModel = setup.Settings.DiskModel,
            Output = options.Output + Log.Add,
            Calls = options.Calls,
            Watch = new ProgramWatch
            {
                Notice = options.Notice,
                Results = options.Results,
                Packets = options.Packets,
                Survey = Survey,
            },
            Observer = Steps,
            Progress = future.Progress,
        };
    }

    /// <summary>Reads the operations so far.</summary>
    /// <exception cref="BadInputException">Clients print what is no history.</exception>
    public History ReadHistory()
    {
        var (system, text, format) = (_system, Printed.Text, Printed.Format);
        if (text.Length == 0) return History.Empty;
        try
        {
            var entries = HistoryFile.Read(new StringReader(text), format, system.Spec.Model?.Text).History.Entries;
            return new History([.. entries.Select(entry =>
                entry.Named(_cluster.NameOf(NodeId.Client((entry.Process % _cluster.Programs.Clients.Count) + 1))))]);
        }
        catch (HistoryFormatException error)
        {
            var line = error.Line > 0 ? text.Split('\n')[error.Line - 1] : "";
            throw new BadInputException(
                $"the clients of {system.Name} print what is no history: {error.Message}: {line}", error);
        }
    }
}
