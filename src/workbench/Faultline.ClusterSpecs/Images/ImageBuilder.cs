using System.Runtime.Versioning;
using Faultline.Programs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Images;

/// <summary>Gets the images of a cluster. The user's Docker or Podman builds those that need it.</summary>
internal sealed class ImageBuilder
{
    private static readonly Lazy<string?> Engine = new(static () => OperatingSystem.IsLinux() ? FindEngine() : null);

    private readonly ImageStore _store;
    private readonly ClusterSpec _cluster;

    /// <summary>Runs all builds. Any host can name their images, and must not get an earlier one.</summary>
    /// <param name="store">The images. Those of a recorded run are not built again.</param>
    /// <param name="cluster">The cluster.</param>
    /// <param name="mayBuild">False for a stranger's file, whose builds would run outside any sandbox.</param>
    /// <exception cref="BadInputException">A build fails.</exception>
    public ImageBuilder(ImageStore store, ClusterSpec cluster, bool mayBuild)
    {
        (_store, _cluster) = (store, cluster);
        if (!mayBuild || store.Recorded.Count > 0) return;
        foreach (var build in cluster.Builds.Where(static one => !one.IsMissing))
        {
            if (Engine.Value is not { } engine) return;
            var (command, once) = (CommandWords.Join(build.Words), new Lazy<string?>(() => Build(engine, build)));
            if (store.Builds.GetOrAdd($"{command} {build.Input}", once).Value is { } error)
                throw build.Position.Error(
                    $"the image {build.Names[0]} cannot be built ({error}): see why with `{engine} {command}`");
            foreach (var name in build.Names) store.Built[name] = engine;
        }
    }

    /// <summary>Gets an image, whose name has its placeholders filled in.</summary>
    /// <exception cref="BadInputException">It cannot be found.</exception>
    public ContainerImage Get(ImageSpec image, string name, string host)
    {
        var (position, folder) = (image.Name.Position, _cluster.Folder);
        var build = _cluster.Builds.FirstOrDefault(one => one.Names.Any(own => ImageName.AreSame(name, own)));
        if (build is null && image.MayPull) return position.At(() => _store.Get(name, folder, image.Archives));
        var supply = $"`docker save` it, and name that archive with {_cluster.Quote("images: [FILE]")}";
        return position.At(() => _store.FindLocal(name, folder, image.Archives)) ?? throw (build?.Position ?? position)
            .Error($"{host} needs the image {name}, and " + build switch
            {
                null => $"its pull_policy is never: pull it yourself, or {supply}",
                { IsMissing: true } => $"there is no directory {build.Folder} to build it from: correct the path",
                _ => $"no Docker or Podman here can build it: build it elsewhere, {supply}",
            });
    }

    /// <summary>The command <c>docker</c> can be there without its daemon.</summary>
    [SupportedOSPlatform("linux")]
    private static string? FindEngine() => Array.Find(
        ["docker", "podman"], static program =>
            ContainerEngine.Run(program, ["version"], ContainerEngine.ReadId).Error is null);

    [SupportedOSPlatform("linux")]
    private static bool UsesBuildx(string engine) => engine == "docker"
        && Environment.GetEnvironmentVariable("DOCKER_BUILDKIT")?.ToUpperInvariant() is not ("0" or "F" or "FALSE")
        && ContainerEngine.Run(engine, ["buildx", "version"], ContainerEngine.ReadId).Error is null;

    /// <summary>Podman's own format has no health checks. It can also be installed as <c>docker</c>.</summary>
    private static string? Build(string engine, BuildSpec build)
    {
        ImageStore.Progress?.Invoke($"building {build.Names[0]} with {engine}");
        if (!OperatingSystem.IsLinux()) return null;

        // A builder other than the default keeps the image to itself, and an older one of that name would be tested.
        var words = build.Words.ToList();
        if (UsesBuildx(engine)) words.Insert(1, "--load");
        return ContainerEngine.Run(
            engine, [.. words], static process => process.StandardOutput.ReadToEnd(), build.Input,
            [("BUILDAH_FORMAT", "docker"), .. build.Variables]).Error;
    }
}
