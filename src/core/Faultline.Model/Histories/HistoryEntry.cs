using System.Globalization;
using Faultline.Model.Operations;

namespace Faultline.Model.Histories;

/// <summary>One operation of one process, from its invocation to its completion.</summary>
public sealed class HistoryEntry
{
    /// <summary>
    /// The process that invoked the operation. A process has one open operation at a time. After an operation with an unknown outcome,
    /// the client continues as a new process.
    /// </summary>
    public required int Process { get; init; }

    /// <summary>The recorder's name for the process. Default: its number.</summary>
    /// <value>By default the number.</value>
    public string ProcessName
    {
        get => field ?? Process.ToString(CultureInfo.InvariantCulture);
        init;
    }

    /// <summary>The client in a sentence: its name, such as <c>c3</c>, or <c>process 2</c> if it has only a number.</summary>
    public string Who => ProcessName is [] or ['-' or (>= '0' and <= '9'), ..] ? $"process {ProcessName}" : ProcessName;

    /// <summary>The operation.</summary>
    public required Operation Operation { get; init; }

    /// <summary>
    /// The time at which the user wanted the operation. It is before <see cref="Invoked"/> if the operation had to wait.
    /// </summary>
    public required TimeSpan Scheduled { get; init; }

    /// <summary>When the operation was invoked.</summary>
    public required HistoryMoment Invoked { get; init; }

    /// <summary>When the operation completed; <see cref="HistoryMoment.Never"/> while it is open.</summary>
    public HistoryMoment Completed { get; set; } = HistoryMoment.Never;

    /// <summary>The outcome. It is unknown for an open operation.</summary>
    public OperationOutcome Outcome { get; set; } = OperationOutcome.Info;

    /// <summary>The result, if the outcome is ok.</summary>
    public OperationResult? Result { get; set; }

    /// <summary>The reason, if the outcome is not ok.</summary>
    public string? Reason { get; set; }

    /// <summary>The line number of the invocation in its file, from 1; 0 if the entry was not read from a file.</summary>
    public int Line { get; init; }

    /// <summary>Whether the operation has completed. The outcome of an open operation is unknown.</summary>
    public bool HasEnded => Completed < HistoryMoment.Never;

    /// <summary>Whether the operation took effect and the user got an answer, even if the history does not say which one.</summary>
    public bool IsAnswered => HasEnded && (Outcome == OperationOutcome.Ok || IsUntold);

    /// <summary>Whether the user got an answer that is not in the history. The outcome is then unknown.</summary>
    internal bool IsUntold { get; set; }

    /// <summary>A short text for the result, such as <c>done</c>, <c>no value</c> or <c>unknown: timed out</c>.</summary>
    public string Answer => (HasEnded ? Outcome : OperationOutcome.Info) switch
    {
        OperationOutcome.Ok => (Operation, Result) switch
        {
            (_, null) => "nothing",
            (KvGet, KvResult { Value: null }) or (RegisterRead, RegisterResult { Value: null }) => "no value",
            (KvOperation, KvResult { Applied: true, Value: null }) => "done",
            _ => Result.ToString()!,
        },
        OperationOutcome.Fail => Reason is { } reason ? $"failed: {reason}" : "failed",
        _ => $"unknown: {Reason ?? "still open"}",
    };

    /// <summary>Copies the entry with another operation.</summary>
    /// <param name="operation">The new operation.</param>
    /// <returns>The copy.</returns>
    public HistoryEntry With(Operation operation) => Copy(operation, ProcessName);

    /// <summary>Copies the entry with another name for its process.</summary>
    /// <param name="name">The name, such as <c>c3</c>.</param>
    /// <returns>The copy.</returns>
    public HistoryEntry Named(string name) => Copy(Operation, name);

    private HistoryEntry Copy(Operation operation, string name) => new()
    {
        Process = Process,
        ProcessName = name,
        Operation = operation,
        Scheduled = Scheduled,
        Invoked = Invoked,
        Completed = Completed,
        Outcome = Outcome,
        Result = Result,
        Reason = Reason,
        IsUntold = IsUntold,
        Line = Line,
    };

    public override string ToString() => $"{Who}: {Operation} -> {Answer}";
}
