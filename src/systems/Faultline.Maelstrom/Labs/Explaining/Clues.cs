namespace Faultline.Maelstrom.Labs.Explaining;

/// <summary>Finds typical causes in the steps of a failing run, without knowing what its messages mean.</summary>
internal static class Clues
{
    /// <summary>Steps of a node that are so close together belong to one reaction.</summary>
    private static readonly TimeSpan AtOnce = TimeSpan.FromMilliseconds(1);

    /// <summary>Finds the messages that left before a write that an outage then prevented or could take.</summary>
    /// <param name="steps">The steps of the run. Only nodes that lose power have disk steps.</param>
    /// <param name="undisturbed">The steps of the same run without outages, with all disk steps.</param>
    /// <param name="losesPower">Whether the outages are power losses. A crash takes nothing that is written.</param>
    public static List<NodeStep> FindEarlyMessages(
        IReadOnlyList<NodeStep> steps, IReadOnlyList<NodeStep> undisturbed, bool losesPower)
    {
        var hasty = TypesSentBeforeDiskSteps(undisturbed);
        var early = new List<NodeStep>();
        foreach (var life in Lives(steps).Where(static life => life[^1].Kind == StepKind.Down))
        {
            var lastSync = life.FindLastIndex(static step => step.Kind == StepKind.Synced);
            var unsynced = losesPower ? life.FindIndex(lastSync + 1, static step => step.Kind == StepKind.Changed) : -1;
            foreach (var (index, step) in life.Index())
            {
                if (step.Kind != StepKind.Sent || step.Peer == step.Node) continue;
                var isCutShort = life[^1].Time - step.Time < AtOnce && hasty.Contains(step.Message!.TypeName());
                if (isCutShort || (unsynced >= 0 && index > unsynced)) early.Add(step);
            }
        }

        return early;
    }

    /// <summary>Finds a node's reaction to a request that equals its reaction to one before its restart.</summary>
    public static NodeStep? FindRepeatedMessage(IReadOnlyList<NodeStep> steps)
    {
        var earlier = new HashSet<(NodeId Node, string Content)>();
        foreach (var life in Lives(steps))
        {
            var reactions = ReactionsToRequests(life).ToList();
            if (reactions.Find(sent => earlier.Contains((sent.Node, sent.Message!.Content))) is { } again) return again;
            earlier.UnionWith(reactions.Select(static sent => (sent.Node, sent.Message!.Content)));
        }

        return null;
    }

    /// <summary>Finds a message that made a node go on, but was sent before the node's latest question.</summary>
    /// <returns>The step in which it was sent; null if there is none.</returns>
    public static NodeStep? FindStaleMessage(IReadOnlyList<NodeStep> steps)
    {
        var sends = steps.Where(static step => step.Kind == StepKind.Sent).ToDictionary(static step => step.Number);
        foreach (var life in Lives(steps))
        {
            var lastBroadcast = TimeSpan.MinValue;
            foreach (var (arrival, reaction) in Reactions(life))
            {
                var sent = reaction.FindAll(static step => step.Kind == StepKind.Sent);
                var isBroadcast = sent.Count(static step => step.IsBetweenNodes) > 1;
                var goesOn = isBroadcast || sent.Exists(static step => step.Peer.IsClient);
                if (arrival is { IsBetweenNodes: true } && goesOn && sends[arrival.Number].Time < lastBroadcast)
                    return sends[arrival.Number];
                if (isBroadcast) lastBroadcast = sent[0].Time;
            }
        }

        return null;
    }

    /// <summary>Returns whether a node gave the wrong response before it could hear from another node.</summary>
    public static bool IsFromOwnCopy(Incident incident) =>
        incident.Wrong is { } wrong && wrong.Completed.Time - wrong.Invoked.Time < AtOnce;

    /// <summary>Gets the types of messages after which a node mostly goes on to its disk.</summary>
    private static HashSet<string> TypesSentBeforeDiskSteps(IReadOnlyList<NodeStep> steps)
    {
        var balance = new Dictionary<string, int>();
        foreach (var (_, reaction) in Lives(steps).SelectMany(Reactions))
        {
            var lastOnDisk = reaction.FindLastIndex(static step => step.IsOnDisk);

            // What follows a node's message to itself can be the reaction to that message.
            var isClear = !reaction.Exists(static step => step.Kind == StepKind.Sent && step.Peer == step.Node);
            foreach (var (index, step) in reaction.Index().Where(static one => one.Item.Kind == StepKind.Sent))
            {
                var type = step.Message!.TypeName();
                if (isClear) balance[type] = balance.GetValueOrDefault(type) + (index < lastOnDisk ? 1 : -1);
            }
        }

        return [.. balance.Where(static type => type.Value > 0).Select(static type => type.Key)];
    }

    private static IEnumerable<NodeStep> ReactionsToRequests(List<NodeStep> life) =>
        from reaction in Reactions(life)
        where reaction.Arrival is { Peer.IsClient: true }
        from step in reaction.Steps
        where step is { Kind: StepKind.Sent, IsBetweenNodes: true }
        select step;

    /// <summary>Splits a life at each pause, and at each message from another host.</summary>
    /// <returns>The steps of each part, and the arrival before them; null after a timer.</returns>
    private static IEnumerable<(NodeStep? Arrival, List<NodeStep> Steps)> Reactions(List<NodeStep> life)
    {
        (NodeStep? Arrival, List<NodeStep> Steps) reaction = (null, []);
        var last = TimeSpan.Zero;
        foreach (var step in life)
        {
            var isArrival = step.Kind == StepKind.Arrived && step.Peer != step.Node;
            if (isArrival || step.Time - last >= AtOnce)
            {
                yield return reaction;
                reaction = (isArrival ? step : null, []);
            }

            if (step.Kind != StepKind.Arrived) reaction.Steps.Add(step);
            last = step.Time;
        }

        yield return reaction;
    }

    /// <summary>Gets the steps of each node from one start to its next outage, or to the end.</summary>
    private static IEnumerable<List<NodeStep>> Lives(IReadOnlyList<NodeStep> steps)
    {
        foreach (var ofNode in steps.GroupBy(static step => step.Node))
        {
            var life = new List<NodeStep>();
            foreach (var step in ofNode)
            {
                life.Add(step);
                if (step.Kind != StepKind.Down) continue;
                yield return life;
                life = [];
            }

            if (life.Count > 0) yield return life;
        }
    }
}
