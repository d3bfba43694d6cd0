using System.Buffers;
using Faultline.Model.Operations;

namespace Faultline.Model.Nodes;

/// <summary>The kinds of effects that a node can request.</summary>
public enum EffectKind : byte
{
    /// <summary>Send <see cref="Effect.Payload"/> (a <see cref="Message"/>) to <see cref="Effect.To"/>.</summary>
    Send,

    /// <summary>Set <see cref="Effect.Timer"/> to fire after <see cref="Effect.Number"/> ticks of the node's clock.</summary>
    SetTimer,

    /// <summary>Forget <see cref="Effect.Timer"/>.</summary>
    CancelTimer,

    /// <summary>Write <see cref="Effect.Bytes"/> to <see cref="Effect.File"/> at offset <see cref="Effect.Number"/>.</summary>
    Write,

    /// <summary>Make the writes so far to <see cref="Effect.File"/> durable; complete with <see cref="Effect.Number"/>.</summary>
    Sync,

    /// <summary>Read all of <see cref="Effect.File"/>; complete with <see cref="Effect.Number"/>.</summary>
    Read,

    /// <summary>
    /// Replace all of <see cref="Effect.File"/> by <see cref="Effect.Bytes"/>, durably and atomically; complete with
    /// <see cref="Effect.Number"/>.
    /// </summary>
    Replace,

    /// <summary>
    /// End the client request numbered <see cref="Effect.Number"/> with <see cref="Effect.Outcome"/> and, as
    /// <see cref="Effect.Payload"/>, an <see cref="OperationResult"/> or a reason.
    /// </summary>
    Complete,

    /// <summary>Tell observers <see cref="Effect.Event"/>.</summary>
    Emit,

    /// <summary>Update the addresses of the cluster's members to <see cref="Effect.Payload"/> (a <see cref="MemberList"/>).</summary>
    Members,
}

/// <summary>An effect that a node requests. <see cref="EffectKind"/> says which fields each kind uses; the others mean nothing.</summary>
/// <remarks>Fields that no kind uses together share their place: a node requests several effects in each step.</remarks>
public struct Effect
{
    private ReadOnlyMemory<byte> _bytes;
    private long _more;
    private NodeEventKind _event;

    /// <summary>The kind of the effect, which determines the other fields.</summary>
    public EffectKind Kind { get; internal set; }

    /// <summary>The outcome of a client request.</summary>
    public OperationOutcome Outcome { get; internal set; }

    /// <summary>The receiver of a message.</summary>
    public NodeId To { get; internal set; }

    /// <summary>A delay in ticks of 100 ns, a file offset, a token or a request's number.</summary>
    public long Number { get; internal set; }

    /// <summary>A message, a result or a reason.</summary>
    public object? Payload { get; internal set; }

    /// <summary>The timer set or cancelled.</summary>
    public TimerKey Timer
    {
        readonly get => new((Payload as TimerKind)!, _more);
        internal set => (Payload, _more) = value;
    }

    /// <summary>The file meant.</summary>
    public StorageFile File
    {
        readonly get => (Payload as StorageFile ?? (Payload as LongContent)?.File)!;
        internal set => Payload = value;
    }

    /// <summary>The bytes to write.</summary>
    public ReadOnlyMemory<byte> Bytes
    {
        readonly get => Payload is LongContent content ? content.Whole : _bytes;
        internal set => _bytes = value;
    }

    /// <summary>The bytes to write, in the parts in which the node gave them.</summary>
    public readonly IEnumerable<ReadOnlyMemory<byte>> Parts => Payload is LongContent content ? content.Parts : [_bytes];

    /// <summary>The event for observers.</summary>
    public NodeEvent Event
    {
        readonly get
        {
            var (text, proof) = Payload is Proven proven ? (proven.Text, proven.Proof) : (Payload as string, null);
            return new NodeEvent(_event, Number, unchecked((ulong)_more), text, proof);
        }

        internal set
        {
            (_event, Number, _more) = (value.Kind, value.Index, unchecked((long)value.Digest));
            Payload = value.Proof is { } proof ? new Proven(value.Text, proof) : value.Text;
        }
    }

    /// <summary>Sets a file and the parts of its new content.</summary>
    internal void Set(StorageFile file, IEnumerable<ReadOnlyMemory<byte>> parts) => Payload = new LongContent(file, parts);

    /// <summary>The new content of a file, which may be too long for one array.</summary>
    private sealed record LongContent(StorageFile File, IEnumerable<ReadOnlyMemory<byte>> Parts)
    {
        private readonly Lazy<byte[]> _whole = new(() =>
        {
            var whole = new ArrayBufferWriter<byte>();
            foreach (var part in Parts) whole.Write(part.Span);
            return whole.WrittenSpan.ToArray();
        });

        public byte[] Whole => _whole.Value;
    }

    /// <summary>The texts of an event that has both, which is rare.</summary>
    private sealed record Proven(string? Text, string Proof);
}
