using System.IO.Compression;
using System.Security.Cryptography;
using System.Text.Json;
using Faultline.Runtime.Storage;
using Faultline.Workbench.Files;

namespace Faultline.Workbench.Backups;

/// <summary>A complete and verified backup.</summary>
/// <param name="Manifest">The manifest.</param>
/// <param name="System">Its system.</param>
/// <param name="State">The state of the cluster.</param>
public sealed record Backup(BackupManifest Manifest, SystemDefinition System, SavedState State)
{
    /// <summary>Reads and verifies a backup.</summary>
    /// <param name="path">The file.</param>
    /// <returns>The backup.</returns>
    /// <exception cref="BadInputException">The file is missing, damaged or from a later version; the message says which.</exception>
    public static Backup Read(string path) => File.Exists(path)
        ? InputFile.WithinMemory(path, () => Unpack(path))
        : throw new BadInputException($"there is no file {path}");

    private static Backup Unpack(string path)
    {
        try
        {
            using var archive = ZipFile.OpenRead(path);
            var packed = archive.GetEntry(BackupWriter.ManifestName)
                ?? throw new InvalidDataException("it has no manifest");
            if (packed.Length > InputLimits.WrittenBytes)
                throw new InvalidDataException(
                    $"its manifest is larger than the limit of {Figures.Bytes(InputLimits.WrittenBytes)}");
            using var entry = packed.Open();
            var manifest = JsonSerializer.Deserialize(entry, BackupJson.Default.BackupManifest)
                ?? throw new InvalidDataException("its manifest is empty");
            if (manifest.Format != BackupManifest.CurrentFormat)
            {
                throw new BadInputException(
                    $"{path} has the format \"{manifest.Format}\", and this version reads {BackupManifest.CurrentFormat}");
            }

            var system = SystemRegistry.Find(manifest.System);

            // Each file is read when the system wants it, and not kept: a state may take much of the memory.
            var left = manifest.Files.ToDictionary(static file => file.Name, StringComparer.Ordinal);
            StoredContent? Take(StorageFile wanted) => left.Remove(wanted.Name, out var file) ? ReadFile(archive, file) : null;
            var state = system.LoadLong(ClusterOf(manifest, system), Take, manifest.Decided)
                ?? throw new InvalidDataException($"{manifest.System} has no backups");
            foreach (var file in left.Values) ReadFile(archive, file);
            return new Backup(manifest, system, state);
        }
        catch (Exception error) when (error is InvalidDataException or JsonException or IOException or UnauthorizedAccessException
            or ArgumentException or OverflowException)
        {
            throw new BadInputException($"{path} is not a complete backup: {error.Message.TrimEnd('.')}", error);
        }
    }

    private static Cluster ClusterOf(BackupManifest manifest, SystemDefinition system) => new(
        [
            .. manifest.Members.Select(static name =>
                NodeId.TryParse(name, out var id) ? id : throw new InvalidDataException($"\"{name}\" is not a valid node name")),
        ],
        [], new SystemOptions(system.Options, manifest.Options));

    private static StoredContent ReadFile(ZipArchive archive, BackedUpFile file)
    {
        // An entry expands to no more than its stated length.
        var entry = archive.GetEntry(file.Name) ?? throw new InvalidDataException($"{file.Name} is missing");
        if (entry.Length != file.Bytes)
            throw new InvalidDataException($"{file.Name} has another length than the manifest says");
        using var stream = entry.Open();
        if (file.Bytes >= MappedFile.MinBytes && OperatingSystem.IsLinux()) return ReadLongFile(stream, file);
        var bytes = new byte[file.Bytes];
        stream.ReadExactly(bytes);
        Verify(file, SHA256.HashData(bytes));
        return new StoredContent(bytes);
    }

    /// <summary>Unpacks a file to the folder for temporary files: in memory there is only the state that is read from it.</summary>
    private static StoredContent ReadLongFile(Stream stream, BackedUpFile file)
    {
        var path = Path.GetTempFileName();
        try
        {
            using var hash = SHA256.Create();
            using (var copy = new CryptoStream(File.OpenWrite(path), hash, CryptoStreamMode.Write)) stream.CopyTo(copy, 1 << 20);
            Verify(file, hash.Hash!);
            return MappedFile.Open(path, file.Bytes);
        }
        finally
        {
            // The content stays as long as it is mapped.
            File.Delete(path);
        }
    }

    private static void Verify(BackedUpFile file, byte[] digest)
    {
        if (Convert.ToHexStringLower(digest) != file.Sha256) throw new InvalidDataException($"{file.Name} is damaged");
    }
}
