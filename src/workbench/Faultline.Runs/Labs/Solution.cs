using Faultline.Maelstrom.Labs;
using Faultline.Programs;
using Faultline.Workbench.Files;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Labs;

/// <summary>A student's directory, as its <c>lab.yaml</c> describes it.</summary>
/// <param name="Lab">The lab that it solves.</param>
/// <param name="Folder">Its full path.</param>
/// <param name="Build">The command that compiles it; empty for none.</param>
/// <param name="Run">The command that starts a node.</param>
internal sealed record Solution(Lab Lab, string Folder, IReadOnlyList<string> Build, IReadOnlyList<string> Run)
{
    public const string FileName = "lab.yaml";

    /// <summary>The empty directory in which nodes start, so that they find no file from a run by hand.</summary>
    public string Disk => Path.Combine(Folder, ".disk");

    /// <exception cref="BadInputException">The directory has no valid <c>lab.yaml</c>.</exception>
    public static Solution Read(string folder)
    {
        var path = Path.Combine(folder, FileName);
        if (!File.Exists(path))
        {
            throw new BadInputException($"there is no {path}: name the directory of a lab, "
                + "or start one with `faultline init --lab NAME`");
        }

        var file = YamlMap.Parse(path, InputFile.ReadText(path), "a lab: it must be one mapping, with `lab` and `run`");
        file.AllowOnly("lab", "build", "run");
        var name = file.Needed("lab", Parsers.OneOf(Lab.Names), $"one of {string.Join(", ", Lab.Names)}");
        var build = file.Value<IReadOnlyList<string>>("build", [], TrySplit, "a command, such as `make`");
        var run = file.Needed<IReadOnlyList<string>>("run", TrySplit, "a command, such as `python3 main.py`");
        return new Solution(Lab.Find(name)!, Path.GetFullPath(folder), build, run);
    }

    private static bool TrySplit(string text, out IReadOnlyList<string> words)
    {
        try
        {
            words = CommandWords.Split(text);
        }
        catch (FormatException)
        {
            words = [];
        }

        return words.Count > 0 && words[0].Length > 0;
    }
}
