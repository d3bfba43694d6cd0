using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sockets;

/// <summary>A socket of a program. No real one is ever opened to another machine.</summary>
/// <remarks>Its calls never wait. They give a count or zero, or a negative error number.</remarks>
/// <param name="machine">The simulation in which it was opened.</param>
/// <param name="host">Its host.</param>
/// <param name="family">Its family of addresses.</param>
/// <param name="kind">Its type, such as <c>SOCK_STREAM</c>.</param>
internal abstract class SimulatedSocket(Machine machine, ProgramHost host, AddressFamily family, int kind)
    : OpenFile(machine)
{
    public ProgramHost Host { get; } = host;

    public AddressFamily Family { get; } = family;

    public int Kind { get; } = kind;

    public override bool IsStream => Kind == SOCK_STREAM;

    /// <summary>Gets the socket's own address.</summary>
    public abstract SocketAddress Own { get; }

    /// <summary>Gets the address of the other end; null if it is not connected.</summary>
    public abstract SocketAddress? Peer { get; }

    public SocketOptions Options { get; init; } = new();

    /// <summary>Gets whether an IPv6 socket refuses IPv4.</summary>
    public bool IsSixOnly => Option(IPPROTO_IPV6, IPV6_V6ONLY) != 0;

    public virtual bool IsListening => false;

    /// <summary>Gets how much it has sent that has not left its buffer.</summary>
    public virtual int Unsent => 0;

    /// <summary>Gets the last error, once.</summary>
    public abstract int TakeError();

    public override long TimeoutOf(bool writes) => writes ? Options.SendTimeout : Options.ReceiveTimeout;

    /// <summary>Gets an option that is a number.</summary>
    public int Option(int level, int name) =>
        Options[level, name] is { } value ? KernelBytes.ReadInt(value) : SocketOptionTable.Find(level, name)!.Default;

    /// <summary>Gives the socket an address of its own.</summary>
    public abstract long Bind(ProgramThread thread, SocketAddress address);

    /// <summary>Connects it. After <c>EINPROGRESS</c> or <c>EALREADY</c>, another call tells the result.</summary>
    public abstract long Connect(ProgramThread thread, SocketAddress address);

    /// <summary>Begins to accept connections.</summary>
    public virtual long Listen(ProgramThread thread, int backlog) => -EOPNOTSUPP;

    /// <summary>Gets whether it has a connection for <see cref="Accept"/>: zero if so.</summary>
    public virtual long CheckAccept() => -EOPNOTSUPP;

    /// <summary>Takes the next connection.</summary>
    /// <returns>This side's end, and the address of the other one.</returns>
    public virtual (SimulatedSocket Socket, SocketAddress Peer) Accept() => throw new InvalidOperationException();

    /// <summary>Stops one or both directions.</summary>
    public virtual long Shutdown(bool reading, bool writing) => -EOPNOTSUPP;

    /// <summary>Reads, and fills the envelope if the program wants one.</summary>
    public abstract long Receive(
        ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags, Envelope? envelope);

    /// <summary>Writes, as the envelope says if the program has given one.</summary>
    public abstract long Send(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags, Envelope? envelope);

    /// <summary>Unlike <c>recv</c>, a <c>read</c> of nothing takes no message and does not wait.</summary>
    public sealed override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) =>
        Length(memory) == 0 && thread.Call is SystemCall.read or SystemCall.readv
            ? 0
            : Receive(thread, memory, flags, null);

    public sealed override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) =>
        Send(thread, memory, flags, null);

    /// <summary>Fails what Linux can do, and names it.</summary>
    protected static long Refuse(ProgramThread thread, string what)
    {
        thread.Differs(what, "fails with EOPNOTSUPP");
        return -EOPNOTSUPP;
    }

    /// <summary>Checks whether a socket of the Internet may have an address.</summary>
    protected long CheckOwn(SocketAddress address)
    {
        var own = address.Endpoint;
        var isOld = Family == AF_INET && address.Family == AF_UNSPEC && own is { IsV4: true, IsAny: true };
        if (address.Family != Family && !isOld) return Family == AF_INET6 ? -EINVAL : -EAFNOSUPPORT;
        if (own.IsV4 ? IsSixOnly : IsStream && own.IsMulticast()) return -EINVAL;
        var isFree = Option(IPPROTO_IP, IP_FREEBIND) != 0 || Option(IPPROTO_IPV6, IPV6_FREEBIND) != 0;
        return isFree || Host.Has(own) || Host.IsGroup(own) ? 0 : -EADDRNOTAVAIL;
    }

    /// <summary>A packet or a timer has changed the socket, perhaps while no program runs.</summary>
    protected void NotifyFromOutside()
    {
        Notify();
        Machine.Turns?.Arrange();
    }
}
