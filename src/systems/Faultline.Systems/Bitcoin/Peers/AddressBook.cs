namespace Faultline.Systems.Bitcoin.Peers;

/// <summary>A node's address book: addresses that it has heard of (new), and those that it was connected to (tried).</summary>
/// <remarks>
/// Defences against eclipse attacks (Heilman et al., 2015; Bitcoin Core, addrman): 1. One group of sources reaches at most
/// <see cref="BucketsOfSource"/> of the new buckets, however many addresses it invents. 2. One group of addresses reaches at most
/// <see cref="BucketsOfGroup"/> of the tried buckets. 3. A tried address is replaced only when it no longer responds. The tables limit the
/// total size.
/// </remarks>
/// <param name="key">The node's secret key.</param>
/// <param name="groupOf">Gets the group of an address, like the first half of an IP address. One owner has few groups.</param>
/// <param name="places">The number of addresses per bucket.</param>
/// <param name="isGuarded">
/// Whether the defences are enabled. Otherwise there is one bucket of each kind, and new addresses always replace old ones.
/// </param>
internal sealed class AddressBook(ulong key, Func<NodeId, int> groupOf, int places = AddressBook.Places, bool isGuarded = true)
{
    /// <summary>The number of buckets for new addresses.</summary>
    public const int NewBuckets = 256;

    /// <summary>The number of buckets for tried addresses.</summary>
    public const int TriedBuckets = 64;

    /// <summary>The default number of addresses per bucket.</summary>
    public const int Places = 32;

    /// <summary>The number of new buckets that the addresses from one source group can reach.</summary>
    public const int BucketsOfSource = 32;

    /// <summary>The number of tried buckets that the addresses of one group can reach.</summary>
    public const int BucketsOfGroup = 8;

    /// <summary>The maximum number of addresses that wait for a feeler to test the current holder of their slot.</summary>
    public const int MaxCollisions = 10;

    /// <summary>The maximum number of addresses in a message.</summary>
    public const int MaxTold = 1_000;

    /// <summary>The maximum percentage of known addresses in a response.</summary>
    private const int ShareTold = 23;

    /// <summary>After this many consecutive failures, an address that never responded may be replaced.</summary>
    private const int MaxFailures = 3;

    private readonly int _newBuckets = isGuarded ? NewBuckets : 1;
    private readonly int _triedBuckets = isGuarded ? TriedBuckets : 1;
    private readonly AddressTable _new = new(isGuarded ? NewBuckets : 1, places, StableHash.Mix(key, 1));
    private readonly AddressTable _tried = new(isGuarded ? TriedBuckets : 1, places, StableHash.Mix(key, 2));
    private readonly SortedDictionary<NodeId, Entry> _entries = [];
    private readonly List<NodeId> _collisions = [];

    /// <summary>The number of known addresses.</summary>
    public int Count => _entries.Count;

    /// <summary>The number of tried addresses.</summary>
    public int TriedCount => _tried.Count;

    /// <summary>Whether an address is known.</summary>
    public bool Knows(NodeId address) => _entries.ContainsKey(address);

    /// <summary>Adds an address that was announced.</summary>
    /// <param name="address">The address.</param>
    /// <param name="source">The node that announced it.</param>
    /// <param name="seen">The time when it was last seen, in seconds.</param>
    /// <returns>True if the address is new and was added.</returns>
    public bool Add(NodeId address, NodeId source, long seen)
    {
        if (_entries.TryGetValue(address, out var known))
        {
            known.Seen = Math.Max(known.Seen, seen);
            return false;
        }

        var bucket = NewBucketOf(address, source);
        var other = _new.At(bucket, address);
        if (!other.IsNone)
        {
            if (isGuarded && !IsTerrible(_entries[other], seen)) return false;
            Forget(other);
        }

        _entries.Add(address, new Entry { Seen = seen, Bucket = bucket });
        _new.Put(bucket, address);
        Invariant.Holds(
            Count == _new.Count + _tried.Count, $"each address is either new or tried: {_new.Count} and {_tried.Count} of {Count}");
        return true;
    }

    /// <summary>Records an attempt to connect to an address.</summary>
    public void Attempted(NodeId address, long now)
    {
        if (!_entries.TryGetValue(address, out var entry)) return;
        entry.Tried = now;
        entry.Failures++;
    }

    /// <summary>Records a successful outbound connection, after which the address belongs to the tried ones.</summary>
    public void Succeeded(NodeId address, long now)
    {
        if (!_entries.TryGetValue(address, out var entry)) return;
        (entry.Failures, entry.Succeeded, entry.Seen) = (0, now, Math.Max(entry.Seen, now));
        if (entry.IsTried) return;
        var bucket = TriedBucketOf(address);
        if (!isGuarded || _tried.At(bucket, address).IsNone) MoveToTried(address, entry, bucket);
        else if (_collisions.Count < MaxCollisions && !_collisions.Contains(address)) _collisions.Add(address);
    }

