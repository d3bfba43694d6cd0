using Faultline.Exploring.Hosts;
using Faultline.Exploring.Storage;

namespace Faultline.Exploring.States;

/// <summary>Finds the states that follow from one, with the steps of hosts that are known. Each thread has its own.</summary>
/// <remarks>It changes nothing that other threads read, so what it finds does not depend on them.</remarks>
internal sealed class Scout : IOutcomes
{
    private readonly int _places;
    private readonly Knowledge _known;
    private readonly VisitedStates _visited;
    private readonly Transitions _transitions;
    private readonly List<Successor> _found = [];
    private List<StepAt> _missing = [];

    /// <summary>How many missing steps may be noted. What follows a missing step within a transition is only a guess.</summary>
    private int _maxMissing = int.MaxValue;
    private int[] _images = [];

    /// <summary>Begins at the state from which runs are explored.</summary>
    public Scout(SmallCase small, Knowledge known, VisitedStates visited, int[] first)
    {
        (_places, _known, _visited) = (small.Places, known, visited);
        _transitions = new Transitions(small, known, this);
        _transitions.Reduce(first);
    }

    /// <inheritdoc cref="Successors.HasCutTimers" />
    public bool HasCutTimers => _transitions.Successors.HasCutTimers;

    public HostOutcome[] Of(int host, in HostStep step, int time)
    {
        var at = new StepAt(host, step, time);
        if (_known.Steps.Find(at) is { } outcomes) return outcomes;
        if (_missing.Count < _maxMissing) _missing.Add(at);
        return [];
    }

    /// <summary>Follows the steps of a state that were not followed yet, as far as they are known.</summary>
    public void Expand(Expansion expansion)
    {
        var state = new SystemState(expansion.State, _places);
        (_missing, _maxMissing) = (expansion.Missing, int.MaxValue);
        _missing.Clear();
        _transitions.Successors.Of(state, _found);
        if (_missing.Count > 0) return;
        expansion.Begin(_found.Count);
        for (var choice = 0; choice < _found.Count; choice++)
        {
            if (expansion[choice].IsKnown) continue;
            if (_found[choice].Outcome.Finding is { } finding)
            {
                expansion.Fail(choice, finding);
                continue;
            }

            _maxMissing = _missing.Count + 1;
            var after = _transitions.After(state, _found[choice]);
            if (_missing.Count == _maxMissing) continue;
            var hash = HashOf(after);
            if (_visited.Contains(hash)) expansion.Skip(choice);
            else expansion.Reach(choice, hash, after.Numbers, _transitions.Sent);
        }
    }

    /// <summary>A hash that a state shares with those that differ from it only in the names of interchangeable nodes.</summary>
    public UInt128 HashOf(in SystemState state)
    {
        if (_known.Symmetry.Count == 1) return _transitions.HashOf(state);
        var least = UInt128.MaxValue;
        for (var image = 0; image < _known.Symmetry.Count; image++)
            least = UInt128.Min(least, _transitions.HashOf(_known.Symmetry.ImageOf(state, image, ref _images)));
        return least;
    }
}
