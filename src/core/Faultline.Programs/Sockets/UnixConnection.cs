using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sockets;

/// <summary>One end of a connection within a host, or what accepts such connections.</summary>
/// <param name="machine">The simulation in which it was opened.</param>
/// <param name="host">Its host.</param>
/// <param name="kind"><c>SOCK_STREAM</c> or <c>SOCK_SEQPACKET</c>.</param>
internal sealed partial class UnixConnection(Machine machine, ProgramHost host, int kind)
    : UnixSocket(machine, host, kind)
{
    /// <summary><c>somaxconn</c>.</summary>
    private const int MaxBacklog = 4096;

    private Queue<UnixConnection>? _waiting;
    private UnixConnection? _peer;
    private bool _isUnaccepted;
    private int _backlog;

    public override SocketAddress? Peer => _peer?.Own;

    public override bool IsListening => _waiting is not null;

    public override int Available => Incoming.Available;

    public override Readiness Readiness => Endings | (_waiting?.Count > 0 || Incoming.Count > 0 ? POLLIN : 0)
        | (!IsListening && HasMuchRoom ? POLLOUT : 0) | (_peer is null && !IsListening ? POLLHUP : 0);

    protected override bool WantsCredentials => _isUnaccepted || base.WantsCredentials;

    /// <summary>Creates two ends that are connected.</summary>
    public static (UnixSocket First, UnixSocket Second) CreatePair(Machine machine, ProgramHost host, int kind)
    {
        var first = new UnixConnection(machine, host, kind);
        return (first, first._peer = new UnixConnection(machine, host, kind) { _peer = first });
    }

    public override long Listen(ProgramThread thread, int backlog)
    {
        if (_peer is not null || Name is null) return -EINVAL;
        (_waiting, _backlog) = (_waiting ?? [], backlog is < 0 or > MaxBacklog ? MaxBacklog : backlog);
        PeerCredentials = Credentials.Of(thread, isEffective: true);
        Notify();
        CallBack();
        return 0;
    }

    public override long CheckAccept() =>
        _waiting is null ? -EINVAL : _waiting.Count > 0 ? 0 : IsReadShut && !IsNonblocking ? -EINVAL : -EAGAIN;

    public override (SimulatedSocket Socket, SocketAddress Peer) Accept()
    {
        CallBack();
        var next = _waiting!.Dequeue();
        next._isUnaccepted = false;
        if (Options[SOL_SOCKET, SO_PASSCRED] is { } asks) next.Options[SOL_SOCKET, SO_PASSCRED] = asks;
        return (next, next._peer!.Own);
    }

    public override long Connect(ProgramThread thread, SocketAddress address)
    {
        BindIfAsking(thread);
        if (IsStream && _peer is null && !IsListening && IsOfEngine(thread, address))
            return ConnectToEngine(thread.Process.Host, address);
        if (Find(thread, address, out var found) is < 0 and var error) return error;
        if (found is not UnixConnection { _waiting: { } waiting, IsReadShut: false } listener) return -ECONNREFUSED;
        if (waiting.Count > listener._backlog) return listener.TurnAway(this);
        if (_peer is not null || IsListening) return IsListening ? -EINVAL : -EISCONN;
        PeerCredentials = listener.PeerCredentials;
        waiting.Enqueue(_peer = new UnixConnection(Machine, Host, Kind)
        {
            Name = listener.Name,
            PeerCredentials = Credentials.Of(thread, isEffective: true),
            _peer = this,
            _isUnaccepted = true,
        });
        Notify();
        listener.Notify();
        return 0;
    }

    public override long Shutdown(bool reading, bool writing)
    {
        Stop(reading, writing);
        _peer?.Stop(reading: writing, writing: reading);
        _peer?._changed?.Invoke();
        CallBack();
        return 0;
    }

    public override long Receive(
        ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags, Envelope? envelope)
    {
        if (_peer is null) return IsStream ? -EINVAL : -ENOTCONN;
        if (flags.HasFlag(MSG_OOB)) return IsStream ? -EINVAL : -EOPNOTSUPP;
        if (Error != 0 && (Incoming.Count == 0 || !IsStream)) return -TakeError();
        return Incoming.Count > 0 ? GiveNext(thread, memory, flags, envelope) : IsReadShut ? 0 : -EAGAIN;
    }

    public override long Send(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags, Envelope? envelope)
    {
        if (flags.HasFlag(MSG_OOB)) return IsStream ? Refuse(thread, nameof(MSG_OOB)) : -EOPNOTSUPP;
        if (IsStream && envelope?.Address is not null) return _peer is null ? -EOPNOTSUPP : -EISCONN;
        if (!IsStream && Error != 0) return -TakeError();
        if (_peer is null) return -ENOTCONN;
        if (IsTooLong(Length(memory))) return -EMSGSIZE;
        if (IsWriteShut || _peer.IsReadShut) return IsStream ? BreakPipe(thread, flags) : -EPIPE;
        return IsStream && Length(memory) == 0 ? 0 : SendTo(_peer, thread, memory, envelope);
    }

    protected override void Close()
    {
        if (Incoming.Count > 0 || _isUnaccepted) _peer?.Error = ECONNRESET;
        Shutdown(reading: true, writing: true);
        while (_waiting is not null && _waiting.TryDequeue(out var never)) never.Close();
        _peer = null;
        base.Close();
    }
}
