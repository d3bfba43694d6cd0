using Faultline.Model.Nodes;
using Faultline.Programs.Protocols;
using static Faultline.Programs.Tests.Protocols.Dialogue;
using static Faultline.Programs.Tests.Protocols.Samples;
using static Faultline.Programs.Tests.Protocols.Turn;

namespace Faultline.Programs.Tests.Protocols;

/// <summary>Requests and responses are found in the bytes of a connection, however they are cut.</summary>
public sealed class ConversationTests
{
    private const string ClientHello = "\u0016\u0003\u0001\0\u0005\u0001....";

    public static TheoryData<string> Protocols => [.. ByProtocol.Keys];

    [Theory]
    [MemberData(nameof(Protocols))]
    public void Each_call_is_named_and_matched_with_its_response(string protocol)
    {
        var dialogue = Check(ByProtocol[protocol]);

        Assert.Equal(protocol, dialogue.All.ProtocolAt(NodeId.Node(1), 80));
        Assert.All(dialogue.Calls, call => Assert.Equal(protocol, call.Protocol));
        Assert.DoesNotContain(dialogue.Calls, static call => call.Text.Contains("hunter2", StringComparison.Ordinal));
    }

    [Fact]
    public void The_text_has_the_first_words_as_they_were()
    {
        var large = Caller(Command($"SET k {new string('x', 300)} EX 5"), "SET k");

        Assert.Equal("GET /orders/17?token=x", Play(Samples.Http).Calls[0].Text);
        Assert.Equal("HSET bull:mails:17 a b", Play(Resp).Calls[3].Text);
        Assert.Equal("insert into orders values ($1)", Play(Postgres).Calls[6].Text);
        Assert.Equal($"SET k {new string('x', 193)}…", Check(large).Calls[0].Text);
    }

    [Fact]
    public void An_unknown_protocol_has_numbered_exchanges()
    {
        var dialogue = Check(
            Callee("220 ready\r\n"),
            Caller("EHLO a\r\n", "exchange 1"),
            Caller("more"),
            Callee("250 ok\r\n", "exchange 1 @0"),
            Callee("more"),
            Caller("QUIT\r\n", "exchange 2"));

        Assert.Equal("unknown", dialogue.All.ProtocolAt(NodeId.Node(1), 80));
        Check(Caller("SET key 7", "exchange 1"));
        Check(Caller("GE"), Callee("what?", "exchange 1", "exchange 1 @0"));
    }

    [Fact]
    public void TLS_has_numbered_exchanges_also_after_a_request_for_it()
    {
        var direct = Play(Caller(ClientHello, "~exchange 1"), Callee("a", "exchange 1 @0"), Caller("b", "exchange 2"));
        var postgres = Check(Postgres[0], Callee("S", "SSLRequest @0"), Caller(ClientHello, "~exchange 2"));
        var mysql = Check(
            MySql[0], Caller(Packet(1, "\0\b\0\0") + ClientHello, "~SSLRequest"), Callee("a", "SSLRequest @0"),
            Caller("b", "exchange 2"));

        Assert.All([direct, postgres, mysql], static one => Assert.Equal("TLS", one.Calls[^1].Protocol));
    }

    [Fact]
    public void A_reader_that_cannot_read_on_falls_back_on_exchanges()
    {
        var get = Caller("GET / HTTP/1.1\r\n\r\n", "GET /");

        Check(get, Callee("HTTP/1.1 101 Yes\r\n\r\nab", "GET / @0 101"), Caller(get.Bytes, "exchange 2"));
        Check(get, Callee("-ERR\r\n", "GET / @0"), Caller(get.Bytes, "exchange 2"), Callee("a", "exchange 2 @0"));
        Play(get, Callee("HTTP/1.1 204 No\r\n\r\n", "GET / @0 204"), Caller(new string('a', 70_000), "exchange 2"));
    }

    [Fact]
    public void A_body_of_gigabytes_is_skipped_without_a_copy()
    {
        const long length = 5L << 30;
        var (dialogue, part) = (new Dialogue(), new byte[1 << 20]);
        dialogue.Write(isCaller: true, $"PUT /large HTTP/1.1\r\nContent-Length: {length}\r\n\r\n");
        var allocated = GC.GetAllocatedBytesForCurrentThread();

        for (var sent = 0L; sent < length; sent += part.Length) dialogue.Write(isCaller: true, part);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - allocated, 0, part.Length);
        dialogue.Write(isCaller: true, "GET /next HTTP/1.1\r\n\r\n");
        Assert.Equal(["PUT /large", "GET /next"], dialogue.Events);
    }

    [Fact]
    public void Requests_that_are_never_answered_do_not_pile_up()
    {
        var dialogue = new Dialogue();

        dialogue.Write(isCaller: true, string.Concat(Enumerable.Repeat(Command("PING"), 20_000)));

        Assert.Equal(Conversation.MaxRemembered + 1, dialogue.Calls.Count);
    }

    [Theory]
    [InlineData(254)]
    [InlineData(255)]
    [InlineData(600)]
    public void The_numbers_of_MySQL_wrap_within_a_long_response(int rows)
    {
        var result = string.Concat(Enumerable.Range(1, rows).Select(static row => Packet(row % 256, "\u0001a")))
            + Packet((rows + 1) % 256, "\u00fe");

        Play([.. MySql[..6], Callee(result + Packet(1, "\0"), "SELECT FROM a @0", $"COM_PING @{result.Length}")]);
    }

    [Fact]
    public void A_host_serves_sql_also_if_its_first_client_has_used_tls()
    {
        var (all, server) = (new Conversations(), NodeId.Node(1));

        all.Learn(server, 3306, ProtocolNames.Tls);
        Assert.False(all.ServesSql(server));
        all.Learn(server, 3306, ProtocolNames.MySql);
        Assert.True(all.ServesSql(server));
    }

    [Fact]
    public void A_probe_from_the_same_host_says_nothing_about_a_port_unless_it_is_understood()
    {
        var all = new Conversations();
        string? After(string response)
        {
            var probe = new Dialogue(all, caller: 1);
            probe.Write(isCaller: true, "GET / HTTP/1.1\r\n\r\n");
            probe.Write(isCaller: false, response);
            return all.ProtocolAt(NodeId.Node(1), 80);
        }

        Assert.Null(After("-ERR\r\n"));
        Assert.Equal("HTTP", After("HTTP/1.1 200 OK\r\n"));
    }
}
