using Faultline.Programs;
using Faultline.Workbench.Readers;
using Faultline.Workbench.Scenarios;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Compose;

/// <summary>Reads the keys of a service that put files into its container.</summary>
internal static class ComposeMounts
{
    /// <summary>
    /// Reads its <c>volumes</c>, <c>tmpfs</c>, <c>secrets</c> and <c>configs</c>. The last one at a path counts.
    /// </summary>
    public static IEnumerable<Mount> Read(ComposeFile file, ComposeService service)
    {
        var map = service.Map;
        return map.Items("volumes").Select(item => ReadVolume(file, service, item))
            .Concat(map.Items("tmpfs").Select(item =>
                new Mount(MountKind.Tmpfs, null, Target(map, item, map.TextOf(item).Split(':')[0]))))
            .Concat(map.Items("secrets").Select(item => ReadFile(file, item, "secrets", "/run/secrets")))
            .Concat(map.Items("configs").Select(item => ReadFile(file, item, "configs", "/")))
            .GroupBy(static mount => mount.Target).Select(static same => same.Last());
    }

    private static Mount ReadVolume(ComposeFile file, ComposeService service, YamlNode item)
    {
        var map = service.Map;
        var (type, source, target, isReadOnly) = item is YamlMappingNode mapping && map.Within(mapping) is var full
            ? (full.Needed("type"), full.Word("source"), full.Needed("target"), full.Is("read_only"))
            : map.TextOf(item).Split(':') switch
            {
                [var path] => ("volume", null, path, false),
                [[var first, ..] from, var path, .. { Length: <= 1 } flags] =>
                    (first is '.' or '/' or '~' ? "bind" : "volume", from, path,
                        flags is [var list] && list.Split(',').Contains("ro")),
                _ => throw map.Error(item, "write a volume as SOURCE:TARGET, or SOURCE:TARGET:ro"),
            };
        if (Path.GetFileName(source) is "docker.sock" or "podman.sock")
            throw service.Impossible(item, "the simulator has no container engine behind its socket");
        var kind = type switch
        {
            "bind" when source is not null => MountKind.Bind,
            "volume" when source is null || file.Map.Part("volumes").Find(source) is not null => MountKind.Volume,
            "volume" => throw map.Error(
                item, $"there is no volume {source}: add it to the file's `volumes`, or write ./{source}"),
            "tmpfs" => MountKind.Tmpfs,
            _ => throw map.Error(item, "write a volume of the type volume or tmpfs, or of the type bind with a source"),
        };
        return new Mount(kind, kind == MountKind.Bind ? file.PathOf(source!) : source, Target(map, item, target))
        {
            IsReadOnly = isReadOnly,
        };
    }

    private static Mount ReadFile(ComposeFile file, YamlNode item, string key, string folder)
    {
        var map = file.Map;
        var full = item is YamlMappingNode mapping ? map.Within(mapping) : null;
        var name = full?.Needed("source") ?? map.TextOf(item);
        var path = map.Part(key).Part(name).Word("file")
            ?? throw map.Error(item, $"{name} must come from a file: give it a `file` under the file's `{key}`");
        var target = Target(map, item, Path.Combine(folder, full?.Word("target") ?? name));
        return new Mount(MountKind.Bind, file.PathOf(path), target) { IsReadOnly = true };
    }

    private static string Target(YamlMap map, YamlNode item, string path) =>
        !path.Contains('\0', StringComparison.Ordinal) && Path.GetFullPath(path, "/").TrimEnd('/') is [_, ..] full
            ? full
            : throw map.Error(item, $"nothing can be mounted at \"{path}\": write a path such as /data");
}
