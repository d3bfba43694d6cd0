using Faultline.Model.Operations;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Tracing;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Traces;

/// <summary>Explains a wrong answer: who gave it, what it contradicts, and which faults caused it.</summary>
public static class FailureCause
{
    private const int MaxNamed = 3;

    /// <summary>Explains the first wrong read of a key.</summary>
    /// <param name="report">
    /// The report of the run, with its recorded moments (<see cref="RunReport.Trace"/>) and its <see cref="RunReport.Cause"/>. Without a
    /// cause, the text says only which faults were active.
    /// </param>
    /// <returns>The explanation; null if no guarantee failed, or if neither a read nor a cause explains it.</returns>
    public static string? Of(RunReport report)
    {
        ArgumentNullException.ThrowIfNull(report);
        if (WrongRead.In(report) is not { } wrong) return OfAnyFailure(report);
        var (key, read) = (wrong.Key, wrong.Read);
        var server = ServerOf(report.Trace, read);
        var answer = (KvResult)read.Result! switch
        {
            { Applied: false } result => $"answered \"{result}\"",
            { Value: null } => "answered that it has no value",
            { Value: var found } => $"answered {new KvResult(true, found)}",
        };
        var text = $"{server ?? "The system"} was asked for {key} at {TimeOf(read)} and {answer}";
        var missed = new KeyHistory(report.History.Entries.Where(entry => entry.Operation is KvOperation operation && operation.Key == key))
            .Replacement(read);
        if (missed is null)
        {
            text += $", which contradicts earlier results ({wrong.Guarantee}).";
        }
        else
        {
            var writer = ServerOf(report.Trace, missed);
            var acknowledged = writer is null || writer == server ? "" : $", which {writer} had acknowledged";
            text += $". But {ChangeOf(missed)} at {TimeOf(missed)}{acknowledged}.";
        }

        return report.Cause is { } cause
            ? $"{text} {Sentence(cause)}"
            : text + Meanwhile(report.Faults, (missed ?? read).Invoked.Time, read.Completed.Time);
    }

    /// <summary>Tells a failure from its beginning: what went wrong, and then its cause.</summary>
    /// <param name="report">The report of the run, as for <see cref="Of"/>.</param>
    /// <returns>The story; null if no guarantee failed.</returns>
    public static string? Story(RunReport report)
    {
        const int longest = 400;
        var cause = Of(report);
        if (report.FirstFailure() is not { } failed || WrongRead.In(report) is not null) return cause;
        if (Harm.In(failed.Result) is not null) return cause;
        var detail = Printable.Line(failed.Result.Detail).TrimEnd('.');
        var end = detail.Length > longest ? "…" : detail is [.., '!' or '?'] ? "" : ".";
        return $"What went wrong: {detail[..Math.Min(longest, detail.Length)]}{end} {cause}".TrimEnd();
    }

    /// <summary>Says which faults caused a wrong answer.</summary>
    /// <param name="cause">The faults, and their role.</param>
    /// <returns>The last part of the explanation, which begins with <c>Cause:</c> if there is one.</returns>
    public static string Sentence(FaultCause cause) => cause switch
    {
        { Role: FaultRole.NotNeeded } => "This happens without faults too.",
        { Role: FaultRole.PartOfCause, Faults: [var fault] } =>
            $"Without {Name(fault)}, the result is correct. Other faults may play a part too.",
        { Role: FaultRole.EachEnough } =>
            $"Cause: {string.Join("; or ", cause.Faults.Select(Name))}. Each of them is enough; without them, {Outcome(cause)}.",
        { Role: FaultRole.Joint } =>
            $"Cause: {string.Join("; and ", cause.Faults.Select(Name))}. Only together did they break the guarantee.",
        { Faults: [var fault] } => $"Cause: {Name(fault)}. Without it, {Outcome(cause)}.",
        _ => $"Cause: {string.Join("; and ", cause.Faults.Select(Name))}. If one of them is missing, {Outcome(cause)}.",
    };

    private static string Outcome(FaultCause cause) => cause.IsOfAnswer ? "the result is correct" : "the run holds";

    /// <summary>
    /// Tells a failure that is no wrong read of a key: what was confirmed and missed, and the faults.
    /// </summary>
    private static string? OfAnyFailure(RunReport report)
    {
        const int longest = 80;
        var failed = report.FirstFailure();
        var cause = report.Cause is null ? null : Sentence(report.Cause);
        if (failed is null || Harm.In(failed.Result) is not var (change, read)) return cause;
        var result = read.Answer.Length > longest ? "a result that contradicts this" : read.Answer;
        var text = $"{ServerOf(report.Trace, change) ?? "The system"} acknowledged \"{change.Operation}\" to "
            + $"{change.Who} at {TimeOf(change)}. At {TimeOf(read)}, {ServerOf(report.Trace, read) ?? "the system"} "
            + $"responded to a read by {read.Who} with {result}.";
        return cause is null
            ? text + Meanwhile(report.Faults, change.Invoked.Time, read.Completed.Time)
            : $"{text} {cause}";
    }

    /// <summary>Says what was seen, where nothing was proven: the faults that were active between two moments.</summary>
    private static string Meanwhile(IReadOnlyList<FaultReport> faults, TimeSpan from, TimeSpan to)
    {
        FaultReport[] active = [.. faults.Where(fault => !fault.IsInert && fault.Start <= to && fault.End >= from)];
        if (active.Length == 0) return "";
        var more = active.Length > MaxNamed ? FormattableString.Invariant($"; and {active.Length - MaxNamed:N0} more") : "";
        return $" Active faults in that time: {string.Join("; ", active.Take(MaxNamed).Select(Name))}{more}. "
            + "Whether they caused it is unknown.";
    }

    private static string Name(FaultReport fault) =>
        $"{fault.Kind} of {TimeWords.Rounded(fault.Where)} from {TimeOf(fault.Start)} to {TimeOf(fault.End)}";

    private static string ChangeOf(HistoryEntry write) => write.Operation switch
    {
        KvPut put => $"{put.Key} had been set to {new KvResult(true, put.Value)}",
        KvCas cas => $"{cas.Key} had been set to {new KvResult(true, cas.Value)}",
        var other => $"{((KvOperation)other).Key} had been deleted",
    };

    /// <summary>Finds the node that sent the response to an operation.</summary>
    /// <param name="trace">The recorded steps of the run; null if there are none.</param>
    /// <param name="entry">The operation.</param>
    /// <returns>The name of the node; null if the response was not recorded.</returns>
    public static string? ServerOf(RunTrace? trace, HistoryEntry entry)
    {
        if (trace?.Operations.FirstOrDefault(operation => operation.Index == entry.Invoked.Index) is not { } operation) return null;
        var answer = operation.Items.Select(place => trace.Items[place])
            .Where(item => item.Kind == TraceItemKind.Message && item.Peer == operation.Line && item.End <= operation.End)
            .MaxBy(static item => item.End);
        return answer is null ? null : trace.Lines[answer.Line];
    }

    private static string TimeOf(HistoryEntry entry) => TimeOf(entry.Completed.Time);

    private static string TimeOf(TimeSpan time) => Duration.Format(TimeSpan.FromMilliseconds(Math.Floor(time.TotalMilliseconds)));
}
