using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Specs;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Readers;

/// <summary>Reads the forms in which Faultline's own keys have their values.</summary>
internal static class ValueReader
{
    /// <summary>Reads a text; null if it is missing.</summary>
    public static Template? Template(this YamlMap map, string key) =>
        map.Text(key) is { } text ? new Template(text, map.PositionOf(key)) : null;

    /// <summary>Reads a list, or a text with commas.</summary>
    public static Template[] Templates(this YamlMap map, string key) =>
        [.. map.Words(key).Select(word => new Template(word, map.PositionOf(key)))];

    /// <summary>Reads a mapping of names to texts.</summary>
    public static (string, Template?)[] Variables(this YamlMap map, string key) =>
        [.. map.Texts(key).Select(pair => (pair.Key, (Template?)new Template(pair.Value, map.PositionOf(key))))];

    /// <summary>Reads some of a few words.</summary>
    public static IReadOnlyList<string> Choices(this YamlMap map, string key, IReadOnlyList<string> known) =>
        map.Words(key).Except(known).FirstOrDefault() is { } unknown
            ? throw map.ErrorAt(key, $"{key} cannot have \"{unknown}\": there are {string.Join(", ", known)}")
            : map.Words(key);

    /// <summary>Reads a command; null if it is missing.</summary>
    public static CommandSpec? ReadCommand(this YamlMap map, string key) =>
        map.Find(key) is { } node ? map.ReadCommand(node) : null;

    /// <summary>Reads a command: a line for the shell, or a list of words.</summary>
    public static CommandSpec ReadCommand(this YamlMap map, YamlNode node) => node switch
    {
        YamlSequenceNode { Children: [] } =>
            throw map.Error(node, "the command is empty: write the program and its arguments"),
        YamlSequenceNode list => new CommandSpec([.. list.Children.Select(word => WordOf(map, word))]),
        _ => new CommandSpec([WordOf(map, node)], IsLine: true),
    };

    /// <summary>To YAML, a placeholder without quotes is a mapping.</summary>
    public static string? AsText(YamlNode node) => node switch
    {
        YamlScalarNode scalar => scalar.Value,
        YamlMappingNode { Children: [{ Key: YamlScalarNode name, Value: YamlScalarNode { Value: null or "" } }] } =>
            $"{{{name.Value}}}",
        _ => null,
    };

    private static Template WordOf(YamlMap map, YamlNode node) => new(
        AsText(node) ?? throw map.Error(node, "a command is a line or a list of words: put this in quotes"),
        map.PositionOf(node));
}
