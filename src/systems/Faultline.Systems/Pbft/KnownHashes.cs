using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Pbft;

/// <summary>The items of a section at its latest checkpoint, with their hashes.</summary>
/// <typeparam name="TItem">The kind of the items.</typeparam>
internal sealed class KnownHashes<TItem> where TItem : struct, IStateItem<TItem>
{
    private IEnumerable<TItem> _items = [];
    private Hash256[] _hashes = [];

    /// <summary>Remembers the latest hashes.</summary>
    public void Replace(IEnumerable<TItem> items, Hash256[] hashes) => (_items, _hashes) = (items, hashes);

    /// <summary>Starts a lookup of the items of a section, in order.</summary>
    public Reader Read() => new(_items.GetEnumerator(), _hashes);

    /// <summary>Finds items in their order, in one pass.</summary>
    internal sealed class Reader(IEnumerator<TItem> items, Hash256[] hashes) : IDisposable
    {
        private int _place;
        private bool _hasMore = items.MoveNext();

        /// <summary>Finds the hash of an item, if the item has not changed.</summary>
        public bool TryFind(in TItem item, out Hash256 hash)
        {
            for (; _hasMore && items.Current.CompareTo(item) < 0; _place++) _hasMore = items.MoveNext();
            var isThere = _hasMore && item.IsUnchanged(items.Current);
            hash = isThere ? hashes[_place] : default;
            return isThere;
        }

        public void Dispose() => items.Dispose();
    }
}
