using Faultline.Internet.Arena.Rules;
using Faultline.Internet.Arena.Wire;
using Faultline.Model.Operations;

namespace Faultline.Internet.Arena.Players;

/// <summary>A player: it sees the game as a human at this place would, and lets a <see cref="Bot"/> play.</summary>
/// <param name="settings">The options.</param>
/// <param name="server">The server.</param>
/// <param name="cheat">The way the player cheats.</param>
internal sealed class PlayerNode(ArenaSettings settings, NodeId server, string cheat) : Node
{
    /// <summary>The number of steps that a speed cheat takes in one tick.</summary>
    private const int CheatedSteps = 3;

    private static readonly TimerKind Tick = new("tick");
    private static readonly TimerKind Greet = new("greet");
    private static readonly TimeSpan GreetEvery = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The longest gap between two snapshots, and the longest delay of one, that must not be visible. After a longer one, all positions are
    /// soon correct again.
    /// </summary>
    private static readonly long HiddenGap = TimeSpan.FromMilliseconds(100).Ticks;
    private static readonly long Recovery = TimeSpan.FromSeconds(1).Ticks;

    private readonly List<Notice> _notices = [];
    private Bot _bot = new(cheat, attacks: false);
    private uint _salt;
    private (long Request, int Command)? _shot;
    private int _ticks;
    private int _snapshots;
    private long _jump;
    private long _stutter;
    private long _newsAt;
    private int _newsTick;
    private long _late;
    private long _steadyFrom;
    private (bool IsAlive, Spot Own, Body Other, int Deaths) _drawn;

    /// <summary>The player's side of the session; null while it is not in the game.</summary>
    public Playing? Game { get; private set; }

    public override void OnStart(NodeContext context) => Join(context);

    public override void OnRequest(NodeContext context, in ClientRequest request) => _shot = (request.Id, 0);

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (message is not ArenaPacket packet) return;
        var input = new BitReader(packet.Bytes.Span);
        var now = context.Clock.GetTimestamp();
        switch (Packets.ReadKind(ref input))
        {
            case PacketKind.Welcome when Game is null && Packets.ReadWelcome(ref input) is { } welcome && welcome.Salt == _salt:
                Game = new Playing(settings, welcome, now);
                (_drawn, _newsAt, _newsTick, _late, _steadyFrom) = (default, now, 0, 0, now + Recovery);

                // The numbers of commands start again, and the bot plans by these numbers.
                _bot = new Bot(cheat, attacks: settings.Cheat != "none");
                Game.Channel.Send(Notices.Write(new NameNotice(0, $"Bot {welcome.Place + 1}")));
                context.CancelTimer(Greet);
                context.SetTimer(Tick, Game.UntilNext(now));
                break;
            case PacketKind.Closed when Game is { } game && Packets.ReadSession(ref input) == game.Channel.Session:
                Join(context);
                break;
            case PacketKind.Data when Game is { } game && Packets.ReadSession(ref input) == game.Channel.Session:
                Read(context, game, ref input, now);
                break;
        }
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        Invariant.Holds((timer.Kind == Greet) == (Game is null), $"a player greets until it has a session, and then ticks: {timer} fires");
        if (timer.Kind == Greet)
        {
            context.Send(server, new ArenaPacket(Packets.Hello(_salt)));
            context.SetTimer(Greet, GreetEvery);
            return;
        }

        var now = context.Clock.GetTimestamp();
        if (Game is not { } game) return;
        if (game.IsLost(now))
        {
            Join(context);
            return;
        }

        for (var due = game.Take(now); due > 0; due--)
        {
            game.Others.Advance();
            for (var step = cheat == ArenaSettings.Speed ? CheatedSteps : 1; step > 0; step--) Act(context, game);
            MeasureSmoothness(context, game, now);
        }

