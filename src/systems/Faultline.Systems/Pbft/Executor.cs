using Faultline.Model.Operations;

namespace Faultline.Systems.Pbft;

/// <summary>Executes committed batches in the order of the sequence numbers.</summary>
internal sealed class Executor(ReplicaState state, Requests requests, Checkpoints checkpoints)
{
    /// <summary>Executes committed batches up to the first gap.</summary>
    public void Run(NodeContext context)
    {
        while (state.Log.Find(state.Executed + 1) is { HasCommitted: true, Batch: { } batch } slot) Execute(context, slot, batch);
    }

    private void Execute(NodeContext context, Slot slot, Request[] batch)
    {
        Invariant.Holds(slot.HasPrepared, $"a replica executes only what it has prepared itself: not {slot.Sequence} in view {state.View}");
        Invariant.Holds(slot.Sequence == state.Executed + 1, $"batches are executed without a gap: {slot.Sequence} after {state.Executed}");
        state.Executed = slot.Sequence;
        state.Need.Add(slot.Bytes);

        // Observers compare the batch together with its results, so that diverged states are detected as well.
        var decided = slot.Proposal!.Digest.Word0;
        foreach (var request in batch)
        {
            var result = state.Store.Execute(request, slot.Sequence);
            decided = StableHash.Mix(decided, DigestOf(result));
            requests.OnExecuted(context, request, result);
        }

        context.Emit(new NodeEvent(NodeEventKind.Decided, slot.Sequence, decided));
        checkpoints.TakeIfDue(context);
    }

    private static ulong DigestOf(KvResult? result) => result switch
    {
        null => 0,
        { Value: { } value } => StableHash.Of(value),
        _ => result.Applied ? 1UL : 2UL,
    };
}
