using Faultline.Programs.Sessions;
using Faultline.Programs.Stacks;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Experiments.Locating;

/// <summary>Gets the stack behind the call whose response a service still awaits at the end of an experiment.</summary>
/// <remarks>One repetition finds the call, and a second one stops at it. Both are thrown away.</remarks>
/// <param name="chosen">The experiment, which has a plan of faults.</param>
/// <param name="service">The service that hangs.</param>
internal sealed class HangStacks(ChosenExperiment chosen, NodeId service)
{
    /// <summary>The trap is set so long before the call, so that a hook has the time to start.</summary>
    private static readonly TimeSpan Lead = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(1);

    private readonly RunSetup _setup = chosen.Testbed.Runner.SetupOf(chosen.Trial.Planned);

    /// <summary>Gets the call with its stack; null if the service waits for none.</summary>
    /// <param name="mayBeOld">Whether the call may be older than the snapshot, as a worker's blocking read is.</param>
    public (MadeCall Call, StackReading Reading)? Read(bool mayBeOld)
    {
        var usual = chosen.Testbed.Runner.Options;
        var fromNothing = usual with { Snapshots = null };
        var found = Read(usual, hooked: null);
        if (found is null && mayBeOld) found = Read(fromNothing, hooked: null);
        if (found is { Reading.Gap: StackGap.NeedsHook, Runtime: var runtime })
            found = Read(fromNothing with { LoadsStackHooks = true }, runtime);
        return found is null ? null : (found.Call, found.Reading);
    }

    private Found? Read(RunOptions options, IStackReader? hooked)
    {
        var (journal, stuck) = Survey(options);
        if (stuck is not var (connection, time)) return null;

        using var run = new ProgramRun(_setup, options, latest: chosen.Testbed.Project.Start);
        var session = run.Session;
        session.WaitUntil(session.SetAlarm(time - Lead));
        var start = session.Now;
        var expected = journal.Since(start);
        if (expected.Find(one => (one.Connection, one.Time) == (connection, time)) is not { } call) return null;

        var seen = session.StartJournal();
        var trap = session.Trap(call.Point, hooked);
        session.WaitFor(() => trap.HasCaught, Lead + Margin);
        if (!trap.HasCaught || !UpTo(call, seen.Since(start)).SequenceEqual(UpTo(call, expected)))
            return new Found(call, StackReading.Missing(StackGap.NoStack), Runtime: null);
        return new Found(call, session.ReadStack(trap), trap.Reader);
    }

    private (CallJournal Journal, (ulong Connection, TimeSpan Time)? Stuck) Survey(RunOptions options)
    {
        var start = chosen.Testbed.Project.Start;
        using var run = new ProgramRun(_setup, options, latest: start);
        var journal = run.Session.StartJournal();
        var stuck = run.Session.WatchCallsOf(service);
        run.RunUntil(start + TimeSpan.FromSeconds(chosen.Trial.Result.VirtualSeconds) - Margin);
        return (journal, stuck.FindFirst());
    }

    /// <summary>After other calls, or on another connection, the same name may belong to another line.</summary>
    private IEnumerable<(string, ulong)> UpTo(MadeCall call, List<MadeCall> calls) => calls
        .Take(calls.FindIndex(other => other.Point == call.Point) + 1)
        .Where(other => other.Point.Caller == service)
        .Select(static other => (other.Name, other.Connection));

    private sealed record Found(MadeCall Call, StackReading Reading, IStackReader? Runtime);
}
