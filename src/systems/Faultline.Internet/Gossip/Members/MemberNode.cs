using Faultline.Internet.Gossip.Wire;
using Faultline.Model.Operations;

namespace Faultline.Internet.Gossip.Members;

/// <summary>A member of a network without a centre: it probes others, passes news on, and compares all it knows now and then.</summary>
internal sealed class MemberNode : Node
{
    /// <summary>The number of probes for each attempt to contact a dead member.</summary>
    private const int ProbesPerCall = 5;

    private static readonly TimerKind Probe = new("probe");
    private static readonly TimerKind Spread = new("pass news on");
    private static readonly TimerKind Compare = new("compare with another member");
    private static readonly TimerKind Join = new("join again");
    private static readonly TimeSpan JoinEvery = TimeSpan.FromSeconds(1);

    private readonly GossipSettings _settings;
    private readonly NodeId _self;
    private readonly NodeId[] _seeds;
    private readonly LocalHealth _health;
    private readonly Membership _members;
    private readonly Prober _prober;
    private readonly Announcements _announcements;
    private bool _isSpreading;
    private bool _hasJoined;
    private int _probes;
    private int _packets;

    /// <summary>A node that is about to start.</summary>
    /// <param name="settings">The options.</param>
    /// <param name="self">The node.</param>
    /// <param name="seeds">The nodes that it can ask for others.</param>
    /// <param name="known">The number of nodes that it knows from the start.</param>
    public MemberNode(GossipSettings settings, NodeId self, NodeId[] seeds, int known)
    {
        (_settings, _self, _seeds, _hasJoined) = (settings, self, seeds, known > 0);
        _health = new LocalHealth(settings.HasLifeguard);
        _members = new Membership(settings, self, known, _health);
        _prober = new Prober(settings, self, _members, _health);
        _announcements = new Announcements(settings, self, _members);
    }

    /// <summary>The node's table of members.</summary>
    public MemberTable Table => _members.Table;

    public override bool CanServe(NodeContext context) => _hasJoined;

    public override void CheckInvariants()
    {
        var own = Table[_self].State;
        Invariant.Holds(own is MemberState.Alive or MemberState.Left, $"a member knows that it is alive until it leaves: {own}");
        Invariant.Holds(
            Table.Here >= 0 && Table.Here <= Table.Places, $"only known nodes are members: {Table.Here} of {Table.Places}");
    }

    public override void OnStart(NodeContext context)
    {
        context.Emit(new NodeEvent(NodeEventKind.Counted, 1, Text: GossipEvents.Start));
        if (!_hasJoined) _members.Live(context, incarnation: 1, note: "");
        context.SetTimer(Probe, context.Random.Between(TimeSpan.Zero, _settings.Period));
        if (_settings.Sync > TimeSpan.Zero) context.SetTimer(Compare, context.Random.Between(TimeSpan.Zero, _settings.Sync));
        if (_hasJoined) OfferTo(context, DrawOther(context));
        else JoinSeeds(context);
    }

    public override void OnLeave(NodeContext context)
    {
        // There is no later: enough others must hear it at once.
        _members.Leave(context);
        foreach (var member in Table.Draw(context.Random, SwimRules.SendLimit(Table.Here), member => member != _self))
            SendNews(context, member);
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        _members.OnContact(context, from);
        if (message is Sync sync)
        {
            OnSync(context, from, sync);
        }
        else if (message is GossipMessage gossip)
        {
            var isDoubted = false;
            foreach (ref readonly var claim in gossip.Claims.AsSpan())
            {
                isDoubted |= claim.Member == _self && claim.State != MemberState.Alive;
                var before = Table[claim.Member];
                _members.Hear(context, claim);
                Confirm(context, claim, before, isFromOwner: claim.Member == from && message is News);
            }

            // A node that suspects this one may have missed an earlier answer, and gets it at once.
            if (isDoubted) context.Send(from, new News { Claims = [_members.Own] });
            if (message is Ping ping) _prober.OnPing(context, from, ping);
            else if (message is Ack ack) _prober.OnAck(context, ack);
            else if (message is IndirectPing indirect) _prober.OnIndirectPing(context, from, indirect);
            else if (message is Nack nack) _prober.OnNack(nack);
            else if (message is Seen seen) _announcements.OnSeen(context, from, seen.Incarnation);
        }

        SpreadSoon(context);
    }

    public override void OnRequest(NodeContext context, in ClientRequest request)
    {
        if (!_hasJoined) context.Abandon(request.Id, OperationOutcome.Fail, "this node has not joined the network yet");
        else if (request.Operation is Announce announce) _announcements.Begin(context, request.Id, announce.Note);
        else context.Abandon(request.Id, OperationOutcome.Fail, $"members cannot {request.Operation}");
        SpreadSoon(context);
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (timer.Kind == Probe) OnProbe(context);
        else if (Prober.Has(timer)) _prober.OnTimer(context, timer);
        else if (timer.Kind == Spread) OnSpread(context);
        else if (Membership.Has(timer)) _members.OnTimer(context, timer);
        else if (timer.Kind == Compare) OnCompare(context);
        else if (timer.Kind == Join) JoinSeeds(context);
        else if (Announcements.Has(timer)) _announcements.OnTimer(context);
        SpreadSoon(context, goesOn: timer.Kind == Spread);
    }

