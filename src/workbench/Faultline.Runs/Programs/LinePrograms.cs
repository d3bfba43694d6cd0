using Faultline.Programs;
using Faultline.Programs.Lines;
using Faultline.Simulation.Worlds;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Programs;

/// <summary>What the programs of a run have to say besides their messages.</summary>
/// <param name="Logs">What each host has written to its standard error, by its name.</param>
/// <param name="Warning">A sentence that says why the run may not repeat; null if it does.</param>
/// <param name="RanInRealTime">Whether they ran in real time.</param>
internal sealed record ProgramNotes(IReadOnlyDictionary<string, string> Logs, string? Warning, bool RanInRealTime);

/// <summary>The programs of a system whose nodes exchange lines.</summary>
internal sealed class LinePrograms : IDisposable
{
    private readonly ClientLog _log = new(clients: 0);
    private readonly LineRun _run;

    private LinePrograms(ILinePrograms system, RunSetup setup, World world, CancellationToken cancellation) =>
        _run = LineRun.Create(world, system, setup.Cluster, _log.Add, cancellation);

    /// <summary>What they have written so far.</summary>
    public ProgramNotes Notes => new(_log.Logs, _run.Warning, _run.IsInRealTime);

    /// <summary>Whether the nodes of a system are such programs.</summary>
    public static bool Has(RunSetup setup) => setup.System is ILinePrograms;

    /// <summary>Prepares the programs of a world; null if its nodes are none.</summary>
    /// <exception cref="BadInputException">They cannot run.</exception>
    public static LinePrograms? Start(RunSetup setup, World world, CancellationToken cancellation) =>
        setup.System is ILinePrograms system ? Guard(() => new LinePrograms(system, setup, world, cancellation)) : null;

    /// <summary>Runs nodes and programs up to a time.</summary>
    /// <exception cref="BadInputException">A program does something that cannot be simulated.</exception>
    public void RunUntil(TimeSpan time) => _ = Guard(() =>
    {
        _run.RunUntil(time);
        return this;
    });

    public void Dispose() => _run.Dispose();

    private static T Guard<T>(Func<T> act)
    {
        try
        {
            return act();
        }
        catch (ProgramException error)
        {
            throw new BadInputException(error.Message, error);
        }
    }
}
