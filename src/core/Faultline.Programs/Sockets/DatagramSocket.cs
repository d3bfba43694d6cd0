using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>A socket for single messages.</summary>
/// <param name="machine">The simulation in which it was opened.</param>
/// <param name="host">Its host.</param>
/// <param name="family">Its family of addresses.</param>
internal sealed class DatagramSocket(Machine machine, ProgramHost host, AddressFamily family) : SimulatedSocket(machine, host, family)
{
    private const int MaxBytes = 65_507;

    private readonly Queue<(byte[] Content, SocketAddress From)> _arrived = [];
    private SocketAddress _lastSender;

    public override int Kind => SOCK_DGRAM;

    public override bool IsReachable => true;

    public override bool IsConnected => Peer.Port != 0 || Peer.Path is not null;

    public override int Available => _arrived.TryPeek(out var first) ? first.Content.Length : 0;

    public override Readiness Readiness => (_arrived.Count > 0 ? POLLIN : Readiness.Nothing) | POLLOUT;

    public override SocketAddress? LastSender => _lastSender;

    /// <summary>Sets to whom messages without an address go.</summary>
    public long Connect(SocketAddress address)
    {
        var isUnix = address.Family == AF_UNIX;
        if (isUnix && Machine.Network.Find<DatagramSocket>(Host, address) is null) return -address.Refusal;
        if (!isUnix && Host.RouteTo(address.Ip) is null) return -ENETUNREACH;
        Peer = address;
        BindFor(address);
        Machine.Network.Add(this);
        return 0;
    }

    public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        if (!_arrived.TryPeek(out var message)) return -EAGAIN;
        if (!flags.HasFlag(MSG_PEEK)) _arrived.Dequeue();
        _lastSender = message.From.As(Family);
        return Give(thread, memory, message.Content);
    }

    public override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) =>
        IsConnected ? Send(thread, memory, Peer) : -EDESTADDRREQ;

    /// <summary>Sends a message to an address. Nobody learns whether it arrives.</summary>
    public long Send(ProgramThread thread, ReadOnlySpan<Block> memory, SocketAddress to)
    {
        var isUnix = to.Family == AF_UNIX;
        if ((isUnix ? Host.Host.Id : Host.RouteTo(to.Ip)) is not { } peer) return -ENETUNREACH;
        if (isUnix && Machine.Network.Find<DatagramSocket>(Host, to) is null) return -to.Refusal;
        if (!isUnix) BindFor(to);
        Machine.Network.Add(this);
        var content = new byte[Math.Min(Length(memory), MaxBytes)];
        if (thread.Tracee.Gather(memory, content) < 0) return -EFAULT;
        Machine.Log.Add(content);
        if (isUnix)
        {
            Machine.Network.Find<DatagramSocket>(Host, to)?.Arrive(content, Own);
            return content.Length;
        }

        Host.CatchUp();
        var addresses = (From: Host.SourceFor(to).ToEndpoint().Address, To: to.ToEndpoint().Address);
        Host.Stack.Send(peer, new Datagram(Own.Port, to.Port, content) { FromAddress = addresses.From, ToAddress = addresses.To });
        Host.Stack.Flush();
        return content.Length;
    }

    /// <summary>A message has arrived.</summary>
    public void Arrive(byte[] content, SocketAddress from)
    {
        _arrived.Enqueue((content, from));
        NotifyFromOutside();
    }

    protected override void Close() => Machine.Network.Remove(this);

    /// <summary>Gives the socket an address if the program has not chosen one.</summary>
    private void BindFor(SocketAddress peer) =>
        Own = (Own.Ip != 0 ? Own : Host.SourceFor(peer).As(Family)) with { Port = Own.Port != 0 ? Own.Port : Host.DrawPort() };
}
