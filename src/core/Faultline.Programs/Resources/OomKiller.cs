using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Resources;

/// <summary>Kills the largest process of a host whose <see cref="ChargedMemory"/> exceeds its stated limit.</summary>
/// <remarks>
/// <para>
/// Programs stop before each call that can free memory, so between two stops it only grows, and no peak is missed. At
/// each system call, the limit is applied exactly. Elsewhere, such as in a long computation, the running process is
/// killed only if that is certain to happen at its next call. The run is the same whenever this is noticed.
/// </para>
/// <para>
/// To count is slow, so an upper bound decides when to do it: a page fault adds at most one page, and takes some real
/// time. The bound differs from run to run, but it never hides that the limit is exceeded.
/// </para>
/// </remarks>
/// <param name="host">The host.</param>
/// <param name="limit">The most bytes of memory and swap.</param>
internal sealed class OomKiller(ProgramHost host, long limit)
{
    /// <summary>The calls that can free memory, apart from those at which programs always stop.</summary>
    public static readonly CallRule[] Stops =
    [
        new(SystemCall.munmap), new(SystemCall.mremap), new(SystemCall.brk), new(SystemCall.madvise),
        new(SystemCall.mmap, 3, MAP_FIXED, IsMask: true),
    ];

    /// <summary>40 GB/s. One thread gets new pages from the kernel at a tenth of that.</summary>
    private const long MaxBytesPerTick = 4_000;

    /// <summary>At least the charged bytes, apart from the page faults that have not been read yet.</summary>
    private long _bound;

    private long _tracerFaults;
    private TimeSpan _safeUntil;

    /// <summary>The host has a new sandbox, in which no program has started yet.</summary>
    public void Begin(Sandbox sandbox)
    {
        sandbox.Keeper.Must(SystemCall.prctl, PR_SET_THP_DISABLE, 1, 0, 0, 0);
        (_bound, _tracerFaults, _safeUntil) = (limit + 1, TracerFaults(), default);
    }

    /// <summary>Gets whether a process has to be killed now.</summary>
    /// <param name="thread">The thread that has the turn, and has stopped.</param>
    /// <param name="isAtCall">Whether it has stopped at a system call, as it does in each replay.</param>
    public bool IsExceeded(ProgramThread thread, bool isAtCall)
    {
        if (!MayBeExceeded(thread)) return false;
        var charged = new ChargedMemory(host);
        _bound = charged.Total;
        return isAtCall ? _bound > limit : Dooms(charged, thread);
    }

    /// <summary>Gets whether the process of a thread that is still running has to be killed.</summary>
    /// <remarks>The first count can overlap the call with which the thread went on, and include freed pages.</remarks>
    public bool Dooms(ProgramThread thread) =>
        MayBeExceeded(thread) && Dooms(new ChargedMemory(host), thread) && Dooms(new ChargedMemory(host), thread);

    /// <summary>Kills processes until the rest keeps the limit.</summary>
    public void Enforce()
    {
        while (new ChargedMemory(host) is var charged && charged.Total > limit)
        {
            var victims = ProcessFamily.Of(host).FindAll(one => one.Memory == charged.Largest.Memory);
            charged.Largest.OomKill = $"was killed for exceeding the memory limit of {HostLimits.Words(limit)}";
            host.Say?.Invoke($"{charged.Largest.Name} {charged.Largest.OomKill}");
            foreach (var victim in victims)
            {
                if (victim.HasEnded) continue;
                host.Machine.Log.Add(host.Machine.Now, victim.Threads[0].Index, LogEvent.Signal, SIGKILL);
                CpuTime.Count(victim);
                FutexOwners.BeforeEnd(victim.Threads);
                _ = Libc.Kill(victim.Id, SIGKILL);
                ThreadEnds.Reap([.. victim.Threads]);
            }
        }
    }

    /// <summary>The kernel counts the faults of what the tracer writes into a program as the tracer's.</summary>
    private static unsafe long TracerFaults()
    {
        const int size = 18, minor = 8, major = 9;
        var usage = stackalloc long[size];
        _ = Libc.Call(SystemCall.getrusage, RUSAGE_THREAD, (long)usage);
        return usage[minor] + usage[major];
    }

    private bool Dooms(ChargedMemory charged, ProgramThread thread) =>
        charged.Total > limit && charged.Largest.Memory == thread.Process.Memory;

    private bool MayBeExceeded(ProgramThread running)
    {
        var now = RealClock.SinceBoot;
        if (now < _safeUntil) return false;
        var active = new HashSet<ProgramProcess> { running.Process };
        foreach (var thread in host.Machine.Threads)
        {
            if (thread.Process.Host != host || !thread.Tracee.HasOrders) continue;
            active.Add(thread.Process);
            thread.Tracee.HasOrders = thread == running;
        }

        var before = _tracerFaults;
        _bound += ((_tracerFaults = TracerFaults()) - before + active.Sum(NewFaults)) * Environment.SystemPageSize;
        _safeUntil = now + new TimeSpan((limit - _bound) / MaxBytesPerTick);
        return _bound > limit;
    }

    private static long NewFaults(ProgramProcess process)
    {
        var before = process.CountedFaults;
        process.CountedFaults = Math.Max(before, process.Ask(KernelText.FaultsOf));
        return process.CountedFaults - before;
    }
}
