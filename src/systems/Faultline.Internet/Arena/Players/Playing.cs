using Faultline.Internet.Arena.Rules;
using Faultline.Internet.Arena.Wire;

namespace Faultline.Internet.Arena.Players;

/// <summary>The client side of a session: everything except the choice of commands.</summary>
internal sealed class Playing(ArenaSettings settings, in Welcome welcome, long now)
{
    private static readonly long LongestSilence = TimeSpan.FromSeconds(5).Ticks;

    private readonly byte[] _buffer = new byte[Packets.MaxBytes];
    private readonly List<byte[]> _messages = [];
    private readonly TickClock _clock = new(now);
    private readonly InputClock _inputs = new();
    private long _heardAt = now;

    public Channel Channel { get; } = new(welcome.Session);

    public int Place { get; } = welcome.Place;

    public int Players { get; } = welcome.Players;

    /// <summary>The player's own predicted state.</summary>
    public Prediction Own { get; } = new(settings);

    /// <summary>The other players' interpolated states.</summary>
    public OthersView Others { get; } = new(settings, welcome.Place, welcome.Players);

    /// <summary>The time until the next client tick.</summary>
    public TimeSpan UntilNext(long time) => _clock.Until(time, _inputs.Length);

    /// <summary>Whether the server has been silent for too long.</summary>
    public bool IsLost(long time) => time - _heardAt > LongestSilence;

    /// <summary>Counts the ticks that are due.</summary>
    public int Take(long time) => _clock.Take(time, _inputs.Length);

    /// <summary>Reads a packet after its session number.</summary>
    /// <param name="input">The packet.</param>
    /// <param name="time">The time, in ticks of 100 ns.</param>
    /// <param name="notices">Receives the reliable messages.</param>
    /// <param name="correction">The prediction error; null if the packet confirms nothing new.</param>
    /// <returns>The result of reading the snapshot.</returns>
    public SnapshotResult Read(ref BitReader input, long time, List<Notice> notices, out int? correction)
    {
        correction = null;
        _messages.Clear();
        if (!Channel.TryRead(ref input, time, _messages)) return SnapshotResult.Damaged;
        _heardAt = time;
        foreach (var bytes in _messages)
            if (Notices.Read(bytes, Own.Number, Others.Newest?.Tick ?? 0) is { } notice)
                notices.Add(notice);
        var result = Others.Read(ref input, time, out var isNew);
        if (!isNew) return result;
        _inputs.Report(Others.Newest!.Reserve);
        correction = Own.Confirm(Others.Newest, Place);
        return result;
    }

    /// <summary>Writes a packet with the unconfirmed commands.</summary>
    public byte[] Write(long time)
    {
        Array.Clear(_buffer);
        var output = new BitWriter(_buffer);
        Channel.Write(ref output, time);
        InputWire.Write(ref output, new InputReport(Others.Seen, settings.Delay, Own.Open));
        return output.ToArray();
    }
}
