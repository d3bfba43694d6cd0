using Faultline.Model.Keys;
using Faultline.Model.Operations;

namespace Faultline.Systems.Sessions;

/// <summary>
/// A client of a replicated state machine: finds the leader, retries within its session, and gives up after a deadline.
/// </summary>
/// <remarks>
/// It handles one operation at a time. Retries have the same sequence number, so a write takes effect at most once. A write that is given
/// up has an unknown outcome; a read that is given up has no effect and counts as failed.
/// </remarks>
/// <param name="nodes">The nodes.</param>
/// <param name="readAnywhere">Whether to send reads to a random node instead of the leader.</param>
/// <param name="followsMembers">Whether the nodes are members that can change.</param>
public sealed class SessionClient(IReadOnlyList<NodeId> nodes, bool readAnywhere, bool followsMembers) : Node
{
    /// <summary>The time after which a client asks another node.</summary>
    public static readonly TimeSpan RetryAfter = TimeSpan.FromMilliseconds(400);

    /// <summary>The time to wait after a node was busy or knew no leader.</summary>
    public static readonly TimeSpan Backoff = TimeSpan.FromMilliseconds(40);

    /// <summary>The time after which a client gives up an operation.</summary>
    public static readonly TimeSpan Deadline = TimeSpan.FromSeconds(3);

    /// <summary>The reason if the nodes run a release that does not support the operation.</summary>
    public const string NotKnown = "the nodes are of an older version, which does not know this request: upgrade them";

    /// <summary>The beginning of the reason for which an operation is refused that no message can carry.</summary>
    public const string TooLarge = KeySpaceLimits.TooLarge;

    private const int MaxRedirects = 3;

    private static readonly TimerKind Retry = new("client retry");
    private static readonly TimerKind GiveUp = new("client deadline");

    private IReadOnlyList<NodeId> _nodes = nodes;
    private long _membersVersion;
    private NodeId _leader;
    private long _session;
    private long _sequence;
    private ClientRequest? _open;
    private bool _sent;
    private int _unanswered;
    private long _asksUntil;
    private int _redirects;
    private Shortage _refused;
    private bool _isSilent;
    private NodeId _doubted;
    private bool _isOlder;

    /// <summary>Creates a client of nodes that do not change.</summary>
    /// <param name="nodes">The nodes.</param>
    /// <param name="readAnywhere">Whether to send reads to a random node instead of the leader.</param>
    public SessionClient(IReadOnlyList<NodeId> nodes, bool readAnywhere = false) : this(nodes, readAnywhere, followsMembers: false)
    {
    }

    /// <summary>
    /// For external systems, whose nodes get operations as text: whether an operation only reads. Null if the nodes know the operations.
    /// </summary>
    internal Func<Operation, bool>? IsOwnRead { get; init; }

    /// <summary>The reason why there was no answer in time: that of the node that refused last, if any did.</summary>
    private string ReasonToGiveUp => _refused switch
    {
        Shortage.None when _isOlder => NotKnown,
        Shortage.None => "no answer in time",
        _ => $"refused: {_refused.Reason()}",
    };

    public override void OnStart(NodeContext context)
    {
        _leader = _nodes[context.Random.Below(_nodes.Count)];

        // Not from zero: an answer to a request from before a restart must not be taken for another one.
        _sequence = context.Random.Below(1L << 48);
    }

    public override void OnRequest(NodeContext context, in ClientRequest request)
    {
        var operation = IsOwnRead is { } isRead && request.Operation is not MemberOperation
            ? new OwnOperation(OperationText.Write(request.Operation), isRead(request.Operation))
            : (MachineOperation)request.Operation;
        if (SessionCommand.BytesOf(operation) > MessageBounds.Alone)
        {
            context.Abandon(request.Id, OperationOutcome.Fail, TooLarge + ", an operation may have a million characters (UTF-16 units)");
            return;
        }

        _open = new ClientRequest(request.Id, operation);
        _sequence++;
        _sent = false;
        _unanswered = 0;
        _redirects = 0;
        _refused = Shortage.None;
        _isOlder = false;
        _asksUntil = context.Clock.GetTimestamp() + (Deadline - RetryAfter).Ticks;
        context.SetTimer(GiveUp, Deadline);
        Ask(context, _leader);
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (message is MembersReply { Result: MemberList list }) OnMembers(context, list);
        if (from == _doubted) OnVersionProbeReply(message);
        if (_open is not { } open) return;
        switch (message)
        {
            case SessionOpened opened when opened.Nonce == _sequence && _session == 0:
                _session = opened.Session;
                _unanswered--;
                _leader = from;
                Ask(context, from);
                break;
            case Reply reply when reply.Sequence == _sequence:
                Close(context);
                context.Complete(open.Id, ResultOf(reply));
                break;
            case Redirect redirect when redirect.Sequence == _sequence:
                _unanswered--;

                // A node that knows no leader may have been removed, and a leader that is unknown here is a new member.
                var isKnown = _nodes.Contains(redirect.Leader);
                if (followsMembers && !isKnown) context.Send(from, new SessionRequest(0, 0, new ReadMembers()));

                // Two nodes may each take the other for the leader: follow a few, then wait.
                if (!isKnown || ++_redirects > MaxRedirects) AskLater(context);
                else Ask(context, _leader = redirect.Leader);
                break;
            case Busy busy when busy.Sequence == _sequence:
                _refused = busy.Shortage;
                _unanswered--;

                // A request without an answer at the deadline would leave open whether a refused operation has taken effect.
                if (IsRefused(context) && context.Clock.GetTimestamp() > _asksUntil) Abandon(context, open, ReasonToGiveUp);
                else AskLater(context);
                break;
            case SessionExpired expired when expired.Sequence == _sequence:
                _session = 0;
                Abandon(context, open, "the session had expired");
                break;
        }
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (_open is not { } open) return;
        if (timer.Kind == GiveUp)
        {
            Abandon(context, open, ReasonToGiveUp);
            return;
        }

        if (_isSilent && open.Operation is KeySpaceOperation operation) ProbeVersion(context, operation);
        AskAnother(context);
    }

