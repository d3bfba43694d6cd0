using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using Faultline.Programs;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Readers;
using Faultline.Workbench.Scenarios;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Compose;

/// <summary>A service of a compose file, with one form for each key that has several.</summary>
internal sealed partial class ComposeService
{
    /// <summary>The keys that have their effect.</summary>
    private static readonly string[] Known =
    [
        "image", "build", "command", "entrypoint", "environment", "env_file", "user", "working_dir", "hostname",
        "container_name", "networks", "network_mode", "links", "depends_on", "healthcheck", "restart", "volumes",
        "tmpfs", "secrets", "configs", "post_start", "stop_signal", "profiles", "init", "labels", "ports", "expose",
        "stop_grace_period", "scale", "extra_hosts", "stdin_open", "tty", "read_only", "volumes_from",
        .. LimitReader.OfCompose,
    ];

    /// <summary>The keys that can name a service whose namespace it joins.</summary>
    private static readonly string[] Namespaces = ["network_mode", "ipc", "pid", "uts", "cgroup"];

    private readonly ComposeFile _file;

    /// <summary>Reads a service.</summary>
    /// <exception cref="BadInputException">It is invalid.</exception>
    public ComposeService(ComposeFile file, string name, YamlMap map)
    {
        (_file, Name, Map) = (file, name, map);
        Validate();
        Image = map.Word("image") is not null || (map.Given("build") ?? map.Given("provider")) is not null
            ? ComposeBuilds.ImageOf(file, name)
            : throw file.Map.Part("services").ErrorAt(name, $"{name} has no image: give it `image` or `build`");
        (Command, Entrypoint) = (ReadCommand("command"), ReadCommand("entrypoint"));
        Environment = ReadEnvironment();
        DependsOn = [.. ReadDependencies().DistinctBy(static one => one.Name)];
        Mounts = [.. ComposeMounts.Read(file, this)];
        Ports = [.. ComposePorts.Read(map)];
        Replicas = ReplicasOf(map);
        Networks = [.. map.Named("networks")];
        Address = Networks.Select(static network => AddressIn(network.Settings)).OfType<IPAddress>().FirstOrDefault();
        (Restart, MaxRestarts) = ReadRestart();
        Limits = LimitReader.Read(map, Own);
    }

    public string Name { get; }

    /// <summary>Its entry.</summary>
    public YamlMap Map { get; }

    /// <summary>Its entry <c>x-faultline</c>, which may be empty.</summary>
    public YamlMap Own => Map.Part(ComposeFile.Own);

    /// <summary>Whether it says that it will listen for connections.</summary>
    public bool HasTcpPorts => Ports.Any(static one => one.Port.Protocol == "tcp")
        || Map.Items("expose").Any(port => !Map.TextOf(port).EndsWith("/udp", StringComparison.Ordinal));

    /// <summary>The TCP ports that it publishes or exposes. Of an exposed range, only the first counts.</summary>
    public IEnumerable<int> TcpPorts => Map.Items("expose").Select(item => Map.TextOf(item))
        .Where(static text => !text.EndsWith("/udp", StringComparison.Ordinal))
        .Select(static text => int.TryParse(text.Split('-', '/')[0], out var port) ? port : 0)
        .Where(static port => port > 0)
        .Union(Ports.Where(static item => item.Port.Protocol == "tcp").Select(static item => item.Port.Target));

    /// <summary>The ports that it publishes, each with its entry.</summary>
    public IReadOnlyList<(ComposePort Port, YamlNode Entry)> Ports { get; }

    /// <summary>The name of its image.</summary>
    public string Image { get; }

    /// <summary>The words that replace the image's command; null for the image's.</summary>
    public IReadOnlyList<string>? Command { get; }

    /// <summary>The words that replace the image's entry point; null for the image's.</summary>
    public IReadOnlyList<string>? Entrypoint { get; }

    /// <summary>Its variables. A null value removes one of the image.</summary>
    public IReadOnlyDictionary<string, string?> Environment { get; }

    public IReadOnlyList<(string Name, ContainerState State, bool IsRequired)> DependsOn { get; }

    /// <summary>Its volumes, bind mounts, secrets and configs.</summary>
    public IReadOnlyList<Mount> Mounts { get; }

