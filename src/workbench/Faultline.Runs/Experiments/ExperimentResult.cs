using System.Text.Json.Serialization;

namespace Faultline.Workbench.Experiments;

/// <summary>What one experiment has shown.</summary>
/// <param name="Outcome">The outcome.</param>
public sealed record ExperimentResult(ExperimentOutcome Outcome)
{
    /// <summary>Its stable name, such as <c>crash.db.3s</c>.</summary>
    public string Name { get; init; } = "";

    /// <summary>Its fault in words, such as <c>db crashes for 3 s</c>.</summary>
    public string Fault { get; init; } = "";

    /// <summary>Its place in the matrix.</summary>
    public MatrixCell Cell { get; init; } = new("", "", "");

    /// <summary>The whole seconds from the end of the fault until the project had recovered; otherwise null.</summary>
    public int? RecoverySeconds { get; init; }

    /// <summary>The share of the probes' requests that failed from the fault on, if it recovered; else null.</summary>
    public int? FailedPercent { get; init; }

    /// <summary>The experiment that stands for it, if its outcome says so; otherwise null.</summary>
    public string? CoveredBy { get; init; }

    /// <summary>What does not work again.</summary>
    public IReadOnlyList<Victim> Victims { get; init; } = [];

    /// <summary>Why it is undecided or not exercised; otherwise null.</summary>
    public string? Reason { get; init; }

    /// <summary>The virtual seconds from the start of its fault to its verdict.</summary>
    public double VirtualSeconds { get; init; }

    /// <summary>The trace hash of its run; empty if it has no run of its own.</summary>
    public string TraceHash { get; init; } = "";

    /// <summary>Whether the caller has made the broken call again for the same request.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool CallRepeated { get; init; }

    /// <summary>Whether it has passed in a sweep, which compares only rows and has no run of its own.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Swept { get; init; }

    /// <summary>The directory of its run, from that of the report; null if it was not saved.</summary>
    public string? Folder { get; init; }
}

/// <summary>The outcomes of an experiment.</summary>
[JsonConverter(typeof(CamelCaseConverter<ExperimentOutcome>))]
public enum ExperimentOutcome
{
    /// <summary>It was stopped or left out.</summary>
    NotRun,

    /// <summary>The project does again what it does without the fault.</summary>
    Recovered,

    /// <summary>Its fault met nothing.</summary>
    NoEffect,

    /// <summary>Something does not work again, and does without the fault.</summary>
    Broken,

    /// <summary>The same, and the file accepts or allows it.</summary>
    Accepted,

    /// <summary>It shows neither a failure of the project nor its recovery.</summary>
    Undecided,

    /// <summary>Nothing has failed, but what the fault has disturbed was not used again.</summary>
    NotExercised,

    /// <summary>
    /// An equivalent experiment has run in its place, or has proven the failure that it began to show.
    /// </summary>
    Covered,
}
