using Faultline.Systems.Bitcoin.Mempool;
using Faultline.Systems.Bitcoin.Messages;
using Faultline.Systems.Bitcoin.Mining;
using Faultline.Systems.Bitcoin.Peers;
using Faultline.Systems.Bitcoin.Transactions;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Relay;

/// <summary>Spreads transactions: announces them by id, requests each once, and forwards those accepted into the mempool.</summary>
/// <remarks>The numbers of open requests, orphans and remembered rejections are limited.</remarks>
internal sealed class TransactionRelay(Connections connections, TransactionPool pool, MiningStrategy strategy)
{
    /// <summary>The maximum number of open requests.</summary>
    public const int MaxRequests = 5_000;

    /// <summary>The maximum number of ids in a message.</summary>
    public const int MaxNames = 1_000;

    /// <summary>The maximum number of alternative sources to remember for a transaction.</summary>
    private const int MaxSources = 4;

    /// <summary>The maximum time to collect transactions before they are announced together.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);

    /// <summary>The time after which another peer is asked.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private static readonly TimerKind Trickle = new("announce transactions");
    private static readonly Rejection NotWanted = new("not-wanted", RejectionKind.Unwanted);

    private readonly OrphanTransactions _orphans = new();
    private readonly RecentHashes _refused = new(10_000);
    private readonly OrderedDictionary<Hash256, Request> _requests = [];
    private bool _isWaiting;

    /// <summary>The transactions that wait for their parents.</summary>
    public OrphanTransactions Orphans => _orphans;

    /// <summary>The number of open requests.</summary>
    public int Requests => _requests.Count;

    public static bool Owns(TimerKey timer) => timer.Kind == Trickle;

    /// <summary>Announces a transaction that the mempool has accepted.</summary>
    public void Announce(NodeContext context, Transaction transaction)
    {
        foreach (var peer in connections.Open)
            if (peer.RelaysTransactions && peer.Transactions.Waiting.Count < PeerTransactions.MaxWaiting
                && !peer.Transactions.Known.Has(transaction.Id))
                peer.Transactions.Waiting.Add(transaction.Id);
        if (_isWaiting) return;
        _isWaiting = true;
        context.SetTimer(Trickle, context.Random.Between(TimeSpan.Zero, Pause));
    }

    /// <summary>Announces a transaction to all peers again, even if they know it.</summary>
    public void Repeat(NodeContext context, Transaction transaction)
    {
        var message = new Inventory([transaction.Id], []);
        foreach (var peer in connections.Open)
            if (peer.RelaysTransactions)
                context.Send(peer.Id, message);
    }

    /// <summary>Sends each peer the queued announcements that it does not know yet.</summary>
    public void OnTimer(NodeContext context)
    {
        _isWaiting = false;
        foreach (var peer in connections.Open)
        {
            if (peer.Transactions.Waiting.Count == 0) continue;
            Hash256[] names = [.. peer.Transactions.Waiting.Where(name => pool.Find(name) is not null && peer.Transactions.Known.Add(name))
                .Take(MaxNames)];
            peer.Transactions.Waiting.Clear();
            if (names.Length > 0) context.Send(peer.Id, new Inventory(names, []));
        }
    }

    /// <summary>Handles a peer's announcement of transactions.</summary>
    public void OnInventory(NodeContext context, Peer peer, Hash256[] names)
    {
        if (!peer.RelaysTransactions) return;
        var now = context.Clock.GetTimestamp();
        var wanted = new List<Hash256>();
        foreach (var name in names.Take(MaxNames))
        {
            peer.Transactions.Known.Add(name);
            if (_refused.Has(name) || _orphans.Has(name) || pool.Find(name) is not null) continue;
            if (TryRequest(peer, name, now)) wanted.Add(name);
        }

        if (wanted.Count > 0) context.Send(peer.Id, new GetData([.. wanted], []));
    }

    /// <summary>Handles a peer's request for transactions.</summary>
    public void OnGetData(NodeContext context, Peer peer, Hash256[] names)
    {
        var missing = new List<Hash256>();
        foreach (var name in names.Take(MaxNames))
        {
            if (pool.Find(name) is { } entry) context.Send(peer.Id, new TransactionMessage(entry.Transaction));
            else missing.Add(name);
        }

        if (missing.Count > 0) context.Send(peer.Id, new NotFound([.. missing], []));
    }

    /// <summary>Handles a peer's response that it does not have some requested transactions.</summary>
    public void OnNotFound(NodeContext context, Peer peer, Hash256[] names)
    {
        foreach (var name in names.Take(MaxNames))
            if (_requests.TryGetValue(name, out var request) && request.From == peer.Id)
                AskNext(context, name, request);
    }

