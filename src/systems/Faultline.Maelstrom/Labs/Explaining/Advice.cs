namespace Faultline.Maelstrom.Labs.Explaining;

/// <summary>What the lesson says about one kind of failure.</summary>
/// <param name="Name">Its name in the JSON of a result.</param>
/// <param name="Applies">Returns whether a failure is of this kind.</param>
/// <param name="Text">What to check or change.</param>
internal sealed record Advice(string Name, Func<Incident, bool> Applies, string Text)
{
    /// <summary>Says what in the run points to it; null if the story of the run does.</summary>
    public Func<Incident, string>? Observation { get; init; }

    /// <summary>For labs with files: a message has left before the write that belongs to it was durable.</summary>
    public static Advice SaveFirst(string text) =>
        new("save-first", static incident => incident.EarlyMessages.Count > 0, text)
        {
            Observation = static incident => $"{Sending(incident.EarlyMessages[^1])} before its write was durable, "
                + "and then went down.",
        };

    /// <summary>For labs with files: a node has exited after a restart.</summary>
    public static Advice BrokenRecovery { get; } = new(
        "recovery", static incident => incident.BreaksProtocol && incident.Outages > 0,
        "A node can go down between any two system calls, so its next start can find a torn record, or a file that is "
        + "empty or half written. Recognize a whole record by a checksum. To replace a file, write and fsync another "
        + "one, and then rename it.");

    /// <summary>For labs whose nodes must respond even if they are cut off.</summary>
    public static Advice RespondAlone { get; } = new(
        "respond-alone", static incident => incident.Breaks(LabWorkload.Responds),
        "A node cannot know how long a fault lasts, so it must not wait for other nodes. Respond from its own state, "
        + "and tell the others afterwards.");

    /// <summary>Gets the observation, if there is one, and then the text.</summary>
    public string For(Incident incident) => Observation is null ? Text : $"{Observation(incident)} {Text}";

    public static string Sending(NodeStep sent) =>
        $"{sent.Node} sent \"{LabWords.Message(sent.Message!)}\" to {(sent.Peer.IsClient ? "its client" : sent.Peer)}";
}
