using System.Formats.Tar;
using System.Runtime.Versioning;
using System.Text.Json;

namespace Faultline.Workbench.Images;

/// <summary>An OCI folder, or an archive of one or of <c>docker save</c>, which can have several images.</summary>
[SupportedOSPlatform("linux")]
internal sealed class ImageArchive : IDisposable
{
    private static readonly string[] NameKeys = ["io.containerd.image.name", "org.opencontainers.image.ref.name"];

    private readonly string? _folder;
    private readonly Stream? _archive;
    private readonly Dictionary<string, TarEntry> _entries = [];

    public ImageArchive(string folder) => _folder = folder;

    /// <summary>Takes over an archive without compression, and reads only the list of its entries.</summary>
    /// <exception cref="InvalidDataException">It is damaged.</exception>
    public ImageArchive(Stream archive)
    {
        _archive = archive;
        var reader = new TarReader(archive, leaveOpen: true);
        while (StoredLayer.Next(reader) is { } entry && _entries.Count < InputLimits.ImageEntries)
            _entries[Path.GetFullPath(entry.Name, "/")] = entry;
    }

    /// <summary>Finds an image.</summary>
    /// <param name="name">Its name, tag or digest; null for the only one.</param>
    /// <returns>The image; null if none has that name.</returns>
    /// <exception cref="InvalidDataException">It is damaged.</exception>
    /// <exception cref="IOException">It has no images, or several and no name is given.</exception>
    public PackedImage? Find(string? name)
    {
        var saved = Json("manifest.json")?.Items();
        var all = saved ?? Json("index.json")?.At("manifests").Items() ?? throw new IOException(
            "it has neither manifest.json nor index.json: give an OCI directory, or an archive of `docker save`");
        if (PackedImage.IsDigest(name))
            return all.Select(one => saved is null ? TryRead(one) : ReadSaved(one))
                .FirstOrDefault(image => image?.Digest == name);
        if (FindPinned(name) is { } pinned) return pinned;
        string[] Names(JsonElement one) => saved is not null
            ? one.At("RepoTags").Texts()
            : [.. NameKeys.Select(key => one.At("annotations").At(key).Text()).OfType<string>()];
        var names = all.Select(one => Names(one).FirstOrDefault()).OfType<string>().Distinct().ToList();
        if (name is null && names.Count > 1)
            throw new IOException($"it has several images: add a colon and one of {string.Join(", ", names)}");
        var found = Array.FindAll(all, one => name is null || Names(one).Any(own => ImageName.AreSame(name, own)));
        if (found is []) return null;
        if (saved is null) return PackedImage.Read(IndexOf(found), OpenBlob);
        var images = Array.ConvertAll(found, ReadSaved);
        return Array.Find(images, static one => one.Platform == PackedImage.OwnPlatform) ?? images[0];
    }

    public void Dispose() => _archive?.Dispose();

    private static JsonElement IndexOf(JsonElement[] manifests) =>
        JsonElement.Parse(
            $$"""{"manifests":[{{string.Join(',', manifests.Select(static one => one.GetRawText()))}}]}""");

    /// <summary>An image that was saved as <c>name@sha256:...</c> has no tag, but the index has that digest.</summary>
    private PackedImage? FindPinned(string? name)
    {
        if (name?.Split('@') is not [_, var digest]) return null;
        var manifests = Json("index.json")?.At("manifests").Items() ?? [];
        var same = Array.FindAll(manifests, manifest => manifest.At("digest").Text() == digest);
        return same is [] ? null : PackedImage.Read(IndexOf(same), OpenBlob);
    }

    private PackedImage? TryRead(JsonElement manifest)
    {
        try
        {
            return PackedImage.Read(IndexOf([manifest]), OpenBlob);
        }
        catch (PlatformNotSupportedException)
        {
            return null;
        }
    }

    private PackedImage ReadSaved(JsonElement saved)
    {
        var file = saved.At("Config").Text() ?? "";
        var image = new PackedImage(
            ImageJson.Bytes(Needed(file)),
            [.. saved.At("Layers").Texts().Select(layer => (Func<Stream>)(() => Needed(layer)))]);
        var digest = "sha256:" + Path.GetFileNameWithoutExtension(file);
        return !PackedImage.IsDigest(digest) || digest == image.Digest
            ? image
            : throw new InvalidDataException($"its part {digest} has other content");
    }

    private Stream OpenBlob(JsonElement descriptor) =>
        Needed("blobs/" + descriptor.At("digest").Text()!.Replace(':', '/'));

    private JsonElement? Json(string name) =>
        Open(name) is { } file ? ImageJson.Parse(ImageJson.Bytes(file), name) : null;

    private Stream Needed(string name) => Open(name) ?? throw new InvalidDataException($"its part {name} is missing");

    private Stream? Open(string name)
    {
        if (name.Contains('\0', StringComparison.Ordinal)) return null;
        var path = Path.GetFullPath(name, "/");
        if (_folder is not null) return File.Exists(_folder + path) ? File.OpenRead(_folder + path) : null;

        // A layer that an archive has twice is a link the second time.
        if (_entries.GetValueOrDefault(path) is { EntryType: TarEntryType.SymbolicLink } link)
            path = Path.GetFullPath(link.LinkName, Path.GetDirectoryName(path) ?? "/");
        return _entries.GetValueOrDefault(path) is not { } entry ? null
            : entry.DataStream is null ? new MemoryStream()
            : new Part(_archive!, entry.DataOffset, entry.Length);
    }

    /// <summary>An entry that can be closed and opened again, unlike those of <see cref="TarReader"/>.</summary>
    private sealed class Part(Stream archive, long start, long length) : Stream
    {
        public override bool CanRead => true;

        public override bool CanSeek => true;

        public override bool CanWrite => false;

        public override long Length => length;

        public override long Position { get; set; }

        public override int Read(byte[] buffer, int offset, int count)
        {
            archive.Position = start + Position;
            count = archive.Read(buffer, offset, (int)Math.Min(count, length - Position));
            Position += count;
            return count;
        }

        public override long Seek(long offset, SeekOrigin origin) =>
            Position = offset + (origin == SeekOrigin.Begin ? 0 : origin == SeekOrigin.Current ? Position : length);

        public override void Flush()
        {
        }

        public override void SetLength(long value) => throw new NotSupportedException();

        public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();
    }
}
