using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using System.Threading.Channels;
using Faultline.Diagrams.Pages;
using Faultline.Workbench;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Faultline.Web.Hosting;

/// <summary>The forms in which the server answers: pages, JSON, lines, files, and one sentence for an error.</summary>
internal static class Answers
{
    public const int MaxLines = 200;

    public static void Get(this IEndpointRouteBuilder app, string path, Func<HttpContext, Task> answer) =>
        app.MapGet(path, ReportingErrors(answer));

    public static void Post(this IEndpointRouteBuilder app, string path, Func<HttpContext, Task> answer) =>
        app.MapPost(path, ReportingErrors(answer));

    public static void GetJson(this IEndpointRouteBuilder app, string path, Func<HttpContext, Task<JsonObject>> answer) =>
        app.Get(path, AsJson(answer));

    public static void PostJson(this IEndpointRouteBuilder app, string path, Func<HttpContext, Task<JsonObject>> answer) =>
        app.Post(path, AsJson(answer));

    public static async Task PageAsync<TPage>(this HttpContext context, object? report = null) where TPage : IComponent
    {
        context.Response.ContentType = "text/html; charset=utf-8";
        await context.Response.WriteAsync(await HtmlPage.RenderAsync<TPage>(report).ConfigureAwait(false)).ConfigureAwait(false);
    }

    public static Task FileAsync(this HttpContext context, string name, string text)
    {
        context.Response.ContentType = "text/plain; charset=utf-8";
        context.Response.Headers.ContentDisposition = $"attachment; filename={name}";
        return context.Response.WriteAsync(text, context.RequestAborted);
    }

    /// <summary>Answers line by line while the work is in progress.</summary>
    public static async Task LinesAsync(this HttpContext context, Action<Action<string>> work)
    {
        var lines = Channel.CreateUnbounded<string>();
        var working = Task.Run(() =>
        {
            try
            {
                work(line => lines.Writer.TryWrite(line));
            }
            finally
            {
                lines.Writer.Complete();
            }
        });
        await foreach (var line in lines.Reader.ReadAllAsync(context.RequestAborted).ConfigureAwait(false))
        {
            await context.Response.WriteAsync(line + "\n", context.RequestAborted).ConfigureAwait(false);
            await context.Response.Body.FlushAsync(context.RequestAborted).ConfigureAwait(false);
        }

        await working.ConfigureAwait(false);
    }

    /// <summary>Answers with JSON that is too large to build as objects first.</summary>
    public static async Task WriteJsonAsync(this HttpContext context, Action<Utf8JsonWriter> write)
    {
        context.Response.ContentType = "application/json";
        await using var output = new Utf8JsonWriter(context.Response.Body);
        write(output);
    }

    public static JsonObject Object<T>(T value, JsonTypeInfo<T> type) => JsonSerializer.SerializeToNode(value, type)!.AsObject();

    /// <summary>The first <see cref="MaxLines"/> lines of a text that nodes or programs may have written.</summary>
    public static JsonArray Lines(IEnumerable<string> lines) =>
        new([.. lines.Take(MaxLines).Select(static line => (JsonNode)JsonValue.Create(Printable.Lines(line)))]);

    private static Func<HttpContext, Task> AsJson(Func<HttpContext, Task<JsonObject>> answer) => async context =>
    {
        var json = await answer(context).ConfigureAwait(false);
        context.Response.ContentType = "application/json";
        await context.Response.WriteAsync(json.ToJsonString(), context.RequestAborted).ConfigureAwait(false);
    };

    /// <summary>Answers with an error message if an action is impossible, and continues to serve.</summary>
    private static RequestDelegate ReportingErrors(Func<HttpContext, Task> answer) => async context =>
    {
        try
        {
            await answer(context).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (context.RequestAborted.IsCancellationRequested)
        {
            // The client no longer waits for the answer.
        }
        catch (Exception) when (context.Response.HasStarted)
        {
            // The page sees an answer that is cut off.
            context.Abort();
        }
        catch (OperationCanceledException)
        {
            // The page shows another run now, and waits for nothing of this one.
            context.Response.StatusCode = StatusCodes.Status204NoContent;
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            var isInput = error is BadInputException;
            context.Response.StatusCode = isInput ? StatusCodes.Status400BadRequest : StatusCodes.Status500InternalServerError;
            var sentence = isInput ? error.Message : $"The system failed: {error.GetType().Name}: {error.Message}";
            await context.Response.WriteAsync(sentence).ConfigureAwait(false);
        }
    };
}
