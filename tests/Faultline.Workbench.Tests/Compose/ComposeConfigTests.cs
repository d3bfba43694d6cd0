using System.Diagnostics;
using System.Text.Json.Nodes;
using Faultline.Programs;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Compose;
using Faultline.Workbench.Readers;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Tests.Compose;

/// <summary>Compares the reader with <c>docker-compose config --format json</c>.</summary>
public sealed class ComposeConfigTests
{
    [Fact]
    public void Each_form_is_read_as_docker_reads_it()
    {
        var folder = Path.Combine(Checkout.Root, "tests", "Faultline.Workbench.Tests", "Compose", "Forms");
        var expected = File.ReadAllText(Path.Combine(folder, "config.json"))
            .Replace("\"./", $"\"{folder}/", StringComparison.Ordinal);

        Assert.SkipWhen(OperatingSystem.IsWindows(), "the paths are those of Unix");
        Assert.Equal(Lines(JsonNode.Parse(expected)!), Lines(Read(Path.Combine(folder, "compose.yaml"))));
    }

    /// <summary>Needs <c>docker-compose</c> in <c>PATH</c>, and a folder in <c>FAULTLINE_COMPOSE_FILES</c>.</summary>
    [Fact(Explicit = true), Slow]
    public void The_files_of_a_folder_are_read_as_docker_reads_them()
    {
        var folder = Environment.GetEnvironmentVariable("FAULTLINE_COMPOSE_FILES");
        Assert.SkipWhen(folder is null, "FAULTLINE_COMPOSE_FILES is not set");
        var results = Directory.GetFiles(folder, "*.y*ml", SearchOption.AllDirectories).Order(StringComparer.Ordinal)
            .Select(static path => (Path: path, Result: Compare(path))).ToList();
        foreach (var (path, result) in results) Console.WriteLine($"{result} {path}");

        Assert.DoesNotContain(results, static one => one.Result.StartsWith("differs", StringComparison.Ordinal));
    }

    private static string Compare(string path)
    {
        var start = new ProcessStartInfo("docker-compose", ["-f", path, "config", "--format", "json"])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment.Clear();
        start.Environment["PWD"] = Path.GetDirectoryName(path);
        using var docker = Process.Start(start)!;
        var (errors, output) = (docker.StandardError.ReadToEndAsync(), docker.StandardOutput.ReadToEnd());
        docker.WaitForExit();
        try
        {
            var ours = Lines(Read(path)).ToList();
            if (docker.ExitCode != 0) return $"only we accept ({errors.Result.Trim().Split('\n')[^1]})";
            var theirs = Lines(JsonNode.Parse(output)!).ToList();
            return ours.SequenceEqual(theirs)
                ? "same" : $"differs ({string.Join(" | ", ours.Except(theirs).Concat(theirs.Except(ours)))})";
        }
        catch (BadInputException error)
        {
            return docker.ExitCode == 0 ? $"only we refuse ({error.Message})" : "both refuse";
        }
    }

    private static ComposeFile Read(string path) => new(
        YamlMap.Parse(path, File.ReadAllText(path), "a mapping"),
        new Dictionary<string, string> { ["PWD"] = Path.GetDirectoryName(path)! });

    private static IEnumerable<string> Lines(ComposeFile file) => file.Services.SelectMany(static service => Lines(
        service.Name, service.Image, service.Command, service.Entrypoint,
        ((string[])["user", "working_dir", "hostname", "container_name"]).Select(service.Map.Word),
        service.Environment.Select(static pair => (pair.Key, pair.Value)),
        service.DependsOn.Select(static other => $"{other.Name} {other.State}"),
        service.Mounts.Select(static mount => $"{mount.Kind} {mount.Source} {mount.Target} {mount.IsReadOnly}"),
        $"{service.Address}", service.Restart != RestartRule.Never,
        Health(service.Map.Part("healthcheck")))).Order(StringComparer.Ordinal);

