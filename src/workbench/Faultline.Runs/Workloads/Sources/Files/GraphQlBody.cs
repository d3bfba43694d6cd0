using System.Text.RegularExpressions;

namespace Faultline.Workbench.Workloads.Sources.Files;

/// <summary>Turns a GraphQL request of an <c>.http</c> file into the JSON that editors send.</summary>
internal static partial class GraphQlBody
{
    private const string Marker = "X-Request-Type";

    /// <summary>Converts a step that JetBrains' method or VS Code's header marks. Others stay as they are.</summary>
    public static Step Convert(Step step)
    {
        var isMarked = string.Equals(step[Marker], "GraphQL", StringComparison.OrdinalIgnoreCase);
        if (step.Method != "GRAPHQL" && !isMarked) return step;

        var variables = Variables.Match(step.Body);
        var query = variables.Success ? step.Body[..variables.Index] : step.Body;
        var text = Expressions.MapLiterals(query.Trim(), Expressions.ForJson);
        var more = variables.Success ? $", \"variables\": {step.Body[variables.Index..].Trim()}" : "";
        var headers =
            step.Headers.Where(static header => !header.Name.Equals(Marker, StringComparison.OrdinalIgnoreCase));
        var body = $"{{ \"query\": \"{text}\"{more} }}";
        var converted = step with { Method = "POST", Headers = [.. headers], Body = body };
        return converted.WithDefaults([("Content-Type", "application/json")]);
    }

    /// <summary>JSON after the query. No selection begins with a quote, and none is empty.</summary>
    [GeneratedRegex("""\n[ \t]*\{\s*["}]""")]
    private static partial Regex Variables { get; }
}
