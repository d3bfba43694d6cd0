using System.Text.Json.Serialization;

namespace Faultline.Workbench.Backups;

/// <summary>The manifest of a backup, stored in it as <c>backup.json</c>.</summary>
/// <param name="Format">The format version; this version writes <see cref="CurrentFormat"/>.</param>
/// <param name="System">The name of the system.</param>
/// <param name="Options">The system's options.</param>
/// <param name="Members">The nodes of the cluster.</param>
/// <param name="Node">The node from which the files were copied.</param>
/// <param name="Time">When the backup was made.</param>
/// <param name="Decided">The log index up to which all entries are known to be decided; null if unknown.</param>
/// <param name="Files">The files of the node.</param>
public sealed record BackupManifest(
    string Format, string System, IReadOnlyDictionary<string, string> Options, IReadOnlyList<string> Members, string Node,
    DateTimeOffset Time, long? Decided, IReadOnlyList<BackedUpFile> Files)
{
    /// <summary>The current format version.</summary>
    public const string CurrentFormat = "faultline-backup-1";
}

/// <summary>A file in a backup.</summary>
/// <param name="Name">The name.</param>
/// <param name="Bytes">The length.</param>
/// <param name="Sha256">The SHA-256 digest in hexadecimal.</param>
public sealed record BackedUpFile(string Name, long Bytes, string Sha256);

/// <summary>Serializes the manifest. Properties from later versions are ignored.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, WriteIndented = true, RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(BackupManifest))]
internal sealed partial class BackupJson : JsonSerializerContext;
