using static Faultline.Simulation.Transport.TcpError;
using static Faultline.Simulation.Transport.TcpState;

namespace Faultline.Simulation.Transport;

/// <summary>A socket of TCP, whose calls have the results that they have on Linux. None of them waits.</summary>
/// <remarks>What a call sends leaves the host with the next <see cref="NetworkStack.Flush"/>.</remarks>
/// <param name="stack">The kernel of its host.</param>
/// <param name="options">Its options, which it alone has.</param>
internal sealed class TcpSocket(NetworkStack stack, TcpOptions options)
{
    /// <summary><c>somaxconn</c>.</summary>
    private const int MaxBacklog = 4096;

    private Queue<TcpConnection>? _waiting;
    private bool _isConnecting;
    private Endpoint _bound;

    public TcpOptions Options { get; } = options;

    /// <summary>Gets or sets what is called when a packet or a timer has changed what a call would answer.</summary>
    public Action? Changed { get; set; }

    /// <summary>Gets its connection, which may have ended; null if it has none.</summary>
    public TcpConnection? Connection { get; private set; }

    public Endpoint Local => Connection?.Key.Local ?? _bound;

    /// <summary>Gets the address as <c>bind</c> has set it.</summary>
    public Endpoint Bound => _bound;

    /// <summary>Gets the other end, as <c>getpeername</c> does; null if it is not connected.</summary>
    public Endpoint? Remote => State is TcpState.Close or SynSent ? null : Connection?.Key.Remote;

    /// <summary>Gets its state. TIME_WAIT belongs to the kernel, and no socket shows it.</summary>
    public TcpState State => _waiting is not null ? TcpState.Listen
        : Connection is { State: not TimeWait } connection ? connection.State
        : TcpState.Close;

    public int Backlog { get; private set; }

    /// <summary>Gets the number of connections that can be accepted.</summary>
    public int Waiting => _waiting?.Count ?? 0;

    /// <summary>Gets whether a listener ignores requests. Linux keeps one connection more than the backlog.</summary>
    public bool IsFull => Waiting > Backlog;

    /// <summary>Gets the number of bytes that can be read.</summary>
    public int Available => Connection?.Inbound.Available ?? 0;

    /// <summary>Gets <c>POLLIN</c>.</summary>
    public bool IsReadable => Waiting > 0 || Available > 0 || IsReadShut;

    /// <summary>Gets <c>POLLOUT</c>.</summary>
    public bool IsWritable =>
        State is not (TcpState.Listen or SynSent)
            && Connection is null or { IsWriteShut: true } or { HasMuchRoom: true };

    /// <summary>Gets <c>POLLRDHUP</c>.</summary>
    public bool IsReadShut => Connection is { IsReadShut: true };

    /// <summary>Gets <c>POLLHUP</c>.</summary>
    public bool IsHungUp => State == TcpState.Close || Connection is { IsReadShut: true, IsWriteShut: true };

    /// <summary>Gets <c>POLLERR</c>.</summary>
    public bool HasError => Connection is { Error: not None };

    /// <summary>Gets whether the other end has not acknowledged the end of the stream yet.</summary>
    public bool IsLingering => State is FinWait1 or Closing or LastAck;

    /// <summary>Takes an address; with port 0, a free port.</summary>
    public TcpError Bind(Endpoint address)
    {
        if (_bound.Port != 0 || Connection is not null) return EINVAL;
        if (address.Port == 0) address = address with { Port = stack.Ports.DrawUnused() };
        if (address.Port == 0 || stack.Ports.IsTaken(this, address)) return EADDRINUSE;
        _bound = address;
        stack.Ports.Add(this);
        return None;
    }

    /// <summary>Begins to accept connections. The socket must be bound.</summary>
    public TcpError Listen(int backlog)
    {
        if (Connection is not null || _bound.Port == 0) return EINVAL;
        if (_waiting is null && stack.Ports.IsTaken(this, _bound)) return EADDRINUSE;
        Backlog = backlog is < 0 or > MaxBacklog ? MaxBacklog : backlog;
        _waiting ??= [];
        return None;
    }

