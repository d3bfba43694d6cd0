using Faultline.Programs.Http;
using Faultline.Programs.Tls;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Protocols;

/// <summary>The calls on one connection: as the reader of its protocol names them, or numbered exchanges.</summary>
internal sealed class Conversation
{
    /// <summary>The limit of <see cref="ProtocolReader.Remembered"/>.</summary>
    public const int MaxRemembered = 16_384;

    private readonly Conversations _all;
    private readonly NodeId _caller;
    private readonly NodeId _callee;
    private readonly int _port;
    private readonly ulong _connection;
    private string? _protocol;
    private string _firstProtocol = ProtocolNames.Unknown;
    private ProtocolReader? _reader;
    private RemoteCall? _latest;
    private long _exchange;
    private long _transactions;
    private bool _isCallersTurn;
    private bool _needsName;

    /// <summary>What the caller has written of a TLS handshake; null once the callee has responded.</summary>
    private byte[]? _hello = [];

    /// <summary>The conversation inside TLS; null if there is none that can be read.</summary>
    private Conversation? _inner;

    /// <summary>Decrypts it if the caller logs its secrets; null if that is not to be expected.</summary>
    private LoggedTls? _logged;

    /// <summary>The exchanges of a client's TLS that may yet be decrypted.</summary>
    private readonly List<RemoteCall> _carriers = [];

    public Conversation(Conversations all, NodeId caller, NodeId callee, int port, ulong connection)
    {
        (_all, _caller, _callee, _port, _connection) = (all, caller, callee, port, connection);
        (Requests, Responses) = (new Direction(this), new Direction(this));
    }

    /// <summary>Gets what the caller writes.</summary>
    public Direction Requests { get; }

    /// <summary>Gets what the callee writes.</summary>
    public Direction Responses { get; }

    /// <summary>Gets what decrypts its bytes, if it is inside TLS.</summary>
    private TlsWitness? Witness { get; init; }

    /// <inheritdoc cref="RemoteCall.Login"/>
    public DatabaseLogin? Login { get; set; }

    /// <summary>Gets whether a client has opened it, and no service.</summary>
    public bool IsOfClient => _caller.IsClient;

    private string Protocol => _protocol ?? ProtocolNames.Unknown;

    private Encryption Encryption => Requests.Carrier is not null ? Encryption.Decrypted
        : _firstProtocol == ProtocolNames.Tls ? Encryption.Hidden
        : Encryption.None;

    /// <summary>Takes what one end has written.</summary>
    public void Take(Direction from, ReadOnlySpan<byte> bytes)
    {
        var isCaller = from == Requests;
        if (_inner is { Witness: { } witness })
        {
            var data = witness.Read(isCaller, bytes, from.Written);
            if (data.Length > 0) (isCaller ? _inner.Requests : _inner.Responses).Take(data, acknowledged: 0);
            return;
        }

        _logged?.Add(isCaller, bytes);
        ReadLogged();
        if (_inner is not null) return;

        if (isCaller && !_isCallersTurn) (_exchange, _needsName) = (_exchange + 1, true);
        _isCallersTurn = isCaller;
        if (_protocol is null && !TryDetect(from, bytes)) return;
        if (_reader is not null && TryRead(from, bytes, _reader)) return;
        _reader = null;
        Requests.GiveUp();
        Responses.GiveUp();
        var isHandshake = _protocol == ProtocolNames.Tls && bytes[0] == TlsSession.Handshake;
        if (isHandshake || _hello is { Length: > 0 }) FollowHello(isCaller, bytes);
        if (_needsName) Request(Names.Caption($"exchange {_exchange}", isSetup: isHandshake));
        if (!isCaller) Respond(_latest, position: Responses.Written - bytes.Length);
    }

    /// <summary>One end will write nothing more.</summary>
    public void End(Direction from)
    {
        if (from != Requests) return;
        _all.Forget(_connection);
        if (_logged is not null) _all.KeyLog.Forget(_logged.ClientRandom);
    }

    /// <summary>Reports a request.</summary>
    public RemoteCall Request(Caption caption, bool expectsResponse = true, HttpExchange? http = null)
    {
        var call = new RemoteCall
        {
            Caller = _caller,
            Callee = _callee,
            Port = _port,
            Connection = _connection,
            Protocol = Protocol,
            Name = caption.Name,
            Text = caption.Text,
            IsSetup = caption.IsSetup,
            ExpectsResponse = expectsResponse,
            Http = http,
            Encryption = Encryption,
            Witness = Witness,
            Login = Login,
        };
        (_latest, _needsName) = (call, false);
        var mayBeDecrypted = _hello is { Length: > 0 } || _logged is not null;
        if (IsOfClient && Encryption == Encryption.Hidden && mayBeDecrypted) _carriers.Add(call);
        if (_caller != _callee) _all.Learn(_callee, _port, Protocol);
        Requests.Mark(caption);
        _all.Requested?.Invoke(call);
        return call;
    }

