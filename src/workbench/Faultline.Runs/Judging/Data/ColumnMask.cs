using System.Collections.Immutable;

namespace Faultline.Workbench.Judging.Data;

/// <summary>What references have shown about a column that differs between them.</summary>
/// <remarks>Values that they agree on stay visible, so a column of counts and times loses only its times.</remarks>
/// <param name="Reason">The first measurement in which it has differed.</param>
internal sealed record ColumnMask(MaskReason Reason)
{
    /// <summary>Gets whether two equal values are a duplicate. Two equal times are not.</summary>
    public bool ShowsDuplicates { get; init; } = true;

    /// <summary>Gets whether a new value can equal an earlier one without any fault.</summary>
    public bool Recurs { get; init; }

    /// <summary>Gets whether the field can be absent, like the count of a state in which no job is.</summary>
    public bool IsOptional { get; init; }

    /// <summary>Gets whether it changes without any request, so that an old value is as passing as a new one.</summary>
    public bool ChangesByItself { get; init; }

    /// <summary>Gets whether no value says anything, as with a counter of views.</summary>
    public bool HidesAll { get; init; }

    /// <summary>Gets whether it is compared by its total, whichever records have the values.</summary>
    public bool ShowsOnlyTotal { get; init; }

    /// <summary>Gets the only values that it hides; null if it hides any new one.</summary>
    public ImmutableHashSet<string>? Alternatives { get; init; }

    private ImmutableHashSet<string> Steady { get; init; } = [];

    private ImmutableHashSet<string> Unsteady { get; init; } = [];

    /// <summary>Adds what two references that did the same have in the column.</summary>
    public ColumnMask With(IReadOnlyDictionary<string, int> first, IReadOnlyDictionary<string, int> second)
    {
        var values = first.Keys.Union(second.Keys).ToLookup(
            value => first.GetValueOrDefault(value) == second.GetValueOrDefault(value));
        return this with { Steady = Steady.Union(values[true]), Unsteady = Unsteady.Union(values[false]) };
    }

    /// <summary>Gets whether a value is compared as it is.</summary>
    /// <param name="value">The value.</param>
    /// <param name="isOld">Whether the column has had it before the operation.</param>
    public bool Keeps(string value, bool isOld)
    {
        if (HidesAll || Unsteady.Contains(value)) return false;
        if (value == DataRecord.Null) return true;
        if (Alternatives is not null) return !Alternatives.Contains(value);
        if (Recurs) return false;
        return (isOld && !ChangesByItself) || Steady.Contains(value);
    }
}
