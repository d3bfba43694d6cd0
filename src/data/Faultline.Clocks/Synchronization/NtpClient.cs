using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;

namespace Faultline.Clocks.Synchronization;

/// <summary>A time server did not answer, or its answer cannot be used.</summary>
public sealed class NtpException : Exception
{
    /// <summary>Creates the exception.</summary>
    public NtpException()
    {
    }

    /// <summary>Creates the exception.</summary>
    /// <param name="message">The server and the problem.</param>
    public NtpException(string message) : base(message)
    {
    }

    /// <summary>Creates the exception.</summary>
    /// <param name="message">The server and the problem.</param>
    /// <param name="innerException">The cause.</param>
    public NtpException(string message, Exception innerException) : base(message, innerException)
    {
    }
}

/// <summary>Asks NTP servers for the time (RFC 5905). It never sets the machine's clock.</summary>
public static class NtpClient
{
    private const int PacketSize = 48;
    private const byte VersionFourClient = (4 << 3) | 3;
    private const int ServerMode = 4;
    private const int Unsynchronized = 3;
    private const int MaxStratum = 15;

    private static readonly DateTimeOffset Era = new(1900, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly TimeSpan ResendAfter = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Asks for the time, and computes the sample. Without an answer it asks again after 1, 2, 4, 8 s and so on (RFC 4330, section 10).
    /// </summary>
    /// <param name="server">The server's address and port, which is usually 123.</param>
    /// <param name="clock">The clock to compare. Default: the system clock.</param>
    /// <param name="timeout">The maximum time to wait for the answer. Default: 1 s.</param>
    /// <param name="cancellation">Stops the request.</param>
    /// <returns>The sample.</returns>
    /// <exception cref="NtpException">There was no answer in time, or the server refused or does not know the time.</exception>
    public static async Task<TimeSample> QueryAsync(
        IPEndPoint server, TimeProvider? clock = null, TimeSpan? timeout = null, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(server);
        clock ??= TimeProvider.System;
        using var socket = new Socket(server.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        deadline.CancelAfter(timeout ?? TimeSpan.FromSeconds(1));
        try
        {
            // A connected socket receives only from the server's address. The random numbers protect against forged answers.
            await socket.ConnectAsync(server, deadline.Token).ConfigureAwait(false);
            var requests = new Dictionary<ulong, (DateTimeOffset Sent, long At)>();
            for (var pause = ResendAfter; ; pause *= 2)
            {
                var request = new byte[PacketSize];
                request[0] = VersionFourClient;
                RandomNumberGenerator.Fill(request.AsSpan(40, 8));

                // In this order, a delay between the two readings makes the round trip seem longer, and never shorter.
                var at = clock.GetTimestamp();
                requests[BinaryPrimitives.ReadUInt64BigEndian(request.AsSpan(40))] = (clock.GetUtcNow(), at);
                await socket.SendAsync(request, deadline.Token).ConfigureAwait(false);
                using var patience = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token);
                patience.CancelAfter(pause);
                try
                {
                    return await ReceiveAsync(socket, requests, clock, server, patience.Token).ConfigureAwait(false);
                }
                catch (OperationCanceledException) when (!deadline.IsCancellationRequested)
                {
                    // The request or its answer was lost, as datagrams can be.
                }
            }
        }
        catch (OperationCanceledException error) when (!cancellation.IsCancellationRequested)
        {
            throw new NtpException($"{server} did not answer in time: check the address, and whether it serves NTP", error);
        }
        catch (SocketException error)
        {
            throw new NtpException($"{server} cannot be reached: {error.Message}", error);
        }
    }

    /// <summary>
    /// Waits for the answer to any of the requests, because a slow server may answer the first one after the second was sent.
    /// </summary>
    private static async Task<TimeSample> ReceiveAsync(
        Socket socket, Dictionary<ulong, (DateTimeOffset Sent, long At)> requests, TimeProvider clock, IPEndPoint server,
        CancellationToken cancellation)
    {
        var answer = new byte[PacketSize + 1024];
        while (true)
        {
            var length = await socket.ReceiveAsync(answer, cancellation).ConfigureAwait(false);
            var now = clock.GetTimestamp();
            if (length >= PacketSize && requests.TryGetValue(BinaryPrimitives.ReadUInt64BigEndian(answer.AsSpan(24)), out var request))
                return Read(answer, request.Sent, request.Sent + clock.GetElapsedTime(request.At, now), server);
        }
    }

    private static TimeSample Read(ReadOnlySpan<byte> answer, DateTimeOffset sent, DateTimeOffset returned, IPEndPoint server)
    {
        var (leap, mode, stratum) = (answer[0] >> 6, answer[0] & 7, answer[1]);
        if (mode != ServerMode) throw new NtpException($"{server} answered in mode {mode} instead of server mode (4)");

        // Stratum 0 means that the server refuses, with a code as the reason, or has no time source, without a code.
        var code = Encoding.ASCII.GetString(answer.Slice(12, 4)).TrimEnd('\0');
        if (stratum == 0 && code.Length > 0) throw new NtpException($"{server} refuses: {code}");
        if (leap == Unsynchronized || stratum is 0 or > MaxStratum) throw new NtpException($"{server} is not synchronised yet");
        var error = (ReadShort(answer[4..]) / 2) + ReadShort(answer[8..]);
        return TimeSample.From(sent, ReadTime(answer[32..], sent), ReadTime(answer[40..], sent), returned, error);
    }

    /// <summary>Reads seconds as 16 integer bits and 16 fractional bits.</summary>
    private static TimeSpan ReadShort(ReadOnlySpan<byte> bytes) =>
        new(BinaryPrimitives.ReadUInt32BigEndian(bytes) * TimeSpan.TicksPerSecond >> 16);

    /// <summary>
    /// Reads seconds since 1900 as 32 integer bits, which overflow in 2036, and 32 fractional bits. The nearest era is assumed.
    /// </summary>
    private static DateTimeOffset ReadTime(ReadOnlySpan<byte> bytes, DateTimeOffset near)
    {
        var seconds = BinaryPrimitives.ReadUInt32BigEndian(bytes);
        var fraction = (BinaryPrimitives.ReadUInt32BigEndian(bytes[4..]) * TimeSpan.TicksPerSecond) >> 32;
        var here = (near - Era).Ticks / TimeSpan.TicksPerSecond;
        var difference = unchecked((int)(seconds - (uint)here));
        return Era + new TimeSpan(((here + difference) * TimeSpan.TicksPerSecond) + fraction);
    }
}
