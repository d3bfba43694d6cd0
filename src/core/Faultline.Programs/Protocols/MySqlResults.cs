namespace Faultline.Programs.Protocols;

/// <summary>Reads the affected rows and the status flags in the responses of MySQL.</summary>
/// <remarks>A response has one or more results. Each is an OK packet, an error, or columns and rows.</remarks>
/// <param name="conversation">Numbers the transactions.</param>
internal sealed class MySqlResults(Conversation conversation)
{
    /// <summary>Enough for an OK packet up to its status flags.</summary>
    public const int HeadBytes = 21;

    private const int Ok = 0, SendFile = 0xFB, EndOfRows = 0xFE, Error = 0xFF;
    private const int InTransaction = 1, MoreResults = 8;
    private const int EofBytes = 5, LongestPacket = 0xFF_FFFF;

    /// <summary>The code of the error packets in which MariaDB reports progress.</summary>
    private const int Progress = 0xFFFF;

    private readonly Transactions _transactions = new(conversation);
    private SqlCall? _query;
    private Part _next;

    private enum Part
    {
        Result,
        Columns,
        Rows,
    }

    /// <summary>Begins the response to a query; null for another command.</summary>
    public void Begin(SqlCall? query) => (_query, _next) = (query, Part.Result);

    /// <summary>Reads a packet of that response.</summary>
    /// <param name="packet">Its first bytes after the header.</param>
    /// <param name="size">The number of all its bytes after the header.</param>
    public void Read(Fields packet, long size)
    {
        if (_query is not { } query) return;
        var kind = packet.Byte();
        if (kind == Error)
        {
            if (packet.LittleEndian(2) != Progress) Fail(query);
        }
        else if (_next == Part.Result)
        {
            ReadStart(query, kind, packet);
        }
        else if (kind == EndOfRows && size < LongestPacket)
        {
            ReadEnd(query, packet, isEof: size == EofBytes);
        }
    }

    private static (long Rows, long Status) OkIn(Fields packet)
    {
        var rows = packet.LengthEncoded();
        _ = packet.LengthEncoded();
        return (rows, packet.LittleEndian(2));
    }

    private void ReadStart(SqlCall query, int kind, Fields packet)
    {
        if (kind == Ok)
        {
            var (rows, status) = OkIn(packet);
            query.AddResult(hasChangedRows: rows != 0, isEmpty: rows == 0);
            EndResult(query, status);
        }
        else if (kind != SendFile)
        {
            // With RETURNING, the server sends the changed rows instead of their number.
            query.AddResult(hasChangedRows: query.Text.Access == DataAccess.Writes, isEmpty: false);
            _next = Part.Columns;
        }
    }

    /// <summary>Older clients get an EOF packet after both columns and rows. Newer ones get one OK packet.</summary>
    private void ReadEnd(SqlCall query, Fields packet, bool isEof)
    {
        if (isEof && _next == Part.Columns) _next = Part.Rows;
        else EndResult(query, isEof ? new Fields(packet.Rest[2..]).LittleEndian(2) : OkIn(packet).Status);
    }

    private void EndResult(SqlCall query, long status)
    {
        var isInTransaction = (status & InTransaction) != 0;
        if (isInTransaction) _transactions.Add(query.Call);
        _next = Part.Result;
        if ((status & MoreResults) != 0) return;
        _query = null;
        if (!_transactions.IsOpen) return;

        // A definition commits by itself, and so can a procedure. After COMMIT AND CHAIN, the flag stays set.
        if (query.Text.End != TransactionEnd.None) _transactions.End(query.Call, query.Text.End);
        else if (!isInTransaction) _transactions.End(query.Call, TransactionEnd.Commit);
    }

    /// <summary>An error has no status flags, and most errors leave a transaction open.</summary>
    private void Fail(SqlCall query)
    {
        if (query.Text.End != TransactionEnd.None) _transactions.End(query.Call, TransactionEnd.Rollback);
        else if (_transactions.IsOpen) _transactions.Add(query.Call);
        _query = null;
    }
}
