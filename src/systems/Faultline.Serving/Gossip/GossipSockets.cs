using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Faultline.Internet.Gossip.Wire;
using Faultline.Runtime.Hosting;

namespace Faultline.Serving.Gossip;

/// <summary>The sockets of one member: UDP for packets, and TCP for comparisons of everything.</summary>
/// <param name="self">The node.</param>
/// <param name="names">The names and addresses of all members.</param>
/// <param name="report">Tells the user why a program cannot join.</param>
/// <exception cref="Runtime.SetupException">The port is in use.</exception>
internal sealed class GossipSockets(NodeId self, ServedNames names, Action<string> report) : IServedNetwork
{
    private const int MaxStream = 16 << 20;
    private const int MaxCallers = 100;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly TwinPort _port = TwinPort.Open([AddressOf(names, self).Address], names.AddressOf(self).Port, MaxCallers)[0];
    private readonly CancellationTokenSource _stop = new();

    /// <summary>The connections of other programs that wait for an answer.</summary>
    private readonly ConcurrentDictionary<NodeId, TaskCompletionSource<Sync>> _callers = [];

    private NodeLoop? _loop;

    public static IPEndPoint AddressOf(MemberNames names, NodeId node)
    {
        var (address, port) = names.AddressOf(node);
        Span<byte> bytes = stackalloc byte[sizeof(uint)];
        BinaryPrimitives.WriteUInt32BigEndian(bytes, address);
        return new IPEndPoint(new IPAddress(bytes), port);
    }

    public void Start(NodeLoop loop)
    {
        _loop = loop;
        _port.Datagrams.Start($"{self} packets", Take);
        _port.Connections.Start(AnswerAsync);
    }

    public void Send(NodeId from, NodeId to, Message message)
    {
        if (message is Sync sync)
        {
            if (_callers.TryRemove(to, out var caller)) caller.TrySetResult(sync);
            else _ = CallAsync(to, sync);
            return;
        }

        var bytes = ServedNames.BufferFor((GossipMessage)message);
        var length = GossipWire.Write((GossipMessage)message, bytes, names);
        _port.Datagrams.Send(bytes.AsSpan(0, length), AddressOf(names, to));
    }

    public void Dispose()
    {
        _stop.Cancel();
        _port.Dispose();
    }

    private void Take(ReadOnlySpan<byte> bytes, IPEndPoint sender)
    {
        var from = names.At(sender);
        if (!_loop!.IsFull() && GossipWire.Read(bytes, names) is { } message) _loop!.Deliver(from, self, message);
    }

    /// <summary>Takes a comparison. Other programs wait for the answer on the same connection.</summary>
    private async Task AnswerAsync(Socket socket)
    {
        var from = names.At((IPEndPoint)socket.RemoteEndPoint!);
        try
        {
            using var patience = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
            patience.CancelAfter(Patience);
            await using var stream = new NetworkStream(socket);
            using var memory = new ConnectionMemory();
            if (await ReadAsync(stream, memory, patience.Token).ConfigureAwait(false) is not { } sync) return;
            if (MemberNames.IsOurs(from))
            {
                _loop!.Deliver(from, self, sync);
                return;
            }

            var answer = _callers[from] = new TaskCompletionSource<Sync>(TaskCreationOptions.RunContinuationsAsynchronously);
            _loop!.Deliver(from, self, sync);
            var whole = await answer.Task.WaitAsync(patience.Token).ConfigureAwait(false);
            await WriteAsync(stream, memory, whole, isForOurs: false, patience.Token).ConfigureAwait(false);
        }
        finally
        {
            _callers.TryRemove(from, out _);
        }
    }

    /// <summary>Sends a comparison. Other programs answer on the same connection with their whole state.</summary>
    private async Task CallAsync(NodeId to, Sync sync)
    {
        try
        {
            using var patience = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
            patience.CancelAfter(Patience);
            using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            socket.Bind(new IPEndPoint(_port.Datagrams.Address.Address, 0));
            await socket.ConnectAsync(AddressOf(names, to), patience.Token).ConfigureAwait(false);
            await using var stream = new NetworkStream(socket);
            using var memory = new ConnectionMemory();
            var isOurs = MemberNames.IsOurs(to);
            await WriteAsync(stream, memory, sync, isOurs, patience.Token).ConfigureAwait(false);
            if (isOurs || await ReadAsync(stream, memory, patience.Token).ConfigureAwait(false) is not { } answer) return;
            if (sync.Step == SyncStep.Offer) _loop!.Deliver(to, self, answer with { Step = SyncStep.Answer });
        }
        catch (Exception error) when (error is SocketException or IOException or OperationCanceledException or ObjectDisposedException)
        {
            // As if it had been lost: there will be another one.
        }
    }

    private async Task WriteAsync(
        NetworkStream stream, ConnectionMemory memory, Sync sync, bool isForOurs, CancellationToken cancellation)
    {
        var bytes = ServedNames.BufferFor(sync);
        if (!memory.TryAdd(bytes.Length)) return;
        var length = isForOurs ? GossipWire.Write(sync, bytes, names) : GossipWire.WriteForOthers(sync, bytes, names);
        await stream.WriteAsync(bytes.AsMemory(0, length), cancellation).ConfigureAwait(false);
    }

    /// <summary>Reads a comparison; null if it is none, or if there is no memory for it.</summary>
    private async Task<Sync?> ReadAsync(NetworkStream stream, ConnectionMemory memory, CancellationToken cancellation)
    {
        var (buffer, message) = (new byte[4096], new StreamedMessage());
        for (var length = 0; length < MaxStream;)
        {
            if (length == buffer.Length)
            {
                if (!memory.TryAdd(length)) return null;
                Array.Resize(ref buffer, 2 * length);
            }

            var read = await stream.ReadAsync(buffer.AsMemory(length), cancellation).ConfigureAwait(false);
            if (read == 0) return null;
            length += read;
            if (GossipWire.ObstacleIn(buffer[0]) is { } obstacle)
            {
                report($"{stream.Socket.RemoteEndPoint} cannot join: {obstacle}");
                return null;
            }

            if (message.IsWhole(buffer.AsSpan(0, length))) return GossipWire.Read(buffer.AsSpan(0, length), names) as Sync;
        }

        return null;
    }
}
