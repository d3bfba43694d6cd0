using System.Globalization;

namespace Faultline.Programs.Tracing;

/// <summary>The pages of a region that no file has, as <c>/proc/PID/smaps</c> describes them.</summary>
/// <param name="Region">The region.</param>
/// <param name="Flags">Its <c>VmFlags</c>, with a space before each.</param>
/// <param name="Resident">The bytes of those that are in memory.</param>
/// <param name="Swapped">The bytes of the others.</param>
/// <param name="Share">
/// The bytes of all its pages, where one that several processes have counts for each only in part.
/// </param>
internal sealed record RegionUse(MemoryRegion Region, string Flags, long Resident, long Swapped, long Share)
{
    /// <summary>Gets the bytes of all of them.</summary>
    public long Size => Resident + Swapped;

    /// <summary>Reads all regions of a process. The kernel looks at each page for this.</summary>
    /// <exception cref="IOException">The thread has ended.</exception>
    public static IEnumerable<RegionUse> Of(Tracee thread)
    {
        var text = KernelText.Of(thread, "smaps");
        for (var start = 0; start < text.Length; start++)
        {
            var region = MemoryRegion.Parse(text[start..text.IndexOf('\n', start)]);
            var (share, resident, swapped) = (Bytes("\nPss:"), Bytes("\nAnonymous:"), Bytes("\nSwap:"));
            share += Bytes("\nSwapPss:");
            yield return new RegionUse(region, Line("\nVmFlags:").ToString(), resident, swapped, share);

            long Bytes(string name) => long.Parse(Line(name)[..^" kB".Length], CultureInfo.InvariantCulture) << 10;

            ReadOnlySpan<char> Line(string name)
            {
                var first = text.IndexOf(name, start, StringComparison.Ordinal) + name.Length;
                return text.AsSpan(first..(start = text.IndexOf('\n', first)));
            }
        }
    }
}
