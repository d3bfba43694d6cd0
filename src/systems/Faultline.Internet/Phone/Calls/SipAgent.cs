using System.Globalization;
using Faultline.Internet.Phone.Wire;

namespace Faultline.Internet.Phone.Calls;

/// <summary>Makes and takes calls over SIP, in a phone or in the part of a switch that speaks with phones.</summary>
internal sealed class SipAgent : ISipCore
{
    /// <summary>The number of an INVITE of this end, which sends one for each call.</summary>
    private const int InviteSequence = 1;

    private const string Methods = "INVITE, ACK, CANCEL, BYE, UPDATE, OPTIONS, REGISTER";

    private static readonly TimerKind RepeatAnswer = new("send the answer to a call again");
    private static readonly TimerKind StopRinging = new("let a phone ring no longer");
    private static readonly TimerKind Refresh = new("see whether a call goes on");

    private readonly PhoneWorld _world;
    private readonly string _host;
    private readonly bool _refreshes;
    private readonly ISipUser _user;
    private readonly SipTransactions _transactions;
    private readonly Dictionary<(string Id, string Tag), SipCall> _calls = [];
    private readonly Dictionary<long, SipCall> _byNumber = [];
    private long _last;

    /// <summary>An agent without calls.</summary>
    /// <param name="world">The others.</param>
    /// <param name="self">The phone or switch.</param>
    /// <param name="refreshes">
    /// Whether it refreshes the session now and then; otherwise, it only waits for the other end's refreshes.
    /// </param>
    /// <param name="firstNumber">The first number for timers.</param>
    /// <param name="user">The user of the agent, which places and accepts calls.</param>
    public SipAgent(PhoneWorld world, NodeId self, bool refreshes, long firstNumber, ISipUser user)
    {
        (_world, _host, _refreshes, _last, _user) = (world, world.HostOf(self), refreshes, firstNumber, user);
        _transactions = new SipTransactions(world, _host, firstNumber, this);
    }

    private PhoneSettings Settings => _world.Settings;

    public void OnMessage(NodeContext context, NodeId from, SipMessage message)
    {
        if (message is SipResponse response) _user.OnLoad(context, response);
        _transactions.OnMessage(context, from, message);
    }

    /// <summary>Takes a timer if it is one of a call.</summary>
    public bool OnTimer(NodeContext context, TimerKey timer)
    {
        if (_transactions.OnTimer(context, timer)) return true;
        if (timer.Kind != RepeatAnswer && timer.Kind != StopRinging && timer.Kind != Refresh) return false;
        if (!_byNumber.TryGetValue(timer.Id, out var call)) return true;
        if (timer.Kind == RepeatAnswer) SendAnswerAgain(context, call);
        else if (timer.Kind == StopRinging) Lose(context, call, Cause.NoAnswer);
        else if (!_refreshes) Lose(context, call, Cause.TimedOut);
        else _transactions.Send(context, call.Peer, Create(call, "UPDATE"), call);
        return true;
    }

    /// <summary>Places a call.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="to">The next switch or the phone.</param>
    /// <param name="uri">The address.</param>
    /// <param name="caller">The caller.</param>
    /// <param name="id">The id of the call.</param>
    /// <param name="isEmergency">Whether it has priority.</param>
    /// <param name="hops">The number of hops that it may take.</param>
    public SipCall Call(
        NodeContext context, NodeId to, string uri, string caller, string id, bool isEmergency = false, int hops = SipRequest.MaxHops)
    {
        var call = Add(new SipCall(this, ++_last, to, isOutgoing: true)
        {
            Id = id,
            Local = new SipParty($"<sip:{caller}@{_host}>", NewTag(context)),
            Remote = new SipParty($"<{uri}>"),
            Target = uri,
        });
        SipHeader[] urgent = isEmergency ? [new SipHeader("priority", "emergency")] : [];
        var invite = Create(call, "INVITE", [Contact(call.Local), .. urgent]);
        call.Invite = _transactions.Send(context, to, invite with { Hops = hops }, call);
        context.SetTimer(StopRinging, SipTimes.Ringing, call.Number);
        return call;
    }

    /// <summary>Registers a phone's address at a switch.</summary>
    public void Register(NodeContext context, NodeId registrar, string uri, string user)
    {
        var party = new SipParty($"<sip:{user}@{SipParty.HostOf(uri)}>");
        _transactions.Send(context, registrar, new SipRequest(uri)
        {
            From = party with { Tag = NewTag(context) },
            To = party,
            CallId = $"register-{user}",
            Sequence = (int)(++_last & int.MaxValue),
            Method = "REGISTER",
            Others = [Contact(new SipParty($"<sip:{user}@{_host}>"))],
        }, null);
    }

