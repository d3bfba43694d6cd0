namespace Faultline.Maelstrom.Labs;

/// <summary>The stages of the chat.</summary>
internal static class ChatLab
{
    /// <summary>Faults outlast the last post, so that no later message reveals its loss.</summary>
    private const int FaultTime = 6_000;

    private static readonly ChatWorkload Workload = new();
    private static readonly ReadMessages Read = new();

    public static Lab Lab { get; } = new("chat", 8, "A chat that delivers each message once, in order",
    [
        new("no faults", Workload, [3, 5], Chat(static run => Converse(run, turns: 20)),
            "A chat on several servers must look like one chat to its users. Each node has to pass its messages on "
            + "to the others."),
        new("duplicates", Workload, [3, 3], Chat(Duplicates),
            "The network can deliver a message twice. Give each message an identity, such as its node and a sequence "
            + "number, so that a receiver recognizes the copy."),
        new("loss and delays", Workload, [3, 3, 3, 4], Chat(Loss),
            "A sender cannot tell whether a message has arrived, so it retransmits until it is told. Later messages "
            + "then overtake earlier ones, and the receiver must hold them back."),
        new("partitions", Workload, [3, 3, 3], Chat(Partition),
            "In a partition, both sides continue to run but cannot communicate. No node knows for how long, so it "
            + "can neither wait for the others nor give up on them."),
        new("replies", Workload, [3, 3, 4], Chat(Replies),
            "A reply can take a faster path than its question. Sequence numbers order only the messages of one node, "
            + "so a message must also say what its node had delivered from the others."),
        new("all faults", Workload, [3, 3, 4, 5], Chat(AllFaults),
            "This is the price of a chat on several servers: acknowledgements get lost and delayed too, and one late "
            + "message can release many that were held back."),
    ]);

    private static Action<Schedule> Chat(Action<Schedule> talk) => run =>
    {
        run.Wait(1_000);
        talk(run);
        run.Settle();
        run.AskAll(Read);
    };

    private static void Duplicates(Schedule run)
    {
        run.Duplicate(50, FaultTime);
        PostMany(run, 20);
    }

    private static void Loss(Schedule run)
    {
        run.Lose(40, FaultTime);
        run.Delay(40, longest: 500, FaultTime);
        PostMany(run, 36);
    }

    private static void Partition(Schedule run)
    {
        PostMany(run, 4);
        run.Isolate([run.NodeInTurn], run.Run == 0 ? 60_000 : FaultTime);
        PostMany(run, 12);
        foreach (var node in run.Nodes) Post(run, node);
        run.AskAll(Read);
    }

    /// <summary>One node hears the replies, but not the questions.</summary>
    private static void Replies(Schedule run)
    {
        for (var round = 0; round < 3; round++)
        {
            var nodes = run.Shuffled(run.Nodes);
            run.Cut([nodes[0]], [nodes[^1]], FaultTime);
            foreach (var pause in (int[])[20, 1_200])
            {
                foreach (var node in nodes[..^1])
                {
                    run.Ask(node, Read);
                    Post(run, node);
                    run.Wait(pause);
                }
            }

            run.AskAll(Read);
            run.Wait(FaultTime);
        }
    }

    private static void AllFaults(Schedule run)
    {
        run.Lose(30, 2 * FaultTime);
        run.Duplicate(30, 2 * FaultTime);
        run.Delay(30, longest: 1_000, 2 * FaultTime);
        foreach (var node in run.Shuffled(run.Nodes).Take(3))
        {
            run.Isolate([node], run.Between(500, 3_000), oneWay: run.OneIn(3));
            Converse(run, turns: 14);
        }
    }

    private static void Converse(Schedule run, int turns)
    {
        for (var turn = 0; turn < turns; turn++)
        {
            var node = run.AnyNode();
            run.Ask(node, Read);
            Post(run, node);
            run.Ask(node, Read);
            run.Wait(run.OneIn(3) ? 0 : run.Between(20, 500));
        }
    }

    private static void PostMany(Schedule run, int count)
    {
        for (var post = 0; post < count; post++)
        {
            Post(run, run.AnyNode());
            run.Wait(run.OneIn(4) ? 0 : run.Between(10, 200));
        }
    }

    private static void Post(Schedule run, NodeId node)
    {
        var word = run.Random.Pick(["hi", "lunch", "yes", "no", "why", "bye"]);
        run.Ask(node, new PostMessage(run.NewText($"{word}-")));
    }
}
