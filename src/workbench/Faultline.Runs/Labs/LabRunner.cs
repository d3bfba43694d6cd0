using Faultline.Maelstrom;
using Faultline.Maelstrom.Labs;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Labs;

/// <summary>Runs the nodes of one solution.</summary>
/// <param name="program">The command that starts a node.</param>
/// <param name="folder">The directory in which it starts.</param>
internal sealed class LabRunner(string program, string folder)
{
    /// <summary>Runs a case, and returns how it has failed; null if it has passed.</summary>
    /// <exception cref="BadInputException">The program cannot be started.</exception>
    public LabFailure? Run(LabCase tried, CancellationToken cancellation)
    {
        using var guard = new RunawayGuard(cancellation);
        try
        {
            var run = Runner.Run(tried.SetUp(program, folder), guard.Options with { KeepFingerprints = true });
            return run.Report.FirstFailure() is { } rule ? new BrokenRule(tried, run, rule) : null;
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return new LabFailure(guard.Reason);
        }
        catch (BadInputException error) when (error.IsPastLimit)
        {
            return new LabFailure(error.Message);
        }
    }

    /// <summary>Runs a case without judging it, and returns the steps of its nodes.</summary>
    /// <remarks>Only nodes for which the case has a fault of the disk have disk steps.</remarks>
    public IReadOnlyList<NodeStep> Record(LabCase tried, CancellationToken cancellation)
    {
        using var guard = new RunawayGuard(cancellation);
        var setup = tried.SetUp(program, folder);
        var (world, _) = setup.Build(guard.Options);
        var recorder = new StepRecorder(world);
        world.Observe(recorder);
        world.Observe(guard);
        try
        {
            Runner.Simulate(setup, guard.Options, world);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            // The steps before a hang or a flood are still true.
        }

        return recorder.Steps;
    }
}

/// <summary>The reason why a solution fails a stage.</summary>
internal record LabFailure(string Reason);

/// <summary>A failure with a whole run that shows it.</summary>
internal sealed record BrokenRule(LabCase Case, CompletedRun Run, PromiseReport Rule) : LabFailure(Rule.Result.Detail)
{
    public TimeSpan Time => Rule.Result.ShownAt ?? Run.Report.VirtualTime;

    /// <summary>The node that has given the wrong response, or has first broken the protocol.</summary>
    public NodeId? Suspect
    {
        get
        {
            if (Rule.Result.Witness is { } wrong) return History.NodeOf(wrong);
            var host = Run.Steps!.Entries.FirstOrDefault(
                static step => step.What is NodeEvent said && Problem.IsProblem(said)).Host;
            return host.IsNone ? null : host.IsClient ? MaelstromSystem.ServerOf(Run.Setup.Cluster, host) : host;
        }
    }

    public LabHistory History => new(Run.Report.History, Run.Plan, Run.Setup.Cluster);

    /// <summary>The faults that have had an effect before the failure.</summary>
    public IEnumerable<(Fault Fault, FaultReport Report)> Injected => Run.Plan.Faults.Zip(Run.Report.Faults)
        .Where(planned => planned.Second.Start <= Time && !planned.Second.IsInert);
}
