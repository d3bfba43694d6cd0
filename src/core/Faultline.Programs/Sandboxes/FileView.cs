using System.Text.RegularExpressions;

namespace Faultline.Programs.Sandboxes;

/// <summary>
/// Which files of this machine the programs of a host see: all but those that change from run to run.
/// </summary>
/// <param name="Temporary">The entries of <c>/tmp</c> that they see; null for all.</param>
/// <param name="Hidden">What they do not see, whether it exists yet or not. The folders are without links.</param>
internal sealed partial record FileView(string[]? Temporary, string[] Hidden)
{
    public const string TemporaryFolder = "/tmp";

    /// <summary>Programs look for these files to learn whether they are in a container.</summary>
    private static readonly string[] Marks = [.. Tracing.Permissions.ContainerMarks.Where(File.Exists)];

    /// <summary>Gets the view with an empty <c>/tmp</c>.</summary>
    public static FileView Plain { get; } = new([], []);

    /// <summary>Gets where they see their own files.</summary>
    public FixedPaths Paths { get; private init; } = FixedPaths.None;

    /// <summary>Gets the folders that are empty for them. Those in an unseen entry of <c>/tmp</c> drop out.</summary>
    public PrivateFolders Private
    {
        get;
        init => field = new([.. value.Hidden.Where(IsReached)], [.. value.Shown.Where(IsReached)]);
    } = PrivateFolders.None;

    /// <summary>Gets the entries of <c>/tmp</c> that lead to files which they know by fixed paths.</summary>
    public string[] Unlisted => [.. Paths.Folders.Select(static one => one.Real).Append(Paths.RealHome ?? "")
        .Select(EntryOfTemporary).OfType<string>().Where(_ => Temporary is not null)];

    /// <summary>Finds out what the programs of a host see. Whatever their commands name is among that.</summary>
    /// <param name="program">The program.</param>
    /// <param name="place">Has copies that the sandbox mounts at their recorded paths; null for none.</param>
    /// <param name="results">The folder for the results of the run; null for none.</param>
    public static FileView Of(ProgramOptions program, RecordedPlace? place, string? results)
    {
        static string FileOf(ProgramOptions one) => one.BuiltIn is null ? one.FindFile() : "";
        var (paths, file) = (FixedPaths.Of(program, place), FileOf(program));
        if (place is not null) (program, file) = (place.AsSeen(program), place.AsSeen(file));
        var folder = WithoutLinks(program.Folder);
        string[] words =
        [
            file, folder, Path.GetFullPath(program.Folder), .. program.Words,
            .. paths.Mounts.Select(static one => one.Real), paths.RealHome ?? "",
            .. program.WithOthers.Skip(1).Select(FileOf),
        ];
        string[] named =
            [.. words.Where(static word => word.Length > 0 && !word.Contains('\0', StringComparison.Ordinal))
            .Select(word => Path.GetFullPath(word, folder)).Where(Path.Exists).SelectMany(AsGivenAndReal)];
        var mentioned = words.Concat(program.Environment.Values)
            .SelectMany(static word => TemporaryPath().Matches(word))
            .Select(static match => match.Value).Where(Path.Exists).SelectMany(AsGivenAndReal);
        string[]? temporary = folder == TemporaryFolder ? null :
        [
            .. named.Concat(mentioned).Select(EntryOfTemporary).OfType<string>().Distinct()
            .Order(StringComparer.Ordinal),
        ];

        string[] own = place is not null ? [] :
        [
            .. ((string[])[folder, WithoutLinks(Environment.CurrentDirectory)]).Distinct().SelectMany(OwnFiles.In)
                .Union(results is null ? [] : OwnFiles.OfRun(WithoutLinks(results)))
                .Union(paths.Mounts.SelectMany(static one => CompiledIn(one.Real))),
        ];
        var hidden = own.Where(path => !Array.Exists(named, word => SandboxFiles.IsIn(word, path))
            && !Array.Exists(own, other => other != path && SandboxFiles.IsIn(path, other))
            && (EntryOfTemporary(path) is not { } entry || temporary?.Contains(entry) != false));
        return new FileView(temporary, [.. hidden.Union(Marks)]) { Paths = paths };
    }

    /// <summary>Gets the folders in which Python has cached a project's code. A new clone has none.</summary>
    public static IEnumerable<string> CompiledIn(string project) => FoldersIn(project, depth: 2)
        .Select(static folder => folder + "/__pycache__")
        .Where(static cache => !IsPythonLibrary(cache) && Directory.Exists(cache));

    /// <summary>Gets whether a path is in an installation of Python, or in a virtual environment.</summary>
    public static bool IsPythonLibrary(string path) => path.Contains("/lib/python", StringComparison.Ordinal);

    /// <summary>Gets a folder, and some levels of those below it that are neither hidden nor links.</summary>
    public static IEnumerable<string> FoldersIn(string folder, int depth) => !Directory.Exists(folder) ? [] : Directory
        .GetDirectories(folder, "*", new EnumerationOptions
        {
            RecurseSubdirectories = true,
            MaxRecursionDepth = depth - 1,
            AttributesToSkip = FileAttributes.ReparsePoint | FileAttributes.Hidden,
        })
        .Prepend(folder);

    private bool IsReached(string path) =>
        EntryOfTemporary(path) is not { } entry || Temporary?.Contains(entry) != false;

    private static string? EntryOfTemporary(string path) =>
        path.Split('/') is ["", "tmp", [_, ..] name and not ("." or ".."), ..] ? $"{TemporaryFolder}/{name}" : null;

    private static string[] AsGivenAndReal(string path) => [path, WithoutLinks(path)];

    /// <summary>Gets the full path of a file of this machine, without links if it exists.</summary>
    public static string WithoutLinks(string path)
    {
        using var open = SandboxFiles.OpenLink(path, O_PATH);
        return open is null ? Path.GetFullPath(path) : SandboxFiles.PathOf(open);
    }

    /// <summary>An entry of <c>/tmp</c> in an option, a list of folders or a line for the shell.</summary>
    [GeneratedRegex("""(?<![\w.])/tmp/[^/\s'"`:;,=&|<>()]+""")]
    private static partial Regex TemporaryPath();
}
