using Faultline.Internet.Arena.Rules;
using Faultline.Internet.Arena.Wire;

namespace Faultline.Internet.Arena.Players;

/// <summary>Client-side prediction: the last state from the server, with the unconfirmed commands applied to it.</summary>
internal sealed class Prediction(ArenaSettings settings)
{
    /// <summary>The largest correction that is smoothed over several ticks; larger ones are shown at once.</summary>
    private const int LargestHidden = 64 * ArenaRules.Unit;

    private readonly List<Command> _open = [];
    private int _errorX;
    private int _errorY;
    private int _deaths;
    private int _executed;

    /// <summary>The predicted state.</summary>
    public Self Self { get; private set; }

    /// <summary>The position to draw: corrections are smoothed over several ticks.</summary>
    public Spot Drawn => new(Self.Spot.X + _errorX, Self.Spot.Y + _errorY);

    /// <summary>The commands that the server has not confirmed.</summary>
    public IReadOnlyList<Command> Open => _open;

    /// <summary>The number of the last command.</summary>
    public int Number { get; private set; }

    /// <summary>Whether the player has to wait for the server, because no more commands can be kept for replay.</summary>
    public bool IsFull => _open.Count == InputWire.MaxCommands;

    /// <summary>Predicts the effect of a command.</summary>
    public void Act(in Command command)
    {
        Invariant.Holds(command.Number == Number + 1, $"commands have no gaps: {command.Number} after {Number}");
        Invariant.Holds(!IsFull, $"all unconfirmed commands fit into one packet: {_open.Count + 1} do not");
        Number = command.Number;
        _open.Add(command);
        if (settings.Predicts) Self = ArenaRules.Act(Self, command);
        (_errorX, _errorY) = (_errorX * 7 / 8, _errorY * 7 / 8);
    }

    /// <summary>Applies a state from the server, and replays the unconfirmed commands on it.</summary>
    /// <returns>The prediction error.</returns>
    public int Confirm(View view, int place)
    {
        var (before, own, deaths) = (Drawn, view.Self, view.Scores[place].Deaths);
        if (view.Executed > _executed)
        {
            _executed = view.Executed;
            _open.RemoveAll(command => command.Number <= _executed);
        }

        Invariant.Holds(
            _open.Count == 0 || _open[0].Number + _open.Count - 1 == Number,
            $"a replay has every command up to the last: {_open.Count} from {_open[0].Number} to {Number}");
        if (settings.Predicts && settings.Reconciles)
            foreach (var command in _open)
                own = ArenaRules.Act(own, command);
        var (wasAlive, predicted) = (Self.IsAlive && own.IsAlive && deaths == _deaths, Self.Spot);
        (Self, _deaths) = (own, deaths);
        if (!settings.Predicts) return 0;
        var distance = Math.Abs(own.Spot.X - predicted.X) + Math.Abs(own.Spot.Y - predicted.Y);
        var isHidden = wasAlive && settings.Reconciles && distance <= LargestHidden;
        (_errorX, _errorY) = isHidden ? (before.X - own.Spot.X, before.Y - own.Spot.Y) : (0, 0);
        return wasAlive ? distance : 0;
    }
}
