using Faultline.Exploring.Hosts;
using Faultline.Exploring.States;

namespace Faultline.Exploring;

/// <summary>The states of a small system as a tree, which a user walks step by step. No order is left out.</summary>
/// <remarks>A path names a state: for each state on the way, the number of the step that is taken there, from 0.</remarks>
public sealed class StateTree
{
    /// <summary>The number of states within which nodes read their clocks, if they ever do.</summary>
    private const int FirstStates = 200;

    private readonly SmallCase _small;
    private readonly bool _isTimed;

    /// <summary>Creates the tree of a system, and explores its first states to learn whether nodes read their clocks.</summary>
    /// <param name="small">The system and its bounds.</param>
    /// <exception cref="NotSupportedException">A node holds something of which there cannot be two, such as a thread.</exception>
    public StateTree(SmallCase small)
    {
        ArgumentNullException.ThrowIfNull(small);
        _small = small;
        _isTimed = StateExplorer.Explore(small with { States = FirstStates, Path = [] }).IsTimed;
    }

    /// <summary>Follows a path.</summary>
    /// <param name="path">The path.</param>
    /// <returns>The first state, and the state after each step.</returns>
    /// <exception cref="ArgumentOutOfRangeException">The path names a step that does not exist.</exception>
    public IReadOnlyList<TreeState> Walk(IReadOnlyList<int> path)
    {
        ArgumentNullException.ThrowIfNull(path);
        var small = _small.Timed(_isTimed);
        var known = new Knowledge(small, _isTimed, swaps: []);
        var opening = new Opening(small, known);
        List<TreeState> states = [StateOf(small, known, opening)];
        foreach (var choice in path)
        {
            opening.Choose(choice);
            states.Add(StateOf(small, known, opening));
        }

        return states;
    }

    /// <summary>Explores every run that begins with a path.</summary>
    /// <param name="path">The path.</param>
    /// <param name="cancellation">Stops the exploration. The result then says what was explored.</param>
    /// <returns>The result. A violation has its <see cref="StateViolation.Path"/>.</returns>
    /// <exception cref="ArgumentOutOfRangeException">The path names a step that does not exist.</exception>
    public ExplorationResult Explore(IReadOnlyList<int> path, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(path);
        return StateExplorer.Explore(_small with { Path = path }, _isTimed, progress: null, cancellation);
    }

    private static TreeState StateOf(SmallCase small, Knowledge known, Opening opening)
    {
        var transitions = new Transitions(small, known, known.Steps);
        var hosts = opening.Numbers[..small.Hosts.Count].Select(host => known.Steps[host].Host);
        var broken = opening.Finding is { } finding
            ? (StateChecks.Invariants, finding)
            : new StateChecks(small, known.Steps, known.Pasts).Check(opening.State);
        return new TreeState(
            transitions.HashOf(opening.State), [.. hosts.Select(static host => (host.Id, host.Node))],
            known.Pasts[opening.State.Past].ToHistory(), broken,
            [.. opening.Choices().Select(choice => StepOf(small, known.Steps, opening.Numbers[choice.Place], choice,
                transitions.HashOf(transitions.After(opening.State, choice))))]);
    }

    private static TreeStep StepOf(SmallCase small, HostSteps steps, int before, Successor choice, UInt128 target)
    {
        var (step, host) = (choice.Step, small.HostAt(choice.Place));
        var crash = step.KeepsWrites ? ExploredStepKind.Crash : ExploredStepKind.PowerLoss;
        var (kind, source, what) = step.Kind switch
        {
            StepKind.Message or StepKind.Duplicate =>
                (ExploredStepKind.Message, steps.PacketOf(step.Number).From, (object?)steps.PacketOf(step.Number).Message),
            StepKind.Timer => (ExploredStepKind.Timer, host, steps[before].Host.Timers[step.Number].Key),
            StepKind.Disk => (ExploredStepKind.Disk, host, null),
            StepKind.Request => (ExploredStepKind.Request, small.Operations[step.Number].Client, small.Operations[step.Number].Operation),
            _ => (steps[before].Host.Disk.HasUnsyncedWrites ? crash : ExploredStepKind.Crash, host, null),
        };
        return new TreeStep(kind, host, source, what, target)
        {
            Interruption = step.CrashAt > 0 ? crash : null,
            ArrivesAgain = step.Kind == StepKind.Duplicate,
            Sent = [.. choice.Outcome.Sent.Select(steps.PacketOf).Select(packet => (small.HostAt(packet.To), packet.Message))],
            Node = steps[choice.Outcome.Host].Host.Node,
        };
    }
}

/// <summary>A state in a <see cref="StateTree"/>.</summary>
/// <param name="Hash">Its hash. Paths with the same hash lead to the same state.</param>
/// <param name="Nodes">The nodes and clients. They must not be changed.</param>
/// <param name="History">What clients have asked and been answered.</param>
/// <param name="Broken">The first guarantee that it breaks, and how; null if all hold.</param>
/// <param name="Steps">What can happen next. Messages that would change nothing are left out.</param>
public sealed record TreeState(
    UInt128 Hash, IReadOnlyList<(NodeId Id, Node Node)> Nodes, History History, (string Guarantee, string Detail)? Broken,
    IReadOnlyList<TreeStep> Steps);

/// <summary>A step that a state in a <see cref="StateTree"/> allows.</summary>
/// <param name="Kind">The kind.</param>
/// <param name="Host">The host to which it happens.</param>
/// <param name="Source">The sender of a message, or the client that asks; otherwise the host.</param>
/// <param name="What">The message, timer or operation; null for other kinds.</param>
/// <param name="Target">The hash of the state afterwards.</param>
public sealed record TreeStep(ExploredStepKind Kind, NodeId Host, NodeId Source, object? What, UInt128 Target)
{
    /// <summary>The kind of crash while the host waits for its disk; null if there is none.</summary>
    public ExploredStepKind? Interruption { get; init; }

    /// <summary>Whether a copy of the message stays in flight.</summary>
    public bool ArrivesAgain { get; init; }

    /// <summary>The messages that the host sends to others.</summary>
    public required IReadOnlyList<(NodeId To, Message Message)> Sent { get; init; }

    /// <summary>The host's node afterwards. It must not be changed.</summary>
    public required Node Node { get; init; }

    /// <summary>Describes the step in a sentence.</summary>
    /// <param name="subject">Describes a message, timer or operation.</param>
    /// <returns>The sentence.</returns>
    public string Describe(Func<object, string> subject)
    {
        ArgumentNullException.ThrowIfNull(subject);
        var step = new ExploredStep(Kind, Host, Source, Number: 0, What is null ? null : subject(What), Now: default);
        return step + (ArrivesAgain ? "; a copy stays in flight" : "")
            + (Interruption is { } crash ? $"; during its write, {step with { Kind = crash }}" : "");
    }
}