        context.Send(server, new ArenaPacket(game.Write(now)));
        context.SetTimer(Tick, game.UntilNext(now));
    }

    /// <summary>Asks to join the game, and discards the previous session.</summary>
    private void Join(NodeContext context)
    {
        (Game, _salt) = (null, (uint)context.Random.Below(1L + uint.MaxValue));
        if (_shot is { } shot) _shot = (shot.Request, 0);
        context.CancelTimer(Tick);
        context.SetTimer(Greet, TimeSpan.Zero);
    }

    private void Read(NodeContext context, Playing game, ref BitReader input, long now)
    {
        _notices.Clear();
        var result = game.Read(ref input, now, _notices, out var correction);
        if (result == SnapshotResult.Diverged) ArenaEvents.Count(context, ArenaEvents.Diverged, 1);
        if (correction is not null)
        {
            _snapshots++;
            NoteDelay(now, game.Others.Newest!.Tick);
            if (now - _newsAt > HiddenGap || _late > HiddenGap || game.Others.HasRestarted) _steadyFrom = now + Recovery;
            (_newsAt, _newsTick) = (now, game.Others.Newest.Tick);
        }

        if (correction > 0) ArenaEvents.Count(context, ArenaEvents.Corrected, correction.Value);
        foreach (var notice in _notices)
            if (notice is ShotNotice answer && _shot?.Command == answer.Command)
                End(context, new ShotResult(answer.Hits));

        // The server omits results when it has too many of them.
        if (_shot is { Command: > 0 } shot && game.Others.Newest?.Executed > shot.Command + (4 * ArenaRules.Rate))
            End(context, new ShotResult(false));
    }

    /// <summary>
    /// Measures how much later a snapshot arrives than the fastest ones before it. If packets queue up, they arrive regularly but with a
    /// growing delay. A constant delay is ignored after some seconds.
    /// </summary>
    private void NoteDelay(long now, int tick)
    {
        const int memory = 64;
        _late = _newsTick == 0 ? 0 : Math.Max(0, _late - (_late / memory) + (now - _newsAt) - ((tick - _newsTick) * TickClock.Length));
    }

    private void End(NodeContext context, ShotResult result)
    {
        context.Complete(_shot!.Value.Request, result);
        _shot = null;
    }

    private void Act(NodeContext context, Playing game)
    {
        if (game.Others.Newest is null || game.Own.IsFull) return;
        var command = _bot.Next(context.Random, game, mustShoot: _shot is { Command: 0 });
        if (command.Fires && _shot is { Command: 0 } shot) _shot = (shot.Request, command.Number);
        game.Own.Act(command);
    }

    /// <summary>Measures how smoothly players move on the screen: this player, and the next one as an example of the others.</summary>
    private void MeasureSmoothness(NodeContext context, Playing game, long now)
    {
        var next = (game.Place + 1) % game.Players;
        var (self, other, scores) = (game.Own.Self, game.Others.At(next, game.Others.Time), game.Others.Newest?.Scores);
        var deaths = scores is null ? 0 : scores[game.Place].Deaths + scores[next].Deaths;
        var before = _drawn;
        _drawn = (self.IsAlive, game.Own.Drawn, other, deaths);

        // Players who have died meanwhile respawn elsewhere.
        if (deaths == before.Deaths)
        {
            if (self.IsAlive && before.IsAlive) _jump = Math.Max(_jump, Jump(_drawn.Own, before.Own));
            if (other.IsAlive && before.Other.IsAlive && ArenaRules.IsInSight(_drawn.Own, other.Spot))
            {
                var jump = Jump(other.Spot, before.Other.Spot);
                _jump = Math.Max(_jump, jump);
                if (settings.Interpolates && now >= _steadyFrom && now - _newsAt <= HiddenGap) _stutter = Math.Max(_stutter, jump);
            }
        }

        if (++_ticks % ArenaRules.Rate != 0) return;
        ArenaEvents.Count(context, ArenaEvents.Snapshots, _snapshots);
        ArenaEvents.Count(context, ArenaEvents.Jumped, _jump);
        ArenaEvents.Count(context, ArenaEvents.Stuttered, _stutter);
        (_snapshots, _jump, _stutter) = (0, 0, 0);

        static int Jump(Spot now, Spot before) => Math.Max(Math.Abs(now.X - before.X), Math.Abs(now.Y - before.Y)) - ArenaRules.Step;
    }
}
