using Faultline.Internet.Gossip.Wire;

namespace Faultline.Internet.Gossip.Members;

/// <summary>The state of each member by the rules of SWIM and Lifeguard, and the news to forward.</summary>
/// <param name="settings">The options.</param>
/// <param name="self">The node.</param>
/// <param name="known">The number of nodes that it knows from the start.</param>
/// <param name="health">The node's local health.</param>
internal sealed class Membership(GossipSettings settings, NodeId self, int known, LocalHealth health)
{
    private static readonly TimerKind Expiry = new("end of a suspicion");

    private readonly NewsQueue _news = new();
    private readonly Dictionary<int, Suspicion> _suspicions = [];
    private readonly Queue<(NodeId Member, long Version, long Since)> _gone = [];
    private readonly RecentContacts _contacts = new();
    private int _sizeAtStart;
    private bool _isLeaving;

    public MemberTable Table { get; } = new(known);

    public bool HasNews => !_news.IsEmpty;

    /// <summary>The number of packets created.</summary>
    public int Packets { get; private set; }

    /// <summary>The node's claim about itself.</summary>
    public Claim Own => new(self, Table[self].State, Table[self].Incarnation, self, Table[self].Note);

    /// <summary>Whether a timer belongs to this.</summary>
    public static bool Has(TimerKey timer) => timer.Kind == Expiry;

    /// <summary>The node begins a life, or says something new of itself.</summary>
    public void Live(NodeContext context, uint incarnation, string note)
    {
        if (_sizeAtStart == 0) _sizeAtStart = Math.Max(1, Table.Here);
        Accept(context, new Claim(self, MemberState.Alive, incarnation, self, note), spreads: incarnation > 0);
    }

    /// <summary>The node says goodbye.</summary>
    public void Leave(NodeContext context)
    {
        _isLeaving = true;
        Accept(context, new Claim(self, MemberState.Left, Table[self].Incarnation, self), spreads: true);
    }

    /// <summary>The news for a packet to a member. A suspect is told first, so that it can answer.</summary>
    public Claim[] NewsFor(NodeContext context, NodeId to)
    {
        Packets++;
        Claim? first = null;
        if (settings.HasLifeguard && Table[to] is { State: MemberState.Suspect or MemberState.Dead or MemberState.Left } doubted)
            first = new Claim(to, doubted.State, doubted.Incarnation, doubted.State == MemberState.Left ? to : self);
        if (first is null && _news.IsEmpty) return [];
        var members = settings.Mistake == GossipSettings.StaleSize ? _sizeAtStart : Table.Here;
        var limit = settings.Mistake == GossipSettings.TellsAll ? Table.Here : SwimRules.SendLimit(members);
        return _news.Take(first, limit, sends =>
            context.Emit(new NodeEvent(NodeEventKind.Counted, sends, (ulong)Table.Here, GossipEvents.Sends)));
    }

    /// <summary>A packet has come from a member.</summary>
    public void OnContact(NodeContext context, NodeId from) => _contacts.Add(from, context.Clock.GetTimestamp());

    /// <summary>Handles a claim.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="claim">The claim.</param>
    /// <param name="spreads">Whether it is sent on if it is news.</param>
    public void Hear(NodeContext context, in Claim claim, bool spreads = true)
    {
        if (claim.Member == self)
        {
            HearOfSelf(context, claim);
            return;
        }

        var now = Table[claim.Member];
        switch (claim.State)
        {
            case MemberState.Alive:
                if (now.State == MemberState.Unknown || claim.Incarnation > now.Incarnation) Accept(context, claim, spreads);
                break;
            case MemberState.Suspect:
                if (now.State == MemberState.Unknown || (now.IsHere && claim.Incarnation >= now.Incarnation))
                    Suspect(context, claim, waits: true);
                break;
            default:
                if (now.State != MemberState.Unknown && claim.Version <= now.Version) break;

                // The accuser may be the problem: a node that was cut off considers all others dead. So every member gives a suspect time
                // to answer.
                if (settings.HasLifeguard && claim.State == MemberState.Dead && now.IsHere)
                    Suspect(context, claim with { State = MemberState.Suspect }, waits: false);
                else
                    Accept(context, claim, spreads);
                break;
        }
    }

    /// <summary>The node's own probe of a member has failed.</summary>
    public void Accuse(NodeContext context, NodeId member)
    {
        if (Table[member] is not { IsHere: true } now) return;
        context.Emit(new NodeEvent(NodeEventKind.Counted, now.Incarnation, (ulong)member.Number, GossipEvents.Accusation));
        if (now.State == MemberState.Alive) context.Emit(new NodeEvent(NodeEventKind.Note, Text: $"suspects {member}"));
        Suspect(context, new Claim(member, MemberState.Suspect, now.Incarnation, self), waits: settings.HasLifeguard);
    }

