namespace Faultline.Programs.Protocols;

/// <summary>Reads version 3 of PostgreSQL's protocol. A call is a simple query, or the execution of a portal.</summary>
/// <param name="conversation">Takes the calls.</param>
internal sealed class PostgresReader(Conversation conversation) : ProtocolReader
{
    private const int CancelRequest = 80_877_102, SslRequest = 80_877_103, GssRequest = 80_877_104;
    private const int Header = 5, LongestName = 63, LongestTag = 64;

    private readonly Queue<(SqlCall? Query, End End)> _waiting = [];
    private readonly Dictionary<string, SqlText> _statements = [];
    private readonly Dictionary<string, SqlText> _portals = [];
    private readonly Transactions _transactions = new(conversation);
    private SqlText? _parsed;

    /// <summary>A call that the next message answers, whatever else waits: a step of the login, or of a copy.</summary>
    private RemoteCall? _step;

    private bool _hasStarted;
    private bool _asksForEncryption;

    /// <summary>Whether there was an error since the server was last ready for a query.</summary>
    private bool _hasFailed;

    /// <summary>The last message of a response.</summary>
    private enum End
    {
        First,
        CommandComplete,
        ReadyForQuery,
    }

    public override int Remembered => _waiting.Count + _statements.Count + _portals.Count;

    public override long ReadRequest(ReadOnlySpan<byte> bytes)
    {
        if (!_hasStarted) return ReadStartup(bytes);
        if (bytes.Length < Header) return More;
        var (type, length) = ((char)bytes[0], LengthOf(bytes));
        if (length < Header) return Unreadable;
        if (!TryHead(bytes, length, out var body, type is 'd' ? Header : HeadBytes)) return More;
        body.Take(Header);
        switch (type)
        {
            case 'Q' or 'F':
                var text = type == 'Q' ? Sql.OfPostgres(body.Terminated()) : SqlText.Opaque("function call");
                _waiting.Enqueue((conversation.Request(text), End.ReadyForQuery));
                break;
            case 'P':
                _parsed = _statements[NameIn(ref body)] = Sql.OfPostgres(body.Terminated());
                break;
            case 'B':
                var portal = NameIn(ref body);
                _portals[portal] = _statements.GetValueOrDefault(NameIn(ref body), Sql.Unknown).With(body.Rest);
                break;
            case 'E':
                var statement = _portals.GetValueOrDefault(NameIn(ref body), Sql.Unknown);
                _waiting.Enqueue((conversation.Request(statement), End.CommandComplete));
                _parsed = null;
                break;
            case 'S' or 'H':
                var preparing = _parsed is null ? null : conversation.Request(Sql.Preparing(_parsed));
                if (type == 'S') _waiting.Enqueue((preparing, End.ReadyForQuery));
                else if (preparing is not null) _waiting.Enqueue((preparing, End.First));
                _parsed = null;
                break;
            case 'C':
                (body.Byte() == 'S' ? _statements : _portals).Remove(NameIn(ref body));
                break;
            case 'p':
                _step = conversation.Request(Names.Secret("password"));
                break;
            case 'c' or 'f':
                _step = conversation.Request(Names.Caption("end of COPY"));
                break;
            case 'X':
                conversation.Request(Names.Caption("terminate", isSetup: true), expectsResponse: false);
                break;
            case not ('D' or 'd'):
                return Unreadable;
        }

        return length;
    }

    public override long ReadResponse(ReadOnlySpan<byte> bytes)
    {
        var type = (char)bytes[0];
        if (!char.IsAsciiLetterOrDigit(type)) return Unreadable;
        if (_asksForEncryption)
        {
            _asksForEncryption = false;
            conversation.Respond(_step);
            return type switch { 'N' => 1, 'S' => Encrypted, _ => Unreadable };
        }

        // Notices, notifications and changed parameters come at any time.
        var isPush = type is 'N' or 'A' or 'S';
        if (!isPush) conversation.Respond(_step);
        if (!isPush && _waiting.TryPeek(out var oldest)) conversation.Respond(oldest.Query?.Call);
        if (bytes.Length < Header) return More;
        if (!TryHead(bytes, LengthOf(bytes), out var body, type is 'C' or 'Z' ? Header + LongestTag : Header))
            return More;
        body.Take(Header);
        ReadEffect(type, body);
        if (type == 'A') conversation.Responses.Mark("notification");
        if (!isPush) Finish(type);
        return LengthOf(bytes) is >= Header and var length ? length : Unreadable;
    }

