using Faultline.Programs.Sessions;

namespace Faultline.Workbench.Experiments.Predicting;

/// <summary>What a call does with a table.</summary>
internal enum AccessKind
{
    Read,
    Insert,
    Update,
    Delete,
}

/// <summary>Whether two accesses have a row in common.</summary>
internal enum Meeting
{
    Never,
    Perhaps,
    Surely,
}

/// <summary>What one call does with one table, collection or key.</summary>
internal sealed record Access(MadeCall Call, string Table, AccessKind Kind)
{
    /// <summary>Gets the values that select its rows, or those of the row that it inserts.</summary>
    public IReadOnlyList<(string Column, string Value)> Keys { get; init; } = [];

    /// <summary>Gets the columns to which it gives a value that the application has chosen.</summary>
    public IReadOnlyList<string> Assigned { get; init; } = [];

    /// <summary>Gets the columns that the database computes from their old values, as in <c>n = n + 1</c>.</summary>
    public IReadOnlyList<string> Relative { get; init; } = [];

    /// <summary>Gets the columns that the database computes by a query, such as a count.</summary>
    public IReadOnlyList<string> Derived { get; init; } = [];

    /// <summary>Gets whether it is a read that locks its rows until its transaction ends.</summary>
    public bool Locks => Call.LocksRows;

    /// <summary>Gets whether it is an insertion that copes with an existing row.</summary>
    public bool IsUpsert { get; init; }

    /// <summary>Gets whether it does more if it is executed twice.</summary>
    public bool Adds => Relative.Count > 0 || (Kind == AccessKind.Insert && !IsUpsert);

    public Meeting Meets(Access other)
    {
        if (Table != other.Table) return Meeting.Never;
        var meeting = Meeting.Perhaps;
        foreach (var own in Keys.GroupBy(static key => key.Column))
        {
            if (!other.Keys.Any(key => key.Column == own.Key)) continue;
            if (!own.Any(other.Keys.Contains)) return Meeting.Never;
            meeting = Meeting.Surely;
        }

        return meeting;
    }
}
