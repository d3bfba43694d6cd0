using Faultline.Programs.Machines;

namespace Faultline.Programs.Sessions;

/// <summary>A series of requests that a probe sends again and again. Snapshots copy it.</summary>
internal interface IRequestLoop
{
    /// <summary>Gets the node that gets its requests, or the first of several.</summary>
    NodeId Node { get; }

    /// <summary>Gets whether the present pass has ended.</summary>
    bool HasEnded { get; }

    /// <summary>Gets why that pass has failed, in words that follow the name of the node; null if it has not.</summary>
    string? Failure { get; }

    /// <summary>Gets whether a request of the last pass was refused, as when a stock has run out.</summary>
    bool WasRefused => false;

    /// <summary>Gets whether it has failed at the body of a response, although each status was the usual one.</summary>
    bool HasWrongContent => false;

    /// <summary>Begins a pass, and gives up the one before it.</summary>
    void Begin(Machine machine);
}
