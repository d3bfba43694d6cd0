using Faultline.Systems.Bitcoin.Blocks;
using Faultline.Systems.Bitcoin.Chain;
using Faultline.Systems.Bitcoin.Transactions;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Mempool;

/// <summary>The body of the next block, for a miner to work on.</summary>
/// <param name="Height">The block's height.</param>
/// <param name="Transactions">The transactions in order, starting with the coinbase.</param>
/// <param name="MerkleRoot">Their Merkle root, for the header.</param>
/// <param name="Fees">The total fees in satoshi.</param>
internal sealed record BlockTemplate(int Height, Transaction[] Transactions, Hash256 MerkleRoot, long Fees);

/// <summary>Selects the transactions for the next block.</summary>
/// <remarks>
/// Sorts by the fee rate of each transaction together with all unselected transactions that it depends on, so that a child can pay for its
/// parent (Bitcoin Core, addPackageTxs). Of equal ones, the first to arrive is selected first.
/// </remarks>
internal sealed class BlockAssembler
{
    /// <summary>The space for the header and the number of transactions.</summary>
    private const int Overhead = BlockHeader.Size + 5;

    /// <summary>The space for a coinbase with one output.</summary>
    private const int CoinbaseBytes = 150;

    /// <summary>After this many consecutive packages that do not fit, the block counts as full.</summary>
    private const int MaxMisfits = 1_000;

    private readonly MempoolGraph _graph;
    private readonly CoinRules _rules;
    private readonly PriorityQueue<MempoolEntry, Candidate> _queue = new();
    private readonly Dictionary<MempoolEntry, Totals> _left = [];
    private readonly HashSet<MempoolEntry> _isChosen = [];
    private readonly List<MempoolEntry> _chosen = [];
    private long _bytes = Overhead + CoinbaseBytes;
    private long _signatures;

    private BlockAssembler(MempoolGraph graph, CoinRules rules) => (_graph, _rules) = (graph, rules);

    /// <summary>Creates the body of the next block.</summary>
    /// <param name="chain">The chain.</param>
    /// <param name="pool">The mempool.</param>
    /// <param name="keyHash">The recipient of the subsidy and the fees.</param>
    /// <param name="extraNonce">Distinguishes coinbases that pay to the same key.</param>
    public static BlockTemplate Assemble(ChainState chain, TransactionPool pool, Hash256 keyHash, ulong extraNonce = 0)
    {
        var assembler = new BlockAssembler(pool.Graph, chain.Rules);
        assembler.Choose();
        var fees = assembler._chosen.Sum(static entry => entry.Fee);
        var height = chain.Next.Height;
        var coinbase = Coinbase.Create(height, chain.Rules.Subsidy(height) + fees, keyHash, extraNonce);
        return Of(height, [coinbase, .. assembler._chosen.Select(static entry => entry.Transaction)], fees);
    }

    /// <summary>Creates a body with given transactions.</summary>
    /// <param name="height">The block's height.</param>
    /// <param name="transactions">The transactions in order, starting with the coinbase.</param>
    /// <param name="fees">Their total fees in satoshi.</param>
    public static BlockTemplate Of(int height, Transaction[] transactions, long fees)
    {
        var ids = Array.ConvertAll(transactions, static transaction => transaction.Id);
        return new BlockTemplate(height, transactions, MerkleTree.Root(ids), fees);
    }

    private void Choose()
    {
        foreach (var entry in _graph.Entries) _queue.Enqueue(entry, new Candidate(entry.Ancestors, entry.Number));
        var misfits = 0;
        while (misfits < MaxMisfits && _queue.TryDequeue(out var entry, out var candidate))
        {
            // Candidates that were queued before one of their ancestors was selected are outdated, and have been queued again.
            if (_isChosen.Contains(entry) || candidate.Totals != LeftOf(entry)) continue;
            var package = _graph.WithAncestors([entry]).FindAll(member => !_isChosen.Contains(member));
            var signatures = package.Sum(static member => (long)member.Transaction.Inputs.Length);
            if (_bytes + candidate.Totals.Size > _rules.MaxBlockBytes || _signatures + signatures > _rules.MaxSignatures)
            {
                misfits++;
                continue;
            }

            misfits = 0;
            _bytes += candidate.Totals.Size;
            _signatures += signatures;
            package.Sort(static (one, other) => one.Number.CompareTo(other.Number));
            foreach (var member in package) Take(member);
        }
    }

    private Totals LeftOf(MempoolEntry entry) => _left.TryGetValue(entry, out var left) ? left : entry.Ancestors;

    private void Take(MempoolEntry entry)
    {
        Invariant.Holds(LeftOf(entry).Count == 1, $"a transaction follows all its ancestors in a block: not {entry.Transaction.Id}");
        _isChosen.Add(entry);
        _chosen.Add(entry);
        if (entry.Children.Count == 0) return;
        foreach (var descendant in _graph.WithDescendants([entry]))
        {
            if (_isChosen.Contains(descendant)) continue;
            var left = _left[descendant] = LeftOf(descendant).Without(entry);
            _queue.Enqueue(descendant, new Candidate(left, descendant.Number));
        }
    }

    /// <summary>The rank of a transaction in the queue.</summary>
    /// <param name="Totals">The totals of the transaction and its unselected ancestors.</param>
    /// <param name="Number">The transaction's number.</param>
    private readonly record struct Candidate(Totals Totals, long Number) : IComparable<Candidate>
    {
        public int CompareTo(Candidate other)
        {
            var order = other.Totals.Rate.CompareTo(Totals.Rate);
            return order == 0 ? Number.CompareTo(other.Number) : order;
        }
    }
}
