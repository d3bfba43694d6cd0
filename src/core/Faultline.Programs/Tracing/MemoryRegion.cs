using System.Globalization;

namespace Faultline.Programs.Tracing;

/// <summary>A part of the memory of a process, as <c>/proc/PID/maps</c> describes it.</summary>
/// <param name="Memory">Where it is.</param>
/// <param name="Rights">What may be done with it, such as <c>r-xp</c>.</param>
/// <param name="Offset">Its place in its file.</param>
/// <param name="File">The numbers of that file and of its disk.</param>
/// <param name="Path">The path of that file, a name such as <c>[stack]</c>, or nothing.</param>
internal sealed record MemoryRegion(Block Memory, string Rights, ulong Offset, string File, string Path)
{
    public bool IsCode => Rights[2] == 'x';

    /// <summary>Gets the number of the file on its disk.</summary>
    public ulong Number => ulong.Parse(File.Split(' ')[1], CultureInfo.InvariantCulture);

    public bool IsShared => Rights[3] == 's';

    /// <summary>Gets whether the kernel gives it to each program: its functions, and their data.</summary>
    public bool IsKernels => Path.StartsWith("[v", StringComparison.Ordinal);

    /// <summary>Gets the regions of a process, from the lowest address on.</summary>
    public static IEnumerable<MemoryRegion> Of(Tracee thread) => System.IO.File.ReadLines(thread.ProcessFile("maps")).Select(Parse);

    /// <summary>Gets whether it is the same part of a file, which may have a new number in a snapshot.</summary>
    public bool IsSameAs(MemoryRegion other) => (Memory, Offset) == (other.Memory, other.Offset)
        && System.IO.Path.GetFileName(Path) == System.IO.Path.GetFileName(other.Path);

    public bool Contains(ulong address) => address - Memory.Address < Memory.Length;

    /// <summary>Reads a line of <c>maps</c>.</summary>
    public static MemoryRegion Parse(string line)
    {
        var fields = line.Split(' ', 6);
        var range = Array.ConvertAll(fields[0].Split('-'), Hex);
        return new(
            new Block(range[0], range[1] - range[0]), fields[1], Hex(fields[2]), $"{fields[3]} {fields[4]}",
            fields[5].TrimStart());
    }

    private static ulong Hex(string digits) =>
        ulong.Parse(digits, NumberStyles.HexNumber, CultureInfo.InvariantCulture);
}
