using Faultline.Simulation.Transport;

namespace Faultline.Programs.Protocols;

/// <summary>What the text of one or more SQL statements says, before the server has responded.</summary>
/// <param name="Caption">Its name and first words.</param>
internal sealed record SqlText(Caption Caption)
{
    /// <summary>Gets what it does if it finds rows.</summary>
    public DataAccess Access { get; init; }

    /// <summary>Gets what it does even if the server counts no changed row.</summary>
    public DataAccess UncountedAccess { get; init; }

    /// <summary>Gets the last end of a transaction that it asks for.</summary>
    public TransactionEnd End { get; init; }

    /// <inheritdoc cref="RemoteCall.Tables"/>
    public IReadOnlyList<string> Tables { get; init; } = [];

    /// <inheritdoc cref="RemoteCall.LocksRows"/>
    public bool LocksRows { get; init; }

    /// <inheritdoc cref="RemoteCall.Statement"/>
    public SqlStatement? Statement { get; init; }

    /// <summary>Adds the values of one execution.</summary>
    public SqlText With(ReadOnlySpan<byte> bound) =>
        Statement is null ? this : this with { Statement = Statement with { Bound = bound.ToArray() } };

    /// <summary>Creates the text of a request that runs code which cannot be seen.</summary>
    public static SqlText Opaque(string name) =>
        new(Names.Caption(name)) { Access = DataAccess.MayWrite, UncountedAccess = DataAccess.MayWrite };
}

/// <summary>A request to an SQL server, whose results correct what its text has suggested.</summary>
internal sealed class SqlCall
{
    private bool _hasChangedRows;

    public SqlCall(RemoteCall call, SqlText text)
    {
        (Call, Text) = (call, text);
        (call.Access, call.Tables) = (text.Access, text.Tables);
        call.LocksRows = text.LocksRows;
    }

    public RemoteCall Call { get; }

    public SqlText Text { get; }

    /// <summary>Takes the result of one of its statements.</summary>
    /// <param name="hasChangedRows">Whether the statement has inserted, updated or deleted a row.</param>
    /// <param name="isEmpty">Whether it has met no row; null if the server does not count its rows.</param>
    public void AddResult(bool hasChangedRows, bool? isEmpty)
    {
        _hasChangedRows |= hasChangedRows;
        Call.Access = _hasChangedRows ? DataAccess.Writes : Text.UncountedAccess;
        Call.IsEmpty = !_hasChangedRows && (isEmpty ?? Call.IsEmpty);

        // As in "ROLLBACK; UPDATE ...".
        if (hasChangedRows && Call.End == TransactionEnd.Rollback) Call.End = TransactionEnd.None;
    }
}