    public void Ring(NodeContext context, SipCall call)
    {
        Invariant.Holds(!call.IsOutgoing, $"only the called end rings: not in {call.Id}");
        if (call.Stage != SipCallStage.Calling) return;
        call.Stage = SipCallStage.Ringing;
        Respond(context, call.Invite!, SipCodes.Ringing, call.Local.Tag, Contact(call.Local));
    }

    public void Answer(NodeContext context, SipCall call)
    {
        Invariant.Holds(!call.IsOutgoing, $"only the called end answers: not in {call.Id}");
        if (call.Stage >= SipCallStage.Answered) return;
        Respond(context, call.Invite!, SipCodes.Ok, call.Local.Tag, Contact(call.Local));
        AwaitAck(context, call);
        Begin(context, call);
    }

    /// <summary>Ends a call: refuses it, takes it back, or hangs up.</summary>
    public void HangUp(NodeContext context, SipCall call, Cause cause)
    {
        if (call.Stage == SipCallStage.Ended) return;
        var stage = call.Stage;
        call.Stage = SipCallStage.Ended;
        if (stage == SipCallStage.Answered)
        {
            if (call.IsOutgoing || call.IsAcknowledged) SendBye(context, call, cause);
            else call.Leaving = cause;
        }
        else if (!call.IsOutgoing)
        {
            Respond(context, call.Invite!, Causes.ToCode(cause), call.Local.Tag);
            Remove(context, call);
        }
        else if (call.IsHeard)
        {
            Cancel(context, call);
        }
    }

    void ISipCore.OnRequest(NodeContext context, SipTransaction transaction)
    {
        var request = transaction.Request;
        if (request.Flaw is not null)
        {
            Respond(context, transaction, SipCodes.BadRequest, NewTag(context));
            return;
        }

        var call = _calls.GetValueOrDefault((request.CallId, request.To.Tag));
        switch (request.Method)
        {
            case not "CANCEL" when string.Join(", ", request.All("require")) is { Length: > 0 } extensions:
                Respond(context, transaction, SipCodes.UnknownExtension, NewTag(context), new SipHeader("unsupported", extensions));
                break;
            case "INVITE" or "UPDATE" when request.Body.Length > 0 && !SessionText.Describes(request.Body):
                Respond(
                    context, transaction, SipCodes.UnknownMedia, NewTag(context), new SipHeader("accept", SessionText.MediaType));
                break;
            case "INVITE" when request.To.Tag.Length == 0:
                Accept(context, transaction);
                break;
            case "CANCEL":
                OnCancel(context, transaction);
                break;
            case "BYE" when call is not null:
                Close(context, call, ReadCause(request));
                _user.WhenSafe(context, context => Respond(context, transaction, SipCodes.Ok, ""));
                break;
            case "INVITE" when call is { Stage: < SipCallStage.Answered }:
                Respond(context, transaction, SipCodes.ServerError, "", new SipHeader("retry-after", "1"));
                break;
            case "INVITE" when call is { Stage: SipCallStage.Answered }:
                call.Invite = transaction;
                transaction.Call = call;
                Confirm(context, transaction, call);
                AwaitAck(context, call);
                break;
            case "UPDATE" when call is not null:
                Confirm(context, transaction, call);
                break;
            case "INVITE" or "UPDATE" or "BYE":
                Respond(context, transaction, SipCodes.NoSuchCall, NewTag(context));
                break;
            case "REGISTER":
                var registered = _user.OnRegister(context, transaction.Peer, request);
                if (registered.To.Tag.Length == 0) registered = registered with { To = registered.To with { Tag = TagFor(request) } };
                SipTransactions.Respond(context, transaction, registered);
                break;
            case "OPTIONS":
                Respond(context, transaction, SipCodes.Ok, NewTag(context), new SipHeader("allow", Methods));
                break;
            default:
                Respond(context, transaction, SipCodes.NotAllowed, NewTag(context), new SipHeader("allow", Methods));
                break;
        }
    }

    void ISipCore.OnAck(NodeContext context, SipRequest ack)
    {
        if (!_calls.TryGetValue((ack.CallId, ack.To.Tag), out var call) || ack.Sequence != call.Invite!.Request.Sequence) return;
        context.CancelTimer(RepeatAnswer, call.Number);
        call.IsAcknowledged = true;
        if (call.Leaving is { } cause) SendBye(context, call, cause);
    }

