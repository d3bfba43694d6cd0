using System.Globalization;
using Faultline.Benchmarks.Measuring;
using Faultline.Maelstrom.Labs;
using Faultline.Workbench.Labs;

namespace Faultline.Benchmarks.Programs;

/// <summary>Measures how long a student waits for each stage of a lab, with a correct solution in Python.</summary>
internal static class LabsBenchmark
{
    public const string Name = "labs";

    private const double MaxSeconds = 30;
    private const string Solutions = "tests/Faultline.Maelstrom.Tests/Labs/solutions";

    public static bool Run()
    {
        Console.WriteLine("""
            work:     every stage of every lab once, with seed 1
            figures:  seconds of wall time, and of the grader's CPU time, which leaves out that of the nodes

            """);
        var table = new Table("stage", "wall", "CPU");
        var requirements = new Requirements();
        foreach (var lab in Lab.All)
        {
            var usages = Measure(lab);
            foreach (var (stage, usage) in lab.Stages.Zip(usages))
                table.Add($"{lab.Name}: {stage.Name}", Seconds(usage.WallSeconds), Seconds(usage.CpuSeconds));
            var slowest = usages.Max(static usage => usage.WallSeconds);
            requirements.Below($"slowest stage of {lab.Name}", MaxSeconds, slowest, "s");
        }

        table.Print();
        Console.WriteLine();
        requirements.Print();
        return requirements.AreMet;
    }

    private static List<Usage> Measure(Lab lab)
    {
        var folder = Directory.CreateTempSubdirectory("faultline-labs-").FullName;
        try
        {
            var grader = new LabGrader(Solve(lab, folder), seed: 1, CancellationToken.None);
            return [.. lab.Stages.Select(stage => Usage.From(() => Pass(grader, stage)))];
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static LabRunner Solve(Lab lab, string folder)
    {
        var python = LabStarter.Languages.Single(static language => language.Name == "python");
        foreach (var (name, text) in LabStarter.Files(lab, python)) File.WriteAllText(Path.Combine(folder, name), text);
        var solved = Path.Combine(Build.Repository, Solutions, $"{lab.Name}.py");
        File.Copy(solved, Path.Combine(folder, python.Main), overwrite: true);
        var solution = Solution.Read(folder);
        var program = new SolutionBuild(solution, CancellationToken.None).PrepareNodeAsync().GetAwaiter().GetResult();
        return new LabRunner(program, solution.Disk);
    }

    private static void Pass(LabGrader grader, LabStage stage)
    {
        if (grader.Grade(stage) is { } failure) throw new InvalidOperationException($"{stage.Name}: {failure.Reason}");
    }

    private static string Seconds(double seconds) => seconds.ToString("0.0", CultureInfo.InvariantCulture);
}
