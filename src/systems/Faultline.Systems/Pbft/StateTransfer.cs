using System.Globalization;

namespace Faultline.Systems.Pbft;

/// <summary>Fetches the state of a proved checkpoint from the others, in parts that are verified one by one.</summary>
/// <remarks>
/// The checkpoint's certificate has its digest, signed by a quorum. It is the digest of a summary, which is fetched first. Each other part
/// is verified against the summary through a Merkle tree, so any replica can send it: parts are requested from all others in turn, and
/// after an invalid part from the next replica.
/// </remarks>
internal sealed class StateTransfer(ReplicaState state, Requests requests, Checkpoints checkpoints, Rejections rejections)
{
    /// <summary>The maximum number of parts requested at once.</summary>
    private const int MaxAsked = 8;

    private CheckpointCertificate? _target;
    private StateSummary? _summary;
    private byte[]?[] _parts = [];
    private int _received;
    private int _turn;

    /// <summary>The memory used by the parts, in bytes.</summary>
    public long Bytes { get; private set; }

    /// <summary>Starts to fetch the state of a checkpoint that this replica has not reached, or switches to a later one.</summary>
    public void Begin(NodeContext context)
    {
        if (checkpoints.Ahead is not { } ahead || _target?.Sequence >= ahead.Sequence) return;
        if (ahead.Sequence <= state.Executed && !checkpoints.HasDiverged) return;
        (_target, _summary, _parts, _received, Bytes) = (ahead, null, [null], 0, 0);
        Ask(context);
    }

    /// <summary>
    /// Requests the missing parts again, each from a different replica than before. If none has answered, the others may lack the proof,
    /// because a vote for the checkpoint reached only this replica.
    /// </summary>
    public void OnTick(NodeContext context)
    {
        if (_target?.Sequence <= state.Executed && !checkpoints.HasDiverged) _target = null;
        if (_target is not { } target) return;
        if (_summary is null) context.Broadcast(state.Members.Nodes, state.Sign(new CheckpointProof(state.Self, target, [])));
        Ask(context);
    }

    public void OnFetch(NodeContext context, FetchState message)
    {
        var image = state.StableImage;
        if (message.Sequence < image.Sequence)
        {
            context.Send(message.Author, state.Sign(new CheckpointProof(state.Self, state.Stable, [])));
        }
        else if (message.Sequence == image.Sequence)
        {
            // After a restart it may take a while until the state is hashed. The requesting replica will retry.
            if (image.Parts == 0) checkpoints.Measure(context, image);
            if (message.Index >= image.Parts || image.Digest != state.Stable.StateDigest) return;
            var (bytes, length, path) = image.Part(message.Index);
            context.Send(message.Author, state.Sign(new StateChunk(state.Self, image.Sequence, message.Index, length, bytes, path, [])));
        }
    }

    public void OnChunk(NodeContext context, StateChunk message)
    {
        if (_target is not { } target || message.Sequence != target.Sequence) return;
        var trusts = state.Settings.Mistake == Mistake.TrustsOneState;
        if (_summary is null ? !TryBegin(message, target, trusts) : !(trusts || message.Index == 0 || _summary.Has(message)))
        {
            rejections.Count(context, message, "a part that does not belong to the proved state");
            return;
        }

        if (message.Index >= _parts.Length || _parts[message.Index] is not null) return;
        _parts[message.Index] = message.Bytes;
        _received++;
        Bytes += message.Bytes.Length;
        if (_received == _parts.Length) Install(context, target);
        else if (message.Index == 0) Ask(context);
        else AskFor(context, target, NextMissing(message.Index));
    }

    /// <summary>Handles the summary, which contains the number of parts.</summary>
    private bool TryBegin(StateChunk message, CheckpointCertificate target, bool trusts)
    {
        if (message.Index != 0 || StateSummary.TryRead(message.Bytes, state.Settings.StateChunk) is not { } summary) return false;
        if (!trusts && summary.DigestAt(target.Sequence) != target.StateDigest) return false;
        (_summary, _parts) = (summary, new byte[summary.Parts][]);
        return true;
    }

    private void Install(NodeContext context, CheckpointCertificate target)
    {
        Invariant.Holds(Array.IndexOf(_parts, null) < 0, $"a state is installed with all of its parts: not that of {target.Sequence}");
        var sections = _summary!.Join(_parts);
        (_target, _summary, _parts, Bytes) = (null, null, [], 0);
        if (target.Sequence <= state.Executed && !checkpoints.HasDiverged) return;
        if (!state.Store.TryLoad(sections))
        {
            context.Emit(new NodeEvent(NodeEventKind.Note, target.Sequence, Text: string.Create(
                CultureInfo.InvariantCulture, $"the proved state of {target.Sequence} is none: more than f replicas are faulty")));
            return;
        }

        state.Executed = target.Sequence;
        checkpoints.Install(context, target, state.Hold());
        requests.OnStateReplaced();
    }

    private void Ask(NodeContext context)
    {
        var asked = 0;
        for (var i = 0; i < _parts.Length && asked < MaxAsked; i++)
        {
            if (_parts[i] is not null) continue;
            AskFor(context, _target!, i);
            asked++;
        }
    }

    private void AskFor(NodeContext context, CheckpointCertificate target, int index)
    {
        if (index < 0) return;
        var other = state.Members.Nodes[_turn++ % state.Members.Count];
        if (other == state.Self) other = state.Members.Nodes[_turn++ % state.Members.Count];
        if (other != state.Self) context.Send(other, state.Sign(new FetchState(state.Self, target.Sequence, index, [])));
    }

    /// <summary>Gets the next missing part that was not requested in this round; -1 for none.</summary>
    private int NextMissing(int after)
    {
        for (var i = after + MaxAsked; i < _parts.Length; i += MaxAsked)
            if (_parts[i] is null)
                return i;
        return -1;
    }
}
