using Faultline.Programs;

namespace Faultline.Workbench.Programs;

/// <summary>Sorts what programs print: the operations of clients go to a history, and all else to logs.</summary>
/// <param name="history">Takes the operations; null if no client is a program.</param>
/// <param name="heard">Takes each line of a log with its host and time; null for nobody.</param>
internal sealed class ClientLog(PrintedHistory? history, Action<NodeId, TimeSpan, string>? heard = null)
{
    private readonly Dictionary<NodeId, (long Lines, long Bytes)> _printed = [];
    private readonly OutputLines _lines = new();

    public HostLogs Logs { get; } = new(heard);

    /// <summary>Gets or sets what takes the operations; null if no client is a program.</summary>
    public PrintedHistory? History { get; set; } = history;

    /// <summary>Takes what a program has printed.</summary>
    /// <exception cref="BadInputException">It is too much, or no history.</exception>
    public void Add(ProgramOutput output)
    {
        Count(output);
        var mayBeHistory = output.Host.IsClient && !output.IsError && History is not null;
        var invoked = new HashSet<int>();
        foreach (var line in _lines.Add(output))
        {
            if (mayBeHistory && History!.IsOperation(line, output.IsEnd)) History.Add(output, line, invoked);
            else Logs.Add(output.Host, output.Time, line);
        }
    }

    /// <summary>Takes the lines that programs have not finished when a run is over.</summary>
    public void End(TimeSpan time)
    {
        foreach (var end in _lines.Ends(time)) Add(end);
    }

    private void Count(ProgramOutput output)
    {
        var (lines, bytes) = _printed.GetValueOrDefault(output.Host);
        (lines, bytes) = _printed[output.Host] = (lines + output.Content.Span.Count((byte)'\n'), bytes + output.Content.Length);
        if (lines <= InputLimits.PrintedLines && bytes <= InputLimits.PrintedBytes) return;
        var limit = $"{Figures.Count(InputLimits.PrintedLines, "line")} or {Figures.Bytes(InputLimits.PrintedBytes)}";
        throw new BadInputException($"{output.Host} has printed more than {limit}: let it print less") { IsPastLimit = true };
    }
}
