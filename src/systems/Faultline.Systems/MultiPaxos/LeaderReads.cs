using Faultline.Model.Operations;
using Faultline.Systems.Sessions;

namespace Faultline.Systems.MultiPaxos;

/// <summary>Reads at the leader: by lease immediately, otherwise by read index after a quorum has confirmed the leader.</summary>
/// <remarks>
/// Ongaro 2014, section 6.4. A read that arrives at commit index i may be answered from a state that includes slot i, once a round of
/// heartbeats sent after its arrival is confirmed: then no other leader can have chosen a value before the read. A new leader may not know
/// all values chosen under the previous one, so it waits for its opening slot.
/// </remarks>
internal sealed class LeaderReads(
    ReplicaSettings settings, ReplicaLog log, IStateMachine machine, QuorumConfirmation confirmation, long openingSlot)
{
    private readonly Queue<Read> _waiting = new();

    /// <summary>The number of waiting reads.</summary>
    public int Waiting => _waiting.Count;

    /// <summary>A client reads here.</summary>
    public void OnRead(NodeContext context, NodeId client, long sequence, MachineOperation read)
    {
        if (settings.Reads == ReadMode.Local) context.Send(client, machine.Read(sequence, read));
        else Wait(context, new Read(client, sequence, read, Index, Round));
    }

    /// <summary>A follower wants to answer a read.</summary>
    public void OnReadIndexRequest(NodeContext context, NodeId follower, ReadIndexRequest request) =>
        Wait(context, new Read(follower, request.Read, null, Index, Round));

    /// <summary>Answers the reads that are ready, in order of arrival.</summary>
    public void Answer(NodeContext context)
    {
        var leased = log.CommitIndex >= openingSlot && confirmation.HoldsLease(context);
        while (_waiting.TryPeek(out var read)
            && log.CommitIndex >= read.Index && (leased || confirmation.ConfirmedRound >= read.Round))
        {
            Invariant.Holds(
                log.CommitIndex >= openingSlot || settings.Mistake == Mistake.EarlyReads,
                $"a read sees all that earlier leaders have chosen: slot {log.CommitIndex} of {openingSlot}");
            _waiting.Dequeue();
            if (read.Operation is { } operation) context.Send(read.From, machine.Read(read.Number, operation));
            else context.Send(read.From, new ReadIndexReply(read.Number, read.Index));
        }

        // One round under way serves all reads that came before it was sent; those that came since get the next one.
        if (_waiting.TryPeek(out var next) && next.Round > confirmation.SentRound
            && confirmation.ConfirmedRound == confirmation.SentRound)
            confirmation.SendRound(context, log.CommitIndex);
    }

    /// <summary>Ends the leadership: clients ask again.</summary>
    public void End(NodeContext context)
    {
        foreach (var read in _waiting)
            if (read.Operation is not null)
                context.Send(read.From, new Redirect(read.Number, default));
    }

    private long Index => settings.Mistake == Mistake.EarlyReads ? log.CommitIndex : Math.Max(log.CommitIndex, openingSlot);

    private long Round => settings.Mistake == Mistake.OldRounds ? confirmation.SentRound : confirmation.SentRound + 1;

    private void Wait(NodeContext context, Read read)
    {
        if (_waiting.Count >= settings.MaxQueue)
        {
            if (read.Operation is not null) context.Send(read.From, new Busy(read.Number, Shortage.Queue));
            return;
        }

        _waiting.Enqueue(read);
        Answer(context);
    }

    /// <param name="From">The client, or the follower.</param>
    /// <param name="Number">The client's sequence number, or the follower's number for the read.</param>
    /// <param name="Operation">The read operation; null for a follower's.</param>
    /// <param name="Index">The slot that the state must hold.</param>
    /// <param name="Round">The round that must be confirmed.</param>
    private readonly record struct Read(NodeId From, long Number, MachineOperation? Operation, long Index, long Round);
}
