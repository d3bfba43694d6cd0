using Faultline.Checking.Linearizability;
using Faultline.Programs;
using Faultline.Simulation.Worlds;
using Faultline.Workbench.Stepping;

namespace Faultline.Workbench.Runs;

/// <summary>Options for observing a run. They do not influence it.</summary>
public sealed record RunOptions
{
    /// <summary>Whether to keep a fingerprint for each event. Default: false.</summary>
    public bool KeepFingerprints { get; init; }

    /// <summary>The fingerprints of an earlier run to compare with. Default: null.</summary>
    public ushort[]? Expected { get; init; }

    /// <summary>Whether receivers get messages decoded from bytes. Default: false.</summary>
    public bool CarryBytes { get; init; }

    /// <summary>An observer of the world, such as a <see cref="Simulation.Tracing.Recording"/>; null for none.</summary>
    public WorldObserver? Observer { get; init; }

    /// <summary>Receives moments of the run, from which it can be entered again; null for none.</summary>
    public RunMoments? Moments { get; init; }

    /// <summary>Called about 400 times with the progress; null for none.</summary>
    public Action<RunProgress>? Progress { get; init; }

    /// <summary>Called as often with the history so far, unless the nodes are programs; null for none.</summary>
    public Action<History>? HistorySoFar { get; init; }

    /// <summary>Called with a sentence that says why the run does not get on; null for none.</summary>
    public Action<string>? Notice { get; init; }

    /// <summary>Takes a line for each system call of Linux programs; null for none.</summary>
    public TextWriter? Calls { get; init; }

    /// <summary>Called with what Linux programs print; null for none.</summary>
    public Action<ProgramOutput>? Output { get; init; }

    /// <summary>The folder for the results of the run, which Linux programs do not see; null for none.</summary>
    public string? Results { get; init; }

    /// <summary>Takes the packets between the hosts of Linux programs; null for none.</summary>
    public PacketCapture? Packets { get; init; }

    /// <summary>Takes the code that the Linux programs of nodes reach; null for none.</summary>
    public Faultline.Programs.Points.CodeCoverage? Coverage { get; init; }

    /// <summary>Keeps moments of runs of Linux programs, from which later runs go on; null for none.</summary>
    /// <remarks>A run whose calls, output, packets or coverage are wanted uses none.</remarks>
    public Snapshots.SnapshotStore? Snapshots { get; init; }

    /// <summary>Takes each packet that a host of Linux programs sends, with its time; null for nobody.</summary>
    internal Action<TimeSpan, NodeId, Simulation.Transport.IpPacket>? Sent { get; init; }

    /// <summary>The control runs that experiments of one project share; null if each runs its own.</summary>
    internal Programs.ControlRuns? Controls { get; init; }

    /// <summary>How Linux programs run on the real kernel; null to simulate it.</summary>
    internal Faultline.Programs.Live.LiveRun? Live { get; init; }

    /// <summary>Whether nodes load the hooks that show stacks. These change a run, so it must decide nothing.</summary>
    internal bool LoadsStackHooks { get; init; }

    /// <summary>The limits of each check. Default: <see cref="SearchLimits.Default"/>.</summary>
    public SearchLimits CheckLimits { get; init; } = SearchLimits.Default;

    /// <summary>Cancels the run.</summary>
    public CancellationToken Cancellation { get; init; }
}

/// <summary>The progress of a run.</summary>
/// <param name="Stage">The current stage, such as <c>running</c> or <c>checking linearizable</c>.</param>
/// <param name="Virtual">The elapsed virtual time.</param>
/// <param name="Duration">The virtual duration of the run.</param>
/// <param name="Events">The number of events so far.</param>
public readonly record struct RunProgress(string Stage, TimeSpan Virtual, TimeSpan Duration, long Events);