    void ISipCore.OnResponse(NodeContext context, SipTransaction transaction, SipResponse response)
    {
        if (transaction.Call is not { } call) return;
        if (transaction.Request.Method == "INVITE")
        {
            if (response.Code < SipCodes.Ok) OnProgress(context, call, response);
            else if (response.Code < 300) OnSuccess(context, call, response);
            else Close(context, call, Causes.FromCode(response.Code));
        }
        else if (transaction.Request.Method == "UPDATE" && response.Code >= SipCodes.Ok)
        {
            if (response.Code is SipCodes.NoSuchCall or 408) Close(context, call, Cause.Failed);
            else if (call.Stage == SipCallStage.Answered) RefreshLater(context, call);
        }
        else if (transaction.Request.Method == "BYE" && response.Code >= SipCodes.Ok)
        {
            Remove(context, call);
            if (response.Code < 300) _user.OnConfirmed(context, call);
        }
    }

    void ISipCore.OnStraySuccess(NodeContext context, NodeId from, SipResponse response)
    {
        // This end has given up, or has restarted. The other one must not wait for its ACK.
        if (response.Sequence != InviteSequence) return;
        var ack = response.Ack(SipParty.UriIn(response["contact"] ?? response.To.Text));
        ack = SipRoute.Through(ack, [.. SipRoute.Recorded(response).Reverse()]);
        _transactions.Acknowledge(context, from, Answering(ack, response));
        _transactions.Send(context, from, ack with { Method = "BYE", Sequence = InviteSequence + 1 }, null);
    }

    void ISipCore.OnTimeout(NodeContext context, SipTransaction transaction)
    {
        if (transaction.IsServer) PhoneEvents.TellUnacknowledged(context, transaction.Request.CallId, transaction.Peer);
        else if (transaction is { Call: { } call, Request.Method: "INVITE" }) Close(context, call, Cause.TimedOut);
        else if (transaction is { Call: { } silent, Request.Method: "UPDATE" }) Lose(context, silent, Cause.TimedOut);
        else if (transaction is { Call: { } over, Request.Method: "BYE" }) Remove(context, over);
    }

    private static string NewTag(NodeContext context) => context.Random.NextUInt64().ToString("x", CultureInfo.InvariantCulture);

    /// <summary>
    /// A tag for an answer outside of calls, which follows from the request, as for servers that keep no state (RFC 3261, section 8.2.7).
    /// </summary>
    private static string TagFor(SipRequest request) =>
        StableHash.Of($"{request.CallId} {request.Vias[0].Branch}").ToString("x", CultureInfo.InvariantCulture);

    private static SipHeader Contact(SipParty party) => new("contact", $"<{party.Uri}>");

    private static Cause ReadCause(SipRequest bye)
    {
        var reason = bye["reason"];
        var at = reason?.IndexOf("cause=", StringComparison.Ordinal) ?? -1;
        return at >= 0 && byte.TryParse(reason.AsSpan(at + "cause=".Length), NumberStyles.None, CultureInfo.InvariantCulture, out var cause)
            ? (Cause)cause
            : Cause.HungUp;
    }

    /// <summary>A request within a call.</summary>
    private static SipRequest Create(SipCall call, string method, params SipHeader[] others)
    {
        var request = new SipRequest(call.Target)
        {
            From = call.Local,
            To = call.Remote,
            CallId = call.Id,
            Sequence = method is "ACK" or "INVITE" ? InviteSequence : ++call.Sequence,
            Method = method,
            Others = others,
        };
        return SipRoute.Through(request, call.Proxies);
    }

    /// <summary>
    /// Adds the answer to the other end's offer to an ACK. This end's INVITE has none, because it does not know which streams the phones
    /// have.
    /// </summary>
    private static SipRequest Answering(SipRequest ack, SipResponse response) =>
        SessionText.Describes(response.Body) ? SessionText.AddTo(ack, SessionText.Decline(response.Body)) : ack;

