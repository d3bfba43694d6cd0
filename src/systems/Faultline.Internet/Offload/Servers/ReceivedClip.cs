namespace Faultline.Internet.Offload.Servers;

/// <summary>A recording that a server gets in parts.</summary>
/// <param name="device">The device that recorded it.</param>
/// <param name="first">The first part of it that has come.</param>
/// <param name="deadline">The time after which the text is no longer needed, by the server's clock.</param>
internal sealed class ReceivedClip(NodeId device, SoundPart first, long deadline)
{
    /// <summary>The maximum length of a recording, in bytes.</summary>
    public const int MaxLength = 10 << 20;

    private SortedDictionary<int, byte[]> _parts = [];

    /// <summary>The number of bytes in all parts.</summary>
    private int _held;

    public NodeId Device { get; } = device;

    /// <summary>The number of the recording on the device.</summary>
    public long Number { get; } = first.Clip;

    /// <summary>The time after which the text is no longer needed, by the server's clock.</summary>
    public long Deadline { get; } = deadline;

    /// <summary>Whether it is complete, and matches the digest from the device.</summary>
    public bool IsWhole { get; private set; }

    /// <summary>The text, once there is one.</summary>
    public string? Text { get; set; }

    /// <summary>The start of the first missing part.</summary>
    public int Next { get; private set; }

    /// <summary>The length that was recognized before the rest arrived.</summary>
    public int Heard { get; set; }

    /// <summary>Adds a part; parts may come in any order, and twice.</summary>
    /// <param name="part">The part.</param>
    /// <param name="hasGaps">Whether missing parts do not matter: a mistake.</param>
    /// <returns>Whether it has made the recording whole.</returns>
    public bool Add(SoundPart part, bool hasGaps)
    {
        if (IsWhole || part.At < 0 || (long)part.At + part.Sound.Length > first.Length) return false;

        // Parts do not overlap, so together they are no longer than the recording.
        if (_held + part.Sound.Length > first.Length || !_parts.TryAdd(part.At, part.Sound)) return false;
        _held += part.Sound.Length;
        while (_parts.TryGetValue(Next, out var next) && next.Length > 0) Next += next.Length;
        Invariant.Holds(Next <= _held, $"a server confirms only bytes that it holds: {Next} of {_held}");
        if (hasGaps) return IsWhole = part.At + part.Sound.Length == part.Length;
        if (Next < first.Length) return false;
        IsWhole = Sound.DigestOf(Whole()) == first.Digest;
        if (!IsWhole) (_parts, _held, Next) = ([], 0, 0);
        return IsWhole;
    }

    /// <summary>The received bytes.</summary>
    public byte[] Whole() => [.. _parts.Values.SelectMany(static part => part)];

    /// <summary>The beginning, up to the first missing part.</summary>
    public byte[] Beginning() => [.. _parts.TakeWhile(part => part.Key < Next).SelectMany(static part => part.Value)];
}