    private static long LengthOf(ReadOnlySpan<byte> message) => 1 + new Fields(message[1..]).BigEndian(4);

    /// <summary>Reads the name of a statement or portal, as far as the server does.</summary>
    private static string NameIn(ref Fields body)
    {
        var name = body.Terminated();
        return name[..Math.Min(name.Length, LongestName)];
    }

    private static DatabaseLogin LoginIn(Fields parameters)
    {
        var values = new Dictionary<string, string>();
        while (parameters.Terminated() is [_, ..] name) values[name] = parameters.Terminated();
        var user = values.GetValueOrDefault("user", "");
        return new DatabaseLogin(user, values.GetValueOrDefault("database", user));
    }

    private long ReadStartup(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length < 8) return More;
        var fields = new Fields(bytes);
        var (length, code) = (fields.BigEndian(4), fields.BigEndian(4));
        if (length < 8) return Unreadable;
        (_asksForEncryption, _hasStarted) = (code is SslRequest or GssRequest, code >> 16 == 3);
        if (!_asksForEncryption && !_hasStarted && code != CancelRequest) return Unreadable;
        var name = _hasStarted ? "startup"
            : code switch { SslRequest => "SSLRequest", GssRequest => "GSSENCRequest", _ => "CancelRequest" };
        _step = conversation.Request(Names.Caption(name, isSetup: true), expectsResponse: code != CancelRequest);
        if (_hasStarted) conversation.Login = LoginIn(fields);
        if (_hasStarted) _waiting.Enqueue((null, End.ReadyForQuery));
        return length;
    }

    /// <summary>All statements are in one transaction until one of them ends it, or the server is idle.</summary>
    private void ReadEffect(char type, Fields body)
    {
        var query = _waiting.TryPeek(out var oldest) ? oldest.Query : null;
        if (query is not null && type is 'C' or 'E' or 'G' or 's') _transactions.Add(query.Call);
        if (query is not null && type == 'C') ReadTag(query, body.Terminated());
        if (type == 'Z' && body.Byte() == 'I')
        {
            if (_hasFailed && _transactions.Latest is { } failed) _transactions.End(failed, TransactionEnd.Rollback);
            _transactions.Close();
        }

        if (type is 'E' or 'Z') _hasFailed = type == 'E';
    }

    /// <summary>Reads what a statement has done, such as <c>INSERT 0 3</c>.</summary>
    private void ReadTag(SqlCall query, string tag)
    {
        var words = tag.Split(' ');
        bool? isEmpty = words[^1] is [>= '0' and <= '9', ..] ? words[^1] == "0" : null;
        query.AddResult(isEmpty == false && words[0] is "INSERT" or "UPDATE" or "DELETE" or "MERGE", isEmpty);
        if (tag is "COMMIT" or "PREPARE TRANSACTION") _transactions.End(query.Call, TransactionEnd.Commit);

        // This is also the tag of a COMMIT after an error, and of ROLLBACK TO, which ends nothing.
        if (tag == "ROLLBACK" && query.Text.End != TransactionEnd.None)
            _transactions.End(query.Call, TransactionEnd.Rollback);
    }

    /// <summary>Forgets the calls whose responses end with a message.</summary>
    private void Finish(char type)
    {
        if (type == 'Z')
        {
            // After an error the server skips all up to the next Sync, so this is their response too.
            while (_waiting.TryDequeue(out var skipped))
            {
                conversation.Respond(skipped.Query?.Call);
                if (skipped.End == End.ReadyForQuery) return;
            }
        }
        else if (_waiting.TryPeek(out var oldest) && (oldest.End == End.First
            || (oldest.End == End.CommandComplete && type is 'C' or 'I' or 's' or 'G')))
        {
            _waiting.Dequeue();

            // The server ignores a Sync while it waits for the data of a copy.
            if (type == 'G' && _waiting.TryPeek(out var next) && next.Query is null) _waiting.Dequeue();
        }
    }
}
