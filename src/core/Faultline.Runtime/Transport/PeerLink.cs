using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using Faultline.Runtime.Security;
using Microsoft.Extensions.Logging;

namespace Faultline.Runtime.Transport;

/// <summary>The connection that this process opens to one node, opened again whenever it ends.</summary>
internal sealed class PeerLink(NodeId peer, EndPoint address, NetworkOptions options, Traffic traffic, ILogger log) : IDisposable
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(1);

    private readonly Outbox _outbox = new(options.MaxQueuedBytes);
    private readonly CancellationTokenSource _closed = new();
    private volatile SecureConnection? _connection;
    private volatile string? _trouble;

    /// <summary>The reason why there is no connection; null while there is one, or before the first attempt has ended.</summary>
    public string? Trouble => _trouble;

    /// <summary>The address at which the node listens.</summary>
    public EndPoint Address => address;

    public bool IsOpen => _connection is not null;

    /// <summary>Adds a frame to the queue.</summary>
    /// <returns>Whether there was room.</returns>
    public bool TrySend(NodeId from, ReadOnlySpan<byte> message) => _outbox.TryAdd(from, peer, message);

    /// <summary>Sends the queued frames, if the connection is open.</summary>
    public void Flush() => _connection?.Flush();

    /// <summary>Ends the connection, because the node is no member any more or has another address.</summary>
    public void Close() => _closed.Cancel();

    public void Dispose() => _closed.Dispose();

    /// <summary>Keeps the connection open until it is cancelled or closed.</summary>
    /// <param name="read">Reads from a connection until it ends.</param>
    /// <param name="stop">Ends it.</param>
    public async Task RunAsync(Func<SecureConnection, CancellationToken, Task> read, CancellationToken stop)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, _closed.Token);
        var cancellation = either.Token;
        var pause = FirstPause;
        while (!cancellation.IsCancellationRequested)
        {
            try
            {
                using var connection = await OpenAsync(cancellation).ConfigureAwait(false);
                pause = FirstPause;
                _trouble = null;
                log.Connected(peer, address);
                traffic.Opened();
                _connection = connection;
                try
                {
                    connection.Flush();
                    await read(connection, cancellation).ConfigureAwait(false);
                }
                finally
                {
                    _connection = null;
                    traffic.Closed();
                }
            }
            catch (Exception error) when (IsTheWorlds(error) || error is OperationCanceledException)
            {
                if (cancellation.IsCancellationRequested) return;

                // The same trouble again and again is told once.
                if (_trouble != error.Message) log.NotConnected(peer, address, error.Message);
                _trouble = error.Message;
            }

            // Messages queued before the pause are outdated.
            _outbox.Clear();
            await Task.Delay(pause, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            pause = pause + pause < MaxPause ? pause + pause : MaxPause;
        }
    }

    /// <summary>Whether an exception is the network's or the other end's doing.</summary>
    internal static bool IsTheWorlds(Exception error) =>
        error is IOException or SocketException or AuthenticationException or ObjectDisposedException;

    private async Task<SecureConnection> OpenAsync(CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(options.HandshakeTimeout);
        try
        {
            var identity = Identity.From(peer);
            var stream = await Hello.ConnectAsync(address, options.Self, identity, options.Credentials, limit.Token).ConfigureAwait(false);
            return new SecureConnection(stream, identity, _outbox, traffic);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new IOException($"no answer within {options.HandshakeTimeout.TotalSeconds:0.#} s");
        }
    }
}
