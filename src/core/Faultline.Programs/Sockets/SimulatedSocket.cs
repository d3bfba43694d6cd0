using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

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

    /// <summary>Gets whether the message that was read last had no room.</summary>
    public bool WasCut { get; private set; }

    /// <summary>Gets the last error, once.</summary>
    public virtual int TakeError() => 0;

    public override long TimeoutOf(bool writes) => writes ? Options.SendTimeout : Options.ReceiveTimeout;

    /// <summary>Gives the socket an address of its own.</summary>
    /// <returns>Zero, or a negative error number.</returns>
    public virtual long Bind(SocketAddress address) => -EINVAL;

    /// <summary>Gets about how much of a buffer a message takes, with the kernel's bookkeeping.</summary>
    public static int CostOf(int length) => Math.Max(768, length + 576);

    /// <summary>Gets an option of <c>SOL_SOCKET</c> that is a number.</summary>
    public int Option(int name) =>
        Options[SOL_SOCKET, name] is { } value ? BitConverter.ToInt32(value) : SocketOption.Find(SOL_SOCKET, name)!.Default;

    /// <summary>Writes as much of a message to the program's memory as there is room for.</summary>
    /// <returns>The result of the call.</returns>
    protected long GiveMessage(ProgramThread thread, ReadOnlySpan<Block> memory, ReadOnlySpan<byte> content, MessageFlags flags)
    {
        var count = (int)Math.Min(content.Length, Length(memory));
        WasCut = count < content.Length;
        if (!thread.Tracee.Scatter(memory, content[..count])) return -EFAULT;
        return flags.HasFlag(MSG_TRUNC) ? content.Length : count;
    }

    /// <summary>A packet or a timer has changed the socket, perhaps while no program runs.</summary>
    protected void NotifyFromOutside()
    {
        Notify();
        Machine.Turns?.Arrange();
    }
}
