using System.Globalization;

namespace Faultline.Systems.Paxos;

/// <summary>A ballot number. Each node has its own numbers, so no two nodes ever use the same one.</summary>
/// <remarks>
/// Lamport, "Paxos Made Simple" (2001), section 2.5: different proposers choose their numbers from disjoint sets.
/// It is a single number (round, then node), not two fields, so that its bytes have no padding.
/// </remarks>
/// <param name="Number">The round times 4,096 plus the node's number; zero for <see cref="None"/>.</param>
public readonly record struct Ballot(long Number) : IComparable<Ballot>
{
    private const int NodesPerRound = 4096;

    /// <summary>Zero, which is below every ballot.</summary>
    public static Ballot None => default;

    /// <summary>The round, starting with 1.</summary>
    public long Round => Number / NodesPerRound;

    /// <summary>The node that uses this ballot.</summary>
    public NodeId Node => new((int)(Number % NodesPerRound));

    /// <summary>Gets a node's lowest ballot in the next round.</summary>
    /// <param name="node">The node.</param>
    /// <returns>The ballot.</returns>
    public Ballot Next(NodeId node) => new(((Round + 1) * NodesPerRound) + node.Number);

    /// <inheritdoc />
    public int CompareTo(Ballot other) => Number.CompareTo(other.Number);

    /// <summary>Orders ballots.</summary>
    public static bool operator <(Ballot left, Ballot right) => left.Number < right.Number;

    /// <summary>Orders ballots.</summary>
    public static bool operator >(Ballot left, Ballot right) => left.Number > right.Number;

    /// <summary>Orders ballots.</summary>
    public static bool operator <=(Ballot left, Ballot right) => left.Number <= right.Number;

    /// <summary>Orders ballots.</summary>
    public static bool operator >=(Ballot left, Ballot right) => left.Number >= right.Number;

    /// <summary>Gets the higher of two ballots.</summary>
    internal static Ballot Max(Ballot left, Ballot right) => left > right ? left : right;

    public override string ToString() =>
        Number == 0 ? "none" : string.Create(CultureInfo.InvariantCulture, $"{Round}.{Node}");
}
