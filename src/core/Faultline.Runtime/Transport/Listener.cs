using System.Net;
using System.Net.Sockets;
using Faultline.Runtime.Security;
using Microsoft.Extensions.Logging;

namespace Faultline.Runtime.Transport;

/// <summary>Accepts connections, and finds out who is there.</summary>
/// <remarks>
/// Unauthenticated peers cost little and cannot lock anyone out: handshakes have a time limit, and if there are too many, the oldest is
/// closed, which by then is not an honest one.
/// </remarks>
internal sealed class Listener(NetworkOptions options, Traffic traffic, ILogger log) : IDisposable
{
    private readonly Lock _gate = new();
    private readonly LinkedList<Socket> _handshakes = new();
    private readonly IReadOnlyList<Socket> _sockets = ListeningSocket.OpenAll(options.Listen!);
    private readonly RefusalLog _refusals = new(log, TimeSpan.FromMinutes(1));
    private int _known;

    /// <summary>The listening address, including a port chosen by the system.</summary>
    public EndPoint Address => _sockets[0].LocalEndPoint!;

    /// <summary>Accepts until it is cancelled.</summary>
    /// <param name="read">Reads from a connection until it ends.</param>
    /// <param name="cancellation">Ends it.</param>
    public Task RunAsync(Func<SecureConnection, CancellationToken, Task> read, CancellationToken cancellation) =>
        Task.WhenAll(_sockets.Select(socket => AcceptAsync(socket, read, cancellation)));

    public void Dispose()
    {
        foreach (var socket in _sockets) socket.Dispose();
    }

    private async Task AcceptAsync(Socket listening, Func<SecureConnection, CancellationToken, Task> read, CancellationToken cancellation)
    {
        log.Listening(listening.LocalEndPoint);
        await ListeningSocket.AcceptAllAsync(listening, socket => ServeAsync(socket, read, cancellation), Refuse, cancellation)
            .ConfigureAwait(false);
    }

    private async Task ServeAsync(Socket socket, Func<SecureConnection, CancellationToken, Task> read, CancellationToken cancellation)
    {
        // Read the address now: a closed socket no longer has one.
        var address = socket.RemoteEndPoint;
        SecureConnection? connection = null;
        try
        {
            connection = await ShakeHandsAsync(Sockets.Configure(socket), cancellation).ConfigureAwait(false);
            traffic.Opened();
            log.Accepted(connection.Peer, address);
            await read(connection, cancellation).ConfigureAwait(false);
        }
        catch (Exception error) when (PeerLink.IsTheWorlds(error) || error is OperationCanceledException)
        {
            if (cancellation.IsCancellationRequested) return;
            if (connection is null) Refuse(address, error is OperationCanceledException ? "the handshake took too long" : error.Message);
            else if (error is FrameException) log.Ended(connection.Peer, error.Message);
        }
        finally
        {
            if (connection is not null)
            {
                Interlocked.Decrement(ref _known);
                traffic.Closed();
                connection.Dispose();
            }

            socket.Dispose();
        }
    }

    private async Task<SecureConnection> ShakeHandsAsync(Socket socket, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(options.HandshakeTimeout);
        var place = Begin(socket);
        try
        {
            Stream stream = new NetworkStream(socket, ownsSocket: true);
            Identity? proven = null;
            if (options.Credentials is { } credentials)
                (stream, proven) = await credentials.AcceptAsync(stream, limit.Token).ConfigureAwait(false);
            var peer = await Hello.HearAsync(stream, proven, limit.Token).ConfigureAwait(false);
            await AnswerAsync(stream, limit.Token).ConfigureAwait(false);
            return new SecureConnection(stream, peer, new Outbox(options.MaxQueuedBytes), traffic);
        }
        finally
        {
            End(place);
        }
    }

    /// <summary>Sends our identity if there is room for another connection: a peer that receives it has been accepted.</summary>
    private async Task AnswerAsync(Stream stream, CancellationToken cancellation)
    {
        var isAnswered = false;
        try
        {
            if (Interlocked.Increment(ref _known) > options.MaxConnections)
                throw new FrameException($"there are {options.MaxConnections} connections already");
            await Hello.SayAsync(stream, options.Self, cancellation).ConfigureAwait(false);
            isAnswered = true;
        }
        finally
        {
            if (!isAnswered) Interlocked.Decrement(ref _known);
        }
    }

    private LinkedListNode<Socket> Begin(Socket socket)
    {
        lock (_gate)
        {
            if (_handshakes.Count >= options.MaxHandshakes) _handshakes.First!.Value.Dispose();
            if (_handshakes.Count >= options.MaxHandshakes) _handshakes.RemoveFirst();
            return _handshakes.AddLast(socket);
        }
    }

    private void End(LinkedListNode<Socket> place)
    {
        lock (_gate)
            if (place.List is not null)
                _handshakes.Remove(place);
    }

    private void Refuse(EndPoint? address, string why)
    {
        if (address is not null) traffic.Refuse();
        _refusals.Add(address, why);
    }
}
