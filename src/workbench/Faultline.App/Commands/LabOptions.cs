using System.CommandLine;
using Faultline.Workbench;
using Faultline.Workbench.Files;
using Faultline.Workbench.Labs;

namespace Faultline.App.Commands;

/// <summary>The options of <c>grade</c> that only labs have.</summary>
internal sealed class LabOptions
{
    private readonly Option<bool> _watch = CommandOption.Switch("--watch", "For a lab: grade again at each save");

    private readonly Option<int?> _stage =
        CommandOption.Create<int?>("--stage", "N", "For a lab: grade only this stage (default: all, in order)");

    private readonly Option<ulong?> _seed =
        CommandOption.Create<ulong?>("--seed", "N", "For a lab: random seed of all its runs (default: 1)");

    private readonly Option<bool> _noOpen =
        CommandOption.Switch("--no-open", "For a lab: do not open a failure in the browser");

    private readonly Option<bool> _noReplay =
        CommandOption.Switch("--no-replay", "For a lab: only grade; do not shrink, explain or save a failing run");

    public IReadOnlyList<Option> All => [_watch, _stage, _seed, _noOpen, _noReplay];

    /// <summary>Gets the directory of the lab that a path names, itself or by its <c>lab.yaml</c>.</summary>
    /// <exception cref="BadInputException">The path is another file.</exception>
    public static string FolderOf(string? path)
    {
        if (string.IsNullOrEmpty(path) || path == Solution.FileName) return ".";
        if (path.StartsWith('-') && !Directory.Exists(path))
            throw new BadInputException($"\"{path}\" is not a known option: see `faultline grade --help`");
        if (Path.GetFileName(path) == Solution.FileName) return Path.GetDirectoryName(path)!;
        return File.Exists(path)
            ? throw new BadInputException($"{path} is a file: add --bin for an exercise, or name a lab's directory")
            : path;
    }

    public Task<int> GradeAsync(
        ParseResult parsed, string folder, string? output, bool isJson, CancellationToken cancellation)
    {
        var usualOutput = Path.Combine(folder == "." ? "" : folder, ResultFolder.PathOf(null, "grade"));
        var grading = new LabGrading
        {
            Folder = folder,
            Output = new RunFolder(output ?? usualOutput),
            Seed = parsed.GetValue(_seed) ?? 1,
            Stage = parsed.GetValue(_stage),
            IsJson = isJson,
            Explains = !parsed.GetValue(_noReplay),
            OpensPage = !parsed.GetValue(_noOpen) && !isJson && !Console.IsOutputRedirected,
        };
        return parsed.GetValue(_watch) ? grading.WatchAsync(cancellation) : grading.GradeAsync(cancellation);
    }
}
