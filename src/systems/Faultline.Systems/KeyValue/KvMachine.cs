using System.Buffers;
using System.Globalization;
using Faultline.Model.Keys;
using Faultline.Model.Operations;
using Faultline.Systems.Sessions;
using MemoryPack;

namespace Faultline.Systems.KeyValue;

/// <summary>A key-value store as a state machine: a key space and sessions.</summary>
/// <param name="sessionCapacity">The maximum number of sessions.</param>
/// <param name="history">
/// The maximum number of changes that are kept for watches; null for a store of <see cref="KvOperation"/> alone, without revisions.
/// </param>
internal sealed class KvMachine(int sessionCapacity, int? history = null) : SessionMachine<KeySpaceResult>(sessionCapacity)
{
    private const int MaxFacts = 4;

    private readonly KeySpace _space = new(history ?? 0);

    public override string Contents => string.Create(CultureInfo.InvariantCulture, $"{_space.Count} key{(_space.Count == 1 ? "" : "s")}");

    protected override long BytesOfState => _space.Bytes;

    public override IEnumerable<(MachineOperation Operation, TimeSpan After)> Overdue =>
        _space.Leases.Select(static lease => ((MachineOperation)lease.Expiry, lease.After));

    /// <inheritdoc />
    /// <remarks>Bytes of strangers may leave out a key or a value, whatever its type says.</remarks>
    public override bool Understands(MachineOperation operation) => operation switch
    {
        KvOperation { Key: null } or KvPut { Value: null } or KvCas { Value: null } => false,
        KvOperation => true,
        KeySpaceOperation asked => history is not null && KeySpaceLimits.ObjectionTo(asked) is null,
        _ => false,
    };

    /// <summary>The values of a store with very few keys, as facts of its node; none for another machine.</summary>
    public static IEnumerable<(string Name, string Value)> FactsOf(IStateMachine machine) =>
        machine is KvMachine { _space: { Count: <= MaxFacts } space } && space.Save() is var state
            ? state.Keys.Zip(state.Values, static (key, value) => ($"Key {key}", value))
            : [];

    public override MachineOperation? Precondition(MachineOperation operation) =>
        operation is KeySpaceOperation && _space.Revision == 0 ? new KvBegin() : null;

    /// <summary>Reads a key.</summary>
    public KvResult Get(string key) => new(true, _space.ValueOf(key));

    public override KeySpaceResult Execute(MachineOperation operation) => _space.Execute(operation);

    /// <summary>Executes an operation on one key, outside of any session.</summary>
    public KvResult Execute(KvOperation operation) => _space.Execute(operation);

    /// <inheritdoc />
    /// <remarks>A store without revisions writes a format that releases before revisions can read.</remarks>
    protected override byte[] Save(long applied, Session<KeySpaceResult>[] sessions)
    {
        var state = _space.Save().Content;
        return state.Revision == 0
            ? MemoryPackSerializer.Serialize(new KvImage(applied, state.Keys, state.Values, KvImage.Plain(sessions)))
            : MemoryPackSerializer.Serialize(new KeySpaceImage(applied, state, sessions));
    }

    protected override IEnumerable<ReadOnlyMemory<byte>> SaveInParts(long applied, Session<KeySpaceResult>[] sessions) =>
        KvParts.Of(applied, _space.Hold(), sessions);

    protected override (long Applied, Session<KeySpaceResult>[] Sessions)? LoadState(in ReadOnlySequence<byte> bytes)
    {
        if (KeySpaceImage.TryRead(bytes) is not { } image) return null;
        _space.Load(image.State);
        return (image.Applied, image.Sessions);
    }

    protected override bool IsOwn(MachineOperation operation) => operation is KvBegin or KvExpire;

    protected override Reply ReplyOf(long sequence, KeySpaceResult result) => result switch
    {
        KvResult plain => new KvReply(sequence, plain),
        KvCommit { IsOfOtherRequest: true } => new KeySpaceReply(sequence, new KvRefused(KvRefusal.OtherRequest)),
        _ => new KeySpaceReply(sequence, result),
    };
}
