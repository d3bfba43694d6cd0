namespace Faultline.Programs.Drivers;

/// <summary>Starts the program of each client once. The run ends with them.</summary>
internal sealed class ClientDriver(IDrivenRun run) : IRunDriver
{
    public bool HasFailed => run.Cluster.StopsClients && run.Clients.HasFailed;

    /// <remarks>The last command needs a cluster that has healed.</remarks>
    public bool IsOver => run.Clients.HaveEnded && (run.Cluster.Finally is null || run.Cluster.Plan.Faults.Count == 0);

    public void Prepare(Action prepared) => prepared();

    public void Start(BusyPeriods? busy) =>
        run.Clients.Start(run.Cluster.Clients.Select(client => client with { Busy = busy }));

    public ProgramEnd Finish(ProgramEnd end, TimeSpan healed)
    {
        var recovered = run.AwaitNodes(healed);
        end = run.AwaitClients(end, healed, recovered);
        return run.Conclude(end);
    }
}