    /// <summary>
    /// Nodes of older releases drop requests that they do not know. The one that leads answers the second of these, and a newer one the
    /// first as well.
    /// </summary>
    private void ProbeVersion(NodeContext context, KeySpaceOperation operation)
    {
        _doubted = _leader;
        var (newer, older) = operation switch
        {
            KvRead read => (read, new KvGet(read.Key)),
            KvLeaseList => (operation, new KvGet("")),
            _ => ((MachineOperation)new ReadMembers(), new KvGet("")),
        };
        context.Send(_leader, new SessionRequest(0, 0, newer));
        context.Send(_leader, new SessionRequest(0, 0, older));
    }

    private void OnVersionProbeReply(Message message)
    {
        if (message is MembersReply or KeySpaceReply { Sequence: 0 } or Busy { Sequence: 0 }) _doubted = default;
        else if (message is Reply { Sequence: 0 } or SessionExpired { Sequence: 0 }) _isOlder = true;
    }

    private void OnMembers(NodeContext context, MemberList list)
    {
        if (list.Version <= _membersVersion) return;
        _membersVersion = list.Version;
        _nodes = [.. list.Members.Where(static member => member.Role == MemberRole.Voter).Select(static member => member.Node)];
        context.ShowMembers(list);
    }

    private static OperationResult ResultOf(Reply reply) =>
        reply.Outcome is OwnResult own && OperationText.TryRead<OperationResult>(own.Text, out var result) ? result : reply.Outcome;

    private void AskAnother(NodeContext context)
    {
        _redirects = 0;
        Ask(context, _leader = Other(context));
    }

    private void Ask(NodeContext context, NodeId node)
    {
        var operation = (MachineOperation)_open!.Value.Operation;

        // To open a session is a write: where writes are refused, a read does without. Members may be changed twice without harm.
        if (_session == 0 && operation is not MemberOperation && !(operation.IsRead && _refused != Shortage.None))
        {
            context.Send(node, new OpenSession(_sequence));
        }
        else
        {
            var to = readAnywhere && operation.IsRead ? context.Random.Pick(_nodes) : node;
            context.Send(to, new SessionRequest(_session, _sequence, operation));
            _sent = true;
        }

        _unanswered++;

        _isSilent = true;
        context.SetTimer(Retry, RetryAfter);
    }

    private void AskLater(NodeContext context)
    {
        _isSilent = false;
        context.SetTimer(Retry, context.Random.Between(Backoff, 2 * Backoff));
    }

    private NodeId Other(NodeContext context)
    {
        if (_nodes.Count == 1) return _nodes[0];
        var other = context.Random.Below(_nodes.Count - 1);
        return _nodes[other] == _leader ? _nodes[^1] : _nodes[other];
    }

    private void Abandon(NodeContext context, in ClientRequest open, string reason)
    {
        Close(context);
        var operation = (MachineOperation)open.Operation;

        // A change of the members takes effect before the answer.
        var withoutEffect = !_sent || (IsRefused(context) && operation is not MemberOperation) || operation.IsRead;
        context.Abandon(open.Id, withoutEffect ? OperationOutcome.Fail : OperationOutcome.Info, reason);
    }

    /// <summary>Whether every request was refused. Where a message can come twice, such a request can still take effect.</summary>
    private bool IsRefused(NodeContext context) => _unanswered == 0 && context.DeliversOnce;

    private void Close(NodeContext context)
    {
        _open = null;
        context.CancelTimer(Retry);
        context.CancelTimer(GiveUp);
    }
}
