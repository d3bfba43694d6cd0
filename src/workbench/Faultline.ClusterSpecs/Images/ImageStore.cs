using System.Collections.Concurrent;
using System.Runtime.Versioning;
using Faultline.Programs;

namespace Faultline.Workbench.Images;

/// <summary>Finds container images by their names, and unpacks each once into the user's cache.</summary>
/// <remarks>
/// A name is the path of an OCI folder or an archive, or it is looked for in given archives, in those that the variable
/// <c>FAULTLINE_IMAGES</c> lists, in the local Docker or Podman, and in its registry.
/// An image that was just built comes from the engine that built it.
/// A store asks for each name once, so all its runs have the same image.
/// </remarks>
public sealed class ImageStore
{
    /// <summary>The errors of a disk without room (<c>ENOSPC</c>, <c>EDQUOT</c>).</summary>
    private const int NoSpace = 28, NoQuota = 122;

    private static readonly string[] ArchiveEndings = [".tar", ".tar.gz", ".tgz", ".tar.zst"];

    private static readonly AsyncLocal<Action<string>?> Listener = new();

    private readonly Dictionary<(string Name, string Folder), ContainerImage> _found = [];

    /// <summary>Gets a store that Faultline itself does not use.</summary>
    [Obsolete("Create a store: each command has its own.")]
    public static ImageStore Current { get; } = new();

    /// <summary>
    /// Gets or sets what takes sentences about the progress of all stores, for the caller and all work that it starts
    /// from now on; null for nobody.
    /// </summary>
    public static Action<string>? Progress { get => Listener.Value; set => Listener.Value = value; }

    /// <summary>
    /// Gets the folder of the cache. Default: <c>faultline/images</c> in <c>XDG_CACHE_HOME</c> or <c>~/.cache</c>.
    /// </summary>
    public string Cache { get; init; } = Path.Combine(
        Environment.GetEnvironmentVariable("XDG_CACHE_HOME") is ['/', ..] own
            ? own
            : Environment.GetFolderPath(
                Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify)
                + "/.cache",
        "faultline", "images");

    /// <summary>Gets the images of a recorded run. Their names mean these, whatever they mean now.</summary>
    public IReadOnlyList<RecordedImage> Recorded { get; init; } = [];

    /// <summary>Gets whether it refuses all but the <see cref="Recorded"/> images, as for a bundle.</summary>
    internal bool HasOnlyRecorded { get; init; }

    /// <summary>Gets whether it leaves a recorded image in its registry, which a stranger has chosen.</summary>
    internal bool AvoidsRegistries { get; init; }

    /// <summary>Gets the error of each build for this store, or null, so that none runs twice.</summary>
    internal ConcurrentDictionary<string, Lazy<string?>> Builds { get; } = [];

    /// <summary>Gets the engine that has built each name.</summary>
    internal ConcurrentDictionary<string, string> Built { get; } = [];

    /// <summary>Gets an image.</summary>
    /// <param name="name">
    /// Its name, such as <c>redis:7</c>. A path begins with a dot or a slash, or ends like an archive; a colon and a
    /// name after it choose among several images.
    /// </param>
    /// <param name="folder">The folder where relative paths begin.</param>
    /// <param name="archives">The paths of OCI folders and archives in which names are looked for first.</param>
    /// <returns>The unpacked image.</returns>
    /// <exception cref="BadInputException">It is missing, damaged, too large or for another processor.</exception>
    public ContainerImage Get(string name, string folder, IReadOnlyList<string>? archives = null) =>
        Find(name, folder, archives, mayPull: true)!;

    /// <summary>
    /// Gets an image without asking a registry, such as one that the user builds; null if there is none.
    /// </summary>
    /// <inheritdoc cref="Get"/>
    public ContainerImage? FindLocal(string name, string folder, IReadOnlyList<string>? archives = null) =>
        Find(name, folder, archives, mayPull: false);

    private static void Tell(string sentence) => Progress?.Invoke(sentence);

    [SupportedOSPlatform("linux")]
    private static ContainerImage? FromFile(ImageCache cache, string name, string path, string? inner)
    {
        if (Directory.Exists(path)) return FromArchive(cache, name, new ImageArchive(path), inner);
        if (new FileInfo(path) is not { Exists: true } file)
            throw new IOException($"there is no {path}: write it with `docker save -o`, or correct the path");
        using var packed = file.OpenRead();
        if (!packed.CanSeek) throw new IOException($"{path} is a pipe: give a file");
        using var content = new LayerStream(packed, long.MaxValue);
        if (!content.IsCompressed) return FromArchive(cache, name, new ImageArchive(packed), inner);

        // To look into a compressed archive takes as long as to unpack it.
        var key = FormattableString.Invariant(
            $"{path} {packed.Length} {File.GetLastWriteTimeUtc(packed.SafeFileHandle).Ticks} {inner}");
        if (cache.Find(name, cache.Recall(key)) is { } known) return known;
        if (cache.Recall(key) == "") return null;
        Tell($"reading {path}");
        var image = FromArchive(cache, name, new ImageArchive(cache.Spool(block => content.Read(block))), inner);
        cache.Note(key, image?.Digest ?? "");
        return image;
    }

