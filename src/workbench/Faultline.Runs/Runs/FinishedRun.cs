using System.Diagnostics;
using Faultline.Measurement;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Checks;
using Faultline.Workbench.Files;

namespace Faultline.Workbench.Runs;

/// <summary>The data at the end of a simulated or real run, from which its report is made.</summary>
internal sealed record FinishedRun
{
    public required RunSetup Setup { get; init; }

    public required RunEnd End { get; init; }

    public required History History { get; init; }

    /// <summary>The times at which users wanted an operation, in order, whether or not it was sent.</summary>
    public required IReadOnlyList<TimeSpan> Wanted { get; init; }

    /// <summary>The recorded events of the nodes.</summary>
    public required RunWatch Watch { get; init; }

    /// <summary>The effect of each fault in the plan.</summary>
    public required IReadOnlyList<FaultEffect> Effects { get; init; }

    public required NetworkReport Network { get; init; }

    /// <summary>The duration of the run.</summary>
    public required TimeSpan Duration { get; init; }

    /// <summary>Runs since the run began.</summary>
    public required Stopwatch Clock { get; init; }

    /// <summary>Checks the run against its system's guarantees, and creates the report.</summary>
    /// <param name="stage">Called with the name of each check.</param>
    /// <param name="terms">The limits of each check. If cancelled, it throws <see cref="OperationCanceledException"/>.</param>
    /// <returns>The report, as that of a run without a trace.</returns>
    public RunReport Report(Action<string> stage, CheckTerms terms)
    {
        var (settings, faults) = (Setup.Settings, Setup.Plan.Faults);
        var excess = Coverage.Of(Setup.System, Watch.AtItsSmallest(Setup.Cluster), faults, Effects);

        // A file of programs can allow missing faults, so their judge has asked this question already.
        var end = settings.Programs is null ? End with { Doubt = End.Doubt ?? InertFaults.Doubt(Setup) } : End;
        var guarantees = GuaranteeChecks.Check(Setup, end, History, Watch, excess, stage, terms);
        var sums = new FaultSums();
        foreach (var (fault, effect) in faults.Zip(Effects)) sums.Add(fault.Kind, 1, inert: effect.Count == 0 ? 1 : 0, effect);
        return new RunReport
        {
            Settings = settings,
            Spares = Math.Max(0, Setup.Hosts.Nodes.Count - settings.Nodes),
            ScriptedOperations = Setup.Script?.Operations.Count,
            SystemSummary = Setup.System.Summary,
            SystemSource = Setup.System.Source,
            Verdict = GuaranteeChecks.Overall(guarantees),
            NotCovered = excess?.Sentence,
            Attack = Watch.AttackIn(Setup),
            Statistics = [.. Watch.Statistics.Describe(History)],
            Swarm = settings.Swarm ? [.. Setup.Kinds.Select(static kind => kind.Name)] : null,
            Promises = guarantees,
            Notes = End.Notes,
            Asserted = End.Assertions,
            History = History,
            Wanted = Wanted,
            ServiceLevels = ServiceLevelMeter.Measure(History),
            Faults = [.. faults.Zip(Effects, (fault, effect) => FaultReport.Create(fault, effect, settings.Duration))],
            FaultKinds = [.. sums.Reports()],
            MissingFaults = InertFaults.Missing(Setup),
            NodeEvents = Watch.Events,
            Clocks = Watch.Clocks,
            Evidence = Watch.Evidence,
            Network = Network,
            VirtualTime = Duration,
            WallTime = Clock.Elapsed,
            TraceHash = "",
            Events = 0,
            Build = BuildIdentity.Of(Setup.System),
            Command = CommandLine.Of(Setup),
        };
    }
}
