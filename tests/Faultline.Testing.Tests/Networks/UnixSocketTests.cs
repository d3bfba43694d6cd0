using System.Net.Sockets;
using Faultline.Testing.Tests.Driving;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;

namespace Faultline.Testing.Tests.Networks;

[Slow]
public sealed class UnixSocketTests
{
    private const string Path = "/run/api.sock";

    [Fact]
    public Task Processes_of_one_machine_talk_over_a_path_that_other_machines_do_not_have() => Simulation.CheckAsync(
        static async simulation =>
        {
            var answers = new List<string>();
            simulation.AddHost("here", async _ =>
            {
                var builder = WebApplication.CreateSlimBuilder();
                builder.WebHost.ConfigureKestrel(static kestrel => kestrel.ListenUnixSocket(Path));
                await using var app = builder.Build();
                app.MapGet("/", static () => "hello");
                await app.StartAsync();
                answers.Add(await AskAsync());
                await Task.Delay(Timeout.Infinite);
            });
            simulation.AddHost("elsewhere", async _ =>
            {
                await Task.Delay(TimeSpan.FromSeconds(1));
                answers.Add((await Assert.ThrowsAsync<HttpRequestException>(AskAsync)).HttpRequestError.ToString());
            });
            await simulation.Delay(TimeSpan.FromSeconds(2));

            Assert.Equal(["hello", "ConnectionError"], answers);
        },
        seeds: 4);

    [Fact]
    public Task What_is_set_of_a_socket_is_kept() => OneRun.HoldsAsync(static async simulation =>
    {
        simulation.AddClient();
        await simulation.Delay(TimeSpan.FromSeconds(1));
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);

        Assert.False(socket.LingerState!.Enabled);
        socket.LingerState = new LingerOption(true, 3);
        socket.NoDelay = true;

        Assert.Equal((true, 3, true), (socket.LingerState.Enabled, socket.LingerState.LingerTime, socket.NoDelay));
    });

    private static async Task<string> AskAsync()
    {
        using var http = new HttpClient(new SocketsHttpHandler
        {
            ConnectCallback = static async (_, cancellation) =>
            {
                var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
                await socket.ConnectAsync(new UnixDomainSocketEndPoint(Path), cancellation);
                return new NetworkStream(socket, ownsSocket: true);
            },
        });
        return await http.GetStringAsync("http://api/");
    }
}