    public IReadOnlyList<(string Name, YamlMap Settings)> Networks { get; }

    /// <summary>Its fixed address; null for none.</summary>
    public IPAddress? Address { get; }

    public RestartRule Restart { get; }

    public int MaxRestarts { get; }

    public HostLimits Limits { get; }

    /// <summary>The number of its containers, unless it is a client.</summary>
    public int Replicas { get; }

    /// <summary>The service whose address and ports it shares; null if it has its own.</summary>
    public string? NetworkOwner => ServiceIn("network_mode");

    /// <summary>What the engine gives its program.</summary>
    public ContainerFeatures Features => ContainerFeatures.First
        | (Map.Is("init") ? 0 : ContainerFeatures.Shielded) | (Map.Is("read_only") ? ContainerFeatures.ReadOnly : 0)
        | (Map.Is("stdin_open") ? ContainerFeatures.OpenInput : 0) | (Map.Is("tty") ? ContainerFeatures.Terminal : 0);

    /// <summary>The keys that have no effect.</summary>
    public IEnumerable<string> Ignored => Map.OtherKeys("", Known)
        .Concat(Map.Part("deploy").OtherKeys("deploy.", "restart_policy", "replicas", "resources"))
        .Concat(LimitReader.Ignored(Map))
        .Except(Map.Word("pull_policy") is "never" or "build" or "missing" or "if_not_present" ? ["pull_policy"] : [])
        .Concat(
            Networks.SelectMany(static network => network.Settings.OtherKeys("networks.", "ipv4_address", "aliases")))
        .Concat(Map.Maps("volumes").SelectMany(static volume =>
            volume.OtherKeys("volumes.", "type", "source", "target", "read_only", "bind")
                .Concat(volume.Part("bind").OtherKeys("volumes.bind.", "create_host_path", "selinux"))))
        .Concat(Map.Maps("secrets").Concat(Map.Maps("configs"))
            .SelectMany(static secret => secret.OtherKeys("secrets.", "source", "target", "uid", "gid", "mode")))
        .Concat(Map.Maps("build").SelectMany(static build => build.OtherKeys("build.", ComposeBuilds.Keys)))
        .Concat(Map.Maps("post_start")
            .SelectMany(static hook => hook.OtherKeys("post_start.", "command", "user", "working_dir", "environment")));

    /// <summary>The services that it links to, each perhaps with another name.</summary>
    public IEnumerable<string[]> Links => Map.Items("links").Select(link => Map.TextOf(link).Split(':'));

    /// <summary>Gets the number of containers that the entry of a service asks for.</summary>
    public static int ReplicasOf(YamlMap service)
    {
        var (map, key) = service.Given("scale") is null ? (service.Part("deploy"), "replicas") : (service, "scale");
        const int most = Specs.ClusterSpec.MaxHosts;
        return map.Given(key) is null ? 1 : map.Needed(key, Parsers.Whole(0, most), $"a number from 0 to {most}");
    }

    /// <summary>Gets whether a host can have an IPv4 address.</summary>
    public static bool IsOfHost(IPAddress address) => address.GetAddressBytes()[0] is > 0 and < 224 and not 127;

    /// <summary>Gets the error for something that no simulated host has.</summary>
    public BadInputException Impossible(YamlNode place, string reason) =>
        Map.Error(
            place, $"{Name} cannot run, as {reason}: leave it out with `{ComposeFile.Own}: {{without: [{Name}]}}`");

    /// <summary>Gets a name by which hosts can be reached, or refuses it.</summary>
    public string CheckName(string name) => HostName.IsMatch(name)
        ? name
        : throw Map.Error(
            Map.Node, $"\"{name}\" is no name of a host: use at most 63 letters, digits and the signs . _ -");

    private static IPAddress? AddressIn(YamlMap network) => network.Word("ipv4_address") is not { } text ? null
        : IPAddress.TryParse(text, out var address) && address.AddressFamily == AddressFamily.InterNetwork
            && address.ToString() == text && IsOfHost(address)
            ? address
            : throw network.Refusal("ipv4_address", "the address of a host, such as 10.0.1.5");

