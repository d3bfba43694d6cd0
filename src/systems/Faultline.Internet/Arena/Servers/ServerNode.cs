using Faultline.Internet.Arena.Rules;
using Faultline.Internet.Arena.Wire;

namespace Faultline.Internet.Arena.Servers;

/// <summary>The authoritative server. It executes one command of each player in each tick.</summary>
/// <param name="settings">The options.</param>
/// <param name="players">The nodes that can play.</param>
/// <param name="witness">The observer of the server's decisions; null for none.</param>
internal sealed class ServerNode(ArenaSettings settings, IReadOnlyList<NodeId> players, IServerWitness? witness = null) : Node
{
    /// <summary>
    /// The number of queued message parts above which shot results are omitted: a cheat can shoot faster than results can be sent.
    /// </summary>
    private const int ManyParts = 64;

    private const int MaxParts = 1_024;

    private static readonly TimerKind Tick = new("tick");
    private static readonly long LongestSilence = TimeSpan.FromSeconds(10).Ticks;
    private static readonly byte[] Map = Notices.Write(new MapNotice(ArenaRules.Walls));

    private readonly Seat[] _seats = [.. players.Select(static player => new Seat(player))];
    private readonly Briefing[] _briefings =
        [.. players.Select((_, place) => new Briefing(settings, place, players.Count))];
    private readonly PlayerState[][] _history = [.. Enumerable.Range(0, 2 * Rewind.Max).Select(_ => new PlayerState[players.Count])];
    private readonly Body[] _bodies = new Body[players.Count];
    private readonly List<byte[]> _messages = [];
    private readonly byte[] _buffer = new byte[Packets.MaxBytes];
    private TickClock _clock = new(0);
    private int _now;
    private int _checkedAt;
    private long _bytes;

    /// <summary>Whether the server uses lag compensation.</summary>
    public bool Compensates { get; set; } = settings.Compensates;

    /// <summary>The states of all players in this tick.</summary>
    private PlayerState[] States => _history[_now % _history.Length];

    /// <summary>Gets a player's position; null if it is dead.</summary>
    public Spot? SpotOf(int place) => States[place].Self is { IsAlive: true } self ? self.Spot : null;

    /// <remarks>Players change only with the ticks.</remarks>
    public override void CheckInvariants()
    {
        if (_checkedAt == _now) return;
        _checkedAt = _now;
        for (var place = 0; place < _seats.Length; place++)
        {
            _seats[place].CheckInvariants();
            var self = States[place].Self;
            Invariant.Holds(
                self is { Health: >= 0 and <= ArenaRules.FullHealth, Reload: >= 0 and <= ArenaRules.Reload },
                $"health and reloading keep to the rules: player {place} has {self.Health} and {self.Reload}");
            Invariant.Holds(!self.IsAlive || ArenaRules.IsFree(self.Spot), $"nobody stands in a wall: player {place} does, at {self.Spot}");
        }
    }

    public override void OnStart(NodeContext context)
    {
        _clock = new TickClock(context.Clock.GetTimestamp());
        context.SetTimer(Tick, new TimeSpan(TickClock.Length));
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        var place = Array.FindIndex(_seats, seat => seat.Player == from);
        if (place < 0 || message is not ArenaPacket packet) return;
        var input = new BitReader(packet.Bytes.Span);
        switch (Packets.ReadKind(ref input))
        {
            case PacketKind.Hello when Packets.ReadHello(ref input) is { } salt:
                var offered = _seats[place].Greet(salt, () => 1 + (uint)context.Random.Below((long)uint.MaxValue));
                Send(context, place, Packets.Welcome(new Welcome(salt, offered, place, players.Count)));
                break;
            case PacketKind.Data:
                var session = Packets.ReadSession(ref input);
                if (_seats[place].Open(session, context.Clock.GetTimestamp(), out var begins) is not { } channel)
                {
                    Send(context, place, Packets.Closed(session));
                    break;
                }

                if (begins) Introduce(place, channel);
                Read(context, place, channel, ref input);
                break;
        }
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        var now = context.Clock.GetTimestamp();
        var due = _clock.Take(now, TickClock.Length);
        for (var tick = 0; tick < due; tick++) Advance(context, now, tick == 0 ? _clock.Dropped : 0);
        context.SetTimer(Tick, _clock.Until(now, TickClock.Length));
    }

