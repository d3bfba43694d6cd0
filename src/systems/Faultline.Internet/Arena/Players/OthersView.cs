using Faultline.Internet.Arena.Rules;
using Faultline.Internet.Arena.Wire;

namespace Faultline.Internet.Arena.Players;

/// <summary>The snapshots that a client has received, and the positions of other players interpolated from them.</summary>
internal sealed class OthersView
{
    /// <summary>The maximum extrapolation without news, in ticks: a quarter of a second.</summary>
    public const int MaxExtrapolated = ArenaRules.Rate / 4;

    /// <summary>The number of states kept for each player, enough to show the last second.</summary>
    private const int Kept = ArenaRules.Rate;

    /// <summary>The maximum distance walked in a tick, in eighths of a unit: a larger step is a respawn.</summary>
    private const int LongestStep = 16 * 8;

    /// <summary>
    /// The maximum speed-up of the view time, in 16ths, so that players do not jump. It can slow down faster, because positions beyond the
    /// newest snapshot are only guesses.
    /// </summary>
    private const int Faster = 3;
    private const int Slower = 8;

    /// <summary>The error at which the view time is reset, in 16ths of a tick: a quarter of a second.</summary>
    private const int MaxWrong = 16 * ArenaRules.Rate / 4;

    /// <summary>How long after a snapshot the view time waits for the next one, before others are guessed.</summary>
    private static readonly long Patience = TimeSpan.FromMilliseconds(100).Ticks;

    private readonly ArenaSettings _settings;
    private readonly int _place;
    private readonly View[] _views;
    private readonly Func<int, View?> _find;

    /// <summary>The states received for each player, in ring buffers, and their number.</summary>
    private readonly (Body[] Told, int Count)[] _tracks;

    private View _next;
    private bool _hasDiverged;
    private int _time;
    private int _change;
    private long _newestAt;

    public OthersView(ArenaSettings settings, int place, int players)
    {
        (_settings, _place, _next) = (settings, place, new View(players));
        _find = Find;
        _views = [.. Enumerable.Range(0, SnapshotWire.OldestBaseline + 1).Select(_ => new View(players))];
        _tracks = [.. Enumerable.Range(0, players).Select(static _ => (new Body[Kept], 0))];
    }

    /// <summary>The newest snapshot; null if there is none.</summary>
    public View? Newest { get; private set; }

    /// <summary>The tick of the newest snapshot that can be a baseline; null to request a full snapshot.</summary>
    public int? Seen => _hasDiverged ? null : Newest?.Tick;

    /// <summary>
    /// The time at which others are shown, in 16ths of a tick: the smoothed time of the newest snapshot, minus the delay.
    /// </summary>
    public int Time => _time - (_settings.Delay << 4);

    /// <summary>Whether the view time was reset, because the newest snapshot arrived much earlier or later than expected.</summary>
    public bool HasRestarted { get; private set; }

    /// <summary>Advances the view time by one tick of the player's clock.</summary>
    /// <param name="now">The time, in ticks of 100 ns.</param>
    public void Advance(long now)
    {
        var change = Math.Clamp(_change, -Slower, Faster);
        _change -= change;
        var step = 16 + change;

        // A late snapshot has used up a part of the delay, so even a short gap after it would be extrapolated. A wrong
        // guess ends in a jump; a pause of a few ticks does not.
        if (_settings.Interpolates && Newest is not null && now - _newestAt <= Patience)
            step = Math.Clamp((Newest.Tick << 4) - Time, 0, step);
        _time += step;
    }

    /// <summary>Reads a snapshot, and keeps it if it is newer than the newest one.</summary>
    /// <param name="input">The reader to read from.</param>
    /// <param name="now">The time, in ticks of 100 ns.</param>
    /// <param name="isNew">Whether the snapshot is kept.</param>
    public SnapshotResult Read(ref BitReader input, long now, out bool isNew)
    {
        var result = SnapshotWire.Read(ref input, _next, Newest, _find, _place);
        _hasDiverged |= result == SnapshotResult.Diverged;
        isNew = result == SnapshotResult.Read && (Newest is null || _next.Tick > Newest.Tick);
        if (!isNew) return result;
        _hasDiverged = false;
        var isFirst = Newest is null;
        (Newest, _newestAt) = (_next, now);
        (_views[Newest.Tick % _views.Length], _next) = (Newest, _views[Newest.Tick % _views.Length]);
        for (var place = 0; place < _tracks.Length; place++)
        {
            ref var track = ref _tracks[place];
            if (Newest.Bodies[place].Told == Newest.Tick) track.Told[track.Count++ % Kept] = Newest.Bodies[place];
        }

        // The view time changes gradually, so that single late snapshots have little effect.
        var ahead = (Newest.Tick << 4) - _time;
        HasRestarted = isFirst || Math.Abs(ahead) > MaxWrong;
        _change = HasRestarted ? 0 : ahead < 0 ? ahead / 4 : ahead / 8;
        if (HasRestarted) _time += ahead;
        return result;
    }

    /// <summary>
    /// Gets the position at which another player is shown at a time: interpolated between two snapshots, or extrapolated a little beyond
    /// the last.
    /// </summary>
    public Body At(int place, int time)
    {
        var (told, count) = _tracks[place];
        if (count == 0) return default;
        var later = told[(count - 1) % Kept];
        if (!_settings.Interpolates || count == 1) return later;
        for (var i = count - 2; i >= Math.Max(0, count - Kept); i--)
        {
            var earlier = told[i % Kept];
            if (earlier.Told << 4 <= time) return Between(earlier, later, Math.Min(time, (later.Told + MaxExtrapolated) << 4));
            later = earlier;
        }

        return later;
    }

    /// <summary>Gets the newest received state of another player.</summary>
    public Body Last(int place) => _tracks[place] is { Count: > 0 } track ? track.Told[(track.Count - 1) % Kept] : default;

    private static Body Between(in Body one, in Body other, int time)
    {
        var (x, y, ticks) = (other.X - one.X, other.Y - one.Y, other.Told - one.Told);
        Invariant.Holds(ticks > 0, $"states of a player are in the order of their ticks: {other.Told} after {one.Told}");
        if (!one.IsAlive || !other.IsAlive || Math.Abs(x) > ticks * LongestStep || Math.Abs(y) > ticks * LongestStep) return other;
        var passed = time - (one.Told << 4);
        return other with { X = one.X + (x * passed / (16 * ticks)), Y = one.Y + (y * passed / (16 * ticks)) };
    }

    private View? Find(int tick)
    {
        var view = tick > 0 ? _views[tick % _views.Length] : null;
        if (view?.Tick == tick) return view;

        // With the planted mistake, the newest snapshot is used as the baseline.
        return _settings.Mistake == ArenaSettings.LostBaseline ? Newest : null;
    }
}
