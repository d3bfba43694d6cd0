using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using System.Threading.Channels;
using Faultline.Diagrams.Pages;
using Faultline.Reports;
using Faultline.Simulation.Faults;
using Faultline.Web.Pages;
using Faultline.Web.Rounds;
using Faultline.Web.Runs;
using Faultline.Web.Texts;
using Faultline.Web.Trees;
using Faultline.Workbench;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Cap;
using Faultline.Workbench.Files;
using Faultline.Workbench.Mining;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Shrinking;
using Faultline.Workbench.Stepping;
using Faultline.Workbench.Traces;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Faultline.Web.Hosting;

/// <summary>The server's endpoints: pages, and the data of runs for their scripts.</summary>
internal sealed class Endpoints(SharedPage text)
{
    private const string IncompleteLink = "This link is incomplete: copy it again.";
    private const int MaxScenario = 1 << 20;
    private const int MaxLines = 200;
    private const int MaxSeeds = 2_000;

    /// <summary>The maximum number of events to search backwards for the last one of a host.</summary>
    private const int MaxEventsBack = 10_000;

    /// <summary>
    /// The maximum number of events for which two versions of the code are compared: their fingerprints fit into a request.
    /// </summary>
    private const int MaxCompared = 10_000_000;

    private static readonly TimeSpan ShrinkTime = TimeSpan.FromSeconds(30);

    private readonly RunShelf _runs = new();

    public void Map(IEndpointRouteBuilder app)
    {
        app.MapGet("/", Told(static context => PageAsync<SystemsPage>(context)));
        app.MapGet("/lessons", Told(static context => PageAsync<LessonsPage>(context)));
        app.MapGet("/run", Told(LessonPageAsync<RunPage>));
        app.MapGet("/compare", Told(LessonPageAsync<ComparePage>));
        app.MapGet("/paxos", Told(LessonPageAsync<PaxosPage>));
        app.MapGet("/states", Told(LessonPageAsync<StatesPage>));
        app.MapGet("/blocks", Told(LessonPageAsync<BlocksPage>));
        app.MapGet("/text", Told(TextPageAsync));
        app.MapPost("/text/{node}", Json(ExchangeAsync));
        app.MapPost("/text/{node}/link", Json(LinkAsync));
        app.MapGet("/assets/{name}", Asset);
        app.MapPost("/paxos/round", Json(RoundAsync));
        app.MapPost("/states/view", Json(TreeViewAsync));
        app.MapPost("/states/future", Json(TreeFutureAsync));
        app.MapPost("/runs", Json(StartAsync));
        app.MapPost("/files", Json(OpenFileAsync));
        app.MapGet("/runs/{run}/frames", Told(FramesAsync));
        app.MapGet("/runs/{run}/outcome", Json(Outcome));
        app.MapGet("/runs/{run}/answers", Told(AnswersAsync));
        app.MapGet("/runs/{run}/chat", Json(async context => ChatJson.Of(await Run(context).Outcome.ConfigureAwait(false)) ?? []));
        app.MapGet("/runs/{run}/blocks", Json(BlocksAsync));
        app.MapGet("/runs/{run}/objectives", Json(ObjectivesAsync));
        app.MapGet("/runs/{run}/fingerprints", Told(FingerprintsAsync));
        app.MapPost("/runs/{run}/difference", Json(DifferenceAsync));
        app.MapGet("/code", static context => context.Response.WriteAsync(CodeChanges.Version));
        app.MapGet("/runs/{run}/hosts/{host}", Json(HostAsync));
        app.MapGet("/runs/{run}/moment", Told(MomentAsync));
        app.MapGet("/runs/{run}/step", Json(StepAsync));
        app.MapGet("/runs/{run}/find", Json(FindAsync));
        app.MapPost("/runs/{run}/shrink", Told(ShrinkAsync));
        app.MapGet("/runs/{run}/seeds", Told(SeedsAsync));
        app.MapGet("/runs/{run}/report.html", Told(ReportAsync));
        app.MapGet("/runs/{run}/run.json", Told(RunFileAsync));
        app.MapGet("/runs/{run}/scenario.yaml", Told(ScenarioAsync));
        app.MapGet("/runs/{run}/test.cs", Told(TestAsync));
    }

