using Faultline.Model.Operations;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Lies;
using Faultline.Simulation.Networks;
using Faultline.Simulation.Tracing;

namespace Faultline.Simulation.Worlds;

/// <summary>Stops and restarts hosts, and decides what happens to their messages and requests meanwhile.</summary>
internal sealed class Outages(HostKernel? kernel, EventQueue events, HostTable hosts, MessagePath messages, ObserverList observers)
{
    private readonly List<Outage> _present = [];

    /// <summary>Stops a host for as long as a fault lasts; the returned action ends the outage.</summary>
    public Action TakeDown(Host host, FaultEffect effect, bool losesPower = false)
    {
        var outage = new Outage(effect, events.Now, losesPower);
        _present.Add(outage);
        if (losesPower) host.BlackOuts++;
        if (losesPower) host.Stack?.LosePower();
        host.OutageEffects.Add(effect);
        if (host.Node is { } node) End(host, node, outage);
        return () =>
        {
            _present.Remove(outage);
            Count(outage);
            var wasOut = host.OutageEffects.Remove(effect);
            if (losesPower) host.BlackOuts--;
            Invariant.Holds(wasOut && !host.IsUp, $"a host is down as long as a fault lasts: {host.Id} is up");
            Invariant.Holds(host.BlackOuts <= host.OutageEffects.Count, $"each power failure is an outage: {host.Id} has {host.BlackOuts}");
            if (host.OutageEffects.Count > 0) return;
            effect.Add(host.Incarnation == 0 ? EffectUnit.Joins : EffectUnit.Restarts, 1);
            events.Start(host);
            messages.NoticeChangeOfRoutes();
        };
    }

    /// <summary>
    /// Stops a host as soon as its process has ended, which was asked to, and at the latest when its time for that is over.
    /// </summary>
    public Action TakeDownAtItsEnd(Host host, FaultEffect effect)
    {
        var patience = host.Node is { } node && kernel is not null ? kernel.PatienceFor(node) : TimeSpan.Zero;
        if (patience == TimeSpan.Zero) return TakeDown(host, effect);
        Action? start = null;
        var isHealed = false;
        Action end = () =>
        {
            host.Ending = null;
            start = TakeDown(host, effect);
            if (isHealed) start();
        };
        host.Ending = end;
        events.At(events.Now + patience.Ticks, new WorldAction($"{host.Id} has had its time to end", () =>
        {
            if (host.Ending == end) end();
        }));
        return () =>
        {
            isHealed = true;
            start?.Invoke();
        };
    }

    /// <summary>Stops a host whose process has ended by itself.</summary>
    /// <returns>An action that starts the next process; null if the fault does so that has asked this one to end.</returns>
    public Action? TakeDownAfterItsEnd(Host host)
    {
        if (host.Ending is null) return TakeDown(host, new FaultEffect());
        host.Ending();
        return null;
    }

    /// <summary>Ends a process that holds more than it may, as an operating system does that has no memory left.</summary>
    public void GuardMemory(Host host, Node node)
    {
        var limit = host.MemoryLimits[0];
        foreach (var other in host.MemoryLimits)
            if (other.Budget < limit.Budget) limit = other;
        var left = limit.Budget - node.MemoryInUse;
        if (left >= limit.Headroom / 2) return;
        limit.Effect.Add(EffectUnit.StepsShortOfMemory, 1);
        if (left >= 0) return;
        limit.Effect.Add(EffectUnit.Kills, 1);
        host.Disk.Crash();
        events.At(events.Now + limit.RestartAfter.Ticks, new WorldAction($"{host.Id} is started again", TakeDown(host, limit.Effect)));
    }

    /// <summary>Handles an event for a host that is down.</summary>
    public void Miss(Host host, in WorldEvent item)
    {
        if (item.Kind == WorldEventKind.Message)
        {
            messages.Counters.Lose(LossReason.ReceiverDown);
            observers.Tell(TraceKind.Missed, host.Id, hosts[item.Source].Id, item.Number, item.Payload);
            if (host.OutageEffects.Count > 0) host.OutageEffects[0].Add(EffectUnit.MessagesDropped, 1);
            AnswerForNobody(host, item);
        }
        else if (item.Kind == WorldEventKind.Storage)
        {
            // The machine may be up without the process: its disk completes the pending requests.
            host.Disk.Finish((DiskRequest)item.Payload!);
        }
        else if (item.Kind == WorldEventKind.Request)
        {
            observers.Completed(item.Number, OperationOutcome.Fail, null, $"{host.Id} is down");
        }
    }

    /// <summary>Counts the outages that outlast a run. All others count when they end.</summary>
    public void CountPresent() => _present.ForEach(Count);

    private void Count(Outage outage) => outage.Effect.Add(EffectUnit.TicksDown, events.Now - outage.Since);

    private void End(Host host, Node node, Outage outage)
    {
        host.Stop();
        messages.NoticeChangeOfRoutes();
        observers.Tell(TraceKind.Stopped, host.Id);
        if (host.Processor is { } processor)
            foreach (var item in processor.Empty())
                Miss(host, item);
        Invariant.Holds(host.Processor is not { IsBusy: true }, $"work ends with its process: {host.Id} is down and busy");
        observers.Down(host.Id, outage);
        if (kernel is not null && host.BlackOuts == 0)
            foreach (var (to, message) in kernel.OnDied(node)) messages.Send(host, new Sending(host.Id, to, message));
        host.Ending?.Invoke();
    }

    /// <summary>Answers for a host whose process is gone, if the machine still has power.</summary>
    private void AnswerForNobody(Host host, in WorldEvent item)
    {
        if (kernel is null || host.BlackOuts > 0 || host.OutageEffects.Count == 0) return;
        if (messages.Decode(item.Payload!) is { } message && kernel.OnMissed(message) is { } answer)
            messages.Send(host, new Sending(host.Id, hosts[item.Source].Id, answer));
    }
}
