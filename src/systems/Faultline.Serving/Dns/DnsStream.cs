using System.Buffers.Binary;
using System.Net.Sockets;
using System.Threading.Channels;
using Faultline.Internet.Dns.Wire;

namespace Faultline.Serving.Dns;

/// <summary>Messages over a TCP connection, each after its length. Long transfers take several.</summary>
internal sealed class DnsStream : IAsyncDisposable
{
    /// <summary>The time limit for an idle connection and for an answer.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    /// <summary>The maximum number of answers waiting for a client that does not read them.</summary>
    private const int MaxWaiting = 1000;

    /// <summary>About the most that goes into one message.</summary>
    private const int MaxPart = 60_000;

    private readonly NetworkStream _stream;
    private readonly Channel<DnsMessage> _outgoing = Channel.CreateBounded<DnsMessage>(MaxWaiting);
    private readonly Task _writing;

    public DnsStream(Socket socket)
    {
        _stream = new NetworkStream(socket, ownsSocket: true);
        _writing = WriteAsync();
    }

    /// <summary>Sends a message, unless the other end has stopped reading.</summary>
    public void Send(DnsMessage message)
    {
        if (!_outgoing.Writer.TryWrite(message)) _outgoing.Writer.TryComplete();
    }

    /// <summary>Reads a message; null at the end of the connection, or if it is none.</summary>
    public async Task<DnsMessage?> ReadAsync(CancellationToken cancellation)
    {
        var length = new byte[sizeof(ushort)];
        var read = await _stream.ReadAtLeastAsync(length, length.Length, throwOnEndOfStream: false, cancellation).ConfigureAwait(false);
        if (read < length.Length) return null;
        var bytes = new byte[BinaryPrimitives.ReadUInt16BigEndian(length)];
        await _stream.ReadExactlyAsync(bytes, cancellation).ConfigureAwait(false);
        return DnsWire.TryRead(bytes, out var message) ? message : null;
    }

    /// <summary>Reads an answer. A transfer may take several messages: it ends with the record that it began with.</summary>
    public async Task<DnsMessage?> ReadTransferAsync(CancellationToken cancellation)
    {
        var whole = await ReadAsync(cancellation).ConfigureAwait(false);
        if (whole?.Question?.Type is not (DnsType.Axfr or DnsType.Ixfr)) return whole;
        var records = new List<DnsRecord>(whole.Answers);
        while (records.Count > 1 && records[^1] != records[0])
        {
            if (await ReadAsync(cancellation).ConfigureAwait(false) is not { Answers.Length: > 0 } more) return null;
            records.AddRange(more.Answers);
        }

        return whole with { Answers = [.. records] };
    }

    public async ValueTask DisposeAsync()
    {
        _outgoing.Writer.TryComplete();
        await _writing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _stream.DisposeAsync().ConfigureAwait(false);
    }

    private static IEnumerable<DnsMessage> Split(DnsMessage message)
    {
        if (message.MaxLength <= MaxPart)
        {
            yield return message;
            yield break;
        }

        for (var from = 0; from < message.Answers.Length;)
        {
            var (to, length) = (from, 0);
            while (to < message.Answers.Length && (to == from || length + message.Answers[to].MaxLength <= MaxPart))
                length += message.Answers[to++].MaxLength;

            // The last record alone tells the receiver that this is the end.
            yield return message with { Answers = message.Answers[from..to] };
            from = to;
        }
    }

    private static byte[] Encode(DnsMessage message)
    {
        var bytes = new byte[sizeof(ushort) + Math.Min(message.MaxLength, ushort.MaxValue)];

        // So many answers to a query can only be a mistake: send none of them.
        if (!DnsWire.TryWrite(message, bytes.AsSpan(sizeof(ushort)), out var length))
            DnsWire.TryWrite(message with { Code = DnsCode.ServFail, Answers = [] }, bytes.AsSpan(sizeof(ushort)), out length);
        BinaryPrimitives.WriteUInt16BigEndian(bytes, (ushort)length);
        return bytes[..(sizeof(ushort) + length)];
    }

    /// <summary>Messages are encoded only when it is their turn: waiting transfers share the records of their zone.</summary>
    private async Task WriteAsync()
    {
        await foreach (var message in _outgoing.Reader.ReadAllAsync().ConfigureAwait(false))
        {
            foreach (var part in message.Question?.Type is DnsType.Axfr or DnsType.Ixfr ? Split(message) : [message])
            {
                using var patience = new CancellationTokenSource(Patience);
                await _stream.WriteAsync(Encode(part), patience.Token).ConfigureAwait(false);
            }
        }
    }
}
