using Faultline.Model.Operations;
using Faultline.Simulation.Faults;

namespace Faultline.Simulation.Lies;

/// <summary>A message on its way out of a host.</summary>
/// <param name="From">The node in whose name it is sent.</param>
/// <param name="To">The receiver.</param>
/// <param name="Message">The message.</param>
internal readonly record struct Sending(NodeId From, NodeId To, Message Message)
{
    /// <summary>The time until which it is held back, in ticks; zero if it is not.</summary>
    public long HeldUntil { get; init; }
}

/// <summary>
/// The changes that a lying host makes to its node's messages. The node's own code is honest and knows nothing of them: the lie sits
/// between the node and the network.
/// </summary>
internal abstract class Lie
{
    /// <summary>Sends other messages in place of an honest one: none, one or several.</summary>
    /// <param name="honest">The node's message.</param>
    /// <param name="told">Receives the messages that are actually sent.</param>
    public abstract void Tell(in Sending honest, List<Sending> told);

    /// <summary>Changes the result for a client that asked this host directly.</summary>
    /// <param name="honest">The node's answer.</param>
    /// <returns>The answer that the user gets.</returns>
    public virtual OperationResult Answer(OperationResult honest) => honest;

    /// <summary>Applies several lies to one message, one after the other.</summary>
    public static List<Sending> All(IReadOnlyList<Lie> lies, Sending honest)
    {
        List<Sending> said = [honest];
        foreach (var lie in lies)
        {
            var told = new List<Sending>(said.Count);
            foreach (var sending in said) lie.Tell(sending, told);
            said = told;
        }

        return said;
    }
}

/// <summary>Tells a lie only in messages of one type.</summary>
/// <param name="lie">The lie.</param>
/// <param name="type">The type, as traces name it.</param>
internal sealed class AimedLie(Lie lie, string type) : Lie
{
    public override void Tell(in Sending honest, List<Sending> told)
    {
        if (honest.Message.TypeName() == type) lie.Tell(honest, told);
        else told.Add(honest);
    }
}

/// <summary>Drops messages, to all receivers or to some.</summary>
internal sealed class Silence(FaultEffect effect, IReadOnlyList<NodeId>? towards) : Lie
{
    public override void Tell(in Sending honest, List<Sending> told)
    {
        if (towards is null || towards.Contains(honest.To)) effect.Add(EffectUnit.MessagesWithheld, 1);
        else told.Add(honest);
    }
}

/// <summary>Sends another message to some receivers, the same one to all of these.</summary>
internal sealed class Equivocation(
    FaultEffect effect, Prng random, Chance chance, IReadOnlyList<NodeId> towards, Falsification falsification) : Lie
{
    private Message? _honest;
    private Message? _other;

    public override void Tell(in Sending honest, List<Sending> told)
    {
        if (!towards.Contains(honest.To))
        {
            told.Add(honest);
            return;
        }

        // A broadcast is one object that goes to many.
        if (!ReferenceEquals(honest.Message, _honest))
        {
            _honest = honest.Message;
            _other = random.Happens(chance) ? falsification.Of(honest.Message) : null;
        }

        if (_other is not null) effect.Add(EffectUnit.MessagesAltered, 1);
        told.Add(_other is null ? honest : honest with { Message = _other });
    }
}

/// <summary>Changes one field of a message, and counts that in a unit.</summary>
internal class FieldChange(FaultEffect effect, EffectUnit unit, Prng random, Chance chance, Falsification falsification) : Lie
{
    public override void Tell(in Sending honest, List<Sending> told) => told.Add(honest with { Message = Changed(honest.Message) });

    /// <summary>A false message or result in place of an honest one, as often as the chance says.</summary>
    protected T Changed<T>(T honest) where T : class
    {
        if (!random.Happens(chance) || falsification.Of(honest) is not { } other) return honest;
        effect.Add(unit, 1);
        return other;
    }
}

/// <summary>Answers as if something had not happened yet: the last fields of a message are those of an earlier one.</summary>
internal sealed class OldContent(FaultEffect effect, Prng random, Chance chance, Falsification falsification) : Lie
{
    /// <summary>The number of earlier messages kept of each type: the last ones, because older content is easily recognized.</summary>
    private const int Max = 8;

