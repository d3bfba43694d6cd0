using System.Diagnostics;
using System.Formats.Tar;
using System.IO.Compression;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;

namespace Faultline.Cli.Tests.Images;

/// <summary>Makes a container image from texts and from programs of this machine.</summary>
/// <param name="name">Its name in archives.</param>
internal sealed class TestImage(string name = "test:latest")
{
    private const UnixFileMode Usual = (UnixFileMode)0b110_100_100, Executable = (UnixFileMode)0b111_101_101;

    private static readonly string[] Folders = ["/usr/bin", "/usr/sbin", "/bin", "/sbin", "/usr/local/bin"];
    private static readonly DateTimeOffset Time = new(2024, 5, 6, 7, 8, 9, TimeSpan.Zero);

    private readonly List<MemoryStream> _layers = [new()];
    private readonly HashSet<string> _copied = [];

    /// <summary>
    /// Gets the part <c>config</c> of its configuration, with <c>User</c>, <c>WorkingDir</c> and so on.
    /// </summary>
    public JsonObject Config { get; } = [];

    public string Architecture { get; set; } =
        RuntimeInformation.ProcessArchitecture == System.Runtime.InteropServices.Architecture.Arm64 ? "arm64" : "amd64";

    /// <summary>Gets or sets how its layers are compressed in an OCI folder or a registry.</summary>
    public Func<Stream, Stream> Compression { get; set; } = static file =>
        new GZipStream(file, CompressionLevel.Fastest);

    public string Digest => DigestOf(Configuration);

    private IEnumerable<byte[]> Layers =>
        _layers.Select(static layer => (byte[])[.. layer.ToArray(), .. new byte[1024]]);

    private byte[] Configuration => Bytes(new JsonObject
    {
        ["architecture"] = Architecture,
        ["os"] = "linux",
        ["config"] = Config.DeepClone(),
        ["history"] = new JsonArray([.. _layers.Select(static _ => new JsonObject())]),
        ["rootfs"] = new JsonObject { ["type"] = "layers", ["diff_ids"] = List(Layers.Select(DigestOf)) },
    });

    /// <summary>
    /// Begins an image with a shell, programs of this machine, <c>/tmp</c>, and the users root and app (999).
    /// </summary>
    public static TestImage With(params string[] programs) => new TestImage().WithShell(programs);

    /// <summary>Finds a program of this machine; null if it is not installed.</summary>
    public static string? Installed(string program) => program.StartsWith('/')
        ? System.IO.File.Exists(program) ? program : null
        : Folders.Select(folder => $"{folder}/{program}").FirstOrDefault(System.IO.File.Exists);

    public static string DigestOf(byte[] bytes) => "sha256:" + Convert.ToHexStringLower(SHA256.HashData(bytes));

    /// <inheritdoc cref="With"/>
    public TestImage WithShell(params string[] programs) => Programs(["/bin/sh", .. programs])
        .Folder("/tmp", mode: (UnixFileMode)0b1_111_111_111)
        .File("/etc/passwd", "root:x:0:0::/root:/bin/sh\napp:x:999:998::/home/app:/bin/sh\n")
        .File("/etc/group", "root:x:0:\napp:x:998:\nstaff:x:50:app\n");

    /// <summary>
    /// Adds programs at their own paths, with their libraries. The test is skipped if one is missing.
    /// </summary>
    public TestImage Programs(params string[] programs)
    {
        foreach (var program in programs)
        {
            var path = Installed(program);
            Assert.SkipWhen(path is null, $"{program} is not installed");
            using var ldd = Process.Start(
                new ProcessStartInfo("ldd", [path]) { RedirectStandardOutput = true, RedirectStandardError = true })!;
            foreach (var file in ldd.StandardOutput.ReadToEnd().Split().Where(System.IO.File.Exists).Prepend(path))
                Copy(file);
        }

        return this;
    }

    /// <summary>
    /// Adds a file or a whole folder of this machine, by default at its own path. Links are followed.
    /// </summary>
    public TestImage Copy(string source, string? target = null)
    {
        target ??= source;
        if (Directory.Exists(source))
        {
            foreach (var entry in Directory.GetFileSystemEntries(source).Order(StringComparer.Ordinal))
                Copy(entry, target + entry[source.Length..]);
        }
        else if (!OperatingSystem.IsWindows() && _copied.Add(target) && new FileInfo(source) is var file
            && (file.ResolveLinkTarget(returnFinalTarget: true) ?? file).Exists)
        {
            var bytes = System.IO.File.ReadAllBytes(source);
            // Its source gets another time. Without the flag "unchecked", Python would compile that at each start.
            if (file.Extension == ".pyc") bytes[4] = 1;
            File(target, bytes, mode: System.IO.File.GetUnixFileMode(source));
        }

        return this;
    }

    /// <summary>Adds a text. One that begins with <c>#!</c> is executable.</summary>
    public TestImage File(string path, string text, (int User, int Group) owner = default) =>
        File(path, Encoding.UTF8.GetBytes(text), owner,
            text.StartsWith("#!", StringComparison.Ordinal) ? Executable : Usual);

