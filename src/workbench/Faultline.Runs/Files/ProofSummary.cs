using Faultline.Exploring;
using Faultline.Workbench.Proofs;

namespace Faultline.Workbench.Files;

/// <summary>The JSON output of <c>prove --json</c>.</summary>
public sealed record ProofSummary
{
    /// <summary>The system's name.</summary>
    public required string System { get; init; }

    /// <summary>
    /// The verdict: <c>held</c> if every run within the bounds holds every guarantee, otherwise <c>broken</c>, <c>exceeded</c> or
    /// <c>undecided</c>.
    /// </summary>
    public required string Verdict { get; init; }

    /// <summary>The number of different states.</summary>
    public required int States { get; init; }

    /// <summary>The number of steps between them that were tried.</summary>
    public required long Steps { get; init; }

    /// <summary>The number of steps in which every state can be reached.</summary>
    public required int Depth { get; init; }

    /// <summary>
    /// What cut runs off, so that other runs may break a guarantee: <c>timers</c>, <c>depth</c>, <c>states</c>, <c>random-numbers</c>.
    /// Empty if all runs of the case were explored.
    /// </summary>
    public required IReadOnlyList<string> Bounded { get; init; }

    /// <summary>Whether every run of the case was explored and held. Within bounds, <c>held</c> is no proof.</summary>
    public bool Proved => Verdict == "held" && Bounded.Count == 0;

    /// <summary>The case.</summary>
    public required ProofCase Case { get; init; }

    /// <summary>Groups of nodes that behave alike. States that differ only in which of them is which count once.</summary>
    public IReadOnlyList<IReadOnlyList<string>> Interchangeable { get; init; } = [];

    /// <summary>The operations that no explored run answers.</summary>
    public IReadOnlyList<string> Unanswered { get; init; } = [];

    /// <summary>The guarantees that were checked in every state.</summary>
    public required IReadOnlyList<string> Checked { get; init; }

    /// <summary>The guarantees that were not checked.</summary>
    public required IReadOnlyList<string> NotChecked { get; init; }

    /// <summary>The broken guarantee, and a short run that breaks it; absent if there is none.</summary>
    public ProofViolation? Violation { get; init; }

    /// <summary>The wall time in seconds.</summary>
    public required double WallSeconds { get; init; }

    /// <summary>Creates the summary of an exploration.</summary>
    /// <param name="report">The exploration.</param>
    /// <param name="runFile">The run file of the violation; null if there is none.</param>
    /// <returns>The summary.</returns>
    public static ProofSummary Create(ProofReport report, string? runFile)
    {
        ArgumentNullException.ThrowIfNull(report);
        var (request, result) = (report.Request, report.Result);
        return new ProofSummary
        {
            System = request.Settings.System,
            Verdict = RunSummary.NameOf(report.Verdict),
            States = result.States,
            Steps = result.Steps,
            Depth = result.Depth,
            Bounded = [.. Names.Where(name => result.Limits.HasFlag(name.Limit)).Select(static name => name.Name)],
            Case = new ProofCase(
                request.Settings.Nodes, [.. report.Operations.Select(Words)], request.Crashes,
                request.Duplicates, request.Timers, result.IsTimed)
            {
                Liar = request.Liar?.ToString(),
            },
            Interchangeable = [.. result.Interchangeable.Select(static nodes => nodes.Select(static node => node.ToString()).ToArray())],
            Unanswered = [.. result.Unanswered.Select(Words)],
            Checked = report.Checked,
            NotChecked = report.NotChecked,
            Violation = result.Violation is { } violation
                ? new ProofViolation(
                    violation.Guarantee, report.Detail!, [.. report.Story], runFile)
                : null,
            WallSeconds = Math.Round(report.WallTime.TotalSeconds, 3),
        };
    }

    private static string Words(AskedOperation asked) => $"{asked.Client}: {asked.Operation}";

    private static readonly (ExplorationLimits Limit, string Name)[] Names =
    [
        (ExplorationLimits.Timers, "timers"), (ExplorationLimits.Depth, "depth"), (ExplorationLimits.States, "states"),
        (ExplorationLimits.RandomNumbers, "random-numbers"),
    ];
}

/// <summary>The case of an exploration.</summary>
/// <param name="Nodes">The number of nodes.</param>
/// <param name="Operations">What clients ask, such as <c>c1: put k 1</c>.</param>
/// <param name="Crashes">The maximum number of crashes in a run.</param>
/// <param name="Duplicates">The maximum number of messages that arrive twice.</param>
/// <param name="Timers">The maximum number of timers that fire.</param>
/// <param name="EqualClocks">Whether nodes read their clocks, so that all clocks were equal.</param>
public sealed record ProofCase(
    int Nodes, IReadOnlyList<string> Operations, int Crashes, int Duplicates, int Timers, bool EqualClocks)
{
    /// <summary>The node that lies; absent if none does.</summary>
    public string? Liar { get; init; }
}

/// <summary>A run that breaks a guarantee.</summary>
/// <param name="Guarantee">The name of the guarantee.</param>
/// <param name="Detail">What is wrong.</param>
/// <param name="Steps">The steps of the run.</param>
/// <param name="RunFile">The run file, for <c>step</c> and <c>replay</c>.</param>
public sealed record ProofViolation(string Guarantee, string Detail, IReadOnlyList<string> Steps, string? RunFile);
