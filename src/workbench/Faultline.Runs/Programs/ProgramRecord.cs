using Faultline.Checking.Formats;
using Faultline.Programs;
using Faultline.Programs.Points;
using Faultline.Programs.Snapshots;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Tracing;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Programs;

/// <summary>Takes all that the programs of one run print and do. A snapshot of the run has a copy of it.</summary>
internal sealed class ProgramRecord
{
    private const int MaxSteps = 1_000_000;

    /// <summary>
    /// The time in which containers must start. Each health check in their order can take half a minute.
    /// </summary>
    private static readonly TimeSpan ContainersStart = TimeSpan.FromMinutes(5);

    private readonly ProgramSystem _system;

    /// <summary>Prepares a run from nothing.</summary>
    public ProgramRecord(ProgramSystem system, RunOptions options)
    {
        _system = system;
        Printed = new PrintedHistory(system.Clients.Count, new Liveness(system.Recovery, system.Allowed))
        {
            SkipsBadLines = system.Allowed.Has(Allowances.BadLines),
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
    public string? Stall { get; private set; }

    /// <summary>Gets the programs of the run, which report to this record.</summary>
    public ProgramCluster ClusterOf(RunSetup setup, RunOptions options, Future future)
    {
        var system = _system;
        return new ProgramCluster
        {
            Setup = system.Setup,
            Finally = system.Finally,
            StopsClients = system.StopsClients,
            ReadyBy = future.ReadyBy,
            EndsAt = system.Allowed.Forbidden,
            OutlastsNodes = system.Allowed.Has(Allowances.Exits),
            Overtime = system.Recovery,
            IsUnsettled = state =>
            {
                var checking = setup.Promises.Count == 0 && !system.StopsClients ? state.Limit : (TimeSpan?)null;
                (var isOpen, Stall) =
                    Printed.Liveness.Judge(state.Now, state.Plan, state.Running, checking, system.NameOf);
                return isOpen;
            },
            Nodes = system.Nodes,
            Containers = system.Compose?.Containers ?? new Dictionary<NodeId, ContainerOptions>(),
            TestCommands = system.Compose?.Templates.Commands ?? [],
            TestScript = system.TestScript,
            AwaitsSetUp = system.Compose?.AwaitsSetUp ?? false,
            StartLimit = system.Compose is null ? TimeSpan.Zero : ContainersStart,
            ChecksHealth = system.Compose is not null && !system.Allowed.Has(Allowances.NoRecovery),
            Clients = system.Clients,
            Seed = setup.Settings.Seed,
            Limit = setup.Settings.Duration,
            Plan = future.Plan,
            Spares = (fault, node) => system.Compose?.Spared.Has(node, FaultKinds.Of(fault)) ?? false,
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
            Place = system.Origin?.Place,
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
            var entries = HistoryFile.Read(new StringReader(text), format, system.Model).History.Entries;
            return new History([.. entries.Select(entry =>
                entry.Named(system.NameOf(NodeId.Client((entry.Process % system.Clients.Count) + 1))))]);
        }
        catch (HistoryFormatException error)
        {
            var line = error.Line > 0 ? text.Split('\n')[error.Line - 1] : "";
            throw new BadInputException(
                $"the clients of {system.Name} print what is no history: {error.Message}: {line}", error);
        }
    }
}
