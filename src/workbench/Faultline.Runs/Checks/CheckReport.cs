using Faultline.Checking.Linearizability;
using Faultline.Checking.Transactions;
using Faultline.Checking.Verdicts;

namespace Faultline.Workbench.Checks;

/// <summary>The result of checking a file, from which terminal output, JSON and HTML are created.</summary>
public sealed record CheckReport
{
    /// <summary>The file as named by the user.</summary>
    public required string File { get; init; }

    /// <summary>The format, such as <c>jepsen</c>; null if the file was not read completely.</summary>
    public string? Format { get; init; }

    /// <summary>Whether the file has times. If not, each line or form counts as one second.</summary>
    public bool HasTimes { get; init; } = true;

    /// <summary>The data model, such as <c>cas-register</c>; null if the file was not read completely.</summary>
    public string? Model { get; init; }

    /// <summary>The consistency model, such as <c>linearizable</c>; null if the file was not read completely.</summary>
    public string? Consistency { get; init; }

    /// <summary>The history.</summary>
    public History History { get; init; } = History.Empty;

    /// <summary>The number of operations.</summary>
    public int Operations { get; init; }

    /// <summary>The number of operations that had no effect.</summary>
    public int Failed { get; init; }

    /// <summary>The number of operations with an unknown outcome.</summary>
    public int Unknown { get; init; }

    /// <summary>The verdict, with explanation and evidence.</summary>
    public required CheckResult Result { get; init; }

    /// <summary>The results of the parts, for checks that work on parts.</summary>
    public IReadOnlyList<PartResult> Parts { get; init; } = [];

    /// <summary>For transactions: the levels and anomalies. Otherwise null.</summary>
    public IsolationResult? Isolation { get; init; }

    /// <summary>
    /// If the history held: an order of the operations that explains all results, if the check provides one for the whole history.
    /// </summary>
    public IReadOnlyList<HistoryEntry> Order { get; init; } = [];

    /// <summary>
    /// The methods that were used, with the number of parts each, such as <c>register zones: 998, search: 2</c>; empty if there is only
    /// one method.
    /// </summary>
    public IReadOnlyList<(CheckMethod Method, int Parts)> Methods =>
    [
        .. Parts.GroupBy(static part => part.Method).OrderBy(static group => group.Key)
            .Select(static group => (group.Key, group.Count())),
    ];

    /// <summary>The elapsed time, including reading.</summary>
    public TimeSpan Elapsed { get; init; }
}
