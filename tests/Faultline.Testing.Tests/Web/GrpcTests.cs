using Faultline.Testing.Hosts;
using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Faultline.Testing.Tests.Web;

[Slow]
public sealed class GrpcTests
{
    [Fact]
    public Task Calls_are_answered_one_by_one_and_in_streams() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddWebHost("talk", static builder => TalkService.Build(builder));
            var talk = ClientOf(simulation.AddClient());

            var said = await talk.SayAsync(new Word { Text = "hello" });
            using var repeated = talk.Repeat(new Word { Text = "again", Times = 5 });
            var times = new List<string>();
            await foreach (var word in repeated.ResponseStream.ReadAllAsync())
                times.Add($"{word.Text} {word.Times} after {Math.Round(simulation.Now.TotalSeconds)} s");

            Assert.Equal("hello", said.Text);
            Assert.Equal([.. Enumerable.Range(0, 5).Select(static i => $"again {i} after {i} s")], times);
        },
        seeds: 4);

    [Fact]
    public Task Both_sides_talk_at_once() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddWebHost("talk", static builder => TalkService.Build(builder));
            var talk = ClientOf(simulation.AddClient());

            var talks = Enumerable.Range(0, 10).Select(async number =>
            {
                using var call = talk.Echo();
                var heard = new List<int>();
                for (var i = 0; i < 20; i++)
                {
                    await call.RequestStream.WriteAsync(new Word { Text = $"talk {number}", Times = i });
                    if (await call.ResponseStream.MoveNext()) heard.Add(call.ResponseStream.Current.Times);
                }

                await call.RequestStream.CompleteAsync();
                Assert.False(await call.ResponseStream.MoveNext());
                return heard;
            });

            Assert.All(await Task.WhenAll(talks), static heard => Assert.Equal(Enumerable.Range(0, 20), heard));
        },
        seeds: 4);

    [Fact]
    public Task A_deadline_passes_in_virtual_time_for_client_and_server() => Simulation.CheckAsync(
        static async simulation =>
        {
            var ended = new List<string>();
            var server = simulation.AddWebHost("talk", builder => TalkService.Build(
                builder, word => ended.Add($"{word}, at {(int)simulation.Now.TotalSeconds} s")));
            var client = simulation.AddClient();
            var talk = ClientOf(client);

            var late = await Assert.ThrowsAsync<RpcException>(
                () => talk.WaitAsync(new Word { Text = "one" }, deadline: In(client, 30)).ResponseAsync);
            Assert.Equal((StatusCode.DeadlineExceeded, 30), (late.StatusCode, (int)simulation.Now.TotalSeconds));

            // The server knows the deadline, which is enough if it hears no more from the client.
            var unheard = talk.WaitAsync(new Word { Text = "two" }, deadline: In(client, 30)).ResponseAsync;
            await simulation.Delay(TimeSpan.FromSeconds(1));
            simulation.Partition(server);
            late = await Assert.ThrowsAsync<RpcException>(() => unheard);
            await simulation.Delay(TimeSpan.FromSeconds(1));

            Assert.Equal((StatusCode.DeadlineExceeded, 61), (late.StatusCode, (int)simulation.Now.TotalSeconds));
            Assert.Equal(["one with 0 s left, at 30 s", "two with 0 s left, at 60 s"], ended);
        },
        seeds: 4);

    [Fact]
    public Task A_call_that_is_given_up_ends_at_the_server() => Simulation.CheckAsync(
        static async simulation =>
        {
            var ended = new List<int>();
            simulation.AddWebHost("talk", builder => TalkService.Build(builder, _ => ended.Add((int)simulation.Now.TotalSeconds)));
            var client = simulation.AddClient();
            using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(7), client.Time);

            var given = await Assert.ThrowsAsync<RpcException>(
                () => ClientOf(client).WaitAsync(new Word(), cancellationToken: patience.Token).ResponseAsync);
            await simulation.Delay(TimeSpan.FromSeconds(1));

            Assert.Equal(StatusCode.Cancelled, given.StatusCode);
            Assert.Equal([7], ended);
        },
        seeds: 4);

    [Fact]
    public Task A_server_that_crashes_is_unavailable_until_it_is_back() => Simulation.CheckAsync(
        static async simulation =>
        {
            var server = simulation.AddWebHost("talk", static builder => TalkService.Build(builder));
            var talk = ClientOf(simulation.AddClient());
            var waiting = talk.WaitAsync(new Word()).ResponseAsync;
            await simulation.Delay(TimeSpan.FromSeconds(1));

            simulation.Crash(server);
            Assert.Equal(StatusCode.Unavailable, (await Assert.ThrowsAsync<RpcException>(() => waiting)).StatusCode);
            var refused = await Assert.ThrowsAsync<RpcException>(() => talk.SayAsync(new Word()).ResponseAsync);
            Assert.Equal(StatusCode.Unavailable, refused.StatusCode);
            simulation.Restart(server);
            await simulation.Delay(TimeSpan.FromMilliseconds(1));

            Assert.Equal("again", (await talk.SayAsync(new Word { Text = "again" })).Text);
        },
        seeds: 4);

    [Fact]
    public Task A_caller_that_crashes_ends_its_call_at_the_server() => Simulation.CheckAsync(
        static async simulation =>
        {
            var ended = new List<int>();
            simulation.AddWebHost("talk", builder => TalkService.Build(builder, _ => ended.Add((int)simulation.Now.TotalSeconds)));
            var caller = simulation.AddHost("caller", static async host =>
            {
                // It also leaves an idle connection behind, and one that is in use.
                await ClientOf(host).SayAsync(new Word());
                await ClientOf(host).WaitAsync(new Word());
            });

            await simulation.Delay(TimeSpan.FromSeconds(5));
            simulation.Crash(caller);
            await simulation.Delay(TimeSpan.FromSeconds(5));

            Assert.Equal([5], ended);
        },
        seeds: 4);

    [Fact]
    public Task Applications_call_each_other_by_clients_of_their_own() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddWebHost("talk", static builder => TalkService.Build(builder));
            simulation.AddWebHost("front", static builder =>
            {
                builder.Services.AddGrpcClient<Talk.TalkClient>(static options => options.Address = new Uri(TalkService.Address));
                var app = builder.Build();
                app.MapGet("/{word}", static async (string word, Talk.TalkClient talk) => (await talk.SayAsync(new Word { Text = word })).Text);
                return app;
            });

            Assert.Equal("hello", await simulation.AddClient().CreateHttpClient().GetStringAsync("http://front/hello"));
        },
        seeds: 4);

    private static Talk.TalkClient ClientOf(SimulatedHost host) =>
        new(GrpcChannel.ForAddress(TalkService.Address, new GrpcChannelOptions { HttpHandler = host.CreateHandler() }));

    private static DateTime In(SimulatedHost host, int seconds) => host.Time.GetUtcNow().UtcDateTime.AddSeconds(seconds);
}
