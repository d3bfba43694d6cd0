using Faultline.Checking.Verdicts;
using Faultline.Internet.Phone.Calls;
using Faultline.Internet.Phone.Wire;
using Faultline.Model.Operations;

namespace Faultline.Internet.Phone.Checks;

/// <summary>If one end of a call is connected, so is the other one.</summary>
internal sealed class SameState(FaultTimes times) : CallCheck(times)
{
    protected override CheckResult ConcludeAll(History history)
    {
        foreach (var call in Calls) OnChange(call);
        return Violations.Conclude(Calls.Count, "calls");
    }

    protected override void OnChange(CallState call)
    {
        if (call.Connected.Count != 1 || Times.Lost.Contains(call.Connected.Min) || !IsOverdue(call.ChangedAt)) return;
        Violations.Add(Now, () => $"{call.Connected.Min} was connected in call {call.Id}, and the other end was not");
    }
}

/// <summary>Checks that a connected call lasts until one of its users hangs up.</summary>
internal sealed class CallsLast(FaultTimes times) : CallCheck(times)
{
    private int _connected;

    protected override CheckResult ConcludeAll(History history) => Violations.Conclude(_connected, "ends of connected calls");

    protected override void OnOver(NodeId node, CallState call, long cause)
    {
        if (!call.WasConnected || !call.Connected.Contains(node)) return;
        _connected++;
        if ((Cause)cause == Cause.HungUp || !IsUntouched(call)) return;
        Violations.Add(Now, () => $"{node} lost call {call.Id} ({(Cause)cause}), and nobody had hung up");
    }
}

/// <summary>
/// Checks that callers soon hear the ringing, or why the call failed. Also reports the delays, and the numbers of blocked and dropped
/// calls.
/// </summary>
internal sealed class SoonHeard(FaultTimes times) : CallCheck(times)
{
    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(10);

    private readonly List<long> _waits = [];
    private int _dropped;
    private int _connected;

    protected override CheckResult ConcludeAll(History history)
    {
        foreach (var call in Calls.Where(static call => !call.HasHeard && !call.Caller.IsNone && call.Phones.Contains(call.Caller)))
            Judge(call, Now - call.DialledAt);
        _waits.Sort();
        if (_waits.Count == 0) return Violations.Conclude(0, "calls");
        var placed = history.Entries.Where(static entry => entry.Operation is PlaceCall && entry.HasEnded).ToArray();
        var blocked = 100.0 * placed.Count(static entry => entry.Outcome != OperationOutcome.Ok) / Math.Max(1, placed.Length);
        var slow = _waits[(int)(0.95 * (_waits.Count - 1))] / 1000.0;
        return Violations.Conclude(_waits.Count, "calls", FormattableString.Invariant(
            $"; 95% heard something within {slow:0.###} s; {blocked:0.##}% blocked; {_dropped:N0} of {_connected:N0} dropped"));
    }

    protected override void OnEvent(NodeId node, string what, string id, in NodeEvent nodeEvent)
    {
        if (what != PhoneEvents.Heard) return;
        var call = Find(id);
        call.HasHeard = true;
        _waits.Add(nodeEvent.Index);
        Judge(call, TimeSpan.FromMilliseconds(nodeEvent.Index));
    }

    protected override void OnOver(NodeId node, CallState call, long cause)
    {
        if (node != call.Caller || !call.Connected.Contains(node)) return;
        _connected++;
        if ((Cause)cause != Cause.HungUp) _dropped++;
    }

    private void Judge(CallState call, TimeSpan waited)
    {
        if (waited <= Limit || !IsUntouched(call)) return;
        Violations.Add(Now, () => FormattableString.Invariant(
            $"{call.Caller} heard nothing for {waited.TotalSeconds:0.#} s after it had dialled ({call.Id})"));
    }
}

/// <summary>Every phone that answers an INVITE gets an ACK.</summary>
internal sealed class AnswersAcknowledged(FaultTimes times) : CallCheck(times)
{
    protected override CheckResult ConcludeAll(History history) => Violations.Conclude(Calls.Count, "calls");

    protected override void OnEvent(NodeId node, string what, string id, in NodeEvent nodeEvent)
    {
        // After the last fault, at least one repetition must have got through.
        var peer = new NodeId((int)nodeEvent.Index);
        if (what != PhoneEvents.Unacknowledged || Now < Healed + (3 * SipTimes.T2) || Times.Lost.Contains(peer)) return;
        Violations.Add(Now, () => $"{node} answered call {id} for {SipTimes.Patience.TotalSeconds} s, and {peer} never acknowledged it");
    }
}

/// <summary>Calls that were answered are charged once, and no others. Emergency calls are free.</summary>
internal sealed class OneCharge(FaultTimes times) : CallCheck(times)
{
    private readonly HashSet<string> _answered = [];
    private readonly HashSet<string> _unpaid = [];

    /// <summary>The switch that charged for each call, and the number of the charge.</summary>
    private readonly Dictionary<string, (NodeId Switch, long Number)> _charged = [];

    protected override CheckResult ConcludeAll(History history)
    {
        foreach (var call in Calls)
        {
            if (!call.WasConnected || call.Phones.Count > 0 || !IsOverdue(call.LeftAt) || IsSettled(call.Id)) continue;
            Violations.Add(Now, () => $"{call.Caller} was connected in call {call.Id}, which was never charged");
        }

        return Violations.Conclude(_charged.Count, "charges");
    }

    protected override void OnEvent(NodeId node, string what, string id, in NodeEvent nodeEvent)
    {
        if (what == PhoneEvents.Connected) _answered.Add(id);
        if (what == PhoneEvents.Charged)
        {
            if (!_answered.Contains(id)) Violations.Add(Now, () => $"call {id} was charged, and nobody had answered");
            if (!_charged.TryAdd(id, (node, nodeEvent.Index)) && _charged[id] != (node, nodeEvent.Index))
                Violations.Add(Now, () => $"call {id} was charged twice");
        }

        if (what == PhoneEvents.Unpaid) _unpaid.Add(id);
        if (what == PhoneEvents.Confirmed && Find(id) is var call && call.Caller == node && call.WasConnected && !IsSettled(id))
            Violations.Add(Now, () => $"call {id} is over, and was not charged");
    }

    private bool IsSettled(string id) => _charged.ContainsKey(id) || _unpaid.Contains(id);
}

/// <summary>Checks, with the software of 1990, that no switch resets itself because another one came back.</summary>
internal sealed class OwnResets(FaultTimes times) : CallCheck(times)
{
    private int _resets;
    private TimeSpan _last;

    protected override CheckResult ConcludeAll(History history) => Violations.Conclude(
        Calls.Count, "calls", FormattableString.Invariant($"; {_resets:N0} resets, the last one after {_last.TotalSeconds:0} s"));

    protected override void OnEvent(NodeId node, string what, string id, in NodeEvent nodeEvent)
    {
        if (what != PhoneEvents.Reset) return;
        _resets++;
        _last = Now;
        if (nodeEvent.Index > 0)
            Violations.Add(Now, () => $"{node} reset itself because another switch came back");
    }
}
