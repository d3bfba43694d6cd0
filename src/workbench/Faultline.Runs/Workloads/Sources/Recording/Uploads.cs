using System.Text.RegularExpressions;
using Faultline.Programs.Sessions;

namespace Faultline.Workbench.Workloads.Sources.Recording;

/// <summary>Repairs recorded uploads. Browsers leave the content of a file out, and a workload has only text.</summary>
internal static partial class Uploads
{
    /// <summary>Gets whether a request announces parts, and has none.</summary>
    public static bool LacksBody(SeenExchange exchange) =>
        Multipart.IsMatch(exchange.Head) && !exchange.Body.Contains("name=", StringComparison.Ordinal);

    /// <summary>Puts a sample in the place of each file that is missing or binary.</summary>
    public static SeenExchange WithSamples(SeenExchange exchange)
    {
        if (!Multipart.IsMatch(exchange.Head) || exchange.IsCut) return exchange;
        var delimiter = exchange.Body.Split("\r\n")[0];
        if (!delimiter.StartsWith("--", StringComparison.Ordinal)) return exchange;
        return exchange with { Body = string.Join(delimiter, exchange.Body.Split(delimiter).Select(WithSample)) };
    }

    public static bool IsBinary(string text) => text.AsSpan().ContainsAny('\uFFFD', '\0');

    private static string WithSample(string part)
    {
        if (part.Split("\r\n\r\n", 2) is not [var head, var content]) return part;
        var file = File.Match(head);
        if (!file.Success || (content.Trim() is not "" && !IsBinary(content))) return part;
        var recorded = file.Groups["name"].Value;
        var isImage = head.Contains("image/", StringComparison.OrdinalIgnoreCase);
        var (name, type, text) = SampleFiles.Of(isImage ? Path.ChangeExtension(recorded, "svg") : recorded);
        return $"{head[..file.Index]}filename=\"{name}\"\r\nContent-Type: {type}\r\n\r\n{text}\r\n";
    }

    [GeneratedRegex("(?im)^content-type: multipart/form-data")]
    private static partial Regex Multipart { get; }

    [GeneratedRegex("filename=\"(?<name>[^\"]+)\"")]
    private static partial Regex File { get; }
}
