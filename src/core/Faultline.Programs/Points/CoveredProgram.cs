using System.Runtime.InteropServices;

namespace Faultline.Programs.Points;

/// <summary>Knows which basic blocks of a program have been reached.</summary>
/// <param name="name">The name of the program.</param>
/// <param name="path">Its file, as its hosts see it.</param>
/// <param name="blocks">Its blocks.</param>
internal sealed class CoveredProgram(string name, string path, ProgramBlocks blocks)
{
    private readonly long[] _places = blocks.Places;
    private readonly CodeReach[] _reaches = new CodeReach[blocks.Places.Length];

    public string Path => path;

    /// <summary>Gets a hash of the places of its blocks.</summary>
    public ulong Digest { get; } = StableHash.Of(MemoryMarshal.AsBytes(blocks.Places.AsSpan()));

    /// <summary>Gets the places of the blocks that no run has reached, from the lowest on.</summary>
    public IEnumerable<long> Unreached => _places.Where((_, block) => _reaches[block] == CodeReach.Never);

    /// <summary>A thread has come to a place. Runs at the same time write the same value.</summary>
    public void Reach(long place, CodeReach how)
    {
        if (Array.BinarySearch(_places, place) is >= 0 and var block && _reaches[block] == CodeReach.Never)
            _reaches[block] = how;
    }

    public ProgramCoverage Describe() => new(name, Path,
    [
        .. blocks.Functions.Select(one => new FunctionCoverage(
            one.Name, _reaches[one.First], one.Count, Count(one.First, one.Count, CodeReach.WithoutFaults),
            Count(one.First, one.Count, CodeReach.UnderFaults)))
            .OrderBy(static function => function.Name, StringComparer.Ordinal),
    ]);

    private int Count(int first, int count, CodeReach how) => _reaches.AsSpan(first, count).Count(how);
}
