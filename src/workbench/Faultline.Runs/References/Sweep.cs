using Faultline.Programs.Sessions;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.References;

/// <summary>Opens the branches of one write by putting the changed rows back. It restores only if it must.</summary>
/// <remarks>
/// That equals a restore only while the write changes nothing but rows, so whatever suggests otherwise spoils the
/// sweep. It goes on then, but what it shows is worthless. Only one thread can use it.
/// </remarks>
/// <param name="restore">Gives a new run in the state before the write.</param>
internal sealed class Sweep(Func<SweptRun> restore) : IDisposable
{
    private const int TooManyRequests = 429;

    /// <summary>Later work belongs to a queue. This is also the longest wait, as after a fault.</summary>
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan Margin = TimeSpan.FromMilliseconds(100);

    private readonly List<SweptRun> _runs = [];

    /// <summary>Gets whether its branches may not behave as restored ones would.</summary>
    public bool IsSpoiled { get; private set; }

    /// <summary>Gets the time without writes after which its write is done; null before the first trace.</summary>
    public TimeSpan? Quiet { get; private set; }

    /// <summary>Gets the columns and tables in which the last comparisons have found a difference.</summary>
    public SortedSet<string> Differences { get; } = new(StringComparer.Ordinal);

    public Branch Open()
    {
        if (_runs.LastOrDefault()?.Reuse() is { } reused) return reused;
        _runs.Add(restore());
        return _runs[^1].Begin();
    }

    /// <summary>Says that no later branch may go on in the run of this one.</summary>
    public void Retire(Branch branch) => RunOf(branch).Retire();

    /// <summary>Takes the first trace of its write, with the full wait.</summary>
    /// <returns>Whether that write can be swept.</returns>
    public bool Admit(OperationStudy study)
    {
        var (sent, rehearsal) = (study.Sent, study.Rehearsal);
        var trace = RequestTrace.Of(sent);
        var work = rehearsal.SideEffects.WorkOf(trace);
        var delay = work.Select(call => call.Time - study.Start - sent.Reply.Duration).Append(TimeSpan.Zero).Max();
        var hasWorker = work.Exists(call => study.IsInBackground(call) && !sent.Servers.Contains(call.Point.Caller));
        IsSpoiled |= !rehearsal.Sweeps.Suit(trace) || hasWorker || delay > Longest;
        Quiet = (1.5 * delay) + Margin;
        return !IsSpoiled;
    }

    /// <summary>Cuts a wait down to what the first trace has needed.</summary>
    public TimeSpan Shorten(TimeSpan wait)
    {
        if (Quiet is not { } quiet || wait <= quiet) return wait;
        return TimeSpan.FromTicks(Math.Clamp(Longest.Ticks, quiet.Ticks, wait.Ticks));
    }

    /// <summary>A limit on the rate of requests is kept outside of rows, and would let experiments pass idly.</summary>
    public void Hear(Reply reply) => IsSpoiled |= reply.Status == TooManyRequests;

    /// <summary>Checks that a reference which was repeated has got the same statuses, and as many rows.</summary>
    public void ExpectAlike(SerialRun first, SerialRun again)
    {
        IsSpoiled |= !OutlineOf(first).SequenceEqual(OutlineOf(again));

        static IEnumerable<string> OutlineOf(SerialRun run) => run.Data.Records
            .Select(static record => $"{record.View.Name} {record.Path}").Order(StringComparer.Ordinal)
            .Concat(run.Replies.Select(static reply => reply.Outcome));
    }

    /// <summary>Gets the versions of rows that have gone and that have come since a branch was opened.</summary>
    public List<DataRecord> ReadRows(Branch branch, Func<string, DataView> viewOf)
    {
        var changes = RunOf(branch).Read();
        IsSpoiled |= changes is null;
        var records = new List<DataRecord>();
        foreach (var (table, values, count) in changes ?? [])
        {
            var fields = table.Columns.Zip(
                values, static (column, value) => new DataField(column.Name, value ?? DataRecord.Null));
            var record = new DataRecord(viewOf(table.Name), count > 0 ? "new" : "old", [.. fields]);
            records.AddRange(Enumerable.Repeat(record, Math.Abs(count)));
        }

        return records;
    }

    public void Dispose() => _runs.ForEach(static run => run.Dispose());

    private SweptRun RunOf(Branch branch) => _runs.FindLast(run => run.Serves(branch))!;
}
