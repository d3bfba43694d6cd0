using System.Diagnostics.Metrics;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using OpenTelemetry.Metrics;

namespace Faultline.Farm.Coordinating;

/// <summary>Exports the state of the farm to Prometheus.</summary>
internal static class Metrics
{
    private const string Name = "Faultline.Farm";

    /// <summary>Creates the server of <c>/metrics</c>.</summary>
    public static WebApplication Create(IPEndPoint address, IFarmGrain farm)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(address));
        builder.Services.AddRouting().AddOpenTelemetry().WithMetrics(static meters => meters.AddMeter(Name).AddPrometheusExporter());
        var app = builder.Build();
        var status = new FarmStatus([], []);
        var meter = app.Services.GetRequiredService<IMeterFactory>().Create(Name);
        meter.CreateObservableGauge("faultline.farm.machines", () => status.Machines.Count, description: "Connected workers");
        meter.CreateObservableGauge(
            "faultline.farm.threads", () => status.Machines.Sum(static machine => machine.Threads), description: "Threads of all workers");
        Gauge("runs", "Counted runs", static tally => tally.Runs);
        Gauge("runs_per_second", "Recent runs per second", static tally => tally.IsOver ? 0 : tally.RunsPerSecond);
        Gauge("behaviors", "Distinct behaviors that a search has observed", static tally => tally.Behaviors);
        Gauge("findings", "Distinct causes of failures", static tally => tally.Findings.Count);
        app.Use(async (context, next) =>
        {
            status = await farm.StatusAsync();
            await next(context);
        });
        app.MapPrometheusScrapingEndpoint("/metrics");
        return app;

        // Only the latest campaign of each title, so that nightly campaigns continue one time series.
        void Gauge(string name, string description, Func<Tally, double> value) => meter.CreateObservableGauge(
            $"faultline.campaign.{name}",
            () => status.Campaigns.DistinctBy(static campaign => campaign.Title).Select(campaign =>
                new Measurement<double>(value(campaign.Tally), KeyValuePair.Create("campaign", (object?)campaign.Title))),
            description: description);
    }
}