    /// <summary>Answers with a JSON object, or as <see cref="Told"/> does.</summary>
    internal static RequestDelegate Json(Func<HttpContext, Task<JsonObject>> answer) => Told(async context =>
    {
        var json = await answer(context).ConfigureAwait(false);
        context.Response.ContentType = "application/json";
        await context.Response.WriteAsync(json.ToJsonString(), context.RequestAborted).ConfigureAwait(false);
    });

    /// <summary>Answers with an error message if an action is impossible, and continues to serve.</summary>
    internal static RequestDelegate Told(Func<HttpContext, Task> answer) => async context =>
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

    internal static async Task PageAsync<TPage>(HttpContext context, object? report = null) where TPage : IComponent
    {
        context.Response.ContentType = "text/html; charset=utf-8";
        await context.Response.WriteAsync(await HtmlPage.RenderAsync<TPage>(report).ConfigureAwait(false)).ConfigureAwait(false);
    }

    /// <summary>A page that shows the lesson of its address beside the stage, if there is one.</summary>
    private static Task LessonPageAsync<TPage>(HttpContext context) where TPage : IComponent =>
        PageAsync<TPage>(context, context.Request.Query["lesson"].ToString());

    private static async Task Asset(HttpContext context)
    {
        var name = context.Request.RouteValues["name"] as string ?? "";
        using var stream = typeof(Endpoints).Assembly.GetManifestResourceStream(name);
        if (stream is null)
        {
            context.Response.StatusCode = StatusCodes.Status404NotFound;
            return;
        }

        context.Response.ContentType = $"text/{(name.EndsWith(".js", StringComparison.Ordinal) ? "javascript" : "css")}; charset=utf-8";
        await stream.CopyToAsync(context.Response.Body, context.RequestAborted).ConfigureAwait(false);
    }

    private static async Task<string> BodyAsync(HttpContext context)
    {
        using var reader = new StreamReader(context.Request.Body, Encoding.UTF8);
        var buffer = new char[MaxScenario];
        var length = await reader.ReadBlockAsync(buffer, context.RequestAborted).ConfigureAwait(false);
        return length < MaxScenario
            ? new string(buffer, 0, length)
            : throw new BadInputException("This scenario is too long: list fewer faults.");
    }

    private static async Task<JsonObject> RoundAsync(HttpContext context)
    {
        var actions = await ReadAsync(context, RoundJson.Default.RoundActions, IncompleteLink).ConfigureAwait(false);
        return Object(PaxosRound.Play(actions), RoundJson.Default.PaxosRound);
    }

    private static async Task<JsonObject> TreeViewAsync(HttpContext context) =>
        Object((await TreeAsync(context).ConfigureAwait(false)).View(), TreeJson.Default.TreeView);

    private static async Task<JsonObject> TreeFutureAsync(HttpContext context) =>
        Object((await TreeAsync(context).ConfigureAwait(false)).Explore(context.RequestAborted), TreeJson.Default.TreeFuture);

    private static async Task<WebTree> TreeAsync(HttpContext context) =>
        new(await ReadAsync(context, TreeJson.Default.TreePlace, IncompleteLink).ConfigureAwait(false));

    private static async Task<T> ReadAsync<T>(HttpContext context, JsonTypeInfo<T> type, string objection)
    {
        try
        {
            return JsonSerializer.Deserialize(await BodyAsync(context).ConfigureAwait(false), type)
                ?? throw new BadInputException(objection);
        }
        catch (JsonException error)
        {
            throw new BadInputException(objection, error);
        }
    }

    private static JsonObject Object<T>(T value, JsonTypeInfo<T> type) => JsonSerializer.SerializeToNode(value, type)!.AsObject();

    private async Task<JsonObject> StartAsync(HttpContext context)
    {
        const string name = "this run";
        var text = await BodyAsync(context).ConfigureAwait(false);
        try
        {
            var scenario = Scenario.Parse(context.Request.Query.ContainsKey("fit") ? OtherSystem.Fit(text) : text, name);

            // Faults that are added by hand must not change who takes part.
            var script = context.Request.Query["operations"] is [{ } shrunk] ? _runs.Find(shrunk).Setup.Script : null;
            var setup = RunSetup.Create(RunSetup.WithFixedMembers(scenario.Settings), scenario.Plan, script);
            return Started(context, setup);
        }
        catch (BadInputException error) when (error.Message.StartsWith($"{name}, line ", StringComparison.Ordinal))
        {
            // The user filled in a form and knows no lines.
            throw new BadInputException(error.Message[(error.Message.IndexOf(": ", StringComparison.Ordinal) + 2)..], error);
        }
    }

