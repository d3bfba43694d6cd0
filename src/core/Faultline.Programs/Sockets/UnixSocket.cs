using Faultline.Programs.Calls;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sockets;

/// <summary>One end of a connection within a host (<c>unix(7)</c>), or what accepts such connections.</summary>
/// <param name="machine">The simulation in which it was opened.</param>
/// <param name="host">Its host.</param>
/// <param name="kind">Its type. <c>SOCK_DGRAM</c> is for the ends of a pair.</param>
internal sealed class UnixSocket(Machine machine, ProgramHost host, int kind) : ConnectionSocket(machine, host, AF_UNIX)
{
    /// <summary><c>somaxconn</c>, what a stream sends at once, and what a message leaves free of the buffer.</summary>
    private const int MaxBacklog = 4096, MaxPiece = 36_544, Reserve = 32;

    private readonly UnixQueue _incoming = new();
    private Queue<UnixSocket>? _waiting;
    private List<UnixSocket>? _turnedAway;
    private UnixSocket? _peer;
    private bool _isReadShut;
    private bool _isWriteShut;
    private int _backlog;
    private int _error;

    public override int Kind => kind;

    public override bool IsStream => kind == SOCK_STREAM;

    public override bool IsReachable => _waiting is not null;

    public override bool IsConnected => _peer is not null;

    /// <summary>Gets whether the real descriptors behind both ends are a pair, over which the kernel passes descriptors.</summary>
    public bool IsRealPair { get; private init; }

    public override int Available => kind == SOCK_DGRAM ? _incoming.First?.Rest.Length ?? 0 : _incoming.Available;

    /// <summary>Gets the files that come with the next bytes, if any.</summary>
    public IReadOnlyList<OpenFile?>? Passed => _incoming.First?.Files;

    public override Readiness Readiness =>
        (_waiting?.Count > 0 || _incoming.First is not null ? POLLIN : 0) | (_isReadShut ? POLLIN | POLLRDHUP : 0)
        | (!IsReachable && HasMuchRoom ? POLLOUT : 0) | (_error != 0 ? POLLERR : 0)
        | ((_isReadShut && _isWriteShut) || !(IsConnected || IsReachable) ? POLLHUP : 0);

    private bool HasMuchRoom => _peer is not { _incoming.Cost: > 0 and var cost } || 4L * cost <= Option(SO_SNDBUF);

    /// <summary>Creates two ends that are connected.</summary>
    public static (UnixSocket First, UnixSocket Second) CreatePair(Machine machine, ProgramHost host, int kind)
    {
        var first = new UnixSocket(machine, host, kind) { IsRealPair = true };
        return (first, first._peer = new UnixSocket(machine, host, kind) { IsRealPair = true, _peer = first });
    }

    public override int TakeError()
    {
        (var error, _error) = (_error, 0);
        return error;
    }

    public override long Listen(int backlog)
    {
        if (IsConnected || Own.Path is null) return kind == SOCK_DGRAM ? -EOPNOTSUPP : -EINVAL;
        (_waiting, _backlog) = (_waiting ?? [], backlog is < 0 or > MaxBacklog ? MaxBacklog : backlog);
        Machine.Network.Add(this);
        Notify();
        CallBack();
        return 0;
    }

    public override ConnectionSocket? Accept()
    {
        CallBack();
        return _waiting!.TryDequeue(out var next) ? next : null;
    }

    public override long Connect(SocketAddress address)
    {
        if (address.Family != AF_UNIX || IsReachable) return -EINVAL;
        if (IsConnected) return -EISCONN;
        if (Machine.Network.Find<UnixSocket>(Host, address) is not { } listener) return -address.Refusal;
        if (listener.Kind != kind) return address.File is null ? -ECONNREFUSED : -EPROTOTYPE;
        if (listener._isReadShut) return -ECONNREFUSED;
        if (listener._waiting!.Count > listener._backlog)
        {
            if (!(listener._turnedAway ??= []).Contains(this)) listener._turnedAway.Add(this);
            return -EAGAIN;
        }

        Peer = listener.Own;
        listener._waiting.Enqueue(_peer = new UnixSocket(Machine, Host, kind) { Own = Peer, Peer = Own, _peer = this });
        Notify();
        listener.Notify();
        return 0;
    }

    public override long Shutdown(bool reading, bool writing)
    {
        Stop(reading, writing);
        if (kind != SOCK_DGRAM) _peer?.Stop(reading: writing, writing: reading);
        return 0;
    }

