using Faultline.Programs.Exchanges;
using Faultline.Programs.Http;
using Faultline.Programs.Machines;
using Faultline.Programs.Outside;
using Faultline.Programs.Probing;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Stacks;
using Faultline.Programs.Supervision;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sessions;

/// <summary>Lets ordinary code use a running project: it sends requests, injects faults, and lets time pass.</summary>
/// <remarks>
/// Programs run only while a method waits, and stop between two turns. So the same calls give the same execution. It
/// has no state of its own: a snapshot of the run needs only a new session.
/// </remarks>
internal sealed class Session(ClusterRun run, ProbeDriver probes)
{
    private static readonly TimeSpan ReadLimit = TimeSpan.FromSeconds(20);

    public TimeSpan Now => TimeSpan.FromTicks(Machine.Now / Machine.Tick);

    /// <summary>Gets the date that programs see, unless a fault has changed their clocks.</summary>
    public DateTimeOffset Date => DateTimeOffset.UnixEpoch.AddTicks((Machine.Epoch + Machine.Now) / Machine.Tick);

    /// <summary>Gets whether the programs run on the real kernel, where computing takes time.</summary>
    public bool IsLive => Machine.Live is not null;

    /// <summary>Gets the counted work of all programs so far, as in <see cref="ProgramWork"/>.</summary>
    public long Work => Machine.Hosts.Sum(static host => host.Work);

    public CallJournal Calls => probes.Journal;

    /// <summary>Gets the mails that stubs have received so far.</summary>
    public IEnumerable<StubRequest> Mails => Machine.Outside.Mails;

    /// <summary>Gets whether the run has ended, as at a busy loop. No more time passes then.</summary>
    public bool HasEnded => run.IsOver;

    /// <summary>Gets the crashes of processes so far.</summary>
    public IReadOnlyList<SurvivedCrash> Crashes => run.Survived;

    private Machine Machine => run.Hosts.Machine;

    /// <summary>Runs until the baseline has passed, and ends the probes and the clients.</summary>
    /// <returns>False if the baseline has failed.</returns>
    public bool TakeOver()
    {
        probes.IsScripted = true;
        if (run.RunToClients() is null) return false;
        run.RunWhile(() => !probes.HasHandedOver);
        Machine.Conversations.KeepsStatements = true;
        foreach (var host in Machine.Hosts) host.RecentFiles = new(StringComparer.Ordinal);
        return !HasEnded;
    }

    /// <summary>Gets the files that were changed since it was last asked, apart from those of SQL servers.</summary>
    public List<NodeFile> TakeChangedFiles()
    {
        var files = new List<NodeFile>();
        foreach (var host in Machine.Hosts)
        {
            // A server may get its first statement only from the workload.
            if (Machine.Conversations.ServesSql(host.Host.Id)) host.RecentFiles = null;
            files.AddRange((host.RecentFiles ?? []).Select(path => new NodeFile(host.Host.Id, path)));
            host.RecentFiles?.Clear();
        }

        return files;
    }

    /// <summary>Runs the programs until a condition holds, for at most some time.</summary>
    /// <returns>Whether it holds.</returns>
    public bool WaitFor(Func<bool> condition, TimeSpan limit)
    {
        var end = SetAlarm(Now + limit);
        run.RunWhile(() => Now < end && !condition());
        return condition();
    }

    public void Wait(TimeSpan time) => WaitFor(static () => false, time);

    /// <summary>Makes sure that <see cref="WaitUntil"/> can stop at a time, and returns that time.</summary>
    public TimeSpan SetAlarm(TimeSpan time)
    {
        if (time > Now) run.Hosts.Do(() => Machine.At(time.Ticks * Machine.Tick, static () => { }));
        return time;
    }

    public void WaitUntil(TimeSpan alarm) => run.RunWhile(() => Now < alarm);

    public Fetch Begin(NodeRequest request, CookieJar cookies) => Do(() => new Fetch(Machine, request, cookies));

