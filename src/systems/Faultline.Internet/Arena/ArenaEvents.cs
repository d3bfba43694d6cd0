namespace Faultline.Internet.Arena;

/// <summary>What the server and the players count, as <see cref="NodeEventKind.Counted"/> events.</summary>
public static class ArenaEvents
{
    /// <summary>The number of snapshots that a player has read in a second.</summary>
    public const string Snapshots = "snapshots";

    /// <summary>A snapshot was decoded to a different state than the server's.</summary>
    public const string Diverged = "other states";

    /// <summary>The distance of a misprediction of the player's own position, in 32nds of a unit.</summary>
    public const string Corrected = "corrections";

    /// <summary>The largest jump that a player has seen in a second, in 32nds of a unit beyond the longest step.</summary>
    public const string Jumped = "jump";

    /// <summary>
    /// The jump of another player in sight while snapshots arrive regularly, in the same unit, if it is the largest so
    /// far in that second. <see cref="NodeEvent.Digest"/> is that player's place.
    /// </summary>
    public const string Stuttered = "jump without a gap";

    /// <summary>The number of bytes that the server has sent in a second, per player.</summary>
    public const string Sent = "bytes to a player";

    /// <summary>The player at this place has killed another one.</summary>
    public const string Killed = "kill";

    /// <summary>The distance by which a player was rewound out of cover and hit, in 32nds of a unit.</summary>
    public const string HitBehindCover = "hit behind cover";

    internal static void Count(NodeContext context, string what, long count) =>
        context.Emit(new NodeEvent(NodeEventKind.Counted, count, Text: what));
}
