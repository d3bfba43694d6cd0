namespace Faultline.Simulation.Moments;

/// <summary>An event that a fault waits for: it strikes when this happens, and not at a set time.</summary>
/// <remarks>A fault strikes after the step in which the event happened, before anything else does.</remarks>
public sealed record Moment
{
    /// <summary>A process starts.</summary>
    public const string Start = "start";

    /// <summary>A node becomes leader.</summary>
    public const string Election = "election";

    /// <summary>A node reports an event; the type is one of <see cref="NodeEventKind"/>, such as <c>SnapshotTaken</c>.</summary>
    public const string Report = "report";

    /// <summary>A message is sent; the type is its name in traces, such as <c>Accept</c>.</summary>
    public const string Message = "message";

    /// <summary>A message arrives; the type is its name in traces.</summary>
    public const string Arrival = "arrival";

    /// <summary>
    /// A host has asked its disk to make a file durable, and the disk has not done so yet; the type is the file's name.
    /// </summary>
    public const string Sync = "sync";

    /// <summary>
    /// A Linux program has changed a file or a name, or any host has begun a sync; the type is the file's name.
    /// </summary>
    public const string Disk = "disk";

    /// <summary>A client operation has reached a host and is open; the type is the operation, such as <c>get</c>.</summary>
    public const string Request = "request";

    /// <summary>A timer fires; the type is its name in traces, such as <c>election timeout</c>.</summary>
    public const string Timer = "timer";

    /// <summary>A Linux program prints a line; the type is a text that the line contains.</summary>
    public const string Prints = "prints";

    /// <summary>A Linux program is about to write to a file; the type is the file's name.</summary>
    public const string Write = "write";

    /// <summary>A Linux program is about to rename a file; the type is its old or its new name.</summary>
    public const string Rename = "rename";

    /// <summary>A Linux program is about to send over TCP; the type is the port of either end.</summary>
    public const string Send = "send";

    /// <summary>A thread of a Linux program enters a function; the type is its name, or the end of it.</summary>
    public const string Function = "function";

    /// <summary>A client program prints that an operation has succeeded; the type is its <c>f</c>.</summary>
    public const string Ack = "ack";

    /// <summary>The maximum count of a <see cref="Function"/>. Each entry stops the thread.</summary>
    public const int MaxEntries = 1_000_000;

    /// <summary>The names of all events.</summary>
    public static IReadOnlyList<string> Events { get; } =
    [
        Start, Election, Report, Message, Arrival, Sync, Request, Timer, Disk, Prints, Write, Rename, Send, Function,
        Ack,
    ];

    /// <summary>The event with which a Linux program is taken for the leader, although it has not said so.</summary>
    internal static NodeEvent GuessedElection { get; } = new(NodeEventKind.BecameLeader, Text: "its traffic");

    /// <summary>The event: one of <see cref="Events"/>.</summary>
    public required string Event { get; init; }

    /// <summary>The type of message, operation, file, timer or report. Default: null, any.</summary>
    public string? Type { get; init; }

    /// <summary>The host where it happens: the sender of a message, or the receiver of an arrival. Default: null, any.</summary>
    public NodeId? Node { get; init; }

    /// <summary>The other host of a message. Default: null, any.</summary>
    public NodeId? Peer { get; init; }

    /// <summary>The number of such events to wait for, counted from the start of the fault. Default: null, one.</summary>
    public int? Count { get; init; }

    /// <summary>The time from the event until the fault strikes. Default: null, none.</summary>
    public TimeSpan? After { get; init; }

    /// <summary>Whether the event is a point in a Linux program, before which its thread stops.</summary>
    internal bool IsPoint => Event is Write or Rename or Send or Function;

    /// <summary>Checks whether the event is possible in a cluster.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <returns>An error message, or null if the event is possible.</returns>
    public string? Validate(Cluster cluster)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        if (!Events.Contains(Event)) return $"it cannot wait for \"{Event}\": the events are {string.Join(", ", Events)}";
        if (Event == Prints && string.IsNullOrEmpty(Type)) return "it waits for a line: write `when: {prints: TEXT}`";
        if (Count < 1) return $"it cannot wait for {Count} events: give 1 or more";
        if (Event == Function && string.IsNullOrWhiteSpace(Type))
            return "it waits for a function: write `when: {function: NAME}`";
        if (Event == Function && Count > MaxEntries)
            return $"it cannot wait for {Count} entries of a function: give at most {MaxEntries}, and a later start";
        if (Event == Send && Type is not null && !(ushort.TryParse(Type, out var port) && $"{port}" == Type))
            return $"it cannot wait for a send to \"{Type}\": give a port, and name the other host with `peer`";
        if (After <= TimeSpan.Zero || After > TimeSpan.FromDays(366))
            return "`after` must be above zero and at most 366d";
        if (Peer is not null && Event is not (Message or Arrival or Send))
            return $"only a message, an arrival or a send has a peer, not a {Event}";
        foreach (var id in new[] { Node, Peer }.OfType<NodeId>())
            if (!cluster.Has(id))
                return $"it waits for {id}, which is not in this run";
        return null;
    }

    /// <summary>Gets the event with which a host says that it has printed a text that a fault waits for.</summary>
    internal static NodeEvent EventOfPrinting(string text) => new(NodeEventKind.Note, Text: $"has printed \"{text}\"");

    /// <summary>Gets moments that are easier to meet or to read. Shrinking tries them.</summary>
    /// <returns>The moments; empty if there is nothing simpler.</returns>
    internal IEnumerable<Moment> Simpler()
    {
        if (Count is not null) yield return this with { Count = null };
        if (Count > 2) yield return this with { Count = Count / 2 };
        if (Peer is not null) yield return this with { Peer = null };
        if (Node is not null && Peer is null) yield return this with { Node = null };
        if (Type is not null && Event != Prints && !IsPoint) yield return this with { Type = null };
        if (After is not null) yield return this with { After = null };
    }

    /// <summary>The moment in words, such as <c>message 2 of type Accept from n2 to n3</c>.</summary>
    /// <returns>The words.</returns>
    public override string ToString()
    {
        var words = Count is null or 1 ? Event : FormattableString.Invariant($"{Event} {Count}");
        if (IsPoint) words = FormattableString.Invariant($"{(Event == Function ? "entry" : Event)} {Count ?? 1}");
        if (Type is not null)
        {
            words += Event == Prints ? $" \"{Type}\""
                : Event == Send ? $" on port {Type}"
                : IsPoint || Event == Ack ? $" of {Type}"
                : $" of type {Type}";
        }

        var (of, to) = Event switch
        {
            Message or Send => ("from", "to"),
            Arrival => ("at", "from"),
            _ => ("at", ""),
        };
        if (Node is { } node) words += $" {of} {node}";
        if (Peer is { } peer) words += $" {to} {peer}";
        return After is { } after ? $"{Duration.Format(after)} after {words}" : words;
    }
}