    public Reply Await(Fetch fetch)
    {
        run.RunWhile(() => fetch.Reply is null);
        return fetch.Reply ?? new Reply(0, "the run has ended");
    }

    /// <summary>Connects to a port of a node from that node itself; null if it has no power.</summary>
    public Wire? Connect(NodeId node, int port) =>
        ProgramsOf(node).Host is { Host.BlackOuts: 0 } host ? Do(() => new Wire(host, port)) : null;

    public void Write(Wire wire, byte[] bytes) => run.Hosts.Do(() => wire.Write(bytes));

    /// <summary>Waits for some bytes; null if the connection ends before, or they do not come in time.</summary>
    public byte[]? Read(Wire wire, int count)
    {
        if (wire.Available < count) WaitFor(() => wire.Available >= count || wire.IsClosed, ReadLimit);
        return wire.Available >= count ? wire.Take(count) : null;
    }

    /// <returns>Whether the handshake has succeeded.</returns>
    public bool StartTls(Wire wire)
    {
        run.Hosts.Do(wire.StartTls);
        return WaitFor(() => wire.CanWrite || wire.IsClosed, ReadLimit) && !wire.IsClosed;
    }

    public void Close(Wire wire) => run.Hosts.Do(wire.Close);

    /// <summary>Gets whether a node is serving an HTTP request, and has read all that has come of it.</summary>
    public bool IsServing(NodeId node) => Machine.Calls.Open.Any(request => request.Call.Callee == node
        && Machine.Calls.EndOf(node, request.Call) is { HasOwner: true, HasUnread: false, Received: > 0 });

    public Supervisor ProgramsOf(NodeId node) => run.Hosts.Programs[node];

    /// <summary>Gets whether a node runs, and listens at the ports that it had in the baseline.</summary>
    public bool IsUp(NodeId node) => ProgramsOf(node) is { IsUp: true, IsToEnd: false } own && !own.Ports.Missing.Any();

    /// <summary>Breaks a call, counted from now on.</summary>
    public ICallTrap Break(CallPoint point, CallBreak how)
    {
        if (point.IsLocal)
        {
            return Trap(point, how switch
            {
                CallBreak.CrashBefore => LocalAction.CrashBefore,
                CallBreak.CrashAfter => LocalAction.CrashAfter,
                _ => LocalAction.Fail,
            });
        }

        var fault = new CallFault
        {
            Start = Now,
            End = Now,
            Node = point.Caller,
            Peer = point.Callee,
            Call = point.Name,
            Failure = how switch
            {
                CallBreak.LostRequest or CallBreak.CrashBefore => CallFailure.LostRequest,
                CallBreak.CrashAfter => CallFailure.CallerCrash,
                _ => CallFailure.LostResponse,
            },
        };
        return Do(() => new CallBreaker(Machine, fault, new FaultEffect())
        {
            Skips = point.Occurrence - 1,
            ClosesInOrder = how == CallBreak.Closed,
            CrashesCaller = how == CallBreak.CrashBefore,
        });
    }

    /// <summary>Holds a call, counted from now on.</summary>
    public ICallTrap Hold(CallPoint point) =>
        point.IsLocal ? Trap(point, LocalAction.Hold) : Do(() => new CallHold(Machine, point));

    /// <summary>Holds all data from one node to another.</summary>
    public ICallTrap Hold(NodeId from, NodeId to) => Do(() => new LinkHold(Machine, from, to));

    public void Release(ICallTrap hold) => run.Hosts.Do(hold.Release);

    /// <summary>Gets whether the caller still has the connection on which it has made a call.</summary>
    public bool IsOpen(MadeCall call) => NetworkStack.Of(Machine.World, call.Point.Caller).Ends
        .Any(end => end is { State: TcpState.Established, HasOwner: true } && end.Id == call.Connection);

