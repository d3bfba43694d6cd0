using System.Text.Json.Nodes;
using Faultline.Web.Pages;
using Faultline.Web.Texts;
using Faultline.Workbench;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Faultline.Web.Hosting;

/// <summary>The text that several windows edit together.</summary>
internal sealed class TextEndpoints(SharedPage text)
{
    public void Map(IEndpointRouteBuilder app)
    {
        app.Get("/text", TextPageAsync);
        app.PostJson("/text/{node}", ExchangeAsync);
        app.PostJson("/text/{node}/link", LinkAsync);
    }

    /// <summary>Each new window gets the next node, and keeps it in its address.</summary>
    private Task TextPageAsync(HttpContext context)
    {
        if (context.Request.Query.ContainsKey("node")) return context.PageAsync<TextPage>();
        context.Response.Redirect($"/text?node={text.NextNode()}");
        return Task.CompletedTask;
    }

    private async Task<JsonObject> ExchangeAsync(HttpContext context)
    {
        var edit = await context.ReadAsync(TextJson.Default.TextEdit, "This edit cannot be read.").ConfigureAwait(false);
        return Answers.Object(await text.ExchangeAsync(NodeOf(context), edit).ConfigureAwait(false), TextJson.Default.TextAnswer);
    }

    private async Task<JsonObject> LinkAsync(HttpContext context)
    {
        await text.SetLinkAsync(NodeOf(context), context.Request.Query["cut"] == "true").ConfigureAwait(false);
        return [];
    }

    private static NodeId NodeOf(HttpContext context) =>
        NodeId.TryParse(context.Part("node"), out var node) && SharedPage.Nodes.Contains(node)
            ? node
            : throw new BadInputException($"There is no such node: choose one of {string.Join(", ", SharedPage.Nodes)}.");
}
