using System.Text.Json;
using Faultline.Benchmarks.Measuring;
using Faultline.Programs.Machines;
using Faultline.Workbench.Workloads.Sources.Files;

namespace Faultline.Benchmarks.Programs;

/// <summary>Measures the CPU time to read a HAR file whose responses repeat their values, as lists do.</summary>
internal static class HarBenchmark
{
    public const string Name = "har";

    private const int Few = 500, Rows = 20;

    public static bool Run()
    {
        Read(Few);
        var few = Read(Few);
        var most = Read(GivenRequests.MaxSteps);
        var requirements = new Requirements();
        requirements.Below($"CPU time for {GivenRequests.MaxSteps} requests", 10, most.TotalSeconds, "s");
        requirements.Below($"its ratio to that for {Few}", 6, most / few, "times");
        requirements.Print();
        return requirements.AreMet;
    }

    private static TimeSpan Read(int count)
    {
        var rows = Enumerable.Range(1, Rows).Select(static id => new { id, status = "open", priority = 1 });
        var response = new { status = 200, content = new { text = JsonSerializer.Serialize(rows) } };
        var entries = Enumerable.Range(0, count)
            .Select(page => new { request = new { method = "GET", url = $"http://app/notes?page={page}" }, response });
        var path = Path.GetTempFileName();
        try
        {
            File.WriteAllText(path, JsonSerializer.Serialize(new { log = new { entries } }));
            var start = CpuTime.Used;
            GivenRequests.Read([path], []);
            return CpuTime.Used - start;
        }
        finally
        {
            File.Delete(path);
        }
    }
}
