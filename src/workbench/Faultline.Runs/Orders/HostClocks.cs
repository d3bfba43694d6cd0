using Faultline.Simulation.Clocks;
using Faultline.Simulation.Faults;

namespace Faultline.Workbench.Orders;

/// <summary>The readings of all wall clocks at any moment of a run, according to the faults of its plan.</summary>
internal sealed class HostClocks
{
    private static readonly SimulatedClock Right = new();

    private readonly Dictionary<NodeId, List<(TimeSpan From, SimulatedClock Clock)>> _clocks = [];

    public HostClocks(FaultPlan plan)
    {
        var changes = new List<(TimeSpan At, NodeId Node, Action<SimulatedClock> Change)>();
        foreach (var fault in plan.Faults.OfType<HostFault>())
        {
            foreach (var node in fault.Nodes)
            {
                switch (fault)
                {
                    case ClockJumpFault jump:
                        Add(fault, node, clock => clock.Jump(jump.Jump.Ticks), clock => clock.Jump(-jump.Jump.Ticks));
                        break;
                    case ClockDriftFault drift:
                        Add(fault, node, clock => clock.Drift(fault.Start.Ticks, drift.PerMillion), clock =>
                            clock.Drift(fault.End.Ticks, -drift.PerMillion));
                        break;
                }
            }
        }

        foreach (var ofNode in changes.OrderBy(static change => change.At).GroupBy(static change => change.Node))
        {
            // Each stretch has a clock that has lived through all before it.
            Action<SimulatedClock>[] lived = [.. ofNode.Select(static change => change.Change)];
            _clocks[ofNode.Key] = [.. ofNode.Select((change, count) => (change.At, After(lived[..(count + 1)])))];
        }

        void Add(Fault fault, NodeId node, Action<SimulatedClock> begin, Action<SimulatedClock> end)
        {
            changes.Add((fault.Start, node, begin));
            if (!fault.Forever) changes.Add((fault.End, node, end));
        }
    }

    /// <summary>Gets the reading of a host's wall clock.</summary>
    /// <param name="host">The host.</param>
    /// <param name="time">The true time, since the start of the run.</param>
    public DateTimeOffset Read(NodeId host, TimeSpan time)
    {
        var clock = Right;
        if (_clocks.TryGetValue(host, out var stretches))
        {
            foreach (var (from, other) in stretches)
            {
                if (from > time) break;
                clock = other;
            }
        }

        return clock.Read(time.Ticks).GetUtcNow();
    }

    private static SimulatedClock After(Action<SimulatedClock>[] changes)
    {
        var clock = new SimulatedClock();
        foreach (var change in changes) change(clock);
        return clock;
    }
}
