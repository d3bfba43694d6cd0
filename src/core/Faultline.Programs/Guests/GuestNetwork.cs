using System.Net;

namespace Faultline.Programs.Guests;

/// <summary>
/// The network of a simulation that has programs among its hosts. Each call of it is a step of virtual time, and belongs to the program's
/// host.
/// </summary>
[Obsolete(GuestPrograms.Advice)]
public abstract class GuestNetwork
{
    /// <summary>Runs code that belongs to a host, as a step of its own. If the host is down by then, nothing happens.</summary>
    /// <param name="host">The host.</param>
    /// <param name="time">The virtual time; not in the past.</param>
    /// <param name="action">The code.</param>
    public abstract void Run(NodeId host, TimeSpan time, Action action);

    /// <summary>A program wants a connection to another host.</summary>
    /// <param name="host">The program's host.</param>
    /// <param name="address">The other end.</param>
    /// <param name="request">Takes the answer.</param>
    public abstract void Connect(NodeId host, IPEndPoint address, GuestRequest request);

    /// <summary>A program sends a datagram to another host.</summary>
    /// <param name="host">The program's host.</param>
    /// <param name="port">The program's port.</param>
    /// <param name="address">The other end.</param>
    /// <param name="content">The bytes.</param>
    public abstract void Send(NodeId host, int port, IPEndPoint address, ReadOnlyMemory<byte> content);

    /// <summary>A program accepts connections from other hosts, or receives their datagrams.</summary>
    /// <param name="host">The program's host.</param>
    /// <param name="port">The program's port.</param>
    /// <param name="isStream">Whether it accepts connections.</param>
    public abstract void Open(NodeId host, int port, bool isStream);

    /// <summary>A port that was open is no longer.</summary>
    /// <param name="host">The program's host.</param>
    /// <param name="port">The program's port.</param>
    /// <param name="isStream">Whether it accepted connections.</param>
    public abstract void Close(NodeId host, int port, bool isStream);
}
