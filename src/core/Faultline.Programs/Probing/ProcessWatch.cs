using Faultline.Programs.Machines;
using Faultline.Programs.Supervision;

namespace Faultline.Programs.Probing;

/// <summary>Records how the processes of one node end, and restarts a service that only lacks a policy.</summary>
internal sealed class ProcessWatch(Supervisor node)
{
    /// <summary>A service that still exits so long after the faults needs more than a restart policy.</summary>
    private static readonly TimeSpan RestartPeriod = TimeSpan.FromMinutes(2);

    private readonly OrderedDictionary<string, ProgramCrash> _failedChildren = [];
    private readonly HashSet<(int Id, long Started)> _inBaseline = [];
    private ProgramExit? _exit;

    public ServiceState State => new(node.Id)
    {
        Exit = _exit,
        ExitWithoutPolicy = node.ExitWithoutPolicy,
        Processes = [.. node.Processes.Select(static process => process.Name)],
        LastingProcesses = [.. node.Processes.Where(WasInBaseline).Select(static process => process.Name)],
        FailedChildren = [.. _failedChildren.Values],
        FailedLookups = [.. node.Host.FailedLookups],
    };

    /// <summary>Gets whether a node has neither exited for good nor been given up.</summary>
    public static bool Runs(Supervisor node) => node is { Result: null, IsGivenUp: false };

    public void OnBaselinePassed()
    {
        _inBaseline.UnionWith(node.Processes.Select(static process => (process.OwnId, process.Started)));
        node.AssumesRestartPolicy = true;
        node.ChildEnded = OnChildEnded;
    }

    /// <param name="now">The time.</param>
    /// <param name="healed">The end of the last fault.</param>
    public void Poll(TimeSpan now, TimeSpan healed)
    {
        _exit = node.Result is { } code ? _exit ?? new ProgramExit(node.Id, code, now) : null;
        if (now > healed + RestartPeriod && now > node.ExitWithoutPolicy?.Time + RestartPeriod)
            node.AssumesRestartPolicy = false;
    }

    private bool WasInBaseline(ProgramProcess process) => _inBaseline.Contains((process.OwnId, process.Started));

    /// <summary>A fork of a server often serves one connection, and may fail with it. A signal was asked for.</summary>
    private void OnChildEnded(ProgramProcess process)
    {
        var isFork = ReferenceEquals(process.Program, process.Parent?.Program);
        if (process.ExitCode is > 0 and < 128 && !isFork) _failedChildren[process.Name] = Crashes.ExitOf(process);
    }
}

/// <summary>The processes of a node at the end of a run.</summary>
internal sealed record ServiceState(NodeId Host)
{
    /// <summary>Gets the exit after which nothing has started it again; null if it still runs.</summary>
    public ProgramExit? Exit { get; init; }

    /// <inheritdoc cref="Supervisor.ExitWithoutPolicy"/>
    public ProgramExit? ExitWithoutPolicy { get; init; }

    /// <summary>Gets the name of each process that runs.</summary>
    public IReadOnlyList<string> Processes { get; init; } = [];

    /// <summary>Gets the name of each process that has been running since the baseline.</summary>
    public IReadOnlyList<string> LastingProcesses { get; init; } = [];

    /// <summary>Gets the last failure since the baseline of each program that its main program has started.</summary>
    public IReadOnlyList<ProgramCrash> FailedChildren { get; init; } = [];

    /// <inheritdoc cref="ProgramHost.FailedLookups"/>
    public IReadOnlyList<string> FailedLookups { get; init; } = [];
}
