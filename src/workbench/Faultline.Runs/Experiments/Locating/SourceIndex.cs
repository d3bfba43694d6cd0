using System.IO.Enumeration;
using Faultline.Programs.Sandboxes;

namespace Faultline.Workbench.Experiments.Locating;

/// <summary>The files in the directory of a project and in its build contexts. It follows no link.</summary>
/// <param name="folders">Those directories.</param>
internal sealed class SourceIndex(IEnumerable<string> folders)
{
    private const int MaxFiles = 500_000;

    private static readonly string[] OfOthers = ["node_modules", "vendor", "site-packages", "faultline-out"];

    private readonly string[] _folders = [.. folders.Select(FileView.WithoutLinks).Distinct()];

    private ILookup<string, string> ByName => field ??=
        _folders.SelectMany(FilesIn).Take(MaxFiles).Distinct().ToLookup(static path => Path.GetFileName(path));

    /// <param name="path">A full path without links.</param>
    public bool Contains(string path) => Array.Exists(_folders, folder => SandboxFiles.IsIn(path, folder));

    /// <summary>Finds the file whose path ends most like another path; null if there is none, or a tie.</summary>
    /// <param name="path">The path, as a compiler or an image has it.</param>
    /// <param name="fits">Says whether a file of the project can be meant.</param>
    public string? Find(string path, Func<string, bool> fits)
    {
        var candidates = ByName[Path.GetFileName(path)].Where(fits)
            .GroupBy(candidate => (CommonEnd(path, candidate), IsWhole(path, candidate)));
        return candidates.MaxBy(static same => same.Key)?.ToList() is [var only] ? only : null;
    }

    /// <summary>Gets whether a path ends with the whole path of a file in its directory, or the reverse.</summary>
    public bool IsWhole(string path, string file) => file.EndsWith($"/{path}", StringComparison.Ordinal)
        || Array.Exists(_folders, folder => SandboxFiles.IsIn(file, folder)
            && path.EndsWith(file[folder.Length..], StringComparison.Ordinal));

    private static int CommonEnd(string first, string second) => first.Split('/').Reverse()
        .Zip(second.Split('/').Reverse()).TakeWhile(static pair => pair.First == pair.Second).Count();

    private static IEnumerable<string> FilesIn(string folder)
    {
        if (!Directory.Exists(folder)) return [];
        var options = new EnumerationOptions { RecurseSubdirectories = true };
        options.AttributesToSkip |= FileAttributes.ReparsePoint;
        return new FileSystemEnumerable<string>(folder, static (ref entry) => entry.ToFullPath(), options)
        {
            ShouldIncludePredicate = static (ref entry) => !entry.IsDirectory,
            ShouldRecursePredicate = static (ref entry) => !OfOthers.Contains(entry.FileName.ToString()),
        };
    }
}
