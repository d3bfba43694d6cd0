using Faultline.Model.Operations;

namespace Faultline.Simulation.Tracing;

/// <summary>The steps around the decisive moments of a run, prepared for diagrams.</summary>
/// <remarks>
/// Nothing is recorded in the first run. Once the decisive moments are known, the run is repeated and they are recorded. The same run
/// always gives the same trace.
/// </remarks>
public sealed record RunTrace
{
    /// <summary>The maximum number of steps. If there are more, those closest to the decisive moments are kept.</summary>
    public const int MaxSteps = 20_000;

    /// <inheritdoc cref="MaxSteps"/>
    [Obsolete("Use MaxSteps.")]
    public const int MostSteps = MaxSteps;

    /// <summary>The maximum number of client operations.</summary>
    public const int MaxOperations = 5_000;

    /// <inheritdoc cref="MaxOperations"/>
    [Obsolete("Use MaxOperations.")]
    public const int MostOperations = MaxOperations;

    /// <summary>The recorded moments.</summary>
    public required DecisiveWindow Window { get; init; }

    /// <summary>The names of the diagram lines: the nodes, then the clients.</summary>
    public required IReadOnlyList<string> Lines { get; init; }

    /// <summary>The number of clients without a line, because there were too many.</summary>
    public required int ClientsLeftOut { get; init; }

    /// <summary>The downtimes of hosts within the window.</summary>
    public required IReadOnlyList<Outage> Outages { get; init; }

    /// <summary>Messages, disk requests, node events, timers, starts and stops, ordered by start.</summary>
    public required IReadOnlyList<TraceItem> Items { get; init; }

    /// <summary>The client operations within the window and all decisive ones, ordered by invocation.</summary>
    public required IReadOnlyList<TracedOperation> Operations { get; init; }

    /// <summary>Periods within the window that were not recorded.</summary>
    public required IReadOnlyList<Stretch> Gaps { get; init; }

    /// <summary>The number of steps that were omitted because there were too many.</summary>
    public required long StepsLeftOut { get; init; }

    /// <summary>The start of the window.</summary>
    public TimeSpan From => Window.Stretches[0].From;

    /// <summary>The end of the window.</summary>
    public TimeSpan Until => Window.Stretches[^1].Until;
}

/// <summary>The kinds of items in a trace.</summary>
public enum TraceItemKind
{
    /// <summary>A delivered message.</summary>
    Message,

    /// <summary>A lost message.</summary>
    LostMessage,

    /// <summary>A message to a host that was down.</summary>
    MissedMessage,

    /// <summary>A message that was still in transit when the recording ended.</summary>
    MessageOnItsWay,

    /// <summary>A disk request, from its start to its completion.</summary>
    Disk,

    /// <summary>A disk request that did not complete, because the host crashed or lost power, or the recording ended.</summary>
    DiskNotDone,

    /// <summary>A change of a node's state, such as becoming leader.</summary>
    State,

    /// <summary>A node event that occurs with every operation, such as a decision.</summary>
    Remark,

    /// <summary>A timer that fired.</summary>
    Timer,

    /// <summary>The start of a host.</summary>
    Start,

    /// <summary>The stop of a host.</summary>
    Stop,
}

/// <summary>An item of a trace.</summary>
/// <param name="Kind">The kind of item.</param>
/// <param name="Line">The line on which it starts, as an index into <see cref="RunTrace.Lines"/>.</param>
/// <param name="Peer">The line on which a message ends; for other items the same line.</param>
/// <param name="Start">Its start.</param>
/// <param name="End">Its end; equal to the start if it has no duration or no end.</param>
/// <param name="Event">The number of the event in which it started, from 0.</param>
/// <param name="Name">A short name.</param>
/// <param name="Text">A full description.</param>
public sealed record TraceItem(TraceItemKind Kind, int Line, int Peer, TimeSpan Start, TimeSpan End, long Event, string Name, string Text)
{
    /// <summary>Whether the item is a message between two lines.</summary>
    public bool IsMessage => Kind <= TraceItemKind.MessageOnItsWay;

    /// <summary>Whether a message arrived before it was sent, by the wall clocks of its two hosts. Default: false.</summary>
    public bool IsBackwards { get; init; }
}

/// <summary>A client operation in a trace.</summary>
/// <param name="Line">The line of the client; -1 if it has none.</param>
/// <param name="Index">The history index of its invocation, which identifies it.</param>
/// <param name="Number">Its number in the proof of a broken guarantee, from 1; 0 if it is not part of a proof.</param>
/// <param name="Start">When it was invoked.</param>
/// <param name="End">When it completed; the end of the run if it did not.</param>
/// <param name="Outcome">The outcome.</param>
/// <param name="Text">The operation and its result.</param>
/// <param name="Items">
/// The related items, as indexes into <see cref="RunTrace.Items"/>: what its client sent and received while it was open, and the messages
/// and disk requests that led to its result.
/// </param>
public sealed record TracedOperation(
    int Line, long Index, int Number, TimeSpan Start, TimeSpan End, OperationOutcome Outcome, string Text, IReadOnlyList<int> Items);

/// <summary>A downtime of a host.</summary>
/// <param name="Line">The line of the host.</param>
/// <param name="From">Its start.</param>
/// <param name="Until">Its end.</param>
public readonly record struct Outage(int Line, TimeSpan From, TimeSpan Until);
