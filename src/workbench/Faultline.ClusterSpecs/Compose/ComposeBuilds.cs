using Faultline.Workbench.Readers;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Specs;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Compose;

/// <summary>Turns the key <c>build</c> into the command of an engine.</summary>
internal static class ComposeBuilds
{
    private const string OfService = "service:";

    /// <summary>The keys that have a value or a list of them, each with its option.</summary>
    private static readonly (string Key, string Option)[] Options =
    [
        ("target", "--target"), ("network", "--network"), ("shm_size", "--shm-size"), ("isolation", "--isolation"),
        ("cache_from", "--cache-from"), ("cache_to", "--cache-to"), ("tags", "--tag"), ("entitlements", "--allow"),
        ("no_cache_filter", "--no-cache-filter"),
    ];

    private static readonly (string Key, string Option)[] Switches =
        [("no_cache", "--no-cache"), ("pull", "--pull"), ("privileged", "--allow=security.insecure")];

    /// <summary>Gets the keys that have their effect. An image is built only for this machine's platform.</summary>
    public static string[] Keys { get; } =
    [
        "context", "dockerfile", "dockerfile_inline", "args", "labels", "additional_contexts", "secrets", "ssh",
        "extra_hosts", "ulimits", .. Options.Concat(Switches).Select(static one => one.Key),
    ];

    /// <summary>Gets the name of a service's image. One that is built has <c>PROJECT-SERVICE</c> by default.</summary>
    public static string ImageOf(ComposeFile file, string service) =>
        file.Map.Part("services").Part(service).Word("image") ?? $"{file.Name}-{service}";

    /// <summary>Gets the builds of the services that run, each after those that it may begin with.</summary>
    public static List<BuildSpec> Read(ComposeFile file)
    {
        var (services, seen, builds) = (file.Map.Part("services"), new HashSet<string>(), new List<BuildSpec>());
        foreach (var service in file.Services) Visit(service.Name, depth: 0);
        return builds;

        void Visit(string name, int depth)
        {
            var service = services.Part(name);
            if (!seen.Add(name) || depth > ClusterSpec.MaxHosts) return;
            var needed = file.Services.Where(one => one.Name == name).SelectMany(static one => one.DependsOn)
                .Select(static other => other.Name).Where(other => file.Services.Any(one => one.Name == other))
                .Concat(service.Maps("build").SelectMany(static build => build.Pairs("additional_contexts"))
                    .Select(static context => ServiceIn(context.Value)).OfType<string>());
            foreach (var other in needed) Visit(other, depth + 1);
            if (service.Given("build") is { } entry) builds.Add(Read(file, name, service, entry));
        }
    }

    private static string? ServiceIn(string? context) =>
        context?.StartsWith(OfService, StringComparison.Ordinal) == true ? context[OfService.Length..] : null;

    private static bool IsRemote(string context) => context.Contains("://", StringComparison.Ordinal)
        || context.StartsWith("git@", StringComparison.Ordinal)
        || context.StartsWith("github.com/", StringComparison.Ordinal);

    private static BuildSpec Read(ComposeFile file, string name, YamlMap service, YamlNode entry)
    {
        var build = entry is YamlScalarNode ? service.Within([]) : service.Part("build");
        var (image, inline) = (ImageOf(file, name), build.Word("dockerfile_inline"));
        var written = (entry as YamlScalarNode)?.Value ?? build.Word("context") ?? ".";
        var folder = IsRemote(written) ? null : file.PathOf(build.Given("context") ?? entry, written);
        var variables = file.Loader.ScopeOf(service.Node).Variables;
        var secrets = build.Items("secrets").Select(item => SecretOf(file, item)).ToList();
        IEnumerable<string> Each(string option, IEnumerable<string> values) =>
            values.SelectMany(value => new[] { option, value });
        string[] words =
        [
            "build", "--tag", image,
            "--file", inline is null ? Path.Combine(folder ?? "", build.Word("dockerfile") ?? "Dockerfile") : "-",
            .. Each("--build-arg",
                from pair in build.Pairs("args")
                let value = pair.Value ?? variables.GetValueOrDefault(pair.Name)
                where value is not null
                select $"{pair.Name}={value}"),
            .. Each("--label", build.Pairs("labels").Select(static pair => $"{pair.Name}={pair.Value}")),
            .. Each("--build-context", build.Pairs("additional_contexts")
                .Select(pair => $"{pair.Name}={ContextOf(file, build, pair.Name, pair.Value ?? "")}")),
            .. Each("--secret", secrets.Select(static secret => secret.Option)),
            .. Each("--ssh", build.Pairs("ssh").Select(pair => pair.Value is [_, ..] path
                ? $"{pair.Name}={file.PathOf(build.Find("ssh")!, path)}"
                : pair.Name)),
            .. Each("--add-host", build.Hosts("extra_hosts").Select(static host => $"{host.Name}:{host.Address}")),
            .. Each("--ulimit", build.Part("ulimits").Node.Select(limit => $"{limit.Key}=" + (
                limit.Value is YamlMappingNode both
                    ? $"{build.Within(both).Needed("soft")}:{build.Within(both).Needed("hard")}"
                    : build.TextOf(limit.Value)))),
            .. Options.SelectMany(one => Each(one.Option, build.Items(one.Key).Select(build.TextOf))),
            .. Switches.Where(one => build.Is(one.Key)).Select(static one => one.Option),
            folder ?? written,
        ];
        return new BuildSpec(service.PositionOf(entry), [image, .. build.Items("tags").Select(build.TextOf)], words)
        {
            Folder = folder,
            Input = inline ?? "",
            Variables = [.. secrets.Select(static secret => secret.Variable).OfType<(string, string)>()],
        };
    }

    private static string ContextOf(ComposeFile file, YamlMap build, string name, string context)
    {
        var entry = build.Find("additional_contexts")!;
        if (ServiceIn(context) is { } service)
        {
            return file.Map.Part("services").Find(service) is not null
                ? $"docker-image://{ImageOf(file, service)}"
                : throw build.Error(entry, $"there is no service {service} for the context {name}: correct the name");
        }

        // Merged entries come from different directories.
        var own = entry is YamlMappingNode all ? build.Within(all).Find(name)! : entry;
        return IsRemote(context) ? context : file.PathOf(own, context);
    }

    private static (string Option, (string, string)? Variable) SecretOf(ComposeFile file, YamlNode item)
    {
        var full = file.Map.Within(item as YamlMappingNode ?? []);
        var name = item is YamlMappingNode ? full.Needed("source") : full.TextOf(item);
        var (id, source) = (full.Word("target") ?? name, file.Map.Part("secrets").Part(name));
        if (source.Word("file") is { } path) return ($"id={id},src={file.PathOf(source.Find("file")!, path)}", null);
        var variable = source.Word("environment") ?? throw full.Error(
            item, $"{name} has no content: give it `file` or `environment` under the file's `secrets`");
        return ($"id={id},env={variable}",
            (variable, file.Loader.ScopeOf(source.Node).Variables.GetValueOrDefault(variable, "")));
    }
}
