using Faultline.Programs.Lines;

namespace Faultline.Programs;

/// <summary>Splits what programs write into lines, for each program and each of its two outputs.</summary>
public sealed class OutputLines
{
    private readonly Dictionary<(NodeId Host, int Start, bool IsError), LineBuffer> _buffers = [];

    /// <summary>Adds what a program has written.</summary>
    /// <param name="output">The bytes, in UTF-8.</param>
    /// <returns>The lines that they complete, without their ends. A line of over 4 MiB comes in parts.</returns>
    public IReadOnlyList<string> Add(ProgramOutput output)
    {
        var source = (output.Host, output.Start, output.IsError);
        if (!_buffers.TryGetValue(source, out var buffer))
            _buffers.Add(source, buffer = new LineBuffer(InputLimits.PrintedLineBytes));
        var lines = new List<string>();
        buffer.Add(output.Content.Span, lines.Add);
        return lines;
    }
}