    /// <summary>Resolves conflicts between two addresses with the same slot, once a feeler has tested the current holder.</summary>
    public void ResolveCollisions()
    {
        for (var i = _collisions.Count - 1; i >= 0; i--)
        {
            var address = _collisions[i];
            if (!_entries.TryGetValue(address, out var entry) || entry.IsTried)
            {
                _collisions.RemoveAt(i);
                continue;
            }

            var bucket = TriedBucketOf(address);
            var holder = _tried.At(bucket, address);
            var holding = holder.IsNone ? null : _entries[holder];
            if (holding is not null && holding.Tried <= entry.Succeeded && holding.Succeeded <= entry.Succeeded) continue;
            _collisions.RemoveAt(i);
            if (holding is not { Failures: 0 }) MoveToTried(address, entry, bucket);
        }
    }

    /// <summary>An address for a feeler to test: the holder of a contested slot if there is one, otherwise a new address.</summary>
    public NodeId PickForFeeler(Prng random)
    {
        if (_collisions.Count == 0) return _new.Pick(random);
        var contender = random.Pick(_collisions);
        return _tried.At(TriedBucketOf(contender), contender);
    }

    /// <summary>An address to connect to: new and tried ones are equally likely, whatever their numbers.</summary>
    public NodeId Pick(Prng random)
    {
        var wantsTried = random.Below(2) == 0;
        var first = wantsTried ? _tried : _new;
        return (first.Count > 0 ? first : wantsTried ? _new : _tried).Pick(random);
    }

    /// <summary>The time of the last attempt to connect to an address; zero if there was none.</summary>
    public long LastAttempt(NodeId address) => _entries.TryGetValue(address, out var entry) ? entry.Tried : 0;

    /// <summary>
    /// A sample of the addresses for a response. It is never complete, so that no node can learn everything by asking everyone.
    /// </summary>
    public SeenAddress[] Sample(Prng random, long now)
    {
        NodeId[] addresses = [.. _entries.Where(entry => !IsTerrible(entry.Value, now)).Select(static entry => entry.Key)];
        random.Shuffle<NodeId>(addresses);
        var count = Math.Min(MaxTold, ((addresses.Length * ShareTold) + 99) / 100);
        return [.. addresses.Take(Math.Max(count, Math.Min(addresses.Length, 8)))
            .Select(address => new SeenAddress(address, _entries[address].Seen))];
    }

    /// <summary>All known addresses, in order.</summary>
    public IEnumerable<KnownAddress> Save() =>
        _entries.Select(static entry => new KnownAddress(entry.Key, entry.Value.Seen, entry.Value.Succeeded, entry.Value.Bucket));

    /// <summary>Restores a saved address into an empty book with the same secret key.</summary>
    public void Load(KnownAddress known)
    {
        if (_entries.ContainsKey(known.Address) || known.Bucket < 0 || known.Bucket >= _newBuckets) return;
        var entry = new Entry { Seen = known.Seen, Succeeded = known.Succeeded, Bucket = known.Bucket };
        if (known.Succeeded > 0 && _tried.At(TriedBucketOf(known.Address), known.Address).IsNone)
        {
            entry.IsTried = true;
            _tried.Put(TriedBucketOf(known.Address), known.Address);
        }
        else if (_new.At(known.Bucket, known.Address).IsNone)
        {
            _new.Put(known.Bucket, known.Address);
        }
        else
        {
            return;
        }

        _entries.Add(known.Address, entry);
    }

    private int NewBucketOf(NodeId address, NodeId source)
    {
        var group = StableHash.Mix(key, (ulong)groupOf(source));
        var within = StableHash.Mix(group, (ulong)groupOf(address)) % BucketsOfSource;
        return (int)(StableHash.Mix(StableHash.Mix(group, 3), within) % (ulong)_newBuckets);
    }

    private int TriedBucketOf(NodeId address)
    {
        var within = StableHash.Mix(key, (ulong)address.Number) % BucketsOfGroup;
        return (int)(StableHash.Mix(StableHash.Mix(StableHash.Mix(key, 4), (ulong)groupOf(address)), within) % (ulong)_triedBuckets);
    }

    private void MoveToTried(NodeId address, Entry entry, int bucket)
    {
        // Free its slot among the new addresses first, because the replaced address may need that very slot.
        _new.Remove(entry.Bucket, address);
        var holder = _tried.At(bucket, address);
        entry.IsTried = true;
        _tried.Put(bucket, address);
        if (!holder.IsNone) MoveToNew(holder, _entries[holder]);
        Invariant.Holds(
            Count == _new.Count + _tried.Count, $"each address is either new or tried: {_new.Count} and {_tried.Count} of {Count}");
    }

    private void MoveToNew(NodeId address, Entry entry)
    {
        entry.IsTried = false;
        var other = _new.At(entry.Bucket, address);
        if (!other.IsNone) Forget(other);
        _new.Put(entry.Bucket, address);
    }

    private void Forget(NodeId address)
    {
        _new.Remove(_entries[address].Bucket, address);
        _entries.Remove(address);
    }

    private static bool IsTerrible(Entry entry, long now) =>
        !entry.IsTried && entry.Succeeded == 0 && entry.Failures >= MaxFailures && entry.Tried < now - 60;

    private sealed class Entry
    {
        public long Seen { get; set; }

        public long Tried { get; set; }

        public long Succeeded { get; set; }

        public int Failures { get; set; }

        public int Bucket { get; init; }

        public bool IsTried { get; set; }
    }
}