    /// <summary>Opens a run file or a scenario that the user has chosen.</summary>
    private async Task<JsonObject> OpenFileAsync(HttpContext context)
    {
        var (text, name) = (await BodyAsync(context).ConfigureAwait(false), context.Request.Query["name"].ToString());
        if (!name.EndsWith(".json", StringComparison.OrdinalIgnoreCase))
        {
            var scenario = Scenario.Parse(text, name);
            if (scenario.Settings.System == name)
            {
                throw new BadInputException(
                    $"{name} names programs, and a browser does not tell where they are: use `faultline web {name}`");
            }

            return Started(context, RunSetup.Create(RunSetup.WithFixedMembers(scenario.Settings), scenario.Plan));
        }

        var file = RunFile.Parse(text, name);
        var note = file.IsOfThisBuild
            ? null
            : $"{name} was recorded by version {file.Build}. This is another one, so the run can take another course.";
        return Started(context, file.Setup(), note);
    }

    private JsonObject Started(HttpContext context, RunSetup setup, string? note = null) => new()
    {
        ["run"] = _runs.Add(setup, context.Request.Query["replaces"]),
        ["build"] = BuildIdentity.Of(setup.System),
        ["note"] = note,
        ["system"] = setup.System.Name,
        ["hasPrograms"] = setup.HasPrograms,
        ["seconds"] = setup.Settings.Duration.TotalSeconds,
        ["topology"] = setup.Settings.Topology.ToString(),
        ["nodes"] = Names(setup.Hosts.Nodes),
        ["clients"] = Names(setup.Hosts.Clients),
        ["hasScript"] = setup.Script is not null,
        ["usual"] = new JsonObject
        {
            ["nodes"] = setup.System.DefaultNodes,
            ["rate"] = setup.System.DefaultRate,
            ["for"] = Duration.Format(RunSetup.DefaultsOf(setup.System).Duration),
        },
        ["scenario"] = ScenarioWriter.ToJson(setup),
        ["faults"] = new JsonArray([.. setup.Plan.Faults.Select(fault => new JsonObject
        {
            ["kind"] = fault.Kind,
            ["where"] = fault.Where,
            ["start"] = fault.Start.TotalSeconds,
            ["end"] = fault.Forever ? setup.Settings.Duration.TotalSeconds : fault.End.TotalSeconds,
            ["clocks"] = fault is ClockJumpFault or ClockDriftFault ? Names(((HostFault)fault).Nodes) : null,
            ["jump"] = (fault as ClockJumpFault)?.Jump.TotalSeconds,
            ["drift"] = (fault as ClockDriftFault)?.PerMillion / 1e6,
        })]),
    };

    private async Task FramesAsync(HttpContext context)
    {
        var (from, until) = (Time(context, "from"), Time(context, "until"));
        if (until < from || until - from > TimeSpan.FromDays(30)) throw new BadInputException("A part of a run must end after its start.");
        var most = Math.Min(Number(context, "messages") ?? 4_000, 20_000);
        var frames = await Run(context).PlayAsync(from, until, most, context.RequestAborted).ConfigureAwait(false);
        context.Response.ContentType = "application/json";
        await using var output = new Utf8JsonWriter(context.Response.Body);
        FramesJson.Write(output, frames);
    }

    private async Task<JsonObject> Outcome(HttpContext context)
    {
        var run = Run(context);
        return run.Outcome.IsCompleted
            ? OutcomeJson.Of(await run.Outcome.ConfigureAwait(false))
            : new JsonObject { ["progress"] = run.Progress };
    }

    private async Task AnswersAsync(HttpContext context)
    {
        var answers = ClientAnswer.From(await Run(context).Outcome.ConfigureAwait(false));
        context.Response.ContentType = "application/json";
        await using var output = new Utf8JsonWriter(context.Response.Body);
        FramesJson.Write(output, answers);
    }

    private async Task<JsonObject> BlocksAsync(HttpContext context)
    {
        var history = await Run(context).Blocks.ConfigureAwait(false);
        var forgery = Number(context, "edited") is { } edited && edited < history.Blocks.Count && Number(context, "mined") is { } mined
            ? new Forgery(edited, context.Request.Query["text"].ToString(), mined)
            : null;
        return BlocksJson.Of(history, forgery);
    }

