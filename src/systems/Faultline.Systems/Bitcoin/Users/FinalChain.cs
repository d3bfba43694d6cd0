using Faultline.Model.Operations;
using Faultline.Systems.Bitcoin.Chain;
using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.KeyValue;
using Transaction = Faultline.Systems.Bitcoin.Transactions.Transaction;

namespace Faultline.Systems.Bitcoin.Users;

/// <summary>The blocks that are deep enough to count as final, and the key-value store that results from them.</summary>
/// <remarks>
/// No block in Bitcoin is truly final: a branch with more work may replace blocks of any depth. The store is then rebuilt from the first
/// block, and earlier results based on the replaced blocks were wrong. A write that was paid for twice is executed once, because after a
/// reorganisation the chain may contain both payments.
/// </remarks>
/// <param name="chain">The node's chain.</param>
/// <param name="confirmations">The required number of confirmations; 1 for the last block itself.</param>
internal sealed class FinalChain(ChainState chain, int confirmations)
{
    private const long BytesOfWriteId = 96;

    private readonly HashSet<WriteId> _executed = [];
    private KvMachine _store = new(sessionCapacity: 0);

    /// <summary>The last block that counts as final.</summary>
    public HeaderEntry Last { get; private set; } = chain.Tree.Genesis;

    /// <summary>The number of final blocks that were reverted.</summary>
    public long Reverted { get; private set; }

    /// <summary>The approximate memory of the store and the executed writes, in bytes.</summary>
    public long Bytes => _store.Bytes + (BytesOfWriteId * _executed.Count);

    /// <summary>Reads a key from the state after the last final block.</summary>
    public KvResult Get(string key) => _store.Get(key);

    /// <summary>Follows the chain.</summary>
    /// <param name="became">Called for each block that has become final, lowest first.</param>
    /// <param name="executed">Called for each write in it, with its result.</param>
    public void Advance(Action<HeaderEntry> became, Action<WriteId, KvResult> executed)
    {
        var height = chain.Tip.Height + 1 - confirmations;
        if (height < Last.Height && Last.IsAncestorOf(chain.Tip)) return;
        if (height < 1) height = 0;
        var told = Last;
        if (!Last.IsAncestorOf(chain.Tip))
        {
            // A reorganisation deeper than expected: the blocks above the fork are reported again, and the store is rebuilt.
            told = Last.Fork(chain.Tip);
            Reverted += Last.Height - told.Height;
            _store = new KvMachine(sessionCapacity: 0);
            _executed.Clear();
            Last = chain.Tree.Genesis;
        }

        if (height <= Last.Height) return;
        foreach (var entry in Locator.Following(chain.Tip, Last, stop: default, most: height - Last.Height))
        {
            Invariant.Holds(entry.Parent == Last, $"blocks become final one after another: {entry.Height} after {Last.Height}");
            foreach (var transaction in chain.Find(entry)!.Transactions) Execute(transaction, executed);
            if (entry.Height > told.Height) became(entry);
            Last = entry;
        }
    }

    private void Execute(Transaction transaction, Action<WriteId, KvResult> executed)
    {
        if (transaction.IsCoinbase || KvCarrier.Read(transaction) is not { } carried || !_executed.Add(carried.Write)) return;
        executed(carried.Write, _store.Execute(carried.Operation));
    }
}
