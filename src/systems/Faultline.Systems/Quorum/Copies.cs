namespace Faultline.Systems.Quorum;

/// <summary>
/// Copies of writes that are answered already. A replica confirms all that come together, and where it does not in time, it gets them as
/// hints.
/// </summary>
internal sealed class Copies(QuorumSettings settings, ReplicaStore store)
{
    private readonly Dictionary<(long Receipt, NodeId Replica), StoreItem[]> _sent = [];
    private readonly Due<(long Receipt, NodeId Replica)> _end = new(new TimerKind("end of copies"), Reads.Timeout);

    public void Add(NodeContext context, NodeId replica, Store message)
    {
        _sent.Add((message.Receipt, replica), message.Items);
        _end.Add(context, (message.Receipt, replica));
    }

    public bool OnStored(NodeId from, long receipt) => _sent.Remove((receipt, from));

    public bool OnTimer(NodeContext context, TimerKey timer)
    {
        if (!_end.Owns(timer)) return false;
        foreach (var copies in _end.Take(context))
        {
            if (!_sent.Remove(copies, out var items) || !settings.Hints) continue;
            foreach (var item in items)
                if (item.Request == StoreItem.OfCopy && store.Find(item.Key) is not null)
                    store.SetHint(context, item.For.IsNone ? copies.Replica : item.For, item.Key, isOwed: true);
        }

        return true;
    }
}