    private Task<JsonObject> HostAsync(HttpContext context)
    {
        if (!NodeId.TryParse(context.Request.RouteValues["host"] as string, out var host) || !Run(context).Setup.Hosts.Has(host))
            throw new BadInputException("There is no such host in this run.");
        var at = Time(context, "at");
        return Run(context).LookAsync(at + TimeSpan.FromTicks(1), stepper => new JsonObject
        {
            ["last"] = LastEventOf(host, stepper, context.RequestAborted),
            ["facts"] = new JsonArray([.. stepper.FactsOf(host).Select(static fact => Lines([fact.Name, fact.Value]))]),
            ["state"] = StateOf(stepper, host),
            ["disk"] = Lines(stepper.DiskOf(host).Select(static file => string.Create(
                CultureInfo.InvariantCulture,
                $"{file.Name}: {file.Durable.Length:N0} bytes durable, {file.UnsyncedBytes:N0} bytes not synced"))),
            ["pending"] = Lines(stepper.Pending.Where(item => item.Host == host)
                .Select(static item => $"{Duration.Format(item.Time)} {item.What}")),
        }, context.RequestAborted);
    }

    /// <summary>Finds the last event at a host and its state before that; null if it was too long ago. The stepper must not run.</summary>
    private static JsonObject? LastEventOf(NodeId host, Stepper stepper, CancellationToken cancellation)
    {
        var here = stepper.Position;
        try
        {
            for (var left = MaxEventsBack; left > 0 && stepper.Position > 0; left--)
            {
                if (stepper.Last.Any(entry => entry.Host == host))
                {
                    var last = Moment(stepper);
                    stepper.GoTo(stepper.Position - 1, cancellation);
                    last["before"] = StateOf(stepper, host);
                    return last;
                }

                stepper.GoTo(stepper.Position - 1, cancellation);
            }

            return null;
        }
        finally
        {
            stepper.GoTo(here, cancellation);
        }
    }

    private static JsonArray StateOf(Stepper stepper, NodeId host) =>
        Lines(stepper.Setup.HasPrograms ? stepper.OutputOf(host).TakeLast(MaxLines)
            : stepper.NodeOn(host) is { } node ? ObjectTree.Lines(host.ToString(), node, depth: 3) : [$"{host} is down"]);

    /// <summary>A page with the messages and steps around a time, or around an operation with everything that led to it.</summary>
    private async Task MomentAsync(HttpContext context)
    {
        var at = Time(context, "at");
        var isAsked = long.TryParse(context.Request.Query["operation"], NumberStyles.None, CultureInfo.InvariantCulture, out var index);
        HistoryMoment? operation = isAsked
            ? new HistoryMoment(index, Time(context, "since"))
            : null;
        var run = Run(context);
        var trace = await run.LookAsync(
            at, stepper => MomentRecorder.Record(stepper, at, operation, context.RequestAborted), context.RequestAborted)
            .ConfigureAwait(false);
        await PageAsync<MomentPage>(context, new MomentPage.Moment(trace, run.Setup)).ConfigureAwait(false);
    }

    private Task<JsonObject> StepAsync(HttpContext context)
    {
        var isBack = context.Request.Query["by"] == "-1";
        return Run(context).LookAsync(Time(context, "at"), stepper =>
        {
            if (!isBack) stepper.Forward();
            else if (stepper.Position > 0) stepper.GoTo(stepper.Position - 1, CancellationToken.None);
            return Moment(stepper);
        }, context.RequestAborted);
    }

    private async Task<JsonObject> FindAsync(HttpContext context)
    {
        var (what, at, stop) = (context.Request.Query["what"].ToString().Trim(), Time(context, "at"), context.RequestAborted);
        foreach (var start in (string[])["first ", "next time ", "next "])
        {
            if (!what.StartsWith(start, StringComparison.OrdinalIgnoreCase)) continue;
            what = what[start.Length..];
            if (start == "first ") at = TimeSpan.Zero;
            break;
        }

        if (what.Equals("lost write", StringComparison.OrdinalIgnoreCase))
            return LostWrite(await Run(context).Outcome.ConfigureAwait(false), at);
        var breakpoint = Breakpoint.Parse(what);
        return await Run(context).LookAsync(
            at,
            stepper =>
            {
                breakpoint.Validate(stepper);
                return stepper.ForwardUntil(breakpoint.IsHit, stop) ? Moment(stepper) : new JsonObject();
            },
            stop).ConfigureAwait(false);
    }

