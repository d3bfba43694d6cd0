using Faultline.Programs;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Readers;
using Faultline.Workbench.Scenarios;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Compose;

/// <summary>Reads the keys of a service that put files into its container.</summary>
internal static class ComposeMounts
{
    private const string Secrets = "secrets";

    /// <summary>
    /// Reads its <c>volumes</c>, <c>tmpfs</c>, <c>secrets</c> and <c>configs</c>. The last one at a path counts.
    /// </summary>
    public static IEnumerable<Mount> Read(ComposeFile file, ComposeService service)
    {
        var map = service.Map;
        return map.Items("volumes").GroupBy(item => PartsOf(map, item).Target)
            .Select(same => ReadVolume(file, service, same.Last())).OfType<Mount>()
            .Concat(map.Items("tmpfs").Select(item =>
                new Mount(MountKind.Tmpfs, null, Target(map, item, map.TextOf(item).Split(':')[0]))))
            .Concat(map.Items(Secrets).Select(item => ReadFile(file, item, Secrets, "/run/secrets")))
            .Concat(map.Items("configs").Select(item => ReadFile(file, item, "configs", "/")))
            .GroupBy(static mount => mount.Target).Select(static same => same.Last());
    }

    /// <summary>Gets the directory for which a named volume stands; null if it is an ordinary one.</summary>
    public static YamlNode? DeviceOf(YamlMap volume) =>
        volume.Part("driver_opts") is var options && options.Word("o")?.Split(',').Contains("bind") == true
            ? options.Given("device")
            : null;

    /// <summary>Volumes with the same <c>name</c> are one, which is called as the first of them.</summary>
    private static (MountKind Kind, string Source) Named(ComposeFile file, string key)
    {
        var name = ComposeNetworks.RealName(file, "volumes", key);
        var (first, volume) =
            file.Map.Named("volumes").First(one => ComposeNetworks.RealName(file, "volumes", one.Name) == name);
        return DeviceOf(volume) is { } device
            ? (MountKind.Bind, file.PathOf(device, volume.TextOf(device)))
            : (MountKind.Volume, first);
    }

    private static (string Type, string? Source, string Target, bool IsReadOnly) PartsOf(YamlMap map, YamlNode item) =>
        item is YamlMappingNode mapping && map.Within(mapping) is var full
            ? (full.Needed("type"), full.Word("source"), full.Needed("target"), full.Is("read_only"))
            : map.TextOf(item).Split(':') switch
            {
                [var path] => ("volume", null, path, false),
                [[var first, ..] from, var path, .. { Length: <= 1 } flags] =>
                    (first is '.' or '/' or '~' ? "bind" : "volume", from, path,
                        flags is [var list] && list.Split(',').Contains("ro")),
                _ => throw map.Error(item, "write a volume as SOURCE:TARGET, or SOURCE:TARGET:ro"),
            };

    private static Mount? ReadVolume(ComposeFile file, ComposeService service, YamlNode item)
    {
        var map = service.Map;
        var (type, source, target, isReadOnly) = PartsOf(map, item);
        if (Path.GetFileName(source) is "docker.sock" or "podman.sock" || Path.GetFileName(target) is "docker.sock")
            return Mount.EngineSocket(Target(map, item, target));
        if (type is "image" or "npipe" or "cluster")
        {
            file.Obstruct(service.Impossible(item, $"the simulator has no volumes of the type {type}"));
            return null;
        }

        var kind = type switch
        {
            "bind" when source is not null => MountKind.Bind,
            "volume" when source is null || file.Map.Part("volumes").Find(source) is not null => MountKind.Volume,
            "volume" => throw map.Error(
                item, $"there is no volume {source}: add it to the file's `volumes`, or write ./{source}"),
            "tmpfs" => MountKind.Tmpfs,
            _ => throw map.Error(item, "write a volume of the type volume or tmpfs, or of the type bind with a source"),
        };
        if (kind == MountKind.Bind && source is [_, ':', '\\', ..])
            file.Obstruct(map.Error(item, $"{source} is a path of Windows: write one of this machine"));
        else if (kind == MountKind.Bind) source = file.PathOf(item, source!);
        else if (kind == MountKind.Volume && source is not null) (kind, source) = Named(file, source);
        return new Mount(kind, source, Target(map, item, target)) { IsReadOnly = isReadOnly };
    }

    private static Mount ReadFile(ComposeFile file, YamlNode item, string key, string folder)
    {
        var map = file.Map;
        var full = map.Within(item as YamlMappingNode ?? []);
        var name = item is YamlMappingNode ? full.Needed("source") : map.TextOf(item);
        var (source, target) = (map.Part(key).Part(name), Path.Combine(folder, full.Word("target") ?? name));
        if (source.Word("file") is { } path)
        {
            // Compose cannot give a bind mount another owner or mode either.
            path = file.PathOf(source.Find("file")!, path);
            if (key == Secrets && file.Loader.SecretFiles.TryAdd(path, name)) ClusterSecrets.AddFile(name, path);
            return new Mount(MountKind.Bind, path, Target(map, item, target)) { IsReadOnly = true };
        }

        var content = source.Word("environment") is { } variable
            ? file.Loader.Use(source.Node, variable)
            : source.Text("content") ?? throw map.Error(
                item, $"{name} has no content: give it `file`, `environment` or `content` under the file's `{key}`");
        if (content is null)
        {
            file.Obstruct(source.ErrorAt(
                "environment",
                $"{name} needs the environment variable {source.Word("environment")}: "
                + "set it in your shell or in .env"));
        }

        if (key == Secrets && content is not null) Mask.Values.AddSecret(source.Word("environment") ?? name, content);
        int Id(string of) => full.Value(of, 0, Parsers.Whole(), "a number such as 1000");
        return new Mount(MountKind.Text, null, Target(map, item, target))
        {
            Text = new MountedText(content ?? "", ModeOf(full), (Id("uid"), Id("gid"))),
        };
    }

    /// <summary>A mode is octal, unless YAML reads it as a decimal number.</summary>
    private static UnixFileMode ModeOf(YamlMap map)
    {
        var digits = (map.Word("mode") ?? "0444").Replace("0o", "0", StringComparison.Ordinal);
        var isDecimal = digits[0] != '0' && map.Find("mode") is YamlScalarNode { Style: ScalarStyle.Plain };
        return digits.Length <= 5 && digits.All(digit => char.IsBetween(digit, '0', isDecimal ? '9' : '7'))
            ? (UnixFileMode)(Convert.ToInt32(digits, isDecimal ? 10 : 8) & 0b111_111_111)
            : throw map.Refusal("mode", "octal digits such as 0440");
    }

    private static string Target(YamlMap map, YamlNode item, string path) =>
        !path.Contains('\0', StringComparison.Ordinal) && Path.GetFullPath(path, "/").TrimEnd('/') is [_, ..] full
            ? full
            : throw map.Error(item, $"nothing can be mounted at \"{path}\": write a path such as /data");
}
