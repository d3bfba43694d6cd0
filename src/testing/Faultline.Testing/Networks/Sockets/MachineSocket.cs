using System.Net;
using System.Net.Sockets;
using Faultline.Testing.Hosts;

namespace Faultline.Testing.Networks.Sockets;

/// <summary>A socket as an operating system keeps it, of a process of a simulated host. It never waits by itself.</summary>
/// <param name="process">The process that owns it.</param>
/// <param name="isV6">Whether its addresses are of IPv6, to which those of IPv4 are mapped.</param>
internal abstract class MachineSocket(HostProcess process, bool isV6)
{
    /// <summary>The process that owns the socket.</summary>
    public HostProcess Process => process;

    /// <summary>Whether its addresses are of IPv6.</summary>
    public bool IsV6 => isV6;

    /// <summary>Whether it is one for streams or for datagrams.</summary>
    public abstract SocketType Type { get; }

    /// <summary>Whether calls return instead of waiting.</summary>
    public bool IsNonBlocking { get; set; }

    /// <summary>The receive timeout in milliseconds.</summary>
    public int ReceiveTimeout { get; set; } = Timeout.Infinite;

    /// <summary>The send timeout in milliseconds.</summary>
    public int SendTimeout { get; set; } = Timeout.Infinite;

    /// <summary>Whether closing waits until everything was sent, and the maximum time in seconds.</summary>
    public (int IsOn, int Seconds) Linger { get; set; }

    /// <summary>Whether closing resets the connection.</summary>
    public bool IsAbortive => Linger is { IsOn: not 0, Seconds: 0 };

    /// <summary>The socket options that were set, as they read back.</summary>
    public Dictionary<(int Level, int Name), byte[]> Options { get; } = [];

    /// <summary>The number by which the framework identifies it in readiness events; null if it does not want any.</summary>
    public nint? Watch { get; set; }

    /// <summary>Its address.</summary>
    public IPEndPoint Local { get; protected set; } = new(IPAddress.Any, 0);

    /// <summary>The address that it is connected with.</summary>
    public abstract IPEndPoint? Remote { get; }

    /// <summary>Whether to receive, or to accept, would not wait.</summary>
    public abstract bool IsReadable { get; }

    /// <summary>Whether to send would not wait.</summary>
    public abstract bool IsWritable { get; }

    /// <summary>Whether the other end has finished sending.</summary>
    public virtual bool IsEnded => false;

    /// <summary>Whether it has failed.</summary>
    public virtual bool IsBroken => false;

    /// <summary>The number of bytes that can be received.</summary>
    public abstract int Available { get; }

    /// <summary>Takes an address.</summary>
    public abstract NativeError Bind(IPEndPoint address);

    /// <summary>Connects with a host.</summary>
    public abstract NativeError Connect(NodeId peer, IPEndPoint address);

    /// <summary>Receives the available data.</summary>
    public abstract NativeError Receive(Span<byte> target, bool peeks, out int count, out IPEndPoint? from);

    /// <summary>Sends as much as there is room for.</summary>
    public abstract NativeError Send(ReadOnlySpan<byte> bytes, IPEndPoint? to, out int count);

    public abstract void Close();

    /// <summary>Begins to accept connections.</summary>
    public virtual NativeError Listen(int backlog) => NativeError.NotSupported;

    /// <summary>Accepts a connection.</summary>
    public virtual NativeError Accept(out StreamSocket? accepted)
    {
        accepted = null;
        return NativeError.NotSupported;
    }

    /// <summary>Ends one direction or both.</summary>
    public virtual NativeError Shutdown(SocketShutdown how) => NativeError.Success;

    /// <summary>Resets its connection, and ends all waits for it.</summary>
    public virtual void Disconnect()
    {
    }

    /// <summary>Sets an option of TCP.</summary>
    public virtual NativeError SetOption(TcpOption option, int value) => NativeError.Success;

    /// <summary>Returns the last error and clears it.</summary>
    public virtual NativeError TakeError() => NativeError.Success;

    /// <summary>A host's address as this one sees it.</summary>
    protected IPAddress AddressOf(NodeId host) =>
        host == process.Host.Id ? IPAddress.Loopback : process.Simulation.HostOf(host).Address;

    /// <summary>Reports that an operation may have become possible.</summary>
    protected void Change() => SocketTable.Change(this);
}
