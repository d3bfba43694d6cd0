using Faultline.Internet.Arena.Wire;
using Faultline.Model.Randomness;

namespace Faultline.Internet.Tests.Arena;

/// <summary>A session over datagrams that are lost, duplicated and reordered.</summary>
public sealed class ChannelTests
{
    private static readonly long Tick = TimeSpan.FromSeconds(1).Ticks / 64;

    [Theory, Slow]
    [InlineData(0, 1)]
    [InlineData(30, 2)]
    [InlineData(70, 3)]
    public void Reliable_messages_arrive_once_and_in_order(int lossPercent, ulong seed)
    {
        var random = new Prng(seed);
        var (one, other) = (new Link(1, random, lossPercent), new Link(1, random, lossPercent));
        List<byte[]> sent = [], got = [];
        var now = 0L;
        for (var tick = 0; tick < 70_000 && (tick < 66_000 || one.Channel.Waiting > 0); tick++, now += Tick)
        {
            // Packet numbers wrap around at 65,536, and the last messages follow after that.
            if (tick % 997 == 0 || tick is > 65_500 and < 65_550)
            {
                sent.Add([.. Enumerable.Range(0, random.Below(300)).Select(_ => (byte)random.Below(256))]);
                one.Channel.Send(sent[^1]);
            }

            other.Take(one.Write(now), now, got);
            one.Take(other.Write(now), now, []);
        }

        Assert.Equal(sent, got);
        Assert.Equal(0, one.Channel.Waiting);
        Assert.InRange(one.Channel.LossPerMillion, lossPercent * 5_000, 200_000 + (lossPercent * 12_000));
    }

    [Fact]
    public void The_round_trip_is_measured()
    {
        var (one, other) = (new Channel(1), new Channel(1));
        for (var tick = 0; tick < 200; tick++)
        {
            var now = tick * Tick;
            Pass(one, other, now, now + (3 * Tick));
            Pass(other, one, now + (3 * Tick), now + (6 * Tick));
        }

        Assert.Equal(6 * Tick, one.RoundTrip);
        Assert.Equal(0, one.LossPerMillion);

        static void Pass(Channel from, Channel to, long sentAt, long now)
        {
            var output = new BitWriter(new byte[Packets.MaxBytes]);
            from.Write(ref output, sentAt);
            var input = new BitReader(output.ToArray());
            Packets.ReadKind(ref input);
            Packets.ReadSession(ref input);
            Assert.True(to.TryRead(ref input, now, []));
        }
    }

    /// <summary>Only the lowest bits of numbers are sent, so each packet can be far ahead of the one before it.</summary>
    [Fact]
    public void Numbers_that_run_ahead_do_not_overflow()
    {
        const int step = 32_767, packets = 70_000;
        var channel = new Channel(1);
        var read = 0;
        for (var i = 1; i <= packets; i++)
        {
            var output = new BitWriter(new byte[Packets.MaxBytes]);
            output.Write(unchecked((i * step) & 0xFFFF), Wrapped.Bits);
            output.Write(0, Wrapped.Bits);
            output.Write(0, 32);
            output.Write(false);
            var input = new BitReader(output.ToArray());
            if (channel.TryRead(ref input, 0, [])) read++;
        }

        Assert.InRange(read, 65_000, packets - 1);
    }

    /// <summary>A channel, and its packets in transit.</summary>
    private sealed class Link(uint session, Prng random, int lossPercent)
    {
        private readonly List<(long At, byte[] Packet)> _under = [];

        public Channel Channel { get; } = new(session);

        public List<byte[]> Write(long now)
        {
            var output = new BitWriter(new byte[Packets.MaxBytes]);
            Channel.Write(ref output, now);
            if (random.Below(100) >= lossPercent)
                for (var copy = random.Below(10) == 0 ? 2 : 1; copy > 0; copy--)
                    _under.Add((now + random.Below(5 * (int)Tick), output.ToArray()));
            List<byte[]> due = [.. _under.Where(packet => packet.At <= now).Select(static packet => packet.Packet)];
            _under.RemoveAll(packet => packet.At <= now);
            return due;
        }

        public void Take(List<byte[]> packets, long now, List<byte[]> messages)
        {
            foreach (var packet in packets)
            {
                var input = new BitReader(packet);
                Packets.ReadKind(ref input);
                Packets.ReadSession(ref input);
                Channel.TryRead(ref input, now, messages);
            }
        }
    }
}
