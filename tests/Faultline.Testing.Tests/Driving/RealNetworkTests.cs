using System.Net.Sockets;

namespace Faultline.Testing.Tests.Driving;

/// <summary>Any host outside the simulation that the code tries to reach is named, whether or not the attempt succeeds.</summary>
[Slow]
public sealed class RealNetworkTests
{
    [Fact]
    public async Task An_address_that_no_host_has() => await FindsAsync(
        static async simulation =>
        {
            simulation.AddHost("host", static _ => FetchAsync());
            await simulation.Delay(TimeSpan.FromSeconds(1));
        },
        "a connection to 192.0.2.1:80: the code uses the machine's own network", nameof(FetchAsync));

    [Fact]
    public async Task A_name_that_no_host_has() => await FindsAsync(
        static async simulation =>
        {
            simulation.AddHost("host", static _ => Task.Run(static () => new TcpClient("database.example", 5432)));
            await simulation.Delay(TimeSpan.FromSeconds(1));
        },
        "the address of \"database.example\": the code uses");

    private static async Task FindsAsync(Func<Simulation, Task> body, params string[] words)
    {
        var failed = await OneRun.FailsAsync(body);

        Assert.All(words, word => Assert.Contains(word, failed, StringComparison.Ordinal));
    }

    private static async Task FetchAsync()
    {
        using var http = new HttpClient();
        await http.GetStringAsync("http://192.0.2.1/");
    }
}
