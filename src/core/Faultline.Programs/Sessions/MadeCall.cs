using System.Text.Json.Serialization;
using Faultline.Programs.Exchanges;
using Faultline.Programs.Http;
using Faultline.Programs.Protocols;

namespace Faultline.Programs.Sessions;

/// <summary>One occurrence of a call: the first, second or a later one of its name since some moment.</summary>
internal sealed record CallPoint(NodeId Caller, NodeId Callee, string Name, int Occurrence = 1)
{
    /// <summary>Gets whether it goes to SQLite or to a file, and so stays on its host.</summary>
    [JsonIgnore]
    public bool IsLocal => Caller == Callee;

    public bool Fits(CallSite site) => (site.Caller, site.Callee, site.Name) == (Caller, Callee, Name);
}

/// <summary>A call from one host to another. It never changes, so snapshots share it.</summary>
/// <param name="Point">Its hosts, its name and its number.</param>
/// <param name="Protocol">One of the <see cref="ProtocolNames"/>.</param>
/// <param name="Time">When it was made.</param>
internal sealed record MadeCall(CallPoint Point, string Protocol, TimeSpan Time)
{
    public string Name => Point.Name;

    /// <summary>Gets what all its occurrences have in common.</summary>
    public CallPoint Site => Point with { Occurrence = 1 };

    /// <summary>Gets whether it goes to an SQL server. A call to SQLite shows no statement.</summary>
    public bool IsSql => Protocol is ProtocolNames.Postgres or ProtocolNames.MySql;

    public bool IsSqlite => Protocol == ProtocolNames.Sqlite;

    public bool IsLocal => Protocol is ProtocolNames.Sqlite or ProtocolNames.File;

    /// <summary>Gets the call to SQLite or to a file; null in other protocols.</summary>
    public LocalCall? Local { get; init; }

    /// <summary>Gets whether it has handed a mail over, which the server has accepted.</summary>
    public bool IsDeliveredMail { get; init; }

    /// <inheritdoc cref="RemoteCall.Text"/>
    public string Text { get; init; } = "";

    public int Port { get; init; }

    public ulong Connection { get; init; }

    public Encryption Encryption { get; init; }

    public bool ExpectsResponse { get; init; } = true;

    /// <inheritdoc cref="RemoteCall.IsEmpty"/>
    public bool IsEmpty { get; init; }

    /// <inheritdoc cref="RemoteCall.Access"/>
    public DataAccess Access { get; init; } = DataAccess.MayWrite;

    /// <inheritdoc cref="RemoteCall.LocksRows"/>
    public bool LocksRows { get; init; }

    /// <inheritdoc cref="RemoteCall.Transaction"/>
    public TransactionId? Transaction { get; init; }

    /// <inheritdoc cref="RemoteCall.End"/>
    public TransactionEnd End { get; init; }

    /// <inheritdoc cref="RemoteCall.Tables"/>
    public IReadOnlyList<string> Tables { get; init; } = [];

    /// <inheritdoc cref="RemoteCall.Statement"/>
    public SqlStatement? Statement { get; init; }

    /// <inheritdoc cref="RemoteCall.Login"/>
    public DatabaseLogin? Login { get; init; }

    /// <inheritdoc cref="RemoteCall.Http"/>
    public SeenExchange? Http { get; init; }

    public static MadeCall Of(RemoteCall call, CallPoint point, TimeSpan time) => new(point, call.Protocol, time)
    {
        Text = call.Text,
        Port = call.Port,
        Connection = call.Connection,
        Encryption = call.Encryption,
        ExpectsResponse = call.ExpectsResponse,
        IsEmpty = call.IsEmpty,
        Access = call.Access,
        LocksRows = call.LocksRows,
        Transaction = call.Transaction,
        End = call.End,
        Tables = call.Tables,
        Statement = call.Statement,
        Login = call.Login,
        IsDeliveredMail = call is { Protocol: ProtocolNames.Smtp, ResponseSequence: >= 0 },
        Http = call.Http is { } exchange ? ExchangeOf(exchange) : null,
    };

    public static MadeCall Of(LocalCall call, CallPoint point, TimeSpan time) =>
        new(point, call.IsSqlite ? ProtocolNames.Sqlite : ProtocolNames.File, time)
        {
            Text = call.Name,
            Local = call,
            ExpectsResponse = false,
            Access = DataAccess.Writes,
            End = call.Kind == LocalKind.Commit ? TransactionEnd.Commit : TransactionEnd.None,
        };

    private static SeenExchange ExchangeOf(HttpExchange exchange)
    {
        var (request, response) = exchange;
        var reply = new Reply(response.Status ?? 0, response.Body)
        {
            Head = Reply.HeadOf(response),
            IsCut = response.IsTooLong,
        };
        return new(request.Method, request.Target, Reply.HeadOf(request), request.Body, reply)
        {
            IsCut = request.IsTooLong,
        };
    }
}

/// <summary>An HTTP request that a program has sent, with its header fields as in <see cref="Reply.Head"/>.</summary>
internal sealed record SeenExchange(string Method, string Target, string Head, string Body, Reply Reply)
{
    /// <summary>Gets whether the body of the request was too long to keep.</summary>
    public bool IsCut { get; init; }
}