    /// <summary>A suspect has not answered in time.</summary>
    public void OnTimer(NodeContext context, TimerKey timer)
    {
        var member = new NodeId((int)timer.Id);
        var suspect = Table[member];
        Invariant.Holds(suspect.State == MemberState.Suspect, $"only a suspect is declared dead: {member} is {suspect.State}");
        if (settings.HasLifeguard && _contacts.LastOf(member) is { } last && context.Clock.GetElapsedTime(last) <= settings.Period)
        {
            // It sends again, and its answer may be on the way.
            context.SetTimer(Expiry, settings.Period, timer.Id);
            return;
        }

        context.Emit(new NodeEvent(NodeEventKind.Note, Text: $"takes {member} for dead"));
        Accept(context, new Claim(member, MemberState.Dead, suspect.Incarnation, self), spreads: true);
    }

    /// <summary>Forgets members that have been gone for long.</summary>
    public void Forget(NodeContext context)
    {
        while (_gone.TryPeek(out var gone) && context.Clock.GetElapsedTime(gone.Since) >= settings.ForgetAfter)
        {
            _gone.Dequeue();
            if (Table[gone.Member].Version == gone.Version) Table.Set(gone.Member, new Member(MemberState.Unknown, 0));
        }
    }

    private void HearOfSelf(NodeContext context, in Claim claim)
    {
        // An earlier life of this node may have come further than it knows. Whoever says so keeps to that until there is a later one.
        var own = Table[self];
        var isNewer = claim.State == MemberState.Alive ? claim.Incarnation > own.Incarnation : claim.Incarnation >= own.Incarnation;
        if (!isNewer || _isLeaving || settings.Mistake == GossipSettings.StaysDead) return;
        if (claim.State != MemberState.Alive)
        {
            health.Add(1);
            context.Emit(new NodeEvent(NodeEventKind.Note, Text: $"answers that it is alive, and not {Claim.WordFor(claim.State)}"));
        }

        Live(context, claim.Incarnation + 1, own.Note);
    }

    private void Suspect(NodeContext context, in Claim claim, bool waits)
    {
        Invariant.Holds(claim.Member != self, $"a member never suspects itself: {claim}");
        var id = claim.Member.Number;
        if (Table[claim.Member] is { State: MemberState.Suspect } now && now.Incarnation == claim.Incarnation
            && _suspicions.TryGetValue(id, out var suspicion))
        {
            if (suspicion.Confirm(claim.By)) _news.Add(claim with { Note = "" });
            if (!waits) suspicion.StopWaiting();
        }
        else
        {
            Accept(context, claim, spreads: true);
            _suspicions[id] = suspicion = new Suspicion(
                claim.By, context.Clock.GetTimestamp(), Table.Here, settings, waits && settings.HasLifeguard);
        }

        var left = suspicion.Lasts - context.Clock.GetElapsedTime(suspicion.Since);
        context.SetTimer(Expiry, left > TimeSpan.Zero ? left : TimeSpan.Zero, id);
    }

    private void Accept(NodeContext context, in Claim claim, bool spreads)
    {
        var member = claim.Member;
        var before = Table[member];
        var note = claim.State == MemberState.Alive || claim.Note.Length > 0 ? claim.Note : before.Note;
        var now = new Member(claim.State, claim.Incarnation, note);
        Invariant.Holds(
            before.State == MemberState.Unknown || now.Version >= before.Version,
            $"what is known of a member never gets older: {member} is {now} after {before}");
        Table.Set(member, now);
        var wasTimed = _suspicions.Remove(member.Number);
        Invariant.Holds(
            wasTimed == (before.State == MemberState.Suspect), $"suspects have a deadline, and no others: {member} is {before}");
        if (wasTimed) context.CancelTimer(Expiry, member.Number);
        if (claim.State is MemberState.Dead or MemberState.Left) _gone.Enqueue((member, claim.Version, context.Clock.GetTimestamp()));
        if (claim.State == MemberState.Dead && before.State != MemberState.Dead && _contacts.LastOf(member) is { } last)
        {
            var ago = (long)context.Clock.GetElapsedTime(last).TotalMilliseconds;
            context.Emit(new NodeEvent(NodeEventKind.Counted, ago, (ulong)member.Number, GossipEvents.LastHeard));
        }

        context.Emit(new NodeEvent(NodeEventKind.Counted, claim.Version, (ulong)member.Number, GossipEvents.State));

        // Packets say nothing about who is not alive but that.
        if (spreads) _news.Add(claim.State == MemberState.Alive ? claim : claim with { Note = "" });
    }
}
