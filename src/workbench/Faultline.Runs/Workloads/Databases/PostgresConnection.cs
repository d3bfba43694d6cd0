using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;

namespace Faultline.Workbench.Workloads.Databases;

/// <summary>Speaks the simple queries of PostgreSQL's protocol.</summary>
internal sealed class PostgresConnection(Session session, Wire wire) : SqlConnection(session, wire)
{
    private const int Version = 3 << 16, SslRequest = 80_877_103, LengthSize = 4;
    private const int LoggedIn = 0, AsksForPassword = 3, AsksForMd5 = 5, AsksForSasl = 10, GoesOnWithSasl = 11;

    /// <summary>The connection never leaves the run, and a random one would change the trace.</summary>
    private const string ScramStart = "n=,r=faultlinefaultline";

    /// <summary>Gets the last message of SCRAM-SHA-256; null if the server's challenge is invalid.</summary>
    public static string? AnswerScram(string start, string challenge, string password)
    {
        const int mostRounds = 1_000_000;
        var salt = new byte[challenge.Length];
        if (challenge.Split(',') is not [['r', '=', ..] nonce, ['s', '=', .. var encoded], ['i', '=', .. var count]]
            || !Convert.TryFromBase64String(encoded, salt, out var saltSize)
            || !int.TryParse(count, out var rounds) || rounds is < 1 or > mostRounds)
            return null;

        var salted = Rfc2898DeriveBytes.Pbkdf2(
            password, salt[..saltSize], rounds, HashAlgorithmName.SHA256, SHA256.HashSizeInBytes);
        var key = HMACSHA256.HashData(salted, "Client Key"u8);
        var end = $"c=biws,{nonce}";
        var proof = HMACSHA256.HashData(SHA256.HashData(key), Encoding.UTF8.GetBytes($"{start},{challenge},{end}"));
        for (var index = 0; index < proof.Length; index++) proof[index] ^= key[index];
        return $"{end},p={Convert.ToBase64String(proof)}";
    }

    public override List<SqlRow>? Query(string sql)
    {
        Send('Q', Terminated(sql));
        return ReadUntilReady();
    }

    protected override bool LogIn(SqlLogin login)
    {
        if (login.UsesTls)
        {
            Write(WithLength(Number(SslRequest)));
            if (Read(1) is not [(byte)'S'] || !StartTls()) return false;
        }

        string[] settings = ["user", login.User, "database", login.Database, "client_encoding", "UTF8", ""];
        Write(WithLength([.. Number(Version), .. settings.SelectMany(Terminated)]));
        while (ReadMessage() is ('R', var body))
        {
            var request = new Fields(body);
            var kind = request.BigEndian(4);
            if (kind == LoggedIn) return ReadUntilReady() is not null;
            if (Answer(kind, request.Rest, login) is { } answer) Send('p', answer);
        }

        return false;
    }

    protected override void SayGoodbye() => Send('X', []);

    private static byte[]? Answer(long kind, ReadOnlySpan<byte> request, SqlLogin login)
    {
        switch (kind)
        {
            case AsksForPassword:
                return Terminated(login.Password);
            case AsksForMd5:
                var stored = Md5(Encoding.UTF8.GetBytes(login.Password + login.User));
                return Terminated($"md5{Md5([.. Encoding.UTF8.GetBytes(stored), .. request])}");
            case AsksForSasl:
                var start = Encoding.UTF8.GetBytes($"n,,{ScramStart}");
                return [.. Terminated("SCRAM-SHA-256"), .. Number(start.Length), .. start];
            case GoesOnWithSasl:
                return Encoding.UTF8.GetBytes(AnswerScram(ScramStart, TextOf(request), login.Password) ?? "");
            default:
                return null;
        }
    }

    [SuppressMessage("Security", "CA5351", Justification = "The server asks for it.")]
    private static string Md5(byte[] bytes) => Convert.ToHexStringLower(MD5.HashData(bytes));

    private static byte[] Number(int value)
    {
        var bytes = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(bytes, value);
        return bytes;
    }

    private static byte[] WithLength(byte[] body) => [.. Number(LengthSize + body.Length), .. body];

    private static List<string> ColumnsIn(Fields description)
    {
        const int afterName = 18;
        var names = new List<string>();
        for (var count = description.BigEndian(2); count > 0; count--)
        {
            names.Add(description.Terminated());
            description.Take(afterName);
        }

        return names;
    }

    private static List<string?> ValuesIn(Fields row)
    {
        const long isNull = uint.MaxValue;
        var values = new List<string?>();
        for (var count = row.BigEndian(2); count > 0; count--)
        {
            var length = row.BigEndian(4);
            values.Add(length == isNull ? null : TextOf(row.Take(length)));
        }

        return values;
    }

    private void Send(char type, byte[] body) => Write([(byte)type, .. WithLength(body)]);

    private (char Type, byte[] Body)? ReadMessage()
    {
        if (Read(1 + LengthSize) is not { } head) return null;
        var length = BinaryPrimitives.ReadInt32BigEndian(head.AsSpan(1));
        return Read(length - LengthSize) is { } body ? ((char)head[0], body) : null;
    }

    private List<SqlRow>? ReadUntilReady()
    {
        var (rows, columns, hasFailed) = (new List<SqlRow>(), new List<string>(), false);
        while (ReadMessage() is var (type, body))
        {
            if (type == 'Z') return hasFailed ? null : rows;
            if (type == 'T') columns = ColumnsIn(new(body));
            if (type == 'D') rows.Add(new SqlRow(columns, ValuesIn(new(body))));
            hasFailed |= type == 'E';
        }

        return null;
    }
}
