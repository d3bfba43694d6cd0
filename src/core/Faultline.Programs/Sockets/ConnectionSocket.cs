using Faultline.Programs.Machines;

namespace Faultline.Programs.Sockets;

/// <summary>One end of a connection, or what accepts connections.</summary>
/// <param name="machine">The simulation in which it was opened.</param>
/// <param name="host">Its host.</param>
/// <param name="family">Its family of addresses.</param>
internal abstract class ConnectionSocket(Machine machine, ProgramHost host, AddressFamily family)
    : SimulatedSocket(machine, host, family)
{
    public override bool IsStream => true;

    /// <summary>Begins to accept connections.</summary>
    /// <returns>Zero, or a negative error number.</returns>
    public abstract long Listen(int backlog);

    /// <summary>Takes the next connection.</summary>
    /// <returns>This side's end; null if nobody waits.</returns>
    public abstract ConnectionSocket? Accept();

    /// <summary>Connects to an address. After <c>EINPROGRESS</c> or <c>EALREADY</c>, another call tells the result.</summary>
    /// <returns>Zero, or a negative error number.</returns>
    public abstract long Connect(SocketAddress address);

    /// <summary>Stops one or both directions.</summary>
    /// <returns>Zero, or a negative error number.</returns>
    public abstract long Shutdown(bool reading, bool writing);
}
