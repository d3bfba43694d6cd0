using System.Diagnostics;
using System.Globalization;
using Faultline.Benchmarks.Measuring;
using Faultline.Simulation.Faults;
using Faultline.Workbench;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Benchmarks.Programs;

/// <summary>Measures a virtual minute of each installed system with eight clients, from the start of its servers to the verdict.</summary>
internal static class InstalledBenchmark
{
    public const string Name = "installed";

    private const int Clients = 8;

    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    public static bool Run() => Run(InstalledSystems.Names);

    public static bool Run(IReadOnlyList<string> systems)
    {
        Console.WriteLine($"""
            work:     a virtual minute with {Clients} clients and the system's usual faults, both to its end; one run with seed 1
            figures:  "start" is the wall time until the first operation
            """);
        var table = new Table("system", "nodes", "operations", "succeeded", "events", "start", "wall");
        var requirements = new Requirements();
        foreach (var system in systems)
        {
            try
            {
                requirements.AsShort(system, Measure(SetupOf(system), table), "s");
            }
            catch (Exception error) when (error is BadInputException or InvalidOperationException)
            {
                requirements.Untold(system, "a time", error.Message);
            }
        }

        table.Print();
        Console.WriteLine();
        requirements.Print();
        return requirements.AreMet;
    }

    /// <summary>Without a quiet time, clients are busy until the end.</summary>
    private static RunSetup SetupOf(string system)
    {
        // Both builds get the files of the release, since other options of a program would change its work.
        var file = Path.Combine(Path.GetDirectoryName(Release.Build.Benchmarks)!, "systems", system, $"{system}.yaml");
        var usual = Scenario.Read(file).Settings;
        var profile = usual.Profile
            ?? new FaultProfile { Kinds = usual.Faults.Split(',').ToDictionary(static kind => kind, static _ => default(FaultRate)) };
        return RunSetup.Create(usual with { Clients = Clients, Duration = Minute, Profile = profile with { Quiet = TimeSpan.Zero } });
    }

    /// <returns>The wall time in seconds.</returns>
    private static double Measure(RunSetup setup, Table table)
    {
        var watch = Stopwatch.StartNew();
        var progress = new List<(TimeSpan Virtual, double Wall)>();
        var report = Runner.Run(setup, new RunOptions { Progress = now => progress.Add((now.Virtual, watch.Elapsed.TotalSeconds)) }).Report;
        var wall = watch.Elapsed.TotalSeconds;
        if (report.VirtualTime < Minute || report.ServiceLevels.Ok == 0)
            throw new InvalidOperationException("it has not served its clients for a minute");
        var start = progress.First(one => one.Virtual >= report.History.Entries[0].Invoked.Time).Wall;
        table.Add(
            setup.System.Name, Count(setup.Settings.Nodes), Count(report.History.Entries.Count), Count(report.ServiceLevels.Ok),
            Count(report.Events), Seconds(start), Seconds(wall));
        return wall;
    }

    private static string Count(long number) => number.ToString("N0", CultureInfo.InvariantCulture);

    private static string Seconds(double seconds) => seconds.ToString("0.0 s", CultureInfo.InvariantCulture);
}
