using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Faultline.Programs.Protocols;
using Org.BouncyCastle.Tls;

namespace Faultline.Programs.Tls;

/// <summary>Reads a TLS connection between two programs, with the secrets that its client logs.</summary>
/// <remarks>Some clients log them only after their first request, so records wait. No input makes it throw.</remarks>
internal sealed class LoggedTls
{
    /// <summary>The labels of a key log. TLS 1.2 has only the last.</summary>
    private const string ClientLabel = "CLIENT_TRAFFIC_SECRET_0", ServerLabel = "SERVER_TRAFFIC_SECRET_0";
    private const string MasterLabel = "CLIENT_RANDOM";

    private const int RandomSize = 32, RandomStart = TlsWitness.HelloStart - RandomSize;
    private const int MaxWaitingBytes = 4 << 20, MaxHandshakeRecords = 32;

    private readonly End _client = new(IsClient: true), _server = new(IsClient: false);
    private readonly Queue<(End Writer, byte[] Record)> _records = [];
    private readonly Dictionary<string, byte[]> _secrets = [];
    private byte[] _serverRandom = [];
    private AeadSuite? _suite;
    private int _waitingBytes;

    /// <param name="hello">What the client has written before any response.</param>
    public LoggedTls(byte[] hello)
    {
        ClientRandom = [.. hello.Skip(RandomStart).Take(RandomSize)];
        Add(isOfClient: true, hello);
    }

    /// <summary>Gets the number by which a key log names the connection.</summary>
    public byte[] ClientRandom { get; }

    public bool HasSecret => _secrets.Count > 0;

    /// <summary>Gets whether it can read no more, as after a cipher that it does not know.</summary>
    public bool HasFailed { get; private set; }

    /// <summary>Takes a line of the key log.</summary>
    public void AddSecret(string label, byte[] secret) => _secrets[label] = secret;

    /// <summary>Takes what one end has written.</summary>
    public void Add(bool isOfClient, ReadOnlySpan<byte> bytes)
    {
        _waitingBytes += bytes.Length;
        HasFailed |= !HasSecret && _waitingBytes > MaxWaitingBytes;
        if (HasFailed) return;
        var writer = isOfClient ? _client : _server;
        writer.Partial.AddRange(bytes);
        var rest = CollectionsMarshal.AsSpan(writer.Partial);
        while (LengthOfFirstRecord(rest) is { } length)
        {
            _records.Enqueue((writer, rest[..length].ToArray()));
            rest = rest[length..];
        }

        writer.Partial.RemoveRange(0, writer.Partial.Count - rest.Length);
    }

    /// <summary>Gets the next data of either end; null if there is none, or its secret has not come.</summary>
    public (bool IsOfClient, byte[] Data)? Read()
    {
        while (!HasFailed && _records.TryPeek(out var next))
        {
            var (writer, record) = next;
            var isEncrypted = _suite is { IsOfTls13: true }
                ? record[0] == ContentType.application_data
                : writer.HasChangedCipher;
            if (isEncrypted) writer.Cipher ??= CipherOf(writer);
            if (isEncrypted && writer.Cipher is null) break;
            _records.Dequeue();
            _waitingBytes -= record.Length;
            if (!isEncrypted) ReadPlain(writer, record);
            else if (Decrypt(writer, record) is [_, ..] data) return (writer.IsClient, data);
        }

        HasFailed |= _waitingBytes > MaxWaitingBytes;
        return null;
    }

    /// <returns>Null until the whole record is there.</returns>
    private static int? LengthOfFirstRecord(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length < RecordCipher.HeaderSize) return null;
        var length = RecordCipher.HeaderSize + BinaryPrimitives.ReadUInt16BigEndian(bytes[3..]);
        return length <= bytes.Length ? length : null;
    }

    private RecordCipher? CipherOf(End writer)
    {
        if (_suite is null) return null;
        var label = _suite.IsOfTls13 ? writer.Label : MasterLabel;
        if (!_secrets.TryGetValue(label, out var secret)) return null;
        return _suite.IsOfTls13
            ? RecordCipher.OfTrafficSecret(_suite, secret)
            : RecordCipher.OfMasterSecret(_suite, secret, [.. _serverRandom, .. ClientRandom], writer.IsClient);
    }

    private void ReadPlain(End writer, byte[] record)
    {
        writer.HasChangedCipher |= record[0] == ContentType.change_cipher_spec;
        if (writer.IsClient || _suite is not null || record[0] != ContentType.handshake) return;

        // It is the ServerHello, or a HelloRetryRequest, which has the same suite.
        var hello = new Fields(record);
        hello.Take(RandomStart);
        _serverRandom = hello.Take(RandomSize).ToArray();
        var sessionIdSize = hello.Byte();
        hello.Take(sessionIdSize);
        _suite = AeadSuite.Of((int)hello.BigEndian(2));
        HasFailed = _suite is null;
    }

    /// <returns>The data of the application in a record.</returns>
    private byte[] Decrypt(End writer, byte[] record)
    {
        if (writer.Cipher!.Decrypt(record) is not var (type, content))
        {
            // The end of a handshake of TLS 1.3 looks like data, but has keys of its own.
            var mayBeHandshake = _suite!.IsOfTls13 && !writer.Cipher.HasWorked;
            HasFailed = !mayBeHandshake || ++writer.SkippedRecords > MaxHandshakeRecords;
            return [];
        }

        var updatesKey = _suite!.IsOfTls13 && type == ContentType.handshake
            && content is [(byte)HandshakeType.key_update, ..];
        if (updatesKey) writer.Cipher = writer.Cipher.Update();
        return type == ContentType.application_data ? content : [];
    }

    private sealed record End(bool IsClient)
    {
        public string Label => IsClient ? ClientLabel : ServerLabel;

        /// <summary>Gets the beginning of its next record.</summary>
        public List<byte> Partial { get; } = [];

        /// <summary>Gets or sets whether it has said, as in TLS 1.2, that its further records are encrypted.</summary>
        public bool HasChangedCipher { get; set; }

        public RecordCipher? Cipher { get; set; }

        public int SkippedRecords { get; set; }
    }
}
