using System.Buffers;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Lies;
using Faultline.Simulation.Networks;
using Faultline.Simulation.Tracing;

namespace Faultline.Simulation.Worlds;

/// <summary>The path of a message from one host to another: its content, its links, and its loss or damage.</summary>
/// <remarks>In a mesh a message takes one link; in other topologies each hop is an event of its own.</remarks>
internal sealed class MessagePath(
    Punctuality? punctuality, WorldOptions options, Network network, HostTable hosts, EventQueue events, Trace trace,
    ObserverList observers)
{
    private readonly ArrayBufferWriter<byte> _encoded = new(1024);
    private Message? _encodedMessage;
    private ulong _digest;
    private long _sent;
    private bool _someLied;
    private Middlebox[] _middleboxes = [];

    /// <summary>The earliest arrival of the message that is being sent, and then its arrival.</summary>
    private long _arrival;

    public NetworkCounters Counters => network.Counters;

    /// <summary>Makes a host lie from now on. The returned action makes it honest again.</summary>
    public Action MakeLiar(Host host, Lie lie)
    {
        _someLied = true;
        host.Lies.Add(lie);
        return () => host.Lies.Remove(lie);
    }

    /// <summary>The message that a liar sends instead of an honest one, with a new signature; null if it is the honest message
    /// again.</summary>
    public Message? Sealed(NodeId liar, Message honest, Message altered)
    {
        var said = options.Seal(liar, altered);
        return ReferenceEquals(said, altered) || !Encoded(said).SequenceEqual(Encoded(honest)) ? said : null;
    }

    /// <summary>Sends a node's message, or what the host's lies make of it.</summary>
    public void Say(Host host, NodeId to, Message message)
    {
        var honest = new Sending(host.Id, to, message);
        if (!host.HasLies || to == host.Id) Send(host, honest);
        else SendLies(host, honest);
    }

    /// <summary>Sends a message that does not arrive before a time, unless a fault or a router reorders it.</summary>
    /// <returns>That time for the next message of the same connection.</returns>
    public long SayInOrder(Host host, NodeId to, Message message, long notBefore)
    {
        var keepsOrder = network.Routing is null && !network.Carrier(host.Index, hosts.PlaceOf(to)).IsImpaired;
        _arrival = keepsOrder ? Math.Max(notBefore, 1) : 0;
        Say(host, to, message);
        (notBefore, _arrival) = (Math.Max(notBefore, _arrival), 0);
        return notBefore;
    }

    /// <summary>Whether the path between two hosts neither loses messages nor takes longer for a large one.</summary>
    public bool IsClear(Host host, NodeId to) => network.Routing is null
        && network.Carrier(host.Index, hosts.PlaceOf(to)) is { IsImpaired: false, HasQueues: false };

    /// <summary>Puts a middlebox on all paths. The returned action removes it.</summary>
    public Action Install(Middlebox middlebox)
    {
        _middleboxes = [.. _middleboxes, middlebox];
        return () => _middleboxes = [.. _middleboxes.Where(other => !ReferenceEquals(other, middlebox))];
    }

    public void Send(Host host, in Sending sending)
    {
        // A node that was lied to may believe in hosts that do not exist, and messages to them are lost; without liars, that is a bug.
        if (_someLied && hosts.Find(sending.To) < 0) return;
        var message = sending.Message;
        Encode(message);
        var digest = _digest;
        var from = sending.From == host.Id ? host.Index : hosts.PlaceOf(sending.From);
        var to = hosts.Reached(host, sending.To);
        trace.Mix(to);
        trace.Mix(digest);
        var number = ++_sent;
        Counters.Sent++;
        var bytes = _encoded.WrittenCount + message.BytesBesides();
        Counters.Bytes += bytes;
        observers.Tell(TraceKind.Sent, host.Id, sending.To, number, message);
        if (_encoded.WrittenCount > options.LongestMessage && to != host.Index)
        {
            Lose(host.Index, to, number, LossReason.TooLong, host.Index);
            return;
        }

        if (from != host.Index && options.SignsMessages)
        {
            // The signature is not that of the name.
            Lose(host.Index, to, number, LossReason.Forged, to);
            return;
        }

        foreach (var middlebox in _middleboxes)
        {
            if (!middlebox(host, hosts[to], message)) continue;
            Lose(host.Index, to, number, LossReason.BlackHole, host.Index);
            return;
        }

        object payload = options.CarryBytes ? _encoded.WrittenSpan.ToArray() : message;
        if (network.Routing is not null && to != host.Index)
            SendAlongRoute(new Packet(host.Index, from, to, number, bytes, digest, payload) { Message = message });
        else
            Transmit(host, from, to, number, digest, bytes, payload, message);
    }

    /// <summary>A message has come to a place that must pass it on.</summary>
    public void PassOn(in WorldEvent item)
    {
        var (packet, at) = ((Packet)item.Payload!, item.Target);
        if (OutagesAt(at) is { } outages)
        {
            if (outages.Count > 0) outages[0].Add(EffectUnit.MessagesDropped, 1);
            Lose(packet, LossReason.TransitDown, at);
        }
        else if (packet.Hops >= Routing.MaxHops)
        {
            network.Routing!.Detours.Find(detour => detour.At == at)?.Effect.Add(EffectUnit.MessagesDropped, 1);
            Lose(packet, LossReason.Expired, at);
        }
        else
        {
            Forward(packet, at);
        }
    }

    /// <summary>The message of an event as its receiver reads it; null if the receiver drops it.</summary>
    public Message? Read(in WorldEvent item)
    {
        if (item.Payload is Message message) return message;
        if (Decode(item.Payload!) is { } decoded) return decoded;
        if (item.Payload is not Frame frame) throw new InvalidOperationException("a message that the codec wrote could not be read back");
        Lose(item.Source, item.Target, item.Number, frame.HasWrongChecksum ? LossReason.Corrupted : LossReason.Undecodable, item.Target);
        return null;
    }

    /// <summary>The message in a payload; null if it is too damaged. Counts no loss.</summary>
    public Message? Decode(object payload) => payload switch
    {
        Frame frame => !frame.HasWrongChecksum && options.Codec.TryDecode(frame.Message, out var altered) ? altered : null,
        byte[] bytes => options.Codec.TryDecode(bytes, out var decoded) ? decoded : null,
        _ => (Message)payload,
    };

    public void Lose(int from, int to, long number, LossReason reason, int at)
    {
        Counters.Lose(reason);
        if (observers.Want(TraceKind.Lost))
            observers.Tell(TraceKind.Lost, hosts[from].Id, hosts[to].Id, number, new Loss(reason, network.EndAt(at)));
    }

    /// <summary>Describes a payload in words.</summary>
    public string Content(object payload) =>
        payload is byte[] bytes && options.Codec.TryDecode(bytes, out var message) ? message.ToString() : payload.ToString()!;

    /// <summary>Kills a router for as long as a fault lasts; the returned action revives it.</summary>
    public Action KillRouter(Vertex router, FaultEffect effect)
    {
        var since = events.Now;
        var deaths = network.Routing!.DeathsOf(network.PlaceOf(router));
        deaths.Add(effect);
        NoticeChangeOfRoutes();
        return () =>
        {
            deaths.Remove(effect);
            effect.Add(EffectUnit.TicksDown, events.Now - since);
            NoticeChangeOfRoutes();
        };
    }

    /// <summary>Adapts the routes to a change of the network, after the convergence time; does nothing in a mesh.</summary>
    public void NoticeChangeOfRoutes()
    {
        if (network.Routing is not { } routing) return;
        events.At(events.Now + options.Convergence.Ticks, new WorldAction("routing converged", () =>
            routing.Recompute(place => OutagesAt(place) is not null, (from, to) => network[from, to].IsCut)));
    }

    /// <summary>Encodes a message, unless it is the last one again: most go to several receivers.</summary>
    private void Encode(Message message)
    {
        if (ReferenceEquals(message, _encodedMessage)) return;
        _encodedMessage = null;
        _encoded.ResetWrittenCount();
        options.Codec.Encode(message, _encoded);
        _digest = StableHash.Of(_encoded.WrittenSpan);
        _encodedMessage = message;
    }

    private ReadOnlySpan<byte> Encoded(Message message)
    {
        // Not the buffer of the path: two messages are compared, and one may be on its way out at this moment.
        var bytes = new ArrayBufferWriter<byte>();
        options.Codec.Encode(message, bytes);
        return bytes.WrittenSpan;
    }

    private void SendLies(Host host, in Sending honest)
    {
        foreach (var sending in Lie.All(host.Lies, honest))
            if (sending.HeldUntil <= events.Now) Send(host, sending);
            else SendLater(host, sending);
    }

    /// <summary>Sends a message later, unless its process is gone by then.</summary>
    private void SendLater(Host host, Sending sending)
    {
        var incarnation = host.Incarnation;
        events.At(sending.HeldUntil, new WorldAction("a delayed message is sent", () =>
        {
            if (host.IsUp && host.Incarnation == incarnation) Send(host, sending);
        }));
    }

    /// <summary>Hands a message to the link between two hosts.</summary>
    private void Transmit(Host host, int from, int to, long number, ulong digest, int bytes, object payload, Message message)
    {
        var link = network.Carrier(host.Index, to);
        if (link.Held is { } held)
        {
            HoldBack(held, host, from, to, number, digest, bytes, payload, message);
            return;
        }

        var passage = punctuality?.NextMessage(host, events.Now) ?? link.Carry(events.Now, bytes, message: message);
        trace.Mix(passage.Delay);
        if (passage.IsLost)
        {
            Lose(host.Index, to, number, passage.Lost, host.Index);
            return;
        }

        if (passage.CopyDelay >= 0) Counters.Duplicated++;
        var damaged = passage.Corrupted ? Damage(payload, link) : null;
        Deliver(from, to, passage.Delay, number, damaged?.Digest ?? digest, damaged ?? payload);
        if (passage.CopyDelay >= 0) Deliver(from, to, passage.CopyDelay, number, digest, payload);
    }

    /// <summary>Keeps a message until its link is released.</summary>
    /// <remarks>A method of its own: a closure within <see cref="Transmit"/> would be allocated for every message, held or not.</remarks>
    private void HoldBack(
        List<Action> held, Host host, int from, int to, long number, ulong digest, int bytes, object payload, Message message) =>
        held.Add(() => Transmit(host, from, to, number, digest, bytes, payload, message));

    private void Deliver(int from, int to, long delay, long number, ulong digest, object payload)
    {
        var time = events.Now + delay;
        if (_arrival > 0) time = _arrival = Math.Max(time, _arrival);
        ref var item = ref events.Push(time);
        item.Kind = WorldEventKind.Message;
        item.Source = from;
        item.Target = to;
        item.Number = number;
        item.Digest = digest;
        item.Payload = payload;
    }

    private void SendAlongRoute(Packet packet)
    {
        // A cut is between a sender and a receiver, whatever lies between them.
        if (network[packet.From, packet.To].CutBy() is { } cut)
        {
            cut.Effect.Add(EffectUnit.MessagesDropped, 1);
            Lose(packet, LossReason.Cut, packet.From);
        }
        else
        {
            Forward(packet, packet.From);
        }
    }

    /// <summary>The faults that block all messages through a place; null if it forwards them.</summary>
    private List<FaultEffect>? OutagesAt(int place)
    {
        if (place < hosts.Count) return hosts[place].IsUp ? null : hosts[place].OutageEffects;
        var deaths = network.Routing!.DeathsOf(place);
        return deaths.Count > 0 ? deaths : null;
    }

    private void Forward(Packet packet, int at)
    {
        Invariant.Holds(at != packet.To, $"a message travels no further than its receiver: number {packet.Number} does");
        var next = network.Routing!.Next(at, packet.To, isOwn: at == packet.From, out var lost);
        trace.Mix(next);
        if (next < 0)
        {
            Lose(packet, lost, at);
            return;
        }

        var link = network[at, next];
        var passage = link.Carry(events.Now, packet.Bytes, mayCopy: !packet.IsCopied, packet.Message);
        trace.Mix(passage.Delay);
        if (passage.IsLost)
        {
            Lose(packet, passage.Lost, at);
            return;
        }

        if (observers.Want(TraceKind.Hop))
        {
            var hop = new Hop(network.EndAt(at), network.EndAt(next));
            observers.Tell(TraceKind.Hop, hosts[packet.From].Id, hosts[packet.To].Id, packet.Number, hop);
        }

        if (passage.CopyDelay >= 0)
        {
            Counters.Duplicated++;
            packet = packet with { IsCopied = true };
            Travel(packet, at, next, passage.CopyDelay);
        }

        if (passage.Corrupted)
        {
            var frame = Damage(packet.Payload, link);
            packet = packet with { Payload = frame, Digest = frame.Digest };
        }

        Travel(packet, at, next, passage.Delay);
    }

    private void Travel(Packet packet, int at, int next, long delay)
    {
        if (next == packet.To)
        {
            Deliver(packet.Name, next, delay, packet.Number, packet.Digest, packet.Payload);
            return;
        }

        ref var item = ref events.Push(events.Now + delay);
        item.Kind = WorldEventKind.Hop;
        item.Source = at;
        item.Target = next;
        item.Number = packet.Number;
        item.Digest = packet.Digest;
        item.Payload = packet with { Hops = packet.Hops + 1 };
    }

    private Frame Damage(object payload, Link link)
    {
        if (payload is Frame damaged) return damaged.Damaged(link.Random);
        if (payload is Message message) Encode(message);
        return Frame.Create(payload as byte[] ?? _encoded.WrittenSpan, options.FrameChecksum).Damaged(link.Random);
    }

    private void Lose(Packet packet, LossReason reason, int at) => Lose(packet.From, packet.To, packet.Number, reason, at);
}
