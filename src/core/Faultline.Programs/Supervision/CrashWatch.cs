using Faultline.Programs.Machines;

namespace Faultline.Programs.Supervision;

/// <summary>Follows each crash on a host until it is clear whether anybody handles it.</summary>
/// <remarks>
/// A parent handles the crash of a child if it collects the child and then acts: it has asked for this very child, or
/// starts another process, or exits with 0. If it fails too, the crash becomes its own. A shell that waits on for
/// other children handles nothing. Nobody can handle a memory error.
/// </remarks>
internal sealed class CrashWatch(Machine machine)
{
    /// <summary>The time in which a parent must act.</summary>
    private const long Patience = 5 * Machine.Second;

    private readonly Crashes _crashes = new();
    private readonly List<OpenCrash> _open = [];

    /// <summary>Gets or sets what is told of each crash, and of who has handled it.</summary>
    public Action<ProgramCrash, CrashHandler>? Report { get; set; }

    /// <summary>Gets whether a parent still has time to act.</summary>
    public bool IsOpen => _open.Count > 0;

    /// <inheritdoc cref="Crashes.Hear"/>
    public void Hear(ProgramProcess process, ReadOnlySpan<byte> content)
    {
        if (Report is not null) _crashes.Hear(process, content);
    }

    /// <summary>A process has ended.</summary>
    /// <param name="process">The process.</param>
    /// <param name="handler">Who handles its end, if the supervisor has started it.</param>
    /// <param name="mustServe">Whether it was a server, whose exit is a crash even with the code 0.</param>
    public void OnEnded(ProgramProcess process, CrashHandler handler, bool mustServe)
    {
        if (Report is null) return;
        var crash = _crashes.Of(process);
        foreach (var child in _open.FindAll(open => open.Parent == process))
        {
            if (crash is null && process is { ExitCode: not 0, FatalSignal: 0 }
                && process.EndedAt - child.Time < Machine.Second && _open.Remove(child))
                crash = child.Crash;
            Close(child, CrashHandler.Parent);
        }

        var restarts = handler is CrashHandler.RestartPolicy or CrashHandler.DiskRestart;
        if (crash is null)
        {
            if (restarts) Report(Crashes.ExitOf(process), handler);
            else if (mustServe) Report(Crashes.ExitOf(process) with { What = "ended by itself" }, handler);
        }
        else if (crash.IsMemoryError || (handler == CrashHandler.DiskRestart && !Crashes.MayFollowDiskError(crash)))
        {
            Report(crash, CrashHandler.Nobody);
        }
        else if (process.Parent is { } parent)
        {
            var open = new OpenCrash(crash, parent, process.OwnId, process.EndedAt);
            _open.Add(open);
            machine.After(Patience, () => Close(open, open.IsHandled ? CrashHandler.Parent : CrashHandler.Nobody));
        }
        else
        {
            Report(crash, handler);
        }
    }

    /// <summary>No parent gets more time, because a fault or the end of the run has come first.</summary>
    public void Excuse()
    {
        foreach (var open in _open.ToList()) Close(open, CrashHandler.Parent);
    }

    private void Close(OpenCrash open, CrashHandler handler)
    {
        if (_open.Remove(open)) Report!(open.Crash, handler);
    }

    private sealed record OpenCrash(ProgramCrash Crash, ProgramProcess Parent, int Child, long Time)
    {
        public bool IsHandled => Parent.ActedAt >= Time && !Parent.EndedChildren.ContainsKey(Child);
    }
}
