using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>Sends a request without its fields, for a missing object, and once too often: each many times.</summary>
/// <remarks>It does the same with a read of a missing object, and with what the workload has seen refused.</remarks>
/// <param name="run">The experiment.</param>
internal sealed class RefusedWrite(ScriptedRun run)
{
    /// <summary>Most pools are smaller than the first. While connections pile up, it goes on to the second.</summary>
    private const int Usual = 32, Most = 256;

    private const int MaxReads = 2;

    /// <summary>A lock that is kept on purpose has usually expired after so long.</summary>
    private static readonly TimeSpan SecondLook = TimeSpan.FromSeconds(20);

    private readonly OperationStudy _study = run.Study;

    private Session Session => run.Session;

    public ScriptEvidence Perform()
    {
        if (run.Branch.Client.Copy().Prepare(_study.Step) is not { } valid) return ScriptEvidence.NoEffect;
        foreach (var step in ListMistakes())
            if (run.Branch.Client.Copy().Prepare(step) is { } request && Repeat(request, step) is { } evidence)
                return evidence;

        if (_study.Limit is not { } limit) return ScriptEvidence.AsUsual;
        for (var sent = 0; sent < limit; sent++) run.Branch.Send(valid);
        return Repeat(valid, _study.Step) ?? ScriptEvidence.AsUsual;
    }

    private List<Step> ListMistakes()
    {
        var (own, requests) = (_study.Step, run.Rehearsal.Requests);
        var reads = requests.Steps.Where(step => step is { IsRead: true, IsQuery: false, User: "" })
            .Where(step => NewObjects.IdIn(step, own, requests) is not null).DistinctBy(static step => step.Key)
            .Take(MaxReads).ToList();
        var seen = run.Rehearsal.Sent.Where(static sent => Page.StatusOf(sent.Reply) is >= 400 and < 500)
            .Where(sent => reads.Prepend(own).Any(step => step.Key == sent.Step.Key))
            .DistinctBy(static sent => (sent.Step.Key, sent.Reply.Status)).Select(static sent => sent.Step);
        return [.. reads.Prepend(own).SelectMany(step => SpoiledRequests.Of(step, run.Branch.Client)), .. seen];
    }

    /// <returns>Null if the request is accepted, or the service works afterwards.</returns>
    private RepeatedRefusal? Repeat(NodeRequest request, Step step)
    {
        // An earlier request may have been accepted, and have left data on which the read fails.
        var read = FindRead();
        var start = Session.Now;
        var first = run.Branch.Send(request);
        if (Page.Acknowledges(first)) return null;

        var (count, last) = (1, first);
        while (IsSame(last, first) && count < Most && (count % Usual != 0 || CountOpen(start) > count / 2))
        {
            last = run.Branch.Send(request);
            if (IsSame(last, first)) count++;
        }

        var keepsConnections = CountOpen(start) > count / 2;
        var hasFailed = RepeatedRefusal.IsDown(last) && !RepeatedRefusal.IsDown(first);
        var (probe, operation) = hasFailed ? (request, step.Operation) : read;
        if (probe is null) return null;

        List<Reply> replies = [hasFailed ? last : run.Branch.Send(probe)];
        if (!RepeatedRefusal.IsDown(replies[0])) return null;
        Session.Wait(SecondLook);
        replies.Add(run.Branch.Send(probe));
        return new RepeatedRefusal(new DataStory(run).Facts, first, count, operation, replies)
        {
            Refused = step.Operation,
            KeepsConnections = keepsConnections,
            Log = Aftermath.LogOf(run, start),
        };

        static bool IsSame(Reply reply, Reply other) =>
            reply.Status != 0 && Page.StatusOf(reply) == Page.StatusOf(other);
    }

    /// <summary>Gets a read that needs a store of the operation, if it works now.</summary>
    private (NodeRequest? Request, string Operation) FindRead()
    {
        var stores = _study.Sent.Calls.Select(static call => (call.Point.Caller, call.Point.Callee)).ToHashSet();
        var read = run.Rehearsal.Sent
            .Where(static sent => sent is { HasWorked: true, Reply.IsCut: false, Step: { IsRead: true, User: "" } })
            .FirstOrDefault(sent => sent.Calls.Any(call => !sent.IsRelay(call) && IsToStore(call.Point)));
        if (read is null || run.Branch.Client.Prepare(read.Step) is not { } request) return (null, "");
        return run.Branch.Send(request).IsFailure ? (null, "") : (request, read.Step.Operation);

        bool IsToStore(CallPoint call) => stores.Contains((call.Caller, call.Callee));
    }

    private int CountOpen(TimeSpan since) =>
        Session.Calls.Since(since).DistinctBy(static call => call.Connection).Count(Session.IsOpen);
}