    /// <summary>Answers a request. No voice is carried: each stream that the caller offers is declined.</summary>
    private void Respond(NodeContext context, SipTransaction transaction, int code, string tag, params SipHeader[] others)
    {
        var response = transaction.Request.Reply(code, tag, others);
        if (transaction.Request.Vias[0]["oc"] is not null && _user.LoadFor(context) is { Length: > 0 } load)
        {
            response = response with { Vias = [response.Vias[0].With(load), .. response.Vias[1..]] };
        }

        if (code == SipCodes.Ok && transaction.Request is { Method: "INVITE" or "UPDATE", Body.Length: > 0 } offering)
            response = SessionText.AddTo(response, SessionText.Decline(offering.Body));
        else if (code == SipCodes.Ok && transaction.IsInvite)
            response = SessionText.AddTo(response, SessionText.Offer);
        SipTransactions.Respond(context, transaction, response);
    }

    private SipCall Add(SipCall call)
    {
        _calls[(call.Id, call.Local.Tag)] = call;
        _byNumber[call.Number] = call;
        return call;
    }

    private void Remove(NodeContext context, SipCall call)
    {
        _calls.Remove((call.Id, call.Local.Tag));
        _byNumber.Remove(call.Number);
        StopTimers(context, call);
    }

    private static void StopTimers(NodeContext context, SipCall call)
    {
        context.CancelTimer(StopRinging, call.Number);
        context.CancelTimer(Refresh, call.Number);
        context.CancelTimer(RepeatAnswer, call.Number);
    }

    private void Accept(NodeContext context, SipTransaction transaction)
    {
        var request = transaction.Request;
        SipTransactions.Respond(context, transaction, request.Reply(SipCodes.Trying, ""));
        var call = transaction.Call = Add(new SipCall(this, ++_last, transaction.Peer, isOutgoing: false)
        {
            Id = request.CallId,
            Local = request.To with { Tag = NewTag(context) },
            Remote = request.From,
            Target = SipParty.UriIn(request["contact"] ?? request.From.Text),
            Invite = transaction,
        });
        if (request.Vias.Length > 1) Follow(call, SipRoute.Recorded(request));
        _user.OnInvite(context, call);
    }

    /// <summary>Sends further requests through the proxies that want to see them, or past the others.</summary>
    private void Follow(SipCall call, IEnumerable<string> proxies)
    {
        call.Proxies = [.. proxies];
        var next = _world.NodeAt(call.Proxies is [var first, ..] ? SipParty.UriIn(first) : call.Target, call.Peer);
        if (!next.IsNone) call.Peer = next;
    }

    /// <summary>Accepts a change of a call. The other end may have moved.</summary>
    private void Confirm(NodeContext context, SipTransaction transaction, SipCall call)
    {
        if (transaction.Request["contact"] is { } contact) call.Target = SipParty.UriIn(contact);
        Respond(context, transaction, SipCodes.Ok, "", Contact(call.Local));
        if (!_refreshes) RefreshLater(context, call);
    }

    private void OnCancel(NodeContext context, SipTransaction transaction)
    {
        if (_transactions.FindCancelled(transaction.Request)?.Call is not { } call)
        {
            Respond(context, transaction, SipCodes.NoSuchCall, NewTag(context));
            return;
        }

        Respond(context, transaction, SipCodes.Ok, call.Local.Tag);
        if (call.Stage >= SipCallStage.Answered) return;
        HangUp(context, call, Cause.HungUp);
        _user.OnEnded(context, call, Cause.HungUp);
    }

    private void Cancel(NodeContext context, SipCall call)
    {
        Invariant.Holds(call is { IsOutgoing: true, IsHeard: true }, $"only a caller cancels, after a first response: not in {call.Id}");
        if (call.IsCancelled) return;
        call.IsCancelled = true;
        var invite = call.Invite!;
        var cancel = invite.Request with { Method = "CANCEL", Others = [], Hops = SipRequest.MaxHops };
        _transactions.Send(context, call.Peer, cancel, call, invite.Request.Vias[0].Branch);
        SipTransactions.Expire(context, invite);
    }

    private void OnProgress(NodeContext context, SipCall call, SipResponse response)
    {
        call.IsHeard = true;
        if (call.Stage == SipCallStage.Ended)
        {
            // A caller that hung up before the first response had to wait for one.
            Cancel(context, call);
        }
        else if (response.Code == SipCodes.Ringing && call.Stage == SipCallStage.Calling)
        {
            call.Stage = SipCallStage.Ringing;
            _user.OnRinging(context, call);
        }
    }

