using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Faultline.Clocks.Synchronization;

namespace Faultline.Ids.Tests.Clocks;

/// <summary>The client with a server whose responses the test defines.</summary>
public sealed class NtpClientTests : IAsyncDisposable
{
    private readonly Socket _server = new(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
    private readonly CancellationTokenSource _ended = new();
    private Task _serving = Task.CompletedTask;

    public NtpClientTests() => _server.Bind(new IPEndPoint(IPAddress.Loopback, 0));

    public async ValueTask DisposeAsync()
    {
        await _ended.CancelAsync();
        await _serving;
        _server.Dispose();
        _ended.Dispose();
    }

    [Fact]
    public async Task An_answer_becomes_a_sample_and_a_forged_one_is_ignored()
    {
        _serving = ServeAsync(static answer => answer[24]++, static _ => { });

        var sample = await QueryAsync();

        Assert.InRange(sample.Offset.TotalHours, 0.99, 1.01);
        Assert.InRange(sample.Error.TotalSeconds, 1.5, 60);
    }

    [Fact]
    public async Task The_error_bound_holds_wherever_the_thread_is_held_up()
    {
        var machine = new HeldUp();
        _serving = ServeAsync(answer =>
        {
            // The server is exact, and stamps whole seconds.
            answer.AsSpan(4, 8).Clear();
            var seconds = (ulong)(machine.Truth - new DateTimeOffset(1900, 1, 1, 0, 0, 0, TimeSpan.Zero)).TotalSeconds << 32;
            BinaryPrimitives.WriteUInt64BigEndian(answer.AsSpan(32), seconds);
            BinaryPrimitives.WriteUInt64BigEndian(answer.AsSpan(40), seconds);
        });

        for (var reading = 0; reading < 20; reading++)
        {
            var clock = new DisciplinedClock(machine);
            var synchronizer = new TimeSynchronizer(clock, servers: 1);
            machine.ReadingsLeft = reading;

            synchronizer.Add(0, await NtpClient.QueryAsync((IPEndPoint)_server.LocalEndPoint!, clock, TimeSpan.FromMinutes(1), _ended.Token));
            synchronizer.Update();

            machine.ReadingsLeft = -1;
            Assert.InRange((clock.GetUtcNow() - machine.Truth).Duration(), TimeSpan.Zero, synchronizer.Error);
        }
    }

    [Fact, Slow]
    public async Task A_lost_request_is_sent_again()
    {
        var query = QueryAsync();
        await ReceiveAsync();
        _serving = ServeAsync(static _ => { });

        var sample = await query;

        Assert.InRange(sample.Offset.TotalHours, 0.99, 1.01);
    }

    [Theory]
    [InlineData(1, 0, "refuses: RATE")]
    [InlineData(0, 0b11_100_100, "is not synchronised yet")]
    [InlineData(0, 0b00_100_011, "answered in mode 3")]
    public async Task An_answer_without_a_time_is_refused(int place, int value, string reason)
    {
        _serving = ServeAsync(answer =>
        {
            answer[place] = (byte)value;
            "RATE"u8.CopyTo(answer.AsSpan(12));
        });

        var error = await Assert.ThrowsAsync<NtpException>(QueryAsync);

        Assert.Contains(reason, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Silence_ends_after_the_timeout()
    {
        var error = await Assert.ThrowsAsync<NtpException>(() => NtpClient.QueryAsync(
            (IPEndPoint)_server.LocalEndPoint!, timeout: TimeSpan.FromMilliseconds(50), cancellation: TestContext.Current.CancellationToken));

        Assert.Contains("did not answer in time", error.Message, StringComparison.Ordinal);
    }

    /// <summary>After 0, 1 and 3 s, and not each second. On a busy machine there may be fewer.</summary>
    [Fact, Slow]
    public async Task A_silent_server_is_asked_less_and_less_often()
    {
        await Assert.ThrowsAsync<NtpException>(() => NtpClient.QueryAsync(
            (IPEndPoint)_server.LocalEndPoint!, timeout: TimeSpan.FromSeconds(3.9), cancellation: TestContext.Current.CancellationToken));

        var requests = 0;
        for (; _server.Available > 0; requests++) await ReceiveAsync();
        Assert.InRange(requests, 1, 3);
    }

    private Task<TimeSample> QueryAsync() => NtpClient.QueryAsync(
        (IPEndPoint)_server.LocalEndPoint!, timeout: TimeSpan.FromMinutes(1), cancellation: TestContext.Current.CancellationToken);

    /// <summary>Answers every request several times, until the test ends. The server is an hour ahead and wrong by 1.5 s.</summary>
    private async Task ServeAsync(params Action<byte[]>[] changes)
    {
        try
        {
            while (true)
            {
                var (request, from) = await ReceiveAsync();
                foreach (var change in changes)
                {
                    var answer = AnswerTo(request);
                    change(answer);
                    await _server.SendToAsync(answer, from, _ended.Token);
                }
            }
        }
        catch (OperationCanceledException) when (_ended.IsCancellationRequested)
        {
        }
    }

    private async Task<(byte[] Request, EndPoint From)> ReceiveAsync()
    {
        var request = new byte[48];
        var received = await _server.ReceiveFromAsync(request, new IPEndPoint(IPAddress.Any, 0), _ended.Token);
        return (request, received.RemoteEndPoint);
    }

    private static byte[] AnswerTo(byte[] request)
    {
        var answer = new byte[48];
        (answer[0], answer[1]) = (0b00_100_100, 2);
        BinaryPrimitives.WriteUInt32BigEndian(answer.AsSpan(4), 1 << 16);
        BinaryPrimitives.WriteUInt32BigEndian(answer.AsSpan(8), 1 << 16);
        request.AsSpan(40, 8).CopyTo(answer.AsSpan(24));
        var time = TimeProvider.System.GetUtcNow().AddHours(1) - new DateTimeOffset(1900, 1, 1, 0, 0, 0, TimeSpan.Zero);
        foreach (var place in (int[])[32, 40])
        {
            BinaryPrimitives.WriteUInt32BigEndian(answer.AsSpan(place), (uint)(long)time.TotalSeconds);
            BinaryPrimitives.WriteUInt32BigEndian(answer.AsSpan(place + 4), (uint)((time.TotalSeconds % 1) * uint.MaxValue));
        }

        return answer;
    }

    /// <summary>A machine whose clock is seven seconds behind, and on which time passes only before one reading of it.</summary>
    private sealed class HeldUp : TimeProvider
    {
        public DateTimeOffset Truth { get; private set; } = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

        public int ReadingsLeft { get; set; } = -1;

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override DateTimeOffset GetUtcNow() => Read().AddSeconds(-7);

        public override long GetTimestamp() => Read().UtcTicks;

        private DateTimeOffset Read() => ReadingsLeft-- == 0 ? Truth = Truth.AddSeconds(2) : Truth;
    }
}
