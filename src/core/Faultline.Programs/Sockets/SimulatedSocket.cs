using Faultline.Programs.Files;
using Faultline.Programs.Machines;

namespace Faultline.Programs.Sockets;

/// <summary>A socket of a program. No real one is ever opened to another machine.</summary>
/// <param name="machine">The simulation in which it was opened.</param>
/// <param name="host">Its host.</param>
/// <param name="family">Its family of addresses.</param>
internal abstract class SimulatedSocket(Machine machine, ProgramHost host, AddressFamily family) : OpenFile(machine)
{
    public ProgramHost Host { get; } = host;

    public AddressFamily Family { get; } = family;

    /// <summary>Gets or sets the socket's own address.</summary>
    public virtual SocketAddress Own { get; set; } = new(family, 0, 0);

    /// <summary>Gets or sets the address of the other end.</summary>
    public virtual SocketAddress Peer { get; set; } = new(family, 0, 0);

    /// <summary>Gets or sets whether an IPv6 socket refuses IPv4.</summary>
    public bool IsSixOnly { get; set; }

    public SocketOptions Options { get; init; } = new();

    /// <summary>Gets its type, such as <c>SOCK_STREAM</c>.</summary>
    public abstract int Kind { get; }

    /// <summary>Gets whether others can send to the socket or connect to it.</summary>
    public abstract bool IsReachable { get; }

    /// <summary>Gets whether the other end is known.</summary>
    public abstract bool IsConnected { get; }

    /// <summary>Gets who sent the message that was read last; null for a connection.</summary>
    public virtual SocketAddress? LastSender => null;

    /// <summary>Gets the last error, once.</summary>
    public virtual int TakeError() => 0;

    public override long TimeoutOf(bool writes) => writes ? Options.SendTimeout : Options.ReceiveTimeout;

    /// <summary>Gives the socket an address of its own.</summary>
    /// <returns>Zero, or a negative error number.</returns>
    public virtual long Bind(SocketAddress address)
    {
        if (address.Ip != 0 && !Host.Has(address.Ip)) return -EADDRNOTAVAIL;
        if (address.Port != 0 && Machine.Network.IsTaken(this, address)) return -EADDRINUSE;
        Own = address.As(Family) with { Port = address.Port == 0 ? Host.DrawPort() : address.Port };
        return 0;
    }

    /// <summary>A packet or a timer has changed the socket, perhaps while no program runs.</summary>
    protected void NotifyFromOutside()
    {
        Notify();
        Machine.Turns?.Arrange();
    }
}
