using System.Text.Json.Serialization;
using Faultline.Workbench.Shrinking;

namespace Faultline.Workbench.Files;

/// <summary>The JSON output of <c>shrink --json</c>.</summary>
public sealed record ShrinkSummary
{
    /// <summary>The name of the guarantee that both runs break.</summary>
    public required string Promise { get; init; }

    /// <summary>The size of the original run.</summary>
    public required SizeNumbers Before { get; init; }

    /// <summary>The size of the minimal run.</summary>
    public required SizeNumbers After { get; init; }

    /// <summary>The removed items, one sentence each.</summary>
    public required IReadOnlyList<string> Removed { get; init; }

    /// <summary>A sentence on the operations of client programs that could not be removed, and why; null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Kept { get; init; }

    /// <summary>The number of candidates that were tried.</summary>
    public required int Tries { get; init; }

    /// <summary>
    /// The reason for stopping: <c>minimal</c>, <c>out-of-tries</c> or <c>out-of-time</c>. Only the last one depends on the machine.
    /// </summary>
    public required string End { get; init; }

    /// <summary>The wall time in seconds.</summary>
    public required double WallSeconds { get; init; }

    /// <summary>The run file of the minimal run.</summary>
    public required string RunFile { get; init; }

    /// <summary>The minimal run.</summary>
    public required RunSummary Run { get; init; }

    /// <summary>Creates the summary of a shrunk run.</summary>
    /// <param name="shrunk">The shrunk run.</param>
    /// <param name="folder">The folder to which it was written.</param>
    /// <returns>The summary.</returns>
    public static ShrinkSummary Create(ShrunkRun shrunk, RunFolder folder) => new()
    {
        Promise = shrunk.Promise,
        Before = SizeNumbers.From(shrunk.Before),
        After = SizeNumbers.From(shrunk.After),
        Removed = shrunk.Removed,
        Kept = shrunk.Kept,
        Tries = shrunk.Tries,
        End = shrunk.End switch
        {
            ShrinkEnd.Minimal => "minimal",
            ShrinkEnd.OutOfTries => "out-of-tries",
            _ => "out-of-time",
        },
        WallSeconds = Math.Round(shrunk.WallTime.TotalSeconds, 3),
        RunFile = Path.Combine(folder.Path, RunFolder.RunName),
        Run = RunSummary.From(shrunk.Run.Report),
    };
}

/// <summary>The size of a run.</summary>
/// <param name="Faults">The number of faults.</param>
/// <param name="FaultSeconds">The total duration of the faults in virtual seconds.</param>
/// <param name="Operations">The number of operations.</param>
/// <param name="Clients">The number of clients.</param>
/// <param name="Nodes">The number of nodes.</param>
/// <param name="VirtualSeconds">The duration in virtual seconds.</param>
public sealed record SizeNumbers(int Faults, double FaultSeconds, int Operations, int Clients, int Nodes, double VirtualSeconds)
{
    internal static SizeNumbers From(RunSize size) => new(
        size.Faults, size.FaultTime.TotalSeconds, size.Operations, size.Clients, size.Nodes, size.VirtualTime.TotalSeconds);
}
