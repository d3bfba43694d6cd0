using System.Formats.Tar;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using System.Text;
using Faultline.Programs;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Workbench.Images;

/// <summary>The unpacked images and layers of a user, each in a folder with the name of its digest.</summary>
/// <remarks>
/// Each is unpacked under a lock and another name, and gets its own only when it is whole and on the disk. So
/// whatever ends the work, the cache stays usable, and the next one to unpack removes what is left.
/// </remarks>
/// <param name="folder">The folder of the cache, which need not exist.</param>
[SupportedOSPlatform("linux")]
internal sealed partial class ImageCache(string folder)
{
    private const string Unfinished = ".unfinished", ConfigurationFile = "/config.json", OwnersFile = "/owners";
    private const UnixFileMode Private = (UnixFileMode)0b111_000_000;

    /// <summary>The error of a lock that another one holds (<c>EWOULDBLOCK</c>).</summary>
    private const int IsLocked = 11;

    public string Folder => folder;

    /// <summary>Gets an image that is unpacked; null if it is not.</summary>
    public ContainerImage? Find(string name, string? digest)
    {
        if (!PackedImage.IsDigest(digest) || PlaceOf(digest!) is var place && !Directory.Exists(place)) return null;
        var bytes = File.ReadAllBytes(place + ConfigurationFile);
        var configuration = ImageJson.Parse(bytes, "configuration");
        var settings = configuration.At("config");
        var variables = new Dictionary<string, string>();
        foreach (var pair in settings.At("Env").Texts().Select(static text => text.Split('=', 2)))
            variables[pair[0]] = pair.ElementAtOrDefault(1) ?? "";
        return new ContainerImage(name, digest!, WithoutLinks(place + "/root"))
        {
            Entrypoint = settings.At("Entrypoint").Texts(),
            Cmd = settings.At("Cmd").Texts(),
            Env = variables,
            User = settings.At("User").Text(),
            WorkingDir = "/" + settings.At("WorkingDir").Text()?.TrimStart('/'),
            Volumes = settings.At("Volumes").Keys(),
            Configuration = Encoding.UTF8.GetString(bytes),
            SetIdBits = SetIdBitsIn(configuration.At("rootfs").At("diff_ids").Texts()),
            Owners = File.ReadAllText(place + OwnersFile).Split('\0', StringSplitOptions.RemoveEmptyEntries)
                .Select(static line => line.Split(' ', 3))
                .ToDictionary(static words => words[2], static words => (Number(words[0]), Number(words[1]))),
        };
    }

    /// <summary>Gets an image, which is unpacked first if it is new.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="image">Its content.</param>
    /// <param name="tell">Takes sentences about the progress.</param>
    public ContainerImage Add(string name, PackedImage image, Action<string> tell)
    {
        if (Find(name, image.Digest) is { } known) return known;
        image.CheckPlatform();
        void Waits() => tell($"waiting for another process to unpack {name}");
        Create(PlaceOf(image.Digest), Waits, place =>
            Unpack(image, place, Waits, (layer, count) => tell($"unpacking {name}: layer {layer} of {count}")));
        return Find(name, image.Digest)!;
    }

    /// <summary>Gets what was noted for a key, such as the digest for a name; null for nothing.</summary>
    public string? Recall(string key) => File.Exists(NoteOf(key)) ? File.ReadAllText(NoteOf(key)) : null;

    /// <summary>Notes a text for a key.</summary>
    public void Note(string key, string text)
    {
        if (Recall(key) == text) return;
        Directory.CreateDirectory(folder + "/notes");
        var draft = $"{folder}/notes/{Path.GetRandomFileName()}";
        File.WriteAllText(draft, text);
        File.Move(draft, NoteOf(key), overwrite: true);
    }

