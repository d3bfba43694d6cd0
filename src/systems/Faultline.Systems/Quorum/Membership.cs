using Faultline.Model.Operations;
using Faultline.Systems.MultiPaxos;

namespace Faultline.Systems.Quorum;

/// <summary>The nodes that own keys. An operator changes them at any node, and gossip spreads the change.</summary>
/// <remarks>Changes have no order: roles only go from learner to member to removed, so all nodes converge to the same list.</remarks>
/// <param name="members">The members at the first start.</param>
/// <param name="replicas">The number of replicas of each key, which is also the minimum number of members.</param>
internal sealed class Membership(IReadOnlyList<NodeId> members, int replicas)
{
    public MemberList List { get; private set; } = new(0, [.. members.Select(static node => new Member(node, MemberRole.Voter))]);

    /// <summary>The nodes that own keys.</summary>
    public IReadOnlyList<NodeId> Owners => OwnersOf(List);

    /// <summary>Everyone who was not removed.</summary>
    public IReadOnlyList<NodeId> Present =>
        [.. List.Members.Where(static member => member.Role != MemberRole.Removed).Select(static member => member.Node)];

    /// <summary>Checks an operator's request: returns the new list, which is not in force yet, or a refusal.</summary>
    public MemberResult Plan(MemberOperation operation) => MemberPlan.Of(List, operation) switch
    {
        _ when operation is LeadMember => new MembersRefused(MemberRefusal.NoLeader, default),
        MemberList next when OwnersOf(next).Length < replicas => new MembersRefused(MemberRefusal.NoMajority, default),
        var result => result,
    };

    /// <summary>Merges another list into this one.</summary>
    /// <returns>Whether anything was new.</returns>
    public bool Merge(MemberList other)
    {
        if (other.Members is null || other.Version <= 0) return false;
        var merged = new SortedDictionary<NodeId, Member>();
        foreach (var member in List.Members.Concat(other.Members))
        {
            if (member is null || member.Node.Number < 1) continue;
            merged[member.Node] = !merged.TryGetValue(member.Node, out var known) ? member
                : Rank(member.Role) > Rank(known.Role) || (member.Role == known.Role && other.Version > List.Version) ? member
                : known;
        }

        Invariant.Holds(merged.Count >= List.Members.Count, $"even removed members stay listed: {merged.Count} of {List.Members.Count}");
        if (merged.Values.SequenceEqual(List.Members)) return false;
        var isTheirs = merged.Values.SequenceEqual(other.Members);
        List = new MemberList(isTheirs ? other.Version : Math.Max(List.Version, other.Version) + 1, [.. merged.Values]);
        return true;
    }

    private static NodeId[] OwnersOf(MemberList list) =>
        [.. list.Members.Where(static member => member.Role == MemberRole.Voter).Select(static member => member.Node)];

    private static int Rank(MemberRole role) => role switch
    {
        MemberRole.Learner => 0,
        MemberRole.Voter => 1,
        _ => 2,
    };
}
