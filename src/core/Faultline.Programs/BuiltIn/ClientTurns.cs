using Faultline.Programs.Machines;

namespace Faultline.Programs.BuiltIn;

/// <summary>Says when the built-in client begins which operation: at random, in rounds, or by a script.</summary>
internal sealed class ClientTurns
{
    /// <summary>
    /// The seed of a step ends with its number, which is below this, as in <c>systems/operations.py</c>.
    /// </summary>
    private const ulong Numbers = 100_000_000;

    private const long NumbersOfAClient = 1_000_000;

    private readonly BuiltInProcess _process;
    private readonly BuiltInClient _client;
    private readonly Prng _random;

    /// <summary>The steps of all clients that have a seed, by their numbers.</summary>
    private readonly Dictionary<long, int> _taken = [];

    private readonly Queue<(TimeSpan Time, string Kind, long? Number)> _due = [];
    private long _number;
    private bool _hasBegun, _isWoken;
    private Action? _waiting;

    public ClientTurns(BuiltInProcess process, BuiltInClient client)
    {
        var id = process.Host.Host.Id;
        (_process, _client, _number) = (process, client, -id.Number * NumbersOfAClient);
        _random = new Prng(BitConverter.ToUInt64(process.Host.Machine.RandomBytes(sizeof(ulong))));
        process.Woken = Wake;
        foreach (var (time, who, kind, seed) in client.Script ?? [])
        {
            var written = (long?)(seed % Numbers);
            if (written is { } number) _taken[number] = _taken.GetValueOrDefault(number) + 1;
            if (who == id) _due.Enqueue((time, kind, written));
        }
    }

    /// <summary>A set grows, so it is read only at the end, unless a script says so.</summary>
    private string[] Kinds => _client.IsSet ? [_client.Step] : [_client.Step, "read"];

    private TimeSpan Now => TimeSpan.FromTicks(_process.Host.Machine.Now / Machine.Tick);

    /// <summary>Waits for the next step, if there is one.</summary>
    /// <param name="begin">Takes its kind, and a number that no other step has.</param>
    public void Next(Action<string, long> begin)
    {
        if (_client.Script is null && _due.Count == 0 && !TryDraw())
        {
            _waiting = () => Next(begin);
            return;
        }

        if (!_due.TryDequeue(out var step)) return;
        var number = step.Number is > 0 and var own && _taken[own] == 1 ? own : NextNumber();
        _process.After(step.Time - Now, () => begin(step.Kind, number));
    }

    /// <summary>In an experiment, each signal begins a round that has each kind once.</summary>
    private bool TryDraw()
    {
        var (isFirst, longest) = (!_hasBegun, 2 * _client.Pause);
        _hasBegun = true;
        if (!_process.Program.IsPaced)
        {
            var pause = isFirst ? TimeSpan.Zero : _random.Between(TimeSpan.Zero, longest);
            _due.Enqueue(
                (Now + (_process.Program.Busy?.Adjust(pause, longest, Now) ?? pause), _random.Pick(Kinds), null));
        }
        else if (isFirst || _isWoken)
        {
            _isWoken &= isFirst;
            foreach (var kind in Kinds) _due.Enqueue((Now, kind, null));
        }

        return _due.Count > 0;
    }

    private void Wake()
    {
        (_isWoken, var waiting, _waiting) = (true, _waiting, null);
        waiting?.Invoke();
    }

    private long NextNumber()
    {
        while (_taken.ContainsKey(_number)) _number++;
        return _number++;
    }
}

/// <summary>An operation that a script names.</summary>
/// <param name="Time">When it begins.</param>
/// <param name="Client">Its client.</param>
/// <param name="Kind">Its kind.</param>
/// <param name="Seed">The seed with which it has run before; null for none.</param>
internal sealed record ScriptStep(TimeSpan Time, NodeId Client, string Kind, ulong? Seed);
