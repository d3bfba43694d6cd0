namespace Faultline.Workbench.Judging.Data;

/// <summary>A request with an <c>Idempotency-Key</c> must not do its work again when it is repeated.</summary>
internal static class KeyedRequest
{
    /// <summary>Gets whether a header is the one by which HTTP marks a repetition.</summary>
    public static bool IsKey((string Name, string Value) header) =>
        header.Name.EndsWith("Idempotency-Key", StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Gets whether the service recognizes the repetition, and still does part of the work again. Then the reference
    /// "twice" is itself wrong. A service that ignores the key has promised nothing.
    /// </summary>
    public static bool IsHalfRepeated(DataJudge judge, SerialRun never, SerialRun once, SerialRun twice)
    {
        if (twice.Replies is not [var reply, var again] || (reply.Status, reply.Body) != (again.Status, again.Body))
            return false;

        var (none, first, second) = (ColumnsOf(never), ColumnsOf(once), ColumnsOf(twice));
        var isRecognized = first.All.Any(IsAddedOnlyByFirst);
        return isRecognized && (first.All.Any(IsMovedByBoth) || CallsAgain());

        DataColumns ColumnsOf(SerialRun run) => new(judge.RecordsOf(run.Data).Where(
            static record => record.View is { Kind: not ViewKind.Table, IsOnTheSide: false }));

        bool IsAddedOnlyByFirst(Column column) =>
            first.SizeOf(column) > none.SizeOf(column) && second.SizeOf(column) == first.SizeOf(column);

        bool IsMovedByBoth(Column column) => second.SizeOf(column) == none.SizeOf(column)
            && first.SumOf(column) - none.SumOf(column) is { } step and not 0
            && second.SumOf(column) - first.SumOf(column) == step;

        bool CallsAgain() => judge.Judge(twice.Data, [once]).Visible.Any(
            static change => change is { View: { Kind: ViewKind.Outside, IsMail: false }, Surplus: > 0 });
    }
}
