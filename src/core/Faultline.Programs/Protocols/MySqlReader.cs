using Faultline.Simulation.Transport;

namespace Faultline.Programs.Protocols;

/// <summary>Reads the protocol of MySQL and MariaDB.</summary>
/// <remarks>The packets of each command are numbered from 0, so a response begins where the numbers jump.</remarks>
/// <param name="conversation">Takes the calls.</param>
internal sealed class MySqlReader(Conversation conversation) : ProtocolReader
{
    private const int Header = 4, LongestPacket = 0xFF_FFFF;
    private const int UsesTls = 1 << 11, UsesCompression = (1 << 5) | (1 << 26);
    private const int Ok = 0, SendFile = 0xFB, EndOfRows = 0xFE;
    private const int Login = -1, Quit = 1, UseDatabase = 2, Query = 3, Prepare = 22, Execute = 23;
    private const int LongData = 24, Close = 25, ExecuteMany = 250;

    /// <summary>Lets a client of MariaDB execute a statement before it has got its id.</summary>
    private const long LatestStatement = uint.MaxValue;

    private readonly Queue<(SqlCall Query, int Command, SqlText? Prepared)> _waiting = [];
    private readonly Dictionary<long, SqlText> _statements = [];
    private readonly MySqlResults _results = new(conversation);
    private bool _hasLoggedIn;
    private bool _continuesPacket;
    private bool _sendsFile;
    private int _nextNumber;
    private bool _mayHaveEnded;

    public override int Remembered => _waiting.Count + _statements.Count;

    public override long ReadRequest(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length < Header || !TryHead(bytes, LengthOf(bytes), out var packet)) return More;
        var (size, number) = (packet.LittleEndian(3), packet.Byte());
        var isData = _continuesPacket || _sendsFile;
        (_continuesPacket, _sendsFile) = (size == LongestPacket, _sendsFile && size > 0);
        if (isData) return Header + size;
        if (number == 0 && _hasLoggedIn)
        {
            ReadCommand(packet);
            return Header + size;
        }

        var abilities = _hasLoggedIn ? 0 : packet.LittleEndian(4);
        var usesTls = (abilities & UsesTls) != 0;
        if (!_hasLoggedIn) conversation.Login = LoginIn(packet, abilities);
        var name = usesTls ? "SSLRequest" : _hasLoggedIn ? "password" : "login";
        _waiting.Enqueue((conversation.Request(new SqlText(Names.Secret(name))), Login, null));
        _hasLoggedIn = true;
        return usesTls ? Encrypted : (abilities & UsesCompression) != 0 ? Unreadable : Header + size;
    }

    public override long ReadResponse(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length < Header || !TryHead(bytes, LengthOf(bytes), out var packet, Header + MySqlResults.HeadBytes))
            return More;
        var (size, number) = (packet.LittleEndian(3), packet.Byte());
        var body = packet;
        var kind = packet.Byte();
        if ((number != _nextNumber || (number == 1 && _mayHaveEnded)) && _waiting.TryDequeue(out var oldest))
        {
            if (kind == Ok && oldest.Prepared is { } statement) _statements[packet.LittleEndian(4)] = statement;
            _results.Begin(oldest.Command is Query or Execute or ExecuteMany ? oldest.Query : null);
            _sendsFile = kind == SendFile;
            conversation.Respond(oldest.Query.Call);
        }

        _results.Read(body, size);
        (_nextNumber, _mayHaveEnded) = ((number + 1) % 256, kind >= EndOfRows && size < LongestPacket);
        return Header + size;
    }

    private static long LengthOf(ReadOnlySpan<byte> packet) => Header + new Fields(packet).LittleEndian(3);

    /// <summary>MySQL 8 puts the number of attributes and a 1 before a query. Their values are not read.</summary>
    private static SqlText QueryIn(Fields packet)
    {
        if (packet.Rest is [> 0, 1, ..]) return new SqlText(Names.Caption("COM_QUERY"));
        if (packet.Rest is [0, 1, ..]) packet.Take(2);
        return Sql.OfMySql(packet.Text(HeadBytes));
    }

    private static DatabaseLogin LoginIn(Fields packet, long abilities)
    {
        const int beforeUser = 28, namesDatabase = 1 << 3;
        packet.Take(beforeUser);
        var user = packet.Terminated();
        packet.Take(packet.Byte());
        return new DatabaseLogin(user, (abilities & namesDatabase) != 0 ? packet.Terminated() : "");
    }

    private static Caption Other(int command) => command switch
    {
        Quit => Names.Caption("COM_QUIT", isSetup: true),
        UseDatabase => Names.Caption("COM_INIT_DB", isSetup: true),
        14 => Names.Caption("COM_PING", isSetup: true),
        17 => Names.Secret("COM_CHANGE_USER"),
        LongData => Names.Caption("COM_STMT_SEND_LONG_DATA", isSetup: true),
        Close => Names.Caption("COM_STMT_CLOSE", isSetup: true),
        26 => Names.Caption("COM_STMT_RESET", isSetup: true),
        27 => Names.Caption("COM_SET_OPTION", isSetup: true),
        28 => Names.Caption("COM_STMT_FETCH"),
        31 => Names.Caption("COM_RESET_CONNECTION", isSetup: true),
        _ => Names.Caption($"command {command}"),
    };

    private void ReadCommand(Fields packet)
    {
        var command = packet.Byte();
        var prepared = command == Prepare ? _statements[LatestStatement] = Sql.OfMySql(packet.Text(HeadBytes)) : null;
        if (command == UseDatabase && conversation.Login is { } login)
            conversation.Login = login with { Database = packet.Text(HeadBytes) };
        if (command == Close) _statements.Remove(packet.LittleEndian(4));
        var text = prepared is not null ? Sql.Preparing(prepared) : command switch
        {
            Query => QueryIn(packet),
            Execute => _statements.GetValueOrDefault(packet.LittleEndian(4), Sql.Unknown).With(packet.Rest),
            ExecuteMany => _statements.GetValueOrDefault(packet.LittleEndian(4), Sql.Unknown),
            _ => new SqlText(Other(command)),
        };
        var query = conversation.Request(text, expectsResponse: command is not (Quit or LongData or Close));
        if (query.Call.ExpectsResponse) _waiting.Enqueue((query, command, prepared));
    }
}
