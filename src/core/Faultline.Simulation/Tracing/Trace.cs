using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Tracing;

/// <summary>The running hash of all events of a world, with a fingerprint after each event.</summary>
/// <remarks>
/// Two runs are identical if their hashes are. A fingerprint is the low 16 bits of the hash after an event and its effects. The first
/// fingerprint that differs shows where two runs diverge; with a probability of 1 in 65,536 it is missed, and the next one shows it.
/// </remarks>
public sealed class Trace
{
    /// <summary>The maximum number of fingerprints (32 MiB). Later events still change the hash.</summary>
    public const int MaxFingerprints = 1 << 24;

    /// <inheritdoc cref="MaxFingerprints"/>
    [Obsolete("Use MaxFingerprints.")]
    public const int MostFingerprints = MaxFingerprints;

    private const int ManyFingerprints = 1 << 19;

    private readonly ushort[]? _expected;
    private ushort[] _fingerprints = [];
    private ulong _hash = StableHash.Start;

    /// <summary>A trace that keeps fingerprints, or compares them.</summary>
    /// <param name="keep">Whether fingerprints are kept; without, only the hash is.</param>
    /// <param name="expected">The fingerprints of an earlier run to compare with, or null.</param>
    internal Trace(bool keep, ushort[]? expected)
    {
        _expected = expected;
        if (keep) _fingerprints = new ushort[4096];
        Keeps = keep;
    }

    /// <summary>The hash so far.</summary>
    public ulong Hash => _hash;

    /// <summary>The number of events.</summary>
    public long Events { get; private set; }

    /// <summary>The fingerprints so far, one per event.</summary>
    public ReadOnlySpan<ushort> Fingerprints => _fingerprints.AsSpan(0, Keeps ? (int)Math.Min(Events, MaxFingerprints) : 0);

    /// <summary>The first event at which the run diverges from the run it is compared with, from 0; -1 if there is none.</summary>
    public long DivergedAt { get; private set; } = -1;

    private bool Keeps { get; }

    /// <summary>A trace that continues from here without fingerprints.</summary>
    internal Trace WithoutFingerprints() => new(keep: false, expected: null) { _hash = _hash, Events = Events };

    internal void Mix(ulong value) => _hash = StableHash.Mix(_hash, value);

    internal void Mix(long value) => _hash = StableHash.Mix(_hash, unchecked((ulong)value));

    /// <summary>Begins an event.</summary>
    /// <param name="time">The time, in ticks.</param>
    /// <param name="item">The event.</param>
    /// <param name="digest">The digest of the event's subject.</param>
    internal void BeginEvent(long time, in WorldEvent item, ulong digest)
    {
        Mix(time);
        Mix(((long)item.Kind << 56) | ((long)item.Source << 28) | (uint)item.Target);
        Mix(digest);
    }

    /// <summary>Ends an event.</summary>
    /// <returns>Whether this is the event at which the runs part.</returns>
    internal bool EndEvent()
    {
        var fingerprint = unchecked((ushort)_hash);
        var number = Events++;
        if (Keeps && number < MaxFingerprints)
        {
            if (number == _fingerprints.Length) MakeRoom();
            _fingerprints[number] = fingerprint;
        }

        if (_expected is null || DivergedAt >= 0 || number >= MaxFingerprints) return false;
        if (number < _expected.Length && _expected[number] == fingerprint) return false;
        DivergedAt = number;
        return true;
    }

    /// <summary>Each large array costs a collection of the whole heap, so there is only one. Its unused part costs no memory.</summary>
    private void MakeRoom()
    {
        var length = _fingerprints.Length < ManyFingerprints ? 2 * _fingerprints.Length : MaxFingerprints;
        var larger = GC.AllocateUninitializedArray<ushort>(length);
        _fingerprints.CopyTo(larger, 0);
        _fingerprints = larger;
    }
}
