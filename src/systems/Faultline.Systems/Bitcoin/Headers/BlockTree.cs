using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Headers;

/// <summary>All blocks that a node knows, with their states, and the best chain.</summary>
/// <remarks>
/// <list type="number">
/// <item>The best chain is the one with the most total work, not the longest. Of equal ones, the first one seen is the best.</item>
/// <item>If a block is invalid, so are all blocks that build on it. Blocks that are only too early are not remembered.</item>
/// <item>Everything depends only on the order in which the node saw the blocks, never on the order of a hash table.</item>
/// <item>
/// The number of headers outside the best chain is limited: see <see cref="NetworkParameters.MostSideHeaders"/>. A discarded header has no
/// state, and later changes to it have no effect.
/// </item>
/// </list>
/// </remarks>
public sealed class BlockTree
{
    /// <summary>
    /// The maximum work by which a chain may be behind the best one to be worth keeping, in blocks at the current target.
    /// </summary>
    private const uint WorthwhileBlocks = 144;

    /// <summary>The approximate memory of a header's entry, including its place in two tables.</summary>
    private const long BytesOfHeader = 240;

    private readonly HeaderPool _pool;
    private readonly Dictionary<HeaderEntry, Seen> _seen = [];
    private readonly List<HeaderEntry> _order = [];
    private readonly Dictionary<HeaderEntry, List<HeaderEntry>> _waiting = [];
    private int _completed;
    private int _maxSideHeaders;

    /// <summary>Creates a tree with the genesis block.</summary>
    /// <param name="pool">Shares headers with other nodes in the process.</param>
    public BlockTree(HeaderPool pool)
    {
        ArgumentNullException.ThrowIfNull(pool);
        _pool = pool;
        _maxSideHeaders = pool.Parameters.MostSideHeaders;
        BestHeader = BestBlock = pool.Genesis;
        Keep(pool.Genesis);
        AddData(pool.Genesis);
        MarkValid(pool.Genesis);
    }

    /// <summary>The network parameters.</summary>
    public NetworkParameters Parameters => _pool.Parameters;

    /// <summary>The genesis block.</summary>
    public HeaderEntry Genesis => _pool.Genesis;

    /// <summary>The valid header with the most total work; of equal ones, the first one seen.</summary>
    public HeaderEntry BestHeader { get; private set; }

    /// <summary>
    /// The block with the most total work that can be connected and has not failed; of equal ones, the first that could be connected. The
    /// node's chain should end here, but connecting the block may show that it is invalid.
    /// </summary>
    public HeaderEntry BestBlock { get; private set; }

    /// <summary>All known blocks in the order in which their headers arrived, which is always after their parents.</summary>
    public IReadOnlyList<HeaderEntry> Blocks => _order;

    /// <summary>The approximate memory of the headers in bytes, without their blocks.</summary>
    internal long Bytes => BytesOfHeader * _order.Count;

    /// <summary>
    /// The minimum total work for headers worth keeping: the network's minimum, or that of about one day before the best block.
    /// </summary>
    public UInt256 LeastWorthwhileWork
    {
        get
        {
            var behind = Target.Work(BestBlock.Header.Bits) * WorthwhileBlocks;
            var near = BestBlock.ChainWork > behind ? BestBlock.ChainWork - behind : UInt256.Zero;
            return near > Parameters.LeastChainWork ? near : Parameters.LeastChainWork;
        }
    }

    /// <summary>Finds a block.</summary>
    /// <param name="hash">The hash.</param>
    /// <returns>The block; null if the header is unknown.</returns>
    public HeaderEntry? Find(Hash256 hash) => _pool.Find(hash) is { } entry && _seen.ContainsKey(entry) ? entry : null;

    /// <summary>Gets the state of a block.</summary>
    /// <param name="entry">The block.</param>
    /// <returns>The state.</returns>
    public BlockStatus StatusOf(HeaderEntry entry) => _seen.GetValueOrDefault(entry).Status;

    /// <summary>Whether a block is in one of the given states.</summary>
    /// <param name="entry">The block.</param>
    /// <param name="status">The states; one of them is enough.</param>
    /// <returns>True if it is.</returns>
    public bool Is(HeaderEntry entry, BlockStatus status) => (StatusOf(entry) & status) != 0;

