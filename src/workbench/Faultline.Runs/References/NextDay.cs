using Faultline.Simulation.Faults;
using Faultline.Workbench.Judging.Data;

namespace Faultline.Workbench.References;

/// <summary>Lets daily jobs run, which may count again what an experiment has miscounted.</summary>
internal static class NextDay
{
    private static readonly TimeSpan Day = TimeSpan.FromHours(25), ForJobs = TimeSpan.FromMinutes(2);

    /// <summary>Gets whether the wrong values are right a day later.</summary>
    /// <remarks>All services are paused for that day. Their timers then expire, but their polls cost nothing.</remarks>
    public static bool Repairs(DataTrial trial, DataComparison comparison, DataVerdict verdict)
    {
        var session = trial.Session;
        if (session.IsLive) return false;

        var end = session.Now + Day;
        var nodes = trial.Study.Rehearsal.Cluster.Programs.Hosts.Nodes.Where(session.IsUp);
        session.Inject(new PauseFault { Start = session.Now, End = end, Nodes = [.. nodes] });
        while (session.Now < end && !session.HasEnded) session.Wait(end - session.Now);
        session.Wait(ForJobs);

        var data = trial.Look();
        var wrong = verdict.Visible.Select(static change => change.View).ToHashSet();
        var subjects = verdict.Visible.Select(static change => change.Subject).ToHashSet();
        return !session.HasEnded && !data.Failed.Any(wrong.Contains)
            && !comparison.Compare(data, [verdict.Nearest]).Visible.Any(IsStillWrong);

        bool IsStillWrong(DataChange change) =>
            subjects.Contains(change.Subject) || (change.Field is null or "" && wrong.Contains(change.View));
    }
}
