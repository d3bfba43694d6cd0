using Faultline.Testing.Tests.Driving;
using Mailer;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Shop;

namespace Faultline.Testing.Tests.Programs;

/// <summary>Programs that were not written for a simulator, unmodified: see <c>tests/Programs</c>.</summary>
[Slow]
public sealed class ProgramTests
{
    [Fact]
    public Task A_web_application_finds_what_it_finds_in_production_and_runs_again_after_a_crash() => Simulation.CheckAsync(
        static async simulation =>
        {
            var shop = simulation.AddWebHost<Prices>("shop");
            var client = simulation.AddClient();
            Assert.Equal("hello|as on a desk|Development|Shop|1", await client.CreateHttpClient().GetStringAsync("http://shop/"));

            simulation.Crash(shop);
            simulation.Restart(shop);
            await simulation.Delay(TimeSpan.FromSeconds(1));

            Assert.Equal("hello|as on a desk|Development|Shop|2", await client.CreateHttpClient().GetStringAsync("http://shop/"));
            Starts.Count = 0;
        },
        seeds: 4);

    [Fact]
    public Task A_test_overrides_settings_and_services_of_each_host_of_a_program() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddWebHost<Prices>("dear", static builder => builder
                .UseSetting("Greeting", "welcome").UseEnvironment("Production").ConfigureServices(
                    static services => services.AddSingleton<Prices, HighPrices>()));
            simulation.AddWebHost<Prices>("cheap", static builder => builder.ConfigureAppConfiguration(
                static settings => settings.AddInMemoryCollection([new("Mode", "as in a test")])).UseUrls("http://*:8080"));
            var http = simulation.AddClient().CreateHttpClient();

            Assert.StartsWith("welcome|as in production|Production|", await http.GetStringAsync("http://dear/"));
            Assert.StartsWith("hello|as in a test|Development|", await http.GetStringAsync("http://cheap:8080/"));
            Assert.Equal("1005", await http.GetStringAsync("http://dear/price/apple"));
            Assert.Equal("5", await http.GetStringAsync("http://cheap:8080/price/apple"));
            Starts.Count = 0;
        },
        seeds: 4);

    [Fact]
    public Task Programs_of_services_without_a_web_server_talk_to_others() => Simulation.CheckAsync(
        static async simulation =>
        {
            simulation.AddWebHost<Prices>("shop");
            simulation.AddHost<Outbox>("mailer");
            var http = simulation.AddClient().CreateHttpClient();

            (await http.PostAsync("http://shop/order/tea", null)).EnsureSuccessStatusCode();

            Assert.Contains(simulation.Log.Lines, static line => line.EndsWith("mailer: information Mailer.Outbox: tea for 3 is on its way"));
            Starts.Count = 0;
        },
        seeds: 4);

    [Fact]
    public Task A_worker_service_shuts_down_and_runs_again() => Simulation.CheckAsync(
        static async simulation =>
        {
            var mailer = simulation.AddHost<Outbox>("mailer");
            await simulation.Delay(TimeSpan.FromSeconds(1));

            simulation.Stop(mailer);
            await simulation.Delay(TimeSpan.FromSeconds(1));
            Assert.False(mailer.IsUp);
            simulation.Restart(mailer);
            await simulation.Delay(TimeSpan.FromSeconds(1));

            Assert.Equal((true, 2), (mailer.IsUp, mailer.Starts));
        },
        seeds: 2);

    [Fact]
    public async Task A_program_that_cannot_start_says_why() => Assert.Contains(
        "the code of mailer threw", await OneRun.FailsAsync(static async simulation =>
        {
            simulation.AddHost<Outbox>("mailer", static builder => builder.ConfigureServices(static services =>
                services.AddHostedService<Broken>()));
            await simulation.Delay(TimeSpan.FromSeconds(1));
        }),
        StringComparison.Ordinal);

    [Fact]
    public async Task A_library_is_no_program() => Assert.Contains(
        "xunit.v3.assert is a library: name a type of the program, such as its class Program",
        await OneRun.FailsAsync(static simulation =>
        {
            simulation.AddHost<Assert>("library");
            return Task.CompletedTask;
        }),
        StringComparison.Ordinal);

    private sealed class HighPrices : Prices
    {
        public override int Of(string what) => 1000 + base.Of(what);
    }

    private sealed class Broken : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken) => throw new InvalidDataException("no address");

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
