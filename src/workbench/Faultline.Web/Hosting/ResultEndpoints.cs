using System.Text.Json.Nodes;
using Faultline.Reports;
using Faultline.Web.Runs;
using Faultline.Workbench;
using Faultline.Workbench.Files;
using Faultline.Workbench.Mining;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Faultline.Web.Hosting;

/// <summary>What a run has shown: its frames for the stage, its verdict, and its files.</summary>
internal sealed class ResultEndpoints(RunShelf runs)
{
    public void Map(IEndpointRouteBuilder app)
    {
        app.Get("/runs/{run}/frames", FramesAsync);
        app.GetJson("/runs/{run}/outcome", OutcomeAsync);
        app.GetJson("/runs/{run}/chat", async context => ChatJson.Of(await runs.Of(context).Outcome.ConfigureAwait(false)) ?? []);
        app.GetJson("/runs/{run}/blocks", BlocksAsync);
        app.GetJson("/runs/{run}/objectives", ObjectivesAsync);
        app.GetJson("/runs/{run}/replies", context => WatchAsync(context, static () => new ReplyWatch()));
        app.GetJson("/runs/{run}/heard", context => WatchAsync(context, () => new HearingWatch(context.Text("by"))));
        app.GetJson("/runs/{run}/segments", context => WatchAsync(context, static () => new SegmentWatch()));
        app.GetJson("/runs/{run}/lookups", context => WatchAsync(context, static () => new LookupWatch()));
        app.GetJson("/runs/{run}/availability",
            context => Task.Run(() => AvailabilityJson.Measure(runs.Of(context).Setup, context.RequestAborted)));
        GetResult("answers", static (context, run) => context.WriteJsonAsync(json => AnswersJson.Write(json, run)));
        GetResult("report.html", ReportAsync);
        GetResult("run.json", static (context, run) => context.FileAsync("run.json", RunFile.From(run).ToJson()));
        GetResult("scenario.yaml", ScenarioAsync);
        GetResult("test.cs", static (context, run) => context.FileAsync("FoundByHand.cs", TestSource.Of(run)));

        void GetResult(string name, Func<HttpContext, CompletedRun, Task> answer) => app.Get(
            "/runs/{run}/" + name,
            async context => await answer(context, await runs.Of(context).Outcome.ConfigureAwait(false)).ConfigureAwait(false));
    }

    private async Task FramesAsync(HttpContext context)
    {
        var (from, until) = (context.Time("from"), context.Time("until"));
        if (until < from || until - from > TimeSpan.FromDays(30)) throw new BadInputException("A part of a run must end after its start.");
        var most = Math.Min(context.Number("messages") ?? 4_000, 20_000);
        var frames = await runs.Of(context).PlayAsync(from, until, most, context.RequestAborted).ConfigureAwait(false);
        await context.WriteJsonAsync(output => FramesJson.Write(output, frames)).ConfigureAwait(false);
    }

    private async Task<JsonObject> OutcomeAsync(HttpContext context)
    {
        var run = runs.Of(context);
        return run.Outcome.IsCompleted
            ? OutcomeJson.Of(await run.Outcome.ConfigureAwait(false))
            : new JsonObject { ["progress"] = run.Progress };
    }

    private Task<JsonObject> WatchAsync(HttpContext context, Func<MessageWatch> create)
    {
        var setup = runs.Of(context).Setup;
        if (setup.HasPrograms) throw new BadInputException("Only runs of simulated nodes can show this.");
        return Task.Run(() => Runner.Observe(setup, _ => create(), context.RequestAborted).ToJson());
    }

    private async Task<JsonObject> BlocksAsync(HttpContext context)
    {
        var history = await runs.Of(context).Blocks.ConfigureAwait(false);
        var forgery = context.Number("edited") is { } edited && edited < history.Blocks.Count && context.Number("mined") is { } mined
            ? new Forgery(edited, context.Text("text"), mined)
            : null;
        return BlocksJson.Of(history, forgery);
    }

    private async Task<JsonObject> ObjectivesAsync(HttpContext context)
    {
        const StringSplitOptions clean = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;
        var choice = ObjectiveChoice.Read(context.Text("slo").Split(',', clean)).OfHistories();
        var run = await runs.Of(context).Outcome.ConfigureAwait(false);
        var measured = run.With(choice, context.RequestAborted).Report.Objectives.Select(static objective => new JsonObject
        {
            ["name"] = objective.Report.Objective.Name,
            ["achieved"] = ObjectiveWords.Share(objective.Report.Achieved),
            ["spent"] = ObjectiveWords.Spent(objective.Report.BudgetSpent),
            ["isMet"] = objective.Report.IsMet,
            ["verdict"] = ObjectiveWords.Verdict(objective.Report.IsMet),
            ["spentBy"] = objective.Spenders is [var first, ..] ? ObjectiveWords.Spender(first, objective.Report.BudgetSpent) : null,
        });
        return new JsonObject { ["objectives"] = new JsonArray([.. measured]) };
    }

    private static async Task ReportAsync(HttpContext context, CompletedRun run)
    {
        context.Response.ContentType = "text/html; charset=utf-8";
        var output = new StreamWriter(context.Response.Body, leaveOpen: true);
        await using (output.ConfigureAwait(false))
            await HtmlReport.RenderAsync(run.Report, output, context.RequestAborted).ConfigureAwait(false);
    }

    private static Task ScenarioAsync(HttpContext context, CompletedRun run) => context.FileAsync(
        $"{Path.GetFileNameWithoutExtension(run.Setup.System.Name)}.yaml",
        ScenarioWriter.Write(run.Setup, run.Report.Verdict, TestSource.Summary));
}
