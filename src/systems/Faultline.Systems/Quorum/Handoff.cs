namespace Faultline.Systems.Quorum;

/// <summary>Hinted handoff: delivers the writes kept for replicas that were down, once they are back.</summary>
internal sealed class Handoff(NodeId self, QuorumSettings settings, ReplicaStore store, Peers peers, Outbox outbox)
{
    /// <summary>The maximum number of keys sent to a replica at once.</summary>
    private const int MaxTogether = 500;

    private static readonly TimerKind Timer = new("handoff");
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private readonly Dictionary<long, (NodeId Replica, string Key, ulong Digest)> _sent = [];

    public static bool Owns(TimerKey timer) => timer.Kind == Timer;

    public static void Start(NodeContext context) => context.SetTimer(Timer, Interval);

    public void OnTimer(NodeContext context, Func<long> nextRequest)
    {
        // Unconfirmed versions are sent again.
        _sent.Clear();
        context.SetTimer(Timer, Interval);
        if (settings.Mistake == QuorumMistake.NoRepair) return;
        foreach (var replica in store.Hints.Replicas.ToArray())
        {
            var isUp = peers.IsUp(context, replica);
            foreach (var (key, since) in store.Hints.Of(replica).Take(MaxTogether).ToArray())
            {
                // A value that comes after its deletion was forgotten would be there again: the rest is left to anti-entropy.
                var isOld = context.Clock.GetElapsedTime(since) > settings.Grace / 2;
                if (isOld || store.Find(key) is not { } held)
                {
                    Settle(context, replica, key);
                }
                else if (isUp)
                {
                    var request = nextRequest();
                    _sent.Add(request, (replica, key, held.Versions.Digest));
                    outbox.Store(replica, new StoreItem(request, key, held.Versions, default));
                }
            }
        }
    }

    public bool OnStored(NodeContext context, NodeId from, long request)
    {
        if (!_sent.Remove(request, out var sent) || sent.Replica != from) return false;
        if (store.Find(sent.Key)?.Versions.Digest == sent.Digest) Settle(context, from, sent.Key);
        return true;
    }

    /// <summary>Removes a hint that was delivered, and the key if it was kept only for others.</summary>
    private void Settle(NodeContext context, NodeId replica, string key)
    {
        store.SetHint(context, replica, key, isOwed: false);
        if (store.Find(key) is { } held && !held.Place.IsHome(self) && !store.Hints.IsOwed(key)) store.Forget(context, held);
    }
}
