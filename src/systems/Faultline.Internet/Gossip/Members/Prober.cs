using Faultline.Internet.Gossip.Wire;

namespace Faultline.Internet.Gossip.Members;

/// <summary>Probes one member after another, in a new random order each time, and asks others for help if one does not answer.</summary>
internal sealed class Prober(GossipSettings settings, NodeId self, Membership members, LocalHealth health)
{
    private static readonly TimerKind Silence = new("probe timeout");
    private static readonly TimerKind Relay = new("timeout of a probe for others");

    private readonly ShuffledRound _round = new();

    /// <summary>The probes on behalf of others: the node that asked, and its number for the probe.</summary>
    private readonly Dictionary<uint, (NodeId Asker, uint Number)> _relays = [];

    private uint _lastNumber;
    private NodeId _target;
    private uint _number;
    private bool _isLate;
    private int _expectedNacks;
    private int _nacks;

    /// <summary>Whether a timer belongs to this.</summary>
    public static bool Has(TimerKey timer) => timer.Kind == Silence || timer.Kind == Relay;

    /// <summary>Ends a probe that was not answered, and begins the next one.</summary>
    public void Next(NodeContext context)
    {
        if (!_target.IsNone)
        {
            // The helpers should at least have reported that they got no answer either.
            health.Add(_expectedNacks > 0 ? _expectedNacks - _nacks : 1);
            members.Accuse(context, _target);
        }

        _target = Choose(context);
        if (_target.IsNone) return;
        (_number, _isLate, _expectedNacks, _nacks) = (++_lastNumber, false, 0, 0);
        context.Send(_target, new Ping(_number, _target) { Claims = members.NewsFor(context, _target) });
        context.SetTimer(Silence, health.Slowdown * settings.Timeout);
    }

    public void OnTimer(NodeContext context, TimerKey timer)
    {
        if (timer.Kind == Relay)
        {
            if (_relays.Remove((uint)timer.Id, out var relay))
                context.Send(relay.Asker, new Nack(relay.Number) { Claims = members.NewsFor(context, relay.Asker) });
            return;
        }

        if (_target.IsNone) return;
        Invariant.Holds(!_isLate, $"helpers are asked once in a probe: again for {_target}");
        _isLate = true;
        health.Remember(isAnswered: false);
        var helpers = members.Table.Draw(context.Random, settings.Helpers, member => member != self && member != _target);
        foreach (var helper in helpers)
            context.Send(helper, new IndirectPing(_number, _target) { Claims = members.NewsFor(context, helper) });
        _expectedNacks = helpers.Count;
    }

    public void OnPing(NodeContext context, NodeId from, Ping ping)
    {
        if (ping.Target == self) context.Send(from, new Ack(ping.Number) { Claims = members.NewsFor(context, from) });
    }

    public void OnIndirectPing(NodeContext context, NodeId from, IndirectPing ping)
    {
        if (ping.Target.IsNone || ping.Target == self) return;
        var number = ++_lastNumber;
        _relays[number] = (from, ping.Number);
        context.Send(ping.Target, new Ping(number, ping.Target) { Claims = members.NewsFor(context, ping.Target) });
        context.SetTimer(Relay, settings.Timeout * 4 / 5, number);
    }

    public void OnAck(NodeContext context, Ack ack)
    {
        if (!_target.IsNone && ack.Number == _number)
        {
            Invariant.Holds(!_relays.ContainsKey(_number), $"each probe has its own number: {_number} is also relayed");
            if (!_isLate) health.Remember(isAnswered: true);
            _target = default;
            context.CancelTimer(Silence);
            health.Add(-1);
        }
        else if (_relays.Remove(ack.Number, out var relay))
        {
            context.CancelTimer(Relay, ack.Number);
            context.Send(relay.Asker, new Ack(relay.Number) { Claims = members.NewsFor(context, relay.Asker) });
        }
    }

    public void OnNack(Nack nack)
    {
        if (nack.Number == _number) _nacks++;
    }

    private NodeId Choose(NodeContext context)
    {
        for (var tries = members.Table.Places; tries > 0; tries--)
        {
            var member = members.Table.At(_round.Next(members.Table.Places, context.Random));
            if (member != self && members.Table[member].IsHere) return member;
        }

        return default;
    }
}
