namespace Faultline.Systems.Journals;

/// <summary>Decides when a state needs a new snapshot, and when it is almost too large for one.</summary>
/// <param name="recorded">Gets the number of bytes that the journal has recorded (<see cref="Journal{TRecord}.BytesRecorded"/>).</param>
internal sealed class SnapshotNeed(Func<long> recorded)
{
    /// <summary>
    /// The maximum size of a saved state, in bytes, where nothing else is set. Above it, only commands that make it smaller are accepted:
    /// the messages in which a server sends its state to another one name a place in it with 32 bits.
    /// </summary>
    public const long LargestState = 1_200_000_000;

    /// <summary>
    /// The number of bytes of commands that, together with several times the size of the last snapshot, requires another one, however few
    /// commands they are: a replica keeps them in memory, and the garbage collector copies and scans them.
    /// </summary>
    private const long MinBehind = 16 << 20;

    /// <summary>The number of bytes of commands for which a snapshot is worthwhile while memory is short.</summary>
    private const long MinFreed = 4 << 20;

    /// <summary>
    /// The maximum number of bytes of commands after a snapshot, however large the snapshot is: they take time at a start.
    /// </summary>
    private const long MaxBehind = 512 << 20;

    private long _bytesBehind;
    private Mark _last;
    private Mark _next;

    /// <summary>The newest snapshot that the journal has.</summary>
    public WrittenSnapshot Saved { get; private set; }

    /// <summary>A command of a size was applied.</summary>
    public void Add(long bytes) => _bytesBehind += bytes;

    /// <summary>A state was read from the journal, and the commands after it follow.</summary>
    /// <param name="saved">Its snapshot.</param>
    /// <param name="bytesOfState">The memory that the state uses, in bytes.</param>
    public void Recover(WrittenSnapshot saved, long bytesOfState) => (Saved, _bytesBehind, _last) = (saved, 0, new Mark(bytesOfState, 0));

    /// <summary>Starts a snapshot of a state with the given memory usage.</summary>
    public void Begin(long bytesOfState) => (_bytesBehind, _next) = (0, new Mark(bytesOfState, recorded()));

    /// <summary>The snapshot that was started last is complete.</summary>
    public void End(WrittenSnapshot saved) => (Saved, _last) = (saved, _next);

    /// <summary>
    /// Whether the commands after the last snapshot are several times as long as it is, so that another one is worthwhile.
    /// </summary>
    public bool IsWorthIt => _bytesBehind > Math.Min(4 * Saved.Length, MaxBehind);

    /// <summary>Whether they are so long that another is needed, however few they are.</summary>
    /// <param name="memoryBudget">The node's memory limit in bytes, of which they may take an eighth.</param>
    public bool IsPressing(long memoryBudget = long.MaxValue) =>
        _bytesBehind > MinBehind + Math.Min(4 * Saved.Length, Math.Min(MaxBehind, memoryBudget / 8));

    /// <summary>Whether another snapshot would free a considerable part of a memory limit in bytes.</summary>
    public bool FreesMemory(long memoryBudget) => _bytesBehind > Math.Max(MinFreed, memoryBudget / 16);

    /// <summary>Whether a snapshot could soon be too large for a file or for a transfer.</summary>
    /// <param name="bytesOfState">The memory that the state uses now, in bytes.</param>
    /// <param name="largest">The maximum length of a snapshot.</param>
    public bool IsNearlyTooLarge(long bytesOfState, long largest = LargestState)
    {
        // A character has two bytes in memory, and up to three in a file. Commands that replace values are recorded and add nothing.
        var grown = Math.Max(0, bytesOfState - _last.BytesOfState);
        return Saved.Length + Math.Min(grown + (grown / 2), recorded() - _last.Recorded) > largest;
    }

    /// <summary>The moment at which a snapshot began.</summary>
    /// <param name="BytesOfState">The memory that the state used.</param>
    /// <param name="Recorded">The number of bytes that the journal had recorded.</param>
    private readonly record struct Mark(long BytesOfState, long Recorded);
}
