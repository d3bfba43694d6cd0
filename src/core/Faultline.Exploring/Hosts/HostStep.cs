using Faultline.Model.Operations;

namespace Faultline.Exploring.Hosts;

/// <summary>What can happen to a host.</summary>
internal enum StepKind : byte
{
    /// <summary>A message arrives; <see cref="HostStep.Number"/> is the packet.</summary>
    Message,

    /// <summary>A message arrives, and will arrive once more.</summary>
    Duplicate,

    /// <summary>A timer fires; the number is its place among the host's timers.</summary>
    Timer,

    /// <summary>The disk completes its oldest request.</summary>
    Disk,

    /// <summary>A client asks; the number is the operation.</summary>
    Request,

    /// <summary>The host crashes and starts again.</summary>
    Crash,
}

/// <summary>One thing that happens to a host.</summary>
/// <param name="Kind">The kind.</param>
/// <param name="Number">The packet, timer or operation.</param>
/// <param name="CrashAt">
/// The request to its disk during which the host crashes, from 1; 0 if it does not crash, or crashes before anything else happens.
/// </param>
/// <param name="KeepsWrites">Whether the changes to its disk that were not durable survive the crash.</param>
internal readonly record struct HostStep(StepKind Kind, int Number, int CrashAt = 0, bool KeepsWrites = false)
{
    /// <summary>Whether the host crashes.</summary>
    public bool Crashes => Kind == StepKind.Crash || CrashAt > 0;

    /// <summary>Whether a message arrives.</summary>
    public bool IsArrival => Kind is StepKind.Message or StepKind.Duplicate;
}

/// <summary>Something that happens in the course of a step, or that the node requests.</summary>
internal enum HappeningKind : byte
{
    /// <summary>The node sends a message to another host.</summary>
    Sent,

    /// <summary>The node sends a message to itself.</summary>
    SentToItself,

    /// <summary>A message of the node to itself arrives.</summary>
    OwnArrived,

    /// <summary>The node sets a timer.</summary>
    TimerSet,

    /// <summary>A timer fires.</summary>
    TimerFired,

    /// <summary>The node makes a request to its disk.</summary>
    DiskAsked,

    /// <summary>The disk completes its oldest request.</summary>
    DiskDone,

    /// <summary>The host crashes and starts again.</summary>
    Crashed,
}

/// <summary>Something that happens in the course of a step.</summary>
/// <param name="Kind">The kind.</param>
/// <param name="What">The message or timer; null for other kinds.</param>
internal readonly record struct Happening(HappeningKind Kind, object? What = null);

/// <summary>What a step leads to.</summary>
internal sealed record HostOutcome
{
    /// <summary>A number that no other outcome has.</summary>
    public required int Id { get; init; }

    /// <summary>The state of the host afterwards.</summary>
    public required int Host { get; init; }

    /// <summary>The packets that it has sent to others, in their order.</summary>
    public required int[] Sent { get; init; }

    /// <summary>What clients notice, in its order.</summary>
    public required ClientEvent[] Noticed { get; init; }

    /// <summary>The assertion that failed; null if none did.</summary>
    public string? Finding { get; init; }

    /// <summary>Whether nothing can be seen of the step outside the node's memory.</summary>
    public required bool IsSilent { get; init; }

    /// <summary>The number of requests that its disk has completed.</summary>
    public required int DiskRequests { get; init; }

    /// <summary>The number of the random numbers that the step got.</summary>
    public required ulong Draw { get; init; }

    /// <summary>Whether nothing has changed for anyone.</summary>
    /// <param name="before">The state of the host before the step.</param>
    public bool IsIdle(int before) => Host == before && Sent.Length == 0 && Noticed.Length == 0 && Finding is null;
}

/// <summary>The kinds of events that clients notice.</summary>
internal enum ClientEventKind : byte
{
    /// <summary>An operation begins.</summary>
    Asked,

    /// <summary>An operation ends.</summary>
    Answered,

    /// <summary>A host has crashed: nobody will answer what it was asked.</summary>
    HostLost,
}

/// <summary>Something that a client notices.</summary>
/// <param name="Kind">Whether it asks, is answered, or loses the node that it has asked.</param>
/// <param name="Number">The operation, or the host's place.</param>
/// <param name="Outcome">The outcome of an answer.</param>
/// <param name="Result">The result of an answer; null if there is none.</param>
internal sealed record ClientEvent(ClientEventKind Kind, int Number, OperationOutcome Outcome = default, OperationResult? Result = null);