    /// <summary>Sends a new player the names of the others, and the others its name.</summary>
    private void Introduce(int place, Channel channel)
    {
        channel.Send(Map);
        for (var other = 0; other < _seats.Length; other++)
            if (other != place && _seats[other].Channel is not null)
                channel.Send(Notices.Write(new NameNotice(other, _seats[other].Name)));
        _seats[place].HasNewName = true;
    }

    private void Read(NodeContext context, int place, Channel channel, ref BitReader input)
    {
        var seat = _seats[place];
        _messages.Clear();
        if (!channel.TryRead(ref input, context.Clock.GetTimestamp(), _messages)) return;
        if (InputWire.TryRead(ref input, _now, seat.Executed, out var report)) seat.Take(report);
        foreach (var bytes in _messages)
        {
            if (Notices.Read(bytes, 0, 0) is not NameNotice { Name.Length: > 0 } notice) continue;
            (seat.Name, seat.HasNewName) = (Notices.Shorten(notice.Name), true);
        }
    }

    private void Advance(NodeContext context, long time, int dropped)
    {
        var before = States;
        _now++;
        before.CopyTo(States, 0);
        for (var place = 0; place < _seats.Length; place++)
        {
            if (_seats[place].Channel is { } channel && (time - _seats[place].HeardAt > LongestSilence || channel.Waiting > MaxParts))
                _seats[place].Close();
            TellName(place);
            Play(context, place, dropped);
        }

        witness?.OnTick(time, States);
        if (_now % settings.SnapshotEvery == 0) SendSnapshots(context, time);
        if (_now % ArenaRules.Rate != 0) return;
        ArenaEvents.Count(context, ArenaEvents.Sent, _bytes / Math.Max(1, _seats.Count(static seat => seat.Channel is not null)));
        _bytes = 0;
    }

    /// <summary>Sends everybody a new name: at most one a second from each player, so that nobody can flood the others' sessions.</summary>
    private void TellName(int place)
    {
        var seat = _seats[place];
        if (!seat.HasNewName || _now < seat.NextName) return;
        (seat.HasNewName, seat.NextName) = (false, _now + ArenaRules.Rate);
        TellAll(new NameNotice(place, seat.Name));
    }

    private void Play(NodeContext context, int place, int dropped)
    {
        var (seat, state) = (_seats[place], States[place]);
        if (seat.Channel is null)
        {
            // Players who have left keep their score, but have no position. If they return at once, others must still see that they were
            // gone.
            if (state.Self.IsAlive) (States[place], seat.Returns) = (state with { Self = default }, _now + ArenaRules.Return);
            return;
        }

        if (!state.Self.IsAlive && _now >= seat.Returns)
        {
            var spot = ArenaRules.Spawns[(place + state.Score.Deaths) % ArenaRules.Spawns.Count];
            States[place] = state with { Self = new Self(spot, ArenaRules.FullHealth, 0) };
        }

        for (var count = seat.Allow(settings.Checks, dropped); count > 0 && seat.TryNext(out var command); count--)
        {
            var self = States[place].Self;
            if (!settings.Checks) self = self with { Reload = 0 };
            if (command.Fires) Shoot(context, place, command, ArenaRules.Shoots(self, command));
            var next = ArenaRules.Act(self, command);
            Invariant.Holds(
                Math.Max(Math.Abs(next.Spot.X - self.Spot.X), Math.Abs(next.Spot.Y - self.Spot.Y)) <= ArenaRules.Step,
                $"a command moves a player by one step: {place} from {self.Spot} to {next.Spot}");
            States[place] = States[place] with { Self = next, Heading = command.Heading };
        }
    }

