using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using Faultline.Simulation.Transport;
using Faultline.Testing.Driving;
using Faultline.Testing.Hosts;

namespace Faultline.Testing.Networks;

/// <summary>One end of a reliable, ordered stream between two hosts, like a TCP connection.</summary>
/// <remarks>
/// Only one read and one write at a time. Synchronous calls are not supported, because they would block the simulation's only thread.
/// Disposing it closes the connection, with a reset if received data was not read.
/// </remarks>
public sealed class SimulatedStream : Stream
{
    private readonly HostProcess _process;
    private readonly TcpSocket _socket;
    private readonly Signal _readable = new();
    private readonly Signal _writable = new();
    private Action? _gone;
    private bool _isClosed;

    /// <summary>The error that has broken it. The kernel tells it once, and a stream with each call.</summary>
    private TcpError _error;

    internal SimulatedStream(HostProcess process, TcpSocket socket)
    {
        (_process, _socket, socket.Options.NoDelay) = (process, socket, true);
        process.Network.Add(socket, Change, DescribeWait);
    }

    /// <summary>This end.</summary>
    public IPEndPoint LocalEndPoint => Connection.Key.Local.ToIPEndPoint();

    /// <summary>The other end.</summary>
    public IPEndPoint RemoteEndPoint => Connection.Key.Remote.ToIPEndPoint();

    public override bool CanRead => true;

    public override bool CanWrite => true;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    private TcpConnection Connection => _socket.Connection!;

    private string Peer => $"{_process.Network.NameOf(Connection.Peer)}:{Connection.Key.Remote.Port}";

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        Driver.MustBeHere();
        return ReadCoreAsync(buffer, cancellationToken);
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        Driver.MustBeHere();
        return WriteCoreAsync(buffer, cancellationToken);
    }

    public override Task WriteAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        WriteAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    /// <summary>Shuts down the sending side. Data from the peer can still be read.</summary>
    public void CompleteWriting()
    {
        Driver.MustBeHere();
        _socket.Shutdown(reading: false, writing: true);
        _process.Touch();
    }

    /// <summary>Resets the stream.</summary>
    public void Abort()
    {
        Driver.MustBeHere();
        Connection.Abort(TcpError.ECONNABORTED);
        _process.Touch();
        Change();
    }

    public override void Flush()
    {
    }

    public override Task FlushAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override int Read(byte[] buffer, int offset, int count) => throw Blocking("ReadAsync");

    public override void Write(byte[] buffer, int offset, int count) => throw Blocking("WriteAsync");

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        // The objects of a process that has died are disposed by finalizers, after the run.
        if (disposing && _process.IsRunning)
        {
            Driver.MustBeHere();
            _isClosed = true;
            _process.Network.Close(_socket);
            _readable.Raise();
            _writable.Raise();
        }

        base.Dispose(disposing);
    }

    /// <summary>Calls an action once when the other end has finished, even if some of its data is unread.</summary>
    internal void WhenGone(Action gone)
    {
        if (_socket.IsReadShut) gone();
        else _gone = gone;
    }

    /// <summary>Connects a new stream. Unless that succeeds, it is closed.</summary>
    internal async Task<TcpError> ConnectAsync(NodeId peer, Endpoint address, CancellationToken cancellation)
    {
        var error = TcpError.EINPROGRESS;
        try
        {
            while ((error = _process.Network.Connect(
                _socket, peer, address)) is TcpError.EINPROGRESS or TcpError.EALREADY)
                await _writable.WaitAsync(cancellation).ConfigureAwait(false);
            return error;
        }
        finally
        {
            if (error != TcpError.None) _process.Network.Close(_socket);
        }
    }

    /// <remarks>A read of nothing waits as well: that is how servers and handlers wait without a buffer.</remarks>
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    private async ValueTask<int> ReadCoreAsync(Memory<byte> target, CancellationToken cancellation)
    {
        ObjectDisposedException.ThrowIf(_isClosed, this);
        while (true)
        {
            var isOver = _socket.Available == 0 && !Connection.Inbound.IsComplete;
            if (IsDone(_socket.Receive(target.Span, peeks: false, out var count), isOver)) return count;
            await _readable.WaitAsync(cancellation).ConfigureAwait(false);
            if (_isClosed) throw Broken(TcpError.ECONNABORTED);
        }
    }

    private async ValueTask WriteCoreAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellation)
    {
        ObjectDisposedException.ThrowIf(_isClosed, this);
        while (true)
        {
            IsDone(_socket.Send(bytes.Span, out var count), repeatsError: true);
            bytes = bytes[count..];
            if (bytes.IsEmpty) return;
            await _writable.WaitAsync(cancellation).ConfigureAwait(false);
            if (_isClosed) throw Broken(TcpError.ECONNABORTED);
        }
    }

    /// <summary>Ends a read or a write.</summary>
    /// <returns>False if it has to wait.</returns>
    private bool IsDone(TcpError error, bool repeatsError)
    {
        if (_process.Network.Kernel.HasPackets) _process.Touch();
        if (repeatsError && _error != TcpError.None) throw Broken(_error);
        if (error is TcpError.None or TcpError.EAGAIN) return error == TcpError.None;
        if (error != TcpError.EPIPE) _error = error;
        throw Broken(error);
    }

    private void Change()
    {
        if (_socket.IsReadable) _readable.Raise();
        if (_socket.IsWritable) _writable.Raise();
        if (!_socket.IsReadShut || _gone is not { } gone) return;
        _gone = null;
        gone();
    }

    private string? DescribeWait()
    {
        var wait = _readable.IsWaiting ? "to read from"
            : !_writable.IsWaiting ? null
            : _socket.State == TcpState.SynSent ? "to be connected with"
            : "for room to write to";
        return wait is null ? null : $"waits {wait} {Peer}, from its port {_socket.Local.Port}";
    }

    private IOException Broken(TcpError error) =>
        new($"the stream to {Peer} has ended", new SocketException((int)SocketErrors.Of(error)));

    private static NotSupportedException Blocking(string instead) =>
        new($"synchronous calls would block the simulation's only thread: use {instead}");
}
