using Faultline.Programs.Sessions;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.References;

/// <summary>Tells the work of an operation from what any request does on the side, by the whole workload.</summary>
/// <param name="walk">The workload.</param>
/// <param name="branches">Knows what the project does without requests.</param>
internal sealed class SideEffects(WorkloadWalk walk, Branches branches)
{
    private const int LeastOperations = 3;

    private IEnumerable<SentStep> Reads =>
        walk.Sent.Where(static sent => sent.Step.IsRead).DistinctBy(static sent => sent.Step.Key);

    /// <summary>Gets the writes that most reads make too, such as the last use of a token.</summary>
    private HashSet<string> Routine => field ??= FindRoutine();

    /// <summary>Gets the files that change without any write, such as logs and sessions.</summary>
    private HashSet<NodeFile> RoutineFiles => field ??= FindRoutineFiles();

    private HashSet<string> SideTables => field ??= FindSideTables();

    /// <summary>Gets whether a call is a write that neither an idle project nor nearly any request makes.</summary>
    public bool IsWork(MadeCall call) => call.IsWrite() && !branches.Idle.Has(call) && !Routine.Contains(call.Name);

    /// <summary>Gets whether many operations append to a table after their own work.</summary>
    public bool IsSideTable(string table) => SideTables.Contains(table);

    /// <summary>Gets the calls by which a request has done its work.</summary>
    public List<MadeCall> WorkOf(RequestTrace trace) => [.. trace.Calls.Where(IsWork)];

    /// <summary>Gets whether some files change without any write too.</summary>
    public bool AreRoutine(IEnumerable<NodeFile> files) => files.All(RoutineFiles.Contains);

    private HashSet<string> FindRoutine()
    {
        var reads = walk.Sent.Where(static sent => sent.Step.IsRead && sent.Calls.Count > 0)
            .DistinctBy(static sent => sent.Step.Key).ToList();
        return
        [
            .. reads.SelectMany(static sent => sent.Calls.Select(static call => call.Name).Distinct())
                .CountBy(static name => name)
                .Where(name => name.Value >= LeastOperations && 2 * name.Value > reads.Count)
                .Select(static name => name.Key),
        ];
    }

    /// <summary>One read may only have met the late work of the write before it.</summary>
    private HashSet<NodeFile> FindRoutineFiles()
    {
        var least = Math.Min(LeastOperations, Reads.Count());
        var counts = Reads.SelectMany(static sent => sent.ChangedFiles).CountBy(static file => file);
        return [.. counts.Where(file => file.Value >= least).Select(static file => file.Key), .. branches.Idle.Files];
    }

    private HashSet<string> FindSideTables()
    {
        var writes = walk.Sent.Where(static sent => !sent.Step.IsRead).DistinctBy(static sent => sent.Step.Key)
            .Select(sent => sent.Calls.Where(call => call.IsSql && IsWork(call)).ToList());
        return
        [
            .. writes.SelectMany(static calls => calls.Where(call => call.SubjectOf() != calls[0].SubjectOf())
                    .Where(static call => call.Name.StartsWith("INSERT", StringComparison.Ordinal))
                    .Select(CallEffects.SubjectOf).OfType<string>().Distinct())
                .CountBy(static table => table).Where(static table => table.Value >= LeastOperations)
                .Select(static table => table.Key),
        ];
    }
}
