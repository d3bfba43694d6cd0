using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Resources;

/// <summary>Counts the tasks of a host as a cgroup does: its threads, and its zombies.</summary>
/// <param name="host">The host.</param>
internal sealed class ProcessLimit(ProgramHost host)
{
    /// <summary>At least the number of zombies.</summary>
    private int _ended;

    private bool _hasTold;

    /// <summary>A process has ended.</summary>
    public void OnEnded() => _ended++;

    /// <summary>Gets the number of tasks.</summary>
    public int Count()
    {
        var threads = host.Machine.Threads.FindAll(thread => thread.Process.Host == host);
        if (_ended > 0) _ended = threads.SelectMany(Children).Except(threads.Select(one => one.Process.Id)).Count();
        return threads.Count + _ended;
    }

    /// <summary>Gets whether a stated limit keeps a process from creating another task.</summary>
    /// <exception cref="ProgramException">The host has reached the default limit.</exception>
    public bool Refuses(ProgramProcess creator)
    {
        if (host.Limits.Processes is not { } limit)
        {
            Guard(creator, HostLimits.DefaultProcesses);
            return false;
        }

        if (!Has(limit)) return false;
        if (!_hasTold)
            host.Say?.Invoke($"{creator.Name} cannot create a process or thread: pids_limit is {Figures.Count(limit)}");
        return _hasTold = true;
    }

    /// <summary>Ends the run if the host has so many tasks, or all have twice as many: PIDs are scarce.</summary>
    /// <exception cref="ProgramException">That is so.</exception>
    public void Guard(ProgramProcess creator, long most)
    {
        var what = Has(most) ? $"{Figures.Count(most)} processes and threads on a host"
            : host.Machine.Threads.Count >= 2 * most ? $"{Figures.Count(2 * most)} processes and threads in a run"
            : null;
        if (what is not null) throw DefaultLimits.Refusal(creator.Name, host, what, "pids_limit");
    }

    private static int[] Children(ProgramThread thread) =>
        thread.Process.Ask(_ => KernelText.ChildrenOf(thread.Tracee)) ?? [];

    private bool Has(long count) => host.Machine.Threads.Count + _ended >= count && Count() >= count;
}
