using System.Globalization;

namespace Faultline.Systems.Pbft;

/// <summary>Lets a replica that has lost its votes take part again. Until then it only learns, and sends no votes.</summary>
/// <remarks>
/// <para>
/// It does not know its earlier votes, so it must not vote for any sequence number for which it may have voted (Castro and Liskov, TOCS
/// 2002, section 4.3.2, the bound H_M). Its low watermark was a stable checkpoint. At least one correct replica of that checkpoint's quorum
/// replies here, and lags behind it by at most L. The lost votes were at most L above the checkpoint, and thus at most 2 L above the latest
/// checkpoint in the replies. When a later checkpoint is stable, they no longer count anywhere.
/// </para>
/// <para>
/// If it had left for a later view, the content of its last view change remains unknown. So it counts as one of the f faulty replicas for
/// the whole run.
/// </para>
/// </remarks>
internal sealed class Rejoining(ReplicaState state, Rejections rejections)
{
    private static readonly TimeSpan AskAgainAfter = TimeSpan.FromMilliseconds(300);

    private readonly RejoinReply?[] _replies = new RejoinReply?[state.Members.Count];
    private long _attempt;
    private long _askedAt;
    private long _leastView;

    /// <summary>Asks for the progress of the others.</summary>
    public void Ask(NodeContext context)
    {
        _attempt = context.Random.Below(long.MaxValue);
        _askedAt = context.Clock.GetTimestamp();
        Array.Clear(_replies);
        context.Broadcast(state.Members.Nodes, state.Sign(new RejoinRequest(state.Self, _attempt, [])));
    }

    public void OnTick(NodeContext context)
    {
        if (state.ReadsFrom == 0 && context.Clock.GetElapsedTime(_askedAt) > AskAgainAfter) Ask(context);
    }

    /// <summary>Replies to a replica that has lost its disk.</summary>
    public void OnRequest(NodeContext context, RejoinRequest message)
    {
        if (state.IsRejoining) return;
        context.Send(message.Author, state.Sign(new RejoinReply(state.Self, message.Attempt, state.View, state.Stable, [])));
    }

    public void OnReply(NodeContext context, RejoinReply message)
    {
        if (!state.IsRejoining || state.ReadsFrom > 0 || message.Attempt != _attempt || message.Author == state.Self) return;
        if (!message.Stable.IsValid(state.Members))
        {
            rejections.Count(context, message, "a checkpoint without proof");
            return;
        }

        _replies[state.Members.PlaceOf(message.Author)] = message;
        RejoinReply[] replies = [.. _replies.OfType<RejoinReply>().OrderBy(static reply => reply.View)];

        // This replica is one of the f faulty ones, so n - f others reply.
        if (replies.Length < state.Members.Count - state.Members.Faulty) return;
        _leastView = replies[^state.Members.Weak].View;
        state.ReadsFrom = replies.Max(static reply => reply.Stable.Sequence) + (2L * state.Settings.Window);
        state.Journal.Append(context, new RejoiningRecord(state.ReadsFrom));
        context.Emit(new NodeEvent(NodeEventKind.Note, state.ReadsFrom, Text: string.Create(
            CultureInfo.InvariantCulture, $"stays out until a checkpoint at {state.ReadsFrom} or later is stable")));
    }

    /// <summary>Whether the replica may vote again.</summary>
    public bool IsOver => state.IsRejoining && state.ReadsFrom > 0 && state.Stable.Sequence >= state.ReadsFrom && state.View >= _leastView;
}
