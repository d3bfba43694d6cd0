using System.Text;
using System.Text.RegularExpressions;
using Faultline.Programs;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Files;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Readers;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Bundles;

/// <summary>Chooses what a bundle takes from the user's machine: only what its run has used.</summary>
/// <param name="system">The programs.</param>
/// <param name="run">A run of them.</param>
/// <param name="secrets">Takes the secrets out.</param>
internal sealed partial class BundledFiles(ProgramSystem system, CompletedRun run, WithheldSecrets secrets)
{
    private readonly string _file = Path.GetFullPath(system.Path);
    private readonly UsedVariables _used = new(system.Spec.Inputs, run.Inputs.Paths);

    /// <summary>The folder of the file. The installed systems share some scripts in the one above.</summary>
    private string Folder => InstalledSystems.Names.Contains(system.Name)
        ? Path.GetDirectoryName(Path.GetDirectoryName(_file))!
        : Path.GetDirectoryName(_file)!;

    private IEnumerable<ProgramOptions> Programs => ProgramFiles.Started(system, run.Setup.Settings);

    /// <summary>Gets the settings with the full path of each file that an option names.</summary>
    public RunSettings Settings => system.Declared.Where(static one => one.Type == OptionType.File)
        .Where(one => run.Setup.Settings.Options.ContainsKey(one.Option.Name))
        .Aggregate(run.Setup.Settings, static (all, one) => all.WithOption(one.Option.Name, one.ValueIn(all)));

    /// <summary>Copies the files below a folder, each to its full path.</summary>
    /// <returns>A manifest that lacks only the hashes of other files.</returns>
    /// <exception cref="BadInputException">They are too large.</exception>
    public BundleManifest CopyTo(string target)
    {
        if (Folder == "/")
            throw new BadInputException($"{system.Path} is in the root directory: move it into a directory of its own");
        var named = Programs.Where(static one => one.Image is null).SelectMany(
            static one => one.Words.Append(one.Name).SelectMany(static word => word.Split('=')))
            .Where(static word => word.Length > 0 && !word.Contains('\0', StringComparison.Ordinal))
            .Select(word => Path.GetFullPath(word, Path.GetDirectoryName(_file)!).TrimEnd('/'))
            .Concat(ProgramFiles.OfContainers(system.With(run.Setup.Settings))).Where(Path.Exists).ToList();
        var given = system.Declared.Where(static one => one.Type == OptionType.File)
            .Select(one => Settings.Options.GetValueOrDefault(one.Option.Name));
        bool IsOwn(string path) => path.Length > 1 && !RecordedPlace.IsInstalled(path);

        // An included project can mount its own directories.
        var mounted = ProgramFiles.OfContainers(system.With(run.Setup.Settings))
            .Where(path => IsOwn(path) && Directory.Exists(path) && !IsIn(path, Folder));
        string[] folders = [Folder, .. mounted];
        bool IsInFolders(string path) => Array.Exists(folders, folder => IsIn(path, folder));
        string[] others =
        [
            .. named.Intersect(run.Inputs.Paths).Where(path => File.Exists(path) && IsOwn(path))
                .Union(given.OfType<string>()).Union(system.Spec.Files).Where(path => !IsInFolders(path)),
        ];
        string[] all = [.. run.Inputs.Paths.Union(named).Append(_file)
            .Where(path => IsInFolders(path) && Path.Exists(path)).Union(others)];
        if (all.Where(File.Exists).Sum(static path => new FileInfo(path).Length) > BundleArchive.MaxBytes / 2)
        {
            throw new BadInputException(
                $"the run uses over {Figures.Bytes(BundleArchive.MaxBytes / 2)} of files in {Folder}: "
                + "move its programs out of that directory");
        }

        foreach (var path in all.Where(static path => Path.GetFileName(path) == ".env"))
            ClusterSecrets.AddEnvFile(Path.GetDirectoryName(path)!, ProgramOptions.ShellVariables);
        // A database needs the empty directories beside its files.
        var parents = all.Select(static path => Path.GetDirectoryName(path)!).Except(folders).Where(IsInFolders);
        foreach (var path in all.Concat(parents.SelectMany(EmptyFoldersIn))) Copy(path, target + path);
        foreach (var folder in Directory.GetDirectories(target, "*", SearchOption.AllDirectories))
        {
            Directory.SetLastWriteTimeUtc(folder, DateTime.UnixEpoch);
            if (IsInFolders(Path.GetDirectoryName(folder[target.Length..])!)) CopyMode(folder[target.Length..], folder);
        }

        return new BundleManifest
        {
            Format = BundleManifest.CurrentFormat,
            Build = BuildIdentity.Current,
            System = system.FullName,
            Paths = [.. folders, .. others],
            User = RecordedPlace.Present.User,
            Group = RecordedPlace.Present.Group,
            HadNamespaces = system.HasNamespaces,
            Variables = Variables(),
        };
    }

