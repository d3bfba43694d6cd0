using Faultline.Maelstrom;
using Faultline.Workbench.Files;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Exercises;

/// <summary>A task for students, with the runs that mark a solution.</summary>
/// <param name="Task">The task in a few sentences.</param>
/// <param name="Workload">The name of the workload.</param>
/// <param name="Parts">The parts, each with its points.</param>
public sealed record Exercise(string Task, string Workload, IReadOnlyList<ExercisePart> Parts)
{
    /// <summary>Gets why the runs of a puzzle fail, which is told only after a guess; null for an ordinary exercise.</summary>
    public string? Cause { get; init; }

    /// <summary>Reads an exercise.</summary>
    /// <param name="path">The file.</param>
    /// <returns>The exercise.</returns>
    /// <exception cref="BadInputException">The file is invalid; the message names the line and column.</exception>
    public static Exercise Read(string path)
    {
        var file = YamlMap.Parse(
            path, InputFile.ReadText(path), "an exercise: it must be one mapping, with `task`, `workload` and `parts`");
        file.AllowOnly(["task", "workload", "parts", "cause", .. ExerciseConditions.Entries]);
        var workloads = MaelstromSystem.Workloads;
        var workload = file.Needed("workload", Parsers.OneOf(workloads), $"one of {string.Join(", ", workloads)}");
        var usual = new ExerciseConditions().With(file);
        ExercisePart[] parts =
        [
            .. file.List("parts").Select(part =>
                ExercisePart.Read(file.Within(part, "a part must be a mapping with `name`, `points` and `seeds`"), usual)),
        ];
        return parts.Length == 0
            ? throw new BadInputException($"{path} has no parts: write at least one, with its points")
            : new Exercise(file.Needed("task").Trim(), workload, parts) { Cause = file.Text("cause")?.Trim() };
    }
}
