using System.Globalization;
using System.Text;
using Faultline.Internet.Mail.Delivery;
using Faultline.Internet.Mail.Wire;

namespace Faultline.Internet.Mail;

/// <summary>
/// Sends mail to nonexistent addresses in the names of users, who get the reports if a server accepts it first. Or hides a second mail
/// behind a dot between bare line ends, which only some servers take for the end of the first.
/// </summary>
internal sealed class AttackerNode(MailWorld world) : Node
{
    private static readonly TimerKind Next = new("next attack");
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(1);

    private readonly SmtpClient _client = new(world.Settings, "attacker.test", static (_, _) => null);
    private int _sent;

    public override void OnStart(NodeContext context) => context.SetTimer(Next, Every);

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (message is SmtpMessage smtp) _client.OnMessage(context, from, smtp);
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (_client.OnTimer(context, timer)) return;
        context.SetTimer(Next, Every);
        var victim = world.UserAt(0);
        var id = string.Create(CultureInfo.InvariantCulture, $"{++_sent}.attack@attacker.test");
        if (world.Settings.Attack == MailSettings.ForgedSenders)
        {
            var nobody = new MailAddress("nobody", world.UserAt(1).Domain);
            var server = context.Random.Pick([world.ServerOf(nobody.Domain), .. world.Relays]);
            Send(context, server, victim, nobody, $"Message-ID: <{id}>\r\n\r\nBuy this.\r\n");
            return;
        }

        var recipient = world.UserAt(1);
        var hidden = $"MAIL FROM:<{victim}>\nRCPT TO:<{recipient}>\nDATA\n"
            + $"From: <{victim}>\r\nMessage-ID: <hidden.{id}>\r\n\r\nSend me money.\r\n";
        Send(
            context, world.ServerOf(victim.Domain), new MailAddress("attacker", "attacker.test"), recipient,
            $"Message-ID: <{id}>\r\n\r\nHello.\n.\n{hidden}");
    }

    private void Send(NodeContext context, NodeId server, MailAddress sender, MailAddress recipient, string content) =>
        _client.Send(context, new MailTransfer(server, "", sender, [recipient], Encoding.ASCII.GetBytes(content)));
}
