using System.Globalization;
using Faultline.Clocks;
using Faultline.Ids;
using Faultline.Systems.Time;

namespace Faultline.Systems.Ids;

/// <summary>An id and its sort key.</summary>
internal readonly record struct IssuedId(string Text, UInt128 Order);

/// <summary>Generates the ids of one node.</summary>
internal abstract class IdSource
{
    /// <summary>This layout's epoch is in 2010, so even a clock that jumps back from the simulation's start date is after it.</summary>
    protected static SnowflakeLayout Layout => SnowflakeLayout.Twitter;

    public abstract IdShortage TryNext(out IssuedId id, out TimeSpan wait);

    /// <summary>Creates the source that the settings select.</summary>
    /// <param name="settings">The settings.</param>
    /// <param name="node">The node's number, from 1.</param>
    /// <param name="nodes">The number of nodes.</param>
    /// <param name="time">The node's clock.</param>
    /// <param name="random">The node's random number generator.</param>
    /// <param name="bound">The times or numbers that the node used before its last restart, and those that it may use now.</param>
    /// <param name="leased">The worker number that the node has leased; null where its number is fixed.</param>
    public static IdSource Create(IdSettings settings, int node, int nodes, NodeTime time, Prng random, TimeBound bound, int? leased)
    {
        // The planted bug: machines that start from the same image at the same time draw the same random numbers.
        if (settings.Mistake == IdSettings.ClockSeed) random = new Prng((ulong)time.GetUtcNow().ToUnixTimeMilliseconds());
        var options = new IdOptions
        {
            ClockWentBack = settings.Policy,
            Exhausted = settings.Policy,
            Bound = bound,
            Random = random.NextUInt64,
        };
        var trusts = settings.Mistake == IdSettings.TrustClock;
        var worker = leased ?? (settings.Mistake == IdSettings.SharedWorker ? (node - 1) / 2 : node - 1);
        return settings.Kind switch
        {
            "snowflake" when trusts => new TrustingSnowflake(worker, time),
            "snowflake" => new Generated<long>(
                new SnowflakeGenerator(worker, Layout, time, options),
                static id => new IssuedId(id.ToString(CultureInfo.InvariantCulture), (UInt128)(ulong)id)),
            "uuid7" => new Generated<Guid>(
                new Uuid7Generator(trusts ? Uuid7Order.None : Uuid7Order.Counter, time, options),
                static id => new IssuedId(id.ToString(), Ulid.From(id).Value), grows: !trusts),
            "ulid" => new Generated<Ulid>(new UlidGenerator(time, options), static id => new IssuedId(id.ToString(), id.Value)),
            "uuid4" => new RandomIds(random),
            "ticket" => new Numbers(node, nodes, bound),
            _ => new Numbers(1, 1, bound),
        };
    }

    /// <param name="generator">The generator.</param>
    /// <param name="show">Gets the text of an id and its sort key.</param>
    /// <param name="grows">Whether each id must be after the one before, which a planted bug prevents.</param>
    private sealed class Generated<TId>(IdGenerator<TId> generator, Func<TId, IssuedId> show, bool grows = true) : IdSource
        where TId : struct
    {
        private UInt128 _last;

        public override IdShortage TryNext(out IssuedId id, out TimeSpan wait)
        {
            var shortage = generator.TryNext(out var made, out wait);
            id = default;
            if (shortage != IdShortage.None) return shortage;
            id = show(made);
            Invariant.Holds(id.Order > _last || !grows, $"the ids of a node grow: {id.Order} after {_last}");
            _last = id.Order;
            return shortage;
        }
    }

    /// <summary>122 random bits, as in UUIDs of version 4. They need no clock, worker number or storage, and have no order.</summary>
    private sealed class RandomIds(Prng random) : IdSource
    {
        public override IdShortage TryNext(out IssuedId id, out TimeSpan wait)
        {
            wait = TimeSpan.Zero;
            var high = (random.NextUInt64() & ~0xF000UL) | 0x4000;
            var bits = new UInt128(high, (random.NextUInt64() >> 2) | (1UL << 63));
            id = new IssuedId(new Ulid(bits).ToGuid().ToString(), bits);
            return IdShortage.None;
        }
    }

    /// <summary>
    /// Sequence numbers: from one node for all, or from every node in steps of the number of nodes, like Flickr's ticket servers. Here the
    /// bound counts numbers instead of milliseconds.
    /// </summary>
    private sealed class Numbers(int first, int step, TimeBound bound) : IdSource
    {
        private long _used = bound.Saved.ToUnixTimeMilliseconds();

        public override IdShortage TryNext(out IssuedId id, out TimeSpan wait)
        {
            (id, wait) = (default, TimeSpan.Zero);
            if (!bound.Allows(_used + 1)) return IdShortage.Bound;
            var number = first + (_used++ * step);
            id = new IssuedId(number.ToString(CultureInfo.InvariantCulture), (UInt128)(ulong)number);
            return IdShortage.None;
        }
    }

    /// <summary>The planted bug: the sequence restarts whenever the millisecond changes, even if the clock went back.</summary>
    private sealed class TrustingSnowflake(int worker, NodeTime time) : IdSource
    {
        private DateTimeOffset _last;
        private long _sequence;

        public override IdShortage TryNext(out IssuedId id, out TimeSpan wait)
        {
            wait = TimeSpan.Zero;
            var now = DateTimeOffset.FromUnixTimeMilliseconds(time.GetUtcNow().ToUnixTimeMilliseconds());
            _sequence = now == _last ? _sequence + 1 : 0;
            _last = now;
            var ticks = (now - Layout.Epoch).Ticks / TimeSpan.TicksPerMillisecond;
            var number = (ticks << (Layout.WorkerBits + Layout.SequenceBits)) | ((long)worker << Layout.SequenceBits) | _sequence;
            id = new IssuedId(number.ToString(CultureInfo.InvariantCulture), (UInt128)(ulong)number);
            return IdShortage.None;
        }
    }
}
