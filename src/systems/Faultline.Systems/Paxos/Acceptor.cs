namespace Faultline.Systems.Paxos;

/// <summary>The acceptor of one instance: the state that must survive a power loss.</summary>
/// <remarks>Lamport, "Paxos Made Simple" (2001), section 2.2, P1a: accept unless a higher ballot was promised.</remarks>
internal sealed class Acceptor
{
    /// <summary>The promised ballot. Lower ballots are rejected.</summary>
    public Ballot Promised { get; private set; }

    /// <summary>The ballot of the accepted value; none if there is none.</summary>
    public Ballot AcceptedBallot { get; private set; }

    /// <summary>The accepted value; null if there is none.</summary>
    public string? AcceptedValue { get; private set; }

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants() => Invariant.Holds(
        AcceptedBallot <= Promised, $"nothing is accepted in a ballot above the promise: {AcceptedBallot} after {Promised}");

    /// <summary>Phase 1: promises the ballot, unless a higher one was promised.</summary>
    /// <returns>True if it was promised.</returns>
    public bool Promise(Ballot ballot)
    {
        if (ballot < Promised) return false;
        Promised = ballot;
        return true;
    }

    /// <summary>Phase 2: accepts the value, unless a higher ballot was promised.</summary>
    /// <returns>True if it was accepted.</returns>
    public bool Accept(Ballot ballot, string value)
    {
        if (ballot < Promised) return false;
        Invariant.Holds(ballot >= AcceptedBallot, $"a vote never replaces one of a higher ballot: {ballot} after {AcceptedBallot}");
        (Promised, AcceptedBallot, AcceptedValue) = (ballot, ballot, value);
        return true;
    }
}
