using Faultline.Programs.Probing;
using Faultline.Programs.Sessions;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.References;

/// <summary>Runs references in which something varies that a fault varies too, and that must not matter.</summary>
/// <param name="study">The operation.</param>
internal sealed class VariedReferences(OperationStudy study)
{
    /// <summary>The variation of the clock reads its data so much later, which changes an age.</summary>
    public static readonly TimeSpan Age = TimeSpan.FromSeconds(40);

    /// <summary>These change a time that is shown in seconds, and in minutes.</summary>
    private static readonly TimeSpan Seconds = TimeSpan.FromSeconds(17), Minute = TimeSpan.FromSeconds(67);

    /// <summary>Sends some requests, and reads their data.</summary>
    /// <param name="moves">The requests.</param>
    /// <param name="variation">What varies; null for nothing.</param>
    public SerialRun Run(IReadOnlyList<Move> moves, MaskReason? variation)
    {
        using var branch = study.Rehearsal.Open(study.Step);
        var trial = new DataTrial(study, branch, moves);
        if (variation is MaskReason.FailedTry or MaskReason.RandomNumbers)
        {
            var hasWorked = variation == MaskReason.FailedTry ? SendAfterFailure(trial) : SendAfterRestart(trial);
            return hasWorked ? trial.Conclude() : study.Once;
        }

        if (variation == MaskReason.Sequences) study.Observer.SkipIds(branch);
        if (variation == MaskReason.Sequences) branch.Session.Wait(Seconds);
        if (variation == MaskReason.Clock) study.Rehearsal.Wait(branch, Minute);
        foreach (var move in moves) trial.SendAndSettle(move);
        if (variation == MaskReason.Clock) study.Rehearsal.Wait(branch, Age);
        if (variation == MaskReason.Age) WaitAsAnExperiment(trial);
        if (variation == MaskReason.Restart) trial.RestartWriters();
        return trial.Conclude();
    }

    /// <summary>Gets the data after many equal requests, each right after the response to the one before.</summary>
    public Observation LookAfterMany()
    {
        const int requests = 12;
        using var branch = study.Rehearsal.Open(study.Step);
        var trial = new DataTrial(study, branch, []);
        var sent = 0;
        while (sent < requests && trial.Send(study.Move).IsSuccess) sent++;
        trial.Settle(TimeSpan.Zero);
        return trial.Conclude().Data;
    }

    /// <summary>Sends each request right after the response to the one before, and then waits for the jobs.</summary>
    public SerialRun RunHastily(IReadOnlyList<Move> moves)
    {
        using var branch = study.Rehearsal.Open(study.Step);
        var trial = new DataTrial(study, branch, moves);
        foreach (var move in moves) trial.Send(move);
        trial.Settle(study.Rehearsal.Branches.Idle.Horizon);
        return trial.Conclude();
    }

    /// <inheritdoc cref="ReservedBlocks.Restarted"/>
    public Observation? LookAfterRestarts()
    {
        const int requests = 2;
        using var branch = study.Rehearsal.Open(study.Step);
        var trial = new DataTrial(study, branch, []);
        for (var sent = 0; sent < requests; sent++)
        {
            trial.RestartWriters();
            if (!study.Success.Fits(trial.Retry(study.Move))) return null;
            trial.Settle(TimeSpan.Zero);
        }

        return trial.Conclude().Data;
    }

    /// <summary>Gets the columns that one request changes, but no longer on the next day.</summary>
    public IReadOnlySet<Column> FindPassingColumns()
    {
        var (never, once) = (new DataColumns(study.Never.Data.Records), new DataColumns(study.Once.Data.Records));
        var (laterNever, laterOnce) = (LookOnNextDay([]), LookOnNextDay([study.Move]));
        return laterOnce.All.Where(column => !once.Agrees(never, column) && laterOnce.Agrees(laterNever, column))
            .ToHashSet();
    }

    /// <summary>
    /// Gets the data while the operation has got only as far as a call; null if it does not get there.
    /// </summary>
    public Observation? LookBefore(CallPoint call)
    {
        using (var branch = study.Rehearsal.Open(study.Step))
        {
            var trial = new DataTrial(study, branch, []);
            var hold = branch.Session.Hold(call);
            branch.Begin(trial.RequestOf(study.Move)!);
            var patience = study.Sent.Reply.Duration + (3 * study.Quiet);
            if (!branch.Session.WaitFor(() => hold.HasCaught, patience)) return null;
            var data = trial.Look(mayLogIn: false);
            if (!data.Failed.Except(study.Once.Data.Failed).Any()) return data;
        }

        // The held request blocks the reads, so it must end there.
        using var crashed = study.Rehearsal.Open(study.Step);
        var afterCrash = new DataTrial(study, crashed, []);
        var breaker = crashed.Session.Break(call, CallBreak.CrashBefore);
        afterCrash.Send(study.Move);
        crashed.Session.WaitFor(() => breaker.HasCaught, 3 * study.Quiet);
        crashed.Session.Wait(Probe.Tick);
        crashed.AwaitNodes([call.Caller]);
        return afterCrash.Look();
    }

    /// <summary>Gets all records that show between the operation's durable calls.</summary>
    public Observation LookBetweenWrites()
    {
        const int mostLooks = 4;
        var looks = study.Durable.Skip(1).TakeLast(mostLooks).Select(call => LookBefore(call.Point));
        return new([.. looks.OfType<Observation>().SelectMany(static data => data.Records)]);
    }

    /// <summary>An experiment that waits has looked before, which takes a message from a page.</summary>
    private static void WaitAsAnExperiment(DataTrial trial)
    {
        trial.Look();
        trial.Session.Wait(RecoveryWatch.UsualPatience);
    }

    private DataColumns LookOnNextDay(IReadOnlyList<Move> moves)
    {
        using var branch = study.Rehearsal.Open(study.Step);
        var trial = new DataTrial(study, branch, moves);
        foreach (var move in moves) trial.SendAndSettle(move);
        branch.Session.Inject(new ClockJumpFault
        {
            Start = branch.Session.Now,
            End = branch.Session.Now + RecoveryWatch.UsualPatience,
            Jump = TimeSpan.FromHours(25),
            Nodes = [.. study.Rehearsal.Cluster.Programs.Hosts.Nodes],
        });
        branch.Session.Wait(Seconds);
        return new DataColumns(trial.Look().Records);
    }

    /// <summary>Lets a try fail before it has stored anything but the counters from which it takes ids.</summary>
    private bool SendAfterFailure(DataTrial trial)
    {
        var first = study.Durable.Find(static call => !call.Name.StartsWith("INCR ", StringComparison.Ordinal));
        if (first is null || study.IsInBackground(first)) return false;
        trial.Session.Break(first.Point, CallBreak.LostRequest);
        var reply = trial.Send(study.Move);
        trial.Settle(Seconds);
        if (!study.Success.Fits(reply)) reply = trial.Retry(study.Move);
        trial.Settle(TimeSpan.Zero);
        return study.Success.Fits(reply);
    }

    /// <summary>A new process draws other random numbers. If it has forgotten data too, it shows nothing.</summary>
    private bool SendAfterRestart(DataTrial trial)
    {
        trial.RestartWriters();
        var aged = study.Run([study.Move], MaskReason.Age);
        var masks = study.Judge.Masks.With(study.Once.Data, aged.Data, MaskReason.Age);
        if (!(study.Judge with { Masks = masks }).Judge(trial.Look(), [study.Never]).LooksRight) return false;
        var reply = trial.Retry(study.Move);
        trial.Settle(TimeSpan.Zero);
        return study.Success.Fits(reply);
    }
}
