using System.Globalization;

namespace Faultline.Internet.Phone.Switches;

/// <summary>New calls wait here while a switch works on others. Existing calls never wait.</summary>
/// <param name="settings">The options.</param>
/// <param name="timer">The number for its timer.</param>
/// <param name="setUp">Takes the next call.</param>
internal sealed class SetupQueue(PhoneSettings settings, long timer, Action<NodeContext, SwitchedCall> setUp)
{
    private const int Validity = 500;

    private static readonly TimerKind Next = new("set up the next call");
    private static readonly TimeSpan MaxWait = TimeSpan.FromMilliseconds(500);

    private readonly Queue<SwitchedCall> _emergencies = new();
    private readonly Queue<SwitchedCall> _waiting = new();
    private bool _isWorking;
    private int _sequence;

    private TimeSpan Wait => (_emergencies.Count + _waiting.Count) * settings.Work;

    /// <summary>The parameters that tell a neighbour which share of its calls to hold back (RFC 7339); empty without a limit.</summary>
    public string Load
    {
        get
        {
            if (!settings.LimitsLoad || settings.Work == TimeSpan.Zero) return "";
            var percent = Math.Clamp((int)(200 * Wait.Ticks / MaxWait.Ticks) - 100, 0, 100);
            return string.Create(
                CultureInfo.InvariantCulture, $";oc={percent};oc-algo=\"loss\";oc-validity={Validity};oc-seq={++_sequence}");
        }
    }

    /// <summary>Takes a new call.</summary>
    /// <returns>False if a busy switch rejects the call at once.</returns>
    public bool TryAdd(NodeContext context, SwitchedCall call)
    {
        if (settings.Work == TimeSpan.Zero)
        {
            setUp(context, call);
            return true;
        }

        if (settings.LimitsLoad && !call.IsEmergency && Wait >= MaxWait) return false;
        (call.IsEmergency ? _emergencies : _waiting).Enqueue(call);
        Work(context);
        return true;
    }

    public bool OnTimer(NodeContext context, TimerKey fired)
    {
        if (fired.Kind != Next) return false;
        if (fired.Id != timer) return true;
        Invariant.Holds(_isWorking && Wait > TimeSpan.Zero, $"a switch works only on a call that waits: {_waiting.Count} do");
        _isWorking = false;
        if (_emergencies.TryDequeue(out var call) || _waiting.TryDequeue(out call)) setUp(context, call);
        Work(context);
        return true;
    }

    private void Work(NodeContext context)
    {
        if (_isWorking || _emergencies.Count + _waiting.Count == 0) return;
        _isWorking = true;
        context.SetTimer(Next, settings.Work, timer);
    }
}
