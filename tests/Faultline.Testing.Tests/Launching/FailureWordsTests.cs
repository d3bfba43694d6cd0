using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Faultline.Testing.Tests.Launching;

/// <summary>The parts of a failure message besides the exception, each with a planted bug.</summary>
[Slow]
public sealed class FailureWordsTests
{
    private const string Reason = "the price list is empty";

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_last_errors_of_hosts_are_told_whatever_they_log_with(bool hasOwnFactory)
    {
        var failure = await FailureAsync(
            async simulation =>
            {
                simulation.AddWebHost("api", builder =>
                {
                    builder.Logging.ClearProviders();
                    if (hasOwnFactory) builder.Services.AddSingleton<ILoggerFactory>(new PrintingFactory());
                    var app = builder.Build();
                    app.MapGet("/", string () => throw new InvalidOperationException(Reason));
                    return app;
                });
                (await simulation.AddClient().CreateHttpClient().GetAsync("http://api/")).EnsureSuccessStatusCode();
            });

        Assert.Contains("\nErrors that hosts logged last:\n", failure, StringComparison.Ordinal);
        Assert.Contains($"api: error Microsoft.AspNetCore.Server.Kestrel: ", failure, StringComparison.Ordinal);
        Assert.Contains($"(InvalidOperationException: {Reason})\n", failure, StringComparison.Ordinal);
        Assert.Contains("FailureWordsTests.cs:line", failure.Split(Reason)[1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_a_host_prints_is_told_where_it_logs_nothing()
    {
        var failure = await FailureAsync(static async simulation =>
        {
            simulation.AddHost("job", static async host =>
            {
                Console.WriteLine("all is well");
                await Task.Delay(100);
                Console.Write("[12:00:00 ERR] ");
                Console.WriteLine(Reason);
            });
            await simulation.Delay(TimeSpan.FromSeconds(1));
            throw new InvalidDataException("no result");
        });

        Assert.Contains($"  100ms job: [12:00:00 ERR] {Reason}\n", failure, StringComparison.Ordinal);
        Assert.DoesNotContain("all is well", failure, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Faults_of_the_test_itself_are_told_and_how_often_it_fails()
    {
        var failure = await Assert.ThrowsAsync<SimulationFailedException>(static () => Simulation.CheckAsync(
            static async simulation =>
            {
                var host = simulation.AddHost("store", static _ => Task.CompletedTask);
                await simulation.Delay(TimeSpan.FromSeconds(1));
                simulation.LosePower(host);
                await simulation.Delay(TimeSpan.FromSeconds(1));
                if (simulation.Options.Seed % 3 == 0) throw new InvalidDataException("nothing left");
            },
            seeds: 10));

        Assert.Contains("\nIt fails in 3 of 10 seeds\n", failure.Message, StringComparison.Ordinal);
        Assert.Contains("\nThe test itself injected these faults:\n  1s to 2s: power-loss store\n", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Of_two_mistakes_on_one_line_the_plan_keeps_the_one_that_was_found()
    {
        var failure = await FailureAsync(static async simulation =>
        {
            var (one, other) = (simulation.AddHost("one", static _ => Task.CompletedTask), simulation.AddHost("other", static _ => Task.CompletedTask));
            simulation.UseFaults("crash,clock", until: TimeSpan.FromMinutes(5));
            await simulation.Delay(TimeSpan.FromMinutes(5));
            var what = (one.Starts > 1, other.Starts > 1) switch
            {
                (true, true) => "both were lost",
                (true, false) => "the one was lost",
                (false, true) => "the other was lost",
                _ => null,
            };
            if (what is not null) throw new InvalidDataException(what);
        });

        Assert.Contains("InvalidDataException: both were lost", failure, StringComparison.Ordinal);
        Assert.Contains("\n2 of ", failure, StringComparison.Ordinal);
    }

    private static async Task<string> FailureAsync(Func<Simulation, Task> body) =>
        (await Assert.ThrowsAsync<SimulationFailedException>(() => Simulation.CheckAsync(body, seeds: 1))).Message;

    /// <summary>A logging library without providers.</summary>
    private sealed class PrintingFactory : ILoggerFactory, ILogger
    {
        public ILogger CreateLogger(string categoryName) => this;

        public void AddProvider(ILoggerProvider provider)
        {
        }

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            Console.WriteLine(formatter(state, exception));

        public void Dispose()
        {
        }
    }
}
