using System.Runtime.Versioning;
using Faultline.Programs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Images;

/// <summary>Gets the images of a cluster. The user's Docker or Podman builds those that need it.</summary>
/// <param name="store">The images. Those of a recorded run are not built again.</param>
/// <param name="cluster">The cluster.</param>
internal sealed class ImageBuilder(ImageStore store, ClusterSpec cluster)
{
    private static readonly Lazy<string?> Engine = new(static () => OperatingSystem.IsLinux() ? FindEngine() : null);

    /// <summary>Gets an image, whose name has its placeholders filled in.</summary>
    /// <exception cref="BadInputException">It cannot be built or found.</exception>
    public ContainerImage Get(ImageSpec image, string name, string host)
    {
        if (image.Build is not var (position, words, input))
            return image.Name.Position.At(() => store.Get(name, cluster.Folder, image.Archives));
        if (store.Recorded.All(one => one.Name != name) && Directory.Exists(words[^1]) && Engine.Value is { } engine)
        {
            var build = new Lazy<string?>(() => Build(engine, name, [.. words], input));
            if (store.Builds.GetOrAdd($"{CommandWords.Join(words)} {input}", build).Value is { } error)
                throw position.Error(
                    $"the image {name} cannot be built ({error}): see why with `{engine} {CommandWords.Join(words)}`");
        }

        return store.FindLocal(name, cluster.Folder, image.Archives) ?? throw position.Error(
            $"{host} needs the image {name}, and no Docker or Podman here can build it: build it elsewhere, "
            + $"`docker save` it, and name that archive with {cluster.Quote("images: [FILE]")}");
    }

    /// <summary>The command <c>docker</c> can be there without its daemon.</summary>
    [SupportedOSPlatform("linux")]
    private static string? FindEngine() => Array.Find(
        ["docker", "podman"], static program =>
            ContainerEngine.Run(program, ["version"], ContainerEngine.ReadId).Error is null);

    private static string? Build(string engine, string name, string[] words, string input)
    {
        ImageStore.Progress?.Invoke($"building {name} with {engine}");
        return OperatingSystem.IsLinux()
            ? ContainerEngine.Run(engine, words, static process => process.StandardOutput.ReadToEnd(), input).Error
            : null;
    }
}
