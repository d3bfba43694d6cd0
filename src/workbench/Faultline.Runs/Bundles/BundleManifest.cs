using System.Text.Json.Serialization;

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
    /// The SHA-256 of each program, library and other file that the run has used, and the bundle lacks.
    /// </summary>
    public SortedDictionary<string, string> Needs { get; init; } = new(StringComparer.Ordinal);
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, WriteIndented = true, RespectNullableAnnotations = true)]
[JsonSerializable(typeof(BundleManifest))]
internal sealed partial class BundleJson : JsonSerializerContext;
