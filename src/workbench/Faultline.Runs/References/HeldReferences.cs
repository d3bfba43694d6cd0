using Faultline.Programs.Sessions;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.References;

/// <summary>Runs references in which a call is held, but nothing runs between two calls of one actor.</summary>
/// <param name="study">The operation.</param>
internal sealed class HeldReferences(OperationStudy study)
{
    /// <summary>Gets the reply to the last of some requests, if it is held at a call and nobody overlaps it.</summary>
    public Reply SendSlowly(IReadOnlyList<Move> moves, CallPoint call, TimeSpan time)
    {
        using var branch = study.Rehearsal.Open(study.Step);
        var trial = new DataTrial(study, branch, moves);
        foreach (var move in moves.SkipLast(1)) trial.SendAndSettle(move);
        var hold = branch.Session.Hold(call);
        var fetch = branch.Begin(trial.RequestOf(moves[^1])!);
        if (branch.Session.WaitFor(() => hold.HasCaught, study.Patience)) branch.Session.Wait(time);
        branch.Session.Release(hold);
        return branch.Session.Await(fetch);
    }

    /// <summary>Sends the operation, and then a partner before the job has read anything.</summary>
    /// <param name="partner">The partner.</param>
    /// <param name="first">The first call of the job.</param>
    /// <returns>Null if the job does not get there.</returns>
    public SerialRun? RunBeforeJob(Move partner, CallPoint first)
    {
        using var branch = study.Rehearsal.Open(study.Step);
        var trial = new DataTrial(study, branch, [partner]);
        var hold = new JobStages(study).Hold(branch.Session, first);
        trial.Send(study.Move);
        if (!branch.Session.WaitFor(() => hold.HasCaught, study.Patience)) return null;
        if (trial.RequestOf(partner) is not { } request) return null;

        var fetch = branch.Begin(request);
        branch.Session.WaitFor(() => fetch.Reply is not null, study.PatienceWithPartner(branch.Session));
        branch.Session.Release(hold);
        trial.Take(partner, branch.Session.Await(fetch));
        trial.Settle(study.Rehearsal.Branches.Idle.Horizon);
        return trial.Conclude();
    }

    /// <summary>Gets the data while the job is at a call; null if it does not get there.</summary>
    public Observation? LookAtJob(CallPoint call)
    {
        using var branch = study.Rehearsal.Open(study.Step);
        var trial = new DataTrial(study, branch, []);
        var hold = new JobStages(study).Hold(branch.Session, call);
        trial.Send(study.Move);
        return branch.Session.WaitFor(() => hold.HasCaught, study.Patience) ? trial.Look(mayLogIn: false) : null;
    }
}
