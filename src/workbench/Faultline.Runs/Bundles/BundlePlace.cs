using System.Text;
using Faultline.Programs;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Files;
using Faultline.Workbench.Images;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Bundles;

/// <summary>A temporary copy of a bundle's files with their secrets put back, from which its programs run.</summary>
internal sealed class BundlePlace : IDisposable
{
    private readonly string _scratch = OpenedRun.NewScratch();
    private readonly BundleManifest _bundle;
    private readonly BundleTerms _terms;

    /// <summary>Copies the files.</summary>
    /// <param name="folder">The unpacked bundle.</param>
    /// <param name="bundle">Its manifest.</param>
    /// <param name="terms">Has the secrets that it lacks.</param>
    /// <exception cref="BadInputException">The files cannot be copied.</exception>
    public BundlePlace(string folder, BundleManifest bundle, BundleTerms terms)
    {
        (_bundle, _terms) = (bundle, terms);
        foreach (var name in bundle.Secrets?.Keys.ToList() ?? []) Mask.Values.AddSecret(name, TextOf(name) ?? "");
        try
        {
            CopyFiles(folder, _scratch, bundle.Secrets is null ? null : Reveal);
        }
        catch (BadInputException)
        {
            Dispose();
            throw;
        }
    }

    /// <summary>Gets the folder that has each file below its full path.</summary>
    public string Copy => Path.Combine(_scratch, BundleManifest.FilesFolder);

    /// <summary>Copies the user's files of an unpacked bundle, with their modes and times.</summary>
    /// <param name="folder">The bundle.</param>
    /// <param name="target">The folder of the other bundle.</param>
    /// <param name="change">Changes the bytes of a small file, given as one character each; null for no change.</param>
    /// <exception cref="BadInputException">That fails, or there is a link, which could lead anywhere.</exception>
    public static void CopyFiles(string folder, string target, Func<string, string>? change = null)
    {
        try
        {
            var top = new DirectoryInfo(Path.Combine(folder, BundleManifest.FilesFolder));
            CopyEntry(top, Path.Combine(target, BundleManifest.FilesFolder), change);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new BadInputException(
                $"the bundle's files cannot be copied: {error.Message.TrimEnd('.')}; give the archive that "
                + "`faultline bundle` wrote", error);
        }
    }

    /// <summary>Creates a run whose programs have only these files, and the variables of the bundle.</summary>
    /// <exception cref="BadInputException">It is not possible here.</exception>
    public RunSetup Setup(RunSettings settings, FaultPlan plan, IReadOnlyList<RecordedImage>? images)
    {
        var place = new RecordedPlace(Copy, _bundle.Paths, _bundle.User, _bundle.Group)
        {
            Private = _terms.SharesHome ? PrivateFolders.None : PrivateFolders.Homes(Copy, ToolFiles.Systems),
        };
        var variables =
            _bundle.Variables.ToDictionary(static one => one.Key, one => SecretMarkers.Reveal(one.Value, TextOf));
        var store = new ImageStore
        {
            Recorded = images ?? [],
            HasOnlyRecorded = true,
            AvoidsRegistries = !_terms.MayPull,
        };
        settings = settings.WithSecrets(TextOf);
        var system = ProgramSystem.Read(
            FileList.Map(_bundle.System!, path => Copy + path), settings.System, store, new RunOrigin(place, variables),
            settings.ComposeProfiles, settings.Probes);
        system.RepeatsEmulation = !_bundle.HadNamespaces;
        return RunSetup.Create(system, settings, plan.WithSecrets(TextOf));
    }

    public void Dispose() => Directory.Delete(_scratch, recursive: true);

    private static void CopyEntry(FileSystemInfo source, string target, Func<string, string>? change)
    {
        FileSystemInfo[] ends = [source, new FileInfo(target), new FileInfo(Path.GetDirectoryName(target)!)];
        if (Array.Find(ends, static one => one.LinkTarget is not null) is { } link)
            throw new IOException($"{link.FullName} is a link");
        if (source is DirectoryInfo folder)
        {
            Directory.CreateDirectory(target);
            foreach (var entry in folder.GetFileSystemInfos("*", new EnumerationOptions { AttributesToSkip = 0 }))
                CopyEntry(entry, Path.Combine(target, entry.Name), change);
        }
        else if (source is FileInfo { Length: var length })
        {
            // Reading a named pipe would wait. Like an empty file, it has no length.
            File.Delete(target);
            if (length == 0) File.WriteAllBytes(target, []);
            else if (change is null || length > WithheldSecrets.MaxSearched) File.Copy(source.FullName, target);
            else File.WriteAllBytes(target, Encoding.Latin1.GetBytes(change(WithheldSecrets.Read(source.FullName))));
        }

        var own = source is DirectoryInfo ? 0b111_000_000 : 0b100_000_000;
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(target, (source.UnixFileMode & BundleArchive.Rights) | (UnixFileMode)own);
        File.SetLastWriteTimeUtc(target, source.LastWriteTimeUtc);
    }

    private byte[]? BytesOf(string name) =>
        _bundle.Secrets is not { } listed || !listed.TryGetValue(name, out var packed) ? null
        : packed is null ? _terms.Secrets.GetValueOrDefault(name)
        : Encoding.UTF8.GetBytes(packed);

    private string? TextOf(string name) => BytesOf(name) is { } bytes ? Encoding.UTF8.GetString(bytes) : null;

    private string Reveal(string content) =>
        SecretMarkers.Reveal(content, name => BytesOf(name) is { } bytes ? Encoding.Latin1.GetString(bytes) : null);
}
