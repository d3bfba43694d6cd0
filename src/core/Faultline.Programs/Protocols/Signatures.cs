using static Faultline.Programs.Protocols.ProtocolNames;

namespace Faultline.Programs.Protocols;

/// <summary>Recognizes a protocol by the first bytes of a connection.</summary>
/// <remarks>In a pattern, <c>?</c> is any byte, <c>#</c> a digit, and <c>@</c> a letter.</remarks>
internal static class Signatures
{
    private static readonly (string Pattern, string Protocol)[] OfCaller =
    [
        ("\u0016\u0003???\u0001", ProtocolNames.Tls),
        ("PRI * HTTP/2.0\r", Http2),
        ("AMQP\0\0\u0009\u0001", Amqp),
        ("AMQP\u0001\u0001\0\u0009", Amqp),
        ("CONNECT {", Nats),
        ("*#\r\n$", Resp),
        ("*##\r\n$", Resp),
        ("*###", Resp),
        ("\0\0??\0\u0003\0?@", Postgres),
        ("\0\0\0?\u0004\u00d2\u0016", Postgres),
        ("??\0\0????\0\0\0\0\u00d4\u0007\0\0", Mongo),
        ("??\0\0????\0\0\0\0\u00dd\u0007\0\0", Mongo),
    ];

    /// <summary>Gets one of the <see cref="ProtocolNames"/>; null if more bytes of the caller are needed.</summary>
    /// <param name="request">What the caller has written.</param>
    /// <param name="greeting">What the callee has written before.</param>
    public static string? Detect(ReadOnlySpan<byte> request, ReadOnlySpan<byte> greeting)
    {
        if (Matches(greeting, "??\0\0\n#") == true) return MySql;
        var isOpen = false;
        foreach (var (pattern, protocol) in OfCaller)
        {
            var matches = Matches(request, pattern);
            if (matches == true) return protocol;
            isOpen |= matches is null;
        }

        if (!isOpen && greeting.StartsWith("INFO {"u8)) return Nats;
        var isHttp = Http1Reader.Begins(request);
        return isHttp == true ? ProtocolNames.Http : isOpen || isHttp is null ? null : Unknown;
    }

    /// <summary>Creates the reader of a protocol; null if there is none.</summary>
    public static ProtocolReader? ReaderOf(string protocol, Conversation conversation) => protocol switch
    {
        ProtocolNames.Http => new Http1Reader(conversation),
        Http2 => new Http2Reader(conversation),
        Resp => new RespReader(conversation),
        Postgres => new PostgresReader(conversation),
        MySql => new MySqlReader(conversation),
        Mongo => new MongoReader(conversation),
        Amqp => new AmqpReader(conversation),
        Nats => new NatsReader(conversation),
        Smtp => new SmtpReader(conversation),
        _ => null,
    };

    /// <returns>Null if the bytes match as far as they go.</returns>
    private static bool? Matches(ReadOnlySpan<byte> bytes, string pattern)
    {
        for (var i = 0; i < Math.Min(bytes.Length, pattern.Length); i++)
        {
            var letter = (char)bytes[i];
            var fits = pattern[i] switch
            {
                '?' => true,
                '#' => char.IsAsciiDigit(letter),
                '@' => char.IsAsciiLetter(letter),
                var exact => letter == exact,
            };
            if (!fits) return false;
        }

        return bytes.Length >= pattern.Length ? true : null;
    }
}
