using Faultline.Programs.Supervision;

namespace Faultline.Programs.Snapshots;

/// <summary>A run of programs that can stop on its way, and be saved there. Neither changes its course.</summary>
public sealed class OpenRun : IDisposable
{
    /// <summary>For so long a run goes on to find a moment at which it can be saved.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(40);

    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(2);

    private readonly ClusterRun _run;
    private bool _hasEnded;

    /// <summary>Starts a run.</summary>
    /// <param name="cluster">The programs.</param>
    /// <param name="cancellation">Ends the run, and all programs.</param>
    /// <exception cref="ProgramException">A program cannot run; the message says why.</exception>
    public OpenRun(ProgramCluster cluster, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        if (MachineCheck.Result.Obstacle is { } obstacle) throw new ProgramException(obstacle);
        _run = new ClusterRun(cluster, cancellation);
        try
        {
            _run.Prepare();
        }
        catch
        {
            _run.Dispose();
            throw;
        }
    }

    internal OpenRun(ClusterRun run) => _run = run;

    /// <summary>Gets the assertions inside its programs so far.</summary>
    public IReadOnlyList<ProgramAssertion> Assertions => _run.Hosts.Machine.Assertions.All;

    /// <summary>Gets what its probes have shown so far; null without any.</summary>
    internal Probing.ProbeResult? Probed => _run.Probes?.Result;

    /// <summary>Gets the probes of a run that has some.</summary>
    internal Probing.ProbeDriver Probes => _run.Probes ?? throw new InvalidOperationException("The run has no probes.");

    /// <summary>Gets the means to lead such a run step by step.</summary>
    internal Sessions.Session Session => new(_run, Probes);

    /// <summary>Runs the programs up to a time, as the plan of faults counts it.</summary>
    /// <param name="time">The time.</param>
    /// <returns>False if the run has come to its end before.</returns>
    /// <exception cref="ProgramException">A program cannot run; the message says why.</exception>
    public bool RunUntil(TimeSpan time) => _run.RunUntil(time);

    /// <summary>Runs the nodes of a run with a boot seed until they are ready, or up to a time.</summary>
    /// <returns>Whether other runs would save time by a snapshot of this moment.</returns>
    internal bool RunToRoot(TimeSpan? latest) => _run.RunToRoot(latest ?? TimeSpan.MaxValue);

    /// <summary>Runs the nodes and the set-up.</summary>
    /// <returns>The time at which the clients have started; null if they never do.</returns>
    internal TimeSpan? RunToClients() => _run.RunToClients();

    /// <summary>Runs the nodes and the set-up of a run with probes.</summary>
    /// <returns>Whether its probes are about to begin.</returns>
    internal bool RunToProbes() => _run.RunToProbes();

    /// <summary>Gets the node that has become the leader last; none if no node has.</summary>
    internal NodeId Leader => _run.Hosts.Machine.World.Observers.Leader;

    /// <summary>Saves the run now, or within the <see cref="Patience"/> if a program is just too busy.</summary>
    /// <param name="copy">Copies the simulator's state.</param>
    /// <param name="own">What the caller wants back with each copy, such as what takes the output; may be null.</param>
    /// <returns>The snapshot.</returns>
    /// <exception cref="SnapshotException">It cannot be saved; the message names the program.</exception>
    public RunSnapshot Save(StateCopier copy, object? own = null)
    {
        for (var end = _run.PlanTime + Patience; ;)
        {
            try
            {
                RunSnapshot? snapshot = null;
                _run.Hosts.Do(() => snapshot = new RunSnapshot(_run, own, copy));
                return snapshot!;
            }
            catch (SnapshotException error) when (error.IsPassing)
            {
                if (_run.PlanTime + Step > end || !_run.Advance(Step)) throw;
            }
            catch (Exception error) when (SnapshotException.IsCause(error))
            {
                throw new SnapshotException(error.Message, error);
            }
        }
    }

    /// <summary>Runs the programs until their clients have ended.</summary>
    /// <returns>How it ended.</returns>
    /// <exception cref="ProgramException">A program cannot run; the message says why.</exception>
    public ProgramResult Finish() => _run.Finish();

    /// <summary>Runs the programs up to a visit, with which the run ends.</summary>
    /// <param name="visit">The host, and a moment that has not passed.</param>
    /// <exception cref="ProgramException">A program cannot run; the message says why.</exception>
    public void Visit(HostVisit visit)
    {
        _run.Expect(visit);
        _run.Finish();
    }

    /// <inheritdoc cref="ClusterRun.Expect"/>
    internal void Expect(HostVisit visit) => _run.Expect(visit);

    /// <summary>Ends all programs, and removes their files.</summary>
    public void Dispose()
    {
        if (!_hasEnded) _run.Dispose();
        _hasEnded = true;
    }
}
