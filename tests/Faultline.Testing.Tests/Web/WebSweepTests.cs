using System.Net;
using System.Net.Http.Json;
using Faultline.Simulation.Faults;
using Faultline.Testing.Launching;
using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Faultline.Testing.Tests.Web;

/// <summary>Two processes run the same seeds: each seed behaves the same in both, and no two seeds behave the same.</summary>
[Slow]
public sealed class WebSweepTests
{
    /// <summary>In the long runs other threads keep all processors busy, so that the two processes are scheduled differently.</summary>
    private const int Many = 1_000;

    [Theory]
    [InlineData(8)]
    [InlineData(Many, Explicit = true)]
    public Task The_first_version_of_http_repeats_itself(int seeds) =>
        RepeatsAsync(static simulation => AskAsync(simulation, HttpVersion.Version11), seeds);

    [Theory]
    [InlineData(8)]
    [InlineData(Many, Explicit = true)]
    public Task The_second_version_of_http_repeats_itself(int seeds) =>
        RepeatsAsync(static simulation => AskAsync(simulation, HttpVersion.Version20), seeds);

    [Theory]
    [InlineData(8)]
    [InlineData(Many, Explicit = true)]
    public Task Grpc_repeats_itself(int seeds) => RepeatsAsync(TalkAsync, seeds);

    private static async Task RepeatsAsync(Func<Simulation, Task> body, int seeds)
    {
        var program = TestProgram.From(SimulationBody.From(body));
        var order = new RunOrder(1, (ulong)seeds);
        using var over = new CancellationTokenSource();
        for (var i = 0; seeds == Many && i < Environment.ProcessorCount; i++) new Thread(() => KeepBusy(over.Token)) { IsBackground = true }.Start();
        var both = await Task.WhenAll(
            new Processes(program, echo: false, default).RunAsync(order, progress: null),
            new Processes(program, echo: false, default).RunAsync(order, progress: null));
        await over.CancelAsync();

        Assert.All(both[0], static result => Assert.Null(result.Error));
        Assert.Equal(both[0].Select(static result => (result.Seed, result.Hash)), both[1].Select(static result => (result.Seed, result.Hash)));
        Assert.Equal(seeds, both[0].Select(static result => result.Hash).Distinct().Count());
    }

    private static void KeepBusy(CancellationToken over)
    {
        while (!over.IsCancellationRequested) Thread.SpinWait(1_000);
    }

    /// <summary>Four clients send requests until each has ten responses, while links fail and servers crash.</summary>
    private static async Task AskAsync(Simulation simulation, Version version)
    {
        Disturb(simulation);
        foreach (var name in (string[])["api", "other"])
        {
            simulation.AddWebHost(name, builder =>
            {
                builder.WebHost.ConfigureKestrel(kestrel => kestrel.ListenAnyIP(
                    80, listen => listen.Protocols = version == HttpVersion.Version20 ? HttpProtocols.Http2 : HttpProtocols.Http1));
                var app = builder.Build();
                app.MapPost("/echo", static (Message message) => message with { Place = message.Place + 1 });
                return app;
            });
        }

        var clients = Enumerable.Range(1, 4).Select(number => simulation.AddClient($"client{number}")).ToArray();
        await Task.WhenAll(clients.Select(async (client, number) =>
        {
            var http = client.CreateHttpClient();
            http.Timeout = TimeSpan.FromSeconds(2);
            for (var place = 0; place < 10;)
            {
                using var request = new HttpRequestMessage(HttpMethod.Post, $"http://{(number % 2 == 0 ? "api" : "other")}/echo")
                {
                    Content = JsonContent.Create(new Message(place, new string('x', 1_000 * number))),
                    Version = version,
                    VersionPolicy = HttpVersionPolicy.RequestVersionExact,
                };
                try
                {
                    using var answer = await http.SendAsync(request);
                    place = (await answer.Content.ReadFromJsonAsync<Message>())!.Place;
                }
                catch (Exception error) when (error is HttpRequestException or TaskCanceledException)
                {
                    await Task.Delay(client.Random.Between(TimeSpan.Zero, TimeSpan.FromSeconds(1)));
                }

                await Task.Delay(TimeSpan.FromSeconds(1));
            }
        }));
    }

    /// <summary>A client sends words and receives streams of them, while links fail and the server crashes.</summary>
    private static async Task TalkAsync(Simulation simulation)
    {
        Disturb(simulation);
        simulation.AddWebHost("talk", static builder => TalkService.Build(builder));
        var client = simulation.AddClient();
        using var channel = GrpcChannel.ForAddress(TalkService.Address, new GrpcChannelOptions { HttpHandler = client.CreateHandler() });
        var talk = new Talk.TalkClient(channel);
        for (var heard = 0; heard < 20;)
        {
            try
            {
                await talk.SayAsync(new Word(), deadline: client.Time.GetUtcNow().UtcDateTime.AddSeconds(2));
                using var words = talk.Repeat(new Word { Times = 10 }, deadline: client.Time.GetUtcNow().UtcDateTime.AddSeconds(15));
                await foreach (var _ in words.ResponseStream.ReadAllAsync()) heard++;
            }
            catch (RpcException)
            {
                await Task.Delay(TimeSpan.FromSeconds(1));
            }
        }
    }

    private static void Disturb(Simulation simulation) => simulation.Options = simulation.Options with
    {
        Faults = [.. FaultKinds.All.Where(static kind => kind.Name is "partition" or "crash")
            .Select(static kind => kind with { MeanPause = TimeSpan.FromSeconds(8) })],
        FaultsUntil = TimeSpan.FromSeconds(20),
    };

    private sealed record Message(int Place, string Text);
}
