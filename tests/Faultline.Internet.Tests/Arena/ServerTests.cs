using Faultline.Internet.Arena;
using Faultline.Internet.Arena.Rules;
using Faultline.Internet.Arena.Servers;
using Faultline.Internet.Arena.Wire;
using Faultline.Model.Clocks;
using Faultline.Model.Nodes;
using Faultline.Model.Randomness;
using Faultline.Model.Systems;

namespace Faultline.Internet.Tests.Arena;

/// <summary>How the server processes packets of players, and the snapshots that it sends.</summary>
public sealed class ServerTests
{
    private const int Players = 64;

    /// <summary>Player 0 is dead, and goes on watching from where it fell.</summary>
    [Fact]
    public void Each_snapshot_has_news_of_every_other_player()
    {
        var briefing = new Briefing(new ArenaSettings(new SystemOptions(ArenaSettings.Options)), 0, Players);
        var (states, bodies, baseline) = (new PlayerState[Players], new Body[Players], default(View));
        for (var tick = 3; tick <= 30; tick += 3)
        {
            for (var place = 1; place < Players; place++) bodies[place] = new Body(tick, place, 0, true, tick);
            baseline = briefing.Next(tick, baseline, states, bodies);
            Assert.Equal(bodies, baseline.Bodies);
        }
    }

    /// <summary>The rate is halved, and restored when the link is good again: after a longer wait each time if that was too early.</summary>
    [Fact]
    public void A_bad_link_gets_fewer_snapshots()
    {
        var (congestion, good, bad) = (new Congestion(), Channel(3), Channel(40));
        var tick = 0;
        Adapt(good, 5);
        Assert.Equal(1, congestion.Factor);

        Adapt(bad, 5);
        Assert.Equal(2, congestion.Factor);

        Adapt(good, 60);
        Assert.Equal(1, congestion.Factor);

        void Adapt(Channel channel, int seconds)
        {
            for (var end = tick + (seconds * ArenaRules.Rate); tick < end; tick++) congestion.Adapt(channel, tick);
        }
    }

    [Fact]
    public void Nobody_moves_faster_than_time()
    {
        var seat = new Seat(NodeId.Node(2));
        Assert.NotNull(seat.Open(seat.Greet(1, static () => 7), 0, out _));
        var executed = 0;
        for (var tick = 0; tick < 1_000; tick++)
        {
            // The client sends three commands per tick.
            Command[] commands = [.. Enumerable.Range(seat.Executed + 1, Math.Min(63, (3 * tick) - seat.Executed + 1)).Select(Run)];
            seat.Take(new InputReport(null, 0, commands));
            for (var count = seat.Allow(isBounded: true, dropped: 0); count > 0 && seat.TryNext(out _); count--) executed++;
        }

        Assert.InRange(executed, 990, 1_001);

        static Command Run(int number) => new(number, 1, 0, 0, false, 0);
    }

    /// <summary>After half a second without packets, the player's delayed commands are executed.</summary>
    [Fact]
    public void What_was_late_is_made_up_for()
    {
        var seat = new Seat(NodeId.Node(2));
        Assert.NotNull(seat.Open(seat.Greet(1, static () => 7), 0, out _));
        for (var tick = 1; tick <= 100; tick++)
        {
            if (tick > 32)
                seat.Take(new InputReport(null, 0, [.. Enumerable.Range(seat.Executed + 1, tick - seat.Executed).Select(static number => new Command(number, 1, 0, 0, false, 0))]));
            for (var count = seat.Allow(isBounded: true, dropped: 0); count > 0 && seat.TryNext(out _); count--)
            {
            }
        }

        Assert.InRange(seat.Executed, 94, 100);
    }

