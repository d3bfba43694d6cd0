using System.Buffers;
using System.Buffers.Binary;
using Faultline.Internet.Mail.Wire;
using Faultline.Internet.Shared;
using MemoryPack;

namespace Faultline.Internet.Mail.Store;

/// <summary>The state of a mail for one of its recipients.</summary>
internal enum RecipientState : byte
{
    /// <summary>The mail is to be forwarded.</summary>
    Queued,

    /// <summary>The mail is in the recipient's local mailbox.</summary>
    InMailbox,

    /// <summary>The mail was delivered elsewhere, reported as undeliverable, or deleted by the recipient.</summary>
    Gone,
}

/// <summary>The envelope of a mail.</summary>
/// <param name="Sender">The address for failure reports; empty for none.</param>
/// <param name="MessageId">Its id; empty if it has none.</param>
/// <param name="Recipients">The recipients.</param>
[MemoryPackable]
internal sealed partial record MailEnvelope(
    [property: BoundedText] string Sender, [property: BoundedText] string MessageId, [property: BoundedTexts] string[] Recipients);

/// <summary>A mail on the disk of a server.</summary>
internal sealed class StoredMail : IDurableItem
{
    private const int StateBytes = sizeof(int) + 1;

    private readonly int _contentAt;

    private StoredMail(ReadOnlyMemory<byte> bytes, MailEnvelope envelope, int contentAt)
    {
        (Bytes, Envelope, _contentAt) = (bytes, envelope, contentAt);
        Recipients = [.. envelope.Recipients.Select(MailAddress.Parse)];
        States = new RecipientState[Recipients.Length];
    }

    /// <summary>Its number on this server.</summary>
    public long Number { get; set; }

    public ReadOnlyMemory<byte> Bytes { get; }

    public MailEnvelope Envelope { get; }

    /// <summary>The mail with its headers.</summary>
    public ReadOnlyMemory<byte> Content => Bytes[_contentAt..];

    /// <summary>The sender, who gets failure reports; null for none.</summary>
    public MailAddress? Sender => Envelope.Sender.Length == 0 ? null : MailAddress.Parse(Envelope.Sender);

    public MailAddress[] Recipients { get; }

    public RecipientState[] States { get; }

    /// <summary>The time that the mail has waited on this server, without the server's downtime.</summary>
    public TimeSpan Age { get; private set; }

    /// <summary>The start of its waiting time by this process's clock, minus its age before the last restart.</summary>
    private long Since { get; set; }

    /// <summary>Whether the whole mail was once sent without a reply.</summary>
    public bool MayHaveArrived { get; set; }

    public bool IsQueued => States.Contains(RecipientState.Queued);

    public static StoredMail Create(MailEnvelope envelope, params ReadOnlySpan<ReadOnlyMemory<byte>> content)
    {
        var output = new ArrayBufferWriter<byte>(512 + content[^1].Length);
        output.GetSpan(sizeof(int))[..sizeof(int)].Clear();
        output.Advance(sizeof(int));
        MemoryPackSerializer.Serialize(output, envelope);
        var contentAt = output.WrittenCount;
        foreach (var part in content) output.Write(part.Span);
        var bytes = output.WrittenSpan.ToArray();
        BinaryPrimitives.WriteInt32LittleEndian(bytes, contentAt);
        return new StoredMail(bytes, envelope, contentAt);
    }

    /// <summary>A mail that was read from the disk.</summary>
    public static StoredMail Read(byte[] bytes)
    {
        var contentAt = BinaryPrimitives.ReadInt32LittleEndian(bytes);
        var envelope = MemoryPackSerializer.Deserialize<MailEnvelope>(bytes.AsSpan(sizeof(int), contentAt - sizeof(int)))!;
        return new StoredMail(bytes, envelope, contentAt);
    }

    /// <summary>Lets it grow older from now on.</summary>
    public void Begin(long now) => Since = now - Age.Ticks;

    /// <summary>Counts its age up to now. The disk remembers it with the next change.</summary>
    public TimeSpan UpdateAge(long now) => Age = new TimeSpan(Math.Max(0, now - Since));

    public byte[] SaveState()
    {
        var state = new byte[StateBytes + States.Length];
        BinaryPrimitives.WriteInt32LittleEndian(state, (int)Age.TotalSeconds);
        state[sizeof(int)] = MayHaveArrived ? (byte)1 : (byte)0;
        for (var i = 0; i < States.Length; i++) state[StateBytes + i] = (byte)States[i];
        return state;
    }

    public void LoadState(ReadOnlySpan<byte> state)
    {
        Age = TimeSpan.FromSeconds(BinaryPrimitives.ReadInt32LittleEndian(state));
        MayHaveArrived = state[sizeof(int)] != 0;
        for (var i = 0; i < States.Length; i++) States[i] = (RecipientState)state[StateBytes + i];
    }
}
