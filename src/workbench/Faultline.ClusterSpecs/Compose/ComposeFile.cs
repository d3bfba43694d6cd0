using System.Text.RegularExpressions;
using Faultline.Programs;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Readers;
using Faultline.Workbench.Scenarios;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Compose;

/// <summary>A project as <c>docker compose config</c> shows it: merged, with its variables filled in.</summary>
/// <remarks>It needs no image and no engine. <see cref="ComposeHosts"/> turns its services into hosts.</remarks>
internal sealed partial class ComposeFile
{
    /// <summary>The entry with what only Faultline reads, in the file and in each service.</summary>
    public const string Own = "x-faultline";

    /// <summary>The entries of the file's <see cref="Own"/>.</summary>
    public static readonly string[] Entries =
    [
        .. ClusterReader.Keys.Except(["nodes", "install"]),
        "images", "envFile", "profiles", "without", "ready",
    ];

    /// <summary>What such a file is, for the error about one that is something else.</summary>
    public const string Form = "a compose file: it must be a mapping, such as one with `services`";

    private static readonly string[] OfDriver = ["driver", "driver_opts"];

    private BadInputException? _obstacle;

    /// <summary>Reads a project.</summary>
    /// <param name="documents">Its files, of which the later ones override the earlier.</param>
    /// <param name="shell">The variables of the shell.</param>
    /// <param name="place">Where it was recorded; null for here.</param>
    /// <param name="profiles">The profiles that the command line has chosen, joined by commas; null for none.</param>
    /// <param name="client">A service that is a client besides those that the file names; null for none.</param>
    /// <exception cref="BadInputException">It is invalid.</exception>
    public ComposeFile(
        IReadOnlyList<YamlMap> documents, IReadOnlyDictionary<string, string> shell, RecordedPlace? place = null,
        string? profiles = null, string? client = null)
    {
        var folder = Path.GetDirectoryName(Path.GetFullPath(documents[0].Path))!;
        Loader = new ComposeLoader(place);
        var named = documents.Select(static one => one.Part(Own).Words("envFile"))
            .LastOrDefault(static paths => paths.Count > 0);
        var variables = Variables = Loader.ReadVariables(
            named?.Select(path => Loader.Here(Path.GetFullPath(path, folder))) ?? ComposeLoader.UsualEnvFile(folder),
            shell);
        var name = Loader.Use(variables, "COMPOSE_PROJECT_NAME") is [_, ..] given ? given
            : documents.LastOrDefault(static one => one.Word("name") is not null) is { } own
                ? own.At("name", () => new Interpolation(variables.GetValueOrDefault).Fill(own.Word("name")!))
            : "";
        variables["COMPOSE_PROJECT_NAME"] = Name =
            NoPartOfName.Replace((name is "" ? Path.GetFileName(folder) : name).ToLowerInvariant(), "");
        Mask.Values.AddPublic([Name]);
        var file = Map = Loader.Load(documents, new ComposeScope(folder, variables));
        Settings = file.Part(Own);
        var all = file.Named("services").ToList();
        if (client is not null && !all.Exists(service => service.Name == client))
        {
            throw new BadInputException($"--service cannot be \"{client}\": {file.Path} has "
                + string.Join(", ", all.Select(static service => service.Name)));
        }

        Clients = [.. Settings.Maps("clients").Select(static one => one.Word("service")).OfType<string>()];
        AddedClient = Clients.Contains(client) ? null : client;
        Clients = AddedClient is null ? Clients : [.. Clients, AddedClient];
        Services = [.. Chosen(all, profiles).Select(one => new ComposeService(this, one.Name, one.Settings))];
        var idle = all.Where(static one => ComposeService.ReplicasOf(one.Settings) == 0).Select(static one => one.Name);
        StartGraph.Validate(Services, [.. all.Select(static one => one.Name)], [.. Settings.Words("without"), .. idle]);
    }

    /// <summary>The whole project, with the path of its first file.</summary>
    public YamlMap Map { get; }

    /// <summary>Knows its files, and the file of each value.</summary>
    public ComposeLoader Loader { get; }

    /// <summary>The name of its project.</summary>
    public string Name { get; }

    /// <summary>Its entry <see cref="Own"/>, which may be empty.</summary>
    public YamlMap Settings { get; }

    /// <summary>The variables of the shell, and under them those of <c>.env</c>.</summary>
    public Dictionary<string, string> Variables { get; }

    /// <summary>The names of the services that are clients.</summary>
    public IReadOnlyList<string> Clients { get; }

