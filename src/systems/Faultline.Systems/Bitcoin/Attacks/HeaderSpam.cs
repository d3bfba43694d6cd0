using Faultline.Systems.Bitcoin.Mining;

namespace Faultline.Systems.Bitcoin.Attacks;

/// <summary>Spends its hash rate on headers that no node will build on, and sends them to all peers to fill their memory.</summary>
/// <remarks>
/// Bitcoin Core limited this attack with checkpoints and, since version 24, by counting the work of a peer's headers before storing any
/// (pull request 25717, <see cref="Sync.HeaderPresync"/>). Otherwise the node behaves like all others.
/// </remarks>
/// <param name="spam">The headers.</param>
internal sealed class HeaderSpam(LowWorkChain spam) : MiningStrategy
{
    public override LowWorkChain Spam => spam;
}
