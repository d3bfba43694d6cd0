using System.Text.Json;
using System.Text.Json.Serialization;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Images;
using Faultline.Workbench.Workloads.Generating;

namespace Faultline.Workbench.Experiments.Caching;

/// <summary>A workload, with all that its search has found out.</summary>
/// <param name="Text">The workload as the file of a run stores it. It may have secrets.</param>
/// <param name="Reach">What became of each operation.</param>
internal sealed record CachedWorkload(string Text, SavedReach Reach);

/// <summary>Keeps the workloads of earlier tests, in files that only their user can read.</summary>
/// <remarks>It only saves time, so a file that cannot be read or written is as good as none.</remarks>
/// <param name="folder">Its directory.</param>
internal sealed class WorkloadCache(string folder)
{
    private const UnixFileMode OwnersOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Gets the one in <c>faultline/workloads</c>, beside the images.</summary>
    public static WorkloadCache OfUser =>
        new(Path.Combine(Path.GetDirectoryName(new ImageStore().Cache)!, "workloads"));

    /// <summary>Gets the size beyond which the files go that were not used for longest.</summary>
    public long MaxBytes { get; init; } = 200 << 20;

    /// <param name="key">A <see cref="WorkloadKey"/>.</param>
    public CachedWorkload? Find(string key)
    {
        try
        {
            var bytes = File.ReadAllBytes(PathOf(key));
            File.SetLastWriteTimeUtc(PathOf(key), DateTime.UtcNow);
            return JsonSerializer.Deserialize(bytes, CacheJson.Default.CachedWorkload);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException)
        {
            return null;
        }
    }

    /// <summary>A file gets its name only when it is whole, so a kill leaves nothing that would be read.</summary>
    public void Add(string key, CachedWorkload workload)
    {
        if (OperatingSystem.IsWindows()) return;
        var unfinished = FormattableString.Invariant($"{PathOf(key)}.{Environment.ProcessId}");
        try
        {
            Directory.CreateDirectory(folder, OwnersOnly | UnixFileMode.UserExecute);
            var options = new FileStreamOptions
            {
                Mode = FileMode.Create,
                Access = FileAccess.Write,
                UnixCreateMode = OwnersOnly,
            };
            using (var file = new FileStream(unfinished, options))
                JsonSerializer.Serialize(file, workload, CacheJson.Default.CachedWorkload);
            File.Move(unfinished, PathOf(key), overwrite: true);
            Trim();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            if (File.Exists(unfinished)) File.Delete(unfinished);
        }
    }

    private string PathOf(string key) => Path.Combine(folder, $"{key}.json");

    private void Trim()
    {
        var size = 0L;
        var files = new DirectoryInfo(folder).GetFiles();
        foreach (var file in files.OrderByDescending(static file => file.LastWriteTimeUtc))
        {
            size += file.Length;
            if (size > MaxBytes) file.Delete();
        }
    }
}

/// <summary>The format of the cache. Its key has the build of the tool, so it needs no version.</summary>
[JsonSourceGenerationOptions(
    IgnoreReadOnlyProperties = true,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    GenerationMode = JsonSourceGenerationMode.Metadata,
    Converters = [typeof(NodeIdConverter)])]
[JsonSerializable(typeof(CachedWorkload))]
internal sealed partial class CacheJson : JsonSerializerContext;
