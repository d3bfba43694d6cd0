using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Mail.Delivery;
using Faultline.Internet.Mail.Store;
using Faultline.Internet.Mail.Wire;

namespace Faultline.Internet.Mail.Servers;

/// <summary>A mail server: it accepts mail, keeps it in mailboxes, and forwards mail for others.</summary>
internal sealed class MailServerNode : Node, IHasFacts
{
    private readonly MailStore _store;
    private readonly Reception _reception;
    private readonly DeliveryAgent _delivery;
    private readonly Dictionary<long, PopSession> _readers = [];

    public MailServerNode(MailWorld world, NodeId self)
    {
        _store = new MailStore(world, self) { Queued = (context, mail) => _delivery!.Add(context, mail) };
        _reception = new Reception(world, _store, self);
        _delivery = new DeliveryAgent(world, _store, self);
    }

    public override long MemoryInUse => _store.Bytes;

    public override bool CanServe(NodeContext context) => _store.IsReady;

    public override void CheckInvariants()
    {
        _store.CheckInvariants();
        _delivery.CheckInvariants();
    }

    public IEnumerable<(string Name, string Value)> Facts(LocalClock clock) =>
        [("Queue", Figures.Count(_store.Waiting, "mail"))];

    public override void OnStart(NodeContext context) => _store.OnStart(context);

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (message is DnsMessage { IsResponse: true } answer) _delivery.OnAnswer(context, answer);
        else if (message is PopRequest request) Answer(context, from, request);
        else if (message is SmtpMessage smtp && !_delivery.OnMessage(context, from, smtp)) _reception.OnMessage(context, from, smtp);
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (!_store.OnTimer(context, timer) && !_reception.OnTimer(context, timer)) _delivery.OnTimer(context, timer);
    }

    public override void OnStorage(NodeContext context, in StorageCompletion completion) => _store.OnStorage(context, completion);

    private void Answer(NodeContext context, NodeId from, PopRequest request)
    {
        if (request.Line is null)
        {
            _readers.Remove(request.Connection);
            return;
        }

        if (!_readers.TryGetValue(request.Connection, out var reader)) _readers.Add(request.Connection, reader = new PopSession(_store));
        context.Send(from, reader.Answer(context, request.Connection, request.Line));
    }
}