    /// <summary>Any bytes can come from a player's address, even within the session.</summary>
    [Fact]
    public void No_packet_ends_the_server()
    {
        var (server, context, random) = (CreateServer(), new NodeContext(NodeId.Node(1), new Prng(5)) { Clock = new LocalClock(0, 0) }, new Prng(4));
        server.OnStart(context);
        var session = Greet(server, context, NodeId.Node(2));
        for (var i = 1; i < 50_000; i++)
        {
            var output = new BitWriter(new byte[Packets.MaxBytes]);
            if (random.Below(10) > 0)
            {
                Packets.WriteData(ref output, session);
                output.Write(i, 16);
                output.Write(0, 16);
                output.Write(0, 32);
                if (random.Below(2) == 0) output.Write(false);
            }

            for (var length = random.Below(100); length > 0; length--) output.Write(random.Below(256), 8);
            server.OnMessage(context, NodeId.Node(2), new ArenaPacket(output.ToArray()));
            context.Clear();
            if (i % 8 != 0) continue;
            context.Clock = new LocalClock(0, i / 8 * TickClock.Length);
            server.OnTimer(context, default);
            context.Clear();
        }
    }

    /// <summary>Each name goes to all others reliably, and a session with too many parts in its queue ends.</summary>
    [Fact]
    public void Nobody_can_disconnect_others_with_a_flood_of_names()
    {
        var (server, context) = (CreateServer(), new NodeContext(NodeId.Node(1), new Prng(5)) { Clock = new LocalClock(0, 0) });
        server.OnStart(context);
        var (noisy, quiet) = (Greet(server, context, NodeId.Node(2)), Greet(server, context, NodeId.Node(3)));
        server.OnMessage(context, NodeId.Node(3), PacketWith(quiet, 1, []));
        for (var number = 1; number <= 2_000; number++)
            server.OnMessage(context, NodeId.Node(2), PacketWith(noisy, number, Notices.Write(new NameNotice(0, $"N{number}"))));
        context.Clock = new LocalClock(0, 2 * TickClock.Length);
        server.OnTimer(context, default);
        context.Clear();

        server.OnMessage(context, NodeId.Node(3), PacketWith(quiet, 2, []));

        // It would say that it does not know the session.
        Assert.Empty(context.Effects.ToArray());
    }

    private static ServerNode CreateServer() =>
        new(new ArenaSettings(new SystemOptions(ArenaSettings.Options)), [NodeId.Node(2), NodeId.Node(3)]);

    private static uint Greet(ServerNode server, NodeContext context, NodeId player)
    {
        server.OnMessage(context, player, new ArenaPacket(Packets.Hello(1)));
        var input = new BitReader(Assert.IsType<ArenaPacket>(context.Effects[^1].Payload).Bytes.Span);
        Packets.ReadKind(ref input);
        return Packets.ReadWelcome(ref input)!.Value.Session;
    }

    /// <summary>A packet with a reliable message of one part, or with none.</summary>
    private static ArenaPacket PacketWith(uint session, int number, byte[] message)
    {
        var output = new BitWriter(new byte[Packets.MaxBytes]);
        Packets.WriteData(ref output, session);
        output.Write(number, Wrapped.Bits);
        output.Write(0, Wrapped.Bits);
        output.Write(0, 32);
        if (output.Write(message.Length > 0))
        {
            output.Write(number, Wrapped.Bits);
            output.Write(true);
            output.Write(message.Length, 7);
            output.Write(message);
            output.Write(false);
        }

        return new ArenaPacket(output.ToArray());
    }

    /// <summary>Creates a channel with a round trip of a number of ticks.</summary>
    private static Channel Channel(int ticks)
    {
        var (one, other) = (new Channel(1), new Channel(1));
        for (var i = 0; i < 200; i++)
        {
            Pass(one, other, i * TickClock.Length);
            Pass(other, one, (i + ticks) * TickClock.Length);
        }

        return one;

        static void Pass(Channel from, Channel to, long now)
        {
            var output = new BitWriter(new byte[Packets.MaxBytes]);
            from.Write(ref output, now);
            var input = new BitReader(output.ToArray());
            Packets.ReadKind(ref input);
            Packets.ReadSession(ref input);
            to.TryRead(ref input, now, []);
        }
    }
}
