using System.Text;

namespace Faultline.Programs;

/// <summary>
/// Finds what Faultline has written. Programs must not see it, or each run would change the next one.
/// </summary>
public static class OwnFiles
{
    /// <summary>The folder in that of a run with the logs of its hosts, until it has ended.</summary>
    public const string UnfinishedLogs = "logs-so-far";

    /// <summary>The first line of a list of system calls.</summary>
    internal const string HeadingOfCalls =
        "# faultline: time, host, program[thread], call. Calls that do not concern the simulator are left out.";

    private const string UsualFolder = "faultline-out";

    /// <summary>How far below a folder results are looked for.</summary>
    private const int Depth = 2;

    private static readonly byte[] Heading = Encoding.UTF8.GetBytes(HeadingOfCalls);
    private static readonly string[] MarksOfRuns = ["run.json", "trace.bin"];
    private static readonly string[] FilesOfCampaigns = ["campaign.html", "campaign.md"];
    private static readonly string[] FilesOfRuns =
    [
        .. MarksOfRuns, "history.jsonl", "evidence.jsonl", "report.html", "shrunk", "log.txt", "bundle.tar.gz",
        "written",
    ];

    private static readonly EnumerationOptions WithoutLinks = new() { AttributesToSkip = FileAttributes.ReparsePoint };

    /// <summary>
    /// Gets the results and lists of calls in a folder, and the usual folder for results in any case.
    /// </summary>
    internal static IEnumerable<string> In(string folder) =>
    [
        Path.Combine(folder, UsualFolder),
        .. Entries(folder).OfType<FileInfo>().Where(IsListOfCalls).Select(static file => file.FullName),
        .. Below(folder, Depth).Own,
    ];

    /// <summary>Gets the folder of a run, or only the run's files in it if it has others too.</summary>
    internal static IEnumerable<string> OfRun(string folder) => Whole(folder, depth: 0);

    private static List<string> Whole(string folder, int depth)
    {
        var (own, count) = Below(folder, depth);
        var isWhole = own.Count == count && count > 0 && own.TrueForAll(path => Path.GetDirectoryName(path) == folder);

        // Programs rely on folders that all users share, such as /var/tmp.
        return isWhole && !new DirectoryInfo(folder).UnixFileMode.HasFlag(UnixFileMode.StickyBit) ? [folder] : own;
    }

    /// <returns>What Faultline has written below a folder, and the number of the folder's entries.</returns>
    private static (List<string> Own, int Entries) Below(string folder, int depth)
    {
        var hasRun = Array.TrueForAll(MarksOfRuns, name => File.Exists(Path.Combine(folder, name)));
        var hasCampaign = Array.TrueForAll(FilesOfCampaigns, name => File.Exists(Path.Combine(folder, name)));
        if (depth == 0 && !hasRun && !hasCampaign && !Directory.Exists(Path.Combine(folder, UnfinishedLogs)))
            return ([], 0);
        var (own, entries) = (new List<string>(), Entries(folder));
        foreach (var entry in entries)
        {
            if (entry.Name is UsualFolder or UnfinishedLogs || (hasCampaign && FilesOfCampaigns.Contains(entry.Name))
                || (hasRun && (FilesOfRuns.Contains(entry.Name) || entry.Extension == ".log")))
                own.Add(entry.FullName);
            else if (entry is DirectoryInfo && depth > 0) own.AddRange(Whole(entry.FullName, depth - 1));
        }

        return (own, entries.Length);
    }

    private static FileSystemInfo[] Entries(string folder)
    {
        try
        {
            return new DirectoryInfo(folder).GetFileSystemInfos("*", WithoutLinks);
        }
        catch (IOException)
        {
            return [];
        }
    }

    private static bool IsListOfCalls(FileInfo file)
    {
        try
        {
            // Neither a device nor a named pipe has a length, so none is opened.
            if (file.Length < Heading.Length) return false;
            using var open = File.OpenHandle(file.FullName, share: FileShare.ReadWrite);
            var start = new byte[Heading.Length];
            return RandomAccess.Read(open, start, 0) == start.Length && start.AsSpan().SequenceEqual(Heading);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
