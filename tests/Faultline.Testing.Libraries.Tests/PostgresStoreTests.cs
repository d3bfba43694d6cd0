using Hangfire;
using Hangfire.PostgreSql;
using Marten;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Quartz;

namespace Faultline.Testing.Libraries.Tests;

/// <summary>Libraries that keep their state in PostgreSQL.</summary>
public sealed class PostgresStoreTests
{
    private const string Database = "Host=db;Username=postgres";

    public PostgresStoreTests() => InstalledServerTests.SkipWithout("/usr/lib/postgresql");

    [Fact]
    public Task Hangfire_runs_a_job_that_was_scheduled_before_a_deployment() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddPostgres("db");
            var runs = new SchedulerTests.Runs();
            var jobs = simulation.AddWebHost("jobs", builder =>
            {
                builder.Services.AddSingleton(runs)
                    .AddHangfire(static hangfire => hangfire.UsePostgreSqlStorage(static options => options.UseNpgsqlConnection(Database)))
                    .AddHangfireServer(static options => options.WorkerCount = 1);
                var app = builder.Build();
                app.MapPost("/", static (IBackgroundJobClient client) => client.Schedule<Counter>(static one => one.Add(), TimeSpan.FromSeconds(10)));
                return app;
            });
            var http = simulation.AddClient().CreateHttpClient();
            await Task.Delay(TimeSpan.FromSeconds(10));
            (await http.PostAsync("http://jobs/", null)).EnsureSuccessStatusCode();
            simulation.Stop(jobs);
            simulation.Restart(jobs);
            await Task.Delay(TimeSpan.FromSeconds(20));

            Assert.Equal((2, 1), (jobs.Starts, runs.Count));
        },
        seeds: 1);

    [Fact(Explicit = true)]
    public Task A_cluster_of_Quartz_runs_a_job_once_a_minute() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddPostgres("db");
            var runs = new SchedulerTests.Runs();
            foreach (var start in (int[])[2000, 4000])
            {
                simulation.AddWebHost("jobs", builder =>
                {
                    Thread.Sleep(start);
                    builder.Services.AddSingleton(runs).AddQuartz(Cluster).AddQuartzHostedService();
                    return builder.Build();
                });
            }

            await Task.Delay(TimeSpan.FromSeconds(200));

            Assert.Equal(3, runs.Count);
        },
        seeds: 1, twice: true);

    [Fact(Explicit = true)]
    public Task Marten_keeps_documents_and_events_over_a_crash() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddPostgres("db");
            var shop = simulation.AddWebHost("shop", static builder =>
            {
                builder.Services.AddMarten(static options => options.Connection(Database)).UseLightweightSessions();
                var app = builder.Build();
                app.MapPost("/{id}", SellAsync);
                return app;
            });
            var client = simulation.AddClient();
            await Task.Delay(3000);
            await client.CreateHttpClient().PostAsync("http://shop/1", null);
            simulation.Crash(shop);
            simulation.Restart(shop);
            await Task.Delay(3000);
            var answer = await client.CreateHttpClient().PostAsync("http://shop/2", null);

            Assert.Equal("2 documents, 2 events", await answer.Content.ReadAsStringAsync());
        },
        seeds: 1, twice: true);

    private static void Cluster(IQuartzBuilder quartz)
    {
        quartz.ConfigureScheduler(static options => options.GenerateInstanceId = true);
        quartz.UsePersistentStore(static store =>
        {
            store.UsePostgres(Database);
            store.UseSystemTextJsonSerializer();
            store.UseClustering();
            store.ProvisionSchema();
        });
        quartz.ScheduleJob<SchedulerTests.Job>(static trigger => trigger.WithIdentity("minutes").WithCronSchedule("0 * * * * ?"));
    }

    private static async Task<string> SellAsync(string id, IDocumentSession session)
    {
        var stream = new Guid("00000000-0000-0000-0000-000000000001");

        // Marten numbers it from a sequence in the database, with a call that blocks.
        session.Store(new Sale());
        session.Events.Append(stream, new Sold(id));
        await session.SaveChangesAsync();
        return $"{await session.Query<Sale>().CountAsync()} documents, {(await session.Events.FetchStreamAsync(stream)).Count} events";
    }

    public sealed class Sale
    {
        public int Id { get; set; }
    }

    public sealed record Sold(string Sale);

    public sealed class Counter(SchedulerTests.Runs runs)
    {
        public void Add() => runs.Count++;
    }
}
