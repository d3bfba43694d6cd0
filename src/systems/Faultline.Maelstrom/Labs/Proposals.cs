using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Labs;

/// <summary>The situations that the rules of Paxos exist for.</summary>
/// <remarks>
/// The messages of a solution are its own, so faults are aimed by time: with a mean latency of 5 ms, phase 1 ends
/// after about 10 ms and phase 2 after 20 ms. Several instances run side by side, and a fault meets each at another
/// step.
/// </remarks>
internal sealed class Proposals(Schedule run)
{
    /// <summary>The milliseconds in which a proposer can be expected to retry.</summary>
    private const int Episode = 1_200;

    private const int SideBySide = 5;

    private int _instances;

    /// <summary>Each of some nodes proposes when the one before it has its response.</summary>
    public void InTurn(IEnumerable<NodeId> nodes)
    {
        var instance = NewInstances(1);
        foreach (var node in run.Shuffled(nodes))
        {
            Propose(node, instance);
            run.Wait(500);
        }
    }

    /// <summary>Three proposals come at nearly the same time, sometimes two of them to one node.</summary>
    public void Rivals()
    {
        var instance = NewInstances(1);
        foreach (var node in run.Shuffled(run.Nodes).Take(2).Append(run.AnyNode()))
        {
            Propose(node, instance);
            run.Wait(run.Between(0, 8));
        }

        run.Wait(300);
    }

    /// <summary>Responses to old ballots arrive during new ones.</summary>
    public void BadNetwork()
    {
        const int time = 5_000;
        run.Lose(15, time);
        run.Duplicate(20, time);
        run.Delay(50, longest: run.Random.Pick([60, 300, 800]), time);
        for (var round = 0; round < 10; round++) Rivals();
        run.Wait(time / 2);
    }

    /// <summary>Both sides of a partition propose, and votes arrive twice.</summary>
    public void Split()
    {
        var (left, _, right) = Quorums.Draw(run);
        var instances = NewInstances(2);
        run.Isolate(right, Episode);
        run.Duplicate(100, Episode);
        Propose(left[0], instances);
        Propose(right[0], instances);
        run.Wait(2 * Episode);
    }

    /// <summary>Two proposers share only one acceptor, which may restart between their two phases.</summary>
    public void Bridge(Outage? outage)
    {
        var (left, shared, right) = Quorums.Draw(run);
        var instances = NewInstances(SideBySide);
        run.Cut(left, right, Episode);
        Propose(left[0], instances);
        Propose(right[0], instances);
        run.Wait(run.Between(9, 13));
        if (outage is not null) run.Stop([shared], outage, 1);
        run.Wait(Episode);
    }

    /// <summary>A minority accepts one value, a majority then chooses another, and a third ballot finds both.</summary>
    public void Handover()
    {
        var (left, shared, right) = Quorums.Draw(run);
        var instances = NewInstances(SideBySide);
        var untilChosen = run.Between(17, 22);
        Propose(left[0], instances);
        run.Wait(8);
        run.Isolate(left, 20, oneWay: true);
        run.Wait(20);
        run.Isolate(left, untilChosen + 20);
        Propose(right[0], instances);
        run.Wait(untilChosen);
        run.Isolate(right, 20, oneWay: true);
        run.Wait(20);
        run.Isolate(right, Episode);
        Propose(run.OneIn(2) ? shared : left[0], instances);
        run.Wait(Episode + 100);
    }

    /// <summary>
    /// The shared node promises the left side, and then accepts a value of the right side, whose prepare it has missed.
    /// Its promise arrives only after that value is chosen.
    /// </summary>
    /// <param name="lateness">The milliseconds in between, in which the left side may begin a new ballot.</param>
    public void LatePromise(int lateness)
    {
        const int hop = 10;
        var (left, shared, right) = Quorums.Draw(run);
        var instances = NewInstances(2);
        run.Hold([shared], left, (4 * hop) + lateness);
        run.Cut(right, left, hop, oneWay: true);
        Propose(left[0], instances);
        run.Wait(hop);

        // The prepare of the right side reaches only the left side.
        run.Cut(right, [shared], hop, oneWay: true);
        run.Hold(left, right, hop);
        Propose(right[0], instances);
        run.Wait(hop);

        // Its accept reaches only the shared node.
        run.Cut(right, left, 2 * hop, oneWay: true);
        run.Hold([shared], right, 2 * hop);
        run.Wait(2 * hop);

        // Nobody else learns what it has chosen.
        run.Isolate(right, lateness + Episode, oneWay: true);
        run.Cut(left, [shared], lateness, oneWay: true);
        run.Wait(lateness + Episode + 100);
    }

    /// <summary>A proposer hears no response, and raises its ballot for long. The others must then outbid it.</summary>
    public void Outbid()
    {
        const int deaf = 30_000, recovery = 10_500;
        var (left, shared, right) = Quorums.Draw(run);
        var instances = NewInstances(1);
        run.Cut([shared, .. right], left, deaf, oneWay: true);
        Propose(left[0], instances);
        run.Wait(deaf);
        run.Isolate(left, recovery + Majority.Timeout + Episode);
        run.Wait(recovery);
        Propose(shared, instances);
        run.Wait(Majority.Timeout + Episode);
    }

    /// <summary>The only acceptor that two majorities share goes down as it accepts, or soon afterwards.</summary>
    public void Amnesia(Outage outage)
    {
        const int downtime = 100;
        var (left, shared, right) = Quorums.Draw(run);
        var instances = NewInstances(3);
        var untilAccept = run.Between(11, 16);
        run.Isolate(left, untilAccept + downtime);
        Propose(right[0], instances);
        run.Wait(untilAccept);
        if (run.OneIn(2)) run.Stop([shared], outage, downtime, Outage.AfterMessage(shared));
        else run.Stop([shared], outage.Untidy(run.Random), downtime, Outage.AtDiskStep(shared, run.Between(1, 6)));
        run.Wait(downtime - 10);
        run.Isolate(right, Episode);
        run.Wait(200);
        Propose(left[0], instances);
        run.Wait(Episode);
    }

    /// <summary>Proposes again in some old instances and in a new one, when the nodes must have recovered.</summary>
    public void Review()
    {
        run.Settle();
        foreach (var instance in run.Shuffled(Enumerable.Range(1, _instances)).Take(10))
        {
            Propose(run.AnyNode(), [instance]);
            run.Wait(100);
        }

        InTurn(run.Nodes);
    }

    private int[] NewInstances(int count)
    {
        int[] instances = [.. Enumerable.Range(_instances + 1, count)];
        _instances += count;
        return instances;
    }

    private void Propose(NodeId node, int[] instances)
    {
        foreach (var instance in instances) run.AskAtOnce(node, new Propose(instance, run.NewText("v")));
    }
}
