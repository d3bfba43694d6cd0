using Faultline.Simulation.Faults;
using Faultline.Simulation.Networks;

namespace Faultline.Simulation.Worlds;

/// <summary>A host's processor: it handles one event at a time, and others wait in the inbox, first come, first served.</summary>
/// <remarks>
/// Guarantees: 1. events are handled in the order of their arrival; 2. the number of waiting messages and requests is bounded; 3. timers
/// and disk completions wait in the same queue, and are never refused.
/// </remarks>
/// <param name="service">The service time of a message or request; null for none.</param>
/// <param name="inbox">The maximum number of waiting messages and requests.</param>
/// <param name="random">The random numbers for service times.</param>
internal sealed class Processor(LatencyDistribution? service, int inbox, Prng random)
{
    private readonly Queue<WorldEvent> _waiting = new();
    private readonly List<(long Step, FaultEffect Effect)> _slownesses = [];
    private WorldEvent _inWork;
    private int _waitingToBeAccepted;
    private long _works;

    /// <summary>Whether it works on something.</summary>
    public bool IsBusy { get; private set; }

    /// <summary>The number of events in the inbox.</summary>
    public int Waiting => _waiting.Count;

    /// <summary>Makes every step slower from now on; the returned action ends that.</summary>
    public Action SlowDown(long step, FaultEffect effect)
    {
        var slowness = (step, effect);
        _slownesses.Add(slowness);
        return () => _slownesses.Remove(slowness);
    }

    /// <summary>The time that the host needs for an event. Counts it for the faults that make it longer.</summary>
    /// <remarks>Invalid timers, and completions for an earlier process, take no time.</remarks>
    public long TimeFor(Host host, in WorldEvent item)
    {
        if (service is null && _slownesses.Count == 0) return 0;
        if (item.Kind == WorldEventKind.Timer && !host.HasSet(item)) return 0;
        if (item.Kind == WorldEventKind.Storage && item.Incarnation != host.Incarnation) return 0;
        var time = service is not null && IsBounded(item) ? service.Draw(random) : 0;
        foreach (var (step, effect) in _slownesses)
        {
            time += step;
            effect.Add(EffectUnit.StepsDelayed, 1);
            effect.Add(EffectUnit.TicksSlowed, step);
        }

        return time;
    }

    /// <summary>Begins to work; returns the number of this work.</summary>
    public long Begin(in WorldEvent item)
    {
        Invariant.Holds(!IsBusy, $"a processor works on one event at a time: {item.Kind} during {_inWork.Kind}");
        _inWork = item;
        IsBusy = true;
        return ++_works;
    }

    /// <summary>Ends a work; false if the process that did it is gone.</summary>
    public bool TryEnd(long work, out WorldEvent item)
    {
        item = _inWork;
        if (!IsBusy || work != _works) return false;
        _inWork = default;
        IsBusy = false;
        return true;
    }

    /// <summary>Queues an event; false if there is no room for it.</summary>
    public bool TryQueue(in WorldEvent item)
    {
        if (IsBounded(item))
        {
            if (_waitingToBeAccepted >= inbox) return false;
            _waitingToBeAccepted++;
        }

        _waiting.Enqueue(item);
        return true;
    }

    /// <summary>The event that has waited longest; false if none waits.</summary>
    public bool TryTakeNext(out WorldEvent item)
    {
        if (!_waiting.TryDequeue(out item)) return false;
        if (IsBounded(item)) _waitingToBeAccepted--;
        Invariant.Holds(
            _waitingToBeAccepted >= 0 && _waitingToBeAccepted <= _waiting.Count,
            $"the inbox counts the events in it: {_waitingToBeAccepted} of {_waiting.Count}");
        return true;
    }

    /// <summary>Removes the current event and all waiting ones, because the process is gone.</summary>
    public IEnumerable<WorldEvent> Empty()
    {
        if (TryEnd(_works, out var inWork)) yield return inWork;
        while (TryTakeNext(out var next)) yield return next;
    }

    private static bool IsBounded(in WorldEvent item) => item.Kind is WorldEventKind.Message or WorldEventKind.Request;
}
