using System.Text.RegularExpressions;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes;

/// <summary>The paths at which a host without an image sees its folder, Faultline's scripts and the home.</summary>
/// <remarks>
/// Relative paths can leave the folder. So the folders above it have links to the entries of the real ones, and their
/// number is the same wherever the real one is. The real paths lead to the same files.
/// </remarks>
/// <param name="Folders">
/// The folders of this machine that have a fixed path. Of two names of one folder, the one without links is first.
/// </param>
/// <param name="RealHome">The folder to which <see cref="Home"/> leads; null if that is empty.</param>
internal sealed record FixedPaths((string Real, string Seen)[] Folders, string? RealHome)
{
    public const string Top = "/simulation", Home = Top + "/home";
    private const string Project = Top + "/4/3/2/1/project", Scripts = Top + "/systems";

    /// <summary>A relative path that needs more folders above the project than there are.</summary>
    private const string TooHigh = "../../../../../";

    /// <summary>Gets those of a host with an image.</summary>
    public static FixedPaths None { get; } = new([], null);

    /// <summary>Gets each folder once.</summary>
    public IEnumerable<(string Real, string Seen)> Mounts => Folders.DistinctBy(static one => one.Seen);

    /// <summary>Gets the folders above the project, each with the one of this machine that it stands for.</summary>
    private IEnumerable<(string Real, string Seen)> Levels
    {
        get
        {
            var (real, seen) = Array.Find(Folders, static one => one.Seen == Project);
            while ((real = Path.GetDirectoryName(real)) is not null && (seen = Path.GetDirectoryName(seen)!) != Top)
                yield return (real, seen);
        }
    }

    /// <summary>Chooses them for a host.</summary>
    /// <param name="program">Its program.</param>
    /// <param name="place">Has copies that the sandbox mounts at their recorded paths; null for none.</param>
    public static FixedPaths Of(ProgramOptions program, RecordedPlace? place)
    {
        IEnumerable<(string Real, string Seen)> Names(string folder, string seen) =>
            (place?.AsSeen(folder) is { } recorded && recorded != folder
                ? (string[])[recorded]
                : [FileView.WithoutLinks(folder), Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder))])
            .Distinct().Where(_ => Directory.Exists(folder)).Select(real => (real, seen));

        var all = program.WithOthers.ToList();
        var scripts = all.Select(static one => one.ScriptFolder).OfType<string>().Take(1)
            .SelectMany(folder => Names(folder, Scripts)).ToList();
        var project = Names(program.Folder, Project).ToList();
        var keepsPath = project.Exists(one => one.Real is "/" or FileView.TemporaryFolder
                || SandboxFiles.IsKernels(one.Real) || scripts.Exists(own => SandboxFiles.IsIn(one.Real, own.Real)))
            || all.SelectMany(static one => one.Arguments.Concat(one.Environment.Values).Append(one.Name))
                .Any(static word => word.Contains(TooHigh, StringComparison.Ordinal));

        // Runtimes find packages and settings in the home.
        var home = all.Exists(static one => !one.Environment.ContainsKey("HOME"))
            && ProgramOptions.ShellVariables.GetValueOrDefault("HOME") is ['/', _, ..] own
            && own != FileView.TemporaryFolder && SandboxFiles.StateOf(own + "/.") is not null ? own : null;
        return new FixedPaths([.. scripts, .. keepsPath ? [] : project], home);
    }

    /// <summary>Gets whether a path that programs see is in one of the <see cref="Folders"/>.</summary>
    public bool Has(string seen) => Array.Exists(Folders, one => SandboxFiles.IsIn(seen, one.Seen));

    /// <summary>Gets the path that programs see for one of this machine.</summary>
    public string Seen(string real)
    {
        foreach (var (folder, seen) in Folders)
        {
            if (SandboxFiles.IsIn(real, folder)) return seen + real[folder.Length..];
        }

        return real;
    }

    /// <summary>Gets the path of this machine for one without links that programs see.</summary>
    public string Real(string seen)
    {
        foreach (var (real, folder) in Folders)
        {
            if (SandboxFiles.IsIn(seen, folder)) return real + seen[folder.Length..];
        }

        return seen;
    }

    /// <summary>The same for a path that may lead through the links of the sandbox.</summary>
    public string Origin(string seen) => !SandboxFiles.IsIn(seen, Top) ? seen
        : Folders.Concat(Levels).Append((Real: RealHome ?? Home, Seen: Home))
            .FirstOrDefault(one => SandboxFiles.IsIn(seen, one.Seen)) is ({ } real, var folder)
            ? Path.GetFullPath(real.TrimEnd('/') + seen[folder.Length..] is [_, ..] path ? path : "/")
        : seen;

    /// <summary>Gives a program its fixed folder, and the fixed paths of the files that its words name.</summary>
    /// <param name="program">The program.</param>
    /// <param name="exists">Says whether a path is a file or a folder. Other words may only look like paths.</param>
    public ProgramOptions Apply(ProgramOptions program, Func<string, bool> exists)
    {
        string Text(string text) => Folders.Where(one => text.Contains(one.Real + "/", StringComparison.Ordinal))
            .Aggregate(text, (before, one) => Regex.Replace(
                before, $"""(?<![\w./-]){Regex.Escape(one.Real)}/[^\s'"`:;,=&|<>()\\]+""",
                path => exists(path.Value) ? Seen(path.Value) : path.Value));

        return program with
        {
            Name = Text(program.Name),
            Folder = Seen(program.Folder),
            Arguments = [.. program.Arguments.Select(Text)],
            Environment = program.Environment.ToDictionary(static one => one.Key, one => Text(one.Value)),
        };
    }

    /// <summary>Adds the links to a sandbox that has the <see cref="Folders"/>.</summary>
    public void AddLinks(Sandbox sandbox)
    {
        sandbox.MakeFolders(RealHome is null ? Home : Top);
        if (RealHome is not null) Link(RealHome, sandbox.Files.RealPath(Top) + Home[Top.Length..]);
        foreach (var (real, seen) in Levels)
        {
            var folder = sandbox.Files.RealPath(seen);
            foreach (var name in NamesIn(sandbox.Files.RealPath(real)))
                Link(Path.Combine(real, name), $"{folder}/{name}");
        }
    }

    private static IEnumerable<string> NamesIn(string? folder) => folder is null ? [] : Directory
        .GetFileSystemEntries(folder, "*", new EnumerationOptions { AttributesToSkip = 0 })
        .Select(static path => Path.GetFileName(path));

    private static unsafe void Link(string target, string path)
    {
        fixed (byte* from = PathText.BytesOf(path + "\0"), to = PathText.BytesOf(target + "\0"))
            _ = Libc.Call(SystemCall.symlinkat, (long)to, AT_FDCWD, (long)from);
    }
}
