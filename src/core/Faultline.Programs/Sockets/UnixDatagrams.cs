using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sockets;

/// <summary>A socket for single messages within a host. Unlike UDP it loses none: their sender waits.</summary>
/// <param name="machine">The simulation in which it was opened.</param>
/// <param name="host">Its host.</param>
internal sealed class UnixDatagrams(Machine machine, ProgramHost host) : UnixSocket(machine, host, SOCK_DGRAM)
{
    /// <summary><c>max_dgram_qlen</c>.</summary>
    private const int MaxQueue = 10;

    private UnixDatagrams? _peer;
    private bool _isClosed;

    public override SocketAddress? Peer => _peer?.Own;

    public override int Available => Incoming.First?.Rest.Length ?? 0;

    public override Readiness Readiness =>
        Endings | (Incoming.Count > 0 ? POLLIN : 0) | (HasMuchRoom && _peer?.TurnsAway(this) != true ? POLLOUT : 0);

    /// <summary>Creates two sockets that are connected to each other.</summary>
    public static (UnixSocket First, UnixSocket Second) CreatePair(Machine machine, ProgramHost host)
    {
        var first = new UnixDatagrams(machine, host);
        return (first, first._peer = new UnixDatagrams(machine, host) { _peer = first });
    }

    public override long Connect(ProgramThread thread, SocketAddress address)
    {
        UnixDatagrams? peer = null;
        if (address.Family != AF_UNSPEC)
        {
            BindIfAsking(thread);
            if (Find(thread, address, out var found) is < 0 and var error) return error;
            peer = (UnixDatagrams)found!;
            if (!peer.Hears(this)) return -EPERM;
        }

        ChangePeer(peer);
        return 0;
    }

    public override long Shutdown(bool reading, bool writing)
    {
        Stop(reading, writing);
        return 0;
    }

    public override long Receive(
        ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags, Envelope? envelope) =>
        flags.HasFlag(MSG_OOB) ? -EOPNOTSUPP
        : Error != 0 ? -TakeError()
        : Incoming.Count == 0 ? NoDatagram(flags)
        : GiveNext(thread, memory, flags, envelope);

    public override long Send(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags, Envelope? envelope)
    {
        if (flags.HasFlag(MSG_OOB)) return -EOPNOTSUPP;
        BindIfAsking(thread);
        if (IsTooLong(Length(memory))) return -EMSGSIZE;
        if (Error != 0) return -TakeError();
        if (IsWriteShut) return -EPIPE;
        UnixSocket? found = _peer;
        if (envelope?.Address is { } address && Find(thread, address, out found) is < 0 and var error) return error;
        if (found is not UnixDatagrams receiver) return -ENOTCONN;
        if (!receiver.Hears(this)) return -EPERM;
        if (receiver._isClosed)
        {
            ChangePeer(null);
            return -ECONNREFUSED;
        }

        return receiver.IsReadShut
            ? -EPIPE
            : receiver.TurnsAway(this) ? -EAGAIN : SendTo(receiver, thread, memory, envelope);
    }

    protected override void Close()
    {
        (_isClosed, _peer) = (true, null);
        base.Close();
    }

    private bool Hears(UnixDatagrams sender) => _peer is null || _peer == sender;

    /// <summary>Gets whether its queue is full for a sender, which it then calls back.</summary>
    private bool TurnsAway(UnixDatagrams sender) =>
        Incoming.Count > MaxQueue && _peer != sender && TurnAway(sender) < 0;

    /// <summary>What the former peer has sent is dropped, which it learns if it still talks to this socket.</summary>
    private void ChangePeer(UnixDatagrams? peer)
    {
        (var former, _peer) = (_peer, peer);
        if (former is not null && former != peer && Incoming.Count > 0)
        {
            Incoming.Clear();
            if (former._peer == this) former.Error = ECONNRESET;
            former.Notify();
        }

        Notify();
        CallBack();
    }
}
