using Faultline.Systems.Bitcoin.Mining;

namespace Faultline.Systems.Bitcoin.Attacks;

/// <summary>
/// Surrounds a node so that it receives blocks from one attacker only, and shows it a chain that no other node builds on.
/// </summary>
/// <remarks>
/// <para>
/// Heilman, Kendler, Zohar and Goldberg, "Eclipse Attacks on Bitcoin's Peer-to-Peer Network" (2015). The attacker's nodes keep connecting
/// to the victim, which takes all its inbound slots, and send it each other's addresses, which fills its address book. After a restart, the
/// victim connects to addresses from its book. From then on the attacker's nodes talk only to each other and to the victim, which follows
/// the blocks that the first of them mines and considers them final.
/// </para>
/// <para>Until then they follow the public chain like all other nodes. They need no majority of the hash rate, only time.</para>
/// </remarks>
/// <param name="victim">The node to surround.</param>
/// <param name="own">The attacker's nodes.</param>
/// <param name="at">The time at which they leave the public network; no later than the victim's restart.</param>
internal sealed class Eclipse(NodeId victim, IReadOnlyList<NodeId> own, DateTimeOffset at) : MiningStrategy
{
    private readonly HashSet<NodeId> _insiders = [victim, .. own];

    public override NodeId Victim => victim;

    public override IReadOnlyList<NodeId> Lures => own;

    public override bool Shuns(NodeId other, DateTimeOffset now) => now >= at && !_insiders.Contains(other);
}
