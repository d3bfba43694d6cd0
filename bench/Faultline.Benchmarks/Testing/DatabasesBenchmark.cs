using Faultline.Benchmarks.Measuring;
using Simulated = Faultline.Testing.Simulation;

namespace Faultline.Benchmarks.Testing;

/// <summary>Measures how long a developer waits for a test of a service, with and without a database.</summary>
internal static class DatabasesBenchmark
{
    public const string Name = "databases";

    private const int Seeds = 100;

    public static bool Run()
    {
        var requirements = new Requirements();
        Measure(requirements);
        requirements.Print();
        return requirements.AreMet;
    }

    /// <summary>Runs each test once.</summary>
    public static void Measure(Requirements requirements)
    {
        // A user's tests do not have the settings of eng/Tiering.props. This is the default of .NET, in hexadecimal.
        Environment.SetEnvironmentVariable("DOTNET_TC_CallCountingDelayMs", "64");

        // Nor do they complete sockets inline: Npgsql then waits for the rest of a row on the thread that would bring it.
        Environment.SetEnvironmentVariable("DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS", null);
        Console.WriteLine($"tests:    {Seeds} seeds on {Environment.ProcessorCount} processors, with the start of their processes");
        Console.WriteLine($"          a shop has {Purchases.Count} purchases in each seed, through three services or with Entity Framework");
        Add("shop without a database", Purchases.InMemoryAsync);
        Add("shop with SQLite", Purchases.WithSqliteAsync);
        Add("shop with PostgreSQL", Purchases.WithPostgresAsync);
        Add($"three services with SQLite, {Shops.Orders} orders", Shops.OrderAsync);

        void Add(string what, Func<Simulated, Task> body) => requirements.AsShort(
            what,
            RealTime.MeasureAsync(() => Simulated.CheckAsync(body, Seeds)).GetAwaiter().GetResult().TotalSeconds,
            "s");
    }
}
