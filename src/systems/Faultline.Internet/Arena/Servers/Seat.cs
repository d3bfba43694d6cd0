using Faultline.Internet.Arena.Rules;
using Faultline.Internet.Arena.Wire;

namespace Faultline.Internet.Arena.Servers;

/// <summary>The server's state for one player: its session, and its commands waiting for their ticks.</summary>
internal sealed class Seat(NodeId player)
{
    /// <summary>The number of waiting commands above which a player may execute two in a tick, to make up for missed ones.</summary>
    private const int ManyWaiting = 5;

    /// <summary>The maximum number of missed ticks whose commands can be executed later.</summary>
    private const int MaxMissed = ArenaRules.Rate;

    private readonly Command[] _waiting = new Command[InputWire.MaxCommands + 1];
    private (uint Salt, uint Session) _offer;
    private int _newest;
    private int _missed;

    public NodeId Player { get; } = player;

    /// <summary>The session; null if the player is not in the game.</summary>
    public Channel? Channel { get; private set; }

    public Congestion Congestion { get; private set; } = new();

    /// <summary>The time at which the last packet arrived.</summary>
    public long HeardAt { get; private set; }

    public string Name { get; set; } = player.ToString();

    /// <summary>Whether the others have to be told the name.</summary>
    public bool HasNewName { get; set; }

    /// <summary>The first tick at which they may be told another one.</summary>
    public int NextName { get; set; }

    /// <summary>The number of the last command that was executed.</summary>
    public int Executed { get; private set; }

    /// <summary>The last snapshot that the player has acknowledged; null for none.</summary>
    public int? Seen { get; private set; }

    /// <summary>The player's interpolation delay, in ticks.</summary>
    public int Delay { get; private set; }

    /// <summary>The minimum number of commands that were waiting for a tick since the last snapshot.</summary>
    public int Reserve { get; set; }

    /// <summary>The tick of the player's respawn.</summary>
    public int Returns { get; set; }

    /// <summary>The round-trip time, in 16ths of a tick.</summary>
    public int Latency => (int)(Channel!.RoundTrip * 16 / TickClock.Length);

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants() => Invariant.Holds(
        Executed <= _newest, $"only commands that have arrived are executed: {Executed} of {_newest} for {Player}");

    /// <summary>
    /// Offers a session in response to a hello. It begins with its first packet, so that a late hello does not end the current session.
    /// </summary>
    public uint Greet(uint salt, Func<uint> draw)
    {
        if (_offer.Session == 0 || _offer.Salt != salt) _offer = (salt, draw());
        return _offer.Session;
    }

    /// <summary>Finds the channel of a packet.</summary>
    /// <param name="session">The session number in the packet.</param>
    /// <param name="now">The time.</param>
    /// <param name="begins">Whether the session begins with this packet.</param>
    /// <returns>The channel, or null if there is no such session.</returns>
    public Channel? Open(uint session, long now, out bool begins)
    {
        begins = Channel?.Session != session && _offer.Session == session;
        if (begins)
        {
            (Channel, Congestion, _offer) = (new Channel(session), new Congestion(), default);
            (Executed, _newest, _missed, Seen) = (0, 0, 0, null);
            Array.Clear(_waiting);
        }

        if (Channel?.Session != session) return null;
        HeardAt = now;
        return Channel;
    }

    /// <summary>Ends the session.</summary>
    public void Close() => Channel = null;

    /// <summary>Stores the new commands of a packet.</summary>
    public void Take(in InputReport report)
    {
        (Seen, Delay) = (report.Seen, report.Delay);
        foreach (var command in report.Commands)
        {
            if (command.Number <= Executed || command.Number > Executed + InputWire.MaxCommands) continue;
            ref var slot = ref _waiting[command.Number % _waiting.Length];
            Invariant.Holds(slot.Number <= Executed || slot.Number == command.Number, $"no waiting command is displaced: {slot.Number} is");
            slot = command;
            _newest = Math.Max(_newest, command.Number);
        }
    }

    /// <summary>Counts the commands that may be executed in this tick.</summary>
    /// <param name="isBounded">
    /// Whether the number is limited by the time that has passed; otherwise all that have arrived are executed.
    /// </param>
    /// <param name="dropped">The number of ticks that the server has skipped.</param>
    public int Allow(bool isBounded, int dropped)
    {
        var waiting = _newest - Executed;
        Invariant.Holds(waiting <= InputWire.MaxCommands, $"a player is at most one packet ahead: {Player} by {waiting} commands");
        Reserve = Math.Min(Reserve, waiting);
        if (!isBounded) return waiting;
        _missed = Math.Min(_missed + dropped + (waiting == 0 ? 1 : 0), MaxMissed);
        if (waiting <= ManyWaiting || _missed == 0) return 1;
        _missed--;
        return 2;
    }

    /// <summary>Removes the next command, if it has arrived. Commands are executed in order and without gaps.</summary>
    public bool TryNext(out Command command)
    {
        command = _waiting[(Executed + 1) % _waiting.Length];
        if (command.Number != Executed + 1) return false;
        Executed++;
        return true;
    }
}
