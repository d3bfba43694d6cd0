using System.Text.Json;
using System.Text.RegularExpressions;
using Faultline.Programs.Outside;
using Faultline.Workbench.Scenarios;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Readers;

/// <summary>Writes a value of YAML as JSON. <see cref="StubRoute.Id"/> without quotes stays without them.</summary>
internal static partial class YamlJson
{
    public static string Of(YamlMap file, YamlNode value)
    {
        switch (value)
        {
            case YamlSequenceNode list:
                return $"[{string.Join(',', list.Select(item => Of(file, item)))}]";
            case YamlMappingNode { Children: [{ Value: YamlScalarNode { Style: ScalarStyle.Plain } }] }
                when ValueReader.AsText(value) == StubRoute.Id:
                return StubRoute.Id;
            case YamlMappingNode map:
                return ObjectOf(map.Select(entry => (file.TextOf(entry.Key), Of(file, entry.Value))));
            case YamlScalarNode { Style: ScalarStyle.Plain, Value: { } text } when Literal.IsMatch(text):
                return text.ToLowerInvariant();
            default:
                return ComposeYaml.IsNull(value) ? "null" : Quote(file.TextOf(value));
        }
    }

    public static string Quote(string text) => $"\"{JsonEncodedText.Encode(text)}\"";

    public static string ObjectOf(IEnumerable<(string Name, string Json)> members) =>
        $"{{{string.Join(',', members.Select(static member => $"{Quote(member.Name)}:{member.Json}"))}}}";

    [GeneratedRegex(@"\A([Tt]rue|TRUE|[Ff]alse|FALSE|-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][+-]?[0-9]+)?)\z")]
    private static partial Regex Literal { get; }
}
