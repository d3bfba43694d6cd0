using Faultline.Systems.Bitcoin.Transactions;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Mempool;

/// <summary>The transactions in the mempool with their dependencies. This class makes no decisions.</summary>
/// <remarks>
/// Guarantees: 1. No coin is spent twice. 2. The totals of every entry match its ancestors and descendants. 3. The order of lists depends
/// only on the order of arrival.
/// </remarks>
internal sealed class MempoolGraph
{
    private readonly OrderedDictionary<Hash256, MempoolEntry> _entries = [];
    private readonly Dictionary<OutPoint, MempoolEntry> _spenders = [];
    private long _walks;

    /// <summary>The number of transactions.</summary>
    public int Count => _entries.Count;

    /// <summary>Their total size in bytes.</summary>
    public long Bytes { get; private set; }

    /// <summary>All transactions, in an arbitrary but deterministic order.</summary>
    public IReadOnlyList<MempoolEntry> Entries => _entries.Values;

    /// <summary>The transaction with an id; null if there is none.</summary>
    public MempoolEntry? Find(Hash256 id) => _entries.GetValueOrDefault(id);

    /// <summary>The transaction that spends a coin; null if there is none.</summary>
    public MempoolEntry? SpenderOf(OutPoint coin) => _spenders.GetValueOrDefault(coin);

    /// <summary>The transactions whose coins a transaction spends, without duplicates.</summary>
    public List<MempoolEntry> ParentsOf(Transaction transaction)
    {
        var parents = new List<MempoolEntry>();
        foreach (var input in transaction.Inputs)
            if (Find(input.Prevout.Transaction) is { } parent && !parents.Contains(parent))
                parents.Add(parent);
        return parents;
    }

    /// <summary>The transactions that spend the same coins as a transaction, without duplicates.</summary>
    public List<MempoolEntry> ConflictsOf(Transaction transaction)
    {
        var conflicts = new List<MempoolEntry>();
        foreach (var input in transaction.Inputs)
            if (SpenderOf(input.Prevout) is { } conflict && conflict.Transaction.Id != transaction.Id && !conflicts.Contains(conflict))
                conflicts.Add(conflict);
        return conflicts;
    }

    /// <summary>Gets transactions with all their ancestors, without duplicates.</summary>
    public List<MempoolEntry> WithAncestors(IEnumerable<MempoolEntry> from) => Walk(from, static entry => entry.Parents);

    /// <summary>Gets transactions with all their descendants, without duplicates.</summary>
    public List<MempoolEntry> WithDescendants(IEnumerable<MempoolEntry> from) => Walk(from, static entry => entry.Children);

    /// <summary>Adds a transaction whose parents are already present and whose children are not.</summary>
    public void Add(MempoolEntry entry)
    {
        entry.Parents.AddRange(ParentsOf(entry.Transaction));
        foreach (var parent in entry.Parents) parent.Children.Add(entry);
        foreach (var ancestor in WithAncestors(entry.Parents))
        {
            ancestor.Descendants = ancestor.Descendants.With(entry);
            entry.Ancestors = entry.Ancestors.With(ancestor);
        }

        _entries.Add(entry.Transaction.Id, entry);
        foreach (var input in entry.Transaction.Inputs) _spenders.Add(input.Prevout, entry);
        Bytes += entry.Size;
    }

    /// <summary>Removes a transaction but keeps those that depend on it, because a block contains it.</summary>
    public void RemoveAlone(MempoolEntry entry)
    {
        foreach (var descendant in WithDescendants([entry]))
            if (descendant != entry)
                descendant.Ancestors = descendant.Ancestors.Without(entry);
        Detach(entry);
    }

    /// <summary>Removes transactions and all that depend on them.</summary>
    /// <returns>The removed transactions, children before their parents.</returns>
    public List<MempoolEntry> RemoveWithDescendants(IEnumerable<MempoolEntry> from)
    {
        var removed = WithDescendants(from);
        removed.Sort(static (one, other) => other.Number.CompareTo(one.Number));
        foreach (var entry in removed) Detach(entry);
        return removed;
    }

    private void Detach(MempoolEntry entry)
    {
        foreach (var ancestor in WithAncestors(entry.Parents)) ancestor.Descendants = ancestor.Descendants.Without(entry);
        foreach (var parent in entry.Parents) parent.Children.Remove(entry);
        foreach (var child in entry.Children) child.Parents.Remove(entry);
        foreach (var input in entry.Transaction.Inputs) _spenders.Remove(input.Prevout);

        // Move the last entry to the free position. Removing from the middle would shift all later entries.
        var place = _entries.IndexOf(entry.Transaction.Id);
        var (id, last) = _entries.GetAt(_entries.Count - 1);
        _entries.RemoveAt(_entries.Count - 1);
        if (last != entry) _entries.SetAt(place, id, last);
        Bytes -= entry.Size;
        Invariant.Holds(
            Count > 0 || _spenders.Count == 0, $"only transactions in the mempool reserve coins: {_spenders.Count} without any");
    }

    private List<MempoolEntry> Walk(IEnumerable<MempoolEntry> from, Func<MempoolEntry, List<MempoolEntry>> next)
    {
        var walk = ++_walks;
        var visited = new List<MempoolEntry>();
        foreach (var entry in from) Visit(entry);
        for (var i = 0; i < visited.Count; i++)
            foreach (var entry in next(visited[i]))
                Visit(entry);
        return visited;

        void Visit(MempoolEntry entry)
        {
            if (entry.Mark == walk) return;
            entry.Mark = walk;
            visited.Add(entry);
        }
    }
}