    /// <summary>Validates and adds a header. A known header is accepted again.</summary>
    /// <param name="header">The header.</param>
    /// <param name="now">The node's time, in seconds since 1970.</param>
    /// <param name="entry">The entry of the header, if it was accepted.</param>
    /// <returns>The reason for rejecting the header, or null.</returns>
    public Rejection? Add(in BlockHeader header, long now, out HeaderEntry? entry)
    {
        var hash = header.Hash();
        entry = Find(hash);
        if (entry is not null) return Is(entry, BlockStatus.AnyFailure) ? HeaderRules.AlreadyFailed : null;
        if (HeaderRules.CheckWork(header, hash, Parameters) is { } noWork) return noWork;
        if (Find(header.Previous) is not { } parent) return HeaderRules.UnknownParent;
        if (Is(parent, BlockStatus.AnyFailure)) return HeaderRules.FailedParent;
        if (_pool.Admit(header, hash, parent, out var admitted) is { } broken) return broken;
        if (HeaderRules.CheckTime(header, now, Parameters) is { } early) return early;
        entry = admitted!;
        Keep(entry);
        return null;
    }

    /// <summary>Records that the node has the complete block, and that its context-free checks passed.</summary>
    /// <param name="entry">A block of this tree.</param>
    public void AddData(HeaderEntry entry)
    {
        if (!Change(entry, BlockStatus.HasData)) return;
        if (entry.Parent is not { } parent || Is(parent, BlockStatus.IsComplete))
        {
            Complete(entry);
            return;
        }

        if (!_waiting.TryGetValue(parent, out var waiting)) _waiting.Add(parent, waiting = []);
        waiting.Add(entry);
    }

    /// <summary>Records that a block was connected and is valid.</summary>
    /// <param name="entry">A block of this tree.</param>
    public void MarkValid(HeaderEntry entry) => Change(entry, BlockStatus.Valid);

    /// <summary>Records that a block is invalid or rejected by an operator. All blocks that build on it fail too.</summary>
    /// <remarks>Do not call it for a rejection that is not <see cref="Rejection.IsFinal"/>.</remarks>
    /// <param name="entry">A block of this tree, except the genesis block.</param>
    public void MarkFailed(HeaderEntry entry)
    {
        ArgumentNullException.ThrowIfNull(entry.Parent);
        if (!Change(entry, BlockStatus.Failed)) return;
        foreach (var block in _order)
            if (block.Parent is { } parent && Is(parent, BlockStatus.AnyFailure))
                Change(block, BlockStatus.FailedDescendant);
        ChooseAgain();
    }

    /// <summary>Clears the failure of a block and of all blocks before and after it, so that they are checked again.</summary>
    /// <param name="entry">A block of this tree.</param>
    public void Reconsider(HeaderEntry entry)
    {
        foreach (var block in _order)
            if (Is(block, BlockStatus.AnyFailure) && (block.IsAncestorOf(entry) || entry.IsAncestorOf(block)))
                Clear(block, BlockStatus.AnyFailure);

        // Other branches may still build on a failed block.
        foreach (var block in _order)
        {
            if (block.Parent is { } parent && Is(parent, BlockStatus.AnyFailure)) Change(block, BlockStatus.FailedDescendant);
            else Clear(block, BlockStatus.FailedDescendant);
        }

        ChooseAgain();
    }

    /// <summary>Releases the headers of a node that no longer runs. Do not use the tree afterwards.</summary>
    internal void GiveBack()
    {
        foreach (var entry in _order) _pool.Release(entry);
        _order.Clear();
        _seen.Clear();
    }

    private int SideHeaders => _order.Count - 1 - BestHeader.Height;

    private static bool HasMoreWork(HeaderEntry entry, HeaderEntry than) => entry.ChainWork > than.ChainWork;

    private void Keep(HeaderEntry entry)
    {
        _pool.Hold(entry);
        _seen.Add(entry, new Seen(BlockStatus.HeaderValid, 0));
        _order.Add(entry);
        if (HasMoreWork(entry, BestHeader)) BestHeader = entry;
        if (SideHeaders > _maxSideHeaders) ForgetPoorBranches(entry);
    }

