using System.Net;
using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Faultline.Testing.Tests.Web;

/// <summary>Bodies that are longer than any buffer, or slow.</summary>
[Slow]
public sealed class StreamedBodyTests
{
    private const int Bytes = 3_000_000;

    [Fact]
    public Task The_first_version_carries_long_bodies() => Simulation.CheckAsync(
        static simulation => CarryAsync(simulation, HttpVersion.Version11, HttpProtocols.Http1), seeds: 3);

    [Fact]
    public Task The_second_version_carries_long_bodies() => Simulation.CheckAsync(
        static simulation => CarryAsync(simulation, HttpVersion.Version20, HttpProtocols.Http2), seeds: 3);

    [Fact]
    public Task Events_are_sent_until_the_listener_leaves() => Simulation.CheckAsync(
        static async simulation =>
        {
            var left = new List<int>();
            simulation.AddWebHost("api", builder =>
            {
                var app = builder.Build();
                app.MapGet("/events", (TimeProvider time, CancellationToken aborted) =>
                {
                    aborted.Register(() => left.Add((int)simulation.Now.TotalSeconds));
                    return TypedResults.ServerSentEvents(CountAsync(time, aborted), "count");
                });
                return app;
            });
            var http = simulation.AddClient().CreateHttpClient();
            var heard = new List<string>();
            await using (var events = await http.GetStreamAsync("http://api/events"))
            {
                await foreach (var item in SseParser.Create(events).EnumerateAsync())
                {
                    heard.Add($"{item.EventType} {item.Data} at {(int)simulation.Now.TotalSeconds}");
                    if (heard.Count == 4) break;
                }
            }

            await simulation.Delay(TimeSpan.FromSeconds(5));

            Assert.Equal(["count 0 at 0", "count 1 at 10", "count 2 at 20", "count 3 at 30"], heard);

            // A handler first tries to read the rest of a response for two seconds.
            Assert.Equal([32], left);
        },
        seeds: 4);

    [Fact]
    public Task Kestrel_gives_up_a_body_that_comes_too_slowly_in_virtual_time() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddWebHost("api", static builder =>
            {
                builder.WebHost.ConfigureKestrel(static kestrel =>
                    kestrel.Limits.MinRequestBodyDataRate = new MinDataRate(bytesPerSecond: 100, gracePeriod: TimeSpan.FromSeconds(30)));
                return Echo(builder, HttpProtocols.Http1);
            });
            var client = simulation.AddClient();
            await using var stream = await client.ConnectAsync("api", 80);
            await stream.WriteAsync("POST /echo HTTP/1.1\r\nHost: api\r\nContent-Length: 100000\r\n\r\n"u8.ToArray());
            var answer = new StreamReader(stream).ReadToEndAsync();
            for (var i = 0; i < 300 && !answer.IsCompleted; i++)
            {
                try
                {
                    await stream.WriteAsync(new byte[10]);
                }
                catch (IOException)
                {
                    break;
                }

                await Task.Delay(TimeSpan.FromSeconds(1), client.Time);
            }

            Assert.InRange(simulation.Now.TotalSeconds, 30, 35);
        },
        seeds: 3);

    private static async Task CarryAsync(Simulation simulation, Version version, HttpProtocols protocols)
    {
        simulation.AddWebHost("api", builder => Echo(builder, protocols));
        var http = simulation.AddClient().CreateHttpClient();
        byte[] sent = [.. Enumerable.Range(0, Bytes).Select(static place => (byte)(place % 251))];
        await Task.WhenAll(Enumerable.Range(0, 3).Select(async _ =>
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, "http://api/echo")
            {
                Content = new StreamContent(new MemoryStream(sent)),
                Version = version,
                VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            };
            using var answer = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);

            Assert.Equal(version, answer.Version);
            var came = await answer.Content.ReadAsByteArrayAsync();
            Assert.True(sent.AsSpan().SequenceEqual(came));
        }));
    }

    /// <summary>Returns a body once all of it has arrived, because a client that is sending does not read yet.</summary>
    private static WebApplication Echo(WebApplicationBuilder builder, HttpProtocols protocols)
    {
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.ListenAnyIP(80, listen => listen.Protocols = protocols));
        var app = builder.Build();
        app.MapPost("/echo", static async (HttpContext context) =>
        {
            var body = new MemoryStream();
            await context.Request.Body.CopyToAsync(body);
            body.Position = 0;
            await body.CopyToAsync(context.Response.Body);
        });
        return app;
    }

    private static async IAsyncEnumerable<int> CountAsync(TimeProvider time, [EnumeratorCancellation] CancellationToken aborted)
    {
        for (var i = 0; ; i++)
        {
            yield return i;
            await Task.Delay(TimeSpan.FromSeconds(10), time, aborted);
        }
    }
}
