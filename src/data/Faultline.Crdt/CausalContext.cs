using System.Runtime.InteropServices;

namespace Faultline.Crdt;

/// <summary>One change: the n-th change by a replica.</summary>
/// <param name="Replica">The replica.</param>
/// <param name="Number">1 or more.</param>
public readonly record struct Dot(ulong Replica, long Number) : IComparable<Dot>
{
    /// <inheritdoc />
    public int CompareTo(Dot other) => Replica != other.Replica ? Replica.CompareTo(other.Replica) : Number.CompareTo(other.Number);

    /// <summary>Orders dots by replica, then by number.</summary>
    public static bool operator <(Dot left, Dot right) => left.CompareTo(right) < 0;

    /// <summary>Orders dots by replica, then by number.</summary>
    public static bool operator >(Dot left, Dot right) => left.CompareTo(right) > 0;

    /// <summary>Orders dots by replica, then by number.</summary>
    public static bool operator <=(Dot left, Dot right) => left.CompareTo(right) <= 0;

    /// <summary>Orders dots by replica, then by number.</summary>
    public static bool operator >=(Dot left, Dot right) => left.CompareTo(right) >= 0;
}

/// <summary>The changes that a replica has seen: a version vector, and single dots that it does not reach yet.</summary>
/// <remarks>
/// <para>
/// It replaces tombstones: a change that was seen and is no longer present was removed. It takes one entry per replica, however many
/// changes there were (Preguiça et al., "Dotted Version Vectors", 2010).
/// </para>
/// <para>It is immutable, and has one form for the same changes.</para>
/// </remarks>
public sealed class CausalContext
{
    /// <summary>No replica counts so far.</summary>
    private const long MaxNumber = 1L << 62;

    private readonly Dot[] _vector;
    private readonly Dot[] _cloud;

    private CausalContext(Dot[] vector, Dot[] cloud) => (_vector, _cloud) = (vector, cloud);

    /// <summary>A context without changes.</summary>
    public static CausalContext Empty { get; } = new([], []);

    /// <summary>The number of entries.</summary>
    public int Count => _vector.Length + _cloud.Length;

    /// <summary>For each replica the number of its first changes that were seen, ordered by replica.</summary>
    public ReadOnlySpan<Dot> Vector => _vector;

    /// <summary>Changes that were seen without all those before them, in order.</summary>
    public ReadOnlySpan<Dot> Cloud => _cloud;

    /// <summary>Creates a context from its parts.</summary>
    /// <param name="vector">For each replica the number of its first changes that were seen.</param>
    /// <param name="cloud">Further changes.</param>
    /// <returns>The context.</returns>
    /// <exception cref="ArgumentException">A number is below 1 or above 2^62.</exception>
    public static CausalContext Create(ReadOnlySpan<Dot> vector, ReadOnlySpan<Dot> cloud)
    {
        if (vector.Length + cloud.Length == 0) return Empty;
        Check(vector);
        Check(cloud);
        if (vector.Length == 1 && cloud.IsEmpty) return new([.. vector], []);
        var all = new List<Dot>(vector.Length);
        foreach (var dot in vector) Raise(all, dot);
        return Compact(all, [.. cloud]);
    }

    /// <summary>Whether a change was seen.</summary>
    /// <param name="dot">The change.</param>
    /// <returns>Whether it was.</returns>
    public bool Contains(Dot dot) => dot.Number <= LastOf(_vector, dot.Replica) || Array.BinarySearch(_cloud, dot) >= 0;

    /// <summary>Whether every change of another context was seen.</summary>
    /// <param name="other">The other context.</param>
    /// <returns>Whether it was.</returns>
    public bool Includes(CausalContext other)
    {
        ArgumentNullException.ThrowIfNull(other);
        if (ReferenceEquals(this, other)) return true;

        // Both vectors are in the order of their replicas.
        var place = 0;
        foreach (var dot in other._vector)
        {
            while (place < _vector.Length && _vector[place].Replica < dot.Replica) place++;
            if (place == _vector.Length || _vector[place].Replica != dot.Replica || _vector[place].Number < dot.Number) return false;
        }

        foreach (var dot in other._cloud)
            if (!Contains(dot))
                return false;
        return true;
    }

    /// <summary>Adds a change.</summary>
    /// <param name="dot">The change.</param>
    /// <returns>The context with it.</returns>
    public CausalContext With(Dot dot)
    {
        if (Contains(dot)) return this;
        Check([dot]);
        var place = PlaceOf(_vector, dot.Replica);
        if (_cloud.Length > 0 || place < 0 || _vector[place].Number != dot.Number - 1) return Compact([.. _vector], [.. _cloud, dot]);
        Dot[] vector = [.. _vector];
        vector[place] = dot;
        return new CausalContext(vector, _cloud);
    }

