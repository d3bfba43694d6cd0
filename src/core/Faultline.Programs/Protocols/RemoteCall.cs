using Faultline.Programs.Http;

namespace Faultline.Programs.Protocols;

/// <summary>A request that the opener of a TCP connection has written.</summary>
internal sealed class RemoteCall
{
    /// <summary>Gets the host that has opened the connection.</summary>
    public required NodeId Caller { get; init; }

    public required NodeId Callee { get; init; }

    /// <summary>Gets the port of the callee.</summary>
    public required int Port { get; init; }

    /// <inheritdoc cref="Simulation.Transport.TcpConnection.Id"/>
    public required ulong Connection { get; init; }

    /// <summary>Gets one of the <see cref="ProtocolNames"/>.</summary>
    public required string Protocol { get; init; }

    /// <summary>Gets a name that has no ids or values, such as <c>GET /orders/*</c>: printable ASCII.</summary>
    public required string Name { get; init; }

    /// <summary>Gets the first words as they were, in one line and without the credentials of a login.</summary>
    public required string Text { get; init; }

    /// <summary>Gets whether it only prepares or keeps the connection, as a handshake, login or ping does.</summary>
    public bool IsSetup { get; init; }

    public bool ExpectsResponse { get; init; }

    /// <summary>Gets its request and response; null unless it is HTTP/1, or HTTP/2 from a client.</summary>
    public HttpExchange? Http { get; init; }

    public Encryption Encryption { get; set; }

    /// <summary>Gets what has read it inside TLS; null unless Faultline is one end of that.</summary>
    public Tls.TlsWitness? Witness { get; init; }

    /// <summary>Gets the account of its connection to an SQL database; null in other protocols.</summary>
    public DatabaseLogin? Login { get; init; }

    /// <summary>Gets or sets whether its response says that it has met no row or item, as in an idle poll.</summary>
    public bool IsEmpty { get; set; }

    /// <summary>Gets or sets what it does to data, as far as its request and its response have told.</summary>
    public DataAccess Access { get; set; } = DataAccess.MayWrite;

    /// <summary>Gets or sets the transaction of which it is a part; null if it stands alone.</summary>
    public TransactionId? Transaction { get; set; }

    /// <summary>Gets or sets how it ends that transaction.</summary>
    public TransactionEnd End { get; set; }

    /// <summary>Gets or sets the SQL tables whose rows it asks to change, as it spells them, without schemas.</summary>
    public IReadOnlyList<string> Tables { get; set; } = [];

    /// <summary>Gets or sets whether it is a query that locks the rows which it reads.</summary>
    public bool LocksRows { get; set; }

    /// <summary>Gets or sets its SQL; null in other protocols, and while nobody leads the run.</summary>
    public SqlStatement? Statement { get; set; }

    /// <summary>Gets or sets the status of HTTP; null before the response, and in other protocols.</summary>
    public int? Status { get; set; }

    /// <summary>Gets or sets the position in the callee's stream at which the response begins; -1 before it.</summary>
    public long ResponseSequence { get; set; } = -1;
}

/// <summary>What a call has to do with TLS.</summary>
internal enum Encryption
{
    /// <summary>Its connection has begun without TLS, and no later TLS has been read.</summary>
    None,

    /// <summary>It is a numbered exchange of TLS, which may hide requests.</summary>
    Hidden,

    /// <summary>It is such an exchange, but the calls inside it are reported too.</summary>
    Carrier,

    /// <summary>It was read inside TLS.</summary>
    Decrypted,
}

/// <summary>The user and the database of a connection.</summary>
internal sealed record DatabaseLogin(string User, string Database);
