using Faultline.Simulation.Disks;

namespace Faultline.Maelstrom.Labs.Searching;

/// <summary>A node that needs no other loses power in a change, in its recovery, and after its next change.</summary>
/// <param name="Point">The step of the change.</param>
/// <param name="Keeps">What the disk keeps of unsynced changes.</param>
/// <param name="StepOfRecovery">The disk step of the recovery, from 1; 0 if the recovery is not interrupted.</param>
internal sealed record Restart(Point Point, Survivors Keeps, int StepOfRecovery) : Episode
{
    private const int Downtime = 200, Recovery = 2_500, MaxStepOfRecovery = 5;

    public static IEnumerable<Restart> All(Conduct conduct) =>
        from point in conduct.Points
        where point.IsOfAsked
        from keeps in Enum.GetValues<Survivors>()
        from step in Enumerable.Range(0, MaxStepOfRecovery + 1)
        select new Restart(point, keeps, step);

    public override void Write(Schedule run, Clients clients, Conduct conduct)
    {
        var node = run.AnyNode();
        var outage = new Outage(Keeps);
        clients.Prepare([node]);
        run.Stop([node], outage, Downtime, Point.At(node, peer: node));
        clients.Change(node);
        run.Wait(Downtime / 2);
        clients.WhileDown(node);
        run.Wait(Downtime / 2);
        if (StepOfRecovery > 0) run.Stop([node], outage, Downtime, Outage.AtDiskStep(node, StepOfRecovery));
        run.Wait(Recovery);
        clients.Look(node);

        clients.Change(node);
        run.Wait(Downtime / 2);
        run.Stop([node], Outage.PowerLoss, Downtime);
        run.Wait(Recovery);
        clients.Look(node);
    }
}
