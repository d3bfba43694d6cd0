namespace Faultline.Exploring;

/// <summary>The result of exploring a system.</summary>
public sealed record ExplorationResult
{
    /// <summary>The number of different states that were reached.</summary>
    public required int States { get; init; }

    /// <summary>The number of steps between them that were tried.</summary>
    public required long Steps { get; init; }

    /// <summary>The number of steps in which every state can be reached.</summary>
    public required int Depth { get; init; }

    /// <summary>What cut runs off. Longer or other runs were not explored, and may break a guarantee.</summary>
    public required ExplorationLimits Limits { get; init; }

    /// <summary>Whether nodes read their clocks, so that all clocks were equal and timers fired in the order of their times.</summary>
    public required bool IsTimed { get; init; }

    /// <summary>
    /// Groups of nodes that behave alike. States that differ only in which of them is which were counted once. Default: no groups.
    /// </summary>
    public IReadOnlyList<IReadOnlyList<NodeId>> Interchangeable { get; init; } = [];

    /// <summary>
    /// The operations that no explored run answers, for example because that needs a timer. The result says little about them. Default:
    /// none.
    /// </summary>
    public IReadOnlyList<AskedOperation> Unanswered { get; init; } = [];

    /// <summary>A short run that breaks a guarantee; null if no explored run does.</summary>
    public StateViolation? Violation { get; init; }
}

/// <summary>What cuts runs off.</summary>
[Flags]
public enum ExplorationLimits
{
    /// <summary>Nothing: all runs were explored.</summary>
    None = 0,

    /// <summary>More timers could have fired.</summary>
    Timers = 1,

    /// <summary>Runs could have had more steps.</summary>
    Depth = 2,

    /// <summary>There were more states than allowed, or the exploration was stopped.</summary>
    States = 4,

    /// <summary>Steps depended on random numbers, and only a few were tried.</summary>
    RandomNumbers = 8,
}

/// <summary>A run that breaks a guarantee.</summary>
/// <param name="Guarantee">The name of the guarantee; <c>invariants</c> for a failed assertion of a node.</param>
/// <param name="Detail">What is wrong, and where.</param>
/// <param name="Steps">The steps of the run, in their order. Before them, every host has started.</param>
public sealed record StateViolation(string Guarantee, string Detail, IReadOnlyList<ExploredStep> Steps)
{
    private const int MaxStepsWithoutFaults = 50;

    /// <summary>Whether no run with fewer steps breaks a guarantee. Otherwise there were too many to try them all.</summary>
    public bool IsShortest { get; init; }

    /// <summary>The seeds of the random numbers with which hosts start, where these are not 0.</summary>
    public IReadOnlyList<(NodeId Host, bool IsTwin, ulong Seed)> FirstSeeds { get; init; } = [];

    /// <summary>The number of steps in the time without faults, before runs are explored.</summary>
    public int CalmSteps { get; init; }

    /// <summary>The number of steps after which nothing fails any more, if the guarantee is broken only later; null otherwise.</summary>
    public int? FaultySteps { get; init; }

    /// <summary>The path to the state in which it shows, if a <see cref="StateTree"/> was explored; null otherwise.</summary>
    public IReadOnlyList<int>? Path { get; init; }

    /// <summary>The steps that then repeat forever; null if none do.</summary>
    public Range? Loop { get; init; }

    /// <summary>
    /// Describes the run, a sentence for each step. It leaves out what happens within a node, and before runs are explored.
    /// </summary>
    /// <param name="subject">Describes a message, timer or operation.</param>
    /// <returns>The sentences.</returns>
    public IEnumerable<string> Describe(Func<object, string> subject)
    {
        var end = Loop?.End.Value ?? Math.Min(Steps.Count, (FaultySteps ?? Steps.Count) + MaxStepsWithoutFaults);
        for (var number = CalmSteps; number < end; number++)
        {
            if (number == FaultySteps) yield return "(from here on nothing fails)";
            if (number == Loop?.Start.Value) yield return "(these steps repeat forever)";
            var step = Steps[number];
            if (step.IsInner) continue;
            yield return (step with { What = step.What is { } what ? subject(what) : null }).ToString();
        }

        if (FaultySteps == end) yield return "(from here on nothing fails, and nothing more happens)";
        else if (Loop is null && end < Steps.Count) yield return "(and so on)";
    }
}

/// <summary>The kinds of steps.</summary>
public enum ExploredStepKind
{
    /// <summary>A message arrives.</summary>
    Message,

    /// <summary>A timer fires.</summary>
    Timer,

    /// <summary>A disk completes its oldest request.</summary>
    Disk,

    /// <summary>A client asks for an operation.</summary>
    Request,

    /// <summary>A host crashes and starts again, and all its writes to its disk survive.</summary>
    Crash,

    /// <summary>A host crashes and starts again, and loses the writes that its disk had not made durable.</summary>
    PowerLoss,
}

/// <summary>One step of a run.</summary>
/// <param name="Kind">The kind.</param>
/// <param name="Host">The host to which it happens.</param>
/// <param name="Source">The sender of a message, or the client that asks; otherwise the host.</param>
/// <param name="Number">
/// Which one it is of all messages that the sender has sent, timers that the host has set, requests that it has made to its disk, or
/// operations of the system: counted from 0.
/// </param>
/// <param name="What">The message, timer or operation; null for other kinds.</param>
/// <param name="Now">The time that the clocks show, since the start.</param>
public sealed record ExploredStep(ExploredStepKind Kind, NodeId Host, NodeId Source, int Number, object? What, TimeSpan Now)
{
    /// <summary>The seed of the random numbers that the host gets.</summary>
    public ulong Seed { get; init; }

    /// <summary>Whether the host is the second copy of a <see cref="Liar"/>.</summary>
    public bool IsAtTwin { get; init; }

    /// <summary>Whether the sender is the second copy of a <see cref="Liar"/>.</summary>
    public bool IsFromTwin { get; init; }

    /// <summary>Whether it happens within a node: its disk completes a request, or it gets a message from itself.</summary>
    public bool IsInner => Kind == ExploredStepKind.Disk || (Kind == ExploredStepKind.Message && Source == Host);

    private string HostName => IsAtTwin ? $"{Host} (second copy)" : Host.ToString();

    public override string ToString() => Kind switch
    {
        ExploredStepKind.Message => $"{HostName} gets from {Source}{(IsFromTwin ? " (second copy)" : "")}: {What}",
        ExploredStepKind.Timer => $"{HostName}: the timer \"{What}\" fires",
        ExploredStepKind.Disk => $"{HostName}: the disk completes a request",
        ExploredStepKind.Request when Source == Host => $"{Source} asks: {What}",
        ExploredStepKind.Request => $"{Source} asks {Host}: {What}",
        ExploredStepKind.Crash => $"{Host} crashes and starts again",
        _ => $"{Host} loses power, with what its disk had not made durable, and starts again",
    };
}
