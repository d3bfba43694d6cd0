using Faultline.Model.Operations;

namespace Faultline.Model.Nodes;

/// <summary>A node's only access to the outside: its clock and random numbers, and the effects that it requests.</summary>
/// <remarks>
/// <para>
/// The context only records effects. A host (the simulator, the real runtime or a unit test) sets <see cref="Clock"/>, calls a
/// handler, performs <see cref="Effects"/> in their order and calls <see cref="Clear"/>.
/// </para>
/// <para>The context belongs to one node object and is not thread-safe.</para>
/// </remarks>
/// <param name="self">The node that it serves.</param>
/// <param name="random">The node's random numbers.</param>
public sealed class NodeContext(NodeId self, Prng random)
{
    private Effect[] _effects = new Effect[16];
    private int _count;

    /// <summary>The node that this context serves.</summary>
    public NodeId Self { get; } = self;

    /// <summary>Gets or sets the node's random numbers. The same seed gives the same numbers.</summary>
    public Prng Random { get; set; } = random;

    /// <summary>Gets or sets the node's clock. It does not advance while a handler runs.</summary>
    public LocalClock Clock
    {
        get
        {
            HasReadClock = true;
            return field;
        }

        set;
    }

    /// <summary>Gets whether the node has ever read its clock, so that its state may depend on the time.</summary>
    public bool HasReadClock { get; private set; }

    /// <summary>
    /// Gets or sets the node's memory limit in bytes. If <see cref="Node.MemoryInUse"/> exceeds it, the process may end at any time, so a
    /// node should refuse work before that. Default: no limit.
    /// </summary>
    public long MemoryBudget { get; set; } = long.MaxValue;

    /// <summary>
    /// Gets whether the network delivers each message at most once, as connections of real clients do. Default: no, a message may come
    /// twice.
    /// </summary>
    public bool DeliversOnce { get; init; }

    /// <summary>
    /// Gets whether the node certainly has the disk with which it began, so that without any data it is new. Default: no, it may have lost
    /// a disk and not know.
    /// </summary>
    public bool HasFirstDisk { get; init; }

    /// <summary>Gets the requested effects, in order.</summary>
    public ReadOnlySpan<Effect> Effects => _effects.AsSpan(0, _count);

    /// <summary>Removes all effects. The host calls it after performing them.</summary>
    public void Clear()
    {
        foreach (ref var effect in _effects.AsSpan(0, _count)) effect = default;
        _count = 0;
    }

    /// <summary>Sends a message. It may be lost, duplicated, delayed or reordered.</summary>
    /// <param name="to">The receiver. Messages to the node itself use the network as well.</param>
    /// <param name="message">The message; it is immutable, and shared with the receiver.</param>
    public void Send(NodeId to, Message message)
    {
        ref var effect = ref Add(EffectKind.Send);
        effect.To = to;
        effect.Payload = message;
    }

    /// <summary>Sends a message to all receivers except the node itself.</summary>
    /// <param name="receivers">The receivers.</param>
    /// <param name="message">The message.</param>
    public void Broadcast(IReadOnlyList<NodeId> receivers, Message message)
    {
        for (var i = 0; i < receivers.Count; i++)
            if (receivers[i] != Self)
                Send(receivers[i], message);
    }

