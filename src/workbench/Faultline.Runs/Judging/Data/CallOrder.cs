using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;

namespace Faultline.Workbench.Judging.Data;

/// <summary>What the order of its calls says about a request. The likely fix of a race follows from it.</summary>
/// <param name="Calls">Its calls when it is sent alone.</param>
internal sealed record CallOrder(IReadOnlyList<MadeCall> Calls)
{
    public static CallOrder Unknown { get; } = new([]);

    /// <summary>Gets whether it reads a table without a lock, and then changes rows of it.</summary>
    public bool ReadsThenUpdates => Follows(IsPlainRead, IsChange);

    /// <summary>Gets whether it reads a table without a lock, and then inserts into it.</summary>
    public bool ReadsThenInserts => Follows(IsPlainRead, IsInsert);

    /// <summary>Gets whether its first write changes existing rows.</summary>
    public bool UpdatesFirst => Calls.FirstOrDefault(CallEffects.IsWrite) is { } first && IsChange(first);

    /// <summary>Gets whether all its writes add rows, so that it changes none that it could lock.</summary>
    public bool OnlyInserts => !Calls.Any(IsChange);

    /// <summary>Gets whether any read comes before its last write.</summary>
    public bool ReadsThenWrites =>
        Calls.SkipWhile(static call => call.IsWrite() || call.SubjectOf() is null).Any(CallEffects.IsWrite);

    /// <summary>Gets the second call by which a transaction locks existing rows; null if none has two.</summary>
    public MadeCall? SecondLock => Transactions.Select(static calls => calls.Where(Locks).ElementAtOrDefault(1))
        .OfType<MadeCall>().FirstOrDefault();

    /// <summary>
    /// Gets the call that locks a row exclusively after an insert, whose foreign key may have taken a shared lock on
    /// it; null for none. In PostgreSQL, an update gets along with that lock.
    /// </summary>
    public MadeCall? Upgrade => Transactions
        .SelectMany(static calls => calls.SkipWhile(static call => !IsInsert(call)))
        .FirstOrDefault(static call => IsLockingRead(call) || (IsChange(call) && call.Protocol == ProtocolNames.MySql));

    /// <summary>Gets the tables in which it locks rows, in the order of their first locks.</summary>
    public List<string> LockedTables =>
    [
        .. Transactions.SelectMany(static calls => calls.Where(Locks)).Select(CallEffects.SubjectOf).OfType<string>()
            .Distinct(),
    ];

    private IEnumerable<IEnumerable<MadeCall>> Transactions => Calls
        .Where(static call => call is { IsSql: true, Transaction: not null }).GroupBy(static call => call.Transaction);

    private static bool IsInsert(MadeCall call) => call.Name.StartsWith("INSERT", StringComparison.OrdinalIgnoreCase);

    private static bool IsChange(MadeCall call) => call.Access == DataAccess.Writes && !IsInsert(call);

    private static bool IsLockingRead(MadeCall call) => call.LocksRows;

    private static bool IsPlainRead(MadeCall call) => !call.IsWrite() && !IsLockingRead(call);

    private static bool Locks(MadeCall call) => IsChange(call) || IsLockingRead(call);

    private bool Follows(Func<MadeCall, bool> isFirst, Func<MadeCall, bool> isSecond)
    {
        var subjects = new HashSet<string>();
        foreach (var call in Calls)
        {
            if (call.SubjectOf() is not { } subject) continue;
            if (isSecond(call) && subjects.Contains(subject)) return true;
            if (isFirst(call)) subjects.Add(subject);
        }

        return false;
    }
}
