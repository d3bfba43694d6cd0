using Faultline.Internet.Arena;
using Faultline.Internet.Arena.Players;
using Faultline.Internet.Arena.Rules;
using Faultline.Internet.Arena.Servers;
using Faultline.Internet.Arena.Wire;
using Faultline.Model.Clocks;
using Faultline.Model.Nodes;
using Faultline.Model.Randomness;
using Faultline.Model.Systems;

namespace Faultline.Internet.Tests.Arena;

/// <summary>A server and players scripted by a test. Packets take the same number of ticks each way, unless they are lost.</summary>
internal sealed class Match
{
    private readonly Queue<(int Due, int Place, bool IsToServer, ArenaPacket Packet)> _way = new();
    private readonly NodeContext _context = new(NodeId.Node(1), new Prng(5));
    private readonly ServerNode _server;
    private readonly Playing[] _games;
    private readonly int _latency;
    private int _now;

    /// <summary>Creates a game that all players have joined.</summary>
    public Match(int players, int latency, params (string Name, string Value)[] options)
    {
        var settings = new ArenaSettings(new SystemOptions(
            ArenaSettings.Options, options.ToDictionary(static option => option.Name, static option => option.Value)));
        NodeId[] names = [.. Enumerable.Range(1, players).Select(NodeId.Client)];
        (_server, _latency, _games) = (new ServerNode(settings, names), latency, new Playing[players]);
        Step(_server.OnStart);
        for (var place = 0; place < players; place++)
        {
            Step(context => _server.OnMessage(context, names[place], new ArenaPacket(Packets.Hello(1))));
            var input = new BitReader(_way.Dequeue().Packet.Bytes.Span);
            Packets.ReadKind(ref input);
            _games[place] = new Playing(settings, Packets.ReadWelcome(ref input)!.Value, 0);
        }
    }

    /// <summary>Decides whether a packet is lost, by the player and whether it goes to the server.</summary>
    public Func<int, bool, bool> IsLost { get; set; } = static (_, _) => false;

    /// <summary>The reliable messages that players received from the server, with the players' places.</summary>
    public List<(int Place, Notice Notice)> Notices { get; } = [];

    /// <summary>The events that the server has reported.</summary>
    public List<NodeEvent> Events { get; } = [];

    /// <summary>The number of predictions that the server has corrected.</summary>
    public int Corrections { get; private set; }

    /// <summary>The number of snapshots read, by result.</summary>
    public Dictionary<SnapshotResult, int> Results { get; } = [];

    public Playing this[int place] => _games[place];

    public Spot? SpotOf(int place) => _server.SpotOf(place);

    /// <summary>Runs the game for a number of ticks.</summary>
    /// <param name="ticks">The number of ticks.</param>
    /// <param name="decide">Gets a player's command, without its number, by place. Null for players who do nothing.</param>
    public void Pass(int ticks, Func<int, Playing, Command>? decide = null)
    {
        for (; ticks > 0; ticks--)
        {
            _now++;
            while (_way.TryPeek(out var next) && next.Due <= _now) Deliver(_way.Dequeue());
            Step(context => _server.OnTimer(context, default));
            for (var place = 0; place < _games.Length; place++)
            {
                var game = _games[place];
                game.Others.Advance(_now * TickClock.Length);
                if (game.Others.Newest is not null && !game.Own.IsFull)
                    game.Own.Act((decide?.Invoke(place, game) ?? default) with { Number = game.Own.Number + 1 });
                Send(place, isToServer: true, new ArenaPacket(game.Write(_now * TickClock.Length)));
            }
        }
    }

    private void Send(int place, bool isToServer, ArenaPacket packet)
    {
        if (!IsLost(place, isToServer)) _way.Enqueue((_now + _latency, place, isToServer, packet));
    }

    private void Deliver((int Due, int Place, bool IsToServer, ArenaPacket Packet) sent)
    {
        if (sent.IsToServer)
        {
            Step(context => _server.OnMessage(context, NodeId.Client(sent.Place + 1), sent.Packet));
            return;
        }

        var input = new BitReader(sent.Packet.Bytes.Span);
        var notices = new List<Notice>();
        if (Packets.ReadKind(ref input) != PacketKind.Data) return;
        Packets.ReadSession(ref input);
        var result = _games[sent.Place].Read(ref input, _now * TickClock.Length, notices, out var correction);
        Results[result] = Results.GetValueOrDefault(result) + 1;
        if (correction > 0) Corrections++;
        Notices.AddRange(notices.Select(notice => (sent.Place, notice)));
    }

    private void Step(Action<NodeContext> step)
    {
        _context.Clock = new LocalClock(0, _now * TickClock.Length);
        step(_context);
        foreach (var effect in _context.Effects)
        {
            if (effect.Kind == EffectKind.Send) Send(-effect.To.Number - 1, isToServer: false, (ArenaPacket)effect.Payload!);
            if (effect.Kind == EffectKind.Emit) Events.Add(effect.Event);
        }

        _context.Clear();
    }
}
