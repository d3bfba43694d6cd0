using Faultline.Programs.Probing;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.References;

/// <summary>Sends an operation once more, and follows its job in the trace.</summary>
/// <param name="study">The operation.</param>
internal sealed class LaterJob(OperationStudy study)
{
    /// <summary>Gets the last write of its job; null if it starts none.</summary>
    public MadeCall? LastWrite { get; } = study.Durable.Exists(study.IsInBackground)
        ? study.Sent.Calls.LastOrDefault(call => study.Matters(call) && study.IsInBackground(call))
        : null;

    private Move Move => study.Move with { IsVaried = true };

    /// <summary>Gets whether the request is acknowledged, and its job does not make that write for minutes.</summary>
    public bool IsStuckIn(Branch branch) => Finishes(branch) == false;

    /// <summary>Gets whether the job finishes after some requests, one after another and without a fault.</summary>
    public bool FinishesAfter(IReadOnlyList<Move> moves)
    {
        using var branch = study.Rehearsal.Open(study.Step);
        var trial = new DataTrial(study, branch, moves);
        foreach (var move in moves) trial.SendAndSettle(move);
        return Finishes(branch) == true;
    }

    /// <returns>Null if the request is not acknowledged.</returns>
    private bool? Finishes(Branch branch)
    {
        var (session, start) = (branch.Session, branch.Session.Now);
        var trial = new DataTrial(study, branch, [Move]);
        if (!study.Success.Fits(trial.Retry(Move))) return null;

        var usual = LastWrite!.Time - study.Start;
        TimeSpan[] pauses = [usual + Probe.Tick, study.Quiet, RecoveryWatch.UsualPatience];
        foreach (var pause in pauses)
        {
            session.Wait(pause);
            if (LocalWrites.Since(study.Sent, session, start).Count(IsLastWrite) >= study.Sent.Calls.Count(IsLastWrite))
                return true;
        }

        return session.HasEnded ? null : false;
    }

    /// <summary>Another replica may take the job.</summary>
    private bool IsLastWrite(MadeCall call) => call.Name == LastWrite!.Name && study.Rehearsal.IsWork(call);
}