    /// <summary>Takes the next connection, even one that has been reset since.</summary>
    /// <returns>Its socket; null if none waits.</returns>
    public TcpSocket? Accept() => _waiting is not null && _waiting.TryDequeue(out var connection)
        ? connection.Owner = new TcpSocket(stack, connection.Options) { Connection = connection }
        : null;

    /// <summary>Begins to connect. A later call tells the result.</summary>
    /// <param name="peer">The host that has the address.</param>
    /// <param name="source">The own address towards it, for a socket that is not bound to one.</param>
    /// <param name="remote">The address.</param>
    public TcpError Connect(NodeId peer, UInt128 source, Endpoint remote)
    {
        if (_isConnecting) return FinishConnecting();
        if (_waiting is not null || Connection is not null) return EISCONN;
        var local = _bound.IsAny ? _bound with { Address = source } : _bound;
        if (local.Port == 0) local = local with { Port = stack.Ports.DrawFor(new ConnectionKey(local, remote)) };
        if (local.Port == 0 || stack.Open(peer, new ConnectionKey(local, remote), Options) is not { } connection)
            return EADDRNOTAVAIL;
        (Connection, connection.Owner, _isConnecting) = (connection, this, true);
        return EINPROGRESS;
    }

    /// <summary>Reads what has arrived. An error comes after the bytes that arrived before it, and only once.</summary>
    /// <param name="target">Takes the bytes.</param>
    /// <param name="peeks">Whether they stay unread.</param>
    /// <param name="count">Their number; 0 at the end of the stream.</param>
    public TcpError Receive(Span<byte> target, bool peeks, out int count)
    {
        count = 0;
        if (Connection is not { } connection) return ENOTCONN;
        if (Available == 0)
            return connection.Inbound.IsComplete ? None : HasError ? TakeError() : IsReadShut ? None : EAGAIN;
        count = connection.Read(target, peeks);
        return None;
    }

    /// <summary>Sends as many bytes as there is room for.</summary>
    public TcpError Send(ReadOnlySpan<byte> bytes, out int count)
    {
        count = 0;
        if (HasError) return TakeError();
        if (State == SynSent) return EAGAIN;
        if (Connection is not { IsWriteShut: false } connection) return EPIPE;
        count = connection.Write(bytes);
        return count == 0 && !bytes.IsEmpty ? EAGAIN : None;
    }

    /// <summary>Ends one direction or both.</summary>
    public TcpError Shutdown(bool reading, bool writing)
    {
        switch (State)
        {
            case TcpState.Close:
                return ENOTCONN;
            case TcpState.Listen:
                if (reading) StopListening();
                return None;
            case SynSent:
                Connection!.Abort(ECONNRESET);
                return None;
            default:
                if (reading) (Connection!.IsReadShut, Connection.Inbound.Withheld) = (true, 0);
                if (writing) Connection!.End();
                return None;
        }
    }

    /// <summary>Resets its connection or stops listening, as <c>connect</c> with <c>AF_UNSPEC</c> does.</summary>
    public void Disconnect()
    {
        StopListening();
        Connection?.Abort(None);
        Connection?.Close();
        (Connection, _isConnecting) = (null, false);
    }

    public void Close()
    {
        Changed = null;
        StopListening();
        stack.Ports.Remove(this);
        if (Connection?.Owner == this) Connection.Close();
    }

    /// <summary>Gets <c>SO_ERROR</c>, and clears it.</summary>
    public TcpError TakeError()
    {
        var error = Connection?.Error ?? None;
        Connection?.Error = None;
        return error;
    }

    /// <summary>A connection to this listener is open.</summary>
    public void Enqueue(TcpConnection connection)
    {
        _waiting!.Enqueue(connection);
        Changed?.Invoke();
    }

    private TcpError FinishConnecting()
    {
        if (State == SynSent) return EALREADY;
        _isConnecting = false;
        if (State != TcpState.Close) return None;
        var error = HasError ? TakeError() : ECONNABORTED;
        Disconnect();
        return error;
    }

    private void StopListening()
    {
        while (_waiting is not null && _waiting.TryDequeue(out var never)) never.Abort(None);
        _waiting = null;
    }
}
