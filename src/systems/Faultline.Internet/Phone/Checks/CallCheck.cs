using Faultline.Checking.Verdicts;
using Faultline.Internet.Phone.Switches;
using Faultline.Internet.Shared;

namespace Faultline.Internet.Phone.Checks;

/// <summary>Reads the events of phones and switches (<see cref="PhoneEvents"/>), and tracks which of them has which call.</summary>
/// <param name="times">The times of the run's faults.</param>
internal abstract class CallCheck(FaultTimes times) : RunCheck
{
    /// <summary>
    /// After the last fault, everything must have come right within this time: both ends of a call ask for each other until then.
    /// </summary>
    public static readonly TimeSpan Bound = TimeSpan.FromSeconds(60);

    private readonly Dictionary<string, CallState> _byId = [];
    private readonly SortedDictionary<NodeId, Dictionary<string, CallState>> _byNode = [];

    protected FaultTimes Times => times;

    /// <summary>The time at which the last fault had healed, including switches that reset themselves; zero if there was none.</summary>
    protected TimeSpan Healed { get; private set; } = times.Healed;

    /// <summary>All calls, in the order in which they began.</summary>
    protected List<CallState> Calls { get; } = [];

    /// <summary>The time of the last event; at the end that of the run.</summary>
    protected TimeSpan Now { get; private set; }

    protected override void OnCounted(NodeId node, TimeSpan time, string text, in NodeEvent nodeEvent)
    {
        Now = time;
        var space = text.IndexOf(' ', StringComparison.Ordinal);
        var (what, id) = space < 0 ? (text, "") : (text[..space], text[(space + 1)..]);
        if (what == PhoneEvents.Reset && nodeEvent.Index == 0 && Healed < time + SwitchNode.LongestReset)
            Healed = time + SwitchNode.LongestReset;
        if (what == PhoneEvents.Start)
        {
            if (_byNode.Remove(node, out var lost))
                foreach (var call in lost.Values.OrderBy(static call => call.Number))
                    Leave(call, node);
        }

        if (what is PhoneEvents.Dials or PhoneEvents.Rings or PhoneEvents.Connected or PhoneEvents.Over)
        {
            var call = Find(id);
            if (what == PhoneEvents.Over)
            {
                OnOver(node, call, nodeEvent.Index);
                Leave(call, node);
                _byNode.GetValueOrDefault(node)?.Remove(id);
            }
            else
            {
                if (!_byNode.TryGetValue(node, out var calls)) _byNode.Add(node, calls = []);
                calls[id] = call;
                call.Phones.Add(node);
                if (what == PhoneEvents.Dials) (call.Caller, call.DialledAt) = (node, time);
                if (what == PhoneEvents.Connected) Connect(call, node);
            }
        }

        OnEvent(node, what, id, nodeEvent);
    }

    public override CheckResult Conclude(History history)
    {
        if (times.End != TimeSpan.MaxValue) Now = times.End;
        return ConcludeAll(history);
    }

    protected abstract CheckResult ConcludeAll(History history);

    protected virtual void OnEvent(NodeId node, string what, string id, in NodeEvent nodeEvent)
    {
    }

    /// <summary>A phone ends a call.</summary>
    protected virtual void OnOver(NodeId node, CallState call, long cause)
    {
    }

    /// <summary>The two ends of a call are about to agree, or not.</summary>
    protected virtual void OnChange(CallState call)
    {
    }

    /// <summary>Whether something that may last for a moment has lasted too long by now, not counting the time of faults.</summary>
    protected bool IsOverdue(TimeSpan since) => Now - (since > Healed ? since : Healed) > Bound;

    /// <summary>Whether a call began long enough after the last fault, so that none has touched it.</summary>
    protected bool IsUntouched(CallState call) => Healed == TimeSpan.Zero || call.DialledAt >= Healed + Bound;

    protected CallState Find(string id)
    {
        if (_byId.TryGetValue(id, out var call)) return call;
        _byId.Add(id, call = new CallState(id, Calls.Count));
        Calls.Add(call);
        return call;
    }

    private void Connect(CallState call, NodeId node)
    {
        OnChange(call);
        call.Connected.Add(node);
        call.WasConnected |= call.Connected.Count > 1;
        call.ChangedAt = Now;
    }

    private void Leave(CallState call, NodeId node)
    {
        if (call.Connected.Contains(node)) OnChange(call);
        if (call.Connected.Remove(node)) call.ChangedAt = Now;
        if (call.Phones.Remove(node)) call.LeftAt = Now;
    }
}

/// <summary>The state of a call, according to the phones.</summary>
internal sealed class CallState(string id, int number)
{
    public string Id => id;

    public int Number => number;

    /// <summary>The phones in the call, from dialling or ringing on.</summary>
    public SortedSet<NodeId> Phones { get; } = [];

    /// <summary>The phones that consider it connected.</summary>
    public SortedSet<NodeId> Connected { get; } = [];

    public NodeId Caller { get; set; }

    public TimeSpan DialledAt { get; set; }

    /// <summary>The time at which a phone was last connected or disconnected.</summary>
    public TimeSpan ChangedAt { get; set; }

    /// <summary>The time at which the last phone so far left the call.</summary>
    public TimeSpan LeftAt { get; set; }

    public bool WasConnected { get; set; }

    public bool HasHeard { get; set; }
}