    private void OnProbe(NodeContext context)
    {
        _prober.Next(context);
        _members.Forget(context);
        if (_settings.CallsDead && ++_probes % ProbesPerCall == 0) CallOneDead(context);
        context.Emit(new NodeEvent(NodeEventKind.Counted, _members.Packets - _packets, (ulong)_health.Answered, GossipEvents.Packets));
        _packets = _members.Packets;
        context.SetTimer(Probe, _health.Slowdown * _settings.Period);
    }

    /// <summary>
    /// Contacts one of the members that seem dead: they may only have been cut off, and consider this node dead as well. A seed is
    /// contacted even if it has left, since members that return there would otherwise find no other.
    /// </summary>
    private void CallOneDead(NodeContext context)
    {
        NodeId[] silent = [.. Table.Dead, .. _seeds.Where(seed => seed != _self && !Table[seed].IsHere)];
        if (silent.Length > 0) OfferTo(context, context.Random.Pick(silent));
    }

    private void OnSpread(NodeContext context)
    {
        _isSpreading = false;
        if (_settings.Mistake == GossipSettings.TellsAll)
        {
            for (var place = 0; place < Table.Places; place++)
                if (Table.At(place) is var member && member != _self && Table[member].IsHere)
                    SendNews(context, member);
            return;
        }

        foreach (var member in Table.Draw(context.Random, _settings.Fanout, member => member != _self)) SendNews(context, member);
    }

    private void SpreadSoon(NodeContext context, bool goesOn = false)
    {
        if (_isSpreading || !_members.HasNews) return;
        _isSpreading = true;
        context.SetTimer(Spread, goesOn ? _settings.SpreadEvery : context.Random.Between(TimeSpan.Zero, _settings.SpreadEvery));
    }

    private void SendNews(NodeContext context, NodeId to)
    {
        if (to.IsNone || !_members.HasNews) return;
        if (_members.NewsFor(context, to) is { Length: > 0 } claims) context.Send(to, new News { Claims = claims });
    }

    /// <summary>Confirms an announcement that was new to this node to its author. Other programs do not expect that.</summary>
    private void Confirm(NodeContext context, in Claim claim, Member before, bool isFromOwner)
    {
        if (!MemberNames.IsOurs(claim.Member)) return;
        if (claim.State != MemberState.Alive || claim.Note.Length == 0 || claim.Member == _self) return;
        var isNews = before.State != MemberState.Unknown && claim.Incarnation > before.Incarnation && claim.Note != before.Note;
        if (isNews || isFromOwner) context.Send(claim.Member, new Seen(Table[claim.Member].Incarnation));
    }

    private void OnCompare(NodeContext context)
    {
        OfferTo(context, DrawOther(context));
        context.SetTimer(Compare, SwimRules.SyncEvery(_settings.Sync, Table.Here));
    }

    /// <summary>Joins through all seeds: when a whole network starts, one alone may know as little as this node.</summary>
    private void JoinSeeds(NodeContext context)
    {
        Invariant.Holds(!_hasJoined, $"a member stops joining once it is answered: {_self} goes on");
        context.Broadcast(_seeds, new Sync(SyncStep.Join, Table.Digest) { Claims = [.. Table.All()] });
        context.SetTimer(Join, JoinEvery);
    }

    private void OfferTo(NodeContext context, NodeId member)
    {
        if (!member.IsNone) context.Send(member, new Sync(SyncStep.Offer, Table.Digest));
    }

    private void OnSync(NodeContext context, NodeId from, Sync sync)
    {
        var isJoining = sync.Step == SyncStep.Answer && !_hasJoined;
        foreach (ref readonly var claim in sync.Claims.AsSpan())
        {
            var by = claim.State is MemberState.Alive or MemberState.Left ? claim.Member : from;
            var before = Table[claim.Member];
            _members.Hear(context, claim with { By = by }, spreads: !isJoining);
            Confirm(context, claim, before, isFromOwner: false);
        }

        if (sync.Step == SyncStep.Join || (sync.Step == SyncStep.Offer && sync.Digest != Table.Digest))
        {
            context.Send(from, new Sync(SyncStep.Answer, Table.Digest) { Claims = [.. Table.All()] });
        }
        else if (sync.Step == SyncStep.Answer)
        {
            _hasJoined = true;
            context.CancelTimer(Join);
            var theirs = new Dictionary<NodeId, long>();
            foreach (ref readonly var claim in sync.Claims.AsSpan()) theirs[claim.Member] = claim.Settled;
            Claim[] rest = [.. Table.All().Where(claim => !theirs.TryGetValue(claim.Member, out var known) || claim.Settled > known)];
            if (rest.Length > 0) context.Send(from, new Sync(SyncStep.Rest, Table.Digest) { Claims = rest });
        }
    }

    private NodeId DrawOther(NodeContext context) =>
        Table.Draw(context.Random, 1, member => member != _self) is [var other] ? other : default;
}
