using System.Text.RegularExpressions;
using static System.FormattableString;

namespace Faultline.Programs.Sandboxes.Tables;

/// <summary>
/// The memory regions in <c>/proc/PID/maps</c> and <c>smaps</c>, without the paths and numbers of this machine.
/// The C library reads <c>maps</c> to find a stack, so that text must also be the same after a snapshot.
/// </summary>
internal static partial class RegionText
{
    /// <summary>
    /// Begins the name of a file in memory that stands for a mapped file which a snapshot could not open. The path of
    /// that file follows.
    /// </summary>
    public const string StandIn = "in place of ";

    /// <summary>The kernel pads a line to this width before the name of its region.</summary>
    private const int Width = 72;

    /// <summary>Gets the text that programs see in place of the kernel's.</summary>
    public static string Of(Sandbox sandbox, string real) =>
        OfFile().Replace(Adjoining().Replace(real, Join), line => Rename(sandbox, line));

    /// <summary>
    /// Whether the kernel joins such regions depends on forks and page faults of the past, which no snapshot has.
    /// </summary>
    private static string Join(Match lines)
    {
        var line = $"{lines.Groups["start"]}-{lines.Groups["end"]}{lines.Groups["rest"]}";
        return lines.Groups["heap"].Success ? $"{line.PadRight(Width)} [heap]\n" : $"{line}\n";
    }

    private static string Rename(Sandbox sandbox, Match line)
    {
        var (name, table) = (line.Groups["path"].Value, sandbox.Table);
        var path = line.Groups["standIn"].Success ? name : sandbox.Files.PathOf(name);
        var number = FileTable.Has(path) ? table.InodeAt(path).Number : 1;
        return Invariant($"{line.Groups["start"]} 00:{table.DeviceOf(path).Minor:x2} {number}").PadRight(Width)
            + $" {DescriptorLinks.Renumber(table, path)}";
    }

    /// <summary>Two or more anonymous regions with the same rights, and no gap between them.</summary>
    [GeneratedRegex("""
        (?m)^(?<start>\w+)-(?<end>\w+)(?<rest>\ \S+\ 0+\ 00:00\ 0\ )\ *(?<heap>\[heap\])?\n
        (?:\k<end>-(?<end>\w+)\k<rest>\ *(?<heap>\[heap\])?\n)+
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Adjoining();

    /// <summary>The addresses, rights and offset of a region, its disk and number, and its file.</summary>
    [GeneratedRegex(
        @"(?m)^(?<start>[0-9a-f]+-[0-9a-f]+ \S+ \S+) \S+ [1-9][0-9]* +(?<standIn>/memfd:" + StandIn + ")?(?<path>.*)$")]
    private static partial Regex OfFile();
}
