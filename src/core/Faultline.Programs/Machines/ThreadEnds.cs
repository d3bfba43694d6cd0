using Faultline.Programs.Calls;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Machines;

/// <summary>Removes threads and processes that have ended, and tells those who wait for that.</summary>
internal static class ThreadEnds
{
    /// <summary>After so many looks at a thread that is about to end, the tracer sleeps between them.</summary>
    private const int QuickTries = 100;

    private static readonly TimeSpan MaxEnding = TimeSpan.FromMinutes(1);

    /// <summary>Waits until threads that have been killed have ended.</summary>
    public static void Reap(IReadOnlyList<ProgramThread> threads)
    {
        while (threads.Any(static thread => thread.EarlyEnd is null))
        {
            var id = Tracee.WaitAny(out var status);
            if (id < 0) break;
            if (threads[0].Machine.Threads.Find(thread => thread.Tracee.Id == id) is not { } found) continue;
            if (status.HasEnded) found.EarlyEnd = status;
            else found.Tracee.Resume();
        }

        End([.. threads.Where(static thread => thread.EarlyEnd is not null)
            .Select(static thread => (thread, thread.EarlyEnd!.Value))]);
    }

    /// <summary>A process that ends has ended when all of its threads have.</summary>
    public static bool IsOver(ProgramThread thread, List<(ProgramThread Thread, WaitStatus Status)> ended)
    {
        var isProcess = thread.Call == SystemCall.exit_group
            || ended.Exists(pair => pair.Thread != thread || pair.Status.FatalSignal != 0);
        return isProcess
            ? thread.Process.Threads.TrueForAll(other => ended.Exists(pair => pair.Thread == other))
            : ended.Exists(pair => pair.Thread == thread);
    }

    /// <summary>Threads have ended, in an order that is chance: the order of their creation counts.</summary>
    public static void End(List<(ProgramThread Thread, WaitStatus Status)> ended)
    {
        if (ended.Count == 0) return;
        var ordered = ended.Where(static pair => pair.Thread.State != RunState.Ended)
            .OrderBy(static pair => pair.Thread.Index).ToList();
        foreach (var (thread, status) in ordered) End(thread, status);
        foreach (var (thread, _) in ordered) FutexOwners.AfterEnd(thread);
        foreach (var process in ordered.Select(static pair => pair.Thread.Process).Distinct())
            ProcessFamily.AfterEndOfThreads(process);
    }

    private static void End(ProgramThread thread, WaitStatus status)
    {
        if (thread.State == RunState.Ended) return;
        var process = thread.Process;
        thread.End();
        thread.Machine.Threads.Remove(thread);
        process.Threads.Remove(thread);
        if (thread.ClearedAddress != 0 && process.Threads.Count > 0)
            thread.Machine.Futexes.Wake(new FutexKey(process.Memory, thread.ClearedAddress));
        if (process.Threads is [{ State: RunState.Zombie } first])
        {
            // The first thread had ended before, which the kernel says only now.
            End(first, first.Tracee.WaitOut());
            return;
        }

        if (process.Threads.Count > 0) return;
        Invariant.Holds(!process.HasEnded, $"a process ends once: {thread}");
        (process.HasEnded, process.ExitCode, process.EndedAt) = (true, status.ExitCode, thread.Machine.Now);
        thread.Machine.Log.Add(thread.Machine.Now, thread.Index, LogEvent.Exit, status.ExitCode);
        process.Files.Release();
        process.Host.ProcessLimit.OnEnded();
        TimerCalls.StopAll(process);
        process.FatalSignal = status.FatalSignal;
        process.Ended?.Invoke();
        process.Host.TellSharers();
        process.Host.ProcessEnded?.Invoke(process);
        process.ReturnMemory();
    }

    /// <summary>The first thread of a process ends before others. The kernel says so only at their end.</summary>
    public static void BecomeZombie(ProgramThread thread)
    {
        thread.BecomeZombie();

        // No stop says when the kernel has cleared the address at which others wait for the thread.
        var end = RealClock.SinceBoot + MaxEnding;
        for (var tries = 0; thread.Tracee.ReadState() != 'Z'; tries++)
        {
            if (RealClock.SinceBoot > end)
                throw new ProgramException($"the first thread of {thread.Process.Name} has not ended within a minute");
            Thread.Sleep(tries < QuickTries ? 0 : 1);
        }

        thread.Machine.Futexes.Wake(new FutexKey(thread.Process.Memory, thread.ClearedAddress));
        FutexOwners.AfterEnd(thread);
        SignalCalls.Arrive(thread.Process);
    }
}
