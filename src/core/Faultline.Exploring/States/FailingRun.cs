using Faultline.Exploring.Hosts;

namespace Faultline.Exploring.States;

/// <summary>A guarantee that is broken.</summary>
/// <param name="Guarantee">Its name.</param>
/// <param name="Detail">What is wrong.</param>
/// <param name="IsLater">Whether it shows only if the system runs on without faults.</param>
internal readonly record struct Breach(string Guarantee, string Detail, bool IsLater);

/// <summary>A run that breaks a guarantee, written down step by step.</summary>
internal sealed class FailingRun
{
    private readonly SmallCase _small;
    private readonly Knowledge _known;
    private readonly StateChecks _checks;
    private readonly List<(int Place, HostStep Step, int After)> _taken;

    /// <summary>Repeats the steps that led to a state.</summary>
    /// <param name="small">The system.</param>
    /// <param name="known">What is known of its nodes. It learns of absorbed messages that make the run impossible.</param>
    /// <param name="breach">What the run breaks.</param>
    /// <param name="choices">The number of each step among those that its state allows.</param>
    public FailingRun(SmallCase small, Knowledge known, Breach breach, IEnumerable<int> choices)
    {
        (_small, _known, _checks) = (small, known, new StateChecks(small, known.Steps, known.Pasts));
        var opening = new Opening(small, known, isRecorded: true);
        var (trail, transitions) = (opening.Trail!, new Transitions(small, known, known.Steps));
        var opened = trail.Taken.Count;
        var state = transitions.Reduce(opening.Numbers, trail);
        var found = new List<Successor>();
        foreach (var choice in choices)
        {
            transitions.Successors.Of(state, found);
            int[] numbers = [.. transitions.After(state, found[choice], trail).Numbers];
            state = new SystemState(numbers, small.Places);
        }

        foreach (var packet in trail.Impossible) known.Timely.Add(known.Steps.PacketOf(packet).Hash);
        IsPossible = trail.Impossible.Count == 0;
        _taken = trail.Taken[opened..];
        Violation = new StateViolation(breach.Guarantee, breach.Detail, trail.Steps)
        {
            FirstSeeds = trail.FirstSeeds,
            CalmSteps = opening.CalmSteps,
            Path = IsPossible && small.Path is { } path ? [.. path, .. new Opening(small, known).Repeat(_taken)] : null,
        };
        if (!breach.IsLater) return;
        var (faulty, fair) = (trail.Steps.Count, CreateFairRun());
        fair.Check(state, trail);
        Violation = Violation with { FaultySteps = faulty, Loop = fair.Loop };
    }

    public StateViolation Violation { get; }

    /// <summary>Whether it can happen, and is no artefact of <see cref="Absorption"/>.</summary>
    public bool IsPossible { get; }

    /// <summary>The number of its steps, with each message as one.</summary>
    public int Length => _taken.Count;

    /// <summary>Leaves out one step after another, the last first, with all that it has caused, as long as the guarantee breaks.</summary>
    public FailingRun WithoutNeedlessSteps()
    {
        var small = _small with { HasAllOrders = true };
        var (opening, transitions) = (new Opening(small, _known), new Transitions(small, _known, _known.Steps));
        var run = this;
        for (var left = Length - 1; left >= 0; left = Math.Min(left, run.Length) - 1)
        {
            var fewer = run._taken.Where((_, number) => number != left);
            if (Follow(transitions, opening.State, fewer) is var (breach, choices)) run = new FailingRun(small, _known, breach, choices);
        }

        return run;
    }

    /// <summary>Takes those steps that are still possible, until the guarantee breaks; null if it does not.</summary>
    private (Breach Breach, List<int> Choices)? Follow(
        Transitions transitions, SystemState state, IEnumerable<(int Place, HostStep Step, int After)> steps)
    {
        var (found, choices) = (new List<Successor>(), new List<int>());
        foreach (var (place, step, after) in steps)
        {
            transitions.Successors.Of(state, found);
            var choice = found.FindIndex(one => (one.Place, one.Step, one.Outcome.Host) == (place, step, after));
            if (choice < 0) choice = found.FindIndex(one => (one.Place, one.Step) == (place, step));
            if (choice < 0) continue;
            choices.Add(choice);
            if (found[choice].Outcome.Finding is { } finding) return IfSame((StateChecks.Invariants, finding), isLater: false);
            int[] numbers = [.. transitions.After(state, found[choice]).Numbers];
            state = new SystemState(numbers, _small.Places);
            if (_checks.Check(state) is { } broken) return IfSame(broken, isLater: false);
        }

        return CreateFairRun().Check(state) is { } later ? IfSame(later, isLater: true) : null;

        (Breach, List<int>)? IfSame((string Guarantee, string Detail) broken, bool isLater) =>
            broken.Guarantee == Violation.Guarantee ? (new Breach(broken.Guarantee, broken.Detail, isLater), choices) : null;
    }

    private FairRun CreateFairRun() =>
        new(_small, _known.Steps, _known.Pasts, _known.Times, new Transitions(_small, _known, _known.Steps), _checks);
}