    /// <summary>Gets whether <c>shutdown</c> has ended the wait for connections.</summary>
    public bool HasStoppedListening => _isReadShut && !IsNonblocking;

    public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        if (_peer is null) return IsStream ? -EINVAL : -ENOTCONN;
        if (_incoming.First is not { } first) return _error != 0 ? -TakeError() : _isReadShut ? 0 : -EAGAIN;

        if (first.Files is not null) return ReadPassed(thread, flags);
        var bytes = IsStream ? _incoming.Peek(Length(memory)) : first.Rest;
        var result = GiveMessage(thread, memory, bytes.Span, flags);
        if (result >= 0 && !flags.HasFlag(MSG_PEEK)) Remove(bytes.Length);
        return result;
    }

    public override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags)
    {
        if (_peer is null) return -ENOTCONN;
        var (length, buffer, sent) = (Length(memory), Option(SO_SNDBUF), 0);
        if (!IsStream && length > buffer - Reserve) return -EMSGSIZE;
        if (kind == SOCK_DGRAM && _peer is { _isReadShut: true, _peer: null }) return -ECONNREFUSED;
        if (_isWriteShut || _peer._isReadShut) return IsStream ? BreakPipe(thread, flags) : -EPIPE;
        if (IsStream && length == 0) return 0;
        if (_peer._incoming.Cost >= buffer) return -EAGAIN;
        var bytes = new byte[Math.Min(length, buffer)];
        if (thread.Tracee.Gather(memory, bytes) < bytes.Length) return -EFAULT;
        do
        {
            var count = IsStream ? Math.Min(bytes.Length - sent, Math.Min(MaxPiece, buffer / 2)) : bytes.Length;
            _peer._incoming.Add(count == bytes.Length ? bytes : bytes[sent..(sent + count)]);
            sent += count;
        }
        while (sent < bytes.Length && _peer._incoming.Cost < buffer);
        Machine.Log.Add(bytes.AsSpan(0, sent));
        _peer.Notify();
        return sent;
    }

    /// <summary>Sends what the kernel has passed over the real descriptors, with the simulated files that went along.</summary>
    public void Pass(int length, OpenFile?[] files)
    {
        foreach (var file in files) file?.AddReference();
        _peer!._incoming.Add(new byte[length], files);
        _peer.Notify();
    }

    /// <summary>Removes what the kernel has given to the program. The rest of a stream's write stays with the kernel.</summary>
    public void RemovePassed(int length)
    {
        var first = _incoming.First!;
        Remove(IsStream ? Math.Min(length, first.Rest.Length) : first.Rest.Length);
        if (!first.Rest.IsEmpty) first.Files = [];
    }

    protected override void Close()
    {
        Machine.Network.Remove(this);
        if (kind != SOCK_DGRAM && _incoming.First is not null) _peer?._error = ECONNRESET;
        Shutdown(reading: true, writing: true);
        while (_incoming.First is { } unread) Remove(unread.Rest.Length);
        while (_waiting is not null && _waiting.TryDequeue(out var never))
        {
            never._peer?._error = ECONNRESET;
            never.Close();
        }

        _peer = null;
    }

    /// <summary>Only the kernel has the bytes that came with descriptors. A plain read closes these.</summary>
    private long ReadPassed(ProgramThread thread, MessageFlags flags)
    {
        if (thread.Call is not (SystemCall.read or SystemCall.readv or SystemCall.recvfrom) || flags.HasFlag(MSG_WAITALL))
        {
            thread.Differs("SCM_RIGHTS", $"lets {thread.Call} fail with EINVAL");
            return -EINVAL;
        }

        var received = thread.RunInKernel();
        if (received >= 0 && !flags.HasFlag(MSG_PEEK)) RemovePassed((int)received);
        return received;
    }

    private void Remove(int count)
    {
        _incoming.Remove(count);
        if (_peer is { HasMuchRoom: true }) _peer.Notify();
    }

    private void Stop(bool reading, bool writing)
    {
        (_isReadShut, _isWriteShut) = (_isReadShut || reading, _isWriteShut || writing);
        Notify();
        CallBack();
    }

    /// <summary>Lets those try again that have found the backlog full.</summary>
    private void CallBack()
    {
        foreach (var socket in _turnedAway ?? []) socket.Notify();
        _turnedAway = null;
    }
}
