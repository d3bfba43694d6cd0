using Faultline.Programs;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Stacks;

namespace Faultline.Workbench.Experiments.Locating;

/// <summary>Maps the frames of one service to the project's files, and quotes their lines.</summary>
/// <remarks>It reads only files of the project and of the service's image.</remarks>
/// <param name="project">The project's files.</param>
/// <param name="folder">The project's directory.</param>
/// <param name="program">The main program of the service.</param>
/// <param name="isBuiltHere">Whether its compiled code comes from the project's files, and not from an image.</param>
internal sealed class SourceFiles(SourceIndex project, string folder, ProgramOptions program, bool isBuiltHere)
{
    private const int MaxBytes = 4 << 20, MaxLineLength = 200, Neighbours = 2;

    /// <summary>Gets the lines of those frames that are the application's.</summary>
    public List<SourceLine> LinesOf(IEnumerable<CodeFrame> frames) => [.. frames.Select(LineOf).OfType<SourceLine>()];

    private static string[]? Read(string? path)
    {
        try
        {
            var isFile = path is not null && SandboxFiles.StateOf(path) is { IsFile: true, Size: <= MaxBytes };
            return isFile ? File.ReadAllLines(path!) : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>A longer line is minified, and says nothing.</summary>
    private static List<(int, string)> Quote(string[]? text, int line)
    {
        var numbers = Enumerable.Range(line - Neighbours, (2 * Neighbours) + 1);
        return
        [
            .. numbers.Where(number => number >= 1 && number <= text?.Length)
                .Select(number => (number, Shorten(text![number - 1].Replace("\t", "    ", StringComparison.Ordinal)))),
        ];

        static string Shorten(string text) => text.Length > MaxLineLength ? $"{text[..MaxLineLength]}…" : text;
    }

    private SourceLine? LineOf(CodeFrame frame)
    {
        if (frame.File.Contains('\0', StringComparison.Ordinal)) return null;
        var line = new SourceLine(frame.FileInModule ?? frame.File, frame.Line, frame.Function);
        var running = RunningFile(frame.File);
        var isInstalledCopy = frame is { IsScript: true, FileInModule: not null };
        var isOwnFile = running is not null && project.Contains(running) && !isInstalledCopy;
        var inProject = isOwnFile ? running : FindInProject(frame, running);
        if (inProject is null)
        {
            var isKnown = !frame.MayBeLibrary || project.Find(frame.File, file => project.IsWhole(frame.File, file))
                is not null;
            return isKnown ? line with { Excerpt = Quote(Read(running), frame.Line) } : null;
        }

        // A shorter file is not the one from which the program was built.
        var text = Read(inProject);
        if (text is null || text.Length < frame.Line) return null;
        var path = Path.GetRelativePath(FileView.WithoutLinks(folder), inProject);
        return line with { File = path, InProject = true, Excerpt = Quote(text, frame.Line) };
    }

    /// <summary>Gets the file that the service sees at a path; null unless the project or its image has it.</summary>
    private string? RunningFile(string path)
    {
        if (path is not ['/', ..]) return null;
        var real = program.Image is { } image
            ? image.Find(path, [.. program.Mounts.Where(static mount => mount.Kind == MountKind.Bind)])
            : FixedPaths.Of(program, place: null).Origin(path);
        if (!File.Exists(real)) return null;
        real = FileView.WithoutLinks(real);
        var isInImage = program.Image is { Root: var root } && SandboxFiles.IsIn(real, FileView.WithoutLinks(root));
        return isInImage || project.Contains(real) ? real : null;
    }

    /// <summary>A copy is known by its content. Without one, the path must do.</summary>
    private string? FindInProject(CodeFrame frame, string? running)
    {
        if (Read(running) is { } text) return project.Find(frame.File, file => Read(file)?.SequenceEqual(text) == true);
        if (frame.IsScript || !isBuiltHere) return null;
        return project.Find(frame.File, file => !frame.MayBeLibrary || project.IsWhole(frame.File, file));
    }
}
