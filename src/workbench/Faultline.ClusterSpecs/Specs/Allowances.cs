using Faultline.Programs;

namespace Faultline.Workbench.Specs;

/// <summary>
/// The problems that the key <c>allow</c> of a file accepts, or that <c>undecided</c> does not blame on the system.
/// </summary>
/// <param name="names">Their names.</param>
internal sealed class Allowances(IReadOnlyList<string> names)
{
    public const string Signals = "signals", Panics = "panics", Exits = "exits", DiskCrashes = "disk-crashes";
    public const string EndlessClients = "endless-clients", NoRecovery = "no-recovery", NoSuccess = "no-success";
    public const string BadLines = "bad-lines", FailedStart = "failed-start", IdleFaults = "idle-faults";
    public const string Unreached = "unreached", Duplicates = "duplicates", Sanitizers = "sanitizers";
    public const string OomKills = "oom-kills", NeedsRestart = "needs-restart";

    /// <summary>The names of the problems that break a run.</summary>
    public static readonly string[] Findings =
        [Signals, Panics, Sanitizers, Exits, OomKills, DiskCrashes, EndlessClients, NoRecovery];

    /// <summary>All names.</summary>
    public static readonly string[] All =
        [.. Findings, NeedsRestart, Duplicates, NoSuccess, BadLines, FailedStart, IdleFaults, Unreached];

    /// <summary>Gets the crashes that are findings.</summary>
    public CrashKinds Forbidden => (Has(Signals) ? 0 : CrashKinds.Signal) | (Has(Panics) ? 0 : CrashKinds.Panic)
        | (Has(Exits) ? 0 : CrashKinds.Exit) | (Has(DiskCrashes) ? 0 : CrashKinds.AfterDiskError)
        | (Has(Sanitizers) ? 0 : CrashKinds.Report) | (Has(OomKills) ? 0 : CrashKinds.OutOfMemory);

    /// <summary>Gets the end of a message that says how to accept a trouble.</summary>
    public static string Hint(string name) => $" (`allow: {name}` accepts this)";

    /// <summary>Gets the name that accepts a crash.</summary>
    public static string NameOf(CrashKinds crash) =>
        crash.HasFlag(CrashKinds.AfterDiskError) ? DiskCrashes
        : crash == CrashKinds.Signal ? Signals
        : crash == CrashKinds.Panic ? Panics
        : crash == CrashKinds.Report ? Sanitizers
        : crash == CrashKinds.OutOfMemory ? OomKills
        : Exits;

    public bool Has(string? name) => names.Contains(name);
}
