namespace Faultline.Maelstrom.Labs;

internal enum StepKind
{
    Sent,
    Arrived,

    /// <summary>A file or a name has changed.</summary>
    Changed,

    /// <summary>An fsync has begun.</summary>
    Synced,

    /// <summary>The node has crashed or lost power.</summary>
    Down,
}

/// <summary>Something that a node of a solution does or meets, as it can be seen from outside.</summary>
internal sealed record NodeStep(TimeSpan Time, NodeId Node, StepKind Kind)
{
    /// <summary>The receiver of a message that is sent, or the sender of one that arrives.</summary>
    public NodeId Peer { get; init; }

    /// <summary>The number that the send and the arrivals of a message share.</summary>
    public long Number { get; init; }

    public Envelope? Message { get; init; }

    public bool IsOnDisk => Kind is StepKind.Changed or StepKind.Synced;

    /// <summary>Whether it is a message from or to another node.</summary>
    public bool IsBetweenNodes => Message is not null && !Peer.IsClient && Peer != Node;
}