    /// <summary>Adds all that another context has.</summary>
    /// <param name="other">The other context.</param>
    /// <returns>The changes that either context has seen; one of the two contexts if it has all of them.</returns>
    public CausalContext Join(CausalContext other)
    {
        ArgumentNullException.ThrowIfNull(other);
        if (Includes(other)) return this;
        if (other.Includes(this)) return other;
        return Compact(Merge(_vector, other._vector), [.. _cloud, .. other._cloud]);
    }

    /// <summary>Gets the next change by a replica, which no context of the replica has had yet.</summary>
    /// <param name="replica">The replica.</param>
    /// <returns>The change.</returns>
    public Dot Next(ulong replica)
    {
        var last = LastOf(_vector, replica);
        foreach (var dot in _cloud)
            if (dot.Replica == replica)
                last = Math.Max(last, dot.Number);
        return new Dot(replica, last + 1);
    }

    /// <summary>Whether both have the same changes.</summary>
    /// <param name="other">The other context.</param>
    /// <returns>Whether they have.</returns>
    public bool HasSameState(CausalContext other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return Vector.SequenceEqual(other._vector) && Cloud.SequenceEqual(other._cloud);
    }

    /// <summary>Lists the changes by replica, such as "7: 1 to 3, 5".</summary>
    /// <returns>The text, for people.</returns>
    public override string ToString() => string.Join("; ",
        from dot in _vector.Select(static last => (last.Replica, Text: last.Number == 1 ? "1" : $"1 to {last.Number}"))
            .Concat(_cloud.Select(static dot => (dot.Replica, Text: $"{dot.Number}")))
        group dot.Text by dot.Replica into replica
        orderby replica.Key
        select $"{replica.Key}: {string.Join(", ", replica)}");

    /// <summary>Every change that was seen; null if there are more than a number.</summary>
    internal List<Dot>? Few(int most)
    {
        var few = new List<Dot>(_cloud);
        foreach (var (replica, last) in _vector)
        {
            if (last > most - few.Count) return null;
            for (var number = 1L; number <= last; number++) few.Add(new Dot(replica, number));
        }

        return few.Count <= most ? few : null;
    }

    /// <summary>Moves the dots that follow the vector into it, and sorts the rest.</summary>
    /// <param name="vector">Ordered by replica.</param>
    /// <param name="cloud">In any order.</param>
    private static CausalContext Compact(List<Dot> vector, List<Dot> cloud)
    {
        cloud.Sort();
        var rest = new List<Dot>();
        foreach (var dot in cloud)
        {
            var last = LastOf(CollectionsMarshal.AsSpan(vector), dot.Replica);
            if (dot.Number == last + 1) Raise(vector, dot);
            else if (dot.Number > last && (rest.Count == 0 || rest[^1] != dot)) rest.Add(dot);
        }

        return new CausalContext([.. vector], [.. rest]);
    }

    /// <summary>The higher number of each replica of two vectors.</summary>
    private static List<Dot> Merge(Dot[] one, Dot[] other)
    {
        var all = new List<Dot>(Math.Max(one.Length, other.Length) + 1);
        var place = 0;
        foreach (var dot in other)
        {
            while (place < one.Length && one[place].Replica < dot.Replica) all.Add(one[place++]);
            var isInBoth = place < one.Length && one[place].Replica == dot.Replica;
            all.Add(isInBoth ? dot with { Number = Math.Max(dot.Number, one[place++].Number) } : dot);
        }

        all.AddRange(one.AsSpan(place));
        return all;
    }

    private static void Raise(List<Dot> vector, Dot dot)
    {
        var place = PlaceOf(CollectionsMarshal.AsSpan(vector), dot.Replica);
        if (place < 0) vector.Insert(~place, dot);
        else if (vector[place].Number < dot.Number) vector[place] = dot;
    }

    private static long LastOf(ReadOnlySpan<Dot> vector, ulong replica) =>
        PlaceOf(vector, replica) is >= 0 and var place ? vector[place].Number : 0;

    /// <summary>The position of a replica in a vector, or the complement of the position where it belongs.</summary>
    private static int PlaceOf(ReadOnlySpan<Dot> vector, ulong replica)
    {
        var (low, high) = (0, vector.Length - 1);
        while (low <= high)
        {
            var middle = (low + high) / 2;
            if (vector[middle].Replica == replica) return middle;
            if (vector[middle].Replica < replica) low = middle + 1;
            else high = middle - 1;
        }

        return ~low;
    }

    private static void Check(ReadOnlySpan<Dot> dots)
    {
        foreach (var dot in dots)
            if (dot.Number is < 1 or > MaxNumber)
                throw new ArgumentException($"change {dot.Number} of a replica cannot be: they count from 1 to 2^62");
    }
}
