using System.Globalization;
using System.Reflection;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Faultline.Maelstrom.Labs;
using Faultline.Web.Lessons;
using Faultline.Web.Pages;
using Faultline.Web.Rounds;
using Faultline.Web.Trees;
using Faultline.Workbench;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Faultline.Web.Hosting;

/// <summary>The pages and their scripts, and the lessons that need no run.</summary>
internal static class PageEndpoints
{
    private const string IncompleteLink = "This link is incomplete: copy it again.";

    public static void Map(IEndpointRouteBuilder app)
    {
        app.Get("/", static context => context.PageAsync<SystemsPage>());
        app.Get("/lessons", static context => context.PageAsync<LessonsPage>(CourseProgress.Of(context)));
        foreach (var lab in Lab.All) app.Get($"/labs/{lab.Name}", context => context.PageAsync<LabPage>(lab));
        app.Get("/run", LessonPageAsync<RunPage>);
        app.Get("/compare", LessonPageAsync<ComparePage>);
        app.Get("/paxos", LessonPageAsync<PaxosPage>);
        app.Get("/states", LessonPageAsync<StatesPage>);
        app.Get("/blocks", LessonPageAsync<BlocksPage>);
        app.Get("/tunnel", LessonPageAsync<TunnelPage>);
        app.GetJson("/lines/{chat}", static context => Task.FromResult(LinesOf(context.Part("chat"))));
        app.Get("/assets/{name}", AssetAsync);
        app.Get("/code", static context => context.Response.WriteAsync(CodeChanges.Version));
        app.PostJson("/paxos/round", RoundAsync);
        app.PostJson("/states/view", TreeViewAsync);
        app.PostJson("/states/future", TreeFutureAsync);
    }

    /// <summary>A page that shows the lesson of its address beside the stage, if there is one.</summary>
    private static Task LessonPageAsync<TPage>(HttpContext context) where TPage : IComponent =>
        context.PageAsync<TPage>(context.Text("lesson"));

    /// <summary>The lines of code that only one chat needs, as CodeLines.targets has counted them.</summary>
    private static JsonObject LinesOf(string chat) =>
        typeof(PageEndpoints).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
            .FirstOrDefault(one => one.Key == $"ChatLines.{chat}") is { Value: { } lines }
            ? new JsonObject { ["lines"] = int.Parse(lines, CultureInfo.InvariantCulture) }
            : throw new BadInputException("There is no such chat: use hosted or replicated.");

    private static async Task AssetAsync(HttpContext context)
    {
        var name = context.Part("name");
        using var stream = typeof(PageEndpoints).Assembly.GetManifestResourceStream(name);
        if (stream is null)
        {
            context.Response.StatusCode = StatusCodes.Status404NotFound;
            return;
        }

        context.Response.ContentType = $"text/{(name.EndsWith(".js", StringComparison.Ordinal) ? "javascript" : "css")}; charset=utf-8";
        await stream.CopyToAsync(context.Response.Body, context.RequestAborted).ConfigureAwait(false);
    }

    private static async Task<JsonObject> RoundAsync(HttpContext context)
    {
        var actions = await context.ReadAsync(PageJson.Default.RoundActions, IncompleteLink).ConfigureAwait(false);
        return Answers.Object(PaxosRound.Play(actions), PageJson.Default.PaxosRound);
    }

    private static async Task<JsonObject> TreeViewAsync(HttpContext context) =>
        Answers.Object((await TreeAsync(context).ConfigureAwait(false)).View(), PageJson.Default.TreeView);

    private static async Task<JsonObject> TreeFutureAsync(HttpContext context) =>
        Answers.Object((await TreeAsync(context).ConfigureAwait(false)).Explore(context.RequestAborted), PageJson.Default.TreeFuture);

    private static async Task<WebTree> TreeAsync(HttpContext context) =>
        new(await context.ReadAsync(PageJson.Default.TreePlace, IncompleteLink).ConfigureAwait(false));
}

/// <summary>The JSON options for rounds of Paxos and trees of states.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, RespectRequiredConstructorParameters = true, RespectNullableAnnotations = true,
    GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(RoundActions))]
[JsonSerializable(typeof(PaxosRound))]
[JsonSerializable(typeof(TreePlace))]
[JsonSerializable(typeof(TreeView))]
[JsonSerializable(typeof(TreeFuture))]
internal sealed partial class PageJson : JsonSerializerContext;
