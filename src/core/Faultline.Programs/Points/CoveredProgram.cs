using System.Runtime.InteropServices;
using Faultline.Programs.Code;

namespace Faultline.Programs.Points;

/// <summary>The basic blocks of a program's own functions, and which of them have been reached.</summary>
internal sealed class CoveredProgram
{
    private const int LongestFunction = 4 << 20;

    private readonly string _name;

    /// <summary>The places of the blocks in the file, from the lowest on.</summary>
    private readonly long[] _places;
    private readonly CodeReach[] _reaches;
    private readonly List<(string Name, int First, int Count)> _functions = [];

    /// <summary>Finds the blocks.</summary>
    /// <param name="name">The name of the program.</param>
    /// <param name="path">Its file, as its hosts see it.</param>
    /// <param name="table">Its functions.</param>
    /// <param name="file">Its file; null if that cannot be read.</param>
    public CoveredProgram(string name, string path, FunctionTable table, CodeLayout? file)
    {
        var (places, end) = (new List<long>(), 0L);
        foreach (var start in table.Own.Order())
        {
            // A symbol can name a place within another function.
            if (file is null || start < end) continue;
            var code = file.Read<byte>(start, (int)Math.Clamp(table.LengthAt(start), 0, LongestFunction));
            var blocks = InstructionSet.Own.FindBlocks(code);
            _functions.Add((table.NamesAt(start)[0], places.Count, blocks.Count));
            places.AddRange(blocks.Select(block => start + block));
            end = start + code.Length;
        }

        (_name, Path, _places, _reaches) = (name, path, [.. places], new CodeReach[places.Count]);
        Digest = StableHash.Of(MemoryMarshal.AsBytes(_places.AsSpan()));
    }

    public string Path { get; }

    /// <summary>Gets a hash of the places of its blocks.</summary>
    public ulong Digest { get; }

    /// <summary>Gets the places of the blocks that no run has reached, from the lowest on.</summary>
    public IEnumerable<long> Unreached => _places.Where((_, block) => _reaches[block] == CodeReach.Never);

    /// <summary>A thread has come to a place. Runs at the same time write the same value.</summary>
    public void Reach(long place, CodeReach how)
    {
        if (Array.BinarySearch(_places, place) is >= 0 and var block && _reaches[block] == CodeReach.Never)
            _reaches[block] = how;
    }

    public ProgramCoverage Describe() => new(_name, Path,
    [
        .. _functions.Select(one => new FunctionCoverage(
            one.Name, _reaches[one.First], one.Count, Count(one.First, one.Count, CodeReach.WithoutFaults),
            Count(one.First, one.Count, CodeReach.UnderFaults)))
            .OrderBy(static function => function.Name, StringComparer.Ordinal),
    ]);

    private int Count(int first, int count, CodeReach how) => _reaches.AsSpan(first, count).Count(how);
}
