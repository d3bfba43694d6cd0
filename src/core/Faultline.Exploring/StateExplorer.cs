using Faultline.Exploring.States;

namespace Faultline.Exploring;

/// <summary>Explores every run of a small system, breadth first, so that a run which breaks a guarantee is short.</summary>
/// <remarks>
/// Two states are the same if code could not tell them apart: the nodes with all that they refer to, their timers and disks, the messages
/// in flight in any order, what nodes have reported, and what clients have been answered.
/// </remarks>
public sealed class StateExplorer
{
    private const int FirstStates = 1 << 13;
    private const int FewStates = 1 << 16;
    private const int Growth = 16;

    private readonly SmallCase _small;
    private readonly Knowledge _known;

    /// <summary>Whether a guarantee tells interchangeable nodes apart.</summary>
    private bool _namesMatter;

    private StateExplorer(SmallCase small, bool isTimed, IReadOnlyList<(int One, int Other)> swaps)
    {
        _small = small.Timed(isTimed);
        _known = new Knowledge(_small, isTimed, swaps);
    }

    /// <summary>Explores a system.</summary>
    /// <param name="small">The system and its bounds.</param>
    /// <param name="progress">Called now and then with the number of states so far; null for none.</param>
    /// <param name="cancellation">Stops the exploration. The result then says what was explored.</param>
    /// <returns>The result, which is always the same for the same system.</returns>
    /// <exception cref="NotSupportedException">A node holds something of which there cannot be two, such as a thread.</exception>
    /// <exception cref="IOException">States do not fit into the memory that is allowed, and a temporary file cannot be written.</exception>
    public static ExplorationResult Explore(
        SmallCase small, Action<int>? progress = null, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(small);
        ArgumentOutOfRangeException.ThrowIfLessThan(small.Threads, 1);
        return Explore(small, isTimed: false, progress, cancellation);
    }

    /// <summary>Explores a system, and begins anew whenever a node reads its clock or nodes turn out to be different.</summary>
    internal static ExplorationResult Explore(SmallCase small, bool isTimed, Action<int>? progress, CancellationToken cancellation)
    {
        var swaps = Symmetry.Candidates(small);
        while (true)
        {
            var explorer = new StateExplorer(small, isTimed, swaps);
            if (explorer.Explore(progress, cancellation) is { } result) return result;
            if (explorer._known.Steps.MissesTimes) (isTimed, swaps) = (true, Symmetry.Candidates(small));
            else swaps = explorer._namesMatter ? [] : explorer._known.Symmetry.Remaining;
        }
    }

    /// <summary>Searches until nothing more is learned of which orders can be left out; null if a search is void.</summary>
    private ExplorationResult? Explore(Action<int>? progress, CancellationToken cancellation)
    {
        // Most messages whose time matters show among the first states, so that few states are explored in vain.
        // A liar brings so many states that learning always pays.
        var (small, most) = (_small with { IsLarge = _small.IsLarge || _small.Liar is not null }, Math.Min(FirstStates, _small.States));
        while (true)
        {
            using var search = new Search(small with { States = most }, _known);
            var result = search.Run(progress, cancellation);
            _namesMatter = search.NamesMatter;
            if (search.IsVoid) return null;
            var allowed = small.IsLarge ? small.States : Math.Min(FewStates, small.States);
            var isLast = small.IsLarge && most == allowed;
            var isUnfinished = result.Limits.HasFlag(ExplorationLimits.States);
            if (isUnfinished && (isLast || cancellation.IsCancellationRequested)) return result;
            if (search.Failure is { IsPossible: true } failure)
                return result with { Violation = search.LeavesOut ? Shorten(failure, cancellation) : Shortest(failure.Violation) };
            var hasLearned = Learn(search);
            if (search.IsVoid) return null;
            if (hasLearned || search.Failure is not null) continue;
            if (!isUnfinished) return result;
            (small, most) = most < allowed
                ? (small, (int)Math.Min((long)Growth * most, allowed))
                : (small with { IsLarge = true }, Math.Min(FirstStates, small.States));
        }
    }

    private static StateViolation Shortest(StateViolation violation) => violation with { IsShortest = true };

    /// <summary>Leaves out what a run does not need, and then searches all orders for a shorter one, unless these are too many.</summary>
    private StateViolation Shorten(FailingRun failure, CancellationToken cancellation)
    {
        var run = failure.WithoutNeedlessSteps();
        if (run.Length == 0) return Shortest(run.Violation);
        using var search = new Search(_small with { HasAllOrders = true, Depth = run.Length - 1, States = FewStates }, _known);
        var shorter = search.Run(progress: null, cancellation);
        return search.IsVoid || shorter.Limits.HasFlag(ExplorationLimits.States)
            ? run.Violation
            : Shortest(shorter.Violation ?? run.Violation);
    }

    /// <summary>Compares orders of the steps that hosts have taken.</summary>
    /// <returns>Whether the search has left out orders that make a difference, or can leave out more.</returns>
    private bool Learn(Search search)
    {
        _known.Symmetry.CatchUp();
        if (search.IsVoid) return true;
        _known.Steps.IsComparing = true;
        var hasLearned = search.Absorption.FindMistakes(_known.Symmetry) | _known.Independence.Learn();
        _known.Symmetry.CatchUp();
        _known.Steps.IsComparing = false;

        // Hosts may not take all of these steps again: fewer messages are absorbed now, and some steps were taken only to compare.
        if (search.Absorption.IsOn) _known.Steps.Forget();
        return hasLearned;
    }
}
