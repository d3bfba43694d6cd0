using Faultline.Model.Operations;

namespace Faultline.Systems.Pbft;

/// <summary>Handles client requests: authorization, waiting requests and replies.</summary>
/// <remarks>
/// Each client has at most one waiting request; a newer one replaces it. So no client can crowd out others, and the oldest request is
/// proposed first.
/// </remarks>
internal sealed class Requests(ReplicaState state)
{
    /// <summary>The maximum number of waiting clients.</summary>
    private const int MaxWaiting = LastReplies.MaxClients;

    private readonly Dictionary<NodeId, LinkedListNode<PendingRequest>> _ofClient = [];
    private readonly LinkedList<PendingRequest> _pending = new();
    private readonly Queue<PendingRequest> _toPropose = new();

    /// <summary>The request that has waited longest; null if there is none.</summary>
    public PendingRequest? Oldest => _pending.First?.Value;

    /// <summary>The number of waiting requests.</summary>
    public int Waiting => _pending.Count;

    /// <summary>
    /// The number and the total waiting time of the requests that were executed since the last reset and were waiting here.
    /// </summary>
    public (int Count, long Ticks) Waits { get; set; }

    /// <summary>The number of requests executed since the start.</summary>
    public long Executed { get; private set; }

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants() => Invariant.Holds(
        _pending.Count == _ofClient.Count, $"each client has one waiting request: {_pending.Count} wait, of {_ofClient.Count} clients");

    /// <summary>Handles a request, whose signature has been verified.</summary>
    /// <param name="context">The node's context.</param>
    /// <param name="request">The request.</param>
    /// <param name="isFromClient">
    /// Whether the client seems to have sent it directly. If it is a retry, the request is forwarded to the primary, which may not have it.
    /// </param>
    public void OnRequest(NodeContext context, Request request, bool isFromClient)
    {
        if (request.IsReadOnly)
        {
            AnswerRead(context, request);
            return;
        }

        if (state.Store.Replies.IsOld(request.Author, request.Timestamp))
        {
            if (state.Store.Replies.To(request.Author) is { } last && last.Timestamp == request.Timestamp)
                Answer(context, request, last.Result, Reply.Ordered);
            return;
        }

        var waiting = _ofClient.GetValueOrDefault(request.Author);
        if (waiting?.Value.Request.Timestamp > request.Timestamp) return;
        if (waiting?.Value.Request.Timestamp != request.Timestamp)
        {
            if (IsShortOfMemory(context) || IsTooMuch(request) || (waiting is null && _pending.Count == MaxWaiting)) return;
            if (waiting is not null) Remove(waiting);
            Add(context, request);
        }
        else if (isFromClient && !state.IsPrimary && !state.IsChanging)
        {
            context.Send(state.Primary, request);
        }
    }

    /// <summary>Answers the client of an executed request, which is no longer pending.</summary>
    public void OnExecuted(NodeContext context, Request request, KvResult? result)
    {
        if (_ofClient.GetValueOrDefault(request.Author) is { } waiting && waiting.Value.Request.Timestamp <= request.Timestamp)
        {
            var waited = context.Clock.GetElapsedTime(waiting.Value.Since);
            Waits = (Waits.Count + 1, Waits.Ticks + waited.Ticks);
            Remove(waiting);
        }

        if (result is null) return;
        Executed++;
        Answer(context, request, result, Reply.Ordered);
    }

    /// <summary>Gets the next batch for the primary: the requests that have waited longest; empty if there are none.</summary>
    public Request[] TakeBatch()
    {
        var batch = new List<Request>();
        var bytes = 0L;
        while (batch.Count < state.Settings.MaxBatch && _toPropose.TryPeek(out var next))
        {
            if (!next.IsOver)
            {
                bytes += next.Request.Bytes;
                if (bytes > Batches.MaxBytes) break;
                batch.Add(next.Request);
            }

            _toPropose.Dequeue();
        }

        return batch.Count == 0 ? Batches.Null : [.. batch];
    }

    /// <summary>
    /// Starts another view: the new primary proposes the pending requests again, and the others forward them to it. Their waiting time is
    /// reset.
    /// </summary>
    public void BeginView(NodeContext context)
    {
        _toPropose.Clear();
        foreach (var waiting in _pending)
        {
            waiting.Restart(context.Clock.GetTimestamp(), Executed);
            _toPropose.Enqueue(waiting);
            if (!state.IsPrimary) context.Send(state.Primary, waiting.Request);
        }
    }

    /// <summary>After a state transfer: removes pending requests that the new state includes.</summary>
    public void OnStateReplaced()
    {
        foreach (var waiting in _pending.Select(static waiting => waiting.Request).ToArray())
            if (state.Store.Replies.IsOld(waiting.Author, waiting.Timestamp))
                Remove(_ofClient[waiting.Author]);
    }

    private void Remove(LinkedListNode<PendingRequest> waiting)
    {
        _pending.Remove(waiting);
        _ofClient.Remove(waiting.Value.Request.Author);
        waiting.Value.IsOver = true;
    }

    private void Add(NodeContext context, Request request)
    {
        Invariant.Holds(!_ofClient.ContainsKey(request.Author), $"each client has one waiting request: {request.Author} gets a second");
        var pending = new PendingRequest(request, context.Clock.GetTimestamp(), Executed);
        _ofClient[request.Author] = _pending.AddLast(pending);

        // A backup needs no queue. It creates one when it becomes the primary.
        if (state.IsPrimary) _toPropose.Enqueue(pending);
    }

    private void AnswerRead(NodeContext context, Request request)
    {
        if (!state.Settings.ReadsAtOnce || state.IsRejoining || state.Executed < state.ReadsFrom) return;
        var (result, version) = state.Store.Read((KvGet)request.Operation);
        Answer(context, request, result, version);
    }

    private void Answer(NodeContext context, Request request, KvResult result, long version) => context.Send(
        request.Author, state.Sign(new Reply(state.Self, state.View, request.Author, request.Timestamp, result, version, [])));

    private bool IsTooMuch(Request request) =>
        request.Operation is not KvDelete && state.Need.IsNearlyTooLarge(state.Store.Bytes);

    private bool IsShortOfMemory(NodeContext context) => state.Store.Bytes + state.Log.Bytes > context.MemoryBudget / 4 * 3;
}

/// <summary>A request that waits to be executed.</summary>
internal sealed class PendingRequest(Request request, long since, long executedBefore)
{
    public Request Request { get; } = request;

    /// <summary>The time at which it began to wait in this view, by the replica's own clock.</summary>
    public long Since { get; private set; } = since;

    /// <summary>The number of requests that had been executed at that time.</summary>
    public long ExecutedBefore { get; private set; } = executedBefore;

    /// <summary>Whether it was executed, or replaced by a newer request of its client.</summary>
    public bool IsOver { get; set; }

    public void Restart(long now, long executed) => (Since, ExecutedBefore) = (now, executed);
}