    /// <summary>Completes all blocks that waited for this one, without recursion, because a chain may be long.</summary>
    private void Complete(HeaderEntry first)
    {
        var ready = new Queue<HeaderEntry>([first]);
        while (ready.TryDequeue(out var entry))
        {
            _seen[entry] = new Seen(StatusOf(entry) | BlockStatus.IsComplete, ++_completed);
            if (!Is(entry, BlockStatus.AnyFailure) && HasMoreWork(entry, BestBlock)) BestBlock = entry;
            Invariant.Holds(!HasMoreWork(BestBlock, BestHeader), $"no block has more work than the best header: {BestBlock.Height} has");
            if (!_waiting.Remove(entry, out var waiting)) continue;
            foreach (var child in waiting) ready.Enqueue(child);
        }
    }

    private void ChooseAgain()
    {
        BestHeader = BestBlock = Genesis;
        foreach (var entry in _order)
        {
            var seen = _seen[entry];
            if ((seen.Status & BlockStatus.AnyFailure) != 0) continue;
            if (HasMoreWork(entry, BestHeader)) BestHeader = entry;
            if ((seen.Status & BlockStatus.IsComplete) == 0) continue;
            var order = entry.ChainWork.CompareTo(BestBlock.ChainWork);
            if (order > 0 || (order == 0 && seen.Completed < _seen[BestBlock].Completed)) BestBlock = entry;
        }
    }

    /// <summary>
    /// Discards headers without data outside the best chain, those with the least work first, until half the allowed number is left.
    /// </summary>
    /// <param name="newest">The header to keep, because the caller is about to use it.</param>
    private void ForgetPoorBranches(HeaderEntry newest)
    {
        // A branch is worth the most work that is built on it, so no header is discarded before those that build on it.
        var worth = new Dictionary<HeaderEntry, UInt256>();
        for (var i = _order.Count - 1; i >= 0; i--)
        {
            var entry = _order[i];
            var own = worth.TryGetValue(entry, out var above) ? above : worth[entry] = entry.ChainWork;
            if (entry.Parent is { } parent && (!worth.TryGetValue(parent, out var known) || known < own)) worth[parent] = own;
        }

        var poor = _order.Where(entry => !entry.IsAncestorOf(BestHeader)).Select((entry, age) => (entry, age)).ToList();
        poor.Sort((one, other) => worth[other.entry].CompareTo(worth[one.entry]) is not 0 and var order ? order : one.age - other.age);
        var forgotten = new HashSet<HeaderEntry>();
        for (var i = poor.Count - 1; i >= Parameters.MostSideHeaders / 2; i--)
        {
            var entry = poor[i].entry;
            if (!Is(entry, BlockStatus.HasData)) forgotten.Add(entry);
        }

        // A header that stays keeps all headers before it.
        forgotten.Remove(newest);
        for (var i = _order.Count - 1; i >= 0; i--)
            if (!forgotten.Contains(_order[i]) && _order[i].Parent is { } parent)
                forgotten.Remove(parent);

        _order.RemoveAll(entry => forgotten.Contains(entry) && Forget(entry));
        // Blocks with data are never discarded. If they fill the limit, wait for more headers before trying again.
        var quarter = Parameters.MostSideHeaders / 4;
        _maxSideHeaders = Math.Max(Parameters.MostSideHeaders, SideHeaders + quarter);
    }

    private bool Forget(HeaderEntry entry)
    {
        _pool.Release(entry);
        return _seen.Remove(entry);
    }

    private bool Change(HeaderEntry entry, BlockStatus add)
    {
        if (!_seen.TryGetValue(entry, out var seen) || (seen.Status & add) == add) return false;
        _seen[entry] = seen with { Status = seen.Status | add };
        return true;
    }

    private void Clear(HeaderEntry entry, BlockStatus remove)
    {
        var seen = _seen[entry];
        if ((seen.Status & remove) != 0) _seen[entry] = seen with { Status = seen.Status & ~remove };
    }

    /// <summary>This node's state of a block.</summary>
    /// <param name="Status">The state.</param>
    /// <param name="Completed">The position in the order in which blocks could be connected, from 1; zero if it cannot be yet.</param>
    private readonly record struct Seen(BlockStatus Status, int Completed);
}
