using Faultline.Programs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Specs;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Readers;

/// <summary>Reads the keys that a node of a cluster file and a service of a compose file have in common.</summary>
internal static class NodeReader
{
    /// <summary>The keys that a service has in its <c>x-faultline</c>.</summary>
    public static readonly string[] Keys =
    [
        "ready", "later", "upgrade", "exclude", "leader", "processors", "join", "leave", "actions", "dependency",
        "probe", "accept", "setup", LimitReader.Disk,
    ];

    /// <summary>The keys of each program of a node.</summary>
    public static readonly string[] OfProgram = ["command", "environment", "ready", "restart", "later", "upgrade"];

    /// <summary>The groups of faults from which a node can be excluded.</summary>
    public static readonly string[] FaultGroups = ["network", "kill", "pause", "stop", "all"];

    /// <summary>Adds the <see cref="Keys"/> to a node.</summary>
    /// <param name="map">The mapping that has them.</param>
    /// <param name="programs">The mapping of each program, which is the same for a single one.</param>
    /// <param name="host">The node, with as many programs.</param>
    public static HostSpec Complete(YamlMap map, YamlMap[] programs, HostSpec host)
    {
        host = host with
        {
            Programs =
            [
                .. host.Programs.Zip(programs, (program, keys) =>
                    program with { Ready = ReadReady(keys, host), Later = keys.ReadCommand("later") }),
            ],
            Processors = ReadProcessors(map),
            Exclude = [.. host.Exclude, .. map.Choices("exclude", FaultGroups)],
            Leader = map.Find("leader") is null ? null : Sign(map, "leader") switch
            {
                ("output", var text) => new ProbeSpec(ProbeKind.Output, text),
                ("command", var line) => new ProbeSpec(ProbeKind.Command, line),
                _ => throw map.Refusal(
                    "leader", "`output` and a text that it prints, or `command` and one that succeeds"),
            },
            IsDependency = map.Is("dependency", host.IsDependency),
            GetsRequests = map.Is("probe", usual: true),
            Accepted = map.Templates("accept"),
            Setup = map.ReadCommand("setup"),
            Join = map.ReadCommand("join"),
            Leave = map.ReadCommand("leave"),
            Actions = ReadActions(map),
        };
        var upgrades = programs.Index().Where(static program => program.Item.Find("upgrade") is not null).ToList();
        return upgrades is [] ? host : host with { Upgrade = upgrades.Aggregate(host, Upgraded) };
    }

    public static ProcessorCount ReadProcessors(YamlMap map) =>
        map.Value("processors", ProcessorCount.One, ProcessorCount.TryParse, ProcessorCount.Form);

    /// <summary>Reads a restart policy, and how often it applies.</summary>
    public static (RestartRule Rule, int Most) ReadRestart(YamlMap map) => map.Word("restart")?.Split(':') switch
    {
        null or ["never" or "no" or "false"] => (RestartRule.Never, int.MaxValue),
        ["always" or "unless-stopped"] => (RestartRule.Always, int.MaxValue),
        ["on-failure"] or ["on-failure", "0"] => (RestartRule.OnFailure, int.MaxValue),
        ["on-failure", var text] when Parsers.Whole(1, int.MaxValue)(text, out var most) =>
            (RestartRule.OnFailure, most),
        _ => throw map.Refusal("restart", "no, always, unless-stopped, on-failure or on-failure:3"),
    };

    /// <summary>Reads the time that a node has to stop; null for the usual one.</summary>
    public static TimeSpan? ReadGrace(YamlMap map) =>
        map.Given("stop_grace_period") is null ? null : map.Time("stop_grace_period") ?? TimeSpan.Zero;

    private static (string, CommandSpec)[] ReadActions(YamlMap map)
    {
        if (map.Find("actions") is not { } node) return [];
        var actions = map.Within(node, "actions must give each command a name, as in `actions: {compact: ./compact}`");
        return
        [
            .. actions.Node.Children.Select(entry => $"{entry.Key}" is [_, ..] name
                && name.All(static letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_')
                    ? (name, actions.ReadCommand(entry.Value))
                    : throw actions.Error(entry.Key, "an action needs a name of letters, digits and `-`")),
        ];
    }

    /// <summary>Applies the key <c>upgrade</c> of a program: a command, or a mapping with an image.</summary>
    private static HostSpec Upgraded(HostSpec host, (int Place, YamlMap Map) program)
    {
        var (place, map) = program;
        var full = map.Find("upgrade") is YamlMappingNode node && ValueReader.AsText(node) is null
            ? map.Within(node)
            : null;
        full?.AllowOnly("image", "command");
        var command = full is null ? map.ReadCommand("upgrade") : full.ReadCommand("command");
        return host with
        {
            Programs =
            [
                .. host.Programs.Select((one, at) =>
                    at == place && command is not null ? one with { Command = command, Later = null } : one),
            ],
            Image = full?.Template("image") is not { } name ? host.Image
                : host.Image is { } image ? image with { Name = name, MayPull = true }
                : throw full.ErrorAt("image", "this node has no image to replace: give it one"),
        };
    }

    private static ProbeSpec? ReadReady(YamlMap map, HostSpec host) =>
        map.Find("ready") is null ? null : Sign(map, "ready") switch
        {
            ("started", { Text: "" } text) => host.Programs.Count == 1
                ? new(ProbeKind.Started, text)
                : throw map.ErrorAt("ready", "`started` is for a node with one program: use `output` or `command`"),
            ("port", var number) => new(ProbeKind.Port, number),
            ("output", { Text: not "" } text) => new(ProbeKind.Output, text with { IsLiteral = true }),
            ("antithesis_setup", { Text: "" } text) => new(ProbeKind.SetUpMessage, text),
            ("command", var line) => new(ProbeKind.Command, line),
            (var url, { Text: "" } text) when url.Split("://") is ["http" or "https", _, ..] => host.Image is null
                ? new(ProbeKind.Url, text with { Text = url })
                : throw map.ErrorAt(
                    "ready", "a host with an image cannot wait for a URL: use `port`, `output` or `command`"),
            _ => throw map.Refusal(
                "ready", "`port 8080`, a URL, `started`, `antithesis_setup`, `output` and a text that the program "
                    + "prints, or `command` and one that succeeds"),
        };

    /// <summary>Splits a value such as <c>port 80</c> after its first word.</summary>
    private static (string Kind, Template Text) Sign(YamlMap map, string key)
    {
        var words = map.Needed(key).Trim().Split(' ', 2, StringSplitOptions.TrimEntries);
        return (words[0], new Template(words.ElementAtOrDefault(1) ?? "", map.PositionOf(key)));
    }
}