    private readonly Dictionary<Type, Queue<Message>> _said = [];

    public override void Tell(in Sending honest, List<Sending> told)
    {
        var type = honest.Message.GetType();
        if (!_said.TryGetValue(type, out var earlier)) _said[type] = earlier = [];
        var old = earlier.Count > 0 && random.Happens(chance)
            ? falsification.Of(honest.Message, earlier.ElementAt(random.Below(earlier.Count)))
            : null;
        if (old is not null) effect.Add(EffectUnit.MessagesAltered, 1);
        told.Add(old is null ? honest : honest with { Message = old });
        earlier.Enqueue(honest.Message);
        if (earlier.Count > Max) earlier.Dequeue();
    }
}

/// <summary>Old messages of the host's own are sent once more, to anyone.</summary>
internal sealed class Repetition(FaultEffect effect, Prng random, Chance chance, IReadOnlyList<NodeId> others) : Lie
{
    /// <summary>The maximum number of old messages kept; beyond it, a new one replaces a random one.</summary>
    private const int Max = 1_000;

    private readonly List<Sending> _said = [];

    public override void Tell(in Sending honest, List<Sending> told)
    {
        told.Add(honest);
        if (_said.Count > 0 && random.Happens(chance))
        {
            // Nodes and clients speak different languages: what a node was told goes to a node.
            var old = random.Pick(_said);
            NodeId[] receivers = [.. others.Where(other => other.IsClient == old.To.IsClient)];
            told.Add(old with { To = random.Pick(receivers), HeldUntil = honest.HeldUntil });
            effect.Add(EffectUnit.MessagesReplayed, 1);
        }

        if (_said.Count < Max) _said.Add(honest);
        else _said[random.Below(Max)] = honest;
    }
}

/// <summary>Sends messages under another node's name.</summary>
/// <param name="effect">Counts the forged messages.</param>
/// <param name="random">The lie's random numbers.</param>
/// <param name="chance">The probability that a message is forged.</param>
/// <param name="names">The names to use.</param>
/// <param name="rejected">Whether receivers detect the forgery, because messages are signed.</param>
internal sealed class Forgery(FaultEffect effect, Prng random, Chance chance, IReadOnlyList<NodeId> names, bool rejected) : Lie
{
    public override void Tell(in Sending honest, List<Sending> told)
    {
        var to = honest.To;
        NodeId[] others = [.. names.Where(name => name != to)];
        if (others.Length == 0 || !random.Happens(chance))
        {
            told.Add(honest);
            return;
        }

        told.Add(honest with { From = random.Pick(others) });
        effect.Add(rejected ? EffectUnit.MessagesRejected : EffectUnit.MessagesForged, 1);
    }
}

/// <summary>Sends well-formed messages with wrong results.</summary>
internal sealed class WrongResult(FaultEffect effect, Prng random, Chance chance, Falsification falsification)
    : FieldChange(effect, EffectUnit.WrongResults, random, chance, falsification)
{
    public override OperationResult Answer(OperationResult honest) => Changed(honest);
}

/// <summary>Delays all messages: each waits for a random time, and none overtakes an earlier one.</summary>
/// <param name="effect">Counts the delayed messages.</param>
/// <param name="random">The lie's random numbers.</param>
/// <param name="most">The maximum delay of a message, apart from the wait for earlier ones.</param>
/// <param name="now">The time, in ticks.</param>
internal sealed class HoldingBack(FaultEffect effect, Prng random, TimeSpan most, Func<long> now) : Lie
{
    private readonly Dictionary<NodeId, long> _last = [];

    public override void Tell(in Sending honest, List<Sending> told)
    {
        var due = Math.Max(now(), honest.HeldUntil) + random.Between(TimeSpan.Zero, most).Ticks;
        if (_last.TryGetValue(honest.To, out var last)) due = Math.Max(due, last);
        _last[honest.To] = due;
        if (due > now()) effect.Add(EffectUnit.MessagesDelayed, 1);
        told.Add(honest with { HeldUntil = due });
    }
}