    /// <summary>The other end repeats its answer until it gets an ACK, and each repetition gets one.</summary>
    private void OnSuccess(NodeContext context, SipCall call, SipResponse response)
    {
        var isFirst = call.Remote.Tag.Length == 0;
        if (isFirst)
        {
            call.Remote = response.To;
            call.Target = SipParty.UriIn(response["contact"] ?? call.Remote.Text);
            if (SipRoute.Recorded(response).Reverse().ToArray() is { Length: > 0 } proxies) Follow(call, proxies);
            context.CancelTimer(StopRinging, call.Number);
        }

        // It has answered before it heard that the caller had hung up.
        var hasCrossed = call.Stage == SipCallStage.Ended && isFirst;
        if (Settings.Mistake == PhoneSettings.LostCancel && call.IsCancelled) return;
        if (isFirst || Settings.Mistake != PhoneSettings.DeafCaller)
        {
            // Through the wrong door: the address that was called, and not the one that has answered.
            var to = Settings.Mistake == PhoneSettings.StrayAck ? context.Self : call.Peer;
            _transactions.Acknowledge(context, to, Answering(Create(call, "ACK"), response));
        }

        if (hasCrossed)
        {
            SendBye(context, call, Cause.HungUp);
        }
        else if (isFirst)
        {
            Begin(context, call);
            _user.OnAnswered(context, call);
        }
    }

    private void SendBye(NodeContext context, SipCall call, Cause cause)
    {
        Invariant.Holds(call.Stage == SipCallStage.Ended, $"a call is over for the end that sends BYE: {call.Id} is {call.Stage}");
        Invariant.Holds(call.IsOutgoing || call.IsAcknowledged, $"the called end waits for the ACK before its BYE: not in {call.Id}");
        var reason = new SipHeader("reason", string.Create(CultureInfo.InvariantCulture, $"Q.850;cause={(int)cause}"));
        _transactions.Send(context, call.Peer, Create(call, "BYE", [reason]), call);

        // Until it is answered, the other end may still check whether the call is active.
        StopTimers(context, call);
    }

    private void Begin(NodeContext context, SipCall call)
    {
        Invariant.Holds(call.Stage != SipCallStage.Ended, $"a call that has ended is never connected: {call.Id} is");
        call.Stage = SipCallStage.Answered;
        RefreshLater(context, call);
    }

    /// <summary>Schedules the next refresh. There are two within the time after which the other end gives up.</summary>
    private void RefreshLater(NodeContext context, SipCall call)
    {
        if (Settings.Session == TimeSpan.Zero) return;
        context.SetTimer(Refresh, _refreshes ? Settings.Session / 2 : Settings.Session, call.Number);
    }

    /// <summary>Repeats the answer to an INVITE until its ACK comes: over a connection as well, because proxies may lose it.</summary>
    private static void AwaitAck(NodeContext context, SipCall call)
    {
        call.Acknowledgement = (SipTimes.T1, SipTimes.T1);
        context.SetTimer(RepeatAnswer, SipTimes.T1, call.Number);
    }

    private void SendAnswerAgain(NodeContext context, SipCall call)
    {
        Invariant.Holds(call.Stage >= SipCallStage.Answered, $"only an answer waits for an ACK: {call.Id} is {call.Stage}");
        var (waited, pause) = call.Acknowledgement;
        if (waited >= SipTimes.Patience)
        {
            PhoneEvents.TellUnacknowledged(context, call.Id, call.Peer);
            call.IsAcknowledged = true;
            if (call.Leaving is { } cause) SendBye(context, call, cause);
            else Lose(context, call, Cause.TimedOut);
            return;
        }

        if (Settings.Mistake != PhoneSettings.SingleAnswer) context.Send(call.Invite!.Peer, call.Invite.Last!);
        pause = 2 * pause < SipTimes.T2 ? 2 * pause : SipTimes.T2;
        call.Acknowledgement = (waited + pause, pause);
        context.SetTimer(RepeatAnswer, pause, call.Number);
    }

    /// <summary>Ends a call whose other end seems to be gone, and tells it anyway.</summary>
    private void Lose(NodeContext context, SipCall call, Cause cause)
    {
        if (call.Stage == SipCallStage.Ended) return;
        HangUp(context, call, cause);
        _user.OnEnded(context, call, cause);
    }

    /// <summary>Ends a call that the other end no longer has.</summary>
    private void Close(NodeContext context, SipCall call, Cause cause)
    {
        var isOpen = call.Stage != SipCallStage.Ended;
        call.Stage = SipCallStage.Ended;
        Remove(context, call);
        if (isOpen) _user.OnEnded(context, call, cause);
    }
}
