using Faultline.Simulation.Transport;
using Faultline.Testing.Driving;
using Faultline.Testing.Hosts;

namespace Faultline.Testing.Networks;

/// <summary>Sends and receives datagrams, which may be lost, duplicated or reordered, like UDP.</summary>
public sealed class DatagramSocket : IDisposable
{
    /// <summary>The maximum number of datagrams waiting to be received; further ones are lost.</summary>
    private const int MaxWaiting = 1024;

    /// <summary>The maximum length of a datagram, in bytes, as with UDP over IPv4.</summary>
    private const int MaxBytes = 65_507;

    private readonly HostProcess _process;
    private readonly Queue<ReceivedDatagram> _waiting = new();
    private readonly Signal _came = new();
    private bool _isClosed;

    internal DatagramSocket(HostProcess process, int port) => (_process, Port) = (process, port);

    /// <summary>The port.</summary>
    public int Port { get; }

    internal bool IsWaiting => _came.IsWaiting;

    /// <summary>Called whenever a datagram has arrived.</summary>
    internal Action? Changed { get; set; }

    /// <summary>The next datagram; null if none has come.</summary>
    internal ReceivedDatagram? Next => _waiting.TryPeek(out var next) ? next : null;

    /// <summary>Sends a datagram. There is no confirmation that it arrives.</summary>
    /// <param name="host">Name of the receiving host.</param>
    /// <param name="port">Its port.</param>
    /// <param name="bytes">Data to send; it is copied.</param>
    /// <exception cref="System.Net.Sockets.SocketException">There is no such host.</exception>
    public void Send(string host, int port, ReadOnlySpan<byte> bytes)
    {
        Driver.MustBeHere();
        var (peer, address) = _process.Network.Resolve(host)[0];
        Send(peer, address with { Port = port }, bytes);
    }

    internal void Send(NodeId host, Endpoint address, ReadOnlySpan<byte> bytes)
    {
        ObjectDisposedException.ThrowIf(_isClosed, this);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(bytes.Length, MaxBytes);
        _process.Network.Send(host, address, Port, bytes);
    }

    /// <summary>Receives the next datagram. Only one call at a time.</summary>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>The datagram.</returns>
    public async ValueTask<ReceivedDatagram> ReceiveAsync(CancellationToken cancellation = default)
    {
        Driver.MustBeHere();
        while (_waiting.Count == 0)
        {
            ObjectDisposedException.ThrowIf(_isClosed, this);
            await _came.WaitAsync(cancellation).ConfigureAwait(false);
        }

        return _waiting.Dequeue();
    }

    /// <summary>Closes it.</summary>
    public void Dispose()
    {
        Driver.MustBeHere();
        _isClosed = true;
        _process.Network.Forget(this);
        _came.Raise();
    }

    /// <summary>Forgets the next datagram.</summary>
    internal void Discard() => _waiting.Dequeue();

    internal void Receive(NodeId from, Datagram datagram)
    {
        if (_waiting.Count >= MaxWaiting) return;
        _waiting.Enqueue(new ReceivedDatagram(_process.Network.NameOf(from), datagram.FromPort, datagram.Bytes) { Sender = from });
        _came.Raise();
        Changed?.Invoke();
    }
}

/// <summary>A datagram that has come.</summary>
/// <param name="Host">The sender's name.</param>
/// <param name="Port">The sender's port.</param>
/// <param name="Bytes">The payload.</param>
public readonly record struct ReceivedDatagram(string Host, int Port, ReadOnlyMemory<byte> Bytes)
{
    /// <summary>The sender, whose name may belong to another host by now.</summary>
    internal NodeId Sender { get; init; }
}
