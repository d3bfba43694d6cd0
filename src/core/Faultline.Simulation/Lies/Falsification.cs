using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Lies;

/// <summary>Replaces true content by a lie, and signs it again if the system uses signatures.</summary>
/// <param name="alteration">Alters records.</param>
/// <param name="world">The world whose system signs messages.</param>
/// <param name="liar">The lying node, in whose name the result is signed.</param>
internal sealed class Falsification(Alteration alteration, World world, NodeId liar)
{
    /// <summary>Falsifies a message, or a result for a user who asked the lying node itself; such results are not signed.</summary>
    /// <param name="honest">The true message or result.</param>
    /// <returns>The false one; null if there is nothing to change, or if the new signature undoes the change.</returns>
    public T? Of<T>(T honest) where T : class
    {
        var altered = alteration.Of(honest);
        return honest is Message truth && altered is Message lie ? world.Messages.Sealed(liar, truth, lie) as T : altered;
    }

    /// <summary>Falsifies a message by content of an earlier one.</summary>
    /// <param name="honest">The true message.</param>
    /// <param name="earlier">An earlier true message of the same type.</param>
    /// <returns>The false message; null if it would be the true one.</returns>
    public Message? Of(Message honest, Message earlier) =>
        alteration.Mixed(honest, earlier) is { } mixed ? world.Messages.Sealed(liar, honest, mixed) : null;
}
