using Faultline.Maelstrom.Labs.Explaining;
using Faultline.Maelstrom.Labs.Searching;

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
        new("no faults", Workload, [3, 5], Chat(static run => Converse(run, turns: 20))),
        new("duplicates", Workload, [3, 3], Chat(Duplicates)),
        new("loss and delays", Workload, [3, 3, 3, 4], Chat(Loss)),
        new("partitions", Workload, [3, 3, 3], Chat(Partition)),
        new("replies", Workload, [3, 3, 4], Chat(Replies)),
        new("all faults", Workload, [3, 3, 4, 5], Chat(AllFaults)),
    ])
    {
        Searches = [new(Workload, static run => new Users(run), SearchPart.WithoutOutages)],
        Advice = ChatAdvice.All,
    };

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

    /// <summary>Each user reads before posting, so the second post of an episode is often a reply.</summary>
    private sealed class Users(Schedule run) : Clients
    {
        private const int MaxPosts = 50;

        private int _posts;

        public override bool IsFull => _posts + 2 > MaxPosts;

        public override void Change(NodeId node)
        {
            run.Ask(node, Read);
            Post(run, node);
            _posts++;
        }

        public override void Glance(NodeId node) => run.AskAll(Read);

        public override void Look(NodeId node) => run.Ask(node, Read);

        public override void Finish()
        {
            run.Settle();
            run.AskAll(Read);
        }
    }
}
