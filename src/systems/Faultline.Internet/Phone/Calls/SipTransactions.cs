using System.Globalization;
using Faultline.Internet.Phone.Wire;

namespace Faultline.Internet.Phone.Calls;

/// <summary>Uses transactions.</summary>
internal interface ISipCore
{
    void OnRequest(NodeContext context, SipTransaction transaction);

    /// <summary>An ACK for a success.</summary>
    void OnAck(NodeContext context, SipRequest ack);

    /// <summary>An answer; each repetition of a success as well.</summary>
    void OnResponse(NodeContext context, SipTransaction transaction, SipResponse response);

    /// <summary>Called for a success of an INVITE that this end no longer knows.</summary>
    void OnStraySuccess(NodeContext context, NodeId from, SipResponse response);

    /// <summary>The other end has not answered, or has not acknowledged a refusal.</summary>
    void OnTimeout(NodeContext context, SipTransaction transaction);
}

/// <summary>
/// Sends requests and answers until the other end has them: the transactions of RFC 3261, section 17, as RFC 6026 corrects them.
/// </summary>
/// <param name="world">The other ends, and whether connections lead to them: these lose nothing, so nothing is repeated there.</param>
/// <param name="host">The host name of this end.</param>
/// <param name="firstNumber">The first number for timers.</param>
/// <param name="core">The user of the transactions.</param>
internal sealed class SipTransactions(PhoneWorld world, string host, long firstNumber, ISipCore core)
{
    /// <summary>Begins the branches of RFC 3261, which differ for all transactions.</summary>
    private const string UniqueBranch = "z9hG4bK";

    private static readonly TimerKind Repeat = new("send a SIP message again");
    private static readonly TimerKind End = new("end of a SIP transaction");

    private readonly Dictionary<string, SipTransaction> _byKey = [];
    private readonly Dictionary<long, SipTransaction> _byNumber = [];
    private long _last = firstNumber;

    /// <summary>Sends a request.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="to">The other end.</param>
    /// <param name="request">The request, without hops.</param>
    /// <param name="call">The call to which it belongs.</param>
    /// <param name="branch">The id of the transaction; null for a new one.</param>
    public SipTransaction Send(NodeContext context, NodeId to, SipRequest request, SipCall? call, string? branch = null)
    {
        request = request with { Vias = [HopTo(to, branch ?? NewBranch(context), ";rport;oc")] };
        var transaction = Add(to, request, isServer: false);
        (transaction.Call, transaction.Last) = (call, request);
        if (!transaction.IsStream) context.SetTimer(Repeat, transaction.Pause, transaction.Number);
        context.SetTimer(End, SipTimes.Patience, transaction.Number);
        context.Send(to, request);
        return transaction;
    }

    /// <summary>Sends an ACK for a success: a request of its own, which gets no answer.</summary>
    public void Acknowledge(NodeContext context, NodeId to, SipRequest ack) =>
        context.Send(to, ack with { Vias = [HopTo(to, NewBranch(context), ";rport")] });

    /// <summary>Answers a request.</summary>
    public static void Respond(NodeContext context, SipTransaction transaction, SipResponse response)
    {
        Invariant.Holds(transaction.Stage <= SipStage.Proceeding, $"a request gets one final response: {response.Code} follows it");
        transaction.Last = response;
        context.Send(transaction.Peer, response);
        if (response.Code < SipCodes.Ok)
        {
            transaction.Stage = SipStage.Proceeding;
            return;
        }

        transaction.Stage = transaction.IsInvite && response.Code < 300 ? SipStage.Accepted : SipStage.Completed;
        if (transaction is { IsInvite: true, Stage: SipStage.Completed, IsStream: false })
            context.SetTimer(Repeat, transaction.Pause, transaction.Number);
        context.SetTimer(End, SipTimes.Patience, transaction.Number);
    }

    /// <summary>Gives up on an INVITE that was cancelled, unless there is a final answer soon.</summary>
    public static void Expire(NodeContext context, SipTransaction invite) => context.SetTimer(End, SipTimes.Patience, invite.Number);

    /// <summary>Finds the INVITE that a CANCEL means.</summary>
    public SipTransaction? FindCancelled(SipRequest cancel) => _byKey.GetValueOrDefault(KeyOf(cancel, "INVITE", isServer: true));

    public void OnMessage(NodeContext context, NodeId from, SipMessage message)
    {
        if (message is SipRequest request) OnRequest(context, from, request);
        if (message is not SipResponse response) return;
        if (_byKey.TryGetValue(KeyOf(response, response.Method, isServer: false), out var transaction))
            OnResponse(context, transaction, response);
        else if (response is { Method: "INVITE", Code: >= 300 })
            context.Send(from, response.Ack("sip:nobody@" + host, response.Vias[0]));
        else if (response is { Method: "INVITE", Code: >= SipCodes.Ok })
            core.OnStraySuccess(context, from, response);
    }

