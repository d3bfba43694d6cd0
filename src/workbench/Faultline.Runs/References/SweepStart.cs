using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Databases;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.References;

/// <summary>Begins sweeps. For the state after the workload, it installs the logs of the databases only once.</summary>
/// <remarks>Several threads can use it.</remarks>
internal sealed class SweepStart
{
    private readonly WorkloadWalk _walk;
    private readonly Branches _branches;
    private readonly SideEffects _effects;
    private readonly Lazy<(Checkpoint? Moment, List<SqlLogin> Logins)> _end;

    public SweepStart(WorkloadWalk walk, Branches branches, SideEffects effects)
    {
        _walk = walk;
        _branches = branches;
        _effects = effects;
        _end = new(PrepareEnd);
    }

    /// <summary>Gets whether a request has changed rows of SQL databases, and nothing else that shows.</summary>
    public bool MaySuit(RequestTrace trace) => WorksOnlyInRows(trace) && _effects.AreRoutine(trace.Files);

    /// <summary>Gets whether, besides that, those databases can log their rows.</summary>
    public bool Suit(RequestTrace trace) => MaySuit(trace) && Follow(trace);

    /// <summary>Gets whether the logs have all that the calls of a request change. Its files cost a restore.</summary>
    public bool Follow(RequestTrace trace) => WorksOnlyInRows(trace) && _effects.WorkOf(trace).TrueForAll(
        call => _end.Value.Logins.Exists(login => DatabaseOf(login.Sample) == DatabaseOf(call)));

    /// <summary>Begins one in the state before a step.</summary>
    public Sweep Begin(Step step) => new(() => Restore(step));

    private static (NodeId, string) DatabaseOf(MadeCall call) => (call.Point.Callee, call.Login!.Database);

    private static bool Install(Session session, SqlLogin login)
    {
        using var connection = SqlConnection.Open(session, login);
        return connection is not null && RowLog.Of(connection)?.Install() == true;
    }

    /// <summary>A statement that writes and has no table changes the schema, or notifies a listener.</summary>
    private static bool IsOfRows(MadeCall call) =>
        call is { IsSql: true, Login: not null } && (call.Access != DataAccess.Writes || call.Tables.Count > 0);

    private bool WorksOnlyInRows(RequestTrace trace) =>
        _effects.WorkOf(trace) is [_, ..] work && work.TrueForAll(IsOfRows);

    private SweptRun Restore(Step step)
    {
        var (moment, logins) = _end.Value;
        var resumed = _walk.IsAtEnd(step) ? _branches.Resume(moment) : null;
        var branch = resumed ?? _walk.Open(step);
        return branch.Run.OrDispose(() => new SweptRun(branch, logins.ConvertAll(OpenLog), _effects));

        RowLog? OpenLog(SqlLogin login)
        {
            var isInstalled = resumed is not null || Install(branch.Session, login);
            return isInstalled && SqlConnection.Open(branch.Session, login) is { } open ? RowLog.Of(open) : null;
        }
    }

    private (Checkpoint?, List<SqlLogin>) PrepareEnd()
    {
        var samples = _walk.Sent.SelectMany(static sent => sent.Calls)
            .Where(static call => call is { IsSql: true, Login: not null }).DistinctBy(DatabaseOf).ToList();
        if (samples.Count == 0) return (null, []);

        using var branch = _walk.Open(null);
        var logins = new List<SqlLogin>();
        foreach (var client in samples.Select(sample => new SqlClient(_branches.Cluster, sample)))
            logins.AddRange(client.Logins.Where(login => Install(branch.Session, login)).Take(1));
        return (branch.Rest(TimeSpan.Zero, saves: logins.Count > 0), logins);
    }
}
