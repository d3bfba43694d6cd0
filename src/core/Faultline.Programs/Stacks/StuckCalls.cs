using Faultline.Programs.Machines;
using Faultline.Programs.Protocols;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Stacks;

/// <summary>Watches the calls of one host for those that it waits for in vain.</summary>
/// <remarks>A blocking read on a sound connection also waits for long, so that does not count.</remarks>
internal sealed class StuckCalls
{
    private static readonly TimeSpan LongWait = TimeSpan.FromSeconds(20);

    private readonly Machine _machine;
    private readonly List<(RemoteCall Call, TimeSpan Time)> _calls = [];

    public StuckCalls(Machine machine, NodeId caller)
    {
        _machine = machine;
        machine.Calls.Called += tracked =>
        {
            if (tracked.Call is { IsSetup: false, ExpectsResponse: true } call && call.Caller == caller)
                _calls.Add((call, Now));
        };
    }

    private TimeSpan Now => TimeSpan.FromTicks(_machine.Now / Machine.Tick);

    /// <summary>Gets the connection and the time of the first such call; null if there is none.</summary>
    public (ulong Connection, TimeSpan Time)? FindFirst()
    {
        foreach (var (call, time) in _calls)
            if (Now - time >= LongWait && IsStuck(call))
                return (call.Connection, time);
        return null;
    }

    private bool IsStuck(RemoteCall call)
    {
        if (_machine.Calls.EndOf(call.Caller, call) is not { HasOwner: true, State: TcpState.Established } caller)
            return false;

        var hasResponded = call.ResponseSequence >= 0;
        if (hasResponded) return caller.Received <= call.ResponseSequence;
        return _machine.Calls.EndOf(call.Callee, call) is not { } callee || callee.Received < caller.Sent;
    }
}
