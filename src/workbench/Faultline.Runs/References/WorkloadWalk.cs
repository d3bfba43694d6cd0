using Faultline.Programs.Sessions;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.References;

/// <summary>Sends the steps of a workload in order, and keeps the states that are still wanted.</summary>
/// <remarks>
/// It pauses after every few steps, and can go on from the last such pause. So the states before all steps cost one
/// walk, if they are asked for in order. Several threads can use it, and no result depends on what it has kept.
/// </remarks>
internal sealed class WorkloadWalk(Branches branches, RequestList requests)
{
    private const int MaxCheckpoints = 3, StepsBetweenPauses = 8, MaxWaits = 4;

    private readonly Lock _gate = new();
    private readonly OrderedDictionary<int, Checkpoint?> _checkpoints = [];
    private readonly int _length = requests.Before(null).Count;
    private (Checkpoint? Moment, int Steps) _pause;
    private List<SentStep>? _sent;

    /// <summary>Gets what became of the steps that are not alone.</summary>
    public IReadOnlyList<SentStep> Sent
    {
        get
        {
            if (_sent is null) CheckpointBefore(null);
            return _sent!;
        }
    }

    /// <summary>Gets whether a step is sent in the state after the whole workload.</summary>
    public bool IsAtEnd(Step step) => requests.Before(step).Count == _length;

    /// <summary>Opens a branch in the state before a step; after the whole workload for null.</summary>
    public Branch Open(Step? step)
    {
        if (branches.Resume(CheckpointBefore(step)) is { } resumed) return resumed;
        var branch = branches.Open(requests);
        return branch.Run.OrDispose(() => Advance(branch, step));
    }

    /// <summary>Leads a branch from the baseline to the state before a step.</summary>
    public Branch Advance(Branch branch, Step? step)
    {
        Send(branch, requests.Before(step), start: 0, savesPause: false);
        Drain(branch, saves: false);
        return branch;
    }

    public Checkpoint? CheckpointBefore(Step? step)
    {
        var steps = requests.Before(step);
        lock (_gate)
        {
            if (!_checkpoints.Remove(steps.Count, out var checkpoint))
            {
                if (_checkpoints.Count == MaxCheckpoints) _checkpoints.RemoveAt(0);
                checkpoint = Walk(steps);
            }

            return _checkpoints[steps.Count] = checkpoint;
        }
    }

    private Checkpoint? Walk(List<Step> steps)
    {
        var isWhole = steps.Count == _length;
        var mayResume = _pause.Steps <= steps.Count && !(isWhole && _sent is null);
        var resumed = mayResume ? branches.Resume(_pause.Moment) : null;
        using var branch = resumed ?? branches.Open(requests);
        var sent = Send(branch, steps, start: resumed is null ? 0 : _pause.Steps, savesPause: !isWhole);
        if (isWhole) _sent ??= sent;
        return Drain(branch, saves: true);
    }

    /// <summary>Lets the jobs of the steps finish. A backlog would count as the work of the next request.</summary>
    private Checkpoint? Drain(Branch branch, bool saves)
    {
        var (session, horizon) = (branch.Session, branches.Idle.Horizon);
        for (var waits = 0; waits < MaxWaits; waits++)
        {
            session.Wait(horizon);
            var late = session.Calls.Since(session.Now - (horizon / 2));
            if (!late.Exists(call => call.IsWrite() && !branches.Idle.Has(call))) break;
        }

        return branch.Rest(TimeSpan.Zero, saves);
    }

    private List<SentStep> Send(Branch branch, List<Step> steps, int start, bool savesPause)
    {
        var sent = new List<SentStep>();
        for (var count = start + 1; count <= steps.Count; count++)
        {
            sent.Add(branch.Send(steps[count - 1]));
            if (count % StepsBetweenPauses != 0) continue;
            var isLast = count + StepsBetweenPauses > steps.Count;
            if (branch.Rest(TimeSpan.Zero, saves: savesPause && isLast) is { } moment) _pause = (moment, count);
        }

        return sent;
    }
}
