namespace Faultline.Programs.Protocols;

/// <summary>The protocols that are told apart. gRPC counts as HTTP/2.</summary>
internal static class ProtocolNames
{
    public const string Http = "HTTP", Http2 = "HTTP/2", Resp = "RESP", Postgres = "PostgreSQL", MySql = "MySQL";
    public const string Mongo = "MongoDB", Amqp = "AMQP", Nats = "NATS", Tls = "TLS", Unknown = "unknown";
    public const string Smtp = "SMTP";

    /// <summary>These stand for calls that stay on their host.</summary>
    public const string Sqlite = "SQLite", File = "file";
}
