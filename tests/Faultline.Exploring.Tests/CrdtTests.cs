using Faultline.Crdt;
using Faultline.Model.Messages;
using Faultline.Model.Nodes;
using Faultline.Model.Operations;

namespace Faultline.Exploring.Tests;

/// <summary>Replicas that have got the same changes are in the same state, whatever the order and even if some come twice.</summary>
public sealed class CrdtTests
{
    [Fact]
    public void Counters_converge() => AssertConverges(static id => new PNCounter(id), static (counter, step) => counter.Add(step - 1));

    [Fact]
    public void Growing_counters_converge() => AssertConverges(static id => new GCounter(id), static (counter, step) => counter.Add(step));

    [Fact]
    public void Sets_converge() => AssertConverges(
        static id => new OrSet<string>(id), static (set, step) => step % 2 == 0 ? set.Add("a") : set.Remove("a"));

    [Fact]
    public void Maps_converge() => AssertConverges(
        static id => new OrMap<string, int>(id), static (map, step) => step == 1 ? map.Remove("a") : map.Set("a", step));

    [Fact]
    public void Registers_converge()
    {
        AssertConverges(static id => new LwwRegister<int>(id), static (register, step) => register.Set(step, time: 1));
        AssertConverges(static id => new MvRegister<int>(id), static (register, step) => register.Set(step));
    }

    /// <summary>A text is merged as a whole, so each replica sends a copy of itself.</summary>
    [Fact]
    public void Texts_converge() => AssertConverges(static id => new SharedText(id), static (text, step) =>
    {
        Edit(text, step);
        return SharedText.Load(text.Save(), replica: 9);
    });

    [Fact]
    public void Changes_of_texts_converge_in_causal_order() => AssertConverges(static id => new Editor(id), static (editor, step) =>
        editor.Type(step));

    [Fact]
    public void A_counter_that_adds_what_comes_twice_does_not_converge() =>
        Assert.Equal("convergence", Explore(static _ => new NaiveCounter(), static (counter, step) => counter.Add(step)).Violation?.Guarantee);

    private static void AssertConverges<T>(Func<ulong, T> create, Func<T, int, T> change) where T : class, IReplicated<T>
    {
        var result = Explore(create, change);

        Assert.Null(result.Violation);
        Assert.Equal(ExplorationLimits.None, result.Limits);
        Assert.InRange(result.States, 100, 100_000);
    }

    private static ExplorationResult Explore<T>(Func<ulong, T> create, Func<T, int, T> change) where T : class, IReplicated<T>
    {
        NodeId[] nodes = [NodeId.Node(1), NodeId.Node(2), NodeId.Node(3)];
        var small = new SmallCase
        {
            Hosts = nodes,
            CreateNode = id => new Replica<T>(create((ulong)id.Number), change, nodes),
            Operations = [.. Enumerable.Range(0, 3).Select(step => new AskedOperation(NodeId.Client(step + 1), nodes[step % 2], new CounterAdd(step)))],
            Duplicates = 1,
            Constants = [nodes, change],
            Guarantees =
            [
                new NodeGuarantee("convergence", static state =>
                {
                    T[] states = [.. state.Nodes.Values.Select(static node => ((Replica<T>)node).State)];
                    return !state.IsAtRest || states.All(states[0].HasSameState) ? null : "replicas that know the same differ";
                }),
            ],
        };
        return StateExplorer.Explore(small, cancellation: TestContext.Current.CancellationToken);
    }

    private sealed class Replica<T>(T state, Func<T, int, T> change, NodeId[] nodes) : Node where T : class, IReplicated<T>
    {
        public T State { get; } = state;

        public override void OnRequest(NodeContext context, in ClientRequest request) =>
            context.Broadcast(nodes, new Delta<T>(change(State, (int)((CounterAdd)request.Operation).By)));

        public override void OnMessage(NodeContext context, NodeId from, Message message) => State.Merge(((Delta<T>)message).Change);
    }

    private static void Edit(SharedText text, int step)
    {
        if (step == 1 && text.Length > 0) text.Delete(0, 1);
        else text.Insert(text.Length / 2, step == 0 ? "ab" : "c");
    }

    /// <summary>A text that sends its changes only. They wait at the receiver until it has those that they build on.</summary>
    private sealed class Editor(ulong replica) : IReplicated<Editor>
    {
        private readonly SharedText _text = new(replica);
        private readonly CausalDelivery<TextDelta> _delivery = new(replica);
        private CausalMessage<TextDelta>? _change;

        public Editor Type(int step)
        {
            Edit(_text, step);
            return new Editor(replica) { _change = _delivery.Send(_text.TakeChanges()) };
        }

        public bool Merge(Editor other) =>
            _delivery.Receive(other._change!).Aggregate(false, (isNew, ready) => _text.Apply(ready.Content) | isNew);

        public bool HasSameState(Editor other) => _text.HasSameState(other._text);
    }

    private sealed record Delta<T>(T Change) : Message;

    private sealed class NaiveCounter : IReplicated<NaiveCounter>
    {
        private int _sum;

        public NaiveCounter Add(int amount)
        {
            _sum += amount;
            return new NaiveCounter { _sum = amount };
        }

        public bool Merge(NaiveCounter other)
        {
            _sum += other._sum;
            return true;
        }

        public bool HasSameState(NaiveCounter other) => _sum == other._sum;
    }
}
