using System.Text.Json.Nodes;
using Faultline.Programs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Binding;

/// <summary>Takes from the configuration of an image what a file leaves out.</summary>
internal static class ImageDefaults
{
    private const int NanosecondsPerTick = 100;

    private static readonly string[] Signals =
        "HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM".Split(' ');

    /// <summary>Gets the health check of a host; null if it has none.</summary>
    /// <param name="own">What the file says.</param>
    /// <param name="values">The placeholders of the host.</param>
    /// <param name="start">What each command on the host begins with.</param>
    public static HealthCheck? HealthOf(HealthSpec own, Placeholders values, ProgramOptions start)
    {
        var image = ConfigurationOf(start.Image)?["Healthcheck"] as JsonObject;
        string[] test = own.Test is [_, ..] words
            ? [.. words.Select(values.Fill)]
            : [.. (image?["Test"] as JsonArray ?? []).Select(static word => $"{word}")];
        if (test is [] or ["NONE", ..]) return null;
        var check = new HealthCheck(test switch
        {
            ["CMD", var name, .. var rest] => start with { Name = name, Arguments = rest },
            ["CMD-SHELL", _, ..] => start with { Name = "/bin/sh", Arguments = ["-c", .. test[1..]] },
            _ => throw own.Position.Error("a test is a line, or a list that begins with CMD, CMD-SHELL or NONE"),
        });
        return check with
        {
            Interval = own.Interval ?? Time("Interval") ?? check.Interval,
            Timeout = own.Timeout ?? Time("Timeout") ?? check.Timeout,
            StartPeriod = own.StartPeriod ?? Time("StartPeriod") ?? check.StartPeriod,
            StartInterval = own.StartInterval ?? Time("StartInterval") ?? check.StartInterval,
            Retries = own.Retries ?? int.CreateSaturating(Number("Retries") ?? check.Retries),
        };

        long? Number(string field) =>
            image?[field] is JsonValue value && value.TryGetValue(out long number) && number > 0 ? number : null;

        TimeSpan? Time(string field) => Number(field) is { } time
            ? new TimeSpan(Math.Clamp(time / NanosecondsPerTick, TimeSpan.TicksPerMillisecond, TimeSpan.TicksPerDay))
            : null;
    }

    /// <summary>Gets the number of the signal that asks a host to exit.</summary>
    /// <exception cref="FormatException">There is no such signal.</exception>
    public static int SignalOf(string? own, ContainerImage? image) =>
        (own ?? ConfigurationOf(image)?["StopSignal"]?.ToString() ?? "").ToUpperInvariant()
            .Replace("SIG", "", StringComparison.Ordinal) switch
        {
            "" => Array.IndexOf(Signals, "TERM") + 1,
            var name when Array.IndexOf(Signals, name) is >= 0 and var place => place + 1,
            "WINCH" => 28,
            "PWR" => 30,
            ['R', 'T', 'M', 'I', 'N', '+', .. var text] when Parsers.Whole(0, 30)(text, out var offset) => 34 + offset,
            var text when Parsers.Whole(1, 64)(text, out var number) => number,
            _ => throw new FormatException("this service needs a stop_signal such as SIGTERM or SIGINT"),
        };

    private static JsonObject? ConfigurationOf(ContainerImage? image) =>
        JsonNode.Parse(image?.Configuration ?? "{}")?["config"] as JsonObject;
}
