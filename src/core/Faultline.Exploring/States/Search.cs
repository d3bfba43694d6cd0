using Faultline.Exploring.Hosts;
using Faultline.Exploring.Storage;

namespace Faultline.Exploring.States;

/// <summary>One search of the states of a system, breadth first, with what is known of its nodes so far.</summary>
/// <remarks>
/// It takes states in batches. All threads find the successors of a batch, and all threads take the steps of hosts that these need. Neither
/// changes anything that the others read. Then one thread adds the new states in their order, so the result is the same for any number of
/// threads.
/// </remarks>
internal sealed class Search : IDisposable
{
    private const int BatchSize = 512;
    private const int StatesPerReport = 1 << 16;

    private readonly SmallCase _small;
    private readonly Knowledge _known;
    private readonly HostSteps _steps;
    private readonly Transitions _transitions;
    private readonly StateChecks _checks;
    private readonly FairRun _fair;
    private readonly VisitedStates _visited;
    private readonly List<Expansion> _batch = [];
    private StateQueue _queue, _next;
    private Workers<Scout>? _scouts;
    private int[] _images = [];
    private int _depth;
    private long _tried;

    public Search(SmallCase small, Knowledge known)
    {
        (_small, _known, _steps) = (small, known, known.Steps);
        _transitions = new Transitions(small, known, _steps);
        _checks = new StateChecks(small, _steps, known.Pasts);
        _fair = new FairRun(small, _steps, known.Pasts, known.Times, new Transitions(small, known, _steps), _checks);
        _visited = new VisitedStates(small.Memory / 4 * 3);
        (_queue, _next) = (new StateQueue(small.Memory / 8), new StateQueue(small.Memory / 8));
    }

    /// <summary>The run that breaks a guarantee; null if none was found.</summary>
    public FailingRun? Failure { get; private set; }

    /// <summary>Whether orders are left out, so that shorter runs may lead to the same states.</summary>
    public bool LeavesOut => _transitions.LeavesOut;

    /// <summary>Whether a state has broken a guarantee only under other names, so that the guarantee tells nodes apart.</summary>
    public bool NamesMatter { get; private set; }

    public Absorption Absorption => _transitions.Absorption;

    /// <summary>Whether an assumption about the nodes was wrong, so that the result means nothing.</summary>
    public bool IsVoid => _steps.MissesTimes || _known.Symmetry.IsRefuted || NamesMatter;

    /// <summary>Explores states until there are no more, one breaks a guarantee, or the search is void.</summary>
    public ExplorationResult Run(Action<int>? progress, CancellationToken cancellation)
    {
        if (Begin() is { } atStart) return Result(violation: atStart);
        for (var (number, report) = (0, 0L); !_queue.IsEmpty; (_queue, _next) = (_next, _queue), _next.Clear(), _depth++)
        {
            if (_depth == _small.Depth) return Result(ExplorationLimits.Depth);
            while (!_queue.IsEmpty)
            {
                for (; report <= number; report += StatesPerReport) progress?.Invoke(_visited.Count);
                var count = ExpandBatch();
                for (var i = 0; i < count && !IsVoid; i++, number++)
                {
                    if (_visited.Count >= _small.States || cancellation.IsCancellationRequested) return Result(ExplorationLimits.States);
                    if (Add(_batch[i], number) is { } violation) return Result(violation: violation);
                }

                if (IsVoid) return Result();
            }
        }

        return Result();
    }

    public void Dispose()
    {
        _visited.Dispose();
        _queue.Dispose();
        _next.Dispose();
    }

    private ExplorationResult Result(ExplorationLimits limits = default, StateViolation? violation = null) => new()
    {
        States = _visited.Count,
        Steps = _tried,
        Depth = _depth,
        Limits = limits | (_steps.DependsOnDraws ? ExplorationLimits.RandomNumbers : 0)
            | (_steps.HasCutTimers || _scouts?.Tools.Any(static scout => scout.HasCutTimers) == true ? ExplorationLimits.Timers : 0),
        IsTimed = _steps.IsTimed,
        Interchangeable = violation is null ? _known.Symmetry.Groups : [],
        Unanswered = [.. _small.Operations.Where((_, operation) => !_known.Pasts.IsEverAnswered(operation))],
        Violation = violation,
    };

