namespace Faultline.Programs.Drivers;

/// <summary>Runs the commands of a test template inside the containers, beside any clients.</summary>
internal sealed class TemplateDriver(IDrivenRun run, TestTimeline timeline) : IRunDriver
{
    /// <summary>The time for the command that ends a test. Many of them wait until the system has recovered.</summary>
    private static readonly TimeSpan EndingLimit = TimeSpan.FromMinutes(5);

    private readonly ClientDriver _clients = new(run);

    public bool HasFailed => _clients.HasFailed || timeline.HasFailed;

    public bool IsOver => timeline.IsOver && run.Clients.All.Count == 0;

    public void Prepare(Action prepared) => timeline.Prepare(prepared);

    public void Start(BusyPeriods? busy)
    {
        _clients.Start(busy);
        timeline.Begin(run.Cluster.Limit + run.Delay, run.Cluster.Overtime);
    }

    /// <remarks>The nodes come last, because test commands may keep them down until the test is over.</remarks>
    public ProgramEnd Finish(ProgramEnd end, TimeSpan healed)
    {
        end = run.AwaitClients(end, healed, recovered: healed);
        end = run.Conclude(end);
        run.RunFor(run.Cluster.Overtime + EndingLimit, () => timeline.IsOver);
        run.AwaitNodes(healed);
        return end;
    }

    public ProgramResult AddEvidence(ProgramResult result) =>
        result with { Commands = timeline.Runs, MissedEnding = timeline.MissedEnding };
}
