using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Labs;

/// <summary>The situations that test a replicated store. They last long enough for the election of a leader.</summary>
internal sealed class StoreRequests(Schedule run)
{
    private const int Pause = 300;

    private static readonly string[] Keys = ["a", "b"];

    /// <summary>The value that was last requested for each key, so that a cas often succeeds.</summary>
    private readonly Dictionary<string, string> _latest = [];

    /// <summary>Sends each kind of request to some nodes, one request at a time.</summary>
    public void InTurn(IEnumerable<NodeId> nodes)
    {
        var key = run.Random.Pick(Keys);
        var order = run.Shuffled(nodes);
        Func<Operation>[] requests =
        [
            () => new KvGet(Keys[0]), () => new KvGet(Keys[1]), () => new KvCas(key, "v0", run.NewText("v")),
            () => new KvGet(key), () => Write(key), () => Swap(key), () => new KvGet(key),
        ];
        foreach (var (index, request) in requests.Index())
        {
            run.AskAtOnce(order[index % order.Length], request());
            run.Wait(Pause);
        }
    }

    /// <summary>Three requests change one key at nearly the same time, and a read shows the result.</summary>
    public void Rivals()
    {
        var key = run.Random.Pick(Keys);
        run.AskAtOnce(run.AnyNode(), Write(key));
        run.Wait(Pause);
        var expected = _latest[key];
        for (var rival = 0; rival < 3; rival++)
        {
            run.AskAtOnce(run.AnyNode(), run.OneIn(4) ? Write(key) : new KvCas(key, expected, run.NewText("v")));
            run.Wait(run.Between(0, 12));
        }

        run.Wait(Pause);
        run.AskAtOnce(run.AnyNode(), new KvGet(key));
        run.Wait(Pause);
    }

    /// <summary>A node is cut off in the middle of a write, and is asked for what the others have written.</summary>
    public void LeaveBehind(NodeId node)
    {
        var key = run.Random.Pick(Keys);
        var other = run.Shuffled(run.Nodes.Except([node]))[0];
        run.AskAtOnce(node, Write(key));
        run.Wait(run.Between(5, 20));
        run.Isolate([node], 4_000);
        run.Wait(2_000);
        run.AskAtOnce(other, new KvGet(key));
        run.Wait(Pause);
        run.AskAtOnce(other, Write(key));
        run.Wait(1_000);
        run.AskAtOnce(node, run.OneIn(4) ? Swap(key) : new KvGet(key));
        run.Wait(2_000);
        run.AskAtOnce(other, new KvGet(key));
        run.Wait(Pause);
    }

    /// <summary>One majority takes a write and goes down. Another majority must then know the write.</summary>
    public void Amnesia(Outage outage)
    {
        var key = run.Random.Pick(Keys);
        var (left, shared, right) = Quorums.Draw(run);
        run.Isolate(left, 2_200);
        run.Wait(2_000);
        run.AskAtOnce(right[0], Write(key));
        run.Wait(run.Between(20, 150));
        run.Stop([shared, .. right], outage, Pause);
        run.Isolate(right, 3_000);
        run.Wait(2_000);
        run.AskAtOnce(left[0], new KvGet(key));
        run.Wait(1_500);
    }

    private KvPut Write(string key)
    {
        _latest[key] = run.NewText("v");
        return new KvPut(key, _latest[key]);
    }

    private KvCas Swap(string key)
    {
        var expected = _latest[key];
        return new KvCas(key, expected, Write(key).Value);
    }
}
