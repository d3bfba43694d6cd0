using System.Text;
using System.Text.Unicode;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;

namespace Faultline.Workbench.Workloads.Databases;

/// <summary>All that is needed to log in to a database of a run.</summary>
/// <param name="Sample">A call of the application to that database.</param>
/// <param name="User">The user.</param>
/// <param name="Password">The password.</param>
/// <param name="UsesTls">Whether the connection is encrypted.</param>
internal sealed record SqlLogin(MadeCall Sample, string User, string Password, bool UsesTls)
{
    public string Database => Sample.Login!.Database;

    public bool IsOfPostgres => Sample.Protocol == ProtocolNames.Postgres;
}

/// <summary>A row of a result, in which null is NULL.</summary>
internal sealed record SqlRow(IReadOnlyList<string> Columns, IReadOnlyList<string?> Values)
{
    /// <summary>Gets a value; empty if it is NULL or missing.</summary>
    public string this[int column] => Values.ElementAtOrDefault(column) ?? "";
}

/// <summary>A connection to an SQL server of a run, from the server's own node. It needs no program there.</summary>
/// <remarks>The usual drivers need real sockets and timers, which a run that is led step by step lacks.</remarks>
internal abstract class SqlConnection(Session session, Wire wire) : IDisposable
{
    /// <summary>A longer message ends the connection.</summary>
    private const int MaxMessage = 64 << 20;

    /// <returns>The connection; null if the server refuses it.</returns>
    public static SqlConnection? Open(Session session, SqlLogin login)
    {
        if (session.HasEnded || session.Connect(login.Sample.Point.Callee, login.Sample.Port) is not { } wire)
            return null;
        SqlConnection connection =
            login.IsOfPostgres ? new PostgresConnection(session, wire) : new MySqlConnection(session, wire);
        if (connection.LogIn(login)) return connection;
        session.Close(wire);
        return null;
    }

    /// <summary>Runs statements that are separated by semicolons.</summary>
    /// <returns>The rows of all of them; null if one fails.</returns>
    public abstract List<SqlRow>? Query(string sql);

    /// <summary>Says goodbye, so that the server logs no error.</summary>
    public void Dispose()
    {
        if (session.HasEnded || wire.IsClosed) return;
        SayGoodbye();
        session.Close(wire);
    }

    protected static byte[] Terminated(string text) => [.. Encoding.UTF8.GetBytes(text), 0];

    /// <summary>Bytes that are no text must still differ from other such bytes.</summary>
    protected static string TextOf(ReadOnlySpan<byte> value) =>
        Utf8.IsValid(value) ? Encoding.UTF8.GetString(value) : Convert.ToHexString(value);

    protected abstract bool LogIn(SqlLogin login);

    protected abstract void SayGoodbye();

    protected void Write(byte[] bytes) => session.Write(wire, bytes);

    /// <summary>Reads some bytes. If they do not come, no later ones could be understood, so it closes.</summary>
    protected byte[]? Read(long count)
    {
        var bytes = count is >= 0 and <= MaxMessage ? session.Read(wire, (int)count) : null;
        if (bytes is null && !session.HasEnded) session.Close(wire);
        return bytes;
    }

    protected bool StartTls() => session.StartTls(wire);
}