    /// <summary>Reads a file of a node, unnoticed by its programs; null if it is missing, or too long.</summary>
    public byte[]? ReadFile(NodeId node, string path, int longest) => Do(() =>
    {
        var host = Machine.Hosts.First(host => host.Host.Id == node);
        byte[]? content = null;
        host.RealFiles.Watcher.Hide(() =>
        {
            using var file = host.Sandbox.Files.Open(path, O_RDONLY | O_NONBLOCK | O_NOATIME);
            if (file is null || SandboxFiles.StateOf(file) is not { IsFile: true } state) return;
            if (state.Size > longest) return;
            content = new byte[state.Size];
            RandomAccess.Read(file, content, fileOffset: 0);
        });
        return content;
    });

    /// <summary>Starts a journal of its own, which the probes neither close nor clear.</summary>
    public CallJournal StartJournal() => new(Machine);

    /// <inheritdoc cref="StuckCalls"/>
    public StuckCalls WatchCallsOf(NodeId caller) => new(Machine, caller);

    /// <inheritdoc cref="StackTrap(Machine, CallPoint, IStackReader)"/>
    public StackTrap Trap(CallPoint point, IStackReader? hooked) => Do(() => new StackTrap(Machine, point, hooked));

    /// <summary>Gets the stack behind a call that has been caught. The run is of no use afterwards.</summary>
    public StackReading ReadStack(StackTrap trap)
    {
        var (start, reading) = (Now, Do(trap.Ask));
        for (var step = TimeSpan.FromMilliseconds(1); reading is null; step *= 2)
        {
            if (HasEnded || Now - start > trap.Reader!.Patience) return StackReading.Missing(StackGap.NoStack);
            Wait(step);
            reading = Do(trap.Read);
        }

        return reading;
    }

    /// <summary>Begins a fault now, and ends it at its <see cref="Fault.End"/>.</summary>
    public void Inject(Fault fault) =>
        run.Hosts.Do(() => Machine.At(fault.End.Ticks * Machine.Tick, Machine.World.Begin(fault)));

    /// <summary>Writes a line to the log of a node, so that the report of the run tells the story.</summary>
    public void Say(NodeId node, string words) => run.Hosts.Do(() => ProgramsOf(node).Commands.Say(words));

    /// <summary>Runs a job that has finished once more, in its next version.</summary>
    /// <returns>Whether it succeeds in time.</returns>
    public bool RunNextVersion(NodeId node, TimeSpan limit)
    {
        var job = ProgramsOf(node);
        run.Hosts.Do(() =>
        {
            job.Kill();
            job.Version = job.Version.Upgrade ?? job.Version;
            job.Host.BeginContainer(job.Version, isNew: true);
            job.Start();
        });
        return WaitFor(() => job.Result is not null, limit) && job.Result == 0;
    }

    /// <summary>Runs the health check of a node; false if it fails, or there is none.</summary>
    public bool PassesHealthCheck(NodeId node)
    {
        if (ProgramsOf(node) is not { IsUp: true, Policy.HealthCheck: { } check } programs) return false;
        var process = Do(() => programs.Commands.StartProbe(check.Command));
        return WaitFor(() => process.HasEnded, check.Timeout) && process.ExitCode == 0;
    }

    private LocalTrap Trap(CallPoint point, LocalAction action)
    {
        var trap = new LocalTrap(point.Caller, point.Name, point.Occurrence, action);
        Machine.LocalCalls?.Traps.Add(trap);
        return trap;
    }

    private T Do<T>(Func<T> work)
    {
        var result = default(T);
        run.Hosts.Do(() => result = work());
        return result!;
    }
}

/// <summary>A file or a folder, by its path on a node.</summary>
internal sealed record NodeFile(NodeId Node, string Path);

/// <summary>The ways in which a <see cref="Session"/> breaks a call.</summary>
internal enum CallBreak
{
    /// <summary>The call does not arrive. One to SQLite or to a file fails, as on a full disk.</summary>
    LostRequest,
    LostResponse,

    /// <summary>The call takes effect, and the connection is closed in order instead of a response.</summary>
    Closed,

    /// <summary>The caller crashes, and the call does not arrive.</summary>
    CrashBefore,

    /// <summary>The call takes effect, and the caller crashes.</summary>
    CrashAfter,
}
