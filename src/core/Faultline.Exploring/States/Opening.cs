using Faultline.Exploring.Hosts;

namespace Faultline.Exploring.States;

/// <summary>The single run that leads to the state from which runs are explored: hosts start, the system is calm, a path follows.</summary>
internal sealed class Opening
{
    private readonly SmallCase _small;
    private readonly Knowledge _known;
    private readonly HostSteps _steps;
    private readonly Transitions _transitions;

    /// <summary>Takes the steps of the run.</summary>
    /// <param name="small">The system.</param>
    /// <param name="known">What is known of its nodes.</param>
    /// <param name="isRecorded">Whether there is a <see cref="Trail"/>.</param>
    public Opening(SmallCase small, Knowledge known, bool isRecorded = false)
    {
        (_small, _known, _steps) = (small, known, known.Steps);
        _transitions = new Transitions(small, known, _steps);
        _steps.IsCalm = small.Calm > TimeSpan.Zero;
        HostOutcome[] starts = [.. Enumerable.Range(0, small.Places).Select(place => _steps.Begin(place, out _))];
        Finding = starts.Select(static start => start.Finding).OfType<string>().FirstOrDefault();
        Trail = isRecorded ? new StepTrail(small, _steps) : null;
        Numbers =
        [
            .. starts.Select(static start => start.Host), 0, 0, 0, 0, int.MaxValue,
            .. starts.SelectMany(static start => start.Sent).Order(),
        ];
        while (small.Calm > TimeSpan.Zero && !_steps.MissesTimes && NextCalmStep() is { } step) Take(step);
        _steps.IsCalm = false;
        CalmSteps = Trail?.Steps.Count ?? 0;
        var hosts = Numbers[..small.Places].Select(host => _steps.HasTimers ? host : _steps.WithoutTimers(host));
        Numbers = [.. hosts, State.Past, State.Time, small.Crashes, small.Duplicates, small.Timers, .. State.Packets];
        if (_steps.MissesTimes) return;
        foreach (var choice in small.Path ?? []) Choose(choice);
    }

    /// <summary>The numbers of the state.</summary>
    public int[] Numbers { get; private set; }

    public SystemState State => new(Numbers, _small.Places);

    /// <summary>The first assertion that has failed at a start or on the path; null if none has.</summary>
    public string? Finding { get; private set; }

    /// <summary>The steps; null if they are not recorded.</summary>
    public StepTrail? Trail { get; }

    /// <summary>The number of recorded steps before the path.</summary>
    public int CalmSteps { get; }

    /// <summary>The steps that the state allows, in an order that does not depend on which other states are known.</summary>
    public List<Successor> Choices() =>
    [
        .. Successors().OrderBy(static one => one.Place).ThenBy(static one => one.Step.Crashes).ThenBy(static one => one.Step.Kind)
            .ThenBy(one => one.Step.IsArrival ? _steps.PacketOf(one.Step.Number).Hash : default),
    ];

    /// <summary>Takes one of the <see cref="Choices"/>.</summary>
    /// <exception cref="ArgumentOutOfRangeException">There are fewer choices.</exception>
    public void Choose(int choice)
    {
        var step = Choices()[choice];
        Finding ??= step.Outcome.Finding;
        Take(step);
    }

    /// <summary>Takes the steps of a run in which orders were left out, and returns the choices that it took.</summary>
    public IEnumerable<int> Repeat(IEnumerable<(int Place, HostStep Step, int After)> steps)
    {
        foreach (var step in steps)
        {
            // A message that changes nothing is no choice.
            var choice = Choices().FindIndex(one => (one.Place, one.Step, one.Outcome.Host) == step);
            if (choice < 0) continue;
            Choose(choice);
            yield return choice;
        }
    }

    private List<Successor> Successors()
    {
        var found = new List<Successor>();
        _transitions.Successors.Of(State, found);
        return found;
    }

    private void Take(in Successor step) => Numbers = [.. _transitions.After(State, step, Trail).Numbers];

    /// <summary>What happens next while messages and disks take no time, and nothing fails; null at the end of that time.</summary>
    private Successor? NextCalmStep()
    {
        var found = Successors();
        var next = found.FindIndex(static one => one.Step.Kind is StepKind.Message or StepKind.Disk);
        if (next < 0 && _steps.IsTimed)
        {
            // Some answers need timers too, such as one that sends a batch.
            var end = _known.Pasts[State.Past].HasOpen ? 2 * _small.Calm : _small.Calm;
            next = found.FindIndex(one => one.Step.Kind == StepKind.Timer && _known.Times[one.Time] <= end.Ticks);
            if (next < 0) next = found.FindIndex(one => one.Step.Kind == StepKind.Request && one.Step.Number < _small.CalmOperations.Count);
        }

        return next < 0 ? null : found[next];
    }
}
