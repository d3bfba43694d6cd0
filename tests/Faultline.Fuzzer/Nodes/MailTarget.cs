using System.Net;
using Faultline.Fuzzer.Engine;
using Faultline.Internet.Mail;
using Faultline.Internet.Mail.Servers;
using Faultline.Internet.Mail.Wire;
using Faultline.Internet.Tests;
using Faultline.Model.Messages;
using Faultline.Model.Nodes;

namespace Faultline.Fuzzer.Nodes;

/// <summary>Connections for SMTP and POP3 to two mail servers and a relay. Mails are tried again, and go back to their senders.</summary>
internal sealed class MailTarget() : WorldTarget(
    new MailSystem(), 4, [20, 0, 3000, 20, 20, 400_000], ("relays", "1"), ("users", "2"), ("retry", "1000"), ("lifetime", "5"))
{
    private const int Pop = 1;
    private const int MaxLines = 200;

    private static readonly NodeId User = NodeId.Client(1);

    private readonly Dictionary<(NodeId Server, bool IsPop), Connection> _connections = [];
    private SmtpMessage? _answer;

    public override int MaxPackets => 8;

    public override IEnumerable<Packet[]> Samples => Cluster.Nodes.SelectMany(static (_, server) => new Packet[][]
    {
        [.. Mail("b@d1.test", server), Reading with { To = server }], Mail("b@d2.test", server), Mail("b@nowhere.test", server), [Others with { To = server }],
    });

    /// <summary>The commands that a mail does not need.</summary>
    public static Packet Others { get; } =
        Packet.Text("HELO [127.0.0.1]\nNOOP\nVRFY b\nHELP\nMAIL FROM:<>\nRCPT TO:<@a,@b:\"b c\"@[127.0.0.1]>\nRCPT TO:<postmaster>\nRSET\nQUIT\n");

    public static Packet Reading { get; } =
        Packet.Text("CAPA\nUSER b@d1.test\nPASS x\nSTAT\nLIST\nLIST 1\nUIDL\nUIDL 1\nTOP 1 2\nRETR 1\nDELE 1\nRSET\nDELE 1\nNOOP\nQUIT\n", Pop);

    public static Packet[] Mail(string recipient, int server) =>
    [
        Packet.Text($"EHLO a.test\nMAIL FROM:<a@d1.test> SIZE=100 BODY=8BITMIME\nRCPT TO:<{recipient}>\nDATA\n", to: server),
        Packet.Text("Received: from a\n by b\nMessage-ID: <1@a.test>\nSubject: caf\u00E9\n\n..text\n.\n", to: server), Packet.Text("QUIT\n", to: server),
    ];

    protected override StillWorld Begin()
    {
        _connections.Clear();
        return base.Begin();
    }

    protected override void Send(StillWorld world, Packet packet, NodeId to)
    {
        var isPop = packet.From % 2 == Pop;
        if (!_connections.TryGetValue((to, isPop), out var connection))
        {
            _connections.Add((to, isPop), connection = new Connection(-1 - _connections.Count));
            if (!isPop) Ask(new SmtpRequest(connection.Id, 0) { Client = IPAddress.Loopback });
        }

        connection.Input.Add(packet.Bytes);
        for (var lines = 0; lines < MaxLines && connection.Read(isPop) is { } message; lines++) Ask(message);

        void Ask(Message message)
        {
            _answer = null;
            world.Deliver(User, to, message);
            world.Pass(TimeSpan.FromMilliseconds(1));
            connection.IsReceiving = _answer is SmtpAnswer { Replies: [.., { Code: 354 }] };
        }
    }

    protected override void OnSent(StillWorld world, NodeId from, NodeId to, Message message)
    {
        if (to != User) base.OnSent(world, from, to, message);
        else _answer = message as SmtpMessage;
        if (message is SmtpAnswer answer)
            Require(answer.Replies.SelectMany(static reply => reply.ToLines()).All(IsOneLine), "a client has put a line of its own into a reply");
        if (message is PopAnswer pop) Require(IsOneLine(pop.Line), "a client has put a line of its own into an answer");
    }

    private static bool IsOneLine(string line) => !line.Contains('\n', StringComparison.Ordinal);

    private sealed class Connection(long id)
    {
        private int _turn;

        public long Id => id;

        public SmtpInput Input { get; } = new(ServerSession.MaxBytes);

        public bool IsReceiving { get; set; }

        public Message? Read(bool isPop) =>
            IsReceiving ? Input.TryReadContent(out var content) ? new SmtpContent(id, ++_turn, content) : null
            : !Input.TryReadLine(out var line, out _) ? null
            : isPop ? new PopRequest(id, line)
            : new SmtpRequest(id, ++_turn, SmtpCommand.Parse(line));
    }
}
