using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sockets;

/// <summary>One end of a connection within a host (<c>unix(7)</c>), or what accepts such connections.</summary>
/// <param name="machine">The simulation in which it was opened.</param>
/// <param name="host">Its host.</param>
/// <param name="kind">Its type, such as <c>SOCK_STREAM</c> or <c>SOCK_SEQPACKET</c>.</param>
internal sealed class UnixSocket(Machine machine, ProgramHost host, int kind) : ConnectionSocket(machine, host, AF_UNIX)
{
    private Queue<UnixSocket>? _waiting;
    private ByteQueue? _incoming;
    private ByteQueue? _outgoing;
    private bool _stoppedReading;
    private bool _stoppedWriting;

    public override int Kind => kind;

    public override bool IsReachable => _waiting is not null;

    public override bool IsConnected => _incoming is not null;

    /// <summary>Gets whether the real descriptors behind both ends are a pair, over which the kernel passes descriptors.</summary>
    public bool IsRealPair { get; private init; }

    public override int Available => _incoming?.Available ?? 0;

    /// <summary>Gets the files that come with the next bytes, if any.</summary>
    public IReadOnlyList<OpenFile?>? Passed => _incoming?.Passed;

    public override Readiness Readiness =>
        _waiting is not null ? (_waiting.Count > 0 ? POLLIN : Readiness.Nothing)
        : _incoming is null ? POLLOUT | POLLHUP
        : (HasEnded ? POLLIN | POLLRDHUP : Available > 0 ? POLLIN : Readiness.Nothing)
            | (HasEnded && _stoppedWriting ? POLLHUP : Readiness.Nothing)
            | (_stoppedWriting || _outgoing!.HasSpace || _outgoing.IsBroken ? POLLOUT : Readiness.Nothing);

    private bool HasEnded => _incoming!.HasEnded || _stoppedReading;

    /// <summary>Creates two ends that are connected.</summary>
    public static (UnixSocket First, UnixSocket Second) CreatePair(Machine machine, ProgramHost host, int kind)
    {
        var first = new UnixSocket(machine, host, kind) { IsRealPair = true };
        var second = new UnixSocket(machine, host, kind) { IsRealPair = true };
        first.Join(second);
        return (first, second);
    }

    public override long Listen(int backlog)
    {
        _waiting ??= [];
        Machine.Network.Add(this);
        Notify();
        return 0;
    }

    public override ConnectionSocket? Accept() => _waiting!.TryDequeue(out var next) ? next : null;

    public override long Connect(SocketAddress address)
    {
        if (IsConnected) return -EISCONN;
        if (Machine.Network.Find<UnixSocket>(Host, address) is not { } listener) return -address.Refusal;
        Peer = address;
        var end = new UnixSocket(Machine, Host, kind) { Own = address, Peer = Own };
        Join(end);
        Notify();
        listener._waiting!.Enqueue(end);
        listener.Notify();
        return 0;
    }

    public override long Shutdown(bool reading, bool writing)
    {
        if (IsReachable) return 0;
        if (!IsConnected) return -ENOTCONN;
        if (writing && !_stoppedWriting) _outgoing!.End();
        (_stoppedReading, _stoppedWriting) = (_stoppedReading || reading, _stoppedWriting || writing);
        Notify();
        return 0;
    }

    public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) =>
        _incoming is null ? -ENOTCONN
        : _stoppedReading && Available == 0 ? 0
        : PipeReader.Read(_incoming, thread, memory, flags);

    public override long Write(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) =>
        _outgoing is null ? -ENOTCONN
        : _stoppedWriting ? BreakPipe(thread, flags)
        : PipeWriter.Write(_outgoing, thread, memory, flags);

    /// <summary>Sends what the kernel has passed over the real descriptors, with the simulated files that went along.</summary>
    public void Pass(int length, IReadOnlyList<OpenFile?> files) => _outgoing!.Send(new byte[length], files);

    /// <summary>Removes what the kernel has passed.</summary>
    public void RemovePassed(int length) => _incoming!.Remove(length);

    protected override void Close()
    {
        Machine.Network.Remove(this);
        while (_waiting is not null && _waiting.TryDequeue(out var never)) never.Close();
        if (_incoming is null) return;
        (_incoming.Reader, _outgoing!.Writer) = (null, null);
        _outgoing.End();
        _incoming.Writer?.Notify();
    }

    private void Join(UnixSocket other)
    {
        other._incoming = _outgoing = new ByteQueue { Writer = this, Reader = other };
        other._outgoing = _incoming = new ByteQueue { Writer = other, Reader = this };
    }
}
