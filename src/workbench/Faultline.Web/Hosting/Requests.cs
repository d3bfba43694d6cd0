using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Faultline.Web.Runs;
using Faultline.Workbench;
using Microsoft.AspNetCore.Http;

namespace Faultline.Web.Hosting;

/// <summary>Reads what a page asks for. What cannot be read is a <see cref="BadInputException"/>.</summary>
internal static class Requests
{
    private const int MaxScenario = 1 << 20;

    /// <summary>A part of the path.</summary>
    public static string Part(this HttpContext context, string name) => context.Request.RouteValues[name] as string ?? "";

    /// <summary>A value of the query; empty if it is missing.</summary>
    public static string Text(this HttpContext context, string name) => context.Request.Query[name].ToString();

    /// <summary>The run that the path names.</summary>
    public static WebRun Of(this RunShelf runs, HttpContext context) => runs.Find(context.Part("run"));

    public static TimeSpan Time(this HttpContext context, string name) =>
        double.TryParse(context.Request.Query[name], NumberStyles.Float, CultureInfo.InvariantCulture, out var seconds)
        && seconds is >= 0 and < 1e8
            ? TimeSpan.FromTicks((long)Math.Round(seconds * TimeSpan.TicksPerSecond))
            : throw new BadInputException($"{name} must be a number of seconds from the start of the run.");

    public static int? Number(this HttpContext context, string name) =>
        int.TryParse(context.Request.Query[name], NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    public static async Task<string> BodyAsync(this HttpContext context)
    {
        using var reader = new StreamReader(context.Request.Body, Encoding.UTF8);
        var buffer = new char[MaxScenario];
        var length = await reader.ReadBlockAsync(buffer, context.RequestAborted).ConfigureAwait(false);
        return length < MaxScenario
            ? new string(buffer, 0, length)
            : throw new BadInputException("This scenario is too long: list fewer faults.");
    }

    public static async Task<T> ReadAsync<T>(this HttpContext context, JsonTypeInfo<T> type, string objection)
    {
        try
        {
            return JsonSerializer.Deserialize(await context.BodyAsync().ConfigureAwait(false), type)
                ?? throw new BadInputException(objection);
        }
        catch (JsonException error)
        {
            throw new BadInputException(objection, error);
        }
    }
}
