using System.Globalization;

namespace Faultline.Workbench.Clusters;

/// <summary>Identifies a process: its number, when it started in ticks of the kernel, and the boot from which these count.</summary>
/// <remarks>Numbers of processes are used again, and the wall clock steps: neither tells alone whose process it is.</remarks>
internal sealed record ProcessIdentity(int Id, string Boot, long Start)
{
    private const string BootFile = "/proc/sys/kernel/random/boot_id";

    /// <summary>The 22nd field of <c>/proc/PID/stat</c>, counted from the one after the program's name, which may hold anything.</summary>
    private const int StartField = 22 - 3;

    private const int ThreadsField = 20 - 3;

    /// <summary>The process that has a number now; null if there is none, or one that has ended and was not waited for.</summary>
    /// <remarks>A killed process can be a zombie while some of its threads still run, and keep its files open and locked.</remarks>
    public static ProcessIdentity? From(int id)
    {
        try
        {
            var stat = File.ReadAllText($"/proc/{id}/stat");
            var fields = stat[(stat.LastIndexOf(')') + 2)..].Split(' ');

            // A process that ends holds its files until its last thread has gone, and its first may have gone long before.
            return fields[0] is "Z" or "X" && fields[ThreadsField] is "0" or "1" ? null : new ProcessIdentity(
                id, File.ReadAllText(BootFile).Trim(), long.Parse(fields[StartField], CultureInfo.InvariantCulture));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Parses the output of <see cref="ToString"/>; null for any other text.</summary>
    public static ProcessIdentity? Parse(string text)
    {
        var words = text.Split(' ', StringSplitOptions.TrimEntries);
        if (!int.TryParse(words[0], NumberStyles.None, CultureInfo.InvariantCulture, out var id)) return null;
        return words.Length switch
        {
            3 when long.TryParse(words[2], NumberStyles.None, CultureInfo.InvariantCulture, out var start) => new(id, words[1], start),

            // Version 0.1.0 wrote the wall clock's time: the process is known by it for as long as it runs.
            2 when long.TryParse(words[1], NumberStyles.None, CultureInfo.InvariantCulture, out var time) => OfTime(id, time),
            _ => null,
        };
    }

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Id} {Boot} {Start}");

    private static ProcessIdentity? OfTime(int id, long time)
    {
        try
        {
            using var process = System.Diagnostics.Process.GetProcessById(id);
            return Math.Abs(process.StartTime.ToUniversalTime().Ticks - time) < TimeSpan.TicksPerSecond ? From(id) : null;
        }
        catch (Exception error) when (error is ArgumentException or InvalidOperationException or System.ComponentModel.Win32Exception)
        {
            return null;
        }
    }
}
