using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Pbft;

/// <summary>
/// The result of a quorum of view changes: the starting point of the new view, and its proposals (section 4.4 of the paper).
/// </summary>
/// <param name="Stable">The latest stable checkpoint among them: min-s.</param>
/// <param name="Proposals">
/// A digest for each sequence number from there to the highest one that has prepared anywhere, max-s, without gaps.
/// </param>
internal sealed record NewViewPlan(CheckpointCertificate Stable, IReadOnlyList<(long Sequence, Hash256 Digest)> Proposals)
{
    /// <summary>
    /// Computes the plan, which depends only on the view changes. For each sequence number, the batch that prepared in the highest view is
    /// proposed again; if there is none, the null request.
    /// </summary>
    public static NewViewPlan Create(Membership members, IReadOnlyList<ViewChange> changes)
    {
        var stable = CheckpointCertificate.Beginning;
        foreach (var change in changes)
            if (change.Stable.Sequence > stable.Sequence)
                stable = change.Stable;

        var highest = new SortedDictionary<long, PreparedCertificate>();
        foreach (var change in changes)
            foreach (var prepared in change.Prepared)
                if (prepared.Sequence > stable.Sequence
                    && (!highest.TryGetValue(prepared.Sequence, out var other) || other.View < prepared.View))
                    highest[prepared.Sequence] = prepared;

        var proposals = new List<(long, Hash256)>();
        if (highest.Count == 0) return new NewViewPlan(stable, proposals);
        var nothing = Batches.DigestOf(members, Batches.Null);
        var last = highest.Keys.Last();
        for (var sequence = stable.Sequence + 1; sequence <= last; sequence++)
            proposals.Add((sequence, highest.TryGetValue(sequence, out var prepared) ? prepared.Digest : nothing));
        return new NewViewPlan(stable, proposals);
    }

    /// <summary>Gets the reason why a new view does not follow from its view changes; null if it does.</summary>
    public static string? Validate(Membership members, NewView message, int quorum, bool trustsProposals)
    {
        if (message.Author != members.Primary(message.View)) return "it is not by the view's primary";
        foreach (var change in message.ViewChanges)
        {
            if (change.View != message.View) return "a view change in it is for another view";
            if (!change.IsAuthentic(members) || !AreProved(members, change)) return "a view change in it is not proved";
        }

        if (message.ViewChanges.DistinctBy(static change => change.Author).Count() < quorum)
            return "its view changes are by too few replicas";
        return trustsProposals || IsFollowed(members, message) ? null : "its proposals do not follow from its view changes";
    }

    /// <summary>Whether a view change has valid proof for all its claims.</summary>
    public static bool AreProved(Membership members, ViewChange change) =>
        change.Stable.IsValid(members) && Array.TrueForAll(change.Prepared, certificate => certificate.IsValid(members));

    private static bool IsFollowed(Membership members, NewView message)
    {
        var plan = Create(members, message.ViewChanges);
        if (plan.Proposals.Count != message.Proposals.Length) return false;
        for (var i = 0; i < message.Proposals.Length; i++)
        {
            var (sequence, digest, signature) = message.Proposals[i];
            if ((sequence, digest) != plan.Proposals[i]) return false;
            if (!members.HasSigned(message.Author, StatementKind.PrePrepare, message.View, sequence, digest, signature)) return false;
        }

        return true;
    }
}