    /// <summary>Finds the first read of a value that an acknowledged write had replaced.</summary>
    private static JsonObject LostWrite(CompletedRun run, TimeSpan at)
    {
        var found = ClientAnswer.From(run).Where(answer => answer.Kind == AnswerKind.Outdated && answer.Answered >= at)
            .OrderBy(static answer => answer.Answered).Take(1).ToList();
        return found is not [var answer] ? new JsonObject() : new JsonObject
        {
            ["time"] = answer.Answered!.Value.TotalSeconds,
            ["lines"] = Lines([$"{answer.Client} misses an acknowledged write: {answer.Entry.Operation} -> {answer.Entry.Answer}"]),
        };
    }

    private async Task<JsonObject> ObjectivesAsync(HttpContext context)
    {
        const StringSplitOptions clean = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;
        var choice = ObjectiveChoice.Read(context.Request.Query["slo"].ToString().Split(',', clean)).OfHistories();
        var run = await Run(context).Outcome.ConfigureAwait(false);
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

    private async Task FingerprintsAsync(HttpContext context)
    {
        var run = await Run(context).Outcome.ConfigureAwait(false);
        context.Response.ContentType = "application/octet-stream";
        var bytes = MemoryMarshal.AsBytes(run.Fingerprints.AsSpan(0, Math.Min(run.Fingerprints.Length, MaxCompared))).ToArray();
        await context.Response.Body.WriteAsync(bytes, context.RequestAborted).ConfigureAwait(false);
    }

    /// <summary>Finds the first event that differs from an earlier run of other code, given by its fingerprints.</summary>
    private async Task<JsonObject> DifferenceAsync(HttpContext context)
    {
        using var body = new MemoryStream();
        await context.Request.Body.CopyToAsync(body, context.RequestAborted).ConfigureAwait(false);
        var run = Run(context);
        var now = (await run.Outcome.ConfigureAwait(false)).Fingerprints;
        var earlier = MemoryMarshal.Cast<byte, ushort>(body.ToArray()).ToArray();
        var same = now.AsSpan().CommonPrefixLength(earlier);
        if (same == earlier.Length && (same == now.Length || same == MaxCompared)) return new JsonObject { ["events"] = same };
        return await run.LookAsync(TimeSpan.Zero, stepper =>
        {
            stepper.GoTo(same + 1, context.RequestAborted);
            return Moment(stepper);
        }, context.RequestAborted).ConfigureAwait(false);
    }

    /// <summary>Answers with a line for each smaller run that is found, and then with the smallest one.</summary>
    private async Task ShrinkAsync(HttpContext context)
    {
        var run = await Run(context).Outcome.ConfigureAwait(false);
        await LinesAsync(context, tell =>
        {
            var options = new ShrinkOptions
            {
                TimeLimit = ShrinkTime,
                Progress = progress => tell(new JsonObject
                {
                    ["left"] = $"{progress.Faults} faults, {progress.Operations} operations, {progress.Clients} clients and "
                        + $"{progress.Nodes} nodes in {Duration.Format(progress.Duration)}",
                }.ToJsonString()),
                Cancellation = context.RequestAborted,
            };
            tell(Started(context, Shrinker.Shrink(run, options).Run.Setup).ToJsonString());
        }).ConfigureAwait(false);
    }

    /// <summary>Runs many seeds with the settings of a run, and answers with a line for each as it completes.</summary>
    private async Task SeedsAsync(HttpContext context)
    {
        var setup = Run(context).Setup;
        var seeds = CampaignSeeds.Parse(context.Request.Query["seeds"].ToString()) with { KeepGoing = true };
        if (seeds.Count > MaxSeeds)
            throw new BadInputException($"The page shows at most {MaxSeeds} seeds. For more, use `faultline run --seeds`.");
        var settings = FaultChoice.Parse(context.Request.Query["faults"].ToString()).In(setup.Settings);
        await LinesAsync(context, tell => Campaign.Run(
            setup.System, settings, seeds, report => tell($"{report.Seed} {RunSummary.NameOf(report.Verdict)}"), context.RequestAborted))
            .ConfigureAwait(false);
    }

    /// <summary>Answers line by line while the work is in progress.</summary>
    private static async Task LinesAsync(HttpContext context, Action<Action<string>> work)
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

    private async Task ReportAsync(HttpContext context)
    {
        var run = await Run(context).Outcome.ConfigureAwait(false);
        context.Response.ContentType = "text/html; charset=utf-8";
        var output = new StreamWriter(context.Response.Body, leaveOpen: true);
        await using (output.ConfigureAwait(false))
            await HtmlReport.RenderAsync(run.Report, output, context.RequestAborted).ConfigureAwait(false);
    }

    private async Task RunFileAsync(HttpContext context) =>
        await FileAsync(context, "run.json", RunFile.From(await Run(context).Outcome.ConfigureAwait(false)).ToJson()).ConfigureAwait(false);

    private async Task ScenarioAsync(HttpContext context)
    {
        var run = await Run(context).Outcome.ConfigureAwait(false);
        var text = ScenarioWriter.Write(run.Setup, run.Report.Verdict, TestSource.Summary);
        await FileAsync(context, $"{Path.GetFileNameWithoutExtension(run.Setup.System.Name)}.yaml", text).ConfigureAwait(false);
    }

    private async Task TestAsync(HttpContext context)
    {
        var run = await Run(context).Outcome.ConfigureAwait(false);
        await FileAsync(context, "FoundByHand.cs", TestSource.Of(run)).ConfigureAwait(false);
    }

    /// <summary>Each new window gets the next node, and keeps it in its address.</summary>
    private Task TextPageAsync(HttpContext context)
    {
        if (context.Request.Query.ContainsKey("node")) return PageAsync<TextPage>(context);
        context.Response.Redirect($"/text?node={text.NextNode()}");
        return Task.CompletedTask;
    }

    private async Task<JsonObject> ExchangeAsync(HttpContext context)
    {
        var edit = await ReadAsync(context, TextJson.Default.TextEdit, "This edit cannot be read.").ConfigureAwait(false);
        return Object(await text.ExchangeAsync(NodeOf(context), edit).ConfigureAwait(false), TextJson.Default.TextAnswer);
    }

    private async Task<JsonObject> LinkAsync(HttpContext context)
    {
        await text.SetLinkAsync(NodeOf(context), context.Request.Query["cut"] == "true").ConfigureAwait(false);
        return [];
    }

    private static NodeId NodeOf(HttpContext context) =>
        NodeId.TryParse(context.Request.RouteValues["node"] as string, out var node) && SharedPage.Nodes.Contains(node)
            ? node
            : throw new BadInputException($"There is no such node: choose one of {string.Join(", ", SharedPage.Nodes)}.");

    private WebRun Run(HttpContext context) => _runs.Find(context.Request.RouteValues["run"] as string);

    private static JsonObject Moment(Stepper stepper) => new()
    {
        ["time"] = stepper.Now.TotalSeconds,
        ["event"] = stepper.Position,
        ["lines"] = Lines(stepper.Last.Select(static entry => TraceWords.Of(entry))),
    };

    private static TimeSpan Time(HttpContext context, string name) =>
        double.TryParse(context.Request.Query[name], NumberStyles.Float, CultureInfo.InvariantCulture, out var seconds)
        && seconds is >= 0 and < 1e8
            ? TimeSpan.FromTicks((long)Math.Round(seconds * TimeSpan.TicksPerSecond))
            : throw new BadInputException($"{name} must be a number of seconds from the start of the run.");

    private static int? Number(HttpContext context, string name) =>
        int.TryParse(context.Request.Query[name], NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static JsonArray Names(IEnumerable<NodeId> hosts) => Lines(hosts.Select(static host => host.ToString()));

    internal static JsonArray Lines(IEnumerable<string> lines) =>
        new([.. lines.Take(MaxLines).Select(static line => (JsonNode)JsonValue.Create(line))]);

    private static Task FileAsync(HttpContext context, string name, string text)
    {
        context.Response.ContentType = "text/plain; charset=utf-8";
        context.Response.Headers.ContentDisposition = $"attachment; filename={name}";
        return context.Response.WriteAsync(text, context.RequestAborted);
    }
}
