using System.Globalization;
using System.Text.RegularExpressions;

namespace Faultline.Programs;

/// <summary>The memory, processes and disk space that all programs of a host may use together.</summary>
/// <remarks>
/// A stated limit of memory or processes acts as in a cgroup, and programs can read it in <c>/sys/fs/cgroup</c>. Where
/// none is stated, a default protects this machine: a run that reaches it ends with a <see cref="ProgramException"/>.
/// </remarks>
public sealed partial record HostLimits
{
    /// <summary>The bytes of memory that a host without a stated limit may use.</summary>
    public const long DefaultMemory = 2L << 30;

    /// <summary>The number of processes and threads that a host without a stated limit may have.</summary>
    public const int DefaultProcesses = 4_096;

    /// <summary>The bytes that the changed files of a host may take by default.</summary>
    public const long DefaultDisk = 4L << 30;

    /// <summary>The largest size that a limit can have. No machine reaches it.</summary>
    public const long MaxSize = 1L << 50;

    /// <summary>The form of a size, for messages.</summary>
    public const string SizeForm = "a size such as 512m or 2g";

    private const string Units = "KMGT";

    /// <summary>Gets the limits of a host that states none.</summary>
    public static HostLimits Default { get; } = new();

    /// <summary>
    /// Gets the bytes of memory above which its largest process gets <c>SIGKILL</c>. Default: null, none are stated.
    /// </summary>
    public long? Memory { get; init; }

    /// <summary>Gets the bytes that it may use beyond <see cref="Memory"/>. Default: 0. Null means any.</summary>
    public long? Swap { get; init; } = 0;

    /// <summary>
    /// Gets the number of processes and threads at which <c>fork</c> and <c>clone</c> fail with <c>EAGAIN</c>.
    /// Default: null, none is stated.
    /// </summary>
    public int? Processes { get; init; }

    /// <summary>
    /// Gets the size of its disk in bytes, including its volumes. A run that fills it ends with a
    /// <see cref="ProgramException"/>. Default: <see cref="DefaultDisk"/>.
    /// </summary>
    public long Disk { get; init; } = DefaultDisk;

    /// <summary>Gets whether its programs are in a cgroup.</summary>
    internal bool HasGroup => Memory is not null || Processes is not null;

    /// <summary>Parses a size as Docker does: bytes, or a number with a binary unit, as in <c>1.5g</c>.</summary>
    /// <param name="text">The text.</param>
    /// <param name="bytes">The size, from 0 to <see cref="MaxSize"/>.</param>
    /// <returns>Whether the text is such a size.</returns>
    public static bool TryParseSize(string text, out long bytes)
    {
        bytes = 0;
        if (Size.Match(text) is not { Success: true, Groups: var parts }) return false;
        var power = parts["unit"].Value is [var unit] ? Units.IndexOf(char.ToUpperInvariant(unit)) + 1 : 0;
        var size = double.Parse(parts["number"].Value, CultureInfo.InvariantCulture) * (1L << (10 * power));
        if (size > MaxSize) return false;
        bytes = (long)size;
        return true;
    }

    /// <summary>Writes a size in the largest binary unit that divides it, such as <c>64 MiB</c>.</summary>
    internal static string Words(long bytes)
    {
        var power = Math.Min((int)long.TrailingZeroCount(bytes) / 10, Units.Length);
        return $"{Figures.Count(bytes >> (10 * power))} {(power == 0 ? "bytes" : $"{Units[power - 1]}iB")}";
    }

    [GeneratedRegex(@"^(?<number>[0-9]{1,20}(\.[0-9]{1,20})?) ?((?<unit>[kKmMgGtT])[iI]?)?[bB]?\z")]
    private static partial Regex Size { get; }
}