    /// <summary>The one of them that the file does not name; null for none.</summary>
    public string? AddedClient { get; }

    /// <summary>The services that run, in its order.</summary>
    public IReadOnlyList<ComposeService> Services { get; }

    /// <summary>Sentences about what a run does not take as it is written.</summary>
    public IEnumerable<string> Notes
    {
        get
        {
            var (path, ignored, unset) = (Map.Path, string.Join(", ", Ignored), string.Join(", ", Loader.Unset));
            if (ignored.Length > 0) yield return $"these keys of {path} have no effect: {ignored}";
            if (unset.Length > 0) yield return $"these variables of {path} are not set, and count as empty: {unset}";
            foreach (var one in Services.Where(static one =>
                one.Replicas > 1 && one.Ports.Any(static port => port.Port.Published is not null)))
                yield return $"the published ports of {one.Name} lead only to {one.Name}-1; Compose would refuse them";
            if (ComposePaths.OverrideOf(path) is { } other && !Loader.Files.Contains(Path.GetFullPath(other)))
                yield return $"{other} is not merged, as with Compose's -f: name no file, or add `-f {other}`";
        }
    }

    /// <summary>The keys that have no effect.</summary>
    public IEnumerable<string> Ignored => Services.SelectMany(static service => service.Ignored)
        .Concat(Map.OtherKeys("", "version", "name", "services", "networks", "volumes", "secrets", "configs"))
        .Concat(Map.Named("networks")
            .SelectMany(static one => one.Settings.OtherKeys("networks.", "name", "ipam", "driver", "external")))
        .Concat(Map.Named("volumes").SelectMany(static volume => volume.Settings.OtherKeys(
            "volumes.", ["name", "external", .. ComposeMounts.DeviceOf(volume.Settings) is null ? [] : OfDriver])))
        .Distinct().Order(StringComparer.Ordinal);

    /// <summary>Gets whether a file is a compose file.</summary>
    public static bool IsOne(YamlMap file) => (file.Find("services") ?? file.Find("include")) is not null;

    /// <summary>Notes a reason why the project cannot run, although it is valid.</summary>
    public void Obstruct(BadInputException reason) => _obstacle ??= reason;

    /// <summary>Refuses what Compose accepts as a configuration, but an engine or the simulator cannot start.</summary>
    /// <exception cref="BadInputException">There is such a thing.</exception>
    public void RequireRunnable()
    {
        if (_obstacle is not null) throw _obstacle;
        if (Services is []) throw Map.ErrorAt("services", "no service would run: add one, or choose its --profile");
        ComposePorts.Validate(Services);
    }

    /// <summary>Gets the full path of a file that a value names, from the directory of that value's file.</summary>
    public string PathOf(YamlNode node, string path) => Loader.PathOf(Map, node, path);

    private IEnumerable<(string Name, YamlMap Settings)> Chosen(
        List<(string Name, YamlMap Settings)> all, string? asked)
    {
        var without = Settings.Words("without");
        if (without.Except(all.Select(static service => service.Name)).FirstOrDefault() is { } unknown)
            throw Settings.ErrorAt("without", $"there is no service \"{unknown}\": remove it here");
        IReadOnlyList<string> profiles = asked is null && Settings.Find("profiles") is null
            ? (Loader.Use(Variables, "COMPOSE_PROFILES") ?? "").Split(',', StringSplitOptions.TrimEntries)
            : [.. Settings.Words("profiles"), .. asked?.Split(',') ?? []];

        // As with `docker compose run`, a service that is named runs, and so does what it needs of its own profiles.
        var named = Clients.ToList();
        var services = Map.Part("services");
        var theirs = named.SelectMany(name => ProfilesOf(services.Part(name))).ToList();
        for (var i = 0; i < named.Count; i++)
        {
            named.AddRange([.. services.Part(named[i]).Named("depends_on").Select(static other => other.Name)
                .Where(other => ProfilesOf(services.Part(other)).Intersect(theirs).Any()).Except(named)]);
        }

        return all.Where(service => !without.Contains(service.Name)
            && (ComposeService.ReplicasOf(service.Settings) > 0 || named.Contains(service.Name))
            && (ProfilesOf(service.Settings) is var own && own.Count == 0 || named.Contains(service.Name)
                || profiles.Contains("*") || own.Intersect(profiles).Any()));

        static List<string> ProfilesOf(YamlMap service) => [.. service.Items("profiles").Select(service.TextOf)];
    }

    [GeneratedRegex("^[^a-z0-9]+|[^a-z0-9_-]")]
    private static partial Regex NoPartOfName { get; }
}
