using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;

namespace Faultline.Workbench.Workloads.Databases;

/// <summary>Speaks the text protocol of MySQL and MariaDB.</summary>
internal sealed class MySqlConnection(Session session, Wire wire) : SqlConnection(session, wire)
{
    private const int Header = 4, LongestPacket = 0xFF_FFFF, SaltSize = 20;
    private const byte Quit = 1, QueryCommand = 3, Utf8Mb4 = 45;
    private const byte Ok = 0, MoreOfLogin = 1, NeedsPassword = 4, Null = 0xFB, EndOrSwitch = 0xFE, Error = 0xFF;
    private const string CachingPlugin = "caching_sha2_password";

    /// <summary>Long passwords, a database, version 4.1, a salt, several statements and results, and plugins.</summary>
    private const int Abilities = 1 | (1 << 3) | (1 << 9) | (1 << 15) | (1 << 16) | (1 << 17) | (1 << 19);

    private const int UsesTls = 1 << 11, HasMoreResults = 8;

    /// <summary>The number of the next packet, of which only the lowest byte is sent.</summary>
    private int _number;

    public override List<SqlRow>? Query(string sql)
    {
        _number = 0;
        Send([QueryCommand, .. Encoding.UTF8.GetBytes(sql)]);
        var rows = new List<SqlRow>();
        while (ReadResult(rows) is { } status)
            if ((status & HasMoreResults) == 0)
                return rows;
        return null;
    }

    protected override bool LogIn(SqlLogin login)
    {
        if (ReadPacket() is not [not Error, ..] greeting) return false;
        var (plugin, salt) = ChallengeIn(new(greeting));
        var start = new byte[32];
        BinaryPrimitives.WriteInt32LittleEndian(start, login.UsesTls ? Abilities | UsesTls : Abilities);
        BinaryPrimitives.WriteInt32LittleEndian(start.AsSpan(4), LongestPacket);
        start[8] = Utf8Mb4;
        if (login.UsesTls) Send(start);
        if (login.UsesTls && !StartTls()) return false;

        var proof = Scramble(plugin, salt, login.Password);
        byte[] account = [.. Terminated(login.User), (byte)proof.Length, .. proof, .. Terminated(login.Database)];
        Send([.. start, .. account, .. Terminated(plugin)]);
        return FinishLogin(login);
    }

    protected override void SayGoodbye()
    {
        _number = 0;
        Send([Quit]);
    }

    private static (string Plugin, byte[] Salt) ChallengeIn(Fields greeting)
    {
        const int connectionId = 4, firstPart = 8, betweenParts = 19;
        greeting.Terminated();
        greeting.Take(connectionId);
        var first = greeting.Take(firstPart);
        greeting.Take(betweenParts);
        byte[] salt = [.. first, .. greeting.Take(SaltSize - firstPart)];
        greeting.Take(1);
        return (greeting.Terminated(), salt);
    }

    [SuppressMessage("Security", "CA5350", Justification = "The server asks for it.")]
    private static byte[] Scramble(string plugin, byte[] salt, string password)
    {
        if (password is "") return [];
        Func<byte[], byte[]> hash = plugin == CachingPlugin ? SHA256.HashData : SHA1.HashData;
        var once = hash(Encoding.UTF8.GetBytes(password));
        var twice = hash(once);
        var proof = hash(plugin == CachingPlugin ? [.. twice, .. salt] : [.. salt, .. twice]);
        for (var index = 0; index < proof.Length; index++) proof[index] ^= once[index];
        return proof;
    }

    private static bool IsEnd(byte[] packet) => packet is [EndOrSwitch, ..] and { Length: < 9 };

    private static string NameIn(Fields column)
    {
        const int textsBefore = 4;
        for (var index = 0; index < textsBefore; index++) column.Take(column.LengthEncoded());
        return column.Text(column.LengthEncoded());
    }

    private static List<string?> ValuesIn(Fields row)
    {
        var values = new List<string?>();
        while (!row.Rest.IsEmpty)
        {
            var isNull = row.Rest[0] == Null;
            var length = row.LengthEncoded();
            values.Add(isNull ? null : TextOf(row.Take(length)));
        }

        return values;
    }

    private bool FinishLogin(SqlLogin login)
    {
        while (ReadPacket() is [not Error, ..] packet)
        {
            if (packet[0] == Ok) return true;
            if (packet is [MoreOfLogin, NeedsPassword])
            {
                // Only TLS may carry the password itself.
                if (!login.UsesTls) return false;
                Send(Terminated(login.Password));
            }
            else if (packet[0] == EndOrSwitch)
            {
                var request = new Fields(packet.AsSpan(1));
                var plugin = request.Terminated();
                Send(Scramble(plugin, request.Take(SaltSize).ToArray(), login.Password));
            }
        }

        return false;
    }

    /// <summary>Adds the rows of one statement.</summary>
    /// <returns>The status of the server; null for an error.</returns>
    private long? ReadResult(List<SqlRow> rows)
    {
        if (ReadPacket() is not [not Error, ..] first) return null;
        if (first[0] == Ok)
        {
            var done = new Fields(first.AsSpan(1));
            _ = (done.LengthEncoded(), done.LengthEncoded());
            return done.LittleEndian(2);
        }

        var columns = new List<string>();
        while (ReadPacket() is { } column && !IsEnd(column)) columns.Add(NameIn(new(column)));
        while (ReadPacket() is [not Error, ..] packet)
        {
            if (IsEnd(packet)) return packet.ElementAtOrDefault(3);
            rows.Add(new SqlRow(columns, ValuesIn(new(packet))));
        }

        return null;
    }

    private void Send(byte[] body)
    {
        for (var start = 0; start <= body.Length; start += LongestPacket)
        {
            var size = Math.Min(LongestPacket, body.Length - start);
            var head = new byte[Header];
            BinaryPrimitives.WriteInt32LittleEndian(head, size | (_number++ << 24));
            Write([.. head, .. body.AsSpan(start, size)]);
        }
    }

    private byte[]? ReadPacket()
    {
        if (Read(Header) is not { } head || Read(new Fields(head).LittleEndian(3)) is not { } body) return null;
        _number = head[3] + 1;
        if (body.Length < LongestPacket) return body;
        return ReadPacket() is { } rest ? [.. body, .. rest] : null;
    }
}
