using Faultline.Simulation.Tracing;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Lines;

/// <summary>Runs the programs of a world's <see cref="LineNode"/>s: in virtual time, or in real time where that cannot be.</summary>
public abstract class LineRun : WorldObserver, IDisposable
{
    private protected LineRun(World world) => World = world;

    public override bool WantsTrace => true;

    /// <summary>Gets a sentence that says why the run may not repeat; null if it does.</summary>
    public abstract string? Warning { get; }

    /// <summary>Gets what programs have used that the simulator lacks or only pretends.</summary>
    public virtual IReadOnlyList<ProgramDifference> Differences => [];

    /// <summary>Gets whether the programs run in real time.</summary>
    public bool IsInRealTime => this is RealTimeLineRun;

    private protected World World { get; }

    /// <summary>Prepares a program for each node. The programs start with their nodes.</summary>
    /// <param name="world">The world, in which nothing has happened yet.</param>
    /// <param name="system">The system.</param>
    /// <param name="cluster">The run's nodes, clients and options.</param>
    /// <param name="output">Takes what the programs write to their standard error.</param>
    /// <param name="cancellation">Ends the programs.</param>
    /// <returns>The run.</returns>
    /// <exception cref="ProgramException">A program cannot run.</exception>
    public static LineRun Create(
        World world, ILinePrograms system, Cluster cluster, Action<ProgramOutput> output, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(world);
        ArgumentNullException.ThrowIfNull(system);
        ArgumentNullException.ThrowIfNull(cluster);
        var obstacle = system.RunsInRealTime(cluster) ? "" : MachineCheck.Result.Obstacle;
        LineRun run = obstacle is null
            ? new SimulatedLineRun(world, system, cluster, output, cancellation)
            : new RealTimeLineRun(world, system, cluster, output, obstacle, cancellation);
        world.Observe(run);
        return run;
    }

    /// <summary>Runs nodes and programs up to a time, unless an error stops the world.</summary>
    /// <param name="time">The time, inclusive.</param>
    /// <exception cref="ProgramException">A program does something that cannot be simulated.</exception>
    public abstract void RunUntil(TimeSpan time);

    public override void OnTrace(in TraceEntry entry)
    {
        if (entry.Kind == TraceKind.Started && World.NodeOn(entry.Host) is LineNode node) Start(entry.Host, node);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        End();
        GC.SuppressFinalize(this);
    }

    internal override bool Wants(TraceKind kind) => kind == TraceKind.Started;

    /// <summary>Starts the program of a node that has just started.</summary>
    private protected abstract void Start(NodeId id, LineNode node);

    /// <summary>Ends all programs.</summary>
    private protected abstract void End();

    /// <summary>Lets a node do something as a step of its own, unless it has crashed meanwhile.</summary>
    private protected void Step(NodeId id, LineNode node, Action<NodeContext> act)
    {
        var host = World.Hosts[id];
        if (host.Node != node) return;
        var context = host.Context!;
        context.Clock = host.Clock.Read(World.Events.Now);
        act(context);
        World.Wake(id);
    }
}
