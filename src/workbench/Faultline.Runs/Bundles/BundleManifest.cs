using System.Text.Json;
using System.Text.Json.Serialization;
using Faultline.Workbench.Files;

namespace Faultline.Workbench.Bundles;

/// <summary>The content of <c>bundle.json</c>: what a run of programs needs besides its <c>run.json</c>.</summary>
internal sealed record BundleManifest
{
    public const string Name = "bundle.json", CurrentFormat = "faultline-bundle-1";

    /// <summary>The folder of the archive that has the user's files, each below its full path.</summary>
    public const string FilesFolder = "files";

    public required string Format { get; init; }

    /// <summary>The build of Faultline that made it.</summary>
    public required string Build { get; init; }

    /// <summary>The full paths of the cluster's files, as one name; null for nodes that are no programs.</summary>
    public string? System { get; init; }

    /// <summary>The folders and files that programs see in place of the machine's own.</summary>
    public IReadOnlyList<string> Paths { get; init; } = [];

    public int User { get; init; }

    public int Group { get; init; }

    /// <summary>Whether the kernel kept the sandboxes. With emulated ones, a seed gives another run.</summary>
    public bool HadNamespaces { get; init; }

    /// <summary>The variables that programs get in place of those of the shell.</summary>
    public SortedDictionary<string, string> Variables { get; init; } = new(StringComparer.Ordinal);

    /// <summary>
    /// The secrets for which its files, variables and settings have a marker; null for none. The value is null if the
    /// receiver must supply it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SortedDictionary<string, string?>? Secrets { get; init; }

    /// <summary>Those of them that were a whole file; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? SecretFiles { get; init; }

    /// <summary>Whether its programs need files of a home directory that it lacks.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool NeedsHome { get; init; }

    /// <summary>The names of the secrets that the receiver must supply.</summary>
    [JsonIgnore]
    public IEnumerable<string> Missing =>
        Secrets?.Where(static one => one.Value is null).Select(static one => one.Key) ?? [];

    /// <summary>
    /// The SHA-256 of each program, library and other file that the run has used, and the bundle lacks.
    /// </summary>
    public SortedDictionary<string, string> Needs { get; init; } = new(StringComparer.Ordinal);

    public void WriteTo(RunFolder folder) =>
        folder.WriteUnmasked(Name, JsonSerializer.Serialize(this, BundleJson.Default.BundleManifest));

    /// <summary>Gets the options of <c>replay</c> that supply some secrets.</summary>
    public string OptionsFor(IEnumerable<string> secrets) => string.Join(
        ' ', secrets.Select(name => $"--secret {name}{(SecretFiles?.Contains(name) == true ? "=FILE" : "")}"));
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, WriteIndented = true, RespectNullableAnnotations = true)]
[JsonSerializable(typeof(BundleManifest))]
internal sealed partial class BundleJson : JsonSerializerContext;
