using System.Text.Json;
using System.Text.Json.Nodes;

namespace Faultline.Workbench.Workloads.Sources.Apis;

/// <summary>A value for a request.</summary>
/// <param name="Text">It, or the expression that gives it.</param>
/// <param name="Seen">It as it is now.</param>
/// <param name="IsString">Whether JSON puts it in quotes.</param>
internal sealed record ApiValue(string Text, string Seen, bool IsString)
{
    public string Json => IsString ? $"\"{Expressions.MapLiterals(Text, Expressions.ForJson)}\"" : Text;

    public static ApiValue Of(string text) => new(text, text, IsString: true);

    public static ApiValue OfJson(string json) => new(json, json, IsString: false);

    public static ApiValue Of(JsonNode node) =>
        node.GetValueKind() == JsonValueKind.String ? Of($"{node}") : OfJson(node.ToJsonString());
}
