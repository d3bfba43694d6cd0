namespace Faultline.Maelstrom.Labs.Searching;

/// <summary>Two changes compete, each on one side of a partition. Only one node can reach both sides.</summary>
/// <remarks>
/// That node talks to one side at a time. The first change runs up to a wave, then the second one does, and then each
/// goes on to its response. The others never hear of a response: at the end, a majority without it is asked.
/// </remarks>
internal sealed record Duel(Turn First, Turn Second) : Episode
{
    /// <summary>Whether each wave gets the time for a heartbeat or a part of an election.</summary>
    public bool IsSlow { get; init; }

    public override void Write(Schedule run, Clients clients, Conduct conduct) =>
        new DuelWriter(this, run, clients, conduct).Write();
}

/// <summary>One change of a duel.</summary>
/// <param name="IsAtShared">Whether the shared node gets the request, and not a node of its side.</param>
/// <param name="LastWave">The wave whose messages from and to the shared node do not arrive in this turn.</param>
internal sealed record Turn(bool IsAtShared, int LastWave)
{
    /// <summary>Whether those messages are held back, and not lost.</summary>
    public bool Resumes { get; init; } = true;

    /// <summary>The first wave in which the shared node takes part.</summary>
    public int FirstWave { get; init; } = 1;

    /// <summary>Whether all messages arrive twice. Of one that is held back, the copy is on time.</summary>
    public bool Duplicates { get; init; }

    /// <summary>The step at which the shared node loses power; null for none.</summary>
    public Point? PowerLoss { get; init; }
}
