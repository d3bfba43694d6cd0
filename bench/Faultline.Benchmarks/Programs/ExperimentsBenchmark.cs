using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Faultline.Benchmarks.Measuring;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Specs;

namespace Faultline.Benchmarks.Programs;

/// <summary>Measures <c>faultline test</c>: its time for a project, or its memory for many services.</summary>
internal static class ExperimentsBenchmark
{
    public const string Name = "test";

    /// <param name="project">The file of a project, or the number of services of one that is generated.</param>
    public static bool Run(string project)
    {
        var (requirements, folder) = (new Requirements(), Directory.CreateTempSubdirectory("faultline-test-"));
        try
        {
            if (int.TryParse(project, CultureInfo.InvariantCulture, out var services))
                MeasureMemory(services, folder.FullName, requirements);
            else
                MeasureTime(project, folder.FullName, requirements);
        }
        finally
        {
            folder.Delete(recursive: true);
        }

        requirements.Print();
        return requirements.AreMet;
    }

    /// <summary>Times the whole command with its files, and then runs each experiment from nothing.</summary>
    private static void MeasureTime(string project, string folder, Requirements requirements)
    {
        var own = new DirectoryInfo(AppContext.BaseDirectory);
        var tool = Path.Combine(own.Parent!.Parent!.FullName, "Faultline.Cli", own.Name, "faultline.dll");
        var watch = Stopwatch.StartNew();
        string[] arguments = [tool, Name, project, "--checks", "recovery", "--threads", "2", "--json", "--out", folder];
        using var command = Process.Start(
            new ProcessStartInfo("dotnet", arguments)
            {
                RedirectStandardOutput = true,
            })!;
        var result = JsonNode.Parse(command.StandardOutput.ReadToEnd())!;
        var (seconds, experiments) = (watch.Elapsed.TotalSeconds, result["experiments"]!.AsArray());
        Console.WriteLine($"{result["sentence"]}\n");
        requirements.Below("the command, on two threads", 180, seconds, "s");
        requirements.AtLeast("times as fast as real time", 10, (double)result["virtualSeconds"]! / seconds, "0");

        var options = new TestOptions { UsesSnapshot = false, Checks = TestChecks.Recovery };
        var test = ProjectTest.Prepare(ProjectTest.Read(project, new ProbeChoice()).Settings, options);
        test.Run();
        var alike = test.Report.Experiments.Zip(experiments).Count(static pair =>
            pair.First.TraceHash == (string?)pair.Second!["traceHash"]
            && $"{pair.First.Outcome}".Equals($"{pair.Second["outcome"]}", StringComparison.OrdinalIgnoreCase));
        requirements.Exactly("same verdict and hash from nothing", $"{experiments.Count}", $"{alike}");
    }

    /// <summary>Compares the live objects after a quarter of the experiments with those at the end.</summary>
    private static void MeasureMemory(int services, string folder, Requirements requirements)
    {
        var file = Path.Combine(folder, "many.yaml");
        File.WriteAllText(file, $"nodes: {{ count: {services}, command: busybox httpd -f -p 8000 }}\n");
        var sizes = new List<(long Heap, long Resident)>();
        var test = ProjectTest.Prepare(ProjectTest.Read(file, new ProbeChoice()).Settings, new TestOptions
        {
            Threads = 1,
            Checks = TestChecks.Recovery,
            IsExhaustive = true,
            Progress = (_, _) => sizes.Add((GC.GetTotalMemory(forceFullCollection: true), Environment.WorkingSet)),
        });
        test.Run();
        var (early, last) = (sizes[sizes.Count / 4], sizes[^1]);
        Console.WriteLine($"{test.Report.Sentence}; {early.Resident >> 20} MiB resident after a quarter, "
            + $"and {last.Resident >> 20} MiB at the end\n");
        requirements.Below("live objects at the end, against a quarter", 1.2, (double)last.Heap / early.Heap, "times");
    }
}
