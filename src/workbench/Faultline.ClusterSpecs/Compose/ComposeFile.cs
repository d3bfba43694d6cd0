using System.Text.RegularExpressions;
using Faultline.Workbench.Files;
using Faultline.Workbench.Readers;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Compose;

/// <summary>A compose file as <c>docker compose config</c> shows it: with its variables filled in.</summary>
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

    /// <summary>The remedy for a key that joins files.</summary>
    public const string Flatten = "write one file with `docker compose config > whole.yaml`, and run that";

    private readonly List<string> _files = [];
    private readonly SortedSet<string> _unset;

    /// <summary>Reads a file.</summary>
    /// <param name="file">The file, which is changed.</param>
    /// <param name="shell">The variables of the shell.</param>
    /// <exception cref="BadInputException">It is invalid, or has what Faultline cannot run.</exception>
    public ComposeFile(YamlMap file, IReadOnlyDictionary<string, string> shell)
    {
        (Map, Folder) = (file, Path.GetDirectoryName(Path.GetFullPath(file.Path))!);
        if (file.Given("include") is not null)
            throw file.ErrorAt("include", $"Faultline does not read `include`: {Flatten}");
        var variables = Variables = ReadVariables(shell);
        var values = new Interpolation(variables.GetValueOrDefault);
        var name = variables.GetValueOrDefault("COMPOSE_PROJECT_NAME") is [_, ..] given ? given
            : file.Word("name") is { } own ? file.At("name", () => values.Fill(own))
            : Path.GetFileName(Folder);
        variables["COMPOSE_PROJECT_NAME"] = Name = NoPartOfName.Replace(name.ToLowerInvariant(), "");
        values.Expand(file);
        (Settings, _unset) = (file.Part(Own), values.Unset);
        var all = file.Named("services").ToList();
        Services = [.. Chosen(all).Select(service => new ComposeService(this, service.Name, service.Settings))];
        if (Services.Count == 0) throw file.ErrorAt("services", "no service would run: add one, or choose its profile");
        StartGraph.Validate(Services, [.. all.Select(static service => service.Name)], Settings.Words("without"));
    }

    /// <summary>The whole file.</summary>
    public YamlMap Map { get; }

    /// <summary>The folder at which its paths begin.</summary>
    public string Folder { get; }

    /// <summary>The name of its project.</summary>
    public string Name { get; }

    /// <summary>Its entry <see cref="Own"/>, which may be empty.</summary>
    public YamlMap Settings { get; }

    /// <summary>The variables of the shell, and under them those of <c>.env</c>.</summary>
    public Dictionary<string, string> Variables { get; }

    /// <summary>The services that run, in its order.</summary>
    public IReadOnlyList<ComposeService> Services { get; }

    /// <summary>The files with variables that were read.</summary>
    public IReadOnlyList<string> EnvFiles => _files;

    /// <summary>Sentences about what a run does not take as it is written.</summary>
    public IEnumerable<string> Notes
    {
        get
        {
            var (path, ignored, unset) = (Map.Path, string.Join(", ", Ignored), string.Join(", ", _unset));
            var networks = Services.SelectMany(
                static one => one.Networks.Select(static network => network.Name).DefaultIfEmpty("default"));
            if (ignored.Length > 0) yield return $"these keys of {path} have no effect: {ignored}";
            if (unset.Length > 0) yield return $"these variables of {path} are not set, and count as empty: {unset}";
            if (networks.Distinct().Count() > 1)
                yield return $"the networks of {path} are one here: each service has one address, and reaches all";
            if (Override is { } other) yield return $"{other} is not merged: to use it, {Flatten}";
        }
    }

    /// <summary>The file beside it that Compose adds by itself; null for none.</summary>
    private string? Override => Array.Find(
        [Path.ChangeExtension(Map.Path, "override.yaml"), Path.ChangeExtension(Map.Path, "override.yml")], File.Exists);

    private IEnumerable<string> Ignored => Services.SelectMany(static service => service.Ignored)
        .Concat(Map.OtherKeys("", "version", "name", "services", "networks", "volumes", "secrets", "configs"))
        .Concat(Map.Named("networks")
            .SelectMany(static network => network.Settings.OtherKeys("networks.", "name", "ipam", "driver")))
        .Concat(Map.Named("volumes").SelectMany(static volume => volume.Settings.OtherKeys("volumes.", "name")))
        .Distinct().Order(StringComparer.Ordinal);

    /// <summary>Gets whether a file is a compose file.</summary>
    public static bool IsOne(YamlMap file) => (file.Find("services") ?? file.Find("include")) is not null;

    /// <summary>Gets the full path of a file that it names.</summary>
    public string PathOf(string path) => path.Contains('\0', StringComparison.Ordinal)
        ? throw new BadInputException($"{Map.Path} has a path with a null character: remove it")
        : Path.TrimEndingDirectorySeparator(Path.GetFullPath(
            path is "~" or ['~', '/', ..] ? Variables.GetValueOrDefault("HOME", "~") + path[1..] : path, Folder));

    /// <summary>Adds the variables of a file.</summary>
    public void ReadEnvFile(
        string path, IReadOnlyDictionary<string, string> outer, Dictionary<string, string> variables)
    {
        _files.Add(path);
        EnvFile.Read(path, InputFile.ReadText(path), outer, variables);
    }

    private Dictionary<string, string> ReadVariables(IReadOnlyDictionary<string, string> shell)
    {
        var (variables, named) = (new Dictionary<string, string>(), Map.Part(Own).Words("envFile"));
        foreach (var path in named.Count > 0 ? named : File.Exists(Path.Combine(Folder, ".env")) ? [".env"] : [])
            ReadEnvFile(Path.Combine(Folder, path), shell, variables);
        foreach (var (name, value) in shell) variables[name] = value;
        return variables;
    }

    private IEnumerable<(string Name, YamlMap Settings)> Chosen(List<(string Name, YamlMap Settings)> all)
    {
        var without = Settings.Words("without");
        if (without.Except(all.Select(static service => service.Name)).FirstOrDefault() is { } unknown)
            throw Settings.ErrorAt("without", $"there is no service \"{unknown}\": remove it here");
        var profiles = Settings.Find("profiles") is null
            ? Variables.GetValueOrDefault("COMPOSE_PROFILES", "").Split(',', StringSplitOptions.TrimEntries)
            : Settings.Words("profiles");
        var clients = Settings.Maps("clients").Select(static client => client.Word("service")).ToList();
        return all.Where(service => !without.Contains(service.Name)
            && (service.Settings.Items("profiles") is var own && own.Count == 0 || clients.Contains(service.Name)
                || profiles.Contains("*") || own.Select(Map.TextOf).Intersect(profiles).Any()));
    }

    [GeneratedRegex("^[^a-z0-9]+|[^a-z0-9_-]")]
    private static partial Regex NoPartOfName { get; }
}
