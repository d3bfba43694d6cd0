using System.Net;
using System.Net.Sockets;
using Faultline.Fuzzer.Engine;
using Faultline.Fuzzer.Nodes;

namespace Faultline.Fuzzer.Served;

/// <summary><c>serve mail</c>: SMTP at each server and relay, and POP3.</summary>
internal sealed class ServedMailTarget : ServerTarget
{
    private const int Mailboxes = 1;

    public override IEnumerable<Packet[]> Samples =>
    [
        .. Enumerable.Range(0, 6).Where(static server => server != Mailboxes).Select(static server => MailTarget.Mail("b@d2.test", server)),
        MailTarget.Mail("b@nowhere.test", 3), MailTarget.Mail("b@d1.test", 0), [MailTarget.Others], [MailTarget.Reading with { To = Mailboxes }],
    ];

    /// <summary>Mails go back to their senders within the life of the server.</summary>
    protected override (IAsyncDisposable Server, Task Failed) Start() => Serve("mail", null, [], ("retry", "200"), ("lifetime", "1"));

    protected override void Send(Packet[] input)
    {
        Call(input, Packet.Choose(Addresses, input[0].To));
        Require(Wire.Call(IPAddress.Loopback, Addresses[0], []) is [(byte)'2', ..], "the server greets nobody any more");
    }
}

/// <summary>The answers of another program to which <c>serve mail</c> delivers.</summary>
internal sealed class RelayTarget : ServerTarget
{
    private readonly Socket _other = Wire.Open(SocketType.Stream, IPAddress.Loopback);
    private readonly string _transports = Path.GetTempFileName();

    public RelayTarget()
    {
        _other.Listen();
        File.WriteAllText(_transports, $"far.test smtp:{_other.LocalEndPoint}");
    }

    public override IEnumerable<Packet[]> Samples =>
    [
        [Packet.Text("220 far\n250-far\n250-PIPELINING\n250-SIZE 1000\n250 8BITMIME\n250 ok\n250 ok\n354 go\n250 2.0.0 ok\n221 bye\n")],
        [Packet.Text("220 far\n500 what\n250 far\n250 ok\n550 5.1.1 nobody\n250 ok\n221 bye\n")],
        [Packet.Text("220 far\n250-far\n250 8BITMIME\n250 ok\n250 ok\n354 go\n451 4.3.0 later\n")],
    ];

    public override void Dispose()
    {
        base.Dispose();
        _other.Dispose();
        File.Delete(_transports);
    }

    /// <summary>Each mail is tried at once, and only once.</summary>
    protected override (IAsyncDisposable Server, Task Failed) Start() => Serve("mail", 2, [_transports], ("relays", "0"), ("limits", "off"), ("retry", "1"), ("lifetime", "0"));

    protected override void Send(Packet[] input)
    {
        Call(MailTarget.Mail("b@far.test", 0), Addresses[0]);
        Require(_other.Poll(TimeSpan.FromMilliseconds(Wire.Patience), SelectMode.SelectRead), "the server delivers no more mail");
        while (_other.Poll(0, SelectMode.SelectRead))
        {
            using var caller = _other.Accept();
            Wire.Talk(caller, input.Select(static packet => packet.Bytes));
        }
    }
}
