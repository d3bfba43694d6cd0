using System.Text.Json;
using Faultline.Model.Operations;
using Faultline.Workbench.Cap;
using Faultline.Workbench.Runs;

namespace Faultline.Web.Runs;

/// <summary>What users got for each operation that they wanted.</summary>
/// <remarks>
/// Time counts from the moment at which a user wanted an operation. A client sends one at a time, so during an outage
/// most operations wait unsent, and are answered at once when they are sent at last.
/// </remarks>
internal static class AnswersJson
{
    /// <summary>Writes a row for each operation, in the order in which they were wanted.</summary>
    public static void Write(Utf8JsonWriter output, CompletedRun run)
    {
        // An operation that is open for a moment when the run ends has not failed.
        var lastJudged = run.Report.VirtualTime - ClientAnswer.Patience;
        var sent = ClientAnswer.From(run);
        var onlyGrows = sent.All(static one => one.Entry.Operation is SetAdd or SetRead);
        var lastList = onlyGrows ? sent.LastOrDefault(static one => one.Entry.Result is Elements).Entry : null;
        var rows = sent.Where(one => one.Answered is not null || one.Entry.Scheduled < lastJudged)
            .Select(one => one.Entry == lastList ? RowOfList(one, sent) : RowOf(one))
            .Concat(
                Unsent(run.Report.Wanted, sent).Where(time => time < lastJudged).Select(static time => new Row(time)));
        FramesJson.Write(output, [.. rows.OrderBy(static row => row.Wanted)], static row =>
            [row.Wanted.TotalSeconds, row.Ended?.TotalSeconds ?? -1, row.Client, row.Kind, row.IsAnswered,
                row.What, row.Value]);
    }

    /// <summary>What a store has said to a read.</summary>
    public static string Said(KvResult result) => result.Applied ? result.Value ?? "nothing" : "error";

    private static Row RowOf(ClientAnswer answer)
    {
        var entry = answer.Entry;
        var (what, value) = (entry.Operation, entry.Result) switch
        {
            (KvPut put, _) => ("write", put.Value),
            (KvGet, var result) => ("read", result is KvResult read ? Said(read) : null),
            (SetAdd add, _) => ("add", add.Value),
            (_, GeneratedId generated) => ("id", generated.Id),
            _ => ((string?)null, (string?)null),
        };
        var kind = answer.Kind == AnswerKind.Outdated ? "old"
            : answer.Kind == AnswerKind.Good && answer.Answered - entry.Scheduled <= ClientAnswer.Patience ? "ok"
            : "none";
        return new Row(entry.Scheduled, answer.Answered, answer.Client.ToString(), kind, entry.IsAnswered, what, value);
    }

    /// <summary>The last read of a set says how many of the values that were confirmed before it are missing.</summary>
    private static Row RowOfList(ClientAnswer read, IEnumerable<ClientAnswer> all)
    {
        string[] confirmed =
        [
            .. all.Where(one => one.Entry.Outcome == OperationOutcome.Ok && one.Answered <= read.Asked)
                .Select(static one => one.Entry.Operation).OfType<SetAdd>().Select(static add => add.Value),
        ];
        var missing = confirmed.Except(((Elements)read.Entry.Result!).Values).Count();
        var row = RowOf(read) with
        {
            What = "list",
            Value = FormattableString.Invariant($"{missing} of {confirmed.Length}"),
        };
        return missing > 0 ? row with { Kind = "old" } : row;
    }

    /// <summary>The times of the operations that still waited for their client when the run ended.</summary>
    private static IEnumerable<TimeSpan> Unsent(IEnumerable<TimeSpan> wanted, IEnumerable<ClientAnswer> sent)
    {
        var counts = sent.CountBy(static one => one.Entry.Scheduled).ToDictionary();
        return wanted.CountBy(static time => time).SelectMany(
            one => Enumerable.Repeat(one.Key, Math.Max(0, one.Value - counts.GetValueOrDefault(one.Key))));
    }

    private sealed record Row(
        TimeSpan Wanted, TimeSpan? Ended = null, string Client = "", string Kind = "none", bool IsAnswered = false,
        string? What = null, string? Value = null);
}
