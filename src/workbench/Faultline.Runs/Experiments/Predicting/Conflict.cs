using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Predicting;

/// <summary>How another operation can get in the way of a write.</summary>
/// <param name="Partner">The other operation.</param>
/// <param name="Strength">How directly its writes meet what the write has read or written; 0 if they do not.</param>
/// <param name="SharedObjects">The number of objects that both requests name.</param>
/// <param name="Size">The number of its writes. A small operation is nearer to its object than a large one.</param>
internal sealed record Conflict(Step Partner, int Strength, int SharedObjects, int Size)
{
    private const int OfCheck = 1, OfRow = 2;

    /// <summary>Gets whether an overlap of the two is worth an experiment.</summary>
    public bool IsPossible => Strength > 0;

    public static Conflict Between(Step step, OperationModel own, Step partner, OperationModel other)
    {
        var namesSame = NamesObjectOf(step, partner);
        var shared = step.Objects.Intersect(partner.Objects).Count() + (namesSame ? 1 : 0);
        var strength = partner.IsDeletion && namesSame ? 1 : 0;
        foreach (var change in other.Writes.Where(change => !partner.IsDeletion || Removes(change, other)))
        {
            foreach (var write in own.Writes.Where(write => partner.IsDeletion || Overwrites(write, change)))
                strength = Math.Max(strength, StrengthOf(OfRow, write.Meets(change)));

            // A deletion takes away any object that the write has looked up.
            var reads = partner.IsDeletion && namesSame ? own.Accesses : own.Checks;
            foreach (var read in reads.Where(read => partner.IsDeletion || MayChange(change, read)))
                strength = Math.Max(strength, StrengthOf(OfCheck, read.Meets(change)));
        }

        if (ChecksEachOther(own, other) || LocksCrosswise(own, other)) strength = Math.Max(strength, OfRow + OfCheck);

        // The calls to SQLite and to files name no rows, so only the requests tell what they have in common.
        if (own.IsLocal && !partner.IsDeletion && shared > 0) strength = Math.Max(strength, OfCheck);
        return new Conflict(partner, strength, shared, other.Writes.Count);

        // Two requests that name one object probably meet in its row, even if they select it by other columns.
        int StrengthOf(int kind, Meeting meeting) => meeting switch
        {
            Meeting.Never => 0,
            Meeting.Perhaps when partner.IsDeletion && !namesSame => 0,
            Meeting.Perhaps when shared == 0 => kind,
            _ => OfRow + kind,
        };
    }

    /// <summary>
    /// Puts the strongest first. Among equals, a writer that a sweep can undo comes before one that needs restores.
    /// </summary>
    public static IEnumerable<Conflict> Rank(IEnumerable<Conflict> conflicts, Func<Step, bool> isDear) => conflicts
        .OrderByDescending(static conflict => conflict.Strength)
        .ThenBy(conflict => !conflict.Partner.IsDeletion && isDear(conflict.Partner))
        .ThenByDescending(static conflict => conflict.SharedObjects)
        .ThenBy(conflict => (isDear(conflict.Partner), conflict.Size));

    /// <summary>Gets whether a request names all objects that another names, or lies below it.</summary>
    private static bool NamesObjectOf(Step step, Step other)
    {
        var objects = other.Objects.ToList();
        if (objects.Count > 0 && step.Objects.Contains(objects[^1])) return true;
        var address = other.Url.Split('?')[0].TrimEnd('/');
        if (other.Method != "DELETE") address = address[..Math.Max(0, address.LastIndexOf('/'))];
        return other.IsDeletion && $"{step.Url.Split('?')[0]}/".StartsWith($"{address}/", StringComparison.Ordinal);
    }

    /// <summary>Write skew: each checks a table that only the other writes, as shifts and leaves do.</summary>
    private static bool ChecksEachOther(OperationModel own, OperationModel other)
    {
        return Checks(own, other) && Checks(other, own);

        static bool Checks(OperationModel reader, OperationModel writer) => reader.Checks
            .Where(read => reader.Writes.All(write => write.Table != read.Table))
            .Any(read => writer.Writes.Any(write => read.Meets(write) != Meeting.Never));
    }

    /// <summary>A deadlock: both lock rows of two tables in one transaction, and begin with different ones.</summary>
    private static bool LocksCrosswise(OperationModel own, OperationModel other)
    {
        var (first, second) = (new CallOrder(own.Calls).LockedTables, new CallOrder(other.Calls).LockedTables);
        return !first.Intersect(second).SequenceEqual(second.Intersect(first));
    }

    /// <summary>A deletion may only mark its row. The counters that it corrects are not its object.</summary>
    private static bool Removes(Access change, OperationModel deletion) => change.Kind == AccessKind.Delete
        || (change.Kind == AccessKind.Update && deletion.Writes.All(static write => write.Kind != AccessKind.Delete));

    /// <summary>Two insertions do not collide, and neither do two columns that the database computes.</summary>
    private static bool Overwrites(Access write, Access change) =>
        write.Kind != AccessKind.Insert && change.Kind != AccessKind.Insert
        && !(IsComputed(write) && IsComputed(change));

    private static bool MayChange(Access change, Access read) =>
        change.Kind != AccessKind.Insert || read.Meets(change) == Meeting.Surely;

    private static bool IsComputed(Access update) =>
        update.Assigned.Count == 0 && update.Relative.Count + update.Derived.Count > 0;
}
