using Faultline.Programs.Lines;

namespace Faultline.Programs;

/// <summary>Splits what programs write into lines, for each program and each of its two outputs.</summary>
public sealed class OutputLines
{
    private readonly OrderedDictionary<(NodeId Host, int Start, bool IsError), LineBuffer> _buffers = [];

    /// <summary>Adds what a program has written.</summary>
    /// <param name="output">The bytes, in UTF-8.</param>
    /// <returns>
    /// The lines that they complete, without their ends. The end of the output completes one too. A line of over 4 MiB
    /// comes in parts.
    /// </returns>
    public IReadOnlyList<string> Add(ProgramOutput output)
    {
        var source = (output.Host, output.Start, output.IsError);
        if (!_buffers.TryGetValue(source, out var buffer))
            _buffers.Add(source, buffer = new LineBuffer(InputLimits.PrintedLineBytes));
        var lines = new List<string>();
        buffer.Add(output.IsEnd && buffer.Rest.Length > 0 ? "\n"u8 : output.Content.Span, lines.Add);
        return lines;
    }

    /// <summary>Gets an end for each output that is in the middle of a line, as when a run is over.</summary>
    /// <param name="time">The virtual time.</param>
    /// <returns>What to add.</returns>
    public IReadOnlyList<ProgramOutput> Ends(TimeSpan time) =>
    [
        .. _buffers.Where(static buffer => buffer.Value.Rest.Length > 0).Select(static buffer => buffer.Key)
            .Select(one => new ProgramOutput(time, one.Host, one.IsError, default) { Start = one.Start, IsEnd = true }),
    ];
}