    /// <summary>Handles a transaction from a peer.</summary>
    /// <returns>The reason for rejecting it if the sender is at fault; otherwise null.</returns>
    public Rejection? OnTransaction(NodeContext context, Peer peer, Transaction transaction)
    {
        peer.Transactions.Known.Add(transaction.Id);
        EndRequest(transaction.Id);
        if (!peer.RelaysTransactions || _refused.Has(transaction.Id) || pool.Find(transaction.Id) is not null) return null;
        var refused = TryAdd(context, transaction);
        if (refused is null)
        {
            peer.TransactionAt = context.Clock.GetTimestamp();
            Announce(context, transaction);
            AdoptChildrenOf(context, transaction);
            return null;
        }

        if (refused.Kind != RejectionKind.Missing)
        {
            _refused.Add(transaction.Id);
            return refused;
        }

        _orphans.Add(transaction, peer.Id, context.Random);
        AskForParents(context, peer, transaction);
        return null;
    }

    /// <summary>Call this when the best chain has changed, because rejected transactions may now be valid.</summary>
    public void OnNewTip() => _refused.Clear();

    /// <summary>Removes a confirmed transaction from the requests and the orphans.</summary>
    public void OnConfirmed(NodeContext context, Transaction transaction)
    {
        _orphans.Remove(transaction.Id);
        EndRequest(transaction.Id);
        AdoptChildrenOf(context, transaction);
    }

    /// <summary>Reassigns the requests to a closed connection.</summary>
    public void OnClosed(NodeContext context, Peer peer)
    {
        _orphans.Forget(peer.Id);
        foreach (var (name, request) in _requests.ToArray())
            if (request.From == peer.Id)
                AskNext(context, name, request);
    }

    /// <summary>Reassigns requests that timed out.</summary>
    public void Maintain(NodeContext context)
    {
        var limit = context.Clock.GetTimestamp() - Patience.Ticks;
        if (_requests.Count == 0 || _requests.GetAt(0).Value.At > limit) return;
        foreach (var (name, request) in _requests.ToArray())
            if (request.At <= limit)
                AskNext(context, name, request);
    }

    /// <summary>Adds a transaction to the mempool.</summary>
    /// <returns>The reason for rejecting it; null if it was added.</returns>
    private Rejection? TryAdd(NodeContext context, Transaction transaction) =>
        strategy.Wants(transaction) ? pool.TryAdd(transaction, context.Clock.GetUtcNow().ToUnixTimeSeconds()) : NotWanted;

    private bool TryRequest(Peer peer, Hash256 name, long now)
    {
        if (_requests.TryGetValue(name, out var request))
        {
            if (request.From != peer.Id && request.Others.Count < MaxSources) request.Others.Add(peer.Id);
            return false;
        }

        if (_requests.Count >= MaxRequests || peer.Transactions.Requests >= PeerTransactions.MaxRequests) return false;
        peer.Transactions.Requests++;
        _requests.Add(name, new Request(peer.Id, now, []));
        return true;
    }

    private void EndRequest(Hash256 name)
    {
        if (!_requests.Remove(name, out var request) || connections.Find(request.From) is not { } peer) return;
        Invariant.Holds(peer.Transactions.Requests > 0, $"each open request counts against its peer's limit: not {name} at {peer}");
        peer.Transactions.Requests--;
    }

    private void AskNext(NodeContext context, Hash256 name, Request request)
    {
        EndRequest(name);
        while (request.Others.Count > 0)
        {
            var other = request.Others[0];
            request.Others.RemoveAt(0);
            if (connections.Find(other) is not { } peer || peer.Transactions.Requests >= PeerTransactions.MaxRequests) continue;
            peer.Transactions.Requests++;
            _requests.Add(name, new Request(other, context.Clock.GetTimestamp(), request.Others));
            context.Send(other, new GetData([name], []));
            return;
        }
    }

    private void AskForParents(NodeContext context, Peer peer, Transaction transaction)
    {
        var wanted = new List<Hash256>();
        foreach (var input in transaction.Inputs)
        {
            var parent = input.Prevout.Transaction;
            if (pool.Find(parent) is null && !_orphans.Has(parent) && TryRequest(peer, parent, context.Clock.GetTimestamp()))
                wanted.Add(parent);
        }

        if (wanted.Count > 0) context.Send(peer.Id, new GetData([.. wanted.Take(MaxNames)], []));
    }

    /// <summary>Retries the transactions that waited for another one, then those that waited for them, and so on.</summary>
    private void AdoptChildrenOf(NodeContext context, Transaction parent)
    {
        if (_orphans.Count == 0) return;
        var parents = new Queue<Transaction>([parent]);
        while (parents.TryDequeue(out var next))
        {
            foreach (var (child, from) in _orphans.TakeChildrenOf(next.Id))
            {
                var refused = TryAdd(context, child);
                if (refused is null)
                {
                    Announce(context, child);
                    parents.Enqueue(child);
                }
                else if (refused.Kind == RejectionKind.Missing)
                {
                    _orphans.Add(child, from, context.Random);
                }
                else
                {
                    _refused.Add(child.Id);
                }
            }
        }
    }

    private sealed record Request(NodeId From, long At, List<NodeId> Others);
}
