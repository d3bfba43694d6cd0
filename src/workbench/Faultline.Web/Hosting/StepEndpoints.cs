using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.Json.Nodes;
using Faultline.Web.Pages;
using Faultline.Web.Runs;
using Faultline.Workbench;
using Faultline.Workbench.Cap;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Stepping;
using Faultline.Workbench.Traces;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Faultline.Web.Hosting;

/// <summary>Looks into a run event by event: a host, a moment, the next hit of a search, the first difference.</summary>
internal sealed class StepEndpoints(RunShelf runs)
{
    /// <summary>The maximum number of events to search backwards for the last one of a host.</summary>
    private const int MaxEventsBack = 10_000;

    /// <summary>
    /// The maximum number of events for which two versions of the code are compared: their fingerprints fit into a request.
    /// </summary>
    private const int MaxCompared = 10_000_000;

    /// <summary>The maximum number of moments at which the facts of the nodes are read.</summary>
    private const int MaxSamples = 1_000;

    public void Map(IEndpointRouteBuilder app)
    {
        app.GetJson("/runs/{run}/hosts/{host}", HostAsync);
        app.GetJson("/runs/{run}/facts", FactsAsync);
        app.Get("/runs/{run}/moment", MomentAsync);
        app.GetJson("/runs/{run}/step", StepAsync);
        app.GetJson("/runs/{run}/find", FindAsync);
        app.Get("/runs/{run}/fingerprints", FingerprintsAsync);
        app.PostJson("/runs/{run}/difference", DifferenceAsync);
    }

    private Task<JsonObject> HostAsync(HttpContext context)
    {
        if (!NodeId.TryParse(context.Part("host"), out var host) || !runs.Of(context).Setup.Hosts.Has(host))
            throw new BadInputException("There is no such host in this run.");
        var at = context.Time("at");
        return runs.Of(context).LookAsync(at + TimeSpan.FromTicks(1), stepper => new JsonObject
        {
            ["last"] = LastEventOf(host, stepper, context.RequestAborted),
            ["facts"] = new JsonArray([.. stepper.FactsOf(host).Select(static fact => Answers.Lines([fact.Name, fact.Value]))]),
            ["state"] = StateOf(stepper, host),
            ["disk"] = Answers.Lines(stepper.DiskOf(host).Select(static file => string.Create(
                CultureInfo.InvariantCulture,
                $"{file.Name}: {file.Durable.Length:N0} bytes durable, {file.UnsyncedBytes:N0} bytes not synced"))),
            ["pending"] = Answers.Lines(stepper.Pending.Where(item => item.Host == host)
                .Select(static item => $"{Duration.Format(item.Time)} {item.What}")),
        }, context.RequestAborted);
    }

    /// <summary>Some facts of all nodes, such as their lease, at even steps through the whole run.</summary>
    private Task<JsonObject> FactsAsync(HttpContext context)
    {
        var (names, steps) = (context.Request.Query["name"], Math.Clamp(context.Number("steps") ?? 1, 1, MaxSamples));
        return runs.Of(context).LookAsync(TimeSpan.Zero, stepper =>
        {
            var samples = new JsonArray();
            for (var step = 0; step <= steps; step++)
            {
                var time = stepper.Setup.Settings.Duration * step / steps;
                stepper.GoTo(time, context.RequestAborted);
                var facts = stepper.Setup.Hosts.Nodes.Select(node => stepper.FactsOf(node).ToList()).ToList();
                var values = names.Select(
                    name => Answers.Lines(facts.Select(own => own.Find(fact => fact.Name == name).Value ?? "")));
                samples.Add((JsonNode)new JsonArray([time.TotalSeconds, .. values]));
            }

            return new JsonObject { ["samples"] = samples };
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
        Answers.Lines(stepper.StateOf(host, "", depth: 3, Answers.MaxLines));

    /// <summary>A page with the messages and steps around a time, or around an operation with everything that led to it.</summary>
    private async Task MomentAsync(HttpContext context)
    {
        var at = context.Time("at");
        var isAsked = long.TryParse(context.Request.Query["operation"], NumberStyles.None, CultureInfo.InvariantCulture, out var index);
        HistoryMoment? operation = isAsked
            ? new HistoryMoment(index, context.Time("since"))
            : null;
        var run = runs.Of(context);
        var trace = await run.LookAsync(
            at, stepper => MomentRecorder.Record(stepper, at, operation, context.RequestAborted), context.RequestAborted)
            .ConfigureAwait(false);
        await context.PageAsync<MomentPage>(new MomentPage.Moment(trace, run.Setup)).ConfigureAwait(false);
    }

    private Task<JsonObject> StepAsync(HttpContext context)
    {
        var isBack = context.Request.Query["by"] == "-1";
        return runs.Of(context).LookAsync(context.Time("at"), stepper =>
        {
            if (!isBack) stepper.Forward();
            else if (stepper.Position > 0) stepper.GoTo(stepper.Position - 1, CancellationToken.None);
            return Moment(stepper);
        }, context.RequestAborted);
    }

    private async Task<JsonObject> FindAsync(HttpContext context)
    {
        var (what, at, stop) = (context.Text("what").Trim(), context.Time("at"), context.RequestAborted);
        foreach (var start in (string[])["first ", "next time ", "next "])
        {
            if (!what.StartsWith(start, StringComparison.OrdinalIgnoreCase)) continue;
            what = what[start.Length..];
            if (start == "first ") at = TimeSpan.Zero;
            break;
        }

        if (what.Equals("lost write", StringComparison.OrdinalIgnoreCase))
            return LostWrite(await runs.Of(context).Outcome.ConfigureAwait(false), at);
        var breakpoint = Breakpoint.Parse(what);
        return await runs.Of(context).LookAsync(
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
            ["lines"] = Answers.Lines([$"{answer.Client} misses an acknowledged write: {answer.Entry.Operation} -> {answer.Entry.Answer}"]),
        };
    }

    private async Task FingerprintsAsync(HttpContext context)
    {
        var run = await runs.Of(context).Outcome.ConfigureAwait(false);
        context.Response.ContentType = "application/octet-stream";
        var bytes = MemoryMarshal.AsBytes(run.Fingerprints.AsSpan(0, Math.Min(run.Fingerprints.Length, MaxCompared))).ToArray();
        await context.Response.Body.WriteAsync(bytes, context.RequestAborted).ConfigureAwait(false);
    }

    /// <summary>Finds the first event that differs from an earlier run of other code, given by its fingerprints.</summary>
    private async Task<JsonObject> DifferenceAsync(HttpContext context)
    {
        using var body = new MemoryStream();
        await context.Request.Body.CopyToAsync(body, context.RequestAborted).ConfigureAwait(false);
        var run = runs.Of(context);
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

    private static JsonObject Moment(Stepper stepper) => new()
    {
        ["time"] = stepper.Now.TotalSeconds,
        ["event"] = stepper.Position,
        ["lines"] = Answers.Lines(stepper.Last.Select(static entry => TraceWords.Of(entry))),
    };
}
