using System.Net;
using System.Runtime.CompilerServices;
using Faultline.Testing.Launching;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Faultline.Testing.Tests.Driving;

/// <summary>Unreachable objects are finalized at a time that no seed determines, and therefore not while a simulation runs.</summary>
[Slow]
public sealed class FinalizerTests
{
    private static int _runs;

    [Fact]
    public async Task Collections_of_garbage_change_nothing()
    {
        var program = TestProgram.From(SimulationBody.From(LeaveThingsAsync));
        var one = await new Processes(program, echo: false, default).RunAsync(new RunOrder(1, 4), progress: null);
        var other = await new Processes(program, echo: false, default).RunAsync(new RunOrder(2, 4), progress: null);

        // Each seed has garbage collections in one process, and none in the other.
        Assert.All(one, static result => Assert.Null(result.Error));
        Assert.Equal(one.Skip(1).Select(static result => result.Hash), other.Select(static result => result.Hash));
    }

    [Fact]
    public async Task What_a_crash_has_left_does_nothing_in_later_runs()
    {
        var processes = new Processes(TestProgram.From(SimulationBody.From(LeaveProcessAsync)), echo: false, default);

        var together = await processes.RunAsync(new RunOrder(1, 4), progress: null);

        foreach (var result in together)
        {
            Assert.Null(result.Error);
            var alone = await processes.RunAsync(new RunOrder(result.Seed, result.Seed), progress: null);
            Assert.Equal((result.Seed, result.Hash), (alone[0].Seed, alone[0].Hash));
        }
    }

    /// <summary>When the finalizer releases the connection, the abandoned code continues: it sends a request, fails, and waits.</summary>
    private static async Task LeaveProcessAsync(Simulation simulation)
    {
        simulation.AddWebHost("api", Build);
        var mortal = simulation.AddHost("mortal", static async host =>
        {
            var handler = host.CreateHandler();
            handler.MaxConnectionsPerServer = 1;
            var http = new HttpClient(handler, disposeHandler: false);
            await AskAsync(http);
            while (true)
            {
                try
                {
                    await http.GetStringAsync("http://api/short");
                }
                catch (HttpRequestException)
                {
                    await Task.Delay(50);
                }
            }
        });
        await simulation.Delay(TimeSpan.FromSeconds(1));
        simulation.Crash(mortal);
        await simulation.Delay(TimeSpan.FromSeconds(1));
    }

    private static async Task LeaveThingsAsync(Simulation simulation)
    {
        var collects = _runs++ % 2 == 0;
        simulation.AddWebHost("api", Build);
        var client = simulation.AddClient();
        var handler = client.CreateHandler();
        handler.MaxConnectionsPerServer = 1;
        using var http = new HttpClient(handler, disposeHandler: false);
        var rings = 0;
        SetTimer(() => rings++);

        await AskAsync(http);
        await simulation.Delay(TimeSpan.FromSeconds(1));
        for (var i = 0; i < 5; i++)
        {
            if (collects) Collect();
            await simulation.Delay(TimeSpan.Zero);
        }

        await Assert.ThrowsAsync<TaskCanceledException>(() => http.GetStringAsync("http://api/short"));

        Assert.InRange(rings, 100, 102);
    }

    private static WebApplication Build(WebApplicationBuilder builder)
    {
        var app = builder.Build();
        app.MapGet("/long", static async (HttpContext context) => await context.Response.Body.WriteAsync(new byte[1_000_000]));
        app.MapGet("/short", static () => "short");
        return app;
    }

    /// <summary>A response that is neither read nor disposed holds the only connection.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static async Task AskAsync(HttpClient http)
    {
        var answer = await http.GetAsync("http://api/long", HttpCompletionOption.ResponseHeadersRead);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
    }

    /// <summary>A timer without a reference.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void SetTimer(Action ring) => _ = new Timer(_ => ring(), null, 1000, 1000);

    /// <summary>Gives finalizers the time that they would need.</summary>
    private static void Collect()
    {
        GC.Collect();
        Outside.Run(static () => Thread.Sleep(20));
    }
}