    public TestImage File(
        string path, byte[] bytes, (int User, int Group) owner = default, UnixFileMode mode = Usual) =>
        Add(
            new GnuTarEntry(TarEntryType.RegularFile, path.TrimStart('/'))
            {
                DataStream = new MemoryStream(bytes),
                Mode = mode,
            },
            owner);

    public TestImage Folder(string path, (int User, int Group) owner = default, UnixFileMode mode = Executable) =>
        Add(new GnuTarEntry(TarEntryType.Directory, path.Trim('/') + "/") { Mode = mode }, owner);

    public TestImage Link(string path, string target, TarEntryType type = TarEntryType.SymbolicLink) =>
        Add(new GnuTarEntry(type, path.TrimStart('/')) { LinkName = target });

    /// <summary>Adds any entry to the top layer.</summary>
    public TestImage Add(TarEntry entry, (int User, int Group) owner = default)
    {
        (entry.Uid, entry.Gid, entry.ModificationTime) = (owner.User, owner.Group, Time);
        var layer = _layers[^1];
        using (var writer = new TarWriter(layer, leaveOpen: true)) writer.WriteEntry(entry);
        layer.SetLength(layer.Length - 1024);
        return this;
    }

    /// <summary>Changes bytes of the top layer to some that .NET does not write.</summary>
    public void Patch(ReadOnlySpan<byte> old, ReadOnlySpan<byte> bytes)
    {
        var layer = _layers[^1].GetBuffer().AsSpan();
        bytes.CopyTo(layer[layer.IndexOf(old)..]);
    }

    /// <summary>Begins another layer.</summary>
    public TestImage Layer()
    {
        _layers.Add(new MemoryStream());
        return this;
    }

    /// <summary>Sets a list of its configuration: <c>Entrypoint</c>, <c>Cmd</c> or <c>Env</c>.</summary>
    public TestImage Set(string field, params string[] words)
    {
        Config[field] = List(words);
        return this;
    }

    /// <summary>Gets its parts by their digests, and the digest of its manifest.</summary>
    public (Dictionary<string, byte[]> Blobs, string Manifest) Pack()
    {
        var blobs = new Dictionary<string, byte[]>();
        var manifest = Bytes(new JsonObject
        {
            ["schemaVersion"] = 2,
            ["mediaType"] = "application/vnd.oci.image.manifest.v1+json",
            ["config"] = Describe(Configuration, "config.v1+json"),
            ["layers"] = new JsonArray([.. Layers.Select(layer => Describe(Compress(layer), "layer.v1.tar+gzip"))]),
        });
        blobs[DigestOf(manifest)] = manifest;
        return (blobs, DigestOf(manifest));

        JsonNode Describe(byte[] bytes, string type)
        {
            blobs[DigestOf(bytes)] = bytes;
            return new JsonObject
            {
                ["mediaType"] = "application/vnd.oci.image." + type,
                ["digest"] = DigestOf(bytes),
                ["size"] = bytes.Length,
            };
        }
    }

    /// <summary>Writes an OCI folder.</summary>
    /// <returns>The folder.</returns>
    public string SaveFolder(string folder)
    {
        var (blobs, manifest) = Pack();
        Directory.CreateDirectory(folder + "/blobs/sha256");
        foreach (var (digest, bytes) in blobs)
            System.IO.File.WriteAllBytes($"{folder}/blobs/sha256/{digest[7..]}", bytes);
        System.IO.File.WriteAllText(folder + "/oci-layout", """{"imageLayoutVersion":"1.0.0"}""");
        System.IO.File.WriteAllText(folder + "/index.json", $$$"""
            {"schemaVersion":2,"manifests":[{"mediaType":"application/vnd.oci.image.manifest.v1+json",
            "digest":"{{{manifest}}}","size":{{{blobs[manifest].Length}}},
            "annotations":{"org.opencontainers.image.ref.name":"{{{name}}}"}}]}
            """);
        return folder;
    }

    /// <summary>Writes an archive as <c>docker save</c> does, also with other images.</summary>
    /// <returns>The path.</returns>
    public string Save(string path, params TestImage[] others)
    {
        using var writer = new TarWriter(System.IO.File.Create(path));
        Write("manifest.json", Bytes(new JsonArray([.. others.Prepend(this).Select(image => new JsonObject(
        [
            new("Config", Write(image.Digest[7..] + ".json", image.Configuration)),
            new("RepoTags", List([image.Name])),
            new("Layers", List(image.Layers.Select(layer => Write(DigestOf(layer)[7..] + "/layer.tar", layer)))),
        ]))])));
        return path;

        string Write(string entry, byte[] bytes)
        {
            writer.WriteEntry(
                new UstarTarEntry(TarEntryType.RegularFile, entry) { DataStream = new MemoryStream(bytes) });
            return entry;
        }
    }

    private string Name => name;

    private static JsonArray List(IEnumerable<string> words) =>
        new([.. words.Select(static word => JsonValue.Create(word))]);

    private static byte[] Bytes(JsonNode json) => Encoding.UTF8.GetBytes(json.ToJsonString());

    private byte[] Compress(byte[] layer)
    {
        var packed = new MemoryStream();
        using (var stream = Compression(packed)) stream.Write(layer);
        return packed.ToArray();
    }
}