    /// <summary>
    /// Copies a stream into a file without a name, which is gone when it is closed or the process ends.
    /// </summary>
    /// <param name="read">Fills a buffer, and returns how far; 0 at the end.</param>
    public FileStream Spool(Func<byte[], int> read)
    {
        var path = $"{Directory.CreateDirectory(folder, Private).FullName}/{Path.GetRandomFileName()}";
        var file = new FileStream(path, FileMode.CreateNew, FileAccess.ReadWrite, FileShare.Delete, bufferSize: 0);
        try
        {
            File.Delete(path);
            for (var block = new byte[128 << 10]; read(block) is > 0 and var count;)
            {
                file.Write(block, 0, count);
                if (file.Position > InputLimits.ImageBytes)
                    throw new ImageLimitException($"more than {Figures.Bytes(InputLimits.ImageBytes)}");
            }

            file.Position = 0;
            return file;
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>Reads the setuid and setgid bits of files from the layers, which earlier releases kept too.</summary>
    private Dictionary<string, UnixFileMode> SetIdBitsIn(string[] layers)
    {
        var found = new Dictionary<string, UnixFileMode>();
        var stored = layers.Select(digest => PlaceOf(digest) + ".layer").Where(Directory.Exists);
        foreach (var (entry, _) in stored.SelectMany(static place => new StoredLayer(place).Entries()))
        {
            var path = Path.GetFullPath(entry.Name, "/");
            var bits = entry.Mode & (UnixFileMode.SetUser | UnixFileMode.SetGroup);
            if (bits != 0 && (entry.IsFile || entry.Type == TarEntryType.HardLink)) found[path] = bits;
            else found.Remove(path);
        }

        return found;
    }

    /// <summary>Lets a function fill a new folder, unless the cache has that folder.</summary>
    private void Create(string place, Action waits, Action<string> fill)
    {
        if (Directory.Exists(place)) return;
        Directory.CreateDirectory(folder, Private);
        using var held = TryLock(place) ?? AwaitLock(place, waits);
        if (Directory.Exists(place)) return;
        RemoveUnfinished(place);
        try
        {
            fill(Directory.CreateDirectory(place + Unfinished).FullName);
            _ = SyncDisk(held);
            Directory.Move(place + Unfinished, place);
        }
        finally
        {
            if (Directory.Exists(place + Unfinished)) Directory.Delete(place + Unfinished, recursive: true);
        }
    }

    /// <summary>Unpacks an image into an empty folder. It opens only the layers that the cache lacks.</summary>
    private void Unpack(PackedImage image, string place, Action waits, Action<int, int> begins)
    {
        var room = InputLimits.ImageBytes;
        var digests = image.Json.At("rootfs").At("diff_ids").Texts();
        if (digests.Length != image.Layers.Count)
            throw new InvalidDataException("its configuration and its manifest have different numbers of layers");
        var tree = new LayerTree(Directory.CreateDirectory(place + "/root").FullName);
        foreach (var (i, open) in image.Layers.Index())
        {
            try
            {
                if (!PackedImage.IsDigest(digests[i])) throw new InvalidDataException("its digest is not valid");
                var own = PlaceOf(digests[i]) + ".layer";
                Create(own, waits, empty =>
                {
                    begins(i + 1, digests.Length);
                    using var content = new LayerStream(open(), room);
                    new StoredLayer(empty).Write(content, digests[i]);
                });
                var layer = new StoredLayer(own);
                tree.Add(layer);
                room -= layer.Size;
            }
            catch (Exception error) when (error is InvalidDataException or EndOfStreamException)
            {
                throw new InvalidDataException(
                    $"layer {i + 1} of {digests.Length}: {error.Message.TrimEnd('.')}", error);
            }
        }

        File.WriteAllText(place + OwnersFile, string.Concat(tree.Finish().Select(static one =>
            FormattableString.Invariant($"{one.Value.User} {one.Value.Group} {one.Key}\0"))));
        File.WriteAllBytes(place + ConfigurationFile, image.Configuration);
    }

    [LibraryImport("libc", EntryPoint = "syncfs")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int SyncDisk(SafeFileHandle file);

    [LibraryImport("libc", EntryPoint = "realpath", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial string? RealPath(string path, nint buffer);

    private static string WithoutLinks(string path) =>
        RealPath(path, 0) ?? throw new DirectoryNotFoundException($"{path} is missing");

    private static int Number(string text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : 0;

    /// <summary>The kernel releases the lock of a process that is killed.</summary>
    private static SafeFileHandle? TryLock(string place)
    {
        try
        {
            return File.OpenHandle(place + ".lock", FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
        }
        catch (IOException error) when (error.HResult == IsLocked)
        {
            return null;
        }
    }

    private static SafeFileHandle AwaitLock(string place, Action waits)
    {
        for (waits(); ; Thread.Sleep(50))
        {
            if (TryLock(place) is { } held) return held;
        }
    }

    /// <summary>Removes what killed processes have left. The lock of one place is held already.</summary>
    private void RemoveUnfinished(string own)
    {
        foreach (var left in Directory.GetDirectories(folder, "*" + Unfinished))
        {
            var place = left[..^Unfinished.Length];
            using var held = place == own ? null : TryLock(place);
            if ((place == own || held is not null) && Directory.Exists(left)) Directory.Delete(left, recursive: true);
        }
    }

    private string PlaceOf(string digest) => $"{folder}/{digest.Split(':')[1]}";

    private string NoteOf(string key) =>
        $"{folder}/notes/{PackedImage.DigestOf(Encoding.UTF8.GetBytes(key)).Split(':')[1]}";
}
