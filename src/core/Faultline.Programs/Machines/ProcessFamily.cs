using Faultline.Programs.Calls;

namespace Faultline.Programs.Machines;

/// <summary>What processes learn of each other when one ends, stops or goes on.</summary>
/// <remarks>
/// The kernel keeps parents, groups and sessions, and sends their signals. The simulation only has to know whose waits
/// that can end, and that a stopped thread must not run.
/// </remarks>
internal static class ProcessFamily
{
    /// <summary>Gets the processes of a host that have not ended, in the order of their creation.</summary>
    public static List<ProgramProcess> Of(ProgramHost host) =>
        [.. host.Machine.Threads.Select(static thread => thread.Process).Where(one => one.Host == host).Distinct()];

    /// <summary>Finds the thread that a caller means with a number, where 0 is itself; null if it has ended.</summary>
    public static ProgramThread? Find(ProgramThread caller, int id) => id == 0
        ? caller
        : caller.Machine.Threads.Find(one => one.OwnId == id && one.Process.Host == caller.Process.Host);

    /// <summary>Threads of a process have ended, perhaps all.</summary>
    public static void AfterEndOfThreads(ProgramProcess process)
    {
        var others = Of(process.Host);
        var children = others.FindAll(other => other.Parent == process);
        if (process.HasEnded)
        {
            foreach (var handle in process.Handles) handle.Notify();
            process.Parent?.EndedChildren[process.OwnId] = process.ProcessorTime.Time + process.ChildrenTime;
            TellParent(process);
            var heir = process.Parent;
            while (heir is not (null or { AdoptsOrphans: true, HasEnded: false })) heir = heir.Parent;
            foreach (var child in children) child.Parent = heir;
            if (heir != process.Parent) Tell(heir);
        }

        // A signal that was meant for such a thread is now for another.
        SignalCalls.Arrive(process);

        // Children can have asked for a signal, and a stopped group that nobody can continue any more gets SIGHUP.
        var hasStopped =
            others.Exists(static other => other.Threads.Exists(static one => one.State == RunState.Stopped));
        foreach (var other in hasStopped ? others : children) SignalCalls.Arrive(other);
    }

    /// <summary>
    /// A stop signal has stopped a thread. The kernel stops the others as soon as they leave their calls.
    /// </summary>
    public static void Stop(ProgramThread thread)
    {
        thread.Hold(RunState.Stopped);
        foreach (var other in thread.Process.Threads)
        {
            other.Release(RunState.Spins);
            if (other.IsInterruptible && other.Call != SystemCall.close) Interruptions.BreakOff(other);
        }

        TellParent(thread.Process);
    }

    /// <summary>A process has got <c>SIGCONT</c>.</summary>
    public static void Continue(ProgramProcess process)
    {
        if (!process.Threads.Exists(static thread => thread.State == RunState.Stopped)) return;
        foreach (var thread in process.Threads) thread.Release(RunState.Stopped);
        process.IsContinuing = true;
        TellParent(process);
    }

    /// <summary>The kernel may have news of a process for its parent.</summary>
    public static void TellParent(ProgramProcess process) => Tell(process.Parent);

    private static void Tell(ProgramProcess? parent)
    {
        if (parent is null) return;
        foreach (var thread in parent.Threads) thread.Wake(RunState.AwaitsChild);
        SignalCalls.Arrive(parent);
    }
}
