using System.Globalization;
using Faultline.Benchmarks.Measuring;
using JobScheduler;
using Simulated = Faultline.Testing.Simulation;

namespace Faultline.Benchmarks.Testing;

/// <summary>Measures the cost of running ordinary code in the simulator.</summary>
internal static class TestingBenchmark
{
    public const string Name = "testing";

    /// <summary>The variable with the name of the file to which bodies write, because they run in separate processes.</summary>
    private const string Figures = "FAULTLINE_FIGURES";

    public static bool Run()
    {
        Console.WriteLine($"figures:  the best of {TestingBodies.Rounds} rounds in one process with one thread; a message is a request or an answer");

        // These rounds last long enough for profiles of their code to pay off, as a search does.
        Environment.SetEnvironmentVariable("DOTNET_TieredPGO", "1");
        var streams = Best(TestingBodies.StreamsAsync);
        var http = Best(TestingBodies.HttpAsync);
        var second = Best(TestingBodies.SecondHttpAsync);
        var calls = Best(TestingBodies.CallsAsync);
        var idle = Best(TestingBodies.IdleAsync);
        var busy = Best(TestingBodies.BusyAsync);
        var turns = Best(TestingBodies.TurnsAsync);
        Environment.SetEnvironmentVariable("DOTNET_TieredPGO", null);
        var table = new Table("work", "a second");
        table.Add("messages of 64 bytes over 100 streams", Number(streams));
        table.Add("messages by HTTP/1.1, 32 at once", Number(http));
        table.Add("messages by HTTP/2, 32 at once", Number(second));
        table.Add("messages by gRPC, 32 at once", Number(calls));
        table.Add("virtual seconds, three hosts that tick once a second", Number(idle));
        table.Add("virtual seconds, 32 requests by HTTP/1.1 at once", busy.ToString("0.00", CultureInfo.InvariantCulture));
        table.Add("looks at a pool whose code has yielded", Number(turns));
        table.Print();
        var sweep = RealTime.MeasureAsync(static () => Simulated.CheckAsync(Outages.Fenced, seeds: 1000)).GetAwaiter().GetResult();
        Console.WriteLine($"1,000 seeds of samples/JobScheduler on {Environment.ProcessorCount} processors: {Number(sweep.TotalSeconds)} s");
        var requirements = new Requirements();
        requirements.AsHigh("stream messages/s", streams);
        requirements.AsHigh("HTTP/1.1 messages/s", http);
        requirements.AsHigh("idle, times real time", idle);
        DatabasesBenchmark.Measure(requirements);
        requirements.Print();
        return requirements.AreMet;
    }

    /// <summary>Reports a figure to the process that started the measurement.</summary>
    public static void Say(double figure) =>
        File.AppendAllLines(Environment.GetEnvironmentVariable(Figures)!, [figure.ToString("R", CultureInfo.InvariantCulture)]);

    private static double Best(Func<Simulated, Task> body)
    {
        var file = Path.GetTempFileName();
        Environment.SetEnvironmentVariable(Figures, file);
        Simulated.CheckAsync(body, seeds: 1).GetAwaiter().GetResult();
        var best = File.ReadLines(file).Max(static line => double.Parse(line, CultureInfo.InvariantCulture));
        File.Delete(file);
        return best;
    }

    private static string Number(double figure) => figure.ToString("N0", CultureInfo.InvariantCulture);
}