    /// <summary>Adds the first state, and checks it.</summary>
    private StateViolation? Begin()
    {
        var opening = new Opening(_small, _known);
        if (IsVoid) return null;
        _known.Symmetry.Begin(opening.State);
        var state = _transitions.Reduce(opening.Numbers);
        _known.Symmetry.CatchUp();
        if (IsVoid) return null;
        _scouts = new Workers<Scout>(_small.Threads, () => new Scout(_small, _known, _visited, opening.Numbers));
        _visited.TryAdd(_scouts.Tools[0].HashOf(state), parent: -1, choice: 0);
        _queue.Add(state.Numbers);
        Absorption.NoteInFlight(state.Packets, state.Packets, _known.Pasts[state.Past].Next, hasNewRequests: true);
        return opening.Finding is { } finding ? Violation(StateChecks.Invariants, finding, [])
            : Check(state) is var (name, detail) ? Violation(name, detail, []) : null;
    }

    /// <summary>Takes the next states from the queue, and finds where their steps lead.</summary>
    /// <returns>The number of these states.</returns>
    private int ExpandBatch()
    {
        _visited.MakeRoom();
        var count = 0;
        for (; count < BatchSize && !_queue.IsEmpty; count++)
        {
            if (count == _batch.Count) _batch.Add(new Expansion());
            _batch[count].Reset(_queue.Take());
        }

        var open = _batch[..count];
        for (_known.Symmetry.CatchUp(); open.Count > 0 && !IsVoid; _known.Symmetry.CatchUp())
        {
            _scouts!.Do(open.Count, portion: 16, (scout, i) => scout.Expand(open[i]));
            open.RemoveAll(static expansion => expansion.Missing.Count == 0);
            _steps.TakeAll(open.SelectMany(static expansion => expansion.Missing));
        }

        return count;
    }

    /// <summary>Adds the new states that follow from one, and checks them.</summary>
    private StateViolation? Add(Expansion expansion, int number)
    {
        var past = new SystemState(expansion.State, _small.Places).Past;
        _tried += expansion.Count;
        for (var choice = 0; choice < expansion.Count; choice++)
        {
            var arrival = expansion[choice];
            if (arrival.Finding is { } finding) return Violation(StateChecks.Invariants, finding, Choices(choice));
            if (arrival.Length == 0 || !_visited.TryAdd(arrival.Hash, number, choice)) continue;
            var after = new SystemState(expansion.StateOf(arrival), _small.Places);
            _next.Add(after.Numbers);
            Absorption.NoteInFlight(expansion.SentBefore(arrival), after.Packets, _known.Pasts[after.Past].Next, after.Past != past);
            if (Check(after) is var (name, detail)) return Violation(name, detail, Choices(choice));
            if (_fair.Check(after) is var (later, how)) return Violation(later, how, Choices(choice), isLater: true);
        }

        return null;

        int[] Choices(int last) => [.. _visited.ChoicesTo(number), last];
    }

    /// <summary>Checks a state, and those that are left out because they differ from it only in names.</summary>
    private (string Guarantee, string Detail)? Check(in SystemState state)
    {
        if (_checks.Check(state) is { } broken) return broken;
        for (var image = 0; image < _known.Symmetry.Count && _known.Symmetry.Count > 1; image++)
        {
            var renamed = _known.Symmetry.ImageOf(state, image, ref _images);
            NamesMatter |= image > 0 && _checks.Check(renamed) is not null;
        }

        return null;
    }

    private StateViolation Violation(string guarantee, string detail, int[] choices, bool isLater = false)
    {
        Failure = new FailingRun(_small, _known, new Breach(guarantee, detail, isLater), choices);
        return Failure.Violation;
    }
}
