using System.Text.Json.Serialization;
using Faultline.Simulation.Networks;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Faults;

/// <summary>Breaks the next call that one Linux program makes to another.</summary>
public sealed record CallFault : Fault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "call";

    /// <summary>The host that makes the call.</summary>
    public required NodeId Node { get; init; }

    /// <summary>The host that it calls.</summary>
    public required NodeId Peer { get; init; }

    /// <summary>The name of the call as diagrams show it, such as <c>COMMIT</c> or <c>POST /orders</c>.</summary>
    /// <remarks>Default: null, any call that does not only set up its connection.</remarks>
    public string? Call { get; init; }

    /// <summary>What happens to the call.</summary>
    public required CallFailure Failure { get; init; }

    /// <summary>The name of the HTTP request that the caller must be serving. Default: null, any or none.</summary>
    public string? During { get; init; }

    /// <summary>The number of calls in a row that it breaks. Default: null, one.</summary>
    public int? Times { get; init; }

    /// <summary>
    /// The time for which the clients pause after it, when they have their response, so that all effects are over
    /// before their next request. Default: null, none.
    /// </summary>
    public TimeSpan? Settle { get; init; }

    [JsonIgnore]
    public override string Where =>
        $"{Node} to {Peer}, {new CallFailureConverter().WordOf(Failure)} of {(Call is null ? "any call" : $"`{Call}`")}"
        + (During is null ? "" : $" during `{During}`") + (Times > 1 ? $", {Figures.Count(Times.Value)} times" : "");

    public override IEnumerable<Fault> Simpler(Cluster cluster)
    {
        if (Times > 1) yield return this with { Times = Times / 2 };
        foreach (var simpler in base.Simpler(cluster)) yield return simpler;
    }

    /// <summary>Draws a loss at the next few calls between two nodes.</summary>
    internal static CallFault? Draw(FaultDraw draw)
    {
        NodeId[] nodes = [.. draw.Cluster.Nodes];
        draw.Random.Shuffle<NodeId>(nodes);
        return nodes is not [var node, var peer, ..] ? null : new()
        {
            Start = draw.Start,
            End = draw.End,
            Node = node,
            Peer = peer,
            Failure = draw.Random.Pick([CallFailure.LostRequest, CallFailure.LostResponse, CallFailure.LateResponse]),
            Times = 1 + draw.Random.Below(3),
        };
    }

    internal override Action Begin(World world, FaultEffect effect) =>
        world.Threads?.BreakCalls(this, effect) ?? (static () => { });

    private protected override string? ValidateCore(Cluster cluster) =>
        Node == Peer ? "its `node` and its `peer` are the same: name the caller and the host that it calls"
        : Call?.Trim() is "" ? "its `call` is empty: write a name that the diagram of a report shows"
        : Times < 1 ? $"it cannot break {Times} calls: give 1 or more"
        : Settle <= TimeSpan.Zero || Settle > TimeSpan.FromDays(1) ? "`settle` must be above zero and at most 1d"
        : Unknown([Node, Peer], cluster);
}

/// <summary>What a <see cref="CallFault"/> does to a call.</summary>
[JsonConverter(typeof(CallFailureConverter))]
public enum CallFailure
{
    /// <summary>The connection is reset before the request arrives.</summary>
    LostRequest,

    /// <summary>The connection is reset when the request has had its effect, before the response arrives.</summary>
    LostResponse,

    /// <summary>
    /// The response comes when the caller has given up and uses the connection again, or else at the end.
    /// </summary>
    LateResponse,

    /// <summary>The request does not arrive, and the caller gets the status 503. Only for HTTP/1.</summary>
    Unavailable,

    /// <summary>The caller crashes when the request has had its effect, and restarts 3 s later.</summary>
    CallerCrash,

    /// <summary>Nothing happens to the call. A run with it is the twin of one whose clients pause.</summary>
    None,

    /// <summary>The request does not arrive, and the caller gets the status 429. Only for HTTP/1.</summary>
    RateLimited,
}

/// <summary>Converts a <see cref="CallFailure"/> to and from its word.</summary>
public sealed class CallFailureConverter() : WordConverter<CallFailure>(
    "a failure of a call", "lost-request", "lost-response", "late-response", "unavailable", "caller-crash", "none",
    "rate-limited");