    private static IEnumerable<string> Lines(JsonNode config) => config["services"]!.AsObject().SelectMany(entry =>
    {
        var service = entry.Value!;
        return Lines(
            entry.Key, Text(service["image"])
                ?? $"{config["name"]}-{entry.Key}", Texts(service["command"]), Texts(service["entrypoint"]),
            ((string[])["user", "working_dir", "hostname", "container_name"]).Select(key => Text(service[key])),
            Entries(service["environment"]).Select(static pair => (pair.Key, Text(pair.Value))),
            Entries(service["depends_on"]).Select(static other =>
                other.Key + " " + Text(other.Value!["condition"]) switch
                {
                    "service_started" => ContainerState.Started,
                    "service_healthy" => ContainerState.Healthy,
                    _ => ContainerState.Completed,
                }),
            Items(service["volumes"]).Select(static one =>
                $"{Enum.Parse<MountKind>(Text(one["type"])!, ignoreCase: true)} "
                + $"{Text(one["source"])?.TrimEnd('/').PadLeft(1, '/')} "
                + $"{Text(one["target"])!.TrimEnd('/')} {one["read_only"] is not null}")
                .Concat(Items(service["tmpfs"]).Select(static one => $"Tmpfs  {Text(one)!.Split(':')[0]} False"))
                .Concat(Files("secrets", "/run/secrets")).Concat(Files("configs", "/")),
            Entries(service["networks"]).Select(static one => Text(one.Value?["ipv4_address"]))
                .FirstOrDefault(static one => one is not null) ?? "",
            Text(service["restart"]) is not (null or "no"),
            Health(YamlMap.Parse("json", (service["healthcheck"]?.ToJsonString() ?? "{}")
                .Replace("$$", "$", StringComparison.Ordinal), "")));

        IEnumerable<string> Files(string key, string folder) => Items(service[key]).Select(one =>
            $"Bind {config[key]![Text(one["source"])!]!["file"]} "
            + $"{Path.Combine(folder, Text(one["target"] ?? one["source"])!)} True");
    }).Order(StringComparer.Ordinal);

    private static IEnumerable<string> Lines(
        string name, string image, IEnumerable<string?>? command, IEnumerable<string?>? entrypoint,
        IEnumerable<string?> words,
        IEnumerable<(string Name, string? Value)> variables, IEnumerable<string> dependencies,
        IEnumerable<string> mounts,
        string address, bool restarts, string health) =>
        ((string[])
        [
            $"image {image}", $"command {Joined(command)}", $"entrypoint {Joined(entrypoint)}",
            $"words {Joined(words)}",
            .. variables.Select(static pair =>
                $"variable {pair.Name}={pair.Value ?? "(none)"}"), .. dependencies, .. mounts,
            $"address {address}", $"restarts {restarts}", $"health {health}",
        ]).Select(line => $"{name}: {line}");

    private static string Health(YamlMap map) =>
        ImageDefaults.HealthOf(HealthReader.Read(map, isLiteral: true), new([]), new("")) is { } check
            ? $"{Joined([check.Command.Name, .. check.Command.Arguments])} {check.Interval} {check.Timeout} "
                + $"{check.Retries} {check.StartPeriod} {check.StartInterval}"
            : "";

    private static string Joined(IEnumerable<string?>? words) =>
        words is null ? "(none)" : string.Concat(words.Select(static one => $"[{one}]"));

    /// <summary>The output is a compose file again, so its dollar signs are doubled.</summary>
    private static string? Text(JsonNode? node) => node?.ToString().Replace("$$", "$", StringComparison.Ordinal);

    private static IEnumerable<string?>? Texts(JsonNode? node) => node?.AsArray().Select(Text);

    private static IEnumerable<JsonNode> Items(JsonNode? node) => (node?.AsArray() ?? []).OfType<JsonNode>();

    private static JsonObject Entries(JsonNode? node) => node?.AsObject() ?? [];
}
