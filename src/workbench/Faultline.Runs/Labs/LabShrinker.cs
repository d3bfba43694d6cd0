using Faultline.Checking.Reduction;
using Faultline.Simulation.Clients;

namespace Faultline.Workbench.Labs;

/// <summary>Removes requests and faults from a failing run while it breaks the same rule.</summary>
/// <remarks>
/// Unlike the general shrinker, it changes no time, latency or number of nodes. The task has promised those, and a
/// correct solution may rely on them.
/// </remarks>
internal sealed class LabShrinker(LabRunner runner, BrokenRule original, CancellationToken stop)
{
    private BrokenRule _smallest = original;

    private LabCase Case => _smallest.Case;

    /// <summary>Returns the smallest failure that it has found when it is done or stopped.</summary>
    public BrokenRule Shrink()
    {
        try
        {
            RemoveWhatComesLater();
            KeepLastEpisodes();
            KeepOnlyEvidence();
            Try(Case with { Faults = [.. _smallest.Injected.Select(static injected => injected.Fault)] });
            RemoveFaults();
            DeltaDebugging.Shrink([.. Case.Operations], (List<ScriptedOperation> rest) =>
                Try(Case with { Operations = rest }));
            RemoveFaults();
        }
        catch (OperationCanceledException)
        {
            // A larger run shows the same mistake.
        }

        return _smallest;
    }

    private void RemoveWhatComesLater() => Try(Case with
    {
        Faults = [.. Case.Faults.Where(fault => fault.Start <= _smallest.Time)],
        Operations = [.. Case.Operations.Where(operation => operation.Time <= _smallest.Time)],
    });

    /// <summary>Earlier episodes of a search seldom matter, except that they have raised a ballot.</summary>
    private void KeepLastEpisodes()
    {
        var asked = _smallest.Rule.Result.Witness?.Invoked.Time ?? _smallest.Time;
        var starts = Case.Episodes.Where(start => start <= asked).ToList();
        for (var count = 1; count < starts.Count; count *= 2)
        {
            var start = starts[^count];
            var recent = Case with
            {
                Faults = [.. Case.Faults.Where(fault => fault.End > start)],
                Operations = [.. Case.Operations.Where(operation => operation.Time >= start)],
            };
            if (Try(recent)) return;
        }
    }

    private void KeepOnlyEvidence()
    {
        var evidence = _smallest.Rule.Result.Evidence.Select(static entry => (entry.Scheduled, entry.Operation));
        var proving = Case.Operations.Where(operation => evidence.Contains((operation.Time, operation.Operation)));
        Try(Case with { Operations = [.. proving] });
    }

    /// <summary>A fault of the network is one fault for each link, and these go together.</summary>
    private void RemoveFaults() => DeltaDebugging.Shrink(
        Case.Faults.GroupBy(static fault => (fault.Kind, fault.Start)).ToList(),
        stillFails: rest => Try(Case with { Faults = [.. rest.SelectMany(static faults => faults)] }));

    private bool Try(LabCase smaller)
    {
        if (runner.Run(smaller, stop) is not BrokenRule broken || broken.Rule.Name != _smallest.Rule.Name) return false;
        _smallest = broken;
        return true;
    }
}