    [SupportedOSPlatform("linux")]
    private static ContainerImage? FromArchive(ImageCache cache, string name, ImageArchive archive, string? inner)
    {
        using (archive) return archive.Find(inner) is { } image ? cache.Add(name, image, Tell) : null;
    }

    [SupportedOSPlatform("linux")]
    private static ContainerImage? FromEngine(ImageCache cache, string name, ContainerEngine? engine)
    {
        if (engine is null) return null;
        if (cache.Find(name, cache.Recall($"{engine}")) is { } known) return known;
        Tell($"copying {name} from {engine.Program}");
        var image = FromArchive(cache, name, new ImageArchive(engine.Save(cache)), null)
            ?? throw new IOException($"`{engine.Program} save` has written no image");
        cache.Note($"{engine}", image.Digest);
        return image;
    }

    /// <summary>
    /// With the containerd store, <c>docker save</c> can omit layers. The ID of an image there is its digest in the
    /// registry, so the same image can be pulled even if its tag has moved.
    /// </summary>
    [SupportedOSPlatform("linux")]
    private static ContainerImage? FromAnyEngine(ImageCache cache, string name, ImageName? origin)
    {
        if (ContainerEngine.With(name).FirstOrDefault() is not { } engine) return null;
        try
        {
            return FromEngine(cache, name, engine);
        }
        catch (InvalidDataException damage) when (origin is not null && PackedImage.IsDigest(engine.Id))
        {
            try
            {
                var image = FromRegistry(cache, name, origin with { Version = engine.Id });
                cache.Note($"{engine}", image.Digest);
                return image;
            }
            catch (RegistryException error)
            {
                throw new InvalidDataException(damage.Message, error);
            }
        }
    }

    [SupportedOSPlatform("linux")]
    private static ContainerImage FromRegistry(ImageCache cache, string name, ImageName wanted)
    {
        ContainerImage? Pulled(string? origin) =>
            origin is not null && cache.Find(name, cache.Recall(origin)) is { } one
                ? one with { Origin = origin }
                : null;
        if (PackedImage.IsDigest(wanted.Version) && Pulled($"{wanted}") is { } same) return same;
        try
        {
            using var registry = new ImageRegistry(wanted, Tell);
            var exact = PackedImage.IsDigest(wanted.Version) ? wanted : registry.Resolve();
            if (Pulled($"{exact}") is null)
            {
                Tell($"pulling {wanted}");
                cache.Note($"{exact}", cache.Add(name, registry.Open(exact.Version, cache), Tell).Digest);
            }

            if (exact != wanted) cache.Note($"{wanted}", $"{exact}");
            return Pulled($"{exact}")!;
        }
        catch (RegistryException error) when (Pulled(cache.Recall($"{wanted}")) is { } last)
        {
            Tell($"{name} is used as it was last pulled, because {error.Message}");
            return last;
        }
    }

    /// <summary>Gets the archive that a name is the path of, and the name in it; null if it is no path.</summary>
    private static (string Path, string? Inner)? AsPath(string name, string folder)
    {
        var (path, inner) = name.Split(':', 2) is [var first, var rest] && !Path.Exists(Path.Combine(folder, name))
            ? (first, rest)
            : (name, null);
        return path is ['.' or '/', ..] || ArchiveEndings.Any(ending => path.EndsWith(ending, StringComparison.Ordinal))
            ? (path, inner)
            : null;
    }