    /// <summary>Takes a timer if it is one of a transaction.</summary>
    public bool OnTimer(NodeContext context, TimerKey timer)
    {
        if (timer.Kind != Repeat && timer.Kind != End) return false;
        if (!_byNumber.TryGetValue(timer.Id, out var transaction)) return true;
        if (timer.Kind == Repeat)
        {
            Invariant.Holds(!transaction.IsStream, $"nothing is retransmitted over a connection: {transaction.Request.Method} is");
            Invariant.Holds(
                transaction.IsServer ? transaction.Stage == SipStage.Completed : transaction.Stage <= SipStage.Proceeding,
                $"only open requests and unacknowledged refusals are retransmitted: this one is {transaction.Stage}");
            context.Send(transaction.Peer, transaction.Last!);
            var isSlow = transaction.Stage == SipStage.Proceeding;
            transaction.Pause = isSlow ? SipTimes.T2 : 2 * transaction.Pause;
            if (transaction.Pause > SipTimes.T2 && (transaction.IsServer || !transaction.IsInvite)) transaction.Pause = SipTimes.T2;
            context.SetTimer(Repeat, transaction.Pause, transaction.Number);
            return true;
        }

        Remove(context, transaction);
        var isOpen = transaction.IsServer
            ? transaction is { IsInvite: true, Stage: SipStage.Completed }
            : transaction.Stage is SipStage.Trying or SipStage.Proceeding;
        if (isOpen) core.OnTimeout(context, transaction);
        return true;
    }

    private static string NewBranch(NodeContext context) =>
        UniqueBranch + context.Random.NextUInt64().ToString("x", CultureInfo.InvariantCulture);

    private static string KeyOf(SipMessage message, string method, bool isServer)
    {
        var via = message.Vias[0];
        var key = $"{(isServer ? "<" : ">")}{method} {via.Branch} {via.SentBy}";
        return via.Branch.StartsWith(UniqueBranch, StringComparison.OrdinalIgnoreCase)
            ? key
            : $"{key} {message.CallId} {message.Sequence} {message.From.Tag}";
    }

    private SipVia HopTo(NodeId to, string branch, string rest) => new(world.IsStream(to) ? "TCP" : "UDP", host, branch, rest);

    private SipTransaction Add(NodeId peer, SipRequest request, bool isServer)
    {
        var transaction = new SipTransaction(++_last, peer, request, isServer, world.IsStream(peer));
        _byKey[KeyOf(request, request.Method, isServer)] = transaction;
        _byNumber[transaction.Number] = transaction;
        return transaction;
    }

    private void Remove(NodeContext context, SipTransaction transaction)
    {
        context.CancelTimer(Repeat, transaction.Number);
        _byNumber.Remove(transaction.Number);
        _byKey.Remove(KeyOf(transaction.Request, transaction.Request.Method, transaction.IsServer));
    }

    private void OnRequest(NodeContext context, NodeId from, SipRequest request)
    {
        var isAck = request.Method == "ACK";
        if (!_byKey.TryGetValue(KeyOf(request, isAck ? "INVITE" : request.Method, isServer: true), out var transaction))
        {
            if (isAck) core.OnAck(context, request);
            else core.OnRequest(context, Add(from, request, isServer: true));
        }
        else if (!isAck)
        {
            // A repetition. The core repeats a success itself.
            var isOver = transaction.Stage is SipStage.Accepted or SipStage.Confirmed;
            if (!isOver && transaction.Last is { } last) context.Send(from, last);
        }
        else if (transaction.Stage == SipStage.Accepted)
        {
            core.OnAck(context, request);
        }
        else if (transaction.Stage == SipStage.Completed)
        {
            // Longer than timer I, so that a late copy of the INVITE is no new call.
            transaction.Stage = SipStage.Confirmed;
            context.CancelTimer(Repeat, transaction.Number);
            context.SetTimer(End, SipTimes.Patience, transaction.Number);
        }
    }

    private void OnResponse(NodeContext context, SipTransaction transaction, SipResponse response)
    {
        if (response.Code < SipCodes.Ok)
        {
            if (transaction.Stage > SipStage.Proceeding) return;
            transaction.Stage = SipStage.Proceeding;
            if (transaction.IsInvite)
            {
                // A phone may ring for minutes: the core decides how long.
                context.CancelTimer(Repeat, transaction.Number);
                context.CancelTimer(End, transaction.Number);
            }

            core.OnResponse(context, transaction, response);
            return;
        }

        var isFirst = transaction.Stage <= SipStage.Proceeding;
        if (isFirst)
        {
            context.CancelTimer(Repeat, transaction.Number);
            transaction.Stage = transaction.IsInvite && response.Code < 300 ? SipStage.Accepted : SipStage.Completed;
            context.SetTimer(End, !transaction.IsInvite ? SipTimes.T4 : SipTimes.Linger, transaction.Number);
        }

        if (transaction.IsInvite && response.Code >= 300) AcknowledgeRefusal(context, transaction, response);
        if (isFirst || (transaction.Stage == SipStage.Accepted && response.Code < 300)) core.OnResponse(context, transaction, response);
    }

    /// <summary>The ACK for a refusal belongs to the transaction of the INVITE, and has the same branch.</summary>
    private void AcknowledgeRefusal(NodeContext context, SipTransaction transaction, SipResponse response)
    {
        var invite = transaction.Request;
        var via = invite.Vias[0];
        if (world.Settings.Mistake == PhoneSettings.StrangeAck) via = via with { Branch = NewBranch(context) };
        context.Send(transaction.Peer, response.Ack(invite.Uri, via));
    }
}
