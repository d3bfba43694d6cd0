using System.Runtime.CompilerServices;
using Faultline.Programs.Code;
using Faultline.Programs.Machines;

namespace Faultline.Programs.Points;

/// <summary>The basic blocks of a program's own functions.</summary>
internal sealed class ProgramBlocks
{
    private const int LongestFunction = 4 << 20;

    private static readonly ConditionalWeakTable<FunctionTable, ProgramBlocks> Known = [];

    private ProgramBlocks(FunctionTable table, CodeLayout? file)
    {
        var (places, end) = (new List<long>(), 0L);
        foreach (var start in table.Own.Order())
        {
            // A symbol can name a place within another function.
            if (file is null || start < end) continue;
            var code = file.Read<byte>(start, (int)Math.Clamp(table.LengthAt(start), 0, LongestFunction));
            var blocks = InstructionSet.Own.FindBlocks(code);
            Functions.Add((table.NamesAt(start)[0], places.Count, blocks.Count));
            places.AddRange(blocks.Select(block => start + block));
            end = start + code.Length;
        }

        Places = [.. places];
    }

    /// <summary>Gets their places in the file, from the lowest on.</summary>
    public long[] Places { get; }

    /// <summary>Gets each function, with its part of the <see cref="Places"/>.</summary>
    public List<(string Name, int First, int Count)> Functions { get; } = [];

    /// <summary>Gets those of a file that a host has in memory; none if it cannot be read.</summary>
    public static ProgramBlocks Of(ProgramHost host, MappedCode code) => Known.GetValue(code.Functions, table =>
    {
        ProgramBlocks? read = null;
        CodeLayout.Use(host, code.Region.Path, (file, _) => read = new(table, file));
        return read ?? new(table, null);
    });
}