    /// <summary>Sets a timer, and replaces one with the same kind and id.</summary>
    /// <param name="kind">The purpose of the timer.</param>
    /// <param name="delay">Delay by the node's own clock; zero or more.</param>
    /// <param name="id">Distinguishes timers of the same kind.</param>
    public void SetTimer(TimerKind kind, TimeSpan delay, long id = 0)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(delay, TimeSpan.Zero);
        ref var effect = ref Add(EffectKind.SetTimer);
        effect.Timer = new TimerKey(kind, id);
        effect.Number = delay.Ticks;
    }

    /// <summary>Cancels a timer, if it is set.</summary>
    /// <param name="kind">The purpose of the timer.</param>
    /// <param name="id">Distinguishes timers of the same kind.</param>
    public void CancelTimer(TimerKind kind, long id = 0) => Add(EffectKind.CancelTimer).Timer = new TimerKey(kind, id);

    /// <summary>Writes to a file. The data is readable at once, but durable only after <see cref="Sync"/>.</summary>
    /// <param name="file">The file; the first write creates it.</param>
    /// <param name="offset">Offset in bytes; at most the file's length.</param>
    /// <param name="bytes">The data. Do not change it afterwards.</param>
    public void Write(StorageFile file, long offset, ReadOnlyMemory<byte> bytes)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(offset);
        Add(EffectKind.Write, file, offset).Bytes = bytes;
    }

    /// <summary>Makes all earlier writes to a file durable, then calls <see cref="Node.OnStorage"/>.</summary>
    /// <param name="file">The file.</param>
    /// <param name="token">A value that the completion returns.</param>
    public void Sync(StorageFile file, long token) => Add(EffectKind.Sync, file, token);

    /// <summary>
    /// Reads a whole file, then calls <see cref="Node.OnStorage"/> with its bytes. What the node wrote before a restart is durable by then.
    /// </summary>
    /// <param name="file">The file.</param>
    /// <param name="token">A value that the completion returns.</param>
    public void Read(StorageFile file, long token) => Add(EffectKind.Read, file, token);

    /// <summary>
    /// Replaces a whole file, atomically and durably (a temporary file, synced and renamed over it), then calls
    /// <see cref="Node.OnStorage"/>. A crash before that leaves the old or the new content, never a mixture.
    /// </summary>
    /// <param name="file">The file. Later writes to it go to the new content.</param>
    /// <param name="bytes">The new content. Do not change it afterwards.</param>
    /// <param name="token">A value that the completion returns.</param>
    public void Replace(StorageFile file, ReadOnlyMemory<byte> bytes, long token) => Add(EffectKind.Replace, file, token).Bytes = bytes;

    /// <summary>
    /// Replaces a whole file as <see cref="Replace(StorageFile, ReadOnlyMemory{byte}, long)"/> does, by content that may be too long for
    /// one array.
    /// </summary>
    /// <param name="file">The file. Later writes to it go to the new content.</param>
    /// <param name="parts">
    /// The parts of the new content, in order; each is used before the next is asked for. They may be read on another thread, and several
    /// times, and must always be the same.
    /// </param>
    /// <param name="token">A value that the completion returns.</param>
    public void Replace(StorageFile file, IEnumerable<ReadOnlyMemory<byte>> parts, long token) =>
        Add(EffectKind.Replace, file, token).Set(file, parts);

    /// <summary>Completes a client request.</summary>
    /// <param name="request">The request's number.</param>
    /// <param name="result">The result for the client.</param>
    public void Complete(long request, OperationResult result) => End(request, OperationOutcome.Ok, result);

    /// <summary>Fails a client request.</summary>
    /// <param name="request">The request's number.</param>
    /// <param name="outcome">
    /// <see cref="OperationOutcome.Fail"/> if it certainly has no effect, else <see cref="OperationOutcome.Info"/>.
    /// </param>
    /// <param name="reason">A short reason.</param>
    public void Abandon(long request, OperationOutcome outcome, string reason)
    {
        ArgumentOutOfRangeException.ThrowIfEqual(outcome, OperationOutcome.Ok);
        End(request, outcome, reason);
    }

    /// <summary>Reports an event to observers, such as checkers. It does not influence the run.</summary>
    /// <param name="nodeEvent">The event.</param>
    public void Emit(in NodeEvent nodeEvent) => Add(EffectKind.Emit).Event = nodeEvent;

    /// <summary>Reports to bug searches that the node is in a rare situation, or how close it is to one.</summary>
    /// <remarks>A search keeps runs that reach a new situation or value. Hints change nothing in a run, not even its trace hash.</remarks>
    /// <param name="situation">A short constant name, such as <c>gap in the log</c>.</param>
    /// <param name="value">A distance, count or size. Large values count by their magnitude only.</param>
    public void Hint(string situation, long value = 0) => Emit(new NodeEvent(NodeEventKind.Hint, value, Text: situation));

    /// <summary>
    /// Tells the host the current members of the cluster and their addresses. Nodes call it at start, after each change, and when they
    /// learn of a newer list.
    /// </summary>
    /// <param name="members">The members. A list with a lower version than an earlier one is ignored.</param>
    public void ShowMembers(MemberList members) => Add(EffectKind.Members).Payload = members;

    private void End(long request, OperationOutcome outcome, object resultOrReason)
    {
        ref var effect = ref Add(EffectKind.Complete);
        effect.Number = request;
        effect.Outcome = outcome;
        effect.Payload = resultOrReason;
    }

    private ref Effect Add(EffectKind kind, StorageFile file, long offsetOrToken)
    {
        ref var effect = ref Add(kind);
        effect.File = file;
        effect.Number = offsetOrToken;
        return ref effect;
    }

    private ref Effect Add(EffectKind kind)
    {
        if (_count == _effects.Length) Array.Resize(ref _effects, 2 * _count);
        ref var effect = ref _effects[_count++];
        effect.Kind = kind;
        return ref effect;
    }
}
