using Faultline.Programs.Sessions;
using Faultline.Programs.Stacks;
using Faultline.Workbench.Experiments.Running;
using Faultline.Workbench.Programs;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Experiments.Locating;

/// <summary>A request that is sent alone.</summary>
/// <param name="Step">The step of the workload in whose place it is sent.</param>
/// <param name="Lead">The requests that end before it.</param>
/// <param name="Move">The request.</param>
internal sealed record LoneRequest(Step Step, IReadOnlyList<Move> Lead, Move Move);

/// <summary>Gets the stack behind a call from a run of its own, which decides nothing and is thrown away.</summary>
/// <param name="testbed">The project with its workload.</param>
internal sealed class CallStacks(Testbed testbed)
{
    /// <summary>A job may make its call so much later than usual.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(70);

    /// <summary>The services whose runtimes have turned out to need their hooks.</summary>
    private readonly Dictionary<NodeId, IStackReader> _hooked = [];

    private Rehearsal Usual => testbed.Project.Workload;

    /// <summary>Gets the same workload after another start, in which the services load the hooks.</summary>
    private Rehearsal WithHooks => field ??= new Rehearsal(
        new Branches(
            (ProgramSystem)testbed.Setup.System, testbed.Setup.Settings,
            Usual.Branches.Options with { Snapshots = new(), LoadsStackHooks = true }, testbed.Project.Start),
        Usual.Text);

    /// <summary>Sends a request, and gets its calls until the project has settled.</summary>
    public SentStep Send(LoneRequest request)
    {
        using var branch = Open(Usual, request);
        return Send(Usual, branch, request.Move);
    }

    /// <summary>Gets the stack behind one of the calls of a request.</summary>
    /// <param name="request">The request.</param>
    /// <param name="calls">Its calls.</param>
    /// <param name="call">One of them.</param>
    public StackReading Read(LoneRequest request, IReadOnlyList<MadeCall> calls, MadeCall call)
    {
        var hooked = _hooked.GetValueOrDefault(call.Point.Caller);
        var (reading, runtime) = Read(request, calls, call, hooked);
        if (reading.Gap != StackGap.NeedsHook) return reading;
        _hooked[call.Point.Caller] = runtime!;
        return Read(request, calls, call, runtime).Reading;
    }

    private static Branch Open(Rehearsal rehearsal, LoneRequest request)
    {
        var branch = rehearsal.Open(request.Step);
        return branch.Run.OrDispose(() =>
        {
            foreach (var move in request.Lead) Send(rehearsal, branch, move);
            return branch;
        });
    }

    private static NodeRequest? Prepare(Rehearsal rehearsal, Branch branch, Move move) =>
        move.Prepare(rehearsal.Requests, rehearsal.Cluster, branch.Client.Copy());

    private static SentStep Send(Rehearsal rehearsal, Branch branch, Move move)
    {
        var (step, start) = (rehearsal.StepOf(move.Step), branch.Session.Now);
        if (Prepare(rehearsal, branch, move) is not { } request) return new(step, null, SentStep.NotSent, []);
        var reply = branch.Send(request);
        rehearsal.Settle(branch, rehearsal.Branches.Idle.Horizon);
        return new SentStep(step, request, reply, branch.Session.Calls.Since(start));
    }

    private (StackReading Reading, IStackReader? Runtime) Read(
        LoneRequest request, IReadOnlyList<MadeCall> calls, MadeCall call, IStackReader? hooked)
    {
        var rehearsal = hooked is null ? Usual : WithHooks;
        using var branch = Open(rehearsal, request);
        var (session, start) = (branch.Session, branch.Session.Now);
        var trap = session.Trap(call.Point, hooked);
        if (hooked is not null) session.Wait(TimeSpan.FromMilliseconds(1));
        if (Prepare(rehearsal, branch, request.Move) is { } prepared) branch.Begin(prepared);
        session.WaitFor(() => trap.HasCaught, call.Time - calls[0].Time + Margin);

        // After other calls, the same name and number may belong to another line.
        if (!trap.HasCaught || !Before(call, session.Calls.Since(start)).SequenceEqual(Before(call, calls)))
            return (StackReading.Missing(StackGap.OtherCourse), null);
        return (session.ReadStack(trap), trap.Reader);
    }

    private IEnumerable<string> Before(MadeCall call, IEnumerable<MadeCall> calls) => calls
        .TakeWhile(other => other.Point != call.Point)
        .Where(other => other.Point.Caller == call.Point.Caller && !Usual.Branches.Idle.Has(other))
        .Select(static other => other.Name);
}