    /// <summary>
    /// Judges a shot against the past positions of the other players. Their state is not changed, so it does not have to be restored.
    /// </summary>
    private void Shoot(NodeContext context, int place, in Command command, bool counts)
    {
        var (seat, from) = (_seats[place], States[place].Self.Spot);
        var view = !Compensates ? _now << 4
            : settings.Checks ? Rewind.ViewOf(_now, command.View, seat.Latency, seat.Delay)
            : Math.Clamp(command.View, (_now - _history.Length + 2) << 4, _now << 4);
        Invariant.Holds(
            (_now << 4) - view is >= 0 and < (2 * Rewind.Max) << 4, $"a shot is judged within the history: {view >> 4} at {_now}");
        var (target, then, best) = (-1, default(Spot), long.MaxValue);
        for (var other = 0; other < _seats.Length; other++)
        {
            if (other == place || !States[other].Self.IsAlive) continue;
            var spot = Rewind.At(_history, other, _now, view);

            // The target is the nearest player in the line of fire; if there is none, the one that was missed most closely.
            var reach = ArenaRules.Reach(from, command.Heading, spot);
            var rank = reach > 0 ? reach : (1L << 32) + ArenaRules.Miss(from, command.Heading, spot);
            if (rank < best) (target, then, best) = (other, spot, rank);
        }

        var hits = counts && best < 1L << 32;
        if (seat.Channel!.Waiting < ManyParts)
        {
            var now = target < 0 ? default : States[target].Self.Spot;
            seat.Channel.Send(Notices.Write(new ShotNotice(command.Number, hits, target, view, then, now)));
        }

        if (hits) Hit(context, place, target, then);
        if (!counts) return;
        var kills = hits && !States[target].Self.IsAlive;
        witness?.OnShot(context.Clock.GetTimestamp(), new JudgedShot(place, from, command.Heading, target, then, hits, kills));
    }

    private void Hit(NodeContext context, int shooter, int victim, Spot then)
    {
        var self = States[victim].Self;
        Invariant.Holds(self.IsAlive && States[shooter].Self.IsAlive, $"the dead neither hit nor are hit: {shooter} hits {victim}");
        if (!ArenaRules.IsInSight(States[shooter].Self.Spot, self.Spot))
            ArenaEvents.Count(context, ArenaEvents.HitBehindCover, Math.Abs(self.Spot.X - then.X) + Math.Abs(self.Spot.Y - then.Y));
        self = self with { Health = Math.Max(0, self.Health - ArenaRules.Damage) };
        States[victim] = States[victim] with { Self = self };
        if (self.IsAlive) return;
        var (killer, killed) = (States[shooter].Score, States[victim].Score);
        States[shooter] = States[shooter] with { Score = killer with { Kills = (killer.Kills + 1) & 0xFFFF } };
        States[victim] = States[victim] with { Score = killed with { Deaths = (killed.Deaths + 1) & 0xFFFF } };
        _seats[victim].Returns = _now + ArenaRules.Return;
        TellAll(new KillNotice(shooter, victim));
        ArenaEvents.Count(context, ArenaEvents.Killed, shooter);
    }

    private void TellAll(Notice notice)
    {
        var bytes = Notices.Write(notice);
        foreach (var seat in _seats) seat.Channel?.Send(bytes);
    }

    private void SendSnapshots(NodeContext context, long time)
    {
        var states = States;
        for (var place = 0; place < states.Length; place++)
        {
            var self = states[place].Self;
            _bodies[place] = self.IsAlive ? Body.Of(self.Spot, states[place].Heading, _now) : new Body(0, 0, 0, false, _now);
        }

        for (var place = 0; place < _seats.Length; place++)
        {
            var seat = _seats[place];
            if (seat.Channel is not { } channel) continue;
            seat.Congestion.Adapt(channel, _now);
            if (_now / settings.SnapshotEvery % seat.Congestion.Factor != 0) continue;
            Array.Clear(_buffer);
            var output = new BitWriter(_buffer);
            channel.Write(ref output, time);
            Write(ref output, place, seat);
            Send(context, place, output.ToArray());
        }
    }

    private void Write(ref BitWriter output, int place, Seat seat)
    {
        // The baseline is the last acknowledged snapshot. With the planted mistake, it is the last one sent.
        var briefing = _briefings[place];
        var known = settings.Mistake == ArenaSettings.LostBaseline && seat.Seen is not null ? briefing.Last : seat.Seen;
        var baseline = briefing.Find(known, _now);
        var view = briefing.Next(_now, baseline, States, _bodies);
        (view.Executed, view.Reserve) = (seat.Executed, Math.Min(seat.Reserve, SnapshotWire.MaxReserve));
        seat.Reserve = SnapshotWire.MaxReserve;
        SnapshotWire.Write(ref output, view, baseline, place);
    }

    private void Send(NodeContext context, int place, byte[] packet)
    {
        _bytes += packet.Length + ArenaPacket.Headers;
        context.Send(_seats[place].Player, new ArenaPacket(packet));
    }
}
