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

    private readonly List<Notice> _notices = [];
    private Bot _bot = new(cheat, attacks: false);
    private uint _salt;
    private (long Request, int Command)? _shot;
    private Smoothness? _smoothness;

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
                _smoothness = new Smoothness(settings, Game, now);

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
            game.Others.Advance(now);
            for (var step = cheat == ArenaSettings.Speed ? CheatedSteps : 1; step > 0; step--) Act(context, game);
            _smoothness!.OnTick(context, now);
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
        if (correction is not null) _smoothness!.OnSnapshot(now);
        if (correction > 0) ArenaEvents.Count(context, ArenaEvents.Corrected, correction.Value);
        foreach (var notice in _notices)
            if (notice is ShotNotice answer && _shot?.Command == answer.Command)
                End(context, new ShotResult(answer.Hits));

        // The server omits results when it has too many of them.
        if (_shot is { Command: > 0 } shot && game.Others.Newest?.Executed > shot.Command + (4 * ArenaRules.Rate))
            End(context, new ShotResult(false));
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
}
