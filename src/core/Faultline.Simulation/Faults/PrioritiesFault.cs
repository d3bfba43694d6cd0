using Faultline.Simulation.Networks;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Faults;

/// <summary>
/// Some types of messages are late on some links, always by the same time: others overtake them until the fault ends.
/// </summary>
/// <remarks>
/// Burckhardt, Kothari, Musuvathi and Nagarakatte, "A Randomized Scheduler with Probabilistic Guarantees of Finding Bugs" (2010) give
/// threads random priorities that change at a few points. Here each type of message on each link has one, and each fault draws new ones.
/// Random delays hardly ever hold back all messages of a type, and only these.
/// </remarks>
public sealed record PrioritiesFault : DelayFault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "priorities";

    internal static PrioritiesFault Draw(FaultDraw draw) => draw.OnLinks<PrioritiesFault>(minPercent: 5, maxPercent: 50) with
    {
        Delay = draw.Between(TimeSpan.FromMilliseconds(5), TimeSpan.FromMilliseconds(1_000)),
    };

    internal override Action Begin(World world, FaultEffect effect)
    {
        var random = Prng.Stream(world.Seed, "priorities", Start.Ticks);
        var struck = world.Network.LinksOf(Node, Peer).Select(link => (Link: link, Impairment: new LinkImpairment(effect)
        {
            Message = Message,
            Priorities = new Priorities(random.NextUInt64(), Chance, Delay),
        })).ToList();
        struck.ForEach(static one => one.Link.Impairments.Add(one.Impairment));
        return () => struck.ForEach(static one => one.Link.Impairments.Remove(one.Impairment));
    }
}
