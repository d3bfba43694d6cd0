using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Live;

/// <summary>Follows the threads and processes of a live run, from their stops.</summary>
/// <remarks>Any thread can be killed at any moment, and their stops come in any order.</remarks>
internal sealed unsafe class LiveThreads(Machine machine)
{
    private readonly Dictionary<int, LiveThread> _all = [];

    /// <summary>The stops of threads whose creators have not told of them yet.</summary>
    private readonly Dictionary<int, WaitStatus> _early = [];

    /// <summary>The stops that have come while the tracer was waiting for others.</summary>
    private readonly Queue<(int Id, WaitStatus Status)> _later = [];

    /// <summary>Lets a program run that has just been started.</summary>
    public void Adopt(ProgramProcess process)
    {
        var live = _all[process.Id] = new LiveThread(process.Leader!);
        process.Memory = machine.CountMemory();
        process.Host.Live!.Outputs.Add(new LiveOutput(process));
        LiveClock.Begin(live.Thread);
        live.GoOn();
    }

    /// <summary>Keeps a stop for <see cref="AwaitStop"/>.</summary>
    public void Postpone(int id, WaitStatus status) => _later.Enqueue((id, status));

    /// <summary>Waits until a thread stops or ends.</summary>
    /// <returns>Its number, which is 0 if a signal woke the tracer.</returns>
    public (int Id, WaitStatus Status) AwaitStop() =>
        _later.TryDequeue(out var next) ? next : (Tracee.WaitAny(out var status), status);

    public void FollowPauses()
    {
        foreach (var thread in _all.Values) thread.FollowPause();
    }

    /// <summary>Ends all processes of a host, and waits for that.</summary>
    public void Kill(ProgramHost host)
    {
        // The keeper is the first process of the host's PID namespace, so this reaches no other.
        ((KernelSandbox)host.Sandbox).Keeper.Call(SystemCall.kill, -1, SIGKILL);
        var others = new List<(int, WaitStatus)>();
        while (machine.Threads.Exists(thread => thread.Process.Host == host) && AwaitStop() is ( >= 0, _) stop)
        {
            if (_all.GetValueOrDefault(stop.Id) is not { } live || live.Thread.Process.Host != host) others.Add(stop);
            else if (stop.Status.HasEnded) End(live, stop.Status);
        }

        others.AddRange(_later);
        _later.Clear();
        others.ForEach(_later.Enqueue);
    }

    /// <summary>Deals with a stop.</summary>
    public void Take(int id, WaitStatus status)
    {
        if (!_all.TryGetValue(id, out var live))
        {
            _early[id] = status;
            return;
        }

        live.OnStop();
        try
        {
            if (status.HasEnded) End(live, status);
            else if (status.IsAtCall) live.OnResult();
            else if (status.Event == PTRACE_EVENT_SECCOMP) LiveCalls.Take(live);
            else TakeEvent(live, status);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException && IsKilled(live))
        {
            // Its end is the next that the kernel says of it.
        }
    }

    private static bool IsKilled(LiveThread live)
    {
        var mask = 0UL;
        return Libc.Trace(PTRACE_GETSIGMASK, live.Thread.Tracee.Id, (void*)sizeof(ulong), &mask) < 0;
    }

    private void TakeEvent(LiveThread live, WaitStatus status)
    {
        switch (status.Event)
        {
            case PTRACE_EVENT_CLONE or PTRACE_EVENT_FORK or PTRACE_EVENT_VFORK:
                if (live.Thread.Tracee.ReadMessage() is > 0 and var created)
                    AddCreated(live.Thread.Process, created, sharesMemory: status.Event == PTRACE_EVENT_VFORK);
                break;
            case PTRACE_EVENT_EXEC:
                BeginProgram(live.Thread);
                break;
            case PTRACE_EVENT_STOP when status.Signal != SIGTRAP:
                // A signal has stopped its process, until another one continues it.
                live.Thread.Tracee.Order(PTRACE_LISTEN);
                return;
        }

        live.GoOn(status.Event == TraceEvent.None ? status.Signal : 0);
    }

    private void AddCreated(ProgramProcess process, int id, bool sharesMemory)
    {
        if (!Directory.Exists(FormattableString.Invariant($"/proc/{process.Id}/task/{id}")))
        {
            process.ActedAt = machine.Now;
            process = new ProgramProcess(machine, process.Host, id, process, new())
            {
                Name = process.Name,
                Identity = process.Identity,
                OwnId = id,
                Memory = sharesMemory ? process.Memory : machine.CountMemory(),
            };
        }

        var thread = machine.AddThread(new Tracee(id), process);
        process.Leader ??= thread;
        _all[id] = new LiveThread(thread);
        if (_early.Remove(id, out var status)) Postpone(id, status);
        var stated = process.Host.Limits.Processes ?? 0L;
        process.Host.ProcessLimit.Guard(process, HostLimits.DefaultProcesses + stated);
    }

    private void BeginProgram(ProgramThread thread)
    {
        // Whoever starts a program gets the number of the first thread, and no end is told of its own.
        var former = thread.Tracee.ReadMessage();
        if (former != thread.Tracee.Id && _all.TryGetValue(former, out var starter)) Remove(starter);
        var process = thread.Process;
        process.Name = Path.GetFileName(thread.Tracee.ReadText(StartVector.Read(thread.Tracee)[AT_EXECFN]));
        (process.Identity, process.ActedAt) = (process.Identity.In(process.Name), machine.Now);
        process.Memory = machine.CountMemory();
        LiveClock.Begin(thread);
    }

    private void End(LiveThread live, WaitStatus status)
    {
        var (process, host) = (live.Thread.Process, live.Thread.Process.Host);
        Remove(live);
        if (live.Thread != process.Leader) return;

        // The kernel tells of the first thread last.
        foreach (var other in process.Threads.ToList()) Remove(_all[other.Tracee.Id]);
        host.Live!.ReadOutputs();
        (process.HasEnded, process.EndedAt) = (true, machine.Now);
        (process.ExitCode, process.FatalSignal) = (status.ExitCode, status.FatalSignal);
        foreach (var child in ProcessFamily.Of(host).Where(other => other.Parent == process)) child.Parent = null;
        host.Live.Ports.OnEnded(process);
        process.Ended?.Invoke();
        host.ProcessEnded?.Invoke(process);
    }

    private void Remove(LiveThread live)
    {
        live.Thread.End();
        _all.Remove(live.Thread.Tracee.Id);
        machine.Threads.Remove(live.Thread);
        live.Thread.Process.Threads.Remove(live.Thread);
    }
}
