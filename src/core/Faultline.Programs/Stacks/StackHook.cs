using System.Globalization;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Stacks;

/// <summary>A file in <c>Hooks</c> that a runtime loads at its start. It changes the execution.</summary>
/// <param name="File">Its name.</param>
/// <param name="Variable">The environment variable that loads it.</param>
/// <param name="Prefix">What that variable has before its path.</param>
/// <param name="Separator">What separates it from the application's own value.</param>
internal sealed record StackHook(string File, string Variable, string Prefix, char Separator)
{
    /// <summary>Begins each line that a hook prints. A word and the frames follow, and tabs separate all.</summary>
    public const string Marker = "faultline-stack\t";

    private const string Folder = "/tmp/.faultline-hooks", FolderInImage = "/.faultline-hooks";

    /// <summary>Gets the bytes of a file in <c>Hooks</c>.</summary>
    public static byte[] Load(string file)
    {
        using var resource = typeof(StackHook).Assembly.GetManifestResourceStream(file)!;
        var bytes = new byte[resource.Length];
        resource.ReadExactly(bytes);
        return bytes;
    }

    /// <summary>Lets all programs of a host load the hooks of all runtimes.</summary>
    public static ProgramOptions AddAll(ProgramOptions host)
    {
        if (host.BuiltIn is not null) return host;
        var folder = host.Image is null ? Folder : FolderInImage;
        foreach (var hook in IStackReader.All.Select(static reader => reader.Hook).OfType<StackHook>())
        {
            var path = $"{folder}/{hook.File}";
            host = hook.SetVariable(host, path) with { Files = [.. host.Files, (path, PathText.Of(Load(hook.File)))] };
        }

        return host;
    }

    /// <summary>Gets the complete lines that a hook has printed.</summary>
    public static List<(string Word, List<CodeFrame> Frames)> LinesIn(string output)
    {
        var lines = new List<(string, List<CodeFrame>)>();
        foreach (var line in output.Split('\n').SkipLast(1))
        {
            if (line.Split(Marker, 2) is not [_, var text]) continue;
            var fields = text.Split('\t');
            var frames = new List<CodeFrame>();
            foreach (var frame in fields.Skip(1).Chunk(3))
            {
                if (frame is [var file, var digits, var function]
                    && int.TryParse(digits, CultureInfo.InvariantCulture, out var number) && number > 0)
                    frames.Add(new CodeFrame(file, number, function));
            }

            lines.Add((fields[0], frames));
        }

        return lines;
    }

    private ProgramOptions SetVariable(ProgramOptions program, string path)
    {
        var variables = program.Environment.ToDictionary();
        variables[Variable] = $"{Prefix}{path}{Separator}{variables.GetValueOrDefault(Variable)}".TrimEnd(Separator);
        return program with
        {
            Environment = variables,
            Later = program.Later is null ? null : SetVariable(program.Later, path),
            Beside = [.. program.Beside.Select(other => SetVariable(other, path))],
        };
    }
}