    /// <summary>Reports a request to an SQL server.</summary>
    public SqlCall Request(SqlText text, bool expectsResponse = true)
    {
        var call = Request(text.Caption, expectsResponse);
        if (_all.KeepsStatements) call.Statement = text.Statement;
        return new(call, text);
    }

    public TransactionId NewTransaction() => new(_connection, ++_transactions);

    /// <summary>Reports that the response to a call begins, unless it has begun before.</summary>
    /// <param name="call">The call; null for none.</param>
    /// <param name="status">The status of HTTP.</param>
    /// <param name="position">Where it begins; null for the bytes that are being read.</param>
    public void Respond(RemoteCall? call, int? status = null, long? position = null)
    {
        if (call is not { ExpectsResponse: true, ResponseSequence: < 0 }) return;
        (call.Status, call.ResponseSequence) = (status, position ?? Responses.WirePosition);
        if (Protocol != ProtocolNames.Unknown) _all.Learn(_callee, _port, Protocol);
        var words = $"{status} response to {call.Name}".TrimStart();
        Responses.Mark(new Caption(words, words, call.IsSetup));
        _all.Responded?.Invoke(call);
    }

    private void FollowHello(bool isCaller, ReadOnlySpan<byte> bytes)
    {
        if (_hello is not { Length: < Direction.Window } hello) return;
        _hello = isCaller ? [.. hello, .. bytes] : null;
        if (isCaller) return;
        if (!_all.Witnesses.Remove(TlsWitness.KeyOf(hello), out var witness))
        {
            if (!IsOfClient) _all.Encrypted.TryAdd((_caller, _callee), _firstProtocol);
            else if (_all.KeyLog.Asked.Contains(_caller)) AwaitSecrets(hello, bytes);
            return;
        }

        witness.Read(isOfCaller: true, hello, Requests.Written);
        witness.Read(isOfCaller: false, bytes, Responses.Written);
        OpenInner(witness);
    }

    private void AwaitSecrets(byte[] hello, ReadOnlySpan<byte> response)
    {
        _logged = new LoggedTls(hello);
        _logged.Add(isOfClient: false, response);
        _all.KeyLog.Watch(_logged.ClientRandom, TakeSecret);
    }

    private void TakeSecret(string label, byte[] secret)
    {
        _logged?.AddSecret(label, secret);
        ReadLogged();
    }

    private void ReadLogged()
    {
        if (_logged is null) return;
        if (_logged is { HasSecret: true, HasFailed: false }) ReadDecrypted(_logged, _inner ?? OpenInner(null));
        if (!_logged.HasFailed) return;

        // The rest are numbered exchanges again.
        _all.KeyLog.Forget(_logged.ClientRandom);
        (_logged, _inner, _needsName) = (null, null, true);
    }

    private static void ReadDecrypted(LoggedTls tls, Conversation inner)
    {
        while (tls.Read() is var (isOfCaller, data))
            (isOfCaller ? inner.Requests : inner.Responses).Take(data, acknowledged: 0);
    }

    private Conversation OpenInner(TlsWitness? witness)
    {
        foreach (var call in _carriers) call.Encryption = Encryption.Carrier;
        _carriers.Clear();
        _inner = new Conversation(_all, _caller, _callee, _port, _connection) { Witness = witness };
        _inner.Requests.Carrier = Requests;
        _inner.Responses.Carrier = Responses;
        return _inner;
    }

    private string? Detect(ReadOnlySpan<byte> request) =>
        _all.MailSinks.Contains(_callee) && request[0] != TlsSession.Handshake
            ? ProtocolNames.Smtp
            : Signatures.Detect(request, Responses.HeldAnd([]));

    /// <summary>Waits for the caller's first bytes: some servers of HTTP/2 write before they read.</summary>
    /// <returns>Whether the protocol is decided. Otherwise the bytes are held.</returns>
    private bool TryDetect(Direction from, ReadOnlySpan<byte> bytes)
    {
        bytes = from.HeldAnd(bytes);
        _protocol = from == Requests ? Detect(bytes)
            : _exchange > 0 ? ProtocolNames.Unknown
            : null;
        if (_protocol is null && from.TryHold(bytes)) return false;
        _protocol = _firstProtocol = Protocol;
        _reader = Signatures.ReaderOf(_protocol, this);
        if (_reader is not null && !TryRead(Responses, [], _reader)) _reader = null;
        return true;
    }

    private bool TryRead(Direction from, ReadOnlySpan<byte> bytes, ProtocolReader reader)
    {
        for (bytes = from.HeldAnd(bytes); !(bytes = from.Unread(bytes)).IsEmpty;)
        {
            var window = bytes[..Math.Min(bytes.Length, Direction.Window)];
            var length = from == Requests ? reader.ReadRequest(window) : reader.ReadResponse(window);
            if (length == ProtocolReader.More && from.TryHold(bytes)) return true;
            if (length <= 0 || reader.Remembered > MaxRemembered)
            {
                _protocol = length == ProtocolReader.Encrypted ? ProtocolNames.Tls : ProtocolNames.Unknown;
                return false;
            }

            from.Skip(length);
        }

        return true;
    }
}
