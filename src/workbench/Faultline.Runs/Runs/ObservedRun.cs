using System.Diagnostics;
using Faultline.Checking.Linearizability;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Checks;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Runs;

/// <summary>What was seen of a run outside the simulator. It gets the same checks and the same report.</summary>
public sealed record ObservedRun
{
    /// <summary>The run as it was planned.</summary>
    public required RunSetup Setup { get; init; }

    /// <summary>The scenario file from which it came; null for none.</summary>
    public required Scenario? Scenario { get; init; }

    /// <summary>The operations of the clients.</summary>
    public required History History { get; init; }

    /// <summary>The times at which users wanted an operation, in order, whether or not it was sent.</summary>
    public required IReadOnlyList<TimeSpan> Wanted { get; init; }

    /// <summary>The events of all nodes, in order of time.</summary>
    public required IEnumerable<(TimeSpan Time, NodeId Node, NodeEvent Event)> Events { get; init; }

    /// <summary>For each fault of the plan: its effect, and the time at which it had healed.</summary>
    /// <remarks>A killed node is down until its new process answers, which takes seconds on a busy machine.</remarks>
    public required IReadOnlyList<(FaultEffect Effect, TimeSpan Healed)> Faults { get; init; }

    /// <summary>The messages between the hosts.</summary>
    public required NetworkReport Network { get; init; }

    /// <summary>Says which node has ended without a fault, and why; null if none has.</summary>
    public required string? Fallen { get; init; }

    /// <summary>Runs since the run began.</summary>
    public required Stopwatch Clock { get; init; }

    /// <summary>Checks the run against its system's guarantees, with each fault as long as it really lasted.</summary>
    /// <param name="cancellation">Cancels the checks with an <see cref="OperationCanceledException"/>.</param>
    /// <returns>The report.</returns>
    public RunReport Report(CancellationToken cancellation)
    {
        var happened = Setup.AsItHappened([.. Setup.Plan.Faults.Zip(Faults, (fault, seen) => Lasting(fault, seen.Healed))]);
        var watch = new RunWatch(happened);
        foreach (var (time, node, nodeEvent) in Events) watch.OnNodeEvent(time, node, nodeEvent);
        var finished = new FinishedRun
        {
            Setup = happened,
            End = new RunEnd(Fallen is null ? null : new(FindingKind.Exit, Fallen), null, IsStopped: false),
            History = History,
            Wanted = Wanted,
            Watch = watch,
            Effects = [.. Faults.Select(static fault => fault.Effect)],
            Network = Network,
            Duration = Setup.Settings.Duration,
            Clock = Clock,
        };
        var report = finished.Report(static _ => { }, new CheckTerms(SearchLimits.Default, cancellation));
        return report with { Command = CommandLine.OfReal(Setup, Scenario), IsReal = true };
    }

    private Fault Lasting(Fault fault, TimeSpan healed)
    {
        var end = TimeSpan.FromMilliseconds(Math.Ceiling(Math.Min(healed.TotalMilliseconds, Setup.Settings.Duration.TotalMilliseconds)));
        return fault.Forever || end <= fault.End ? fault : fault with { End = end };
    }
}