    /// <summary>Gets the other variables of the shell that the copied files name.</summary>
    public IEnumerable<string> NamedVariables(string target) => system.Spec.UsesShellVariables
        ? Directory.GetFiles(target, "*", SearchOption.AllDirectories)
            .Where(static path => new FileInfo(path).Length < 1 << 20)
            .SelectMany(static path => Word.Matches(File.ReadAllText(path))).Select(static word => word.Value)
            .Intersect(ProgramOptions.ShellVariables.Keys).Except(ClusterBinder.FixedVariables.Keys)
            .Except(_used.OfShell).Order(StringComparer.Ordinal)
        : [];

    private static bool IsIn(string path, string folder) =>
        (path + "/").StartsWith(folder + "/", StringComparison.Ordinal);

    private static IEnumerable<string> EmptyFoldersIn(string parent) => Directory
        .EnumerateDirectories(parent, "*", new EnumerationOptions())
        .Where(static folder => !Directory.EnumerateFileSystemEntries(folder, "*", new EnumerationOptions()).Any());

    /// <summary>PostgreSQL, for one, refuses a directory that others may read.</summary>
    private static void CopyMode(string folder, string copy)
    {
        const UnixFileMode own = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
        if (!OperatingSystem.IsWindows()) File.SetUnixFileMode(copy, File.GetUnixFileMode(folder) | own);
    }

    /// <summary>A link is copied as what it leads to.</summary>
    private void Copy(string path, string copy)
    {
        Directory.CreateDirectory(Directory.Exists(path) ? copy : Path.GetDirectoryName(copy)!);
        if (Directory.Exists(path)) return;

        // Reading a named pipe would wait. Like an empty file, it has no length.
        var file = File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path);
        var content = file is FileInfo { Length: > 0 } ? ContentOf(path) : "";
        if (content is null) File.Copy(path, copy);
        else File.WriteAllBytes(copy, Encoding.Latin1.GetBytes(content));
        if (!OperatingSystem.IsWindows()) File.SetUnixFileMode(copy, file.UnixFileMode);

        // Python compares the time of a source with that in its compiled file, in whole seconds.
        var time = File.GetLastWriteTimeUtc(path);
        File.SetLastWriteTimeUtc(copy, time.AddTicks(-(time.Ticks % TimeSpan.TicksPerSecond)));
    }

    /// <returns>The bytes of the copy as one character each; null for those of the file.</returns>
    private string? ContentOf(string path)
    {
        if (system.Spec.Inputs.SecretFiles.FirstOrDefault(one => IsIn(path, one.Path)) is ({ } top, var name))
            return secrets.Content(path, name + path[top.Length..].Replace('/', '.'));
        if (_used.TextOf(path, secrets) is { } text) return ValueFinder.AsBytes(text);
        if (Path.GetFileName(path) != ".env") return secrets.Content(path, null);

        // A program has read this .env by itself. If its syntax is unknown, any of it could be a secret.
        var entries = ClusterSecrets.AddEnvFile(Path.GetDirectoryName(path)!, ProgramOptions.ShellVariables);
        if (entries.Count == 0) return secrets.Content(path, ".env");
        return ValueFinder.AsBytes(string.Concat(entries.Select(entry => secrets.Entry(entry, isRaw: false) + "\n")));
    }

    /// <summary>
    /// The fixed ones, those that a compose project uses, and the folders of <c>PATH</c> from which programs have come.
    /// </summary>
    private SortedDictionary<string, string> Variables()
    {
        var variables = new SortedDictionary<string,
            string>(ClusterBinder.FixedVariables.ToDictionary(), StringComparer.Ordinal);
        foreach (var name in _used.OfShell)
            variables[name] = secrets.Variable(name, ProgramOptions.ShellVariables[name]);
        if (!system.Spec.UsesShellVariables) return variables;
        var used = run.Inputs.Paths.Select(Path.GetDirectoryName).ToHashSet();
        var folders = ProgramOptions.ShellVariables.GetValueOrDefault("PATH", "").Split(':')
            .Where(folder => used.Contains(folder.TrimEnd('/')));
        variables["PATH"] = string.Join(':', folders.Union(variables["PATH"].Split(':')));
        return variables;
    }

    [GeneratedRegex(@"\w+")]
    private static partial Regex Word { get; }
}
