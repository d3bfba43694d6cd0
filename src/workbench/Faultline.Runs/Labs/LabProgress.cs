using System.Text.Json;
using System.Text.Json.Nodes;
using Faultline.Maelstrom.Labs;
using Faultline.Workbench.Files;

namespace Faultline.Workbench.Labs;

/// <summary>The points of a student's last whole grading, which the page of the lessons shows.</summary>
internal static class LabProgress
{
    private const string FileName = "points.json";
    private const int MaxDirectories = 200, MaxBytes = 1_000;

    public static void Save(RunFolder output, LabResult result)
    {
        var points = new JsonObject { ["lab"] = result.Lab.Name, ["points"] = result.Passed };
        output.WriteText(FileName, file => file.Write($"{points.ToJsonString()}\n"));
    }

    /// <summary>Gets the most points of each lab that is solved in a directory, or directly below it.</summary>
    public static Dictionary<string, int> Find(string directory)
    {
        var progress = new Dictionary<string, int>();
        var below = Directory.EnumerateDirectories(directory, "*", new EnumerationOptions()).Take(MaxDirectories);
        foreach (var solution in below.Prepend(directory))
        {
            if (Read(Path.Combine(solution, "faultline-out", "grade", FileName)) is var (lab, points))
                progress[lab] = Math.Max(points, progress.GetValueOrDefault(lab));
        }

        return progress;
    }

    /// <summary>A file that is missing or damaged counts as no grading.</summary>
    private static (string Lab, int Points)? Read(string path)
    {
        try
        {
            if (new FileInfo(path) is not { Exists: true, Length: > 0 and < MaxBytes }) return null;
            using var file = JsonDocument.Parse(File.ReadAllText(path));
            var lab = Lab.Find(file.RootElement.GetProperty("lab").GetString() ?? "");
            var points = file.RootElement.GetProperty("points").GetInt32();
            return lab is not null && points >= 0 && points <= lab.Stages.Count ? (lab.Name, points) : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException
            or InvalidOperationException or KeyNotFoundException or FormatException)
        {
            return null;
        }
    }
}
