using Faultline.Programs.Exchanges;
using Faultline.Programs.Sessions;

namespace Faultline.Workbench.References;

/// <summary>The moments of a job at which a request can come in between.</summary>
/// <remarks>
/// A call to SQLite can be held only when it has locked the whole database, so that no request could write. The stage
/// before such a call is the middle of the pause before it.
/// </remarks>
/// <param name="study">The operation that starts the job.</param>
internal sealed class JobStages(OperationStudy study)
{
    private const int MaxStages = 3;

    private static readonly TimeSpan ShortestPause = TimeSpan.FromMilliseconds(40);

    private readonly List<MadeCall> _calls = study.JobCalls;

    /// <summary>Lists the job's first call, its first later write, and the calls that make writes durable.</summary>
    public List<CallPoint> List()
    {
        var later = _calls.Skip(1).ToList();
        var remote = later.Where(call => !call.IsLocal && study.Matters(call)).Take(1)
            .Concat(study.Durable.Where(static call => !call.IsLocal));
        var local = later.Where(call => call.IsLocal && PauseBefore(call) >= ShortestPause);
        var chosen = later.Intersect(remote.Concat(local));
        var stages = _calls.Take(1).Concat(chosen).Select(static call => call.Point).ToList();
        return stages.Count > MaxStages ? [.. stages.Take(MaxStages - 1), stages[^1]] : stages;
    }

    /// <summary>Waits for a stage of the job of a request that is sent now.</summary>
    public ICallTrap Hold(Session session, CallPoint stage)
    {
        if (!stage.IsLocal || _calls.Find(call => call.Point == stage) is not { } usual) return session.Hold(stage);
        var moment = session.Now + usual.Time - study.Start - (PauseBefore(usual) / 2);
        return new Alarm(session, session.SetAlarm(moment));
    }

    private TimeSpan PauseBefore(MadeCall call) =>
        call.Time - (_calls.TakeWhile(earlier => earlier != call).LastOrDefault()?.Time ?? study.Start);

    private sealed class Alarm(Session session, TimeSpan moment) : ICallTrap
    {
        public bool HasCaught => session.Now >= moment;

        public void Release()
        {
        }
    }
}