    /// <summary>Looks for the image of a recorded run in every source, under any name.</summary>
    [SupportedOSPlatform("linux")]
    private ContainerImage Recover(
        ImageCache cache, RecordedImage recorded, string folder, string[] archives, bool mayPull)
    {
        var (name, digest, own) = (recorded.Name, recorded.Digest, AsPath(recorded.Name, folder)?.Path);
        if (cache.Find(name, digest) is { } kept) return kept;
        if (!PackedImage.IsDigest(digest)) throw new InvalidDataException("its recorded digest is not valid");
        var wanted = own is null ? ImageName.Parse(name) : null;
        var origin = ImageName.Parse(recorded.Origin ?? "") ?? (mayPull ? wanted : null);
        string[] asked = wanted is null ? [digest] : [digest, name];
        var sources = archives.Prepend(own).OfType<string>().Select(path => Path.GetFullPath(path, folder))
            .Where(Path.Exists).Select(path => (Func<ContainerImage?>)(() => FromFile(cache, name, path, digest)))
            .Concat(asked.SelectMany(static one => ContainerEngine.With(one))
                .Select(engine => (Func<ContainerImage?>)(() => FromEngine(cache, name, engine))))
            .Append(() => origin is null || AvoidsRegistries ? null : FromRegistry(cache, name, origin));
        var (found, failure) = ("no source here has that", default(string));
        foreach (var source in sources)
        {
            try
            {
                if (source() is not { } image) continue;
                if (image.Digest == digest) return image;
                found = $"it is now {image.Digest}";
            }
            catch (Exception error)
                when (error is IOException { HResult: not (NoSpace or NoQuota) } or InvalidDataException)
            {
                failure ??= $" ({error.Message.TrimEnd('.')})";
            }
        }

        throw new IOException($"the run was recorded with {digest}, and {found}{failure}: "
            + (AvoidsRegistries && recorded.Origin is not null ? $"add --pull to get it from {origin}, or " : "")
            + "`docker save` it where the run was made, and name that archive in FAULTLINE_IMAGES");
    }

    [SupportedOSPlatform("linux")]
    private ContainerImage? Search(ImageCache cache, string name, string folder, string[] archives, bool mayPull)
    {
        if (AsPath(name, folder) is var (path, inner))
        {
            return FromFile(cache, name, Path.GetFullPath(path, folder), inner)
                ?? throw new IOException($"{path} has no image {inner}".TrimEnd() + ": check the name");
        }

        var wanted = ImageName.Parse(name)
            ?? throw new IOException("its name is not valid: write one such as redis:7, or a path such as ./shop.tar");
        if (Built.FirstOrDefault(one => ImageName.AreSame(name, one.Key)).Value is { } builder)
        {
            return FromEngine(cache, name, ContainerEngine.With(name, builder).FirstOrDefault())
                ?? throw new IOException($"{builder} has built it, but does not have it: use its default builder");
        }

        return archives.Select(archive => FromFile(cache, name, Path.GetFullPath(archive, folder), name))
            .FirstOrDefault(static image => image is not null)
            ?? FromAnyEngine(cache, name, mayPull ? wanted : null)
            ?? (mayPull ? FromRegistry(cache, name, wanted) : null);
    }

    private ContainerImage? Find(string name, string folder, IReadOnlyList<string>? archives, bool mayPull)
    {
        if (!OperatingSystem.IsLinux())
            throw new BadInputException($"the image {name} needs Linux: on Windows use WSL2, on macOS Docker");
        lock (_found)
        {
            if (_found.TryGetValue((name, folder), out var known)) return known;
            var more = Environment.GetEnvironmentVariable("FAULTLINE_IMAGES")?.Split(
                ':', StringSplitOptions.RemoveEmptyEntries);
            var image = Guarded(name, folder, [.. archives ?? [], .. (more ?? []).Select(Path.GetFullPath)], mayPull);
            return image is null ? null : _found[(name, folder)] = image;
        }
    }

    [SupportedOSPlatform("linux")]
    private ContainerImage? Guarded(string name, string folder, string[] archives, bool mayPull)
    {
        var cache = new ImageCache(Path.GetFullPath(Cache));
        try
        {
            return Recorded.FirstOrDefault(one => one?.Name == name) is { } recorded
                ? Recover(cache, recorded, folder, archives, mayPull) with { Origin = recorded.Origin }
                : HasOnlyRecorded ? throw new IOException(
                    "the bundle's run.json does not list it, and a bundle never builds: ask for a new bundle")
                : Search(cache, name, folder, archives, mayPull);
        }
        catch (Exception error) when (error is IOException or InvalidDataException or UnauthorizedAccessException
            or PlatformNotSupportedException)
        {
            throw new BadInputException($"the image {name} " + error switch
            {
                PlatformNotSupportedException =>
                    $"is for {error.Message}: build or pull it with --platform {PackedImage.OwnPlatform}",
                InvalidDataException => $"is damaged ({error.Message.TrimEnd('.')}): save or pull it again",
                IOException { HResult: NoSpace or NoQuota } =>
                    $"does not fit on the disk of {cache.Folder}: make room, "
                    + "or set XDG_CACHE_HOME to another directory",
                UnauthorizedAccessException =>
                    $"cannot be used ({error.Message.TrimEnd('.')}): "
                    + "allow that, or set XDG_CACHE_HOME to another directory",
                _ => $"cannot be used, as {error.Message}",
            }, error);
        }
    }
}