    /// <summary>Compose prefers <c>deploy.restart_policy</c>, and ignores its <c>delay</c> and <c>window</c>.</summary>
    private (RestartRule, int) ReadRestart()
    {
        var (plain, policy) = (NodeReader.ReadRestart(Map), Map.Part("deploy").Part("restart_policy"));
        if (Map.Part("deploy").Given("restart_policy") is null) return plain;
        policy.AllowOnly("condition", "max_attempts", "delay", "window");
        var most = policy.Value("max_attempts", 0, Parsers.Whole(), "a number such as 3");
        return policy.Word("condition") switch
        {
            "none" or "no" => (RestartRule.Never, int.MaxValue),
            "on-failure" => (RestartRule.OnFailure, most > 0 ? most : int.MaxValue),
            null or "any" or "always" or "unless-stopped" => (RestartRule.Always, int.MaxValue),
            _ => throw policy.Refusal("condition", "none, on-failure or any"),
        };
    }

    private void Validate()
    {
        CheckName(Name);
        if (Map.Given("provider") is { } provider)
            _file.Obstruct(Impossible(provider, "its provider is a program outside the simulator"));
        if (Map.Word("network_mode") is { } mode and not ("bridge" or "default" or "none") && NetworkOwner is null)
        {
            _file.Obstruct(Impossible(
                Map.Find("network_mode")!, $"`network_mode: {mode}` is not supported"));
        }

        if (ReplicasOf(Map) > 1 && Map.Word("container_name") is not null)
            throw Map.ErrorAt("container_name", $"the replicas of {Name} cannot have one name: remove it");
    }

    private IReadOnlyList<string>? ReadCommand(string key)
    {
        var words = Map.Command(key);
        try
        {
            if (words is [_, ..]) Mask.Values.AddCommand(words, _file.Loader.WithNames(Map, key).Command(key)!);
        }
        catch (BadInputException)
        {
            // Only the value of a variable closes a quote. Long values are masked in any case.
        }

        return words;
    }

    private string? ServiceIn(string key) => Map.Word(key)?.Split(':', 2) is ["service", var name] ? name : null;

    private Dictionary<string, string?> ReadEnvironment()
    {
        var (fromFiles, outer) = (new Dictionary<string, string>(), _file.Variables.ToDictionary());
        foreach (var (name, value) in Map.Pairs("environment").Where(static pair => pair.Value is not null))
            outer.TryAdd(name, value!);

        // A file that is named again keeps its first place.
        foreach (var entries in Map.Items("env_file").GroupBy(PathOf))
        {
            var (path, more) = (entries.Key, Map.Within(entries.Last() as YamlMappingNode ?? []));
            more.AllowOnly("path", "required", "format");
            if (!File.Exists(path) && !more.Is("required", usual: true)) continue;
            if (!File.Exists(path)) throw Map.Error(entries.Last(), $"there is no file {path}: create it");
            if (more.Word("format") is not (null or "raw")) throw more.Refusal("format", "raw, or leave it out");
            _file.Loader.ReadEnvFile(path, isRaw: more.Word("format") is "raw", outer, fromFiles);
        }

        var variables = fromFiles.ToDictionary(static pair => pair.Key, static string? (pair) => pair.Value);
        foreach (var (name, value) in Map.Pairs("environment"))
            variables[name] = value ?? _file.Loader.Use(Map.Node, name);
        return variables;

        string PathOf(YamlNode item) =>
            _file.PathOf(item, item is YamlMappingNode full ? Map.Within(full).Needed("path") : Map.TextOf(item));
    }

    private IEnumerable<(string Name, ContainerState, bool)> ReadDependencies() => Map.Named("depends_on")
        .Select(static other => (other.Name, other.Settings.Word("condition") switch
        {
            null or "service_started" => ContainerState.Started,
            "service_healthy" => ContainerState.Healthy,
            "service_completed_successfully" => ContainerState.Completed,
            _ => throw other.Settings.Refusal(
                "condition", "service_started, service_healthy or service_completed_successfully"),
        }, other.Settings.Is("required", usual: true)))
        .Concat(Links.Select(static link => link[0]).Concat(Namespaces.Select(ServiceIn).OfType<string>())
            .Concat(VolumesFrom.NamedBy(this)).Select(static name => (name, ContainerState.Started, true)));

    [GeneratedRegex(@"^[a-zA-Z0-9_.-]{1,63}\z")]
    private static partial Regex HostName { get; }
}
