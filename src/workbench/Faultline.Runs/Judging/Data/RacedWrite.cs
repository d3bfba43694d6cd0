using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Judging.Data;

/// <summary>One of two requests that have overlapped.</summary>
/// <param name="Step">What was sent.</param>
/// <param name="Reply">What it has got.</param>
/// <param name="IsAcknowledged">Whether it is a write, and that reply says that it has worked.</param>
internal sealed record Rival(Step Step, Reply Reply, bool IsAcknowledged);

/// <summary>
/// Two requests that have overlapped. Their statuses and their data must equal those of a serial order.
/// </summary>
/// <param name="Write">The write that is checked.</param>
/// <param name="First">The request that was held.</param>
/// <param name="Second">The one that came in between.</param>
/// <param name="Verdict">How the data differs from the orders that have each acknowledged request.</param>
internal sealed record RacedWrite(WriteFacts Write, Rival First, Rival Second, DataVerdict Verdict) : ScriptEvidence
{
    /// <summary>Gets whether both are the same request, with the same values.</summary>
    public bool AreEqual { get; init; }

    /// <summary>Gets whether other requests came before them, to use up a stock.</summary>
    public bool HasLead { get; init; }

    /// <summary>Gets the time for which the first was held before the second began.</summary>
    public TimeSpan Pause { get; init; }

    /// <summary>
    /// Gets the reply to the second if both were acknowledged, and no serial order has two successes.
    /// </summary>
    public Reply? SerialRefusal { get; init; }

    /// <summary>
    /// Gets the likely fix that the kind of experiment implies; null to choose one by the difference.
    /// </summary>
    public string? Advice { get; init; }

    /// <summary>Gets whether a call was made again, as after a conditional write that has missed.</summary>
    public bool HasRepeatedCall { get; init; }

    /// <summary>Gets the columns that get no new value from any request of a serial order.</summary>
    public IReadOnlySet<Column> ConstantColumns { get; init; } = new HashSet<Column>();

    /// <summary>Gets whether the two requests come from different accounts.</summary>
    public bool AreOfTwoUsers { get; init; }

    private IEnumerable<Rival> Writes => new[] { First, Second }.Where(static rival => !rival.Step.IsRead);

    private string Contrast => SerialRefusal switch
    {
        null => "",
        { IsSuccess: false } reply => $". One after the other, the second gets {Page.OutcomeOf(reply)}",
        { IsRedirected: true, IsHtml: false } => ". One after the other, the second is redirected",
        _ => ". One after the other, the second is refused",
    };

    public override ScriptResult Judge()
    {
        var events = Describe();
        if (Verdict.LooksRight && SerialRefusal is not null && AreExclusive())
            return Write.Accuse(Verdict, DataBug.Race, events + Contrast, Advice ?? Advise(), isAcknowledged: true);
        if (WriteFacts.Excuse(Verdict, events) is { } excused) return excused;
        if (Writes.Any(static rival => rival.Reply.IsFailure))
            return WriteFacts.Note(
                Verdict, events, "a request has failed, and the experiments with faults check its retry");
        if (Verdict.Visible.All(CountsCollisions))
            return WriteFacts.Note(
                Verdict, events, "one request has collided with the other, and this value only counts that");

        var sentence = $"{events}, and then {WriteFacts.Clearest(Verdict)}{Contrast}";
        var isAcknowledged = Writes.All(static rival => rival.IsAcknowledged);
        return Write.Accuse(Verdict, DataBug.Race, sentence, Advice ?? Advise(), isAcknowledged);
    }

    private static IEnumerable<string> IdsIn(Reply reply) =>
        JsonText.Leaves(reply.Body).Where(static leaf => leaf.Path == "$.id").Select(static leaf => leaf.Value);

    /// <summary>A request has tried again or was refused, and a number that no request changes counts that.</summary>
    private bool CountsCollisions(DataChange change)
    {
        if (change.Column is not { } column || !ConstantColumns.Contains(column)) return false;
        var hasCollided = HasRepeatedCall || Writes.Any(static rival => !rival.IsAcknowledged);
        var excess = DataColumns.NumberIn(change.Actual) - DataColumns.NumberIn(change.Expected);
        return hasCollided && excess == 1;
    }

    /// <summary>Two equal requests that both get the same success, and leave the data of one, harm nobody.</summary>
    private bool AreExclusive()
    {
        if (First.Step.IsDeletion || Second.Step.IsDeletion) return false;
        if (Verdict.Nearest.Replies[^1] is { Status: 404 or 429 } or { IsFailure: true } or { IsRedirected: true })
            return false;
        if (!AreEqual) return true;
        return Verdict.InRows.Any(static change => !change.View.IsOnTheSide)
            || !IdsIn(First.Reply).SequenceEqual(IdsIn(Second.Reply));
    }

    /// <summary>Says what has happened, as the beginning of a sentence.</summary>
    public string Describe()
    {
        var difference = AreOfTwoUsers ? " of different users" : AreEqual ? "" : " with different values";
        var requests = First.Step.Key == Second.Step.Key
            ? $"two `{First.Step.Operation}`{difference}"
            : $"`{First.Step.Operation}` and `{Second.Step.Operation}`";
        var statuses = FailedOverlap.OutcomesOf(First.Reply, Second.Reply);
        var timing =
            Pause > TimeSpan.Zero ? $", of which the first stalls for {Pause.TotalMinutes} minutes," : " at once";
        return $"{requests}{timing} {statuses}";
    }

    private string Advise()
    {
        if (Verdict.Visible.Any(static change => change.View.IsOfCallee))
            return "claim the work with one conditional write before the call, and give the call an idempotency key";
        if (First.Step.IsDeletion)
        {
            return AreEqual
                ? "go on only if the deletion has really removed something"
                : "lock the parent of both objects before the check";
        }

        if (Second.Step.IsDeletion)
            return "lock the object, or add a foreign key, so that it cannot be deleted in between";
        if (Write.UsesSqlite)
            return "read and write in one transaction that begins with BEGIN IMMEDIATE, or in one statement";
        var hasExtraRow = Verdict.InRows is [var row, ..]
            ? row.Surplus > 0
            : Verdict.Visible.Any(static change => change.Surplus > 0);
        if (!Write.UsesSql)
        {
            return hasExtraRow && !HasLead && Write.Order is { ReadsThenInserts: true, ReadsThenUpdates: false }
                ? "add a unique index, and insert with an upsert"
                : "make the read and the write one atomic step: a conditional write, a script, "
                    + "or a lock that all replicas share";
        }

        if (First.Step.Key != Second.Step.Key && Write.Order is { OnlyInserts: true, ReadsThenWrites: true })
            return "in both requests, lock the parent row before the check (SELECT … FOR UPDATE)";
        var isExclusive = SerialRefusal is not null && !HasLead;

        // A request that checks and changes one row has that row to lock, whatever else it inserts.
        var (updates, inserts) = (Write.Order.ReadsThenUpdates, Write.Order.ReadsThenInserts);
        var checksBeforeInsert = updates ? isExclusive && inserts && !Write.Order.UpdatesFirst : inserts || isExclusive;
        if (hasExtraRow && checksBeforeInsert && !HasLead)
            return "add a unique constraint, or lock the parent row before the check";
        return Write.Order.ReadsThenWrites
            ? "lock the row when reading it (SELECT … FOR UPDATE), or put the check and the change into one UPDATE"
            : "";
    }
}
