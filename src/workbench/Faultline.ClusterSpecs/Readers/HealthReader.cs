using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Specs;
using YamlDotNet.RepresentationModel;

namespace Faultline.Workbench.Readers;

/// <summary>Reads the key <c>healthcheck</c>, which has Compose's form in both formats.</summary>
internal static class HealthReader
{
    /// <param name="map">Its mapping, which may be empty.</param>
    /// <param name="isLiteral">Whether its test has no placeholders.</param>
    public static HealthSpec Read(YamlMap map, bool isLiteral)
    {
        map.AllowOnly("test", "disable", "interval", "timeout", "retries", "start_period", "start_interval");
        var (position, retries) =
            (map.PositionOf("test"), map.Value("retries", 0, Parsers.Whole(), "a number such as 3"));
        string[] test = map.Is("disable") ? ["NONE"]
            : map.Given("test") is YamlScalarNode line ? ["CMD-SHELL", map.TextOf(line)]
            : [.. map.Items("test").Select(word => ValueReader.AsText(word) ?? map.TextOf(word))];
        return new HealthSpec(
            position, Array.ConvertAll(test, word => new Template(word, position, isLiteral)), map.Time("interval"),
            map.Time("timeout"), map.Time("start_period"), map.Time("start_interval"), retries > 0 ? retries : null);
    }
}
