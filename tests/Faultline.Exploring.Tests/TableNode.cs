using Faultline.Model.Messages;
using Faultline.Model.Nodes;
using Faultline.Model.Operations;
using Faultline.Model.Randomness;

namespace Faultline.Exploring.Tests;

/// <summary>A node that does what a table says: a protocol that nobody has thought of.</summary>
internal sealed class TableNode(Table table, int self) : Node
{
    private int _state;

    public override void OnRequest(NodeContext context, in ClientRequest request) => Take(context, 0);

    public override void OnMessage(NodeContext context, NodeId from, Message message) => Take(context, ((Numbered)message).Number);

    private void Take(NodeContext context, int input)
    {
        var (next, to, said) = table[self, _state, input];
        _state = next;
        if (said) context.Emit(new NodeEvent(NodeEventKind.Decided, Digest: (ulong)next));
        foreach (var receiver in to) context.Send(NodeId.Node(receiver + 1), new Numbered(input + 1));
    }
}

internal sealed record Numbered(int Number) : Message;

/// <summary>What each node does in each state with each input: its next state, who gets the next input, and whether it decides.</summary>
internal sealed class Table
{
    public const int Nodes = 3, States = 3, Inputs = 4;

    private readonly (int Next, int[] To, bool Said)[,,] _entries = new (int, int[], bool)[Nodes, States, Inputs];
    private readonly Likeness _likeness;

    public Table(ulong seed, Likeness likeness = Likeness.None)
    {
        var random = new Prng(seed);
        _likeness = likeness;
        for (var i = 0; i < _entries.Length; i++)
        {
            var (node, state, input) = (i / (States * Inputs), i / Inputs % States, i % Inputs);
            int[] to = random.Below(3) == 0 ? [] : [(node + 1 + random.Below(Nodes - 1)) % Nodes];
            var entry = (Next: random.Below(States), To: input + 1 < Inputs ? to : [], Said: random.Below(5) == 0);
            if (likeness != Likeness.None && node == 0 && (entry.To.Length > 0 || input == 0)) entry.To = [1, 2];
            if (likeness != Likeness.None && node == 2)
                entry = _entries[1, state, input] with { To = [.. _entries[1, state, input].To.Select(Swapped)] };
            _entries[node, state, input] = entry;
        }

        if (likeness != Likeness.Nearly) return;
        ref var odd = ref _entries[2, random.Below(States), 1 + random.Below(Inputs - 1)];
        odd = random.Below(2) == 0 ? odd with { Said = !odd.Said } : odd with { Next = (odd.Next + 1) % States };
    }

    public (int Next, int[] To, bool Said) this[int node, int state, int input] => _entries[node, state, input];

    /// <summary>A node, with the names of the last two exchanged.</summary>
    public static int Swapped(int node) => node == 0 ? 0 : Nodes - node;

    /// <summary>The node that gets an operation.</summary>
    public int Asked(int operation) => _likeness == Likeness.None ? operation : 0;
}

/// <summary>How much the last two nodes of a <see cref="Table"/> are alike.</summary>
public enum Likeness
{
    None,

    /// <summary>They differ in one entry.</summary>
    Nearly,
    Exactly,
}
