using Faultline.Model.Operations;

namespace Faultline.Workbench.Stages;

/// <summary>A part of a run, prepared for animation.</summary>
/// <param name="From">Its start.</param>
/// <param name="Until">Its end, exclusive.</param>
/// <param name="Hosts">The state of all hosts at its start.</param>
public sealed record StageFrames(TimeSpan From, TimeSpan Until, IReadOnlyList<StageHost> Hosts)
{
    /// <summary>The messages that were sent in this part, ordered by the time at which they were sent.</summary>
    public IReadOnlyList<StageMessage> Messages { get; init; } = [];

    /// <summary>The number of messages that were left out because there were too many.</summary>
    public long MessagesLeftOut { get; init; }

    /// <summary>The changes of hosts and faults, in order.</summary>
    public IReadOnlyList<StageChange> Changes { get; init; } = [];

    /// <summary>The operations that completed, in order.</summary>
    public IReadOnlyList<StageOperation> Operations { get; init; } = [];

    /// <summary>The recent client results; null if no operation has completed yet.</summary>
    public StageService? Service { get; init; }

    /// <summary>Whether the run ends with this part.</summary>
    public bool IsLast { get; init; }

    /// <summary>The error that stopped the run; null if there was none.</summary>
    public string? Error { get; init; }
}

/// <summary>The state of a host.</summary>
/// <param name="Host">The host.</param>
/// <param name="IsUp">Whether it has a running process.</param>
/// <param name="Leads">The term, ballot or view in which it considers itself leader; null for none.</param>
/// <param name="Index">The highest log index that it has decided; 0 for none.</param>
public readonly record struct StageHost(NodeId Host, bool IsUp, string? Leads, long Index);

/// <summary>A message in transit.</summary>
/// <param name="Sent">When it was sent.</param>
/// <param name="Arrived">When it arrived or was lost; null if it stayed in transit for very long.</param>
/// <param name="From">The sender.</param>
/// <param name="To">The receiver.</param>
/// <param name="Name">The type of the message.</param>
/// <param name="IsLost">Whether it was lost.</param>
public readonly record struct StageMessage(TimeSpan Sent, TimeSpan? Arrived, NodeId From, NodeId To, string Name, bool IsLost);

/// <summary>The kinds of changes on the stage.</summary>
public enum StageChangeKind
{
    /// <summary>A process starts.</summary>
    Up,

    /// <summary>A process stops.</summary>
    Down,

    /// <summary>A node becomes leader.</summary>
    Leads,

    /// <summary>A node is no longer leader.</summary>
    Follows,

    /// <summary>A node has decided more of its log.</summary>
    Decides,

    /// <summary>Another event that a node reports.</summary>
    News,

    /// <summary>A fault begins.</summary>
    FaultBegins,

    /// <summary>A fault has healed.</summary>
    FaultHeals,
}

/// <summary>A change of a host, or of a fault.</summary>
/// <param name="Time">When it happened.</param>
/// <param name="Kind">The kind of change.</param>
/// <param name="Host">The host; the default value for a fault.</param>
/// <param name="Text">A description, or the term of a new leader.</param>
/// <param name="Index">For <see cref="StageChangeKind.Decides"/>, the log index.</param>
public readonly record struct StageChange(TimeSpan Time, StageChangeKind Kind, NodeId Host, string Text, long Index = 0);

/// <summary>A completed operation.</summary>
/// <param name="Invoked">When it was invoked.</param>
/// <param name="Completed">When it completed.</param>
/// <param name="Host">The client, or the node if clients talk to the nodes directly.</param>
/// <param name="Outcome">The outcome.</param>
/// <param name="Text">The operation and its result.</param>
public readonly record struct StageOperation(TimeSpan Invoked, TimeSpan Completed, NodeId Host, OperationOutcome Outcome, string Text)
{
    /// <summary>The history index of its invocation, which identifies it.</summary>
    public long Index { get; init; }
}

/// <summary>The client results of up to the last 100 operations.</summary>
/// <param name="Rate">Completed operations per second.</param>
/// <param name="Availability">The share that succeeded, from 0 to 1.</param>
/// <param name="Median">The median latency.</param>
/// <param name="Slowest">The highest latency.</param>
/// <param name="Waiting">The number of clients that have waited for an answer for a second or longer.</param>
public sealed record StageService(double Rate, double Availability, TimeSpan Median, TimeSpan Slowest, int Waiting);
