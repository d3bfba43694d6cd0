using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Transport;

/// <summary>Resets a connection from the path between its ends, so that no link can lose the reset.</summary>
internal static class PathReset
{
    /// <summary>Gets a segment that one end of a connection could send.</summary>
    public static Segment SegmentOf(IConnectionEnd end) =>
        new(end.Key.Local.Port, end.Key.Remote.Port, end.Id, SegmentKind.None, 0, 0, 0, default)
        {
            FromAddress = end.Key.Local.Address,
            ToAddress = end.Key.Remote.Address,
        };

    /// <summary>Resets both ends of the connection of a segment.</summary>
    public static void Send(World world, Host from, Host to, Segment segment)
    {
        var toSender = segment.Refusal();
        Inject(world, from, to, toSender);
        Inject(world, to, from, toSender.Refusal());
    }

    private static void Inject(World world, Host at, Host from, Segment reset) =>
        world.At(world.Now, $"a connection of {at.Id} is reset", () =>
        {
            if (at.BlackOuts == 0) NetworkStack.Of(world, at.Id).Receive(from.Id, reset);
        });
}
