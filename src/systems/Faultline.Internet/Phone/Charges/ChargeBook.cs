using Faultline.Internet.Shared;

namespace Faultline.Internet.Phone.Charges;

/// <summary>
/// The calls for which a switch charges. A call is on the disk before its two ends are connected, and so it is charged even if the switch
/// fails while it lasts.
/// </summary>
internal sealed class ChargeBook
{
    /// <summary>The maximum number of charges kept; the oldest are removed.</summary>
    private const int MaxKept = 100_000;

    private const long RewriteAfter = 1 << 20;

    private static readonly StorageFile First = new("charges");
    private static readonly StorageFile Second = new("charges-2");

    private readonly DurableItems<Charge> _items = new(First, Second, RewriteAfter, static bytes => new Charge(bytes));

    /// <summary>The actions that wait until the disk has been read; null afterwards.</summary>
    private Queue<Action<NodeContext>>? _early = new();
    private long _last;

    /// <summary>The initial content of a disk.</summary>
    public static InitialFile Format => DurableItems<Charge>.Format(First);

    /// <summary>Whether earlier charges cannot be read. Calls then continue without charge.</summary>
    private bool IsDamaged => _items.Damage is not null;

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants() => _items.CheckInvariants();

    public void OnStart(NodeContext context) => _items.Load(context);

    public bool OnTimer(NodeContext context, TimerKey timer) => _items.OnTimer(context, timer);

    public void OnStorage(NodeContext context, in StorageCompletion completion)
    {
        _items.OnStorage(context, completion);
        if (_early is { } early && (_items.IsReady || IsDamaged))
        {
            _early = null;
            Recover(context);
            foreach (var action in early) action(context);
        }
    }

    /// <summary>Begins to charge for a call.</summary>
    public void Begin(NodeContext context, Charge charge) => WhenLoaded(context, context =>
    {
        if (IsDamaged) return;
        charge.Number = ++_last;
        _items.Put(charge.Number, charge);
        _items.Commit(context);
    });

    /// <summary>Ends the charge for a call.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="charge">The charge.</param>
    /// <param name="lasted">The duration of the call.</param>
    public void End(NodeContext context, Charge charge, TimeSpan lasted) => WhenLoaded(context, context =>
    {
        if (IsDamaged || charge.Lasted is not null) return;
        Invariant.Holds(charge.Number > 0, $"a charge is recorded before it ends: not that of {charge.CallId}");
        Invariant.Holds(lasted >= TimeSpan.Zero, $"a call ends after it is answered: {charge.CallId} lasted {lasted}");
        charge.Lasted = lasted;
        _items.Update(charge.Number);
        if (_items.Items.Count > MaxKept && _items.Items.First() is { Value.Lasted: not null } oldest) _items.Remove(oldest.Key);
        _items.Commit(context);
        WhenDurable(context, context => PhoneEvents.Tell(context, PhoneEvents.Charged, charge.CallId, charge.Number));
    });

    /// <summary>The switch has lost all its calls: they end now.</summary>
    public void EndAll(NodeContext context) => WhenLoaded(context, context =>
    {
        var open = _items.Items.Values.Where(static charge => charge.Lasted is null).ToArray();
        foreach (var charge in open) End(context, charge, TimeSpan.Zero);
    });

    /// <summary>Runs an action once everything before it is durable.</summary>
    public void WhenDurable(NodeContext context, Action<NodeContext> then) => WhenLoaded(context, context =>
    {
        if (IsDamaged) then(context);
        else _items.WhenDurable(context, then);
    });

    private void WhenLoaded(NodeContext context, Action<NodeContext> action)
    {
        if (_early is { } early) early.Enqueue(action);
        else action(context);
    }

    private void Recover(NodeContext context)
    {
        if (_items.Damage is { } damage)
        {
            context.Emit(new NodeEvent(NodeEventKind.Damaged, Text: damage + "; calls are free"));
            return;
        }

        context.Emit(new NodeEvent(NodeEventKind.Recovered, _items.Items.Count));
        foreach (var (number, charge) in _items.Items)
        {
            (charge.Number, _last) = (number, number);
            if (charge.Lasted is not null) PhoneEvents.Tell(context, PhoneEvents.Charged, charge.CallId, number);
        }

        EndAll(context);
    }
}
